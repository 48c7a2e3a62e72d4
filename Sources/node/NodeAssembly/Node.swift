internal import BucketArchives
internal import Buckets
internal import BuiltinContracts
internal import CMalloc
internal import Consensus
internal import Cryptography
internal import Execution
public import Foundation
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Listening
public import Logging
internal import NIOCore
internal import NIOPosix
internal import NetworkLayout
internal import NodeAPI
internal import NodeCore
internal import RocksStorage
public import ServiceLifecycle
internal import Storage
internal import Transport

/// A provincial node: the machines, their drivers and the client API, assembled.
///
/// Besides the event loops of API and links there is a thread that orders, one that executes, one
/// that writes, and two pools of one per core: for clients and reads, and for what peers sent.
///
/// A class, because incremental builds do not recompile a program when the size of a struct changes
/// through an internal import.
public final class Node: Service {
  public static let version = Release.version

  /// Files that clients never get: half of them are the database's, the rest is for its log, links
  /// and threads.
  private static let filesKept = 512
  /// The stack size of each thread that orders or executes.
  static let stackBytes: Int = 8 * 1_024 * 1_024

  /// Where the client API is reachable once `run` has started it.
  public var apiAddress: String { "\(addresses.api)" }
  private let addresses: (api: ListeningAddress, links: ListeningAddress)
  private let ledger: Ledger
  private let store: RocksStore
  /// Made on the thread that it runs on.
  private let ordering: @Sendable () throws -> OrderingDriver
  private let execution: ExecutionDriver
  private let submissions: Submissions
  private let mailbox: Mailbox<OrderingDriver.Message>
  private let checkers: NIOThreadPool
  private let workers: NIOThreadPool
  private let service: LedgerService
  private let api: APIServer
  /// Set if operators have a listener of their own.
  private let operators: APIServer?
  private let reloader: Reloader
  private let links: PeerLinks
  private let failure: Failure
  /// Set if old blocks are moved to an archive.
  private let archivist: Archivist?
  private let bucket: Bucket?
  private let logger: Logger

