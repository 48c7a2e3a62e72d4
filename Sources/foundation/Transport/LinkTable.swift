internal import Cryptography
internal import Logging
internal import NIOCore
internal import Synchronization

/// What all connections of a process share: who is linked, whom to dial, and the numbers.
///
/// Never calls out while it holds its lock.
final class LinkTable: Sendable {
  private struct State {
    var links: [PeerKey: Link] = [:]
    var records: [PeerKey: PeerRecord] = [:]
    var channels: [ObjectIdentifier: any Channel] = [:]
    var gate: HandshakeGate
    var book: AddressBook
    var refused: [LinkRefusal: UInt64] = [:]
    var unlinked: UInt64 = 0
    /// Connections from outside that became no link and that the log has not told of.
    var strangersUntold = 0
    var strangersToldAt: NIODeadline?
    /// Why dialling came to nothing since the last link, by the peer's name, as the log has it.
    var failuresTold: [String: Set<String>] = [:]
    var listeningPort: Int?
    var isStopping = false
  }

  /// Reasons told of one peer without a link between them.
  private static let failuresToldMax = 8

  /// What a connection whose peer is known becomes.
  enum Claim {
    /// The link to its peer, instead of another one if there was one.
    case granted(replaced: Link?)
    case refused(LinkClosure)
  }

  let configuration: LinkConfiguration
  let credentials: LinkCredentials
  let isAllowed: @Sendable (PeerKey) -> Bool
  let mayProveItself: @Sendable (PeerKey) -> Bool
  let deliver: @Sendable (LinkEvent) -> Void
  let logger: Logger
  /// Has an element whenever an address may have become due.
  let changes: AsyncStream<Void>
  private let change: AsyncStream<Void>.Continuation
  private let state: Mutex<State>

  init(
    _ configuration: LinkConfiguration, credentials: LinkCredentials,
    isAllowed: @escaping @Sendable (PeerKey) -> Bool,
    mayProveItself: @escaping @Sendable (PeerKey) -> Bool = { _ in false },
    deliver: @escaping @Sendable (LinkEvent) -> Void, logger: Logger
  ) {
    self.configuration = configuration
    self.credentials = credentials
    self.isAllowed = isAllowed
    self.mayProveItself = mayProveItself
    self.deliver = deliver
    self.logger = logger
    (changes, change) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    let limits = configuration.limits
    let book = AddressBook(
      configuration.peers, waitMin: TimeAmount(limits.redialMin),
      waitMax: TimeAmount(limits.redialMax))
    state = Mutex(State(gate: HandshakeGate(limits), book: book))
  }

  // MARK: For everyone

  var listeningPort: Int? { state.withLock { $0.listeningPort } }

  func send(_ messages: [PeerLinks.Outgoing]) {
    var signals: [(channel: any Channel, signal: LinkSignal)] = []
    for message in messages {
      let kind = message.kind
      let payload = message.payload
      let rule = configuration.rule(kind)
      guard payload.count <= rule.byteCountMax else {
        logger.error("a message of kind \(kind) with \(payload.count) bytes is over its limit")
        continue
      }
      for peer in message.peers {
        let link = state.withLock { state in
          let link = state.links[peer]
          if link == nil { state.unlinked += 1 }
          return link
        }
        let signal = link?.outbox.append(kind: kind, payload, rule, ticket: message.ticket)
        if let link, let signal { signals.append((link.channel, signal)) }
      }
    }
    // All links share one event loop, which is woken once everything is queued.
    signals.first?.channel.eventLoop.execute { [signals] in
      for (channel, signal) in signals { channel.pipeline.fireUserInboundEventTriggered(signal) }
    }
  }

  func readSlowly(from peer: PeerKey) {
    let end = NIODeadline.now() + TimeAmount(configuration.limits.slowReadingTime)
    state.withLock { $0.records[peer] }?.slowDown(until: end)
  }

