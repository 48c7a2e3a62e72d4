internal import LedgerModel
internal import LightVerifier
internal import Synchronization

/// The end of a chain's log, for all members and followers of a process. It proves each header
/// once, confirms once that the log has only grown, and wakes the followers.
///
/// Followers work in a *run*, within which the log only grows. A restore ends the run.
/// - Source: docs/spec/32-projections.md, rule PR7.
package final class LogFeed: Sendable {
  /// The newest proven state of the log, and its run.
  package struct End: Sendable {
    package let run: Int
    let header: BlockHeader

    package var mark: LogMark { LogMark(header) }
    package var logSize: UInt64 { header.executed.logSize }
  }

  private struct State {
    var header: BlockHeader?
    var run: Int = 0
    /// The failure of the last request, until one succeeds.
    var failure: (any Error)?
    var isFollowing: Bool = false
  }

  /// Longer than the usual heartbeat: a node that has no header for so long may be cut off.
  private static let waitMs: UInt32 = 15_000
  /// The least time from one request to the next. Blocks of a busy chain share a page.
  private static let spacing: (afterGrowth: Duration, otherwise: Duration) = (
    .milliseconds(20), .milliseconds(250)
  )

  /// Rings after each change of the end, of the run, or of the failure.
  package let wakeUp: WakeUp = WakeUp()
  /// Asks as a stranger.
  package let ledger: RemoteLedger
  private let state: Mutex<State> = Mutex(State())

  /// - Parameter ledger: The members' clients must share its proofs.
  package init(_ ledger: RemoteLedger) { self.ledger = ledger }

  package var run: Int { state.withLock { $0.run } }

  /// The run, if the process hears of each new state at once. Only then may it keep values.
  var currentRun: Int? {
    let state = state.withLock { $0 }
    guard state.failure == nil, let header = state.header, ledger.isFresh(header) else {
      return nil
    }
    return state.run
  }

  /// Whether a follower at this position has something to do, or a failure to meet.
  package func hasNews(beyond position: UInt64, in run: Int) -> Bool {
    state.withLock { state in
      state.run != run || state.failure != nil || state.header?.executed.logSize ?? 0 > position
    }
  }

  /// The end of a log that has at least this length. It asks a node only if it must.
  /// - Throws: The failure of the last request, or that no node proves so much.
  package func end(covering size: UInt64 = 0) async throws -> End {
    let before = state.withLock { $0 }
    if before.isFollowing, before.header?.executed.logSize ?? 0 < size {
      await wakeUp.sleep(atMost: .seconds(1)) { hasNews(beyond: size - 1, in: before.run) }
    }
    let state = state.withLock { $0 }
    if let failure = state.failure { throw failure }
    if let header = state.header, header.executed.logSize >= size {
      return End(run: state.run, header: header)
    }
    let end = try await look()
    guard end.logSize >= size || end.run != state.run else {
      throw LedgerClientFault.node(
        .unreachable(url: ledger.connection.url, reason: "its log is shorter than it was"))
    }
    return end
  }

  /// Asks for the end now, also after a failure.
  /// - Parameter member: Gets the new events in the same answer.
  @discardableResult
  package func look(for member: MemberFeed? = nil) async throws -> End {
    while true {
      if let end = try await askNodes(for: member, waitMs: 0) { return end }
    }
  }

  /// Compares a stored place with the chain, as `LogPlace.confirmed(by:)` does.
  /// - Throws: Also `RunEnded`.
  package func confirm(_ place: LogPlace, in run: Int) async throws
    -> (place: LogPlace, newest: LogMark, wentBack: Bool)
  {
    var found = (place: place, wentBack: false)
    var end = try? await end()
    let root = end?.mark.logRoot
    if end == nil || (place.position > 0 && place.marks.last?.logRoot != root) {
      let node = ledger.connection
      do {
        (found.place, _, found.wentBack) = try await place.confirmed(by: ledger)
      } catch {
        if !Task.isCancelled { ledger.leave(node) }
        throw error
      }
      // The chain that has just answered must be the one of this run.
      end = try await look()
    }
    guard let end, end.run == run else { throw RunEnded() }
    return (
      found.place.advanced(to: found.place.position, under: end.mark), end.mark, found.wentBack
    )
  }

  /// Waits at a node for each new state, until the task is cancelled.
  /// - Parameter member: Gets the new events in the same answers. Other members ask for their own.
  package func follow(for member: MemberFeed) async {
    state.withLock { $0.isFollowing = true }
    defer { state.withLock { $0.isFollowing = false } }
    while !Task.isCancelled {
      let (before, start) = (state.withLock { $0 }, ContinuousClock.now)
      let waits = before.header != nil && before.failure == nil
      let end = try? await askNodes(for: member, waitMs: waits ? Self.waitMs : 0)
      let hasGrown = end?.logSize ?? 0 > before.header?.executed.logSize ?? 0
      let spacing = hasGrown ? Self.spacing.afterGrowth : Self.spacing.otherwise
      if .now < start + spacing { try? await Task.sleep(until: start + spacing) }
    }
  }

  /// Asks one node after the other, each once.
  /// - Returns: `nil` if another caller has moved the end meanwhile.
  private func askNodes(for member: MemberFeed?, waitMs: UInt32) async throws -> End? {
    // A node that has no room for another waiting caller still answers at once.
    var (others, waitMs) = (ledger.urls.count - (waitMs > 0 ? 0 : 1), waitMs)
    while true {
      let node = ledger.connection
      do {
        return try await ask(node, for: member, waitMs: waitMs)
      } catch {
        if Task.isCancelled { throw error }
        ledger.leave(node)
        (others, waitMs) = (others - 1, 0)
        guard others < 0 else { continue }
        state.withLock { $0.failure = error }
        wakeUp.wake()
        throw error
      }
    }
  }

  private func ask(_ node: NodeConnection, for member: MemberFeed?, waitMs: UInt32) async throws
    -> End?
  {
    let (known, run) = state.withLock { ($0.header, $0.run) }
    let (size, seen) = (known?.executed.logSize ?? 0, ledger.seenState)
    let page: NodePage
    do {
      page = try await ledger.page(
        from: size, in: known == nil ? [] : member?.namespaces ?? [], knowing: known,
        waitMs: waitMs, at: member?.asking(node) ?? node)
    } catch {
      // A member whom the node refuses holds up no other.
      guard member != nil, error.isOfCaller else { throw error }
      return try await ask(node, for: nil, waitMs: waitMs)
    }
    guard page.continuesKnown, page.header.executed.logSize >= seen.logSize,
      !page.header.goesBack(behind: known, seen)
    else {
      let (header, isLost) = try await compare(known, seen)
      return move(to: header, from: known, in: run, isLost: isLost)
    }
    ledger.note(page.header)
    if page.header != known { node.health.hear(from: node.url) }
    if waitMs > 0, page.header == known { ledger.leave(node) }
    return move(to: page.header, from: known, in: run, isLost: false) {
      if known != nil, page.next > size { member?.keep(page, from: size, in: run) }
    }
  }

  /// Tells a restored chain from a node that is behind, by their headers.
  private func compare(_ known: BlockHeader?, _ seen: SeenState.Mark) async throws
    -> (header: BlockHeader, isLost: Bool)
  {
    let (header, heldFrom) = try await ledger.newestHistory()
    if header.goesBack(behind: known, seen) { return (header, true) }
    guard header.executed.logSize >= seen.logSize else {
      throw LedgerClientFault.notProven(.tooOld(wanted: seen.height, proven: header.height))
    }
    guard let known else { return (header, false) }
    do {
      let isKept = try await ledger.has(LogMark(known), below: LogMark(header), heldFrom: heldFrom)
      return (header, !isKept)
    } catch is LogNotHeld {
      // This node cannot tell. Each follower finds one that can, or stops.
      return (header, true)
    }
  }

  /// - Parameter moved: Runs before the followers wake.
  /// - Returns: `nil` if the end is no longer the one that the header was compared with.
  private func move(
    to header: BlockHeader, from known: BlockHeader?, in run: Int, isLost: Bool,
    moved: () -> Void = {}
  ) -> End? {
    let (end, isCompared): (End?, Bool) = state.withLock { state in
      guard state.run == run, state.header?.executed.logRoot == known?.executed.logRoot else {
        // An end that has gone as far in the same run serves as well.
        guard !isLost, state.failure == nil, let other = state.header,
          other.executed.logSize >= header.executed.logSize
        else { return (nil, false) }
        return (End(run: state.run, header: other), false)
      }
      if isLost { state.run += 1 }
      let newest =
        state.header.flatMap { !isLost && $0.timeMs > header.timeMs ? $0 : nil } ?? header
      state.header = newest
      state.failure = nil
      return (End(run: state.run, header: newest), true)
    }
    guard isCompared else { return end }
    moved()
    wakeUp.wake()
    return end
  }
}

extension BlockHeader {
  /// Whether it is later than a state, and yet lower or shorter. Only a restored chain makes such
  /// a header, also if it has lost nothing but heartbeats.
  fileprivate func goesBack(behind known: BlockHeader?, _ seen: SeenState.Mark) -> Bool {
    if let known, timeMs > known.timeMs, height <= known.height { return true }
    return timeMs > seen.timeMs
      && (executed.height < seen.height || executed.logSize < seen.logSize)
  }
}
