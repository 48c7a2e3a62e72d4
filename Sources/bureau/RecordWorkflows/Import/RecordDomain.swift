package import BuiltinContracts
package import ChainWorkflows
package import Cryptography
package import Documents
package import LedgerClient
package import LedgerModel
package import Wording

/// A kind of record as the command line and the desk know it: its declaration, and how files become
/// its records.
package protocol RecordDomain: NamedKind {
  /// The member of a network's folder that records this kind, if no other one is named.
  static var recorder: String { get }

  /// Reads files of the field as records of this kind.
  associatedtype Reading: RecordReading = LinesOnly

  /// How a table gives records; `nil` if none does.
  static var table: RecordTable? { get }

  /// What people should know of records that were just imported.
  static func findings(of records: [NewRecord], on ledger: RemoteLedger) async throws -> [Words]

  /// Calls that go with a batch of records and may be refused.
  static func companions(
    of records: [NewRecord], _ index: BlindIndex, with submitter: RecordSubmitter<Self>
  ) async throws -> [PreparedCall]

  /// Checks the record of a line of JSON, and adds what follows from it.
  /// - Parameter content: The line's own content, which is the record's first.
  static func complete(_ record: inout NewRecord, content: [UInt8]?) throws

  /// Leaves out of a call what the chain's rules do not know.
  static func fit(_ call: inout any Recording, to settings: ChainSettings)

  /// Gives a province's own codes their published meanings.
  /// - Returns: A note for each use of a code that has none.
  static func applyMeanings(to records: inout [NewRecord], on ledger: RemoteLedger) async throws
    -> [LedgerClientFault]

  /// Whether a file is one more message about a record that is there, and agrees with it.
  static func agrees(_ call: any Recording, with record: any Recorded) -> Bool

  /// Whether a record has the facts of a call, apart from those that its steps have set.
  static func isLaterState(_ record: any Recorded, of call: any Recording) -> Bool

  /// Fits a record to the one of its name on the ledger, which it repeats, contradicts or updates.
  static func meets(_ record: inout NewRecord, _ known: any Recorded)

  /// Whether a record is named by the tag of its person or unit.
  static var isNamedByTag: Bool { get }

  /// Its lists beside those of persons and units.
  static var partyLists: [PartyLists] { get }

  /// The list of the records that belong to another one; `nil` if the kind has no such lists.
  static func list(ofRecord name: String, on ledger: RemoteLedger) async throws -> AssetID?
  /// Does what comes before a declared step, which may record an opening.
  /// - Returns: The step's plan; `nil` for the plain step.
  static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan?
  /// The plan that lets a member read a record's sealed contents.
  static func addReader(_ member: String, to record: AssetID, in session: Session) async throws
    -> Plan
  /// The result of a step for this record; `nil` if it gives the declared status.
  static func result(
    of step: String, with name: String, _ record: any Recorded, on ledger: RemoteLedger
  ) async throws -> Words?
  /// Does what comes after a declared step. Repeating it resumes it.
  static func finish(
    _ step: String, with name: String, _ decision: Decision, in session: Session
  ) async throws
  /// Lets the members who work on these records read them, if the member owns them.
  static func share(
    _ names: [String], on ledger: RemoteLedger, by identity: Identity
  ) async throws
}

/// The lists that a kind keeps for each institution, agency or other party.
package struct PartyLists: Sendable {
  /// What one list covers.
  package enum Period: Sendable {
    case day, year
    /// All records that belong to one other record.
    case record
  }

  /// What the lists are called after, such as `institution`.
  package let party: String
  /// Whether each insurance has lists of its own.
  package let isByInsurance: Bool
  package let period: Period

  package init(party: String, isByInsurance: Bool, period: Period) {
    self.party = party
    self.isByInsurance = isByInsurance
    self.period = period
  }
}

extension RecordDomain {
  package static var table: RecordTable? { nil }

  package static func findings(of records: [NewRecord], on ledger: RemoteLedger) async throws
    -> [Words]
  {
    []
  }

  package static func companions(
    of records: [NewRecord], _ index: BlindIndex, with submitter: RecordSubmitter<Self>
  ) async throws -> [PreparedCall] { [] }