  func recheck() {
    let links = state.withLock { state in
      state.book.forgetWaits()
      return Array(state.links.values)
    }
    for link in links where !mayStand(link) {
      link.channel.signal(.close(.refused(.notAllowed)))
    }
    let known = state.withLock { Array($0.records.keys) }
    let removed = known.filter { !isAllowed($0) }
    state.withLock { state in
      for peer in removed where state.links[peer] == nil { state.records[peer] = nil }
    }
    wakeRunner()
  }

  private func mayStand(_ link: Link) -> Bool {
    let isDialled = link.isPreferred == (credentials.key < link.peer)
    return isAllowed(link.peer) || isDialled && mayProveItself(link.peer)
  }

  func setPeers(_ peers: [PeerAddress]) {
    state.withLock { $0.book.replace(with: peers) }
    wakeRunner()
  }

  var metrics: LinkMetrics {
    let now = NIODeadline.now()
    return state.withLock { state in
      var metrics = LinkMetrics()
      for (peer, record) in state.records {
        metrics.peers[peer] = record.metrics(state.links[peer], now: now)
      }
      metrics.refused = state.refused
      metrics.unlinked = state.unlinked
      metrics.halfOpen = state.gate.count
      return metrics
    }
  }

  // MARK: For the runner

  func listens(at port: Int?) { state.withLock { $0.listeningPort = port } }

  func wakeRunner() { change.yield() }

  func nextDeadline(after now: NIODeadline) -> NIODeadline? {
    state.withLock { $0.book.nextDeadline(after: now) }
  }

  /// The addresses to dial now.
  func due(now: NIODeadline) -> [PeerAddress] {
    let allowed = Set(state.withLock { $0.book.namedKeys }.filter(isAllowed))
    return state.withLock { state in
      let links = state.links
      return state.book.due(
        now: now, isLinked: { links[$0] != nil }, isAllowed: { allowed.contains($0) })
    }
  }

  /// A dialled connection failed or ended.
  func ended(dialling address: PeerAddress) {
    var generator = SystemRandomNumberGenerator()
    state.withLock { $0.book.ended(address, now: .now(), using: &generator) }
    wakeRunner()
  }

  /// Ends every connection and lets no other begin.
  func stop() {
    let channels = state.withLock { state in
      state.isStopping = true
      state.listeningPort = nil
      return Array(state.channels.values)
    }
    for channel in channels { channel.signal(.close(.stopping)) }
  }

  // MARK: For the handlers

  /// A connection is being made.
  func register(_ channel: any Channel) throws(LinkClosure) {
    let isStopping = state.withLock { state in
      if !state.isStopping { state.channels[ObjectIdentifier(channel)] = channel }
      return state.isStopping
    }
    if isStopping { throw .stopping }
  }

  /// A connection is gone.
  func forget(_ channel: any Channel) {
    state.withLock { $0.channels[ObjectIdentifier(channel)] = nil }
  }

  /// The handshake of a connection from outside begins.
  func beginHandshake(of channel: any Channel) throws(LinkClosure) {
    let oldest: (any Channel)?
    do throws(LinkRefusal) {
      oldest = try state.withLock { (state) throws(LinkRefusal) in
        try state.gate.enter(ObjectIdentifier(channel), from: channel.caller, now: .now())
          .flatMap { state.channels[$0] }
      }
    } catch {
      throw .refused(error)
    }
    oldest?.signal(.close(.refused(.tooManyHandshakes)))
  }

  /// The handshake of a connection ended, well or not.
  func endedHandshake(of channel: any Channel) {
    state.withLock { $0.gate.leave(ObjectIdentifier(channel)) }
  }

  /// A connection from outside ended before it was a link. Anyone can make such, so the log tells
  /// their number now and then.
  func endedStranger(_ closure: LinkClosure, from address: String) {
    let now = NIODeadline.now()
    let interval = TimeAmount(configuration.limits.strangersToldInterval)
    let untold: Int? = state.withLock { state in
      state.strangersUntold += 1
      if let toldAt = state.strangersToldAt, now - toldAt < interval { return nil }
      defer { state.strangersUntold = 0 }
      state.strangersToldAt = now
      return state.strangersUntold
    }
    guard let untold else { return }
    logger.info(
      "inbound connections failed to become links",
      metadata: ["count": "\(untold)", "last": "\(closure)", "address": "\(address)"])
  }

