internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Logging
internal import NIOPosix
internal import NodeCore
internal import Synchronization
internal import Transport
internal import Wire

/// Drives the node's machine on a thread of its own (D17): one loop, one switch over actions.
///
/// The machine decides; this loop tells it what happens and does what it asks for. What takes long,
/// such as signatures of batches, runs on the workers and comes back as a message.
final class OrderingDriver {
  /// What other threads tell this one.
  enum Message: Sendable {
    case event(NodeCore.Event)
    /// A peer's message, which counts as unread until it is handled.
    case peer(PeerMessage, from: PeerID, LinkMessage)
    /// What is stored could not be read for a client or peer.
    case readFailed(reason: String)
    case stop
  }

  private let ledger: Ledger
  private let batchCheck: BatchCheck
  private let execution: ExecutionDriver
  private let links: PeerLinks?
  /// Checks of what peers sent; apart from the pool that serves clients and peers, so that neither
  /// keeps this node from voting.
  private let checkers: NIOThreadPool
  private let workers: NIOThreadPool
  private let history: HistoryReplay
  /// Left when the step of the history that runs has ended.
  private let replaying: DispatchGroup = DispatchGroup()
  private let submissions: Submissions
  private let watch: NodeWatch
  private let stages: Stages
  private let logger: Logger
  private let clock: @Sendable () -> Moment
  private let mailbox: Mailbox<Message>
  /// Told when other keys may be linked.
  private let epochBegan: @Sendable (Epoch) -> Void
  private var core: NodeCore
  /// Making an overview costs as much as handling a vote, so not each time.
  private static let overviewMs: UInt64 = 50
  private static let messagesPerFlush = 256
  /// A batch up to this size is checked sooner than another thread is woken for it.
  private static let smallBatch = (bytes: 8 * 1_024, transactions: 2)
  /// Whether one was checked here since the mailbox was read: a flood goes to the checkers.
  private var hasChecked = false
  private var overviewDueMs: UInt64 = 0
  private var refusals = RefusalLog()
  private var quorum = QuorumWatch()

  init(
    core: NodeCore, ledger: Ledger, batchCheck: BatchCheck, execution: ExecutionDriver,
    links: PeerLinks?, checkers: NIOThreadPool, workers: NIOThreadPool, history: HistoryReplay,
    submissions: Submissions, watch: NodeWatch,
    stages: Stages, logger: Logger, mailbox: Mailbox<Message>,
    clock: @escaping @Sendable () -> Moment, epochBegan: @escaping @Sendable (Epoch) -> Void
  ) {
    self.core = core
    self.ledger = ledger
    self.batchCheck = batchCheck
    self.execution = execution
    self.links = links
    self.checkers = checkers
    self.workers = workers
    self.history = history
    self.submissions = submissions
    self.watch = watch
    self.stages = stages
    self.logger = logger
    self.mailbox = mailbox
    self.clock = clock
    self.epochBegan = epochBegan
  }

  /// The thread's loop: until told to stop or the node cannot go on.
  func run() throws {
    defer { replaying.wait() }
    try core.handle(.start, at: clock())
    try flush()
    while true {
      let messages = mailbox.receive(waitMs: waitMs())
      hasChecked = false
      for (index, message) in messages.enumerated() {
        // What has been decided does not wait for a long queue behind it.
        if index > 0, index.isMultiple(of: Self.messagesPerFlush) { try flush() }
        switch message {
        case .event(let event): try core.handle(event, at: clock())
        case .peer(let message, let peer, _):
          try core.handle(.message(message, from: peer), at: clock())
        case .readFailed(let reason):
          try core.handle(.readFailed, at: clock())
          guard let leftOut = worthTelling(nil, "read") else { break }
          logger.error(
            "a read failed: the stored blocks are searched for damage",
            metadata: ["reason": "\(reason)", Self.leftOut: "\(leftOut)"])
        case .stop: return
        }
      }
      if messages.isEmpty { try core.handle(.tick, at: clock()) }
      try flush()
    }
  }

