internal import LedgerModel
internal import LedgerStore
internal import Pacing

/// How far the search for damage has come, and what it is doing.
struct InspectionState {
  enum Step {
    /// Leaves the machine to others for a while.
    case resting(untilMs: UInt64)
    /// A driver looks or repairs.
    case running(sinceMs: UInt64)
    /// Peers are asked for a damaged block.
    case asking(height: UInt64)
  }

  /// The next height to look at; 0 once the search is over.
  var height: UInt64
  /// Where to go on below the newest blocks: what lies between was looked at before the start.
  private var resumption: (below: UInt64, next: UInt64)?
  /// When the last search ended, by the wall clock.
  private(set) var endedMs: UInt64
  var step = Step.resting(untilMs: 0)
  var peers = CatchUp()
  /// When to read the damaged block again if no peer has it: a bucket may recover.
  var rereadMs: UInt64?
  /// What no block mends, newest last.
  var beyondRepair: [(height: UInt64, fault: LedgerFault)] = []
  /// Whether a read has failed that this search may not explain.
  private var isSuspect = false
  /// When a failed read last asked for a search.
  fileprivate var suspectedMs: UInt64?

  /// Begins with the newest blocks, and then goes on where the last life of this node was.
  init(newest: UInt64, last: DamageSearch?) {
    height = newest
    endedMs = last?.endedMs ?? 0
    if let last, newest > NodeCore.Bound.blocksLookedAtAgain {
      let below = newest - NodeCore.Bound.blocksLookedAtAgain
      resumption = (below, min(last.next, below))
    }
  }

  /// Goes on below a height that was looked at.
  mutating func pass(_ height: UInt64, wallMs: UInt64) {
    self.height = height - 1
    if let resumption, self.height <= resumption.below {
      self.height = min(self.height, resumption.next)
      self.resumption = nil
      // Then the last search had ended, and when is known.
      if self.height == 0 { return }
    }
    if self.height == 0 { endedMs = wallMs }
  }

  /// What a restart must know; `nil` while only the newest blocks are looked at again.
  var record: DamageSearch? {
    guard resumption == nil else { return nil }
    // What nothing mends is found and named again.
    return DamageSearch(
      next: max(height, beyondRepair.map(\.height).max() ?? 0), endedMs: endedMs)
  }

  /// Whether it is time for the next search. A clock that was set back is no reason to wait.
  func isDue(wallMs: UInt64) -> Bool {
    height == 0
      && (isSuspect || wallMs < endedMs || wallMs - endedMs >= NodeCore.Bound.searchRestMs)
  }

  /// Asks for a whole search, at most once an hour: clients can repeat a read that fails.
  mutating func suspect(atMs now: UInt64) {
    guard suspectedMs.map({ now - $0 >= 3_600_000 }) ?? true else { return }
    (isSuspect, suspectedMs) = (true, now)
  }
}

// N7: what the disk has lost is found and given back by peers. The newest header is trusted, as it
// was checked at the start; what is below is judged by it, and never by who sends it.
extension NodeCore {
  /// Looks further, or asks a peer for what is damaged.
  mutating func inspect() {
    switch inspection.step {
    case .resting(let untilMs):
      if inspection.isDue(wallMs: now.wallMs) {
        let suspectedMs = inspection.suspectedMs
        inspection = InspectionState(newest: ledger.executed.height, last: nil)
        inspection.suspectedMs = suspectedMs
      }
      guard inspection.height > 0, now.steadyMs >= untilMs else { return }
      let last = inspection.height
      run(.look((last - min(last - 1, Bound.blocksPerLook - 1))...last))
    case .running: break
    case .asking(let height):
      let peers = links.compactMap { peer, link in
        link.status.map { (peer: peer, height: $0.executedHeight) }
      }.filter { $0.height >= height && !catchUp.isAsked($0.peer) }
      if let peer = inspection.peers.next(
        from: height, peers: peers, nowMs: now.steadyMs, timeoutMs: Bound.catchUpTimeoutMs)
      {
        send(.catchUpRequest(from: height), to: [peer])
      } else if inspection.peers.request == nil, now.steadyMs >= inspection.rereadMs ?? .max {
        run(.repair(height: height))
      }
    }
  }

