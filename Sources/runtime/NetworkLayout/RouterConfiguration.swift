public import Foundation

/// What a router is told at start: `router.json` in its home.
///
/// A router stands beside one chain, of which it is a member, and links routers of other chains.
public struct RouterConfiguration: Codable, Hashable, Sendable {
  /// A router of another chain, by the name under which the terms of a channel have its keys.
  public struct Peer: Codable, Hashable, Sendable {
    public var name: String
    public var host: String
    public var port: Int

    public init(name: String, host: String, port: Int) {
      self.name = name
      self.host = host
      self.port = port
    }
  }

  /// A member who shares the invoices that are asked for over a channel.
  public struct Shares: Codable, Hashable, Sendable {
    /// Released under this policy where none is named.
    public static let standardPolicy = "default"

    public var channel: String
    /// Of the router's chain: it may send, and owns the invoices or may read them.
    public var member: String
    /// Its key file, opened with the router's passphrase.
    public var memberKey: String
    /// Key files that the member had before, if they do not lie beside that one.
    public var formerKeys: [String]?
    /// The policy under which they are released.
    public var policy: String?
    /// Whether the member shares each invoice that a ground covers, without a request.
    public var subscription: Bool?

    public init(channel: String, member: String, memberKey: String, policy: String? = nil) {
      self.channel = channel
      self.member = member
      self.memberKey = memberKey
      self.policy = policy
    }
  }

  /// A system without a chain at the other end of a channel.
  public struct Gateway: Codable, Hashable, Sendable {
    public var channel: String
    /// Who speaks for the system, as the channel's terms say.
    public var member: String
    /// The member's key file, of the chain's suite, under the same passphrase.
    public var memberKey: String
    /// The key file whose public keys the system knows, while that is not `memberKey`.
    public var envelopeKey: String?
    /// Where the system answers: `http://` or `https://`, a host and a port.
    public var url: String
    /// The system's public keys, of the chain's suite; none for a foreign chain.
    public var systemKey: String?
    /// A PEM file of the authorities to trust instead of the machine's.
    public var trustRoots: String?
    /// How the router is a client of a foreign chain.
    public var foreign: ForeignAccess?

    public init(
      channel: String, member: String, memberKey: String, url: String, systemKey: String,
      trustRoots: String? = nil
    ) {
      self.channel = channel
      self.member = member
      self.memberKey = memberKey
      self.url = url
      self.systemKey = systemKey
      self.trustRoots = trustRoots
    }
  }

  /// The router's identity on a foreign chain. Its files are in PEM.
  public struct ForeignAccess: Codable, Hashable, Sendable {
    /// Fabric: the MSP id and the certificate of the client.
    public var organisation: String?
    public var certificate: String?
    /// The private key of that certificate, or of an account of FISCO BCOS.
    public var key: String?
    /// The name in the node's TLS certificate, if that is not its host.
    public var serverName: String?
    /// For a node that asks its clients for a TLS certificate.
    public var tlsCertificate: String?
    public var tlsKey: String?
    /// Addresses of further nodes. For `agreeingNodes` they are those of other organisations.
    public var witnesses: [String]?

    public init() {}
  }

  /// The router's name, under which the other chains' terms have its keys.
  public var name: String
  /// Name of its chain.
  public var chain: String
  /// The chain's genesis document. Paths are relative to the home unless absolute.
  public var genesis: String
  /// Nodes of its chain, asked in this order: addresses, or homes of nodes on this machine, whose
  /// `node.json` has the address.
  public var nodes: [String]
  /// PEM files that prove nodes over HTTPS, if no public authority does.
  public var nodeCertificates: [String]?
  /// The member of its chain as whom it submits and opens content.
  public var member: String
  /// The member's key file, of the chain's suite.
  public var memberKey: String
  /// Key files that the member had before: they open what was sealed to it then.
  public var formerMemberKeys: [String]?
  /// The key file for links to other routers and for content between them, of the mechanism.
  public var key: String
  /// The passphrase of the key files.
  public var passphrase: String
  /// Suite of links and of content between routers: sm, intl or nist.
  public var mechanism: String
  /// Where links of other routers are accepted.
  public var linkHost: String
  public var linkPort: Int
  /// Where `/healthz` and the router's state are served, over plain HTTP.
  public var statusHost: String
  public var statusPort: Int
  /// Names with a dot under which that is read, besides `statusHost`.
  public var hostNames: [String]?
  /// Hosts of nodes and foreign chains, and a `statusHost`, that need no TLS, because a proxy or a
  /// private line protects them.
  public var protectedHosts: [String]?
  /// The IP addresses of proxies, whose `X-Forwarded-For` says who calls.
  public var proxies: [String]?
  /// Ids of the channels to serve.
  public var channels: [String]
  /// Whom to dial. A router that is not named here may dial us, if a channel's terms have its keys.
  public var peers: [Peer]
  /// Who answers requests for invoices; nobody without this.
  public var shares: [Shares]?
  /// Folder of caches: what is lost with it is asked for again.
  public var data: String
  /// Systems without a chain to join with the chain; their outboxes are in `data`.
  public var gateways: [Gateway]?

