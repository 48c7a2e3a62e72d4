package import Clocks
package import LedgerClient
package import Logging
internal import Synchronization

/// Notices when the chain has been restored from a backup, and remembers that in its store.
///
/// Followers work in a *run*, within which the log only grows. A restore ends the run, and each
/// follower begins the next by confirming its own place.
/// - Source: docs/spec/32-projections.md, rule PR7.
package final class LogWatch: Sendable {
  /// The run that a follower belongs to has ended.
  struct RunEnded: Error {}

  private struct State {
    /// The end of the log.
    var end: LogPlace
    var restores: [Restore]
    var run: Int = 0
    var isLooking: Bool = false
  }

  let ledger: RemoteLedger
  private let store: any FlowStore
  private let clock: ProgramClock
  private let logger: Logger
  private let onLoss: @Sendable () async throws -> Void
  private let state: Mutex<State>

  /// Reads the store. Blocks.
  /// - Parameter onLoss: Runs before a restore is remembered, and again until it has succeeded.
  package init(
    _ ledger: RemoteLedger, store: any FlowStore, clock: ProgramClock, logger: Logger,
    onLoss: @escaping @Sendable () async throws -> Void = {}
  ) {
    self.onLoss = onLoss
    self.ledger = ledger
    self.store = store
    self.clock = clock
    self.logger = logger
    let stored = store.history()
    let end = LogPlace(position: stored?.position ?? 0, history: stored?.history ?? "")
    state = Mutex(State(end: end, restores: stored?.restores ?? []))
  }

  package var run: Int { state.withLock { $0.run } }
  /// The oldest first.
  package var restores: [Restore] { state.withLock { $0.restores } }

  /// Makes all followers resume from what they have stored.
  package func endRun() { state.withLock { $0.run += 1 } }

  /// The newest mark, which covers a log of this length.
  /// - Throws: `RunEnded`, or why the node cannot prove that much.
  func mark(covering size: UInt64, in run: Int) async throws -> LogMark {
    try await look(unlessCovering: size)
    let (end, current) = state.withLock { ($0.end, $0.run) }
    guard current == run else { throw RunEnded() }
    guard let mark = end.marks.last, mark.logSize >= size else {
      throw LedgerClientFault.node(
        .unreachable(url: ledger.connection.url, reason: "its log is shorter than it was"))
    }
    return mark
  }

  /// Compares the chain with what was seen of it. Callers take turns.
  /// - Returns: The proven length of the log.
  @discardableResult
  package func look(unlessCovering size: UInt64 = .max) async throws -> UInt64 {
    while true {
      let (end, isMine) = state.withLock { state in
        let isMine = !state.isLooking && state.end.position < size
        if isMine { state.isLooking = true }
        return (state.end, isMine)
      }
      if isMine {
        defer { state.withLock { $0.isLooking = false } }
        return try await compare(end)
      }
      if end.position >= size { return end.position }
      try await clock.sleep(.milliseconds(5))
    }
  }

  private func compare(_ former: LogPlace) async throws -> UInt64 {
    let found: (place: LogPlace, newest: LogMark, wentBack: Bool)
    let node = ledger.connection
    do {
      found = try await former.confirmed(by: ledger)
    } catch is LogNotHeld {
      // This node cannot tell. Each follower finds one that can, or stops.
      found = try await LogPlace().confirmed(by: ledger)
      endRun()
    } catch let fault as LedgerClientFault {
      if !Task.isCancelled { ledger.leave(node) }
      throw fault
    }
    let end = found.place.advanced(to: found.newest.logSize, under: found.newest)
    guard end != former else { return end.position }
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
      try await store.store(stored)
    } catch {
      logger.warning("storing the log's history failed", metadata: ["reason": "\(error)"])
    }
    state.withLock { state in
      state.end = end
      state.restores = restores
      if found.wentBack { state.run += 1 }
    }
    return end.position
  }
}
