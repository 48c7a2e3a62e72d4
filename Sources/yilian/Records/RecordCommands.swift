internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A kind of record as commands know it. What people can do with every kind is in this folder, made
/// from the kind's declaration; what only one kind needs is in `Domains`.
protocol RecordCommands: Sendable {
  static var contract: Contract { get }
  /// The member of a network's folder that records this kind, if no other one is named.
  static var recorder: String { get }

  /// The schema of the contents that are files of the field; `nil` if there are none.
  static var contentSchema: UInt32? { get }

  /// Reads files of the field as records of this kind.
  associatedtype Reading: RecordReading = LinesOnly

  /// What people should know of records that were just imported.
  static func findings(of records: [NewRecord], on ledger: RemoteLedger) async throws -> [Words]

  /// Calls that go with a batch of records and may be refused.
  static func companions(
    of records: [NewRecord], _ index: BlindIndex, on ledger: RemoteLedger
  ) async throws -> [Transaction.Call]

  /// Whether a file is one more message about a record that is there, and agrees with it.
  static func agrees(_ call: any Recording, with record: any Recorded) -> Bool

  /// Whether a record is named by the tag of its person or unit.
  static var isNamedByTag: Bool { get }
}

extension RecordCommands {
  static var contentSchema: UInt32? { nil }

  static func findings(of records: [NewRecord], on ledger: RemoteLedger) async throws -> [Words] {
    []
  }

  static func companions(
    of records: [NewRecord], _ index: BlindIndex, on ledger: RemoteLedger
  ) async throws -> [Transaction.Call] { [] }

  static func agrees(_ call: any Recording, with record: any Recorded) -> Bool { false }

  static var isNamedByTag: Bool { false }

  static var name: String { contract.name }

  /// The commands that follow from the contract's declaration.
  static var commands: [any ParsableCommand.Type] {
    let isListed = BuiltinContracts.assets(in: Records.list(of: name, tag: [], year: 0).namespace)
    let byMethod: [(method: String, command: any ParsableCommand.Type)] = [
      ("addReader", AddRecordReader<Self>.self), ("removeReader", RemoveRecordReader<Self>.self),
      ("attribute", AttributeRecord<Self>.self), (Annulment.method, AnnulRecord<Self>.self),
      ("adopt", ForwardRecord<Self>.self), ("adopt", AdoptRecord<Self>.self),
    ]
    var commands: [any ParsableCommand.Type] = [
      ImportRecords<Self>.self, ShowRecord<Self>.self, ShowRecordTrail<Self>.self,
      StepRecord<Self>.self,
    ]
    if isListed != nil { commands.append(ListRecords<Self>.self) }
    return commands + byMethod.filter { contract.method($0.method) != nil }.map { $0.command }
  }

  static func asset(_ record: String) -> AssetID {
    let records = contract.assets.first { $0.value is any Recorded.Type }
    return AssetID(namespace: records?.namespace ?? name, key: record)
  }

  /// Whether everybody may ask for its records, which then have no sealed contents.
  static var isPublic: Bool { asset("").isPublic }

  /// How a record of this kind begins.
  static var beginning: Method? {
    contract.methods.first { $0.arguments is any Recording.Type && $0.name != "update" }
  }

  /// Methods that need a record's name and a reason only.
  static var steps: [Method] { contract.methods.filter { $0.arguments == RecordStep.self } }
}

/// Reads files of the field as records, with options for what they leave out.
protocol RecordReading: ParsableArguments, Sendable {
  /// What a file says; `nil` if it is of another kind.
  func records(in content: FileContent, beside folder: FileFolder) throws -> [NewRecord]?
  /// Whether a file of this name is only ever a part of a record, so that it need not be readable.
  func isEnclosure(_ file: String) -> Bool
}

extension RecordReading {
  func isEnclosure(_ file: String) -> Bool { false }
}

/// For kinds that no file of the field is about.
struct LinesOnly: RecordReading {
  func records(in content: FileContent, beside folder: FileFolder) -> [NewRecord]? { nil }
}

/// Why a file or line is no record.
struct RecordFault: Error { let reason: Words }

/// A record that is not on the ledger yet.
struct NewRecord: Sendable {
  /// With name and facts; the rest is filled in.
  var call: any Recording
  /// Whom it concerns, by identity number, code of a unit or the like.
  var persons: [Person] = []
  var contents: [PlainContent] = []
  /// What is called after it, and may be refused.
  var further: [Transaction.Call] = []
  /// What the person who imports it should know.
  var notes: [Words] = []

  struct Person: Sendable {
    var part: RecordSubject.Part
    var identifier: String
  }

  /// Whom it concerns, as this chain tags them.
  func subjects(_ index: BlindIndex) -> RecordSubjects {
    RecordSubjects.with {
      $0.subjects = persons.map { person in
        RecordSubject.with {
          $0.part = person.part
          let tag =
            person.part == .unit
            ? index.unit(person.identifier) : index.person(person.identifier)
          $0.tag = tag.bytes.data
        }
      }
    }
  }
}

/// The argument that names a record.
struct RecordName<Kind: RecordCommands>: ParsableArguments {
  @Argument(help: "The record's name: PLACE:NUMBER.")
  var record: String

  var asset: AssetID { Kind.asset(record) }

  func validate() throws {
    guard record.contains(":") || Kind.isNamedByTag else {
      throw ValidationError("'\(record)' lacks its place: write PLACE:NUMBER.")
    }
  }
}

extension RemoteLedger {
  /// The record, which must be there.
  func existingRecord(
    _ asset: AssetID
  ) async throws -> (record: any Recorded, header: BlockHeader) {
    let (value, header) = try await existingValue(asset)
    guard let record = BuiltinContracts.record(value, in: asset.namespace), !record.isAnnulled
    else {
      throw Failure.refused(
        "\(asset) was annulled by joint decision: proven at \(header.stateInWords)")
    }
    return (record, header)
  }

  /// The value of an asset, which must be there.
  func existingValue(_ asset: AssetID) async throws -> (value: [UInt8], header: BlockHeader) {
    let answer = try await value(of: asset)
    guard let value = answer.fact?.value else {
      throw Failure.refused(
        "there is no \(asset): its absence is proven at \(answer.header.stateInWords)")
    }
    return (value, answer.header)
  }
}
