internal import LedgerModel

// N10: whether a node without blocks begins with the first block, or with a snapshot.
extension NodeCore {
  var nextHeight: UInt64 { (finalised?.height ?? 0) + 1 }

  /// Whether executing every block first would keep a node without blocks away for long.
  private var isChainLong: Bool {
    guard finalised == nil, !search.isWithoutSnapshots else { return false }
    let longest = settings.longChain
    return min(toldByMost(\.executedHeight), longest) + min(toldByMost(\.logSize), longest)
      >= longest
  }

  /// Whether one peer has given the first block of a long chain, and another still may.
  var seeksSecondHolder: Bool {
    guard isChainLong, search.holders.count == 1 else { return false }
    let endMs = search.firstHolderMs + Bound.secondHolderMs
    let isPatient =
      now.steadyMs < endMs || catchUp.awaits(askedBeforeMs: endMs, nowMs: now.steadyMs)
    return isPatient && !possibleHolders.isSubset(of: search.holders)
  }

  func isKnownHolder(_ peer: PeerID) -> Bool { search.holders.contains(peer) && seeksSecondHolder }

  /// Notes that a peer has given the first blocks.
  /// - Returns: Whether to leave them for later. That takes two peers with the history, so that it
  ///   outlasts the next node that is rebuilt.
  mutating func prefersSnapshot(holder: PeerID) -> Bool {
    guard isChainLong else { return false }
    search.noteHolder(holder, nowMs: now.steadyMs)
    return search.holders.count > 1 || seeksSecondHolder
  }

  /// Whether this node has no block, and the history can wait, or no peer will give it.
  mutating func needsSnapshot() -> Bool {
    if search.holders.count > 1, isChainLong { return true }
    guard finalised == nil, search.isMissed(1) else { return false }
    var witnesses = epoch.validators.maxFaulty + 1
    // An observer may be allowed to reach only a few nodes.
    if me == nil, !settings.dialledPeers.isEmpty {
      witnesses = min(witnesses, settings.dialledPeers.count)
    }
    return search.isInVain(undecided: possibleHolders, witnesses: witnesses, nowMs: now.steadyMs)
  }

  /// The peers, linked or not, that may have the next block.
  private var possibleHolders: Set<PeerID> {
    let known = settings.dialledPeers.union(office).union(links.keys).union(search.heardPeers)
    return known.subtracting(search.peers(lacking: nextHeight)).filter { peer in
      peer != identity.id && links[peer]?.status?.executedHeight ?? .max >= nextHeight
    }
  }

  /// Whether a node without blocks must not begin with this peer's. The peer is stuck far behind,
  /// perhaps before blocks that nobody has, and a node with blocks can take no snapshot.
  func isDeadEnd(_ peer: PeerID, executedHeight: UInt64, agreedHeight: UInt64) -> Bool {
    finalised == nil && agreedHeight - min(agreedHeight, executedHeight) > Bound.blocksBehind
      && !search.hasAdvanced(peer, to: executedHeight)
  }

  /// A peer has answered without blocks.
  mutating func answeredWithoutBlocks(_ peer: PeerID) {
    let told = links[peer]?.status?.executedHeight ?? 0
    if told >= nextHeight, catchUp.height(askedOf: peer) == nextHeight {
      search.noteLack(of: nextHeight, at: peer, nowMs: now.steadyMs)
    }
    // Nothing yet proves the newest block of an honest peer, so it is soon asked again. A peer that
    // lacks old blocks rests longer, or two of them would take every turn from one that has them.
    let lacksOldBlocks =
      told > nextHeight + Bound.blocksBehind || search.peers(lacking: nextHeight).contains(peer)
    catchUp.fail(peer, lacksOldBlocks ? .answer : .nothingYet, nowMs: now.steadyMs)
  }

  /// That peers lack the next block, and the way on; empty if none is known to lack it.
  var missingBlockInWords: String {
    guard joining == nil, !search.peers(lacking: nextHeight).isEmpty else { return "" }
    guard finalised == nil else {
      return "no peer has given block \(nextHeight): start a node that has it, or restore a backup "
        + "that has it with 'yilian node restore'"
    }
    let names = possibleHolders.map(name).sorted().joined(separator: ", ")
    guard let remainingMs = search.remainingMs(nowMs: now.steadyMs) else {
      return "no peer has given the first block: waiting for \(names)"
    }
    return "no peer has given the first block: waiting for \(names), and taking a snapshot "
      + "without the history in \(remainingMs / 1_000) s"
  }

  private func name(of peer: PeerID) -> String {
    office.firstIndex(of: peer).map { epoch.validators.validators[$0].name } ?? "\(peer)"
  }
}