  private func waitMs() -> Int {
    let now = clock().steadyMs
    let due = core.nextWakeMs
    return due <= now ? 1 : Int(min(due - now, 1_000))
  }

  /// One synced write for everything handled since the last one, and then what it allows.
  private func flush() throws {
    let actions = try stages.journal.time(bytes: core.bytesToStore) { () throws(NodeCoreFault) in
      try core.flush()
    }
    // What one step decided leaves together, so a small batch travels with its proposal.
    links?.send(actions.compactMap(\.outgoing))
    for action in actions { perform(action) }
    let now = clock().steadyMs
    if now >= overviewDueMs {
      overviewDueMs = now + Self.overviewMs
      let overview = core.overview
      watch.update(overview, nowMs: now)
      if let change = quorum.update(overview, atMs: now) { log(change) }
    }
  }

  private func perform(_ action: NodeCore.Action) {
    switch action {
    case .send, .sendAndTell: break  // Before all others.
    case .readBatch(let bytes, let peer):
      work(isQuick: bytes.count <= Self.smallBatch.bytes) { [ledger, stages] in
        let result = stages.verify.time(bytes: bytes.count) {
          Result { () throws(BatchFault) in try BatchCheck.decode(bytes, suite: ledger.suite) }
        }
        return .batchRead(result, byteCount: bytes.count, from: peer)
      }
    case .checkBatch(let batch, let question):
      work(isQuick: batch.transactions.count <= Self.smallBatch.transactions) {
        [batchCheck, stages] in
        .batchChecked(
          stages.verify.time(bytes: batch.byteCount) { batchCheck.judge(batch, question) })
      }
    case .checkBlocks(let bytes, let check, let peer):
      work {
        .blocksChecked(
          Result { () throws(CatchUpFault) in try check.check(bytes) }, from: peer)
      }
    case .drop(let transactions, let obstacle):
      for transaction in transactions {
        submissions.resolve(transaction.id, .failure(Problem(obstacle, transaction)))
      }
    case .execute(let block):
      execution.execute(block)
    case .serveBlocks(let height, let peer):
      serve(to: peer) { (ledger, send) throws(LedgerFault) in
        let packages = try ledger.blocks(
          from: height, byteLimit: CatchUpCheck.responseBytesWanted)
        // An answer without blocks lets the peer ask elsewhere at once.
        send(.catchUp(CatchUpCheck.encode(packages, from: height)), 0)
      }
    case .serveBatches(let digests, let peer):
      serve(to: peer) { (ledger, send) throws(LedgerFault) in
        var byteCount = 0
        // What is left out is asked for again.
        for digest in digests where byteCount < CatchUpCheck.responseBytesMax {
          guard try ledger.hasBatch(digest) else { continue }
          let batch = BatchCheck.encode(try ledger.submitted(digest))
          byteCount += batch.count
          send(.batch(batch), 0)
        }
      }
    case .serveSnapshot(let height, let place, let peer):
      serve(to: peer) { (ledger, send) throws(LedgerFault) in
        if height == 0 {
          send(.snapshot(try ledger.snapshot()?.encoded ?? []), 0)
        } else {
          let part = try ledger.snapshotPart(place, of: height)
          // That there is too much for one part shows once as much was read.
          send(.snapshotPart(part.encoded), part.node.isEmpty ? 0 : Ledger.partBytes)
        }
      }
    case .join(let step):
      workers.submit { [mailbox] state in
        if state == .active { mailbox.send(.event(.joined(step.run()))) }
      }
    case .replayHistory(let answer):
      // On a thread of its own: clients and peers wait for the workers.
      replaying.enter()
      let thread = Thread { [history, mailbox, replaying] in
        mailbox.send(.event(.replayed(history.step(answer))))
        replaying.leave()
      }
      thread.stackSize = Node.stackBytes
      thread.start()
    case .inspect(let inspection):
      // On the workers: it reads much, and nothing waits for it.
      workers.submit { [mailbox, submissions] state in
        guard state == .active else { return }
        mailbox.send(.event(.inspected(inspection.run { !submissions.isClosed })))
      }
    case .readSlowly(let peer): links?.readSlowly(from: PeerKey(peer.key))
    case .epochBegan(let epoch):
      epochBegan(epoch)
      links?.recheck()
    case .note(let note):
      watch.count(note)
      log(note)
    }
  }

