package import BuiltinContracts
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wording

extension RemoteLedger {
  /// The record, which must be there.
  package func existingRecord(
    _ asset: AssetID
  ) async throws -> (record: any Recorded, header: BlockHeader) {
    let (value, header) = try await existingValue(asset)
    guard let record = BuiltinContracts.record(value, in: asset.namespace), !record.isAnnulled
    else {
      throw Objection(
        "\(asset) was annulled by governance proposal: proven at \(header.stateInWords)")
    }
    return (record, header)
  }

  /// The same, as the type that it is.
  package func existing<State: Recorded>(_ type: State.Type, _ asset: AssetID) async throws -> State
  {
    guard let record = try await existingRecord(asset).record as? State else {
      throw LedgerClientFault.notProven(.malformedPart("\(asset) is not a record"))
    }
    return record
  }

  /// The value of an asset, which must be there.
  package func existingValue(_ asset: AssetID) async throws -> (value: [UInt8], header: BlockHeader)
  {
    let answer = try await value(of: asset)
    guard let value = answer.fact?.value else {
      throw Objection(
        "there is no \(asset): its absence is proven at \(answer.header.stateInWords)")
    }
    return (value, answer.header)
  }
}
