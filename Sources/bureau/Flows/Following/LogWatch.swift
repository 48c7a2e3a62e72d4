package import LedgerClient
package import Logging
internal import Synchronization

/// Compares the chain with the log that a member's desk has seen, also across restarts, and stores
/// each restore. It asks a node only when the feed begins a run.
///
/// A restore ends its own run, and each follower begins the next by confirming its place.
/// - Source: docs/spec/32-projections.md, rule PR7.
package final class LogWatch: Sendable {
  private struct State {
    /// The end of the log.
    var end: LogPlace
    var restores: [Restore]
    var run: Int = 0
    /// The feed's run in which `end` was confirmed.
    var feedRun: Int?
    var isLooking: Bool = false
  }

  private let feed: LogFeed
  private let store: any FlowStore
  private let logger: Logger
  private let onLoss: @Sendable () async throws -> Void
  private let state: Mutex<State>
  private let turns: WakeUp = WakeUp()

  /// Reads the store. Blocks.
  /// - Parameter onLoss: Runs before a restore is remembered, and again until it has succeeded.
  package init(
    _ feed: LogFeed, store: any FlowStore, logger: Logger,
    onLoss: @escaping @Sendable () async throws -> Void = {}
  ) {
    self.onLoss = onLoss
    self.feed = feed
    self.store = store
    self.logger = logger
    let stored = store.history()
    let end = LogPlace(position: stored?.position ?? 0, history: stored?.history ?? "")
    state = Mutex(State(end: end, restores: stored?.restores ?? []))
  }

  package var run: Int { state.withLock { $0.run } }
  /// The oldest first.
  package var restores: [Restore] { state.withLock { $0.restores } }

  /// Makes all followers resume from what they have stored.
  package func endRun() {
    state.withLock { $0.run += 1 }
    feed.wakeUp.wake()
  }

  /// Asks a node for the end of the log.
  /// - Returns: The proven length of the log.
  @discardableResult
  package func look() async throws -> UInt64 {
    try await mark(covering: feed.look().logSize).logSize
  }

  /// Takes the end of the log from the feed.
  /// - Returns: The proven length of the log.
  @discardableResult
  package func keepUp() async throws -> UInt64 {
    try await mark(covering: feed.end().logSize).logSize
  }

  /// A stored mark that covers a log of this length, or the first mark after a restore.
  /// Callers take turns.
  package func mark(covering size: UInt64) async throws -> LogMark {
    while true {
      try Task.checkCancellation()
      let newest = try await feed.end(covering: size)
      let (known, isMine): (LogMark?, Bool) = state.withLock { state in
        if state.feedRun == newest.run, state.end.position >= min(size, newest.logSize) {
          return (state.end.marks.last, false)
        }
        defer { state.isLooking = true }
        return (nil, !state.isLooking)
      }
      if let known { return known }
      guard isMine else {
        await turns.sleep { state.withLock { !$0.isLooking } }
        continue
      }
      defer {
        state.withLock { $0.isLooking = false }
        turns.wake()
      }
      do { return try await advance(to: newest) } catch is RunEnded {}
    }
  }

  private func advance(to newest: LogFeed.End) async throws -> LogMark {
    let (former, feedRun) = state.withLock { ($0.end, $0.feedRun) }
    var found = (place: former, newest: newest.mark, wentBack: false)
    if feedRun != newest.run {
      do {
        found = try await feed.confirm(former, in: newest.run)
      } catch is LogNotHeld {
        // This node cannot tell. Each follower finds one that can, or stops.
        found.place = LogPlace()
        endRun()
      }
    }
    let end = found.place.advanced(to: found.newest.logSize, under: found.newest)
    var restores = restores
    if found.wentBack {
      try await onLoss()
      restores.append(Restore(kept: found.place.position, formerSize: former.position))
      logger.error(
        "the ledger has lost records, as after a restore: following its log again",
        metadata: ["kept": "\(found.place.position)", "of": "\(former.position)"])
    }
    let stored = LogHistory(position: end.position, history: end.history, restores: restores)
    do {
      if end != former { try await store.store(stored) }
    } catch {
      logger.warning("storing the log's history failed", metadata: ["reason": "\(error)"])
    }
    state.withLock { state in
      state.end = end
      state.restores = restores
      state.feedRun = newest.run
      if found.wentBack { state.run += 1 }
    }
    if found.wentBack { feed.wakeUp.wake() }
    return found.newest
  }
}