  /// Runs a check; its answer comes back as an event.
  private func work(isQuick: Bool = false, _ body: @escaping @Sendable () -> NodeCore.Event) {
    if isQuick, !hasChecked {
      hasChecked = true
      return mailbox.send(.event(body()))
    }
    checkers.submit { [mailbox] state in
      if state == .active { mailbox.send(.event(body())) }
    }
  }

  /// Reads for a peer on the workers, and sends each message once it is read, telling how many
  /// bytes were read that are not in it.
  private func serve(
    to peer: PeerID,
    _ body:
      @escaping @Sendable (Ledger, (PeerMessage, Int) -> Void) throws(LedgerFault) -> Void
  ) {
    workers.submit { [ledger, links, mailbox] state in
      guard state == .active else { return }
      var byteCount = 0
      defer { mailbox.send(.event(.served(byteCount, to: peer))) }
      do throws(LedgerFault) {
        try body(ledger) { message, bytesLeftOut in
          let encoded = message.encoded
          byteCount += encoded.count + bytesLeftOut
          links?.send(kind: message.kind.rawValue, encoded, to: PeerKey(peer.key))
        }
      } catch {
        if !error.isArchiveAway { mailbox.send(.readFailed(reason: "\(error)")) }
      }
    }
  }

  private func log(_ change: QuorumWatch.Change) {
    switch change {
    case .lost(let reachable, let quorum, let missing):
      logger.error(
        "no quorum: nothing is ordered until enough validators are linked",
        metadata: [
          "linked": "\(reachable)", "quorum": "\(quorum)",
          "missing": "\(missing.joined(separator: ", "))",
        ])
    case .regained(let reachable, let quorum):
      logger.notice(
        "quorum regained", metadata: ["linked": "\(reachable)", "quorum": "\(quorum)"])
    }
  }

  private static let leftOut = "others since the last line"

  /// How many like it were left out since the last line; `nil` if this one is too.
  private func worthTelling(_ peer: PeerID?, _ reason: String) -> Int? {
    refusals.admit(peer, reason: reason, nowMs: clock().steadyMs)
  }

