internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore

// N4: final blocks on their way to execution, and what happens once they are executed.
extension NodeCore {
  /// Hands over final blocks in order, as far as they are held.
  mutating func deliver() throws(NodeCoreFault) {
    if let newest = replica?.awaitedAncestors, let chain = heldChain(upTo: newest) {
      try tell(.ancestors(of: newest, chain: chain))
    }
    while let hash = undelivered.first {
      guard var block = try held(hash) else { return }
      undelivered.removeFirst()
      // A quorum synced the block before its votes left: no power cut undoes it, and its results
      // follow from it. But the next epoch's validators must not begin on what may come again.
      block.isDurable =
        office.count > 1 && !block.block.header.endsEpoch || settings.sabotage == .skipSync
      try handOver(block)
    }
  }

  /// Whether blocks are known to be final that this node cannot hand over yet.
  var lacksFinalBlocks: Bool { !undelivered.isEmpty || replica?.awaitedAncestors != nil }

  /// The blocks after the machine's newest delivered one, by the parents of the headers in memory.
  ///
  /// A peer's finalization may overtake the votes of earlier views, which then count no more.
  /// Fetching these blocks would wait for a peer's next status.
  private func heldChain(upTo newest: Digest) -> [Digest]? {
    var chain = [newest]
    while chain.count <= Bound.blocksBehind, let header = proposed[chain[0]]?.header,
      header.height > finalised?.height ?? 0
    {
      if header.parent == replica?.deliveredTip.block { return chain }
      chain.insert(header.parent, at: 0)
    }
    return nil
  }

  /// Whether a proposal that the machine takes no more may be a final block that is missing.
  /// It needs no signature, because only a certificate or a final child can name its hash.
  func mayBeMissing(_ header: BlockHeader) -> Bool {
    let height = finalised?.height ?? 0
    return lacksFinalBlocks && header.view <= replica?.finalizedTip.view ?? 0
      && height < header.height && header.height <= height + Bound.blocksBehind
      && !proposed.values.contains { $0.header.view == header.view }
  }

  /// A final block with all its batches, if they are here.
  private mutating func held(_ hash: Digest) throws(NodeCoreFault) -> FinalBlock? {
    guard let block = try block(hash) else { return nil }
    if proposed[hash] == nil { stored[hash] = block.header.height }
    var batches: [Batch] = []
    for digest in block.batches {
      if let batch = held[digest]?.batch.batch {
        batches.append(batch)
        continue
      }
      guard try isStored(digest) else { return nil }
      do {
        batches.append(Batch(try ledger.transactions(ofBatch: digest), suite: ledger.suite))
      } catch {
        throw .ledger(error)
      }
    }
    return FinalBlock(
      block: StoredBlock(
        header: block.header, batches: block.batches, finalization: finalisations[hash]),
      batches: batches)
  }

  private mutating func handOver(_ block: FinalBlock) throws(NodeCoreFault) {
    let header = block.block.header
    if header.executed.height <= executed.height {
      try compare(header)
    }
    if stored[header.hash] == nil { toStore.append(block) }
    finalised = header
    lastBlockMs = now.steadyMs
    held.order(block.block.batches, transactions: block.transactions.map(\.id))
    if !block.block.batches.isEmpty { lastWorkMs = now.steadyMs }
    dropProposals(upTo: header)
    vouched.subtract(block.block.batches)
    finalisations[header.hash] = nil
    bytesInExecution[header.height] = block.transactions.reduce(0) { $0 + $1.byteCount }
    actions.append(.execute(block))
    if header.endsEpoch, let certificate = block.block.finalization {
      // The machine may not know, if it never saw the block.
      try tell(.synced(certificate, endsEpoch: true))
    }
  }

  /// Forgets proposals that a final block decided on.
  mutating func dropProposals(upTo final: BlockHeader) {
    proposed = proposed.filter { $0.value.header.height > final.height }
    // By height: a block that was put out of memory may still become final.
    abandoned += stored.filter { $0.value <= final.height && $0.key != final.hash }.keys.sorted()
    stored = stored.filter { $0.value > final.height }
  }

  /// A final header commits to what a quorum computed: this node must have computed the same.
  private func compare(_ header: BlockHeader) throws(NodeCoreFault) {
    guard let own = try state(at: header.executed.height) else { return }
    guard own == header.executed else {
      throw .diverged(height: own.height, expected: header.executed, found: own)
    }
  }

  mutating func executed(_ state: ExecutedState) throws(NodeCoreFault) {
    executed = state
    states[state.height] = state
    states[state.height &- 2 * Limits.executionLag] = nil
    bytesInExecution[state.height] = nil
    send(.status(status), to: observers)
    try pruneJournal()
    if let finalised, finalised.executed.height == state.height { try compare(finalised) }
    try endAbstention()
    if let finalised, finalised.endsEpoch, finalised.height == state.height,
      ledger.epoch.number > epoch.number
    {
      try beginEpoch()
    }
  }

