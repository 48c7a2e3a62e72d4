internal import BuiltinContracts
package import LedgerClient
package import LedgerModel
internal import Wire
internal import Wording

extension RemoteLedger {
  /// Reads the log's events of some namespaces, from a time up to the log's present end.
  ///
  /// No list names all institutions or all accounts, so this is the way to find them. The events
  /// are the node's word: callers prove what they find.
  /// - Parameter terms: The terms of an `EventFilter`.
  package func scan(
    _ terms: Set<String>, sinceMs: UInt64, progress: (_ read: Int, _ of: Int) -> Void,
    each: (AssetEvent) -> Void
  ) async throws {
    let start = try await position(beforeMs: sinceMs)
    let end = try await status().logSize
    var position = start
    while position < end {
      let page = try await events(in: position..<end, matching: terms, most: .max)
      for (_, event) in page.events { each(event) }
      position = page.next
      progress(Int(clamping: min(position, end) - start), Int(clamping: end - start))
    }
  }

  /// A position of the log before which all events are older than a time.
  private func position(beforeMs timeMs: UInt64) async throws -> UInt64 {
    guard timeMs > genesis.timeMs else { return 0 }
    var position: UInt64 = 0
    var low: UInt64 = 1
    var high = try await status().height
    while low < high {
      let middle = low + (high - low) / 2
      let header = try await provenHeader(at: middle)
      if header.timeMs < timeMs {
        position = header.executed.logSize
        low = middle + 1
      } else {
        high = middle
      }
    }
    return position
  }
}
