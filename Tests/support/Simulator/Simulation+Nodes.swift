internal import Consensus
internal import Cryptography
internal import Execution
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import Storage
internal import Synchronization
internal import TestLedger
internal import TestSupport
internal import Wire

// Nodes: their lives, and the part of a node's driver.
extension Simulation {
  func start(_ node: SimulatedNode) throws {
    guard !node.isRunning else { return }
    node.life += 1
    let roomBytes = options.lines == nil ? 32_768 : 64 << 20
    node.waiting = SimulatedNode.Waiting(bytes: roomBytes / 2)
    node.toExecute = []
    node.toTell = []
    node.isExecuting = false
    node.isFlushing = false
    node.wakesAtMs = nil
    node.pausedUntilMs = 0
    node.slowPeers = [:]
    node.startedAtMs = nowMs
    note(node.number, "starts life \(node.life)")
    let key = world.key(node.disrupter?.me ?? node.number)
    let suite = world.suite
    do {
      let ledger = try world.ledger(node.disk, report: node.disk.hear)
      node.ledger = ledger
      try recount(ledger, node)
      var settings = NodeCore.Settings(
        networkDelayMs: Int(options.networkDelayMs), batchBytes: roomBytes)
      // A run ends long before a real node would stop waiting for a dead validator.
      if options.historyLostAt < .max { settings.historyPatienceMs = 6_000 }
      settings.longChain = options.longChain
      settings.boot = [UInt8(truncatingIfNeeded: node.life)]
      node.history = historyReplay(of: ledger, at: node)
      if node.isHonest { settings.sabotage = options.sabotage }
      node.machine = .init(
        try NodeCore(
          ledger: ledger, executor: node.executor,
          identity: NodeCore.Identity(id: node.id) { (bytes) throws(CryptographyFault) in
            try suite.sign(bytes.span, with: key)
          }, intake: node.waiting.intake, settings: settings))
    } catch {
      return fail(node, error)
    }
    tell(node, .start)
    for other in nodes where other.id != node.id && other.isRunning {
      at(nowMs + generator.delay(1...100), .connect(node.number, other.number))
    }
  }

  private func historyReplay(of ledger: Ledger, at node: SimulatedNode) -> HistoryReplay {
    let workspace = HistoryReplay.Workspace(
      open: { [world, disk = node.historyDisk] in try world.ledger(disk) }, discard: {},
      freeBytes: { .max })
    return HistoryReplay(ledger, executor: node.executor, in: workspace)
  }

  /// Ends a life. What waited there is submitted elsewhere by its clients.
  func crash(_ node: SimulatedNode, _ crash: SimulatedDisk.Crash, isForEver: Bool = false) throws {
    guard node.isRunning else { return }
    node.machine = nil
    node.ledger = nil
    node.history = nil
    node.life += 1
    let lost = try node.disk.crash(crash, using: &generator)
    _ = try node.historyDisk.crash(crash, using: &generator)
    note(node.number, "crashes (\(crash)), \(lost) batches lost")
    for other in nodes where network.isConnected(node.number, other.number) {
      disconnect(node.number, other.number)
    }
    clientsLost(node)
    guard !isForEver else { return }
    let rest = isHealed ? 100 : generator.delay(10...3_000)
    at(nowMs + rest, .start(node: node.number))
  }

  /// A machine that cannot go on: because its disk was made to crash, or because of an error.
  func fail(_ node: SimulatedNode, _ error: any Error) {
    let isCrash = node.disk.isDead
    note(node.number, "stops: \(error)")
    do {
      if lacksRules(node, error) { return try upgrade(node) }
      if node.machine == nil, isCrash {
        // While starting.
        node.life += 1
        _ = try node.disk.crash(.power, using: &generator)
        at(nowMs + generator.delay(10...1_000), .start(node: node.number))
        return
      }
      if !isCrash, node.isHonest { checker.fault("K6: node \(node.number) stops: \(error)") }
      let isPower = generator.chance(percent: options.powerPercent)
      try crash(node, isPower ? .power : .process, isForEver: !isCrash)
    } catch {
      checker.fault("the simulator itself: \(error)")
    }
  }

  func moment(_ node: SimulatedNode) -> Moment {
    let wall = Int64(world.genesis.timeMs + 1_000 + nowMs) + node.clockSkewMs
    return Moment(
      wallMs: UInt64(max(0, wall)), steadyMs: 10_000 + nowMs - node.startedAtMs)
  }

  /// Gives the machine an event; often several are handled before one flush.
  func tell(_ node: SimulatedNode, _ event: NodeCore.Event) {
    guard node.isRunning else { return }
    do {
      try node.machine?.core.handle(event, at: moment(node))
    } catch {
      return fail(node, error)
    }
    if node.isFlushing { return }
    if generator.chance(percent: 30) {
      node.isFlushing = true
      after(generator.delay(0...2), at: node) { [self] node in
        node.isFlushing = false
        flush(node)
      }
    } else {
      flush(node)
    }
  }

