internal import Consensus
internal import Cryptography
internal import Execution
internal import LedgerModel
internal import LedgerStore

// Messages in, links, and who is who.
extension NodeCore {
  /// Validators that are linked, this node excepted.
  var validatorPeers: [PeerID] {
    office.filter { $0 != identity.id && links[$0] != nil && !guests.contains($0) }
  }

  /// Linked nodes that do not vote.
  var observers: [PeerID] {
    links.keys.filter { !isValidator($0) }.sorted()
  }

  func isValidator(_ peer: PeerID) -> Bool { office.contains(peer) }

  func peer(ofValidator index: Int) -> PeerID? {
    office.indices.contains(index) ? office[index] : nil
  }

  /// The height that more than `f` validators tell: one that lies shows nothing.
  ///
  /// Who is linked to no more than `f` of them, or knows the validators of long ago only, hears all
  /// peers. Of no more than `f` peers, the lowest counts.
  func toldByMost(_ height: (PeerStatus) -> UInt64) -> UInt64 {
    let mayLie = epoch.validators.maxFaulty
    let validators = office.compactMap { links[$0]?.status }
    let peers = validators.count > mayLie ? validators : links.values.compactMap(\.status)
    let heights = peers.map(height).sorted(by: >)
    return heights.isEmpty ? 0 : heights[min(mayLie, heights.count - 1)]
  }

  mutating func send(_ message: PeerMessage, to peers: [PeerID]) {
    var peers = peers
    switch message {
    case .catchUpRequest, .snapshotRequest:
      for peer in peers { links[peer]?.answersOwed += 1 }
    default: if !guests.isEmpty { peers.removeAll(where: guests.contains) }
    }
    if !peers.isEmpty { actions.append(.send(message, to: peers)) }
  }

  mutating func linkUp(_ peer: PeerID) {
    if guests.remove(peer) == nil { links[peer] = Link() }
    lostAtMs[peer] = nil
    send(.status(status), to: [peer])
    // What the peer may have missed while it was away.
    if isValidator(peer) { spreadOwnBatches(to: peer) }
    if let replica {
      let votes = replica.unsettledVotes.map(PeerMessage.vote)
      let entrance = replica.certificates(inView: replica.view - 1).map(PeerMessage.certificate)
      if !votes.isEmpty || !entrance.isEmpty { mustSync = true }  // N1.
      for message in entrance + votes { send(message, to: [peer]) }
    }
  }

  mutating func linkDown(_ peer: PeerID) {
    links[peer] = nil
    guests.remove(peer)
    inflow.lose(peer)
    outflow.lose(peer)
    clocks.forget(peer)
    search.lose(peer)
    // Only a validator is missed.
    if isValidator(peer) {
      lostAtMs[peer] = now.steadyMs
    }
    catchUp.fail(peer, .link, nowMs: now.steadyMs)
    inspection.peers.fail(peer, .link, nowMs: now.steadyMs)
    history?.peers.fail(peer, .link, nowMs: now.steadyMs)
    history?.lacking.remove(peer)
    joining?.lose(peer, nowMs: now.steadyMs)
  }

  /// A link that breaks for a moment is not yet a validator out of reach.
  mutating func tellWhoIsUnreachable() throws(NodeCoreFault) {
    guard replica != nil, !lostAtMs.isEmpty || !toldUnreachable.isEmpty else { return }
    let lost = lostAtMs.filter { now.steadyMs >= $0.value + Bound.lossMs }
    let validators = epoch.validators.validators.indices.filter { index in
      peer(ofValidator: index).map { lost[$0] != nil } ?? false
    }
    guard Set(validators) != toldUnreachable else { return }
    toldUnreachable = Set(validators)
    try tell(.unreachable(toldUnreachable))
  }

  /// S14: timers follow what is measured.
  mutating func tellNetworkDelay() throws(NodeCoreFault) {
    guard replica != nil else { return }
    let measured = clocks.networkDelayMs(
      configured: settings.networkDelayMs, others: validatorPeers,
      needed: epoch.validators.quorum - 1, nowMs: now.steadyMs)
    guard measured != networkDelayMs else { return }
    networkDelayMs = measured
    try tell(.delayMeasured(measured))
  }

  var status: PeerStatus {
    PeerStatus(
      epoch: epoch.number, view: replica?.view ?? 0, height: finalised?.height ?? 0,
      executedHeight: executed.height, logSize: executed.logSize, version: Release.version,
      rulesKnown: executor.newestRules)
  }

  mutating func sendStatus() {
    guard now.steadyMs >= lastStatusMs + Bound.statusMs else { return }
    lastStatusMs = now.steadyMs
    loads = [:]
    tidyChecks()
    endLending()
    send(.status(status), to: links.keys.sorted())
    for peer in validatorPeers { clocks.ask(peer, atMs: now.steadyMs) }
    send(.clockRequest(askedMs: now.steadyMs), to: validatorPeers)
    resendOwnBatches()
    reviewBatches()
  }

