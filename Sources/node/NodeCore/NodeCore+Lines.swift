internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore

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

  /// The sizes of own batches that have not left for a quorum: proposing one would waste a view.
  var unspread: [Digest: Int] {
    outflow.unspread(spare: max(0, validatorPeers.count + (me == nil ? 0 : 1) - quorum))
  }

  private var quorum: Int { epoch.validators.quorum }

  /// Whether further transactions wait in the pool, and not in the links' queues.
  var isLineFull: Bool { unspread.values.reduce(0, +) >= Bound.largeBytes }

  /// A batch may be lost on its way, or meet a bound of a peer; an observer never proposes its own.
  mutating func resendOwnBatches() {
    outflow.forgetRepeats { [held] in held[$0] != nil }
    let unspread = unspread
    var count = 0
    for own in held.all where own.author == nil && count < Bound.resendsPerStatus {
      let digest = own.batch.batch.digest
      let isDue = outflow.isDueAgain(
        own, isSpread: unspread[digest] == nil, lastBlockMs: lastBlockMs, nowMs: now.steadyMs)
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
    case .catchUp:
      // A link carries its answers in order, so all who wait for one of them are served.
      catchUp.arrived(byteCount, from: peer, nowMs: now.steadyMs)
      inspection.peers.arrived(byteCount, from: peer, nowMs: now.steadyMs)
      history?.peers.arrived(byteCount, from: peer, nowMs: now.steadyMs)
    case .snapshot, .snapshotPart: joining?.arrived(byteCount, from: peer, nowMs: now.steadyMs)
    default: break
    }
  }

  /// Whether a missing batch is probably on its way. A node waits less where views fail meanwhile,
  /// because the others may need its vote.
  mutating func waitsForBatches() -> Bool {
    let failedViews = replica.map { $0.view - min($0.view, $0.finalizedTip.view + 1) } ?? 0
    let patienceMs =
      failedViews >= Bound.viewsFailing ? 8 * UInt64(settings.networkDelayMs) : Bound.arrivalMs
    return inflow.isWorthWaiting(patienceMs: patienceMs, nowMs: now.steadyMs)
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
    return missing.allSatisfy { checking[$0] != nil } || waitsForBatches()
  }

  mutating func endWaitUnlessMissing() {
    guard !lacksFinalBlocks, !checks.values.contains(where: \.isWaitingForBatches) else { return }
    inflow.endWait()
  }
}