  private func flush(_ node: SimulatedNode) {
    guard let machine = node.machine else { return }
    let wakeMs: UInt64
    do {
      let actions: [NodeCore.Action]
      (actions, wakeMs) = try machine.flush()
      for action in actions { perform(action, node) }
    } catch {
      return fail(node, error)
    }
    let steady = moment(node).steadyMs
    let due = max(wakeMs, steady + 1) - steady + nowMs
    if node.wakesAtMs.map({ due < $0 }) ?? true {
      node.wakesAtMs = due
      at(due, .wake(node: node.number, life: node.life, atMs: due))
    }
  }

  private func perform(_ action: NodeCore.Action, _ node: SimulatedNode) {
    switch action {
    case .send(let message, let peers): send(message, from: node, to: peers)
    case .sendAndTell(let message, let batch, let peers):
      send(message, from: node, to: peers, ticket: batch)
    case .replayHistory(let answer):
      after(generator.delay(0...8), at: node) { [self] node in
        guard let outcome = node.history?.step(answer) else { return }
        guard !node.disk.isDead else { return fail(node, LedgerFault.storage(.failed(reason: ""))) }
        tell(node, .replayed(outcome))
      }
    case .readBatch(let bytes, let peer):
      after(generator.delay(0...2), at: node) { [self] node in
        tell(node, .batchRead(read(bytes), byteCount: bytes.count, from: peer))
      }
    case .checkBatch(let batch, let question):
      guard let check = batchCheck(node) else { return }
      let verdict = check.judge(batch, question)
      after(generator.delay(0...2) + UInt64(verdict.work) / 2, at: node) { [self] node in
        tell(node, .batchChecked(verdict))
      }
    case .checkBlocks(let bytes, let check, let peer):
      after(generator.delay(0...8), at: node) { [self] node in
        let result = Result { () throws(CatchUpFault) in try check.check(bytes) }
        tell(node, .blocksChecked(result, from: peer))
      }
    case .drop(let transactions, _): for transaction in transactions { dropped(transaction.id) }
    case .execute(let block):
      received(block, node)
      node.toExecute.append(block)
      if !node.isExecuting { executeNext(node) }
    case .serveBlocks(let height, let peer):
      after(generator.delay(0...8), at: node) { [self] node in
        guard let ledger = node.ledger else { return }
        let packages = try ledger.blocks(
          from: height, byteLimit: CatchUpCheck.responseBytesWanted)
        let provenHeight = try ledger.certified(atOrBelow: .max)?.header.executed.height ?? 0
        let isLost = height == 1 && provenHeight >= options.historyLostAt
        let answer = CatchUpCheck.encode(isLost ? [] : packages, from: height)
        send(.catchUp(answer), from: node, to: [peer])
        tell(node, .served(answer.count, to: peer))
      }
    case .serveBatches(let digests, let peer):
      after(generator.delay(0...8), at: node) { [self] node in
        guard let ledger = node.ledger else { return }
        var byteCount = 0
        for digest in digests where try ledger.hasBatch(digest) {
          let answer = BatchCheck.encode(try ledger.submitted(digest))
          byteCount += answer.count
          send(.batch(answer), from: node, to: [peer])
        }
        tell(node, .served(byteCount, to: peer))
      }
    case .serveSnapshot(let height, let place, let peer):
      after(generator.delay(0...8), at: node) { [self] node in
        guard let ledger = node.ledger else { return }
        let answer: PeerMessage =
          height == 0
          ? .snapshot(try ledger.snapshot()?.encoded ?? [])
          : .snapshotPart(try ledger.snapshotPart(place, of: height, most: 4).encoded)
        send(answer, from: node, to: [peer])
        tell(node, .served(answer.encoded.count, to: peer))
      }
    case .join(let step):
      after(generator.delay(0...8), at: node) { [self] node in tell(node, .joined(step.run())) }
    case .readSlowly(let peer):
      node.slowPeers[peer] = nowMs + 1_000
      if node.isHonest, nodesByID[peer, default: []].contains(where: \.isHonest) {
        checker.fault("K4: node \(node.number) reads slowly from \(peer)")
      }
    case .inspect: break  // What is stored does not rot here.
    case .epochBegan(let epoch): note(node.number, "epoch \(epoch.number) begins")
    case .note(let note): heed(note, node)
    }
  }

  private func read(_ batch: [UInt8]) -> Result<Batch, BatchFault> {
    let end = Array(batch.suffix(Signature.byteCount))
    if let known = batchesRead[end], known.bytes == batch { return known.result }
    let result = Result { () throws(BatchFault) in
      try BatchCheck.decode(batch, suite: world.suite)
    }
    batchesRead[end] = (batch, result)
    return result
  }