  mutating func receive(_ message: PeerMessage, from peer: PeerID) throws(NodeCoreFault) {
    guard links[peer] != nil else { return }
    if message.kind.isUrgent { countUrgent(from: peer) }
    switch message {
    case .status(let status):
      links[peer]?.status = status
      links[peer]?.statusAtMs = now.steadyMs
      abstention?.hear(status, from: peer)
      if finalised == nil { search.hear(peer, executedHeight: status.executedHeight) }
    case .clockRequest(let askedMs):
      if mayAsk(peer) { send(.clock(askedMs: askedMs, wallMs: now.wallMs), to: [peer]) }
    case .clock(let askedMs, let wallMs):
      clocks.answered(peer, askedMs: askedMs, wallMs: wallMs, at: now)
    case .vote(let vote):
      guard isOfThisEpoch(vote.subject.epoch, message, peer) else { return }
      // A validator sends its own votes only: nobody is made to check others' in its name.
      guard self.peer(ofValidator: vote.signer) == peer else { return }
      if isAuthentic(vote, from: peer) { try tell(.vote(vote)) }
    case .proposal(let header, let batches, let vote):
      guard isOfThisEpoch(vote.subject.epoch, message, peer) else { return }
      try receive(header, batches, vote, from: peer)
    case .certificate(let certificate):
      guard isOfThisEpoch(certificate.subject.epoch, message, peer) else { return }
      try receive(certificate, from: peer)
    case .batch(let bytes):
      if !guests.contains(peer) { take(batch: bytes, from: peer) }
    case .batchRequest(let digests):
      if mayAsk(peer) { serve(digests, to: peer) }
    case .blockRequest(let hash):
      guard mayAsk(peer), let block = try block(hash) else { return }
      send(.block(block.header, batches: block.batches), to: [peer])
    case .block(let header, let batches):
      let isWanted = checks.contains {
        $0.key.block == header.hash || $0.value.parent == header.hash
      }
      // The block may have become final while the answer was on its way.
      let isFinal = undelivered.contains(header.hash) || replica?.awaitedAncestors == header.hash
      if isWanted || isFinal { keep(header, batches) }
    case .certificateRequest(let asked, let views):
      guard mayAsk(peer), asked == epoch.number, let replica else { return }
      for certificate in views.flatMap({ replica.certificates(inView: $0) }) {
        mustSync = true
        send(.certificate(certificate), to: [peer])
      }
    case .catchUpRequest(let height):
      guard let tip = ledger.tip?.header.height, height <= tip else { return }
      if mayAsk(peer), mayHaveRead(peer) { actions.append(.serveBlocks(from: height, to: peer)) }
    case .snapshotRequest(let height, let place):
      if mayAsk(peer), mayHaveRead(peer) { serveSnapshot(height, place, to: peer) }
    case .snapshot(let bytes):
      if isAnswer(bytes, of: peer) { joinWith(bytes, isPart: false, from: peer) }
    case .snapshotPart(let bytes):
      if isAnswer(bytes, of: peer) { joinWith(bytes, isPart: true, from: peer) }
    case .catchUp(let bytes):
      guard isAnswer(bytes, of: peer), !replay(bytes, from: peer), !repair(with: bytes, from: peer)
      else { return }
      let isExpected = catchUp.isExpected(from: peer, byteCount: bytes.count, nowMs: now.steadyMs)
      // A late answer is as good as any, if it still has the next block.
      guard isExpected || CatchUpCheck.firstHeight(of: bytes) == nextHeight else { return }
      let check = CatchUpCheck(
        parent: finalised, epoch: epoch, chainID: ledger.genesis.chainID, suite: ledger.suite)
      actions.append(.checkBlocks(bytes, check, from: peer))
    }
  }

  /// Whether this node has asked for a large answer, be it too late by now.
  private mutating func isAnswer(_ bytes: [UInt8], of peer: PeerID) -> Bool {
    guard let owed = links[peer]?.answersOwed, owed > 0 else {
      charge(bytes.count, readInVainFrom: peer)
      return false
    }
    links[peer]?.answersOwed = owed - 1
    return true
  }

  /// An observer has little to say at once: who says more keeps the thread that orders busy (N6).
  private mutating func countUrgent(from peer: PeerID) {
    guard !isValidator(peer) else { return }
    loads[peer, default: Load()].urgentMessages += 1
    if loads[peer]?.urgentMessages == Bound.messagesOfObserver {
      actions.append(.readSlowly(from: peer))
    }
  }

  /// Whether a peer's request is still within what is answered in a while (N6).
  private mutating func mayAsk(_ peer: PeerID) -> Bool {
    guard !guests.contains(peer), loads[peer, default: Load()].requests < Bound.requestsPerStatus
    else { return false }
    loads[peer, default: Load()].requests += 1
    return true
  }

