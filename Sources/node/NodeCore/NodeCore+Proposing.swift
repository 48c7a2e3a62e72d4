internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Pacing

// Batches out and in, and blocks that name them.
extension NodeCore {
  // MARK: Batches

  /// Forms batches of this node's own transactions and sends them to every validator.
  mutating func disseminate() throws(NodeCoreFault) {
    guard !intake.isEmpty() else {
      waitingSinceMs = nil
      return
    }
    if waitingSinceMs == nil { waitingSinceMs = now.steadyMs }
    guard !isGathering, held.bytes(of: nil) < settings.batchBytes, !isFarBehind else {
      return
    }
    while !isLineFull {
      waitingSinceMs = nil
      let taken = intake.take(
        BatchCheck.transactionsMax, min(BatchCheck.callsMax, Int(rules.blockCalls)),
        min(Bound.batchBytes, Int(rules.blockBytes)))
      guard !taken.transactions.isEmpty else { return }
      // A client that asked again is answered once the batch is ordered that has it already.
      let transactions = taken.transactions.filter { !held.isOwn($0.id) }
      guard !transactions.isEmpty else { continue }
      let batch = Batch(transactions, suite: ledger.suite)
      lastWorkMs = now.steadyMs
      if taken.epoch == epoch.number {
        hold(own: CheckedBatch(batch, epoch: taken.epoch))
      } else {
        waiting.add(batch, of: nil, nowMs: now.steadyMs)
      }
    }
  }

  mutating func hold(own batch: CheckedBatch) {
    let isNew = held.add(
      batch, author: nil, isWanted: true, peers: links.count, atMs: now.steadyMs)
    if isNew { spread(batch, to: validatorPeers) }
  }

  private var isGathering: Bool {
    guard let waitingSinceMs, !intake.isQuiet() else { return false }
    return now.steadyMs < waitingSinceMs + Bound.gatheringMs
  }

  /// Ordering more would only make the queue before execution longer.
  private var isFarBehind: Bool { (finalised?.height ?? 0) > executed.height + Bound.blocksQueued }

  // MARK: Blocks

  /// Builds the block that the machine asked for, if there is a reason to.
  mutating func propose() throws(NodeCoreFault) {
    guard let request, let replica, replica.view == request.view else {
      request = nil
      return
    }
    guard let parent = try place(of: request.parent),
      !parent.endsEpoch || settings.brokenRule == .outliveEpoch
    else {
      self.request = nil
      return try tell(.couldNotBuild(view: request.view))
    }
    let height = parent.height + 1
    // A state that was taken over is final beyond the parent: no block can follow it any more.
    guard executed.height < height else {
      self.request = nil
      return try tell(.couldNotBuild(view: request.view))
    }
    guard executed.height >= parent.executedHeight,
      height - executed.height <= Bound.blocksInFlight
    else { return try proposeAgain(parent, request) }
    let batches = try batchesToPropose(on: request.parent)
    guard !batches.isEmpty || emptyBlockIsDue(on: parent, request) else { return }
    self.request = nil
    let digests = batches.map(\.digest)
    let timeMs = blockClock?.timeMs(at: now) ?? now.wallMs
    let header = BlockHeader(
      chainID: ledger.genesis.chainID, suite: ledger.suite, epoch: epoch.number, height: height,
      view: request.view, parent: request.parent,
      timeMs: max(parent.timeMs + 1, timeMs), batches: digests, executed: executed,
      validatorSet: epoch.hash, nextValidatorSet: try nextValidatorSet(asOf: executed.height))
    let block = StoredBlock(header: header, batches: digests)
    proposed[header.hash] = block
    stored[header.hash] = header.height
    vouched.formUnion(digests)
    toStore.append(FinalBlock(block: block, batches: batches))
    try tell(
      .proposalBuilt(view: request.view, block: header.hash, endsEpoch: header.endsEpoch))
  }

  /// No child may be built before more is executed. A parent that is not final holds that up, so it
  /// gets another view in which to become final (S11). Else this node is slow: after a while it is
  /// another leader's turn, which may be faster.
  private mutating func proposeAgain(
    _ parent: Place, _ request: ProposalRequest
  ) throws(NodeCoreFault) {
    if parent.height > finalised?.height ?? 0 {
      // In a fast network followers do not wait as long as for help.
      let patienceMs = min(Bound.helpingMs, UInt64(networkDelayMs) / 2)
      guard now.steadyMs >= request.sinceMs + patienceMs else { return }
      self.request = nil
      try tell(.proposalBuilt(view: request.view, block: request.parent, endsEpoch: false))
    } else if epoch.validators.validators.count > 1, toldWorkWaits,
      now.steadyMs >= request.sinceMs + 2 * UInt64(networkDelayMs)
    {
      self.request = nil
      try tell(.couldNotBuild(view: request.view))
    }
  }

