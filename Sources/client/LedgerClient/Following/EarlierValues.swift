internal import LedgerModel
internal import LightVerifier
internal import Synchronization

/// One member's values, each with the length of the log at which it was proven. Such a value stays
/// a true answer to a question about some state after a record, however the log grows.
final class EarlierValues: Sendable {
  private struct State {
    var run: Int?
    var values: [AssetID: (logSize: UInt64, value: ProvenValue?)] = [:]
    var bytes: Int = 0
    var isAsking: Bool = false
  }

  private static let bytesMax: Int = 4 << 20
  /// An estimate for an entry without its value.
  private static let entryBytes: Int = 512

  private let feed: LogFeed
  private let state: Mutex<State> = Mutex(State())
  private let answered: WakeUp = WakeUp()

  init(_ feed: LogFeed) { self.feed = feed }

  /// Values in states that have the record at a position. Callers take turns, so that one request
  /// serves all who wake together.
  /// - Parameter others: Are asked for too, if anything is: further callers will want them.
  func values(
    of assets: [AssetID], after position: UInt64, with others: [AssetID], from ledger: RemoteLedger
  ) async throws -> [ProvenValue?] {
    let run = feed.run
    while true {
      try Task.checkCancellation()
      let (known, isMine): ([ProvenValue?]?, Bool) = state.withLock { state in
        let found = assets.compactMap { state.values[$0] }.filter { $0.logSize > position }
        if state.run == run, found.count == assets.count { return (found.map(\.value), false) }
        defer { state.isAsking = true }
        return (nil, !state.isAsking)
      }
      if let known { return known }
      if isMine { break }
      await answered.sleep { state.withLock { !$0.isAsking } }
    }
    defer {
      state.withLock { $0.isAsking = false }
      answered.wake()
    }
    // No answer is older than the newest state that the client has seen.
    let logSize = ledger.provenLogSize
    let values = try await ledger.allValues(of: assets + others)
    state.withLock { state in
      if state.run != run || state.bytes > Self.bytesMax { state = State(run: run, isAsking: true) }
      for (asset, value) in zip(assets + others, values) {
        state.values[asset] = (logSize, value)
        state.bytes += Self.entryBytes + (value?.value.count ?? 0)
      }
    }
    return Array(values.prefix(assets.count))
  }
}