  package static func complete(_ record: inout NewRecord, content: [UInt8]?) throws {}

  package static func fit(_ call: inout any Recording, to settings: ChainSettings) {}

  package static func applyMeanings(to records: inout [NewRecord], on ledger: RemoteLedger)
    async throws -> [LedgerClientFault]
  { [] }

  package static func agrees(_ call: any Recording, with record: any Recorded) -> Bool { false }

  package static func isLaterState(_ record: any Recorded, of call: any Recording) -> Bool { false }

  package static var isNamedByTag: Bool { false }

  package static func meets(_ record: inout NewRecord, _ known: any Recorded) {}

  package static var partyLists: [PartyLists] { [] }

  package static func list(ofRecord name: String, on ledger: RemoteLedger) async throws -> AssetID?
  {
    nil
  }

  package static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan? { nil }

  /// The one way to a declared step, for commands, routes, files and flows.
  package static func checked(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan {
    try await plan(step, with: name, record, decision, in: session)
      ?? session.step(step, with: asset(name), record.head, decision)
  }

  package static func addReader(_ member: String, to record: AssetID, in session: Session)
    async throws -> Plan
  {
    try await session.addReader(member, to: record)
  }

  package static func result(
    of step: String, with name: String, _ record: any Recorded, on ledger: RemoteLedger
  ) async throws -> Words? { nil }

  package static func finish(
    _ step: String, with name: String, _ decision: Decision, in session: Session
  ) async throws {}

  package static func share(
    _ names: [String], on ledger: RemoteLedger, by identity: Identity
  ) async throws {}

  /// How a record of this kind begins.
  package static var beginning: Method? {
    contract.methods.first { $0.arguments is any Recording.Type && $0.name != "update" }
  }

  /// Methods that need a record's name and a reason only.
  package static var steps: [Method] { contract.methods.filter { $0.arguments == RecordStep.self } }
}

/// Reads files of the field as records, with options for what they leave out.
package protocol RecordReading: Sendable {
  init()
  /// What a file says; `nil` if it is of another kind.
  func records(in content: FileContent) throws -> [NewRecord]?
  /// The search for records that consist of several files; `nil` if the kind has none.
  /// - Parameter bytesMax: Most bytes of all their documents.
  func gathering(_ files: [OriginalFile], in list: FileList, suite: any CryptoSuite, bytesMax: Int)
    -> (any RecordGathering)?
  /// The record of a JSON file in a form of the kind's own; `nil` for any other file.
  func record(ofJSON file: [UInt8]) throws -> NewRecord?
  /// Adds what follows from all contents of a record.
  func finish(_ record: inout NewRecord) throws
  /// How JSON must look, for a file that is in no known form.
  var jsonAdvice: Words? { get }
  /// The record to which a file adds; `nil` if it adds to none.
  func addition(in content: FileContent) throws -> RecordAddition?
  /// A table whose rows make records only together; `nil` for any other file.
  func wholeTable(in source: ByteSource) throws(DocumentFault) -> WholeTable?
  /// Whether a file of this name is only ever a part of a record, so that it need not be readable.
  func isEnclosure(_ file: String) -> Bool
  /// The region code of a table's rows that have none.
  var region: String? { get }
}

extension RecordReading {
  package func gathering(
    _ files: [OriginalFile], in list: FileList, suite: any CryptoSuite, bytesMax: Int
  ) -> (any RecordGathering)? { nil }

  package func record(ofJSON file: [UInt8]) throws -> NewRecord? { nil }

  package func finish(_ record: inout NewRecord) throws {}

  package var jsonAdvice: Words? { nil }

  package func addition(in content: FileContent) throws -> RecordAddition? { nil }

  package func wholeTable(in source: ByteSource) throws(DocumentFault) -> WholeTable? { nil }

  package func isEnclosure(_ file: String) -> Bool { false }

  package var region: String? { nil }
}

/// For kinds that no file of the field is about.
package struct LinesOnly: RecordReading {
  package init() {}

  package func records(in content: FileContent) -> [NewRecord]? { nil }
}

/// Why a file or line is no record.
package struct RecordFault: Error {
  package let reason: Words

  package init(reason: Words) {
    self.reason = reason
  }
}
