internal import LedgerModel
internal import LedgerStore

/// How far a node has come with the history behind its snapshot.
struct HistoryFetch {
  enum Step {
    case resting(untilMs: UInt64)
    case asking
    /// A driver replays, with this peer's answer if there is one.
    case running(PeerID?)
  }

  /// The snapshot's block.
  let lastHeight: UInt64
  /// `nil` until a driver has looked, and after it has stopped.
  var nextHeight: UInt64?
  var step: Step = .resting(untilMs: 0)
  /// When the present answer was asked for.
  var sinceMs: UInt64 = 0
  var peers: CatchUp = CatchUp()
  /// The peers that have answered without blocks since the last good answer.
  var lacking: Set<PeerID> = []
  /// Why this node itself cannot go on.
  var obstacle: String?

  /// - Returns: `nil` if the ledger has nothing to fetch.
  init?(of ledger: Ledger) throws(NodeCoreFault) {
    let end: ExecutedState?
    do { end = try ledger.missingHistory() } catch { throw .ledger(error) }
    guard let end else { return nil }
    lastHeight = end.height
  }

  var dueMs: [UInt64] {
    if case .resting(let untilMs) = step { [untilMs] } else { peers.dueMs }
  }
}

// N13: a node that began with a snapshot fetches the history behind it, when it has nothing better
// to do.
extension NodeCore {
  mutating func fetchHistory() {
    guard var fetch = history else { return }
    defer { history = fetch }
    switch fetch.step {
    case .running: return
    case .resting(let untilMs):
      guard now.steadyMs >= untilMs, isUpToDate else { return }
      fetch.step = fetch.nextHeight == nil ? .running(nil) : .asking
      fetch.sinceMs = now.steadyMs
    case .asking: break
    }
    guard let height = fetch.nextHeight else { return actions.append(.replayHistory(nil)) }
    let holders = links.compactMap { peer, link in
      link.status.map { (peer: peer, height: $0.executedHeight) }
    }.filter { $0.height >= fetch.lastHeight }
    let peer = fetch.peers.next(
      from: height, peers: holders, nowMs: now.steadyMs, timeoutMs: Bound.catchUpTimeoutMs)
    guard let peer else { return }
    fetch.sinceMs = now.steadyMs
    send(.catchUpRequest(from: height), to: [peer])
  }

  /// Whether new blocks leave time for old ones. A validator first gets its vote back, as long as
  /// the chain makes the blocks that this takes.
  private var isUpToDate: Bool {
    let isRejoining =
      me != nil && !mayVote && now.steadyMs < joinedMs + 2 * rules.heartbeatMs
    return !isRejoining && !lacksFinalBlocks
      && toldByMost(\.executedHeight) <= executed.height + Bound.blocksBehind
  }

  /// Whether an answer is about the history; then it is replayed, if it is awaited.
  mutating func replay(_ answer: [UInt8], from peer: PeerID) -> Bool {
    guard var fetch = history, let height = CatchUpCheck.firstHeight(of: answer),
      height <= fetch.lastHeight
    else { return false }
    defer { history = fetch }
    if case .running = fetch.step {
      fetch.peers.forget(peer)
    } else if height == fetch.nextHeight {
      // Also a late one: it is proven like any other.
      _ = fetch.peers.isExpected(from: peer, byteCount: answer.count, nowMs: now.steadyMs)
      fetch.step = .running(peer)
      actions.append(.replayHistory(answer))
    } else if fetch.peers.height(askedOf: peer) == height {
      fetch.peers.forget(peer)
    }
    return true
  }

  mutating func replayed(_ outcome: HistoryReplay.Outcome) {
    guard var fetch = history, case .running(let peer) = fetch.step else { return }
    var restMs: UInt64 = 0
    switch outcome {
    case .complete:
      history = nil
      return actions.append(.note(.historyFetched(height: fetch.lastHeight)))
    case .needs(let height):
      if fetch.nextHeight == nil, fetch.obstacle == nil {
        actions.append(.note(.fetchingHistory(from: height)))
      }
      fetch.nextHeight = height
      fetch.obstacle = nil
      fetch.lacking = []
      if let peer { fetch.peers.succeed(peer) }
      // While transactions come, they get the line and the cores for half of the time.
      if lastWorkMs >= fetch.sinceMs { restMs = now.steadyMs - fetch.sinceMs }
    case .refused(let fault):
      guard let peer else { break }
      fetch.peers.fail(peer, nowMs: now.steadyMs)
      fetch.lacking.insert(peer)
      if fault != .empty { actions.append(.note(.refused(peer, reason: "history: \(fault)"))) }
    case .stopped(let reason):
      if fetch.obstacle == nil { actions.append(.note(.historyStopped(reason: reason))) }
      if let peer { fetch.peers.forget(peer) }
      fetch.nextHeight = nil
      fetch.obstacle = reason
      restMs = Bound.archiveRestMs
    }
    fetch.step = .resting(untilMs: now.steadyMs + restMs)
    history = fetch
  }

  /// The newest block of the history that has been fetched; `nil` if nothing is being fetched.
  var fetchedHeight: UInt64? { history?.nextHeight.map { $0 - 1 } }

  /// The state of the fetch, in words; empty if no peer has the history.
  var historyInWords: String {
    guard let history else { return "" }
    if let obstacle = history.obstacle { return "it cannot fetch it: \(obstacle)" }
    let isInVain = !history.lacking.isEmpty && history.lacking.isSuperset(of: links.keys)
    return isInVain ? "" : "it is fetching it, and has \(fetchedHeight ?? 0) of these blocks"
  }
}