  private func batchCheck(_ node: SimulatedNode) -> BatchCheck? {
    guard let ledger = node.ledger else { return nil }
    let suite = world.suite
    return BatchCheck(ledger) { member in
      guard let state = try? ledger.asset(Member.source(of: member)),
        let member = Member(id: member, source: state.value)
      else { return nil }
      return try? suite.publicKey(member.signingKey, use: .signing)
    }
  }

  /// Executes, writes, and only after a while tells.
  private func executeNext(_ node: SimulatedNode) {
    guard !node.toExecute.isEmpty else {
      node.isExecuting = false
      return
    }
    node.isExecuting = true
    after(generator.delay(0...options.executionMs), at: node) { [self] node in
      guard let ledger = node.ledger else { return }
      let block = node.toExecute.removeFirst()
      let header = block.block.header
      do {
        let result = try node.executor.result(
          of: block, logSize: ledger.executed.logSize, on: ledger)
        try ledger.commit(result, of: block.block, sync: !block.isDurable)
        // A ledger outlives a checkpoint that fails, but a crash in one ends the node.
        try node.disk.checkAlive()
        note(
          node.number,
          "executes height \(header.height) of view \(header.view): "
            + "\(result.transactions.count) transactions")
        executed(block, result, ledger.executed, node)
      } catch {
        return fail(node, error)
      }
      let state = ledger.executed
      // Told in order, as a mailbox keeps it, also after the node stood still.
      node.toTell.append(state)
      after(generator.delay(0...4), at: node) { [self] node in
        tell(node, .executed(node.toTell.removeFirst()))
      }
      executeNext(node)
    }
  }

  /// K4.
  private func heed(_ note: NodeCore.Note, _ node: SimulatedNode) {
    func isHonest(_ peer: PeerID) -> Bool { nodes.contains { $0.id == peer && $0.isHonest } }
    switch note {
    case .evidence(let first, let second):
      self.note(node.number, "evidence: \(first.subject), \(second.subject)")
      guard node.isHonest, let epoch = try? node.ledger?.epoch(first.subject.epoch) else { return }
      let liar = epoch.validators.validators[first.signer]
      let accused = PeerID(key: liar.publicKey.encoded)
      if isHonest(accused) {
        checker.fault("K4: node \(node.number) accuses \(accused) of two votes")
      }
      checker.noticed(
        Checker.Lie(epoch: epoch.number, validator: liar.name), node: node.number, life: node.life)
    case .refused(let peer, let reason):
      self.note(node.number, "refuses \(peer): \(reason)")
      // Where a member's key changes, a batch may be good for its sender's epoch only; a validator
      // that reports a lie may also hold no office any more.
      let fickle = SimulatedWorld.fickle
      let isOfOtherEpoch =
        reason.hasPrefix("batch: wrongSignature")
        && reason.contains("\"\(SimulatedWorld.member(fickle))\"")
        && options.changes.contains(.memberKey(fickle))
        || reason.hasPrefix("batch: ") && reason.contains("\"validator ")
          && !options.changes.isEmpty
      if node.isHonest, isHonest(peer), !isOfOtherEpoch {
        checker.fault("K4: node \(node.number) refuses what \(peer) sends: \(reason)")
      }
    case .invalidBlock(let hash, let view, _, let reason):
      self.note(node.number, "block \(hash.hex.prefix(8)) of view \(view) is invalid: \(reason)")
      let isOfWrongClock = reason == "time_ms" && options.hasAbsurdClocks
      if node.isHonest, !isOfWrongClock, let proposer = checker.proposer(hash),
        isHonest(proposer)
      {
        checker.fault(
          "K4: node \(node.number) finds the block of honest \(proposer) invalid: \(reason)")
      }
    case .catchingUp(let from, let to, let peer):
      self.note(node.number, "catches up from \(from) to \(to) with \(peer)")
    case .forgotten(let view):
      // Disks lose only what was not synced, so no vote that has left.
      if node.isHonest {
        checker.fault("K4: node \(node.number) finds that it forgot its vote of view \(view)")
      }
    case .joining(let height):
      self.note(node.number, "takes over the state of height \(height)")
      if node.isHonest, options.historyLostAt == .max, options.longChain == .max {
        checker.fault("K4: node \(node.number) takes a snapshot, though its peers have every block")
      }
    case .joined(let height):
      self.note(node.number, "goes on from height \(height)")
      joined += 1
      node.countedHeight = height
    case .historyFetched: historiesFetched += 1
    case .fetchingHistory: break
    case .historyStopped(let reason):
      if node.isHonest, options.upgrade == nil {
        checker.fault("K12: node \(node.number) stops fetching its history: \(reason)")
      }
    case .epochBegan, .damaged, .repaired, .beyondRepair, .inspected, .votesAgain: break
    case .deviceFailed, .deviceWorks: break
    }
  }
}
