package import Clocks
internal import Cryptography
internal import Documents
internal import Flows
package import Foundation
internal import HTTPServer
internal import Layout
internal import LedgerClient
internal import LedgerModel
package import Logging
internal import NetworkLayout
internal import Projection
public import ServiceLifecycle
internal import Synchronization
internal import Workflows

/// A member's desk (成员工作台): plain JSON and pages on one side, keys and proofs on the other.
///
/// `HTTP/` lets operators in, `Routes/` answers them from the contracts' declarations, `Following/`
/// runs the library `Flows`, and `Domains/` has what no declaration can say.
/// - Source: docs/guides/desk.md.
public final class Desk: Service {
  let home: URL
  /// As it was at the start; `rules` has the rules of now.
  let configuration: DeskConfiguration
  let rules: Rulebook
  let state: DeskState
  let store: HomeStore
  /// The posts of a bureau share it.
  let lease: Lease
  /// Those of a bureau's desk try its posts too, which have none.
  let probes: [Need: Probe]
  let findings: Mutex<Findings> = Mutex(Findings())
  let todos: TodoList
  /// The member's part of the feed that all posts share.
  let following: MemberFeed
  let watch: LogWatch
  /// The posts of a bureau share it.
  let routers: RouterWatcher
  let channels: ChannelCache = ChannelCache()
  /// The rules whose to-dos are under review.
  let reviewing: Mutex<Set<String>> = Mutex([])
  let followers: FollowerStates = FollowerStates()
  let identity: Identity
  /// Remembers nothing. Routes use `ledger`.
  let client: RemoteLedger
  let projection: Projection
  let renderer: LayoutRenderer
  let attempts: Attempts
  let logger: Logger
  let clock: ProgramClock
  /// Milliseconds since 1970.
  var nowMs: @Sendable () -> UInt64 { clock.nowMs }
  /// Those of the configuration.
  let dialects: [Dialect]
  /// Knows these dialects.
  let invoices: InvoiceParser
  /// The service that checks identities, if the configuration names one.
  let provider: IdentityProvider?
  /// Set while the desk listens.
  let listener: Mutex<APIServer?> = Mutex(nil)
  let logins: Logins
  /// The further members that it acts for. They share its listener and its logins.
  let posts: [Desk]
  let refusals = Mutex(RefusalCounts())
  let health = Mutex(Health())
  /// Each takes one of the few streams that a node gives an address.
  let streams = Slots(16, patience: .zero)
  /// Reading a file may take a core and some memory for seconds.
  let readers = Slots(32)
  /// How far each running request about a month has come.
  let monthProgress: Mutex<[String: String]> = Mutex([:])
  let uploads: UploadBudget = UploadBudget()

  /// Opens the key and the projection of a home. No node need be up.
  /// - Throws: What is wrong with a file, or with the database.
  package convenience init(home: URL, logger: Logger, clock: ProgramClock) throws {
    try self.init(home: home, logger: logger, clock: clock, postWith: nil)
    try checkPosts()
  }

  /// The parts that a post shares with its desk.
  private struct Shared {
    let logins: Logins
    let lease: Lease
    let feed: LogFeed
    let routers: RouterWatcher
    let postgresql: String?
  }

