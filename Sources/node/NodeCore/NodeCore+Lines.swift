internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Pacing

/// A request for the missing batches of a final block.
struct BatchesAsked {
  /// The longest pause of the answer.
  private static let silenceMs: UInt64 = 3_000
  /// The peer may be dripping another batch.
  private static let longestMs: UInt64 = 30_000

  let block: Digest
  let peer: PeerID
  private let sinceMs: UInt64
  private(set) var deadline: MovingDeadline

  init(block: Digest, of peer: PeerID, waitMs: UInt64, nowMs: UInt64) {
    self.block = block
    self.peer = peer
    sinceMs = nowMs
    deadline = MovingDeadline(dueMs: nowMs + waitMs)
  }

  mutating func arrived(_ byteCount: Int, nowMs: UInt64) {
    deadline.credit(
      byteCount, bytesPerSecond: MovingDeadline.slowestLine / 2, silenceMs: Self.silenceMs,
      nowMs: nowMs)
    deadline.limit(toMs: sinceMs + Self.longestMs)
  }
}

// N12: nothing large is sent again while it is on its way, and a deadline follows progress.
extension NodeCore {
  // MARK: This node's batches

  mutating func spread(_ batch: CheckedBatch, to peers: [PeerID]) {
    guard !peers.isEmpty else { return }
    let digest = batch.batch.digest
    let message = PeerMessage.batch(BatchCheck.encode(batch.batch))
    if outflow.follows(digest, byteCount: batch.byteCount, to: peers) {
      actions.append(.sendAndTell(message, digest, to: peers))
    } else {
      send(message, to: peers)
    }
  }

  /// Gives a validator what it has missed without a link. If the others are a quorum, they order a
  /// large batch before it could arrive, and the validator gets it with its block.
  mutating func spreadOwnBatches(to peer: PeerID) {
    for own in held.all where own.author == nil && (spareCount == 0 || !own.isLarge) {
      spread(own.batch, to: [peer])
    }
  }

  /// The sizes of own batches that have not left for a quorum: proposing one would waste a view.
  var unspread: [Digest: Int] { outflow.unspread(spare: spareCount) }

  /// The linked validators beyond a quorum.
  private var spareCount: Int {
    let reachable = validatorPeers.count + (me == nil ? 0 : 1)
    return max(0, reachable - epoch.validators.quorum)
  }

  /// Whether further transactions wait in the pool, and not in the links' queues.
  var isLineFull: Bool { unspread.values.reduce(0, +) >= Bound.largeBytes }

  /// A batch may be lost on its way, or meet a bound of a peer. A node that votes proposes its
  /// large batches in its own view, and who lacks one asks for it then.
  mutating func resendOwnBatches() {
    outflow.forgetRepeats { [held] in held[$0] != nil }
    let unspread = unspread
    // The blocks that this node lacks may have the batch.
    let toldHeight = toldByMost(\.executedHeight)
    let isBehind = toldHeight > executed.height + Bound.blocksBehind
    let chain = Outflow.Chain(
      lastBlockMs: lastBlockMs, height: finalised?.height ?? 0, toldHeight: toldHeight)
    var count = 0
    for own in held.all where own.author == nil && count < Bound.resendsPerStatus {
      guard replica == nil && !isBehind || !own.isLarge else { continue }
      let digest = own.batch.batch.digest
      // A large copy would only wait behind the other batches.
      let isSpread = own.isLarge ? unspread.isEmpty : unspread[digest] == nil
      let isDue = outflow.isDueAgain(own, isSpread: isSpread, on: chain, nowMs: now.steadyMs)
      guard isDue else { continue }
      count += 1
      spread(own.batch, to: validatorPeers.filter { !outflow.isLeaving(digest, for: $0) })
    }
  }

  // MARK: What peers send

