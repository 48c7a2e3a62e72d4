internal import Consensus
internal import Cryptography
internal import Execution
internal import LedgerModel
internal import LedgerStore

/// A block that the consensus machine wants to know about, and what it waits for.
struct BlockCheck {
  /// What is still missing.
  enum Wait: Hashable {
    case block
    case batches([Digest])
    /// Its parent is not known here.
    case parent
    /// Its `executed` height was not reached here yet.
    case execution(UInt64)
  }

  let proposal: Proposal
  /// What its header must name; `nil` if a quorum has checked that already.
  let parent: Digest?
  let sinceMs: UInt64
  var wait: Wait?
  var asksAgainAtMs: UInt64?
  var attempts = 0

  init(proposal: Proposal, parent: Digest?, sinceMs: UInt64) {
    self.proposal = proposal
    self.parent = parent
    self.sinceMs = sinceMs
  }
}

// N3: whether proposed blocks are valid.
extension NodeCore {
  /// Goes on with every check as far as what is here allows.
  mutating func advanceChecks() throws(NodeCoreFault) {
    guard !checks.isEmpty else { return }
    let settled = replica?.finalizedTip.view ?? 0
    let pending = checks.sorted { ($0.key.view, $0.key.block) < ($1.key.view, $1.key.block) }
    for (proposal, check) in pending {
      if proposal.view <= settled {
        checks[proposal] = nil
        continue
      }
      let hash = proposal.block
      switch try verdict(on: check) {
      case .waits(let wait): ask(for: wait, of: proposal)
      case .valid(let block):
        checks[proposal] = nil
        remember(block.batches)
        if proposed[hash] != nil, stored[hash] == nil {
          stored[hash] = block.header.height
          toStore.append(content(of: block))
        }
        try tell(
          .blockVerified(
            view: check.proposal.view, block: hash, isValid: true,
            endsEpoch: block.header.endsEpoch))
      case .invalid(let reason):
        checks[proposal] = nil
        let view = check.proposal.view
        let leader = epoch.validators.leader(epoch: epoch.number, view: view)
        actions.append(
          .note(
            .invalidBlock(
              hash, view: view, by: epoch.validators.validators[leader], reason: reason)))
        try tell(
          .blockVerified(
            view: check.proposal.view, block: hash, isValid: false, endsEpoch: false))
      }
    }
  }

  private enum Verdict {
    case waits(BlockCheck.Wait)
    case valid(StoredBlock)
    case invalid(String)
  }

  private mutating func verdict(on check: BlockCheck) throws(NodeCoreFault) -> Verdict {
    guard let block = try block(check.proposal.block) else { return .waits(.block) }
    let header = block.header
    if let reason = faultOfItself(header, check) { return .invalid(reason) }
    // Without a parent to compare with, a quorum has notarized it: only whether all is held counts.
    if let parentHash = check.parent {
      guard header.parent == parentHash else { return .invalid("parent") }
      guard let parent = try place(of: parentHash) else { return .waits(.parent) }
      if parent.endsEpoch { return .invalid("parent ends the epoch") }
      if Set(block.batches).count != block.batches.count { return .invalid("batches") }
      if let reason = fault(of: header, after: parent) { return .invalid(reason) }
      // A state before the snapshot that this node began with was not computed here either.
      guard header.executed.height <= executed.height, header.executed.height + 1 >= ledger.heldFrom
      else { return .waits(.execution(header.executed.height)) }
      guard header.executed == (try state(at: header.executed.height)) else {
        return .invalid("executed")
      }
      guard header.nextValidatorSet == (try nextValidatorSet(asOf: header.executed.height)) else {
        return .invalid("next_validator_set")
      }
    }
    var missing: [Digest] = []
    var (calls, bytes) = (0, 0)
    for digest in block.batches {
      if let batch = held[digest] {
        if batch.batch.epoch != epoch.number { missing.append(digest) }
        calls += batch.batch.callCount
        bytes += batch.batch.byteCount
      } else if check.parent == nil || vouched.contains(digest) || held.wasOrdered(digest),
        let size = try storedSize(digest)
      {
        // Stored alone is not enough: it may have been checked under another epoch's registry.
        calls += size.calls
        bytes += size.bytes
      } else {
        missing.append(digest)
      }
    }
    // One batch is always allowed: it may hold one transaction above the bounds, or be of an epoch
    // that had others. Of more, all are counted, so that every validator says the same.
    if block.batches.count > 1, calls > rules.blockCalls || bytes > rules.blockBytes {
      return .invalid("size")
    }
    if settings.sabotage == .voteWithoutData { missing = [] }
    return missing.isEmpty ? .valid(block) : .waits(.batches(missing))
  }