  /// Opens the home of a node and checks its ledger.
  /// - Parameter setLogLevel: Gets the level that `node.json` names, now and at each reload.
  /// - Throws: `NodeFault` that says what is wrong and where.
  public init(
    home: URL, logger: Logger, setLogLevel: @escaping @Sendable (Logger.Level?) -> Void = { _ in }
  ) throws(NodeFault) {
    let connections: Int
    do {
      connections = try OpenFiles.connections(
        wanted: APILimits().connections, reserve: Self.filesKept)
    } catch {
      throw .files(error)
    }
    let parts = try NodeParts(home: home, logger: logger)
    setLogLevel(parts.configuration.level)
    if let reason = parts.configuration.confinement {
      logger.error("client API confined to loopback", metadata: ["reason": "\(reason)"])
    }
    if !parts.isValidator {
      logger.notice(
        "this key is not a validator's: the node follows as an observer, if the chain registers it",
        metadata: ["key": "\(parts.id)", "epoch": "\(parts.ledger.epoch.number)"])
    }
    if parts.isValidator, (try? parts.ledger.mayHaveForgotten()) ?? false {
      logger.warning(
        """
        the data may be older than this node's last vote, as it was emptied, cut or copied: the \
        node does not vote before enough others have reported their view and a block above it is \
        final
        """)
    }
    let stages = Stages()
    let ledger = parts.ledger
    let failure = Failure(ledger)
    let submissions = Submissions()
    let watch = NodeWatch()
    let mailbox = Mailbox<OrderingDriver.Message>()
    let proven = Gate(ledger.provenHeight ?? 0)
    let logged = Gate(ledger.executed.logSize)
    let admission: Admission
    do {
      admission = Admission(
        ledger: ledger, rules: try ChainRules(ledger, parts.executor),
        poolBytes: parts.configuration.poolBytes, stages: stages,
        clock: { Clock.now().wallMs })
    } catch {
      throw .core(.state(error))
    }
    let proposedRules = ProposedRules(known: parts.executor.rules.newest, logger: logger)
    execution = ExecutionDriver(
      ledger: ledger, executor: parts.executor, submissions: submissions, stages: stages,
      proposedRules: proposedRules,
      executed: { state in
        if let height = ledger.provenHeight { proven.raise(to: height) }
        logged.raise(to: ledger.executed.logSize)
        mailbox.send(.event(.executed(state)))
      },
      failed: { error in
        failure.report(error)
        mailbox.send(.stop)
      })
    // However slow a bucket is, a worker for each core stays free.
    let workers = NIOThreadPool(
      numberOfThreads: ProcessInfo.processInfo.activeProcessorCount
        + (parts.bucket == nil ? 0 : BucketArchive.readsAtOnce))
    self.workers = workers
    let checkers = NIOThreadPool(numberOfThreads: ProcessInfo.processInfo.activeProcessorCount)
    self.checkers = checkers
    let allowed: AllowedPeers
    do {
      allowed = try AllowedPeers(ledger, configured: parts.peers)
    } catch {
      throw .ledger(error)
    }
    let inbox = PeerInbox(
      suite: ledger.suite, mailbox: mailbox, watch: watch,
      strangers: Strangers(ledger: ledger, allowed: allowed, clock: Clock.now), checkers: checkers)
    do {
      links = try PeerLinks(
        parts.linkConfiguration(dialling: allowed.addresses), identity: parts.key,
        // A node that cannot write takes no part: the others do not wait for it.
        isAllowed: { failure.error == nil && allowed.contains($0) },
        mayProveItself: { failure.error == nil && allowed.mayProveItself($0, at: Clock.now()) },
        deliver: inbox.take, logger: logger)
    } catch {
      throw .links("\(error)")
    }
    inbox.connect(links)
    // The others know better than a node that is behind, and link nobody else.
    let isRegistered = { @Sendable in
      allowed.contains(PeerKey(parts.id.key))
        || watch.overview?.peers.contains(where: \.isLinked) ?? false
    }
    var settings = NodeCore.Settings(
      networkDelayMs: parts.configuration.networkDelayMs,
      batchBytes: 2 * parts.configuration.poolBytes,
      // One more than can run: a core does not wait for the ordering thread then.
      checksAtOnce: ProcessInfo.processInfo.activeProcessorCount + 1,
      dialledPeers: allowed.dialled)
    settings.boot = Clock.boot
    let history = parts.historyReplay()
    ordering = { [execution, links, settings] in
      let core: NodeCore
      do throws(NodeCoreFault) {
        core = try NodeCore(
          ledger: ledger, executor: parts.executor,
          identity: NodeCore.Identity(id: parts.id) { bytes throws(CryptographyFault) in
            try stages.sign.time { () throws(CryptographyFault) in
              try ledger.suite.sign(bytes.span, with: parts.key)
            }
          },
          intake: admission.intake, settings: settings)
      } catch {
        throw NodeFault.core(error)
      }
      return OrderingDriver(
        core: core, ledger: ledger,
        batchCheck: BatchCheck(ledger, key: admission.signingKey),
        execution: execution, links: links, checkers: checkers, workers: workers,
        history: history, submissions: submissions,
        watch: watch, stages: stages, logger: logger, mailbox: mailbox, clock: Clock.now,
        epochBegan: { epoch in
          do {
            try allowed.refresh()
            inbox.epochBegan()
            links.setPeers(allowed.addresses)
            let isBehind = watch.overview?.catchingUpTo != nil
            if !isBehind, !allowed.contains(PeerKey(parts.id.key)) {
              logger.warning(
                "no node of this epoch has this key: no peer links to this node",
                metadata: ["key": "\(parts.id)", "epoch": "\(epoch.number)"])
            }
            try admission.refresh()
          } catch {
            failure.report(error)
            mailbox.send(.stop)
          }
        })
    }
    let service = LedgerService(
      ledger: ledger, store: parts.store, inBucket: parts.archive?.inBucket, admission: admission,
      submissions: submissions,
      mailbox: mailbox, watch: watch, proven: proven, logged: logged, workers: workers,
      stages: stages, links: links, proposedRules: proposedRules, allowed: allowed,
      isRegistered: isRegistered,
      name: parts.configuration.name, confinement: parts.configuration.confinement,
      failure: failure,
      clock: { Clock.now().wallMs }, reader: Reader(stranger: ledger))
    do {
      api = try APIServer(
        service: service, configuration: parts.apiConfiguration(connections: connections),
        metrics: watch.requests, logger: logger)
      operators = try parts.operatorConfiguration.map {
        try APIServer(operating: service, configuration: $0, logger: logger)
      }
    } catch {
      throw .api("\(error)")
    }
    watch.configuration.certificateExpiry = api.certificateExpiry
    watch.configuration.backup = BackupMark(home: home)
    reloader = Reloader(
      home: home, suite: ledger.suite, started: parts.configuration, api: api, admission: admission,
      allowed: allowed, links: links, watch: watch, setLogLevel: setLogLevel, logger: logger)
    self.service = service
    addresses = NodeParts.addresses(parts.configuration)
    self.ledger = ledger
    store = parts.store
    bucket = parts.bucket
    archivist = parts.configuration.archive.map { archive in
      Archivist(
        ledger: ledger, store: parts.store, keepBlocks: UInt64(archive.keepBlocks), logger: logger)
    }
    self.submissions = submissions
    self.mailbox = mailbox
    self.failure = failure
    self.logger = logger
  }

  /// Reads the files of a home as a start would, without writing its data or taking its ports.
  /// - Throws: `NodeFault` that says what is wrong and where.
  /// - Returns: What the operator should know before the next start.
  @discardableResult
  public static func check(home: URL) throws(NodeFault) -> [String] {
    let (configuration, genesis, _, _) = try NodeParts.read(home)
    _ = try Reloadable(home: home, suite: genesis.suite)
    _ = try NodeParts.bucket(configuration, home: home)
    let notes = [configuration.confinement].compactMap(\.self)
    guard try NodeParts.checkFormat(configuration, home: home) else { return notes }
    let migration =
      "the next start migrates the data directory from format 1 to format 2. "
      + IndexNotice.noWayBack
    return notes + [migration]
  }

