internal import Cryptography
internal import LedgerModel

// N2 and N6: batches that come in are read, recognised, and checked in turn.
extension NodeCore {
  /// Lets a peer's batch wait for its turn. Without room it is dropped: an author sends its batches
  /// again, and what a proposal names is asked for.
  mutating func take(batch bytes: [UInt8], from peer: PeerID) {
    let isTaken = waiting.add(bytes, from: peer, peers: links.count, nowMs: now.steadyMs)
    inflow.received(bytes.count, from: peer, isRead: isTaken, nowMs: now.steadyMs)
    if !isTaken { wasRead(inVainFrom: peer) }
  }

  /// Charges a peer for something that has no use.
  mutating func charge(_ byteCount: Int, readInVainFrom peer: PeerID) {
    waiting.charge(
      1 + byteCount / Bound.bytesPerCheck, to: peer, grant: grants(peer), nowMs: now.steadyMs)
    wasRead(inVainFrom: peer)
  }

  /// A peer that sends what has no use is read from slowly, but only beyond its allowance, which no
  /// honest one uses up like that: votes and requests come over the same link.
  private mutating func wasRead(inVainFrom peer: PeerID) {
    if isOverdrawn(peer) { actions.append(.readSlowly(from: peer)) }
  }

  private func isOverdrawn(_ peer: PeerID) -> Bool {
    waiting.isOverdrawn(peer, grant: grants(peer))
  }

  /// Checks of signatures that each peer may cause in a second.
  private var grants: (PeerID) -> Int {
    // Without `self`, which would be copied with the queue.
    { [office, peers = links.count] peer in
      office.contains(peer)
        ? Bound.checksPerValidator
        : min(Bound.checksPerObserver, Bound.checksOfObservers / max(1, peers))
    }
  }

  /// Begins checks, authors in turn, as long as some may run.
  mutating func startChecks() {
    guard waiting.isHeldBack else { return }
    let grants = grants
    while let (author, content) = waiting.next(nowMs: now.steadyMs, grant: grants) {
      switch (content, author) {
      case (.encoded(let bytes), let peer?): actions.append(.readBatch(bytes, from: peer))
      case (.encoded, nil): waiting.finish()
      case (.read(let batch), _): check(batch, of: author)
      }
    }
  }

  mutating func tidyChecks() {
    let grants = grants
    waiting.tidy(nowMs: now.steadyMs, grant: grants)
  }

  /// Recognises a batch by its digest before any signature is checked.
  mutating func batchRead(
    _ result: Result<Batch, BatchFault>, byteCount: Int, from peer: PeerID
  ) {
    inflow.read(byteCount)
    waiting.charge(1 + byteCount / Bound.bytesPerCheck, to: peer)
    switch result {
    case .failure(let fault):
      waiting.finish()
      wasRead(inVainFrom: peer)
      actions.append(.note(.refused(peer, reason: "batch: \(fault)")))
    case .success(let batch):
      let isKnown = held[batch.digest].map { $0.batch.epoch == epoch.number } ?? false
      if isKnown || held.wasOrdered(batch.digest) {
        waiting.finish()
        wasRead(inVainFrom: peer)
      } else if !isWanted(batch.digest), isOverdrawn(peer) {
        waiting.finish()
        waiting.putBack(batch, byteCount: byteCount, of: peer, peers: links.count)
      } else {
        check(batch, of: peer)
      }
    }
  }

  /// Whether a proposal that is being checked waits for the batch, or the next final block.
  private func isWanted(_ batch: Digest) -> Bool {
    checks.values.contains { $0.isWaiting(for: batch) } || missingForDelivery.contains(batch)
  }

  /// Has a batch checked, in the place of a job that ran.
  private mutating func check(_ batch: Batch, of author: PeerID?) {
    if let authors = checking[batch.digest] {
      // One check serves all who sent it.
      if !authors.contains(author) { checking[batch.digest]?.append(author) }
      return waiting.finish()
    }
    checking[batch.digest] = [author]
    let question = BatchCheck.Question(
      epoch: epoch.number, known: held.known(batch, epoch: epoch.number),
      // Who waits for the newest block may not have been told yet that it is executed.
      height: max(executed.height, 1) - 1, isWanted: isWanted(batch.digest))
    actions.append(.checkBatch(batch, question))
  }

  mutating func batchChecked(_ verdict: BatchVerdict) {
    waiting.finish()
    let digest = verdict.batch.digest
    guard let authors = checking.removeValue(forKey: digest), let first = authors.first else {
      return
    }
    waiting.charge(verdict.work, to: first)
    // One that is held was news when it came, and one that a proposal names is needed.
    if !verdict.isNews, held[digest] == nil, !isWanted(digest) {
      for author in authors.compactMap({ $0 }) { wasRead(inVainFrom: author) }
    }
    switch verdict.result {
    case .success(let batch):
      if batch.epoch != epoch.number {
        waiting.add(batch.batch, of: first, nowMs: now.steadyMs)
      } else if held[digest] != nil {
        held.replace(batch, atMs: now.steadyMs)
      } else if authors.contains(nil) {
        hold(own: batch)
      } else {
        hold(batch, of: authors.compactMap { $0 })
      }
    case .failure(let fault):
      let isOwn = authors.contains(nil) || held[digest].map { $0.author == nil } ?? false
      held.remove(digest)
      if isOwn { drop(verdict.batch, fault) }
      guard fault != .settled else { return }
      for author in authors.compactMap({ $0 }) {
        actions.append(.note(.refused(author, reason: "batch: \(fault)")))
      }
    }
  }

  /// Holds a batch for the first of those who sent it that has room.
  private mutating func hold(_ batch: CheckedBatch, of authors: [PeerID]) {
    let isWanted = isWanted(batch.batch.digest)
    for author in authors {
      let isHeld = held.add(
        batch, author: author, isWanted: isWanted, peers: links.count, atMs: now.steadyMs)
      if isHeld {
        lastWorkMs = now.steadyMs
        // A copy that was asked for shows nothing of what is on its way.
        let isCopy = askedForDelivery.map { $0.block == undelivered.first } ?? false
        if isWanted, !isCopy { inflow.endWait() }
        return
      }
    }
  }

  /// Tells those who wait for transactions of this node's own why they are not ordered.
  private mutating func drop(_ batch: Batch, _ fault: BatchFault) {
    guard fault == .settled else {
      return actions.append(.drop(batch.transactions, .registryChanged))
    }
    let expired = batch.transactions.filter { $0.validUntil < executed.height }
    if !expired.isEmpty { actions.append(.drop(expired, .expired)) }
  }

  /// Has what has waited for long checked again: another batch may have brought all of it, or it
  /// has expired.
  mutating func reviewBatches() {
    let late = held.all.lazy.filter { [now] batch in
      !batch.isUnderReview && batch.reviewedMs + Bound.resendMs <= now.steadyMs
    }
    for batch in Array(late.prefix(Bound.reviewsPerStatus)) { review(batch) }
  }

  mutating func review(_ batch: HeldBatches.Held) {
    held.review(batch.batch.batch.digest)
    waiting.add(batch.batch.batch, of: batch.author, nowMs: now.steadyMs)
  }
}
