internal import Consensus
internal import LedgerModel
internal import LedgerStore

// N10: a node without blocks takes over the newest state, and goes on from there with its peers.
extension NodeCore {
  /// Asks peers for what is missing, each for something else.
  mutating func join() throws(NodeCoreFault) {
    if joining == nil, !needsSnapshot() { return }
    var joining = joining ?? Joining()
    self.joining = joining
    guard !joining.isEnding else { return }
    let height = joining.snapshot?.executed.height ?? toldByMost(\.executedHeight)
    let peers = links.filter { $0.value.status.map { $0.executedHeight >= height } ?? false }
    // What is being judged may be a state: once it is in the store, blocks are of no use.
    if !peers.isEmpty, !joining.isJudging, joining.without.isSuperset(of: peers.keys) {
      if joining.snapshot == nil, !hasBegunJoining {
        search.goWithoutSnapshots()
        self.joining = nil
        return
      }
      joining.beginAgain()
    }
    joining.leaveIfRare(among: office, most: epoch.validators.maxFaulty, nowMs: now.steadyMs)
    if joining.isStuck(nowMs: now.steadyMs) { joining.beginAgain() }
    defer { if self.joining != nil { self.joining = joining } }
    let free = joining.free(Array(peers.keys), nowMs: now.steadyMs)
    guard !free.isEmpty else { return }
    let asked = joining.placesAsked(nowMs: now.steadyMs)
    guard let snapshot = joining.snapshot else {
      guard asked.isEmpty else { return }
      joining.ask(free[0], for: [], nowMs: now.steadyMs)
      return send(.snapshotRequest(height: 0, place: []), to: [free[0]])
    }
    let missing: [[UInt8]]
    do { missing = try ledger.missingPlaces(asked.count + free.count) } catch {
      throw .ledger(error)
    }
    if missing.isEmpty {
      joining.isEnding = true
      return actions.append(.join(JoiningStep(ledger: ledger, task: .end(snapshot))))
    }
    for (peer, place) in zip(free, missing.filter { !asked.contains($0) }) {
      joining.ask(peer, for: place, nowMs: now.steadyMs)
      send(.snapshotRequest(height: snapshot.executed.height, place: place), to: [peer])
    }
  }

  /// Whether parts of a state are in the store already: then blocks cannot be executed any more.
  private var hasBegunJoining: Bool { (try? ledger.snapshotBegun()) != nil }

  /// Has an answer to a request of this node judged.
  mutating func joinWith(_ answer: [UInt8], isPart: Bool, from peer: PeerID) {
    guard var joining, let place = joining.isExpected(isPart: isPart, from: peer) else { return }
    self.joining = joining
    let task: JoiningStep.Task
    if let snapshot = joining.snapshot {
      task = .take(part: answer, place: place, snapshot, from: peer)
    } else {
      let told = toldByMost(\.executedHeight)
      // A true state of long ago would only have to be followed by many blocks.
      task = .begin(offer: answer, heightMin: told - min(told, Ledger.versionsKept), from: peer)
    }
    actions.append(.join(JoiningStep(ledger: ledger, task: task)))
  }

  mutating func joined(_ outcome: JoiningStep.Outcome) throws(NodeCoreFault) {
    guard joining != nil else { return }
    switch outcome {
    case .begun(let snapshot, let peer):
      joining?.begin(snapshot, from: peer, nowMs: now.steadyMs)
      actions.append(.note(.joining(height: snapshot.executed.height)))
    case .taken(let peer): joining?.take(from: peer, nowMs: now.steadyMs)
    case .lacking(let peer): joining?.lacks(peer, nowMs: now.steadyMs)
    case .refused(let peer, let reason):
      joining?.fail(peer, nowMs: now.steadyMs)
      actions.append(.note(.refused(peer, reason: reason)))
    case .failed(let fault): throw .ledger(fault)
    case .ended:
      joining = nil
      joinedMs = now.steadyMs
      history = try HistoryFetch(of: ledger)
      executed = ledger.executed
      states = [executed.height: executed]
      finalised = ledger.tip?.header
      undelivered = []
      lastBlockMs = now.steadyMs
      inspection = InspectionState(newest: 0, last: nil)
      actions.append(.note(.joined(height: executed.height)))
      if ledger.epoch.number > epoch.number { try beginEpoch() } else { try restartReplica() }
    }
  }

  /// Lets the machine go on from the new tip with all that it said, as after a restart: while it
  /// had no blocks, it may have voted in this epoch.
  private mutating func restartReplica() throws(NodeCoreFault) {
    timers = [:]
    request = nil
    checks = [:]
    inbox = []
    if let finalised { dropProposals(upTo: finalised) }
    let written: [JournalEntry]
    do { written = try ledger.journal() } catch { throw .ledger(error) }
    replica = makeReplica(journal: try Self.records(written + journal))
    try tell(.start)
  }

  // MARK: What others that join are given

  /// A state that is kept for a peer.
  struct Loan {
    var height: UInt64
    let sinceMs: UInt64
    var askedMs: UInt64
    let parts: UInt64

    /// Whether the state is still kept. A large one takes days, so each part earns time.
    func lasts(atMs now: UInt64) -> Bool {
      let earnedMs = Bound.lendingMs + parts * Bound.lendingPerPartMs
      return now < sinceMs + min(earnedMs, Bound.lendingMsMax)
    }
  }

  /// Has a part of a state read for a peer.
  mutating func serveSnapshot(_ height: UInt64, _ place: [UInt8], to peer: PeerID) {
    if height > 0 { lend(height, to: peer) }
    actions.append(.serveSnapshot(height: height, place: place, to: peer))
  }

  /// Keeps a state until the peer no longer asks for it: one for each peer, and few in all.
  private mutating func lend(_ height: UInt64, to peer: PeerID) {
    let running = loans.values.count { $0.lasts(atMs: now.steadyMs) }
    guard height <= executed.height, loans[peer] != nil || running < Bound.statesLent,
      executed.height - height <= Ledger.versionsKept || lentHeights.contains(height)
    else { return }
    loans[peer] = Loan(
      height: height, sinceMs: loans[peer]?.sinceMs ?? now.steadyMs, askedMs: now.steadyMs,
      parts: (loans[peer]?.parts ?? 0) + 1)
    ledger.lend(lentHeights)
  }

  private var lentHeights: Set<UInt64> {
    Set(loans.values.lazy.filter { $0.lasts(atMs: now.steadyMs) }.map(\.height))
  }

  /// Keeps no state any longer that nobody has asked for lately.
  mutating func endLending() {
    guard !loans.isEmpty else { return }
    loans = loans.filter { now.steadyMs < $0.value.askedMs + Bound.lendingRestMs }
    ledger.lend(lentHeights)
  }
}
