internal import BuiltinContracts
internal import Clocks
internal import Cryptography
public import Foundation
internal import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import Listening
public import Logging
internal import NIOPosix
internal import NetworkLayout
internal import RouterCore
public import ServiceLifecycle
internal import Synchronization
internal import Telemetry
internal import Transport
internal import Wire

/// A router beside one chain: the machine, its driver, the links and the state for operators.
///
/// It needs nothing on disk but the outboxes of its bridges: what it needs is on the chains.
///
/// A class, because incremental builds do not recompile a program when the size of a struct changes
/// through an internal import.
public final class Router: Service {
  public static let version = Release.version

  /// Files for links, nodes and threads, and as many for each gateway with its database.
  private static let filesKept = 384

  private let parts: RouterParts
  private let chain: LocalChain
  private let board: ChangeBoard
  private let links: PeerLinks
  private let driver: RouterDriver
  private let sharing: SharingDriver
  private let forwarding: [ForwardingDriver]
  private let inbox: AsyncStream<LinkEvent>
  private let workers: NIOThreadPool
  private let status: StatusServer
  private let bridges: [SystemBridge]
  private let retryRequest: URL
  private let logger: Logger

  var configuration: RouterConfiguration { parts.configuration }

  /// Opens the home of a router.
  /// - Throws: `RouterHomeFault` that says what is wrong and where.
  public init(home: URL, logger: Logger) throws(RouterHomeFault) {
    let parts = try RouterParts(home: home)
    do {
      _ = try OpenFiles.connections(
        wanted: StatusServer.connectionsMax,
        reserve: Self.filesKept * (1 + (parts.configuration.gateways?.count ?? 0)))
    } catch {
      throw .files(error)
    }
    let board = ChangeBoard()
    let watch = RouterWatch()
    let (inbox, entrance) = AsyncStream.makeStream(of: LinkEvent.self)
    do {
      links = try PeerLinks(
        parts.linkConfiguration, identity: parts.signing,
        isAllowed: { peer in
          board.views.contains { $0.router(RouterID(key: peer.bytes)) != nil }
        },
        deliver: { entrance.yield($0) }, logger: logger)
    } catch {
      throw .links("\(error)")
    }
    let workers = NIOThreadPool(numberOfThreads: ProcessInfo.processInfo.activeProcessorCount)
    let feed = LogFeed(parts.ledger)
    func following(_ identity: Identity, _ namespaces: Set<String>) -> MemberFeed {
      let asker = Asker(nowMs: { RouterClock.now().wallMs }, identity: { identity })
      return MemberFeed(of: asker, in: feed, namespaces: namespaces)
    }
    chain = LocalChain(
      ledger: parts.ledger, identity: parts.identity,
      following: following(parts.identity, ChannelNews.namespaces))
    let carrier = PacketCarrier(
      keys: parts.keys, member: parts.configuration.member,
      opening: { [identity = parts.identity] in identity.sealingKeys }, suite: parts.genesis.suite,
      fresh: { suite in
        (
          SecretBytes(randomByteCount: suite.symmetricKeyByteCount),
          randomBytes(suite.nonceByteCount)
        )
      })
    bridges = try parts.bridges(home: home, logger: logger)
    let news = NewsBook(watch, bridges: bridges)
    driver = RouterDriver(
      core: RouterCore(
        member: parts.configuration.member, channels: parts.configuration.channels),
      chain: chain, carrier: carrier, keys: parts.keys, links: links, board: board,
      workers: workers, watch: watch, news: news, logger: logger, clock: RouterClock.now)
    var sharers: [String: SharingDriver.Sharer] = [:]
    var members: [String: MemberFeed] = [:]
    for shares in parts.configuration.shares ?? [] {
      guard let identity = parts.sharers[shares.channel] else { continue }
      let member = members[identity.member] ?? following(identity, Forwarder.namespaces)
      members[identity.member] = member
      sharers[shares.channel] = SharingDriver.Sharer(
        chain: LocalChain(ledger: parts.ledger, identity: identity, following: member),
        policy: shares.policy ?? RouterConfiguration.Shares.standardPolicy,
        hasSubscription: shares.subscription ?? false)
    }
    sharing = SharingDriver(
      sharers: sharers, watch: watch, logger: logger, clock: RouterClock.now)
    forwarding = sharers.map { channel, sharer in
      ForwardingDriver(
        channel: channel, sharer: sharer,
        store: LanePlaces(home: home, genesis: parts.genesis, workers: workers), clock: .system,
        watch: watch, logger: logger)
    }
    status = StatusServer(
      host: parts.configuration.statusHost, port: parts.configuration.statusPort,
      hostNames: parts.configuration.hostNames ?? [], proxies: parts.configuration.proxies ?? [],
      protected: ProtectedHosts(parts.configuration.protectedHosts),
      name: parts.configuration.name, chain: parts.configuration.chain, watch: watch, news: news,
      ledger: chain.ledger, shared: sharers.keys.sorted(), forwarding: forwarding, bridges: bridges,
      logger: logger)
    retryRequest = RouterConfiguration.retryRequest(in: home)
    self.parts = parts
    self.board = board
    self.inbox = inbox
    self.workers = workers
    self.logger = logger
  }

  /// Runs until a graceful shutdown.
  public func run() async throws {
    logger.info(
      "router starts",
      metadata: [
        "name": "\(parts.configuration.name)", "chain": "\(chain.genesis.chainID)",
        "channels": "\(parts.configuration.channels.joined(separator: " "))",
      ])
    workers.start()
    do {
      try await cancelWhenGracefulShutdown { [self] in
        try await withThrowingTaskGroup(of: Void.self) { group in
          group.addTask { try await self.links.run() }
          group.addTask { try await self.status.run() }
          group.addTask { await self.driver.run() }
          group.addTask { for await event in self.inbox { await self.driver.take(event) } }
          group.addTask { await self.sharing.run() }
          let carried = Set(parts.configuration.channels)
          // A place without a chain may ask for invoices too.
          let news = ChannelNews(
            chain: chain, carried: carried, channels: carried.union(parts.sharers.keys),
            board: board, driver: driver, sharing: sharing, logger: logger)
          group.addTask { await news.follow() }
          group.addTask { [member = chain.following] in await member.feed.follow(for: member) }
          group.addTask { await NodeWatch(self.parts.ledger).run() }
          for driver in forwarding { group.addTask { await driver.run() } }
          for bridge in bridges { group.addTask { await bridge.run() } }
          group.addTask { await self.takeRetryRequests() }
          // Ends with the first that fails.
          while try await group.next() != nil {}
        }
      }
    } catch is CancellationError {}
    for node in parts.nodes { await node.close() }
    try? await workers.shutdownGracefully()
    logger.info("router stopped", metadata: ["name": "\(parts.configuration.name)"])
  }

  /// A file asks for a retry, because the status port is open to all who can reach it.
  private func takeRetryRequests() async {
    while (try? await Task.sleep(for: .milliseconds(500))) != nil {
      let taken: Void? = try? await workers.runIfActive { [retryRequest] in
        try FileManager.default.removeItem(at: retryRequest)
      }
      guard taken != nil else { continue }
      for bridge in bridges { bridge.system.settingAside?.retry() }
      for driver in forwarding { await driver.retry() }
    }
  }
}