  // MARK: Catch-up

  /// Asks a peer for the next final blocks, if this node is behind.
  mutating func requestCatchUp() {
    let height = finalised?.height ?? 0
    // Most of the time nobody has more.
    guard links.values.contains(where: { $0.status?.executedHeight ?? 0 > height }),
      bytesInExecution.values.reduce(0, +) < Bound.bytesInExecution,
      bytesInExecution.count < Bound.blocksInExecution,
      // The validators of the next epoch are known once its last block is executed.
      finalised.map({ !$0.endsEpoch || $0.epoch < epoch.number }) ?? true
    else { return }
    // A peer serves what it has executed.
    let told = links.compactMap { peer, link in
      link.status.map { (peer: peer, height: $0.executedHeight) }
    }
    let proven = catchUp.provider.flatMap { links[$0]?.status?.executedHeight } ?? 0
    let agreed = toldByMost(\.executedHeight)
    var best = max(agreed, proven)
    let isStuck = now.steadyMs >= lastBlockMs + UInt64(settings.networkDelayMs)
    // The first peer that is heard of may lie, and so may one that gave a good answer before:
    // others are asked as soon as they tell of more.
    let isToldByFew = told.count <= epoch.validators.maxFaulty
    let isDoubtful = (agreed <= height || isToldByFew) && !lacksFinalBlocks
    if best <= height, lacksFinalBlocks || isStuck {
      best = told.reduce(0) { max($0, $1.height) }
    }
    guard best > height else { return }
    let isFarBehind = best > height + Bound.blocksBehind
    guard replica == nil || lacksFinalBlocks || isFarBehind || isStuck, !isDeliveryOnItsWay()
    else { return }
    // The block after one with transactions follows at once.
    if agreed > height, told.count > 1 {
      // Far behind, a liar's silence costs less than a second copy of many blocks.
      let isFar = agreed > height + Bound.blocksBehind
      catchUp.confirm(height: isFar ? .max : toldByMost(\.height) + 1)
    }
    // The only peer that has the block may also be the one that is furthest ahead.
    let highest = search.isMissed(height + 1) || seeksSecondHolder ? .max : best
    let ahead = told.filter {
      height < $0.height && $0.height <= highest && $0.peer != inspection.peers.request?.peer
        && !isDeadEnd($0.peer, executedHeight: $0.height, agreedHeight: agreed)
        && !isKnownHolder($0.peer)
    }
    if let peer = catchUp.next(
      from: height + 1, peers: ahead, nowMs: now.steadyMs,
      timeoutMs: settings.patienceMs(Bound.catchUpTimeoutMs),
      // Many blocks take a while on a slow line, and twice as long if two peers send them.
      patienceMs: settings.patienceMs(
        isFarBehind && !isDoubtful
          ? Bound.catchUpTimeoutMs / 2 : UInt64(settings.networkDelayMs)),
      isDoubtful: isDoubtful)
    {
      send(.catchUpRequest(from: height + 1), to: [peer])
      if isFarBehind, !isDoubtful {
        actions.append(.note(.catchingUp(from: height + 1, to: best, peer)))
      }
    }
  }

  mutating func blocksChecked(
    _ result: Result<[FinalBlock], CatchUpFault>, from peer: PeerID
  ) throws(NodeCoreFault) {
    switch result {
    case .failure(let fault):
      if fault == .empty {
        answeredWithoutBlocks(peer)
      } else {
        actions.append(.note(.refused(peer, reason: "catch-up: \(fault)")))
        catchUp.fail(peer, nowMs: now.steadyMs)
      }
    case .success(let blocks):
      catchUp.succeed(peer)
      if joining == nil, !prefersSnapshot(holder: peer) { try take(blocks) }
    }
  }

  /// Takes final blocks by height; some may have come another way meanwhile.
  private mutating func take(_ blocks: [FinalBlock]) throws(NodeCoreFault) {
    for certificate in blocks.compactMap(\.block.finalization) { try recall(certificate) }
    for var block in blocks where block.block.header.height == (finalised?.height ?? 0) + 1 {
      let header = block.block.header
      // The last block's sync covers those before it.
      block.isDurable = header.hash != blocks.last?.block.header.hash
      guard header.parent == finalised?.hash ?? ledger.genesis.chainID else { return }
      if undelivered.first == header.hash { undelivered.removeFirst() }
      try handOver(block)
    }
    guard let newest = blocks.last?.block, newest.header.hash == finalised?.hash,
      let certificate = newest.finalization
    else { return }
    try tell(.synced(certificate, endsEpoch: newest.header.endsEpoch))
  }
}