  private init(
    home: URL, logger: Logger, clock: ProgramClock,
    postWith bureau: Shared?
  ) throws {
    let nowMs = clock.nowMs
    let configuration = try DeskConfiguration(home: home, inheriting: bureau?.postgresql)
    let homes = bureau == nil ? configuration.posts ?? [] : []
    (self.home, self.configuration, self.logger) = (home, configuration, logger)
    self.clock = clock
    dialects = try (configuration.dialects ?? []).map { try Dialect(file: home.resolving($0)) }
    invoices = InvoiceParser(dialects: dialects)
    for hook in configuration.webhooks ?? [] { try hook.check(home: home) }
    try configuration.checkAddresses(home: home)
    do { try configuration.rules.check() } catch {
      throw LayoutFault.malformed(path: "rules.\(error.field)", reason: error.remedy)
    }
    let genesis = try Genesis(document: Files.read(home.resolving(configuration.genesis)))
    let state = try DeskState(home: home, configuration, orIn: bureau?.postgresql)
    if state.wasFileLost {
      logger.warning(
        "desk.db was missing or damaged, and is made anew from PostgreSQL: check its disk",
        metadata: ["home": "\(home.path)"])
    }
    let lease = try bureau?.lease ?? Lease(state, clock: clock)
    let probed = bureau == nil ? Need.probed : []
    probes = Dictionary(uniqueKeysWithValues: probed.map { ($0, Probe(clock: clock)) })
    let logins = try bureau?.logins ?? Logins(state, hasPosts: !homes.isEmpty)
    (self.state, self.logins, self.lease) = (state, logins, lease)
    rules = try Rulebook(configuration.rules, state)
    store = try HomeStore(state, lineage: genesis.lineageID)
    todos = TodoList(store, clock: clock)
    let identity = try Identity.open(
      home.resolving(configuration.key),
      formers: (configuration.formerKeys ?? []).map(home.resolving),
      passphrase: home.resolving(configuration.passphrase))
    self.identity = identity
    let (database, schema) = try configuration.projection(
      of: identity.member, home: home, inheriting: bureau?.postgresql)
    projection = try Projection(
      database, source: "\(genesis.lineageID.hex):\(identity.member)",
      tables: Self.projectedTables, inSchema: schema)
    renderer = LayoutRenderer(
      styles: configuration.styles.map { home.resolving($0).path }, invoices: invoices)
    attempts = Attempts(state)
    let certificates = (configuration.nodeCertificates ?? []).map { home.resolving($0).path }
    let first = try NodeConnection(
      url: configuration.nodes[0],
      ownCertificates: certificates,
      protectedHosts: configuration.protectedHosts ?? [])
    var freshness = Freshness(maxAgeMs: 300_000, nowMs: nowMs)
    freshness.takesNodeTime = true
    let nodes = RemoteLedger(
      nodes: [first] + (try configuration.nodes.dropFirst().map { try first.sibling(url: $0) }),
      genesis: genesis, freshness: freshness
    )
    let (feed, asker) = (bureau?.feed ?? LogFeed(nodes), Asker(nowMs: nowMs) { identity })
    let ledger = nodes.sharingProofs(with: feed.ledger).asked(by: asker)
    client = ledger
    following = MemberFeed(of: asker, in: feed, namespaces: Self.followed)
    let routers =
      bureau?.routers
      ?? RouterWatcher(
        configuration.routers ?? [], of: genesis, certificates: certificates,
        protectedHosts: configuration.protectedHosts ?? [], clock: clock)
    self.routers = routers
    let shared = Shared(
      logins: logins, lease: lease, feed: feed, routers: routers,
      postgresql: configuration.postgresql)
    posts = try homes.map { path in
      var logger = logger
      logger[metadataKey: "post"] = "\(path)"
      return try Desk(
        home: home.resolving(path), logger: logger, clock: clock,
        postWith: shared)
    }
    watch = LogWatch(feed, store: store, logger: logger) { [clock] in
      try await Session(ledger, as: identity, clock: clock).holdOrdersAfterLoss()
    }
    provider = try configuration.provider.map { try IdentityProvider($0, home: home) }
    // Left by a desk that was killed.
    try? FileManager.default.removeItem(at: incoming)
  }

  /// Serves, and follows the chain, until graceful shutdown.
  public func run() async throws {
    let outcome: Result<Void, any Error> = await withTaskGroup(of: Void.self) { tasks in
      defer { tasks.cancelAll() }
      tasks.addTask { await self.followState() }
      tasks.addTask { await self.keepCopies() }
      tasks.addTask { await self.watchReadiness() }
      tasks.addTask { await self.every(RefusalCounts.interval, self.logOmittedRefusals) }
      tasks.addTask { await self.watchNodes() }
      tasks.addTask { await self.routers.run() }
      tasks.addTask { await self.following.feed.follow(for: self.following) }
      for post in allPosts { tasks.addTask { await post.work() } }
      do { return .success(try await listen()) } catch { return .failure(error) }
    }
    logOmittedRefusals()
    await releaseLease()
    for post in allPosts {
      await post.ledger.connection.close()
      await post.provider?.close()
    }
    try outcome.get()
  }

  /// Does all that the member's desk does unasked, until it is cancelled.
  private func work() async {
    await withDiscardingTaskGroup { tasks in
      tasks.addTask { await self.every(.seconds(3_600), self.tendState) }
      tasks.addTask { await self.watchConditions() }
      tasks.addTask { await self.reviewTodos() }
      tasks.addTask { await self.watchLog() }
      // A failover of the database is noticed also while nothing is written or searched.
      tasks.addTask { await self.every(.seconds(2)) { _ = try? await self.checkedPosition() } }
      tasks.addTask { await self.follow() }
    }
  }

  /// The post that answers this task's request, and its client.
  @TaskLocal private static var job: (post: ObjectIdentifier, ledger: RemoteLedger)?

  /// The member's client. Within one request it reads each value once.
  var ledger: RemoteLedger {
    guard let job = Self.job, job.post == ObjectIdentifier(self) else { return client }
    return job.ledger
  }

  func asOneJob<Value>(_ work: () async throws -> Value) async rethrows -> Value {
    let job = (ObjectIdentifier(self), client.forOneJob(by: clock))
    return try await Self.$job.withValue(job, operation: work)
  }

  var today: CalendarDate { session.today }

  /// The member's session, in which workflows run.
  var session: Session {
    var session = Session(ledger, as: identity, clock: clock)
    session.news = { [routers] in await routers.ask() }
    return session
  }

  /// Where files are while they are read.
  var incoming: URL { home.resolving("incoming") }

  private func every(_ interval: Duration, _ work: () async -> Void) async {
    while !Task.isCancelled {
      await work()
      try? await Task.sleep(for: interval)
    }
  }
}