  /// Applies what can be reloaded of `node.json` and the certificate, and logs the outcome.
  public func reload() async {
    try? await NIOThreadPool.singleton.runIfActive { [reloader] in reloader.reload() }
  }

  /// Runs until a graceful shutdown, or until the ledger can no longer be written.
  public func run() async throws {
    logger.info(
      "node starts",
      metadata: [
        "chain": "\(ledger.genesis.chainID)", "height": "\(ledger.tip?.header.height ?? 0)",
        "api": "\(apiAddress)", "epoch": "\(ledger.epoch.number)",
      ])
    yilian_keep_freed_memory()
    workers.start()
    checkers.start()
    let threads = DispatchGroup()
    start("ordering", threads) { [ordering, failure] in
      do { try ordering().run() } catch { failure.report(error) }
    }
    start("execution", threads) { [execution] in execution.runExecution() }
    start("writing", threads) { [execution, ledger, failure] in
      execution.runWriting()
      if failure.error == nil { ledger.saveIndex() }
    }
    var serving: (any Error)?
    do {
      try await withGracefulShutdownHandler {
        try await withFailure { [self, api, addresses, links, diskWatch, archivist] in
          try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
              do { try await links.run() } catch let error as IOError {
                throw NodeFault.links(addresses.links.reason(error))
              }
            }
            group.addTask {
              do { try await api.run() } catch let error as IOError {
                throw NodeFault.api(addresses.api.reason(error))
              }
            }
            group.addTask { try await self.serveOperators() }
            group.addTask { await Warnings.run(self.service, logger: self.logger) }
            group.addTask { await diskWatch.run() }
            group.addTask { await self.submissions.expireWaits() }
            if let archivist { group.addTask { await archivist.run() } }
            defer { group.cancelAll() }
            try await group.next()
          }
        }
      } onGracefulShutdown: { [submissions, bucket] in
        submissions.close(.stopping)
        // Readers and the archivist may be waiting for it, and the node waits for them.
        if let bucket { Task { await bucket.close() } }
      }
    } catch {
      serving = error
    }
    mailbox.send(.stop)
    execution.stop()
    await withCheckedContinuation { (done: CheckedContinuation<Void, Never>) in
      threads.notify(queue: .global()) { done.resume() }
    }
    submissions.close(.stopping)
    try? await workers.shutdownGracefully()
    try? await checkers.shutdownGracefully()
    logger.info("node stopped", metadata: ["height": "\(ledger.tip?.header.height ?? 0)"])
    if let error = failure.error ?? serving { throw error }
  }

  /// Returns only once it is cancelled: the first task that ends ends the others, and at a shutdown
  /// the client API must first give the answers that it owes.
  private func serveOperators() async throws {
    try await operators?.run()
    while !Task.isCancelled { try? await Task.sleep(for: .seconds(3_600)) }
  }

  private var diskWatch: DiskWatch {
    DiskWatch(free: { [store] in store.freeDiskBytes }, logger: logger)
  }

  private func start(
    _ name: String, _ threads: DispatchGroup, _ body: @escaping @Sendable () -> Void
  ) {
    threads.enter()
    let thread = Thread {
      body()
      threads.leave()
    }
    thread.name = name
    thread.stackSize = Self.stackBytes
    thread.start()
  }

  /// Runs `body`, ending it early if a driver fails.
  private func withFailure(_ body: @escaping @Sendable () async throws -> Void) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask(operation: body)
      group.addTask { [failure, submissions, links, diskWatch, logger] in
        guard let error = await failure.wait() else { return }
        submissions.close(.stopping)
        links.setPeers([])
        links.recheck()
        if error.isFullDevice {
          logger.critical(
            "writing stopped, reads continue: the node stops once there is room for a start",
            metadata: ["reason": "\(error)"])
          await diskWatch.waitForRoom()
        }
        logger.critical("node stops", metadata: ["reason": "\(error)"])
        throw error
      }
      defer {
        failure.release()
        group.cancelAll()
      }
      try await group.next()
    }
  }
}

extension Ledger {
  /// The newest height whose state a finalised header commits to. Blocks without records change
  /// nothing, so that a header may commit to states after the one that it names.
  fileprivate var provenHeight: UInt64? {
    // A block that is final only through a later one proves nothing by itself.
    guard let tip, tip.finalization != nil else { return nil }
    let (proven, newest) = (tip.header.executed, executed)
    return proven.logSize == newest.logSize ? newest.height : proven.height
  }
}

extension Problem {
  static let stopping = Problem(
    "node.stopping", status: 503, field: "node", value: "",
    remedy: "the node stops: submit the same transaction again later or to another node, it is "
      + "executed at most once", retryAfter: 5)
}