  mutating func arriving(_ kind: PeerMessage.Kind, _ byteCount: Int, from peer: PeerID) {
    guard links[peer] != nil, settings.sabotage != .ignoreProgress else { return }
    switch kind {
    case .batch:
      inflow.arrived(byteCount, from: peer, receivers: office.count - 1, nowMs: now.steadyMs)
      if askedForDelivery?.peer == peer {
        askedForDelivery?.arrived(byteCount, nowMs: now.steadyMs)
      }
    case .catchUp:
      // A link carries its answers in order, so all who wait for one of them are served.
      catchUp.arrived(byteCount, from: peer, nowMs: now.steadyMs)
      inspection.peers.arrived(byteCount, from: peer, nowMs: now.steadyMs)
      history?.peers.arrived(byteCount, from: peer, nowMs: now.steadyMs)
    case .snapshot, .snapshotPart: joining?.arrived(byteCount, from: peer, nowMs: now.steadyMs)
    default: break
    }
  }

  /// Whether a missing batch is probably on its way. A node waits less while the chain stands with
  /// work that this node holds, because the others may need its vote.
  mutating func waitsForBatches() -> Bool {
    let standstillMs = 8 * UInt64(settings.networkDelayMs)
    let isNeeded = hasViewFailed() && now.steadyMs >= stoodSinceMs + standstillMs
    return inflow.isWorthWaiting(hurriedMs: isNeeded ? standstillMs : nil, nowMs: now.steadyMs)
  }

  /// Since when the chain has stood although this node held a batch that no final block names.
  private var stoodSinceMs: UInt64 {
    let ordered = Set(undelivered.flatMap { proposed[$0]?.batches ?? [] })
    let oldest = held.all.first { !ordered.contains($0.batch.batch.digest) }
    return max(lastFinalMs, oldest?.sinceMs ?? now.steadyMs)
  }

  /// Whether a view has been left without becoming final for Δ. Each view is so for a moment.
  private mutating func hasViewFailed() -> Bool {
    guard let replica, replica.view > replica.finalizedTip.view + 1 else { return false }
    let tip = replica.finalizedTip.block
    let sinceMs = notFinal.flatMap { $0.after == tip ? $0.sinceMs : nil } ?? now.steadyMs
    notFinal = (tip, sinceMs)
    return now.steadyMs >= sinceMs + UInt64(settings.networkDelayMs)
  }

  /// The batches that keep the next final block from being executed.
  var missingForDelivery: [Digest] {
    guard let next = undelivered.first, let block = proposed[next] else { return [] }
    return block.batches.filter { held[$0] == nil }
  }

  /// Whether the next final block needs no copy from a peer.
  mutating func isDeliveryOnItsWay() -> Bool {
    let missing = missingForDelivery
    guard !missing.isEmpty else { return false }
    return missing.allSatisfy { checking[$0] != nil } || waitsForBatches() || askAlone(for: missing)
  }

  /// Asks once for a final block's missing batches, where whole blocks would repeat large ones.
  /// - Returns: Whether the answer is awaited.
  private mutating func askAlone(for missing: [Digest]) -> Bool {
    guard let block = undelivered.first, held.byteCount >= Bound.largeBytes else { return false }
    if let asked = askedForDelivery, asked.block == block {
      return !asked.deadline.hasPassed(atMs: now.steadyMs)
    }
    let holders = validatorPeers.filter { links[$0]?.status?.executedHeight ?? 0 >= nextHeight }
    guard !holders.isEmpty else { return false }
    let peer = holders[Int(nextHeight % UInt64(holders.count))]
    send(.batchRequest(missing), to: [peer])
    waiting.expect(missing.count, from: peer, nowMs: now.steadyMs)
    askedForDelivery = BatchesAsked(
      block: block, of: peer, waitMs: UInt64(networkDelayMs), nowMs: now.steadyMs)
    return true
  }

  mutating func endWaitUnlessMissing() {
    guard !lacksFinalBlocks, !checks.values.contains(where: \.isWaitingForBatches) else { return }
    inflow.endWait()
  }
}