  private func log(_ note: NodeCore.Note) {
    switch note {
    case .evidence(let first, let second):
      guard let leftOut = worthTelling(nil, "evidence against \(first.signer)") else { return }
      logger.critical(
        "a validator signed two statements that exclude each other",
        metadata: [
          "signer": "\(first.signer)", "first": "\(first.subject)", "second": "\(second.subject)",
          Self.leftOut: "\(leftOut)",
        ])
    case .refused(let peer, let reason):
      guard let leftOut = worthTelling(peer, reason) else { return }
      logger.warning(
        "a peer's message was refused",
        metadata: [
          "peer": "\(peer)", "reason": "\(reason)", Self.leftOut: "\(leftOut)",
        ])
    case .invalidBlock(let hash, let view, let leader, let reason):
      guard let leftOut = worthTelling(PeerID(key: leader.publicKey.encoded), "block: \(reason)")
      else { return }
      logger.error(
        "a proposed block is not valid",
        metadata: [
          "block": "\(hash)", "view": "\(view)", "leader": "\(leader.name)",
          "field": "\(reason)", Self.leftOut: "\(leftOut)",
        ])
    case .catchingUp(let first, let last, let peer):
      guard let leftOut = worthTelling(peer, "catching up") else { return }
      logger.info(
        "catching up",
        metadata: [
          "from": "\(first)", "to": "\(last)", "peer": "\(peer)", Self.leftOut: "\(leftOut)",
        ])
    case .epochBegan(let number):
      logger.notice("epoch began", metadata: ["epoch": "\(number)"])
    case .joining(let height):
      logger.notice("fetching a state snapshot from other nodes", metadata: ["height": "\(height)"])
    case .joined(let height):
      logger.notice(
        "joined: this node holds the ledger from the next block on",
        metadata: ["height": "\(height)"])
    case .fetchingHistory(let height):
      logger.notice("fetching the history behind the snapshot", metadata: ["from": "\(height)"])
    case .historyFetched(let height):
      logger.notice(
        "the history behind the snapshot is here: this node holds every block",
        metadata: ["height": "\(height)"])
    case .historyStopped(let reason):
      logger.error(
        "cannot fetch the history behind the snapshot", metadata: ["reason": "\(reason)"])
    case .damaged(let height, let fault):
      guard let leftOut = worthTelling(nil, "damaged") else { return }
      logger.error(
        "a stored block is damaged: it is repaired from the remaining data or a peer's copy",
        metadata: ["height": "\(height)", "reason": "\(fault)", Self.leftOut: "\(leftOut)"])
    case .repaired(let height):
      guard let leftOut = worthTelling(nil, "repaired") else { return }
      logger.notice(
        "a damaged block is repaired",
        metadata: ["height": "\(height)", Self.leftOut: "\(leftOut)"])
    case .beyondRepair(let height, let fault):
      guard let leftOut = worthTelling(nil, "beyond repair") else { return }
      logger.critical(
        "stored data is damaged, and no peer can repair it: \(NodeFault.replaceData)",
        metadata: ["height": "\(height)", "reason": "\(fault)", Self.leftOut: "\(leftOut)"])
    case .forgotten(let view):
      logger.critical(
        """
        another node sent a vote of this node's own that is not in its journal: the data is older \
        than that vote, or another process has the same key. This node does not vote before it is \
        safe
        """, metadata: ["view": "\(view)"])
    case .deviceFailed(let reason):
      logger.error(
        "this node does not vote until its key device works", metadata: ["reason": "\(reason)"])
    case .deviceWorks: logger.notice("the key device works again")
    case .votesAgain(let view):
      logger.notice(
        "this node takes part again: none of its votes can contradict one that it has forgotten",
        metadata: ["above view": "\(view)"])
    case .inspected(let height):
      logger.info(
        height == 1 ? "scan of stored blocks finished" : "scanning stored blocks",
        metadata: ["down to": "\(height)"])
    }
  }
}

extension NodeCore.Action {
  fileprivate var outgoing: PeerLinks.Outgoing? {
    func outgoing(_ message: PeerMessage, _ peers: [PeerID], _ ticket: Digest?)
      -> PeerLinks.Outgoing
    {
      PeerLinks.Outgoing(
        kind: message.kind.rawValue, message.encoded, to: peers.map { PeerKey($0.key) },
        ticket: ticket)
    }
    switch self {
    case .send(let message, let peers): return outgoing(message, peers, nil)
    case .sendAndTell(let message, let batch, let peers): return outgoing(message, peers, batch)
    default: return nil
    }
  }
}

extension Problem {
  /// Why a transaction that was accepted is not ordered.
  init(_ obstacle: NodeCore.Obstacle, _ transaction: Transaction) {
    switch obstacle {
    case .registryChanged: self = .registryChanged
    case .expired:
      self.init(
        Refusal(.expired, field: "valid_until_height", value: "\(transaction.validUntil)"),
        status: 409)
    }
  }

  private static let registryChanged = Problem(
    "transaction.registry_changed", status: 409, field: "member", value: "",
    remedy: "the member's key or status has just changed: sign with the key that is registered now",
    retryAfter: nil)
}