  /// What is wrong with a header whatever its parent is.
  private func faultOfItself(_ header: BlockHeader, _ check: BlockCheck) -> String? {
    if header.chainID != ledger.genesis.chainID { return "chain_id" }
    if header.epoch != epoch.number { return "epoch" }
    if header.validatorSet != epoch.hash { return "validator_set" }
    // Only a block that a quorum has notarized may be of an earlier view (S11).
    let isAgain = check.parent == nil && header.view < check.proposal.view
    if header.view != check.proposal.view, !isAgain { return "view" }
    if header.executed.height >= header.height
      || header.height - header.executed.height > Limits.executionLag
    {
      return "executed.height"
    }
    return nil
  }

  private func fault(of header: BlockHeader, after parent: Place) -> String? {
    if header.height != parent.height + 1 { return "height" }
    if header.timeMs <= parent.timeMs { return "time_ms" }
    if header.timeMs > now.wallMs + Bound.clockSkewMs, header.timeMs > parent.timeMs + 1 {
      return "time_ms"
    }
    if header.executed.height < parent.executedHeight { return "executed.height" }
    return nil
  }

  /// What a child must continue.
  struct Place {
    let height: UInt64
    let timeMs: UInt64
    let executedHeight: UInt64
    /// Then nothing but the next epoch continues it.
    let endsEpoch: Bool
  }

  func place(of hash: Digest) throws(NodeCoreFault) -> Place? {
    if hash == ledger.genesis.chainID {
      return Place(height: 0, timeMs: ledger.genesis.timeMs, executedHeight: 0, endsEpoch: false)
    }
    let header: BlockHeader? =
      if let finalised, finalised.hash == hash { finalised } else {
        try block(hash)?.header
      }
    return header.map {
      Place(
        height: $0.height, timeMs: $0.timeMs, executedHeight: $0.executed.height,
        endsEpoch: $0.endsEpoch && $0.epoch == epoch.number)
    }
  }

  /// The state that this node computed at a height not above `executed`.
  func state(at height: UInt64) throws(NodeCoreFault) -> ExecutedState? {
    if let state = states[height] { return state }
    do { return try ledger.executed(at: height) } catch { throw .ledger(error) }
  }

  /// What a header that commits to the state at `height` must name as next validator set.
  mutating func nextValidatorSet(asOf height: UInt64) throws(NodeCoreFault) -> Digest {
    if let plannedSet, plannedSet.height == height { return plannedSet.digest }
    let state: PastState
    do { state = try ledger.state(asOf: height) } catch { throw .ledger(error) }
    do {
      let planned = try executor.plannedValidators(epoch: epoch.number, state: state)
      let digest = planned?.hash(epoch: epoch.number + 1, suite: ledger.suite) ?? epoch.hash
      plannedSet = (height, digest)
      return digest
    } catch {
      throw .state(error)
    }
  }

  func isStored(_ batch: Digest) throws(NodeCoreFault) -> Bool {
    do { return try ledger.hasRecentBatch(batch) } catch { throw .ledger(error) }
  }