  /// Whether a peer is still given so many bytes in this while (N6).
  private mutating func mayTake(_ peer: PeerID, bytes: Int) -> Bool {
    guard loads[peer, default: Load()].servedBytes + bytes <= Bound.servedBytesPerStatus else {
      return false
    }
    loads[peer, default: Load()].servedBytes += bytes
    return true
  }

  /// Whether something is read from the store for a peer now. How much that is shows only then, so
  /// few answers are under way at a time (N6).
  private mutating func mayHaveRead(_ peer: PeerID) -> Bool {
    guard answers[peer, default: 0] < Bound.answersAtOnce, mayTake(peer, bytes: 0) else {
      return false
    }
    answers[peer, default: 0] += 1
    return true
  }

  /// Something was read for a peer and sent.
  mutating func served(_ byteCount: Int, to peer: PeerID) {
    loads[peer, default: Load()].servedBytes += byteCount
    answers[peer, default: 1] -= 1
    if answers[peer] == 0 { answers[peer] = nil }
  }

  /// Whether signatures that a peer sends are still looked at (N6).
  private func isTrustedToSign(_ peer: PeerID) -> Bool {
    loads[peer, default: Load()].badSignatures < Bound.badSignaturesPerStatus
  }

  private mutating func refuseSignature(of peer: PeerID, _ reason: String) {
    loads[peer, default: Load()].badSignatures += 1
    actions.append(.note(.refused(peer, reason: reason)))
  }

  /// Whether to handle a consensus message now; one of the next epoch waits for it to begin.
  private mutating func isOfThisEpoch(
    _ number: UInt64, _ message: PeerMessage, _ peer: PeerID
  ) -> Bool {
    if number == epoch.number + 1, early.count(where: { $0.from == peer }) < Bound.earlyPerPeer {
      early.append((message, peer))
    }
    return number == epoch.number && replica != nil
  }

  /// Whether a vote is worth counting and signed.
  private mutating func isAuthentic(_ vote: Vote, from peer: PeerID) -> Bool {
    guard let replica, replica.wants(vote), isTrustedToSign(peer) else { return false }
    guard
      vote.isValid(in: epoch.validators, chainID: ledger.genesis.chainID, suite: ledger.suite)
    else {
      refuseSignature(of: peer, "vote.signature")
      return false
    }
    return true
  }

  private mutating func receive(
    _ header: BlockHeader, _ batches: [Digest], _ vote: Vote, from peer: PeerID
  ) throws(NodeCoreFault) {
    guard vote.subject.kind == .notarize, vote.subject.block == header.hash,
      vote.signer == epoch.validators.leader(epoch: epoch.number, view: vote.subject.view),
      self.peer(ofValidator: vote.signer) == peer, header.epoch == epoch.number,
      header.view <= vote.subject.view,
      header.height <= (finalised?.height ?? 0) + Bound.heightsAhead
    else {
      actions.append(.note(.refused(peer, reason: "proposal.vote")))
      return
    }
    if checks.keys.contains(where: { $0.block == header.hash }) || mayBeMissing(header) {
      keep(header, batches)
    }
    guard isAuthentic(vote, from: peer) else { return }
    keep(header, batches)
    try tell(.vote(vote))
  }

  private mutating func receive(
    _ certificate: Certificate, from peer: PeerID
  ) throws(NodeCoreFault) {
    guard let replica, replica.wants(certificate), isTrustedToSign(peer) else { return }
    do {
      try certificate.verify(
        by: epoch.validators, chainID: ledger.genesis.chainID, suite: ledger.suite,
        isKnown: replica.hasCounted)
    } catch {
      refuseSignature(of: peer, "certificate.\(error)")
      return
    }
    try recall(certificate)
    try tell(.certificate(certificate))
  }

  /// Keeps a block of an unsettled view; the oldest views' go first.
  mutating func keep(_ header: BlockHeader, _ batches: [Digest]) {
    guard proposed[header.hash] == nil else { return }
    if proposed.count >= Bound.proposedKept,
      let oldest = proposed.min(by: {
        ($0.value.header.view, $0.key) < ($1.value.header.view, $1.key)
      })
    {
      proposed[oldest.key] = nil
    }
    proposed[header.hash] = StoredBlock(header: header, batches: batches)
  }

  private mutating func serve(_ digests: [Digest], to peer: PeerID) {
    var stored: [Digest] = []
    var seen: Set<Digest> = []
    for digest in digests where seen.insert(digest).inserted {
      if let batch = held[digest] {
        guard mayTake(peer, bytes: batch.batch.byteCount) else { return }
        send(.batch(BatchCheck.encode(batch.batch.batch)), to: [peer])
      } else {
        stored.append(digest)
      }
    }
    if !stored.isEmpty, mayHaveRead(peer) { actions.append(.serveBatches(stored, to: peer)) }
  }
}

extension Epoch {
  /// Its validators, by index.
  var peers: [PeerID] { validators.validators.map { PeerID(key: $0.publicKey.encoded) } }
}