  /// A peer that was dialled did not become a link.
  /// - Returns: Whether the log should tell: peers are dialled again and again, and say the same.
  func isNews(_ closure: LinkClosure, dialling address: PeerAddress) -> Bool {
    state.withLock { state in
      let told = state.failuresTold[address.name, default: []]
      guard told.count < Self.failuresToldMax, !told.contains("\(closure)") else {
        return false
      }
      state.failuresTold[address.name] = told.union(["\(closure)"])
      return true
    }
  }

  /// The numbers of a peer, which begin with its first link.
  func record(of peer: PeerKey) -> PeerRecord {
    state.withLock { state in
      if let record = state.records[peer] { return record }
      let record = PeerRecord()
      state.records[peer] = record
      return record
    }
  }

  /// Makes a connection the link to its peer, unless a better one stands.
  ///
  /// Better is the one that the smaller key dialled, so that both ends keep the same. Of two with
  /// one dialler the newer stays, and so it does if nothing was heard on the older for three pings:
  /// the peer has lost it. Where several processes use one key, the one that is linked stays: they
  /// would displace each other without end.
  /// - Source: docs/spec/15-links.md, rules N8 and N13.
  func claim(_ link: Link, dialled address: PeerAddress?) -> Claim {
    var rival: Link?
    let claim: Claim = state.withLock { state in
      guard !state.isStopping else { return .refused(.stopping) }
      let old = state.links[link.peer]
      let isShared = link.record.heard(link, beside: old)
      if let old,
        link.upSince - old.lastHeard < TimeAmount(configuration.limits.pingInterval) * 3
      {
        if isShared, old.staticKey != link.staticKey {
          rival = old
          return .refused(.refused(.keyInUse))
        }
        if old.isPreferred, !link.isPreferred { return .refused(.refused(.duplicate)) }
      }
      state.links[link.peer] = link
      if let address {
        state.book.answered(address, key: link.peer, now: link.upSince)
        state.failuresTold[address.name] = nil
      }
      state.gate.know(link.channel.caller)
      return .granted(replaced: old)
    }
    if let linked = rival {
      linked.channel.signal(.warn)
      if link.record.mayLog(.peerKeyIsShared, now: link.upSince) {
        logger.warning(
          "several processes use one peer's key: its operator must stop all but one",
          metadata: ["peer": "\(link.peer)", "address": "\(link.channel.caller)"])
      }
    }
    // `recheck` may have gone by between the handshake's question and the link's entry.
    if case .granted = claim, !mayStand(link) {
      link.channel.signal(.close(.refused(.notAllowed)))
    }
    return claim
  }

  /// A peer says that another process uses the key of this one.
  func ownKeyIsShared(says peer: PeerKey) {
    let record = record(of: peer)
    let now = NIODeadline.now()
    record.warned(at: now)
    guard record.mayLog(.ownKeyIsShared, now: now) else { return }
    logger.error(
      "a peer reports another process using this node's key: stop one of them",
      metadata: ["peer": "\(peer)"])
  }

  /// A link ended; its peer has none unless another took its place.
  func release(_ link: Link) {
    link.outbox.close()
    state.withLock { state in
      if state.links[link.peer] === link { state.links[link.peer] = nil }
    }
    wakeRunner()
  }

  /// A peer proved its key at an address that was dialled; whether it wants the link is open.
  func learned(_ address: PeerAddress, key: PeerKey) {
    state.withLock { $0.book.learned(address, key: key) }
  }

  func count(_ refusal: LinkRefusal) {
    state.withLock { $0.refused[refusal, default: 0] += 1 }
  }
}