  /// Calls and bytes of a batch that is not in memory: it was held before a restart, or ordered.
  /// - Returns: `nil` if it is not stored.
  private mutating func storedSize(
    _ batch: Digest
  ) throws(NodeCoreFault) -> (calls: Int, bytes: Int)? {
    // A check that waits asks with each event, and even a look reads the whole batch.
    if let known = storedSizes[batch] { return known }
    guard try isStored(batch) else { return nil }
    do throws(LedgerFault) {
      var size = (calls: 0, bytes: 0)
      for bytes in try ledger.submitted(batch) {
        guard let transaction = try? Transaction(decoding: bytes, suite: ledger.suite) else {
          throw .malformed(what: "batch", place: batch.hex, reason: "it holds no transaction")
        }
        size.calls += transaction.callCount
        size.bytes += transaction.byteCount
      }
      if storedSizes.count >= Bound.batchesRemembered { storedSizes = [:] }
      storedSizes[batch] = size
      return size
    } catch {
      throw .ledger(error)
    }
  }

  /// Notes that batches of a valid block are stored, checked under this epoch's registry.
  private mutating func remember(_ batches: [Digest]) {
    if vouched.count >= Bound.batchesRemembered { vouched = [] }
    vouched.formUnion(batches.filter { !held.wasOrdered($0) })
  }

  /// A block with those of its batches that are in memory; the others are stored already.
  private func content(of block: StoredBlock) -> FinalBlock {
    FinalBlock(block: block, batches: block.batches.compactMap { held[$0]?.batch.batch })
  }

  /// The batches whose answers other checks await: leaders of failed views propose the same ones.
  private func batchesAsked(besides proposal: Proposal) -> Set<Digest> {
    var asked: Set<Digest> = []
    for check in checks.values where check.proposal != proposal {
      guard case .batches(let digests) = check.wait, let againMs = check.asksAgainAtMs,
        now.steadyMs < againMs
      else { continue }
      asked.formUnion(digests)
    }
    return asked
  }

  /// Asks for what is missing: the leader first, then each validator in turn.
  private mutating func ask(for wait: BlockCheck.Wait, of proposal: Proposal) {
    guard var check = checks[proposal] else { return }
    let isNew = check.wait != wait
    check.wait = wait
    defer { checks[proposal] = check }
    if !isNew, let againMs = check.asksAgainAtMs, now.steadyMs < againMs { return }
    let message: PeerMessage
    switch wait {
    case .block: message = .blockRequest(proposal.block)
    case .batches(let digests):
      // N11: a proposal overtakes its batches. Those that are being checked have come already.
      let asked = batchesAsked(besides: proposal)
      let absent = digests.filter { checking[$0] == nil && !asked.contains($0) }
      guard !absent.isEmpty, now.steadyMs >= check.sinceMs + graceMs else { return }
      // N12. A node that is catching up gets them with their block.
      guard !waitsForBatches(), !lacksFinalBlocks || catchUp.request == nil else { return }
      message = .batchRequest(absent)
    case .parent:
      guard let parent = check.parent else { return }
      message = .blockRequest(parent)
    case .execution: return
    }
    let peers = validatorPeers
    let leader = epoch.validators.leader(epoch: epoch.number, view: proposal.view)
    var asked = peers.isEmpty ? nil : peers[(leader + check.attempts) % peers.count]
    if check.attempts == 0, let first = peer(ofValidator: leader), links[first] != nil {
      asked = first
    }
    let roundTripMs = min(asked.flatMap(clocks.roundTripMs) ?? 0, UInt64(networkDelayMs))
    check.asksAgainAtMs = now.steadyMs + settings.patienceMs(Bound.retryMs) + roundTripMs
    if let asked {
      send(message, to: [asked])
      if case .batchRequest(let digests) = message {
        waiting.expect(digests.count, from: asked, nowMs: now.steadyMs)
        inflow.askForCopy(of: asked, nowMs: now.steadyMs)
      }
    }
    check.attempts += 1
  }
}
