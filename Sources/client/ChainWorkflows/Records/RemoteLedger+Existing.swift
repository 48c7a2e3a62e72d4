package import BuiltinContracts
internal import Clocks
internal import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
package import Wire
internal import Wording

// Reading of records and values, with an objection where one that must exist does not.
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

  /// The record as its own type. It must be there.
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

  /// Reads the assets that are wanted, and those that their values name in turn.
  package func values(wanted: (_ bytes: (AssetID) -> [UInt8]?) -> [AssetID]) async throws
    -> [AssetID: [UInt8]]
  {
    var known: [AssetID: [UInt8]] = [:]
    var asked: Set<AssetID> = []
    for _ in 0..<Limits.derivations {
      let missing = wanted { known[$0] }.filter { asked.insert($0).inserted }
      guard !missing.isEmpty else { break }
      for (asset, value) in zip(missing, try await bytes(of: missing)) { known[asset] = value }
    }
    return known
  }
}

/// Records with their names.
package typealias Named<State> = [(name: String, value: State)]

extension Session {
  /// The decoded values of the assets that exist, and that the member may see.
  package func values<Value: WireMessage>(_ type: Value.Type, of assets: [AssetID]) async throws
    -> [AssetID: Value]
  {
    let found = try await visible(assets).values.map { ($0.asset, Value(stored: $0.value)) }
    return Dictionary(found) { $1 }.compactMapValues(\.self)
  }
}
