internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

extension RemoteLedger {
  /// The position from which the nodes have a stretch of the log. History that all of them have
  /// lost must not stop the chain's payments for ever.
  func firstHeldPosition(in positions: Range<UInt64>) async throws -> UInt64 {
    var low = positions.lowerBound
    var high = positions.upperBound
    var probe = low
    while low < high {
      let page = try await unlessLost {
        try await events(in: probe..<probe + 1, matching: [Funds.name], most: 1)
      }
      if page == nil { low = probe + 1 } else { high = probe }
      probe = low + (high - low) / 2
    }
    return low
  }
}