  public init(
    name: String, chain: String, genesis: String, nodes: [String], member: String,
    memberKey: String, passphrase: String, mechanism: String, linkHost: String = "127.0.0.1",
    linkPort: Int, statusHost: String = "127.0.0.1", statusPort: Int, channels: [String] = [],
    peers: [Peer] = [], shares: [Shares]? = nil
  ) {
    self.name = name
    self.chain = chain
    self.genesis = genesis
    self.nodes = nodes
    self.member = member
    self.memberKey = memberKey
    key = "router.key"
    self.passphrase = passphrase
    self.mechanism = mechanism
    self.linkHost = linkHost
    self.linkPort = linkPort
    self.statusHost = statusHost
    self.statusPort = statusPort
    self.channels = channels
    self.peers = peers
    self.shares = shares
    data = "data"
  }

  /// Addresses of the nodes, those of homes as they are now.
  /// - Parameter home: The router's.
  public func nodeURLs(home: URL) throws(LayoutFault) -> [String] {
    var urls: [String] = []
    for node in nodes {
      if node.contains("://") {
        urls.append(node)
      } else {
        let folder = node.hasPrefix("/") ? URL(filePath: node) : home.appending(path: node)
        urls.append(try LocalNode(home: folder).url)
      }
    }
    return urls
  }

  /// Refuses nodes, also of foreign chains, that would get records in the clear. A system without a
  /// chain gets only encrypted envelopes, and a node's home has been judged by its own settings.
  package func checkAddresses(home: URL) throws(LayoutFault) {
    let file = home.appending(path: Self.fileName).path
    let protected = ProtectedHosts(protectedHosts)
    try protected.check(nodes.filter { $0.contains("://") }, field: "nodes", file: file)
    for gateway in gateways ?? [] {
      guard let foreign = gateway.foreign else { continue }
      // An address without a scheme has a refusal of its own.
      let urls = ([gateway.url] + (foreign.witnesses ?? [])).filter { $0.contains("://") }
      try protected.check(urls, field: "gateways", file: file)
    }
  }

  /// Where a client on the router's own machine reaches its state.
  public var statusURL: String { "http://\(LocalAddress.host(statusHost)):\(statusPort)" }

  /// The file that asks a running router to try again what it has set aside. The router removes it.
  package static func retryRequest(in home: URL) -> URL { home.appending(path: "retry") }

  /// Reads the `router.json` of a home.
  public init(home: URL) throws(LayoutFault) {
    let file = home.appending(path: Self.fileName)
    self = try Files.decode(Self.self, from: file)
    if let reason = obstacle { throw .malformed(path: file.path, reason: reason) }
  }

  /// Writes the `router.json` of a home.
  public func write(home: URL) throws(LayoutFault) {
    try Files.encode(self, to: home.appending(path: Self.fileName))
  }

  /// Most nodes and peers that may be named: a chain has no more validators and observers.
  private static let namesMax = 128

  /// What no router can run with; `nil` if there is nothing.
  private var obstacle: String? {
    if let reason = ProxyAddresses.obstacle(in: proxies) { return reason }
    let ports = [("linkPort", linkPort), ("statusPort", statusPort)]
    for (field, port) in ports + peers.map({ ("port of \($0.name)", $0.port) })
    where !(1...65_535 ~= port) {
      return "\(field) is \(port): use 1 to 65535"
    }
    guard 1...Self.namesMax ~= nodes.count else {
      return "nodes has \(nodes.count) addresses: name 1 to \(Self.namesMax)"
    }
    let served = channels + (gateways ?? []).map(\.channel)
    guard 1...Self.namesMax ~= served.count else {
      return "channels and gateways name \(served.count) ids: name 1 to \(Self.namesMax)"
    }
    if let twice = served.first(where: { id in served.count { $0 == id } > 1 }) {
      return "channel \(twice) is named twice: in channels, or as one gateway's"
    }
    if let wrong = gateways?.first(where: { ($0.systemKey == nil) == ($0.foreign == nil) }) {
      return "gateway \(wrong.channel) needs either systemKey or, for a foreign chain, foreign"
    }
    guard peers.count <= Self.namesMax else {
      return "peers has \(peers.count) routers: name at most \(Self.namesMax)"
    }
    guard (formerMemberKeys ?? []).count <= Self.namesMax else {
      return
        "formerMemberKeys has \(formerMemberKeys?.count ?? 0) files: name at most \(Self.namesMax)"
    }
    for (index, shares) in (shares ?? []).enumerated() {
      guard served.contains(shares.channel) else {
        return "shares names channel '\(shares.channel)': name one of channels"
      }
      guard self.shares?.firstIndex(where: { $0.channel == shares.channel }) == index else {
        return "shares names channel \(shares.channel) twice: one member answers for each"
      }
    }
    return nil
  }

  /// Beside it are `router.key` and, while the router runs, `router.pid` and `router.log`.
  public static let fileName = "router.json"
}
