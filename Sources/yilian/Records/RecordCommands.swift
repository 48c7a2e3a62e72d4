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
internal import Workflows

extension RecordDomain {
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
}

/// The argument that names a record.
struct RecordName<Kind: RecordDomain>: ParsableArguments {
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

  /// The same, as the type that it is.
  func existing<State: Recorded>(_ type: State.Type, _ asset: AssetID) async throws -> State {
    guard let record = try await existingRecord(asset).record as? State else {
      throw LedgerClientFault.notProven(.malformedPart("\(asset) is no record"))
    }
    return record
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