  /// Batches that bring something that no block below has, up to a block's bounds.
  ///
  /// Authors take turns, so that none fills the block; who has waited longest is first, so that a
  /// batch that fits beside no other gets a block of its own.
  private func batchesToPropose(on parent: Digest) throws(NodeCoreFault) -> [Batch] {
    var below: Set<Digest> = []
    var hash = parent
    while hash != finalised?.hash, let block = try block(hash) {
      below.formUnion(block.batches)
      hash = block.header.parent
    }
    let passedOver = below.union(unspread.keys)
    var lines = held.lines.map { line in
      line.filter { $0.batch.epoch == epoch.number && !passedOver.contains($0.batch.batch.digest) }[
        ...]
    }
    lines.removeAll(where: \.isEmpty)
    guard !lines.isEmpty else { return [] }
    var covered = Set(
      below.flatMap { held[$0]?.batch.batch.transactions.map(\.id) ?? [] })
    var chosen: [Batch] = []
    var (transactions, calls, bytes) = (0, 0, 0)
    while !lines.isEmpty, chosen.count < Limits.batchesPerBlock {
      for index in lines.indices {
        guard let next = lines[index].popFirst()?.batch else { continue }
        let batch = next.batch
        guard batch.transactions.contains(where: { !covered.contains($0.id) }) else { continue }
        let fits =
          transactions + batch.transactions.count <= Bound.transactionsPerBlock
          && calls + next.callCount <= rules.blockCalls
          && bytes + next.byteCount <= rules.blockBytes && chosen.count < Limits.batchesPerBlock
        guard fits || chosen.isEmpty else {
          // Those after it are younger.
          lines[index] = []
          continue
        }
        transactions += batch.transactions.count
        calls += next.callCount
        bytes += next.byteCount
        covered.formUnion(batch.transactions.map(\.id))
        chosen.append(batch)
      }
      lines.removeAll(where: \.isEmpty)
    }
    return chosen
  }

  /// An empty block commits to results that no header covers yet, helps its parent to become
  /// final, or shows that the chain lives.
  private func emptyBlockIsDue(on parent: Place, _ request: ProposalRequest) -> Bool {
    guard parent.height > 0 else { return true }
    if now.steadyMs >= lastBlockMs + rules.heartbeatMs { return true }
    if parent.height > finalised?.height ?? 0 {
      return now.steadyMs >= request.sinceMs + Bound.helpingMs
    }
    return executed.height > parent.executedHeight && isClosingNeeded
      && now.steadyMs >= lastWorkMs + Bound.closingMs
  }

  /// Whether results exist that the newest header does not commit to.
  private var isClosingNeeded: Bool {
    (finalised?.executed.logSize ?? 0) < executed.logSize
  }

  /// With something to order, leaders are given less time.
  mutating func tellWhetherWorkWaits() throws(NodeCoreFault) {
    // No leader can propose what still waits for this node's line.
    let unspreadCount = unspread.keys.count { held[$0] != nil }
    let hasWork = held.count > unspreadCount || !intake.isEmpty() && !isLineFull
    let waits = hasWork || isClosingNeeded || finalised == nil
    guard waits != toldWorkWaits, replica != nil else { return }
    toldWorkWaits = waits
    try tell(.workWaiting(waits))
  }

  /// When time alone next brings something about, on the steady clock.
  public var nextWakeMs: UInt64 {
    var due = [lastStatusMs + Bound.statusMs]
    due += timers.values.map(\.atMs)
    due += lostAtMs.values.map { $0 + Bound.lossMs }
    due += checks.values.compactMap(\.asksAgainAtMs) + inflow.dueMs + (history?.dueMs ?? [])
    due += checks.values.map { $0.sinceMs + graceMs }
    if !heldCertificates.isEmpty { due.append(certificatesDueMs) }
    if let waitingSinceMs { due.append(waitingSinceMs + Bound.gatheringMs) }
    if let request {
      due += [
        lastBlockMs + rules.heartbeatMs, lastWorkMs + Bound.closingMs,
        request.sinceMs + Bound.helpingMs, request.sinceMs + UInt64(networkDelayMs) / 2,
        request.sinceMs + 2 * UInt64(networkDelayMs),
      ]
    }
    if let askedForDelivery { due.append(askedForDelivery.deadline.dueMs) }
    if waiting.isHeldBack { due.append(now.steadyMs + Bound.allowanceMs) }
    due += catchUp.dueMs + (joining?.dueMs ?? [])
    if let inspectionDueMs { due.append(inspectionDueMs) }
    // What was due is done, or waits for something else than time.
    return due.filter { $0 > now.steadyMs }.min() ?? now.steadyMs + Bound.statusMs
  }
}

extension BlockCheck {
  var isWaitingForBatches: Bool {
    if case .batches = wait { true } else { false }
  }

  func isWaiting(for batch: Digest) -> Bool {
    if case .batches(let digests) = wait { digests.contains(batch) } else { false }
  }
}