  private mutating func run(_ task: Inspection.Task) {
    inspection.step = .running(sinceMs: now.steadyMs)
    actions.append(.inspect(Inspection(ledger: ledger, executor: executor, task: task)))
  }

  /// Whether an answer is a damaged block that this peer was asked for; then it is tried.
  mutating func repair(with answer: [UInt8], from peer: PeerID) -> Bool {
    guard case .asking(let height) = inspection.step, inspection.peers.isExpected(from: peer)
    else { return false }
    run(.repairWith(answer: answer, from: peer, height: height))
    return true
  }

  mutating func inspected(_ finding: Inspection.Finding) throws(NodeCoreFault) {
    guard case .running(let sinceMs) = inspection.step else { return }
    switch finding {
    case .sound(let height):
      let tookMs = now.steadyMs - min(now.steadyMs, sinceMs)
      try pass(height, restMs: tookMs * Bound.looksRest)
    case .postponed: inspection.step = .resting(untilMs: now.steadyMs + Bound.archiveRestMs)
    case .damaged(let height, let fault):
      inspection.height = height
      actions.append(.note(.damaged(height: height, fault)))
      run(.repair(height: height))
    case .repaired(let height):
      inspection.peers.succeed()
      actions.append(.note(.repaired(height: height)))
      try pass(height, restMs: 0)
    case .notRepaired(let height, let fault, let peer):
      if let peer {
        inspection.peers.fail(peer, nowMs: now.steadyMs)
        if !fault.isInnocent {
          actions.append(.note(.refused(peer, reason: "repair: \(fault)")))
        }
      } else if case .block(.storage) = fault {
        inspection.rereadMs = now.steadyMs + Bound.archiveRestMs
      } else {
        inspection.rereadMs = nil
      }
      inspection.step = .asking(height: height)
    case .beyondRepair(let height, let fault):
      inspection.peers.succeed()
      inspection.beyondRepair.append((height, fault))
      if inspection.beyondRepair.count > Bound.damageKept { inspection.beyondRepair.removeFirst() }
      actions.append(.note(.beyondRepair(height: height, fault)))
      try pass(height, restMs: 0)
    }
  }

  /// Goes on below a height, and keeps from time to time how far that is.
  private mutating func pass(_ height: UInt64, restMs: UInt64) throws(NodeCoreFault) {
    let period = Bound.blocksPerProgress
    let before = inspection.height / period
    // Before the snapshot that the ledger began with nothing is here.
    inspection.pass(height <= ledger.heldFrom ? 1 : height, wallMs: now.wallMs)
    inspection.step = .resting(untilMs: now.steadyMs + restMs)
    guard inspection.height == 0 || before != inspection.height / period else { return }
    actions.append(.note(.inspected(downTo: inspection.height + 1)))
    guard let record = inspection.record else { return }
    do { try ledger.keep(record) } catch { throw .ledger(error) }
  }

  /// When time alone brings the search forward.
  var inspectionDueMs: UInt64? {
    switch inspection.step {
    case .resting(let untilMs): inspection.height > 0 ? untilMs : nil
    case .running: nil
    case .asking: inspection.peers.request?.deadline.dueMs
    }
  }

  /// What is damaged, in words; empty if nothing is known to be.
  var damageInWords: String {
    if case .asking(let height) = inspection.step {
      let asked = inspection.peers.request.map { "asks \($0.peer) for it" }
      return "block \(height) is damaged here: \(asked ?? "waits for a peer that has it")"
    }
    guard let worst = inspection.beyondRepair.last else { return "" }
    return "height \(worst.height) is damaged here beyond repair (\(worst.fault)): start this node "
      + "without its data directory"
  }
}
