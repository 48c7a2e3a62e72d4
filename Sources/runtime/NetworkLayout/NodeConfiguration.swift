public import Foundation

/// What a node is told at start: `node.json` in its home.
public struct NodeConfiguration: Codable, Hashable, Sendable {
  /// Another node, by the name under which the chain registers its key.
  public struct Peer: Codable, Hashable, Sendable {
    public var name: String
    public var host: String
    public var port: Int
    /// Its key in hexadecimal digits, if a node that has not caught up yet cannot know it: one that
    /// was registered since genesis, or since this node last ran.
    public var key: String?

    public init(name: String, host: String, port: Int, key: String? = nil) {
      self.name = name
      self.host = host
      self.port = port
      self.key = key
    }
  }

  /// The node's name, under which the chain registers its key as a validator's or an observer's.
  public var name: String
  /// Paths, relative to the home unless absolute.
  public var genesis: String
  public var key: String
  public var passphrase: String
  public var data: String
  /// Where the client API listens.
  public var apiHost: String
  public var apiPort: Int
  /// Where metrics and health are served apart from the clients; on 127.0.0.1 unless said.
  public var operatorHost: String?
  public var operatorPort: Int?
  /// Where links of other nodes are accepted.
  public var linkHost: String
  public var linkPort: Int
  /// Whom to dial. A node that is not named here may dial us, if its key is registered.
  public var peers: [Peer]
  /// The time in which a message between two working nodes arrives, in milliseconds. It decides
  /// how long a silent leader is waited for, and nothing about safety.
  public var networkDelayMs: Int
  /// PEM files for HTTPS, which any `apiHost` needs but loopback and those of `protectedHosts`.
  public var tlsCertificate: String?
  public var tlsKey: String?
  /// Names with a dot under which clients reach the API over plain HTTP, besides `apiHost`.
  /// Requests for others are refused, because web pages can make such.
  public var hostNames: [String]?
  /// Values of `apiHost` at which a proxy or a private line protects plain HTTP.
  public var protectedHosts: [String]?
  /// The IP addresses of proxies, whose `X-Forwarded-For` says who calls.
  public var proxies: [String]?
  /// Bytes of transactions that may wait to be ordered; of each member, what the chain's settings
  /// say.
  public var poolBytes: Int
  /// Event streams that may be open at once; 256 unless said.
  public var eventStreams: Int?
  /// The least severe messages to log; what the command line says unless said here.
  public var logLevel: String?
  /// Has no effect. Stored files have this field, and an unknown one would be refused.
  private var snapshotDistance: Int?
  /// Where the content of old blocks is kept, if not with the rest.
  public var archive: Archive?
  /// Whether SM2 verifies, signs and wraps by tables, as it does unless said; `false` leaves all
  /// three to OpenSSL, which is slower.
  public var sm2Tables: Bool?

  /// A folder for the content of old blocks and their log records, maybe on another device.
  public struct Archive: Codable, Hashable, Sendable {
    /// Relative to the home unless absolute.
    public var folder: String
    /// The newest blocks, whose content stays with the rest.
    public var keepBlocks: Int
    /// A bucket file, if batches and contents go to an object store.
    public var bucket: String?

    /// Fewer would be read from the archive by every start.
    public static let keepBlocksMin = 100

    public init(folder: String, keepBlocks: Int) {
      self.folder = folder
      self.keepBlocks = keepBlocks
    }
  }

  public init(
    name: String, apiHost: String = "127.0.0.1", apiPort: Int, linkHost: String = "127.0.0.1",
    linkPort: Int, peers: [Peer] = []
  ) {
    self.name = name
    genesis = "../genesis.json"
    key = "node.key"
    passphrase = "../passphrase"
    data = "data"
    self.apiHost = apiHost
    self.apiPort = apiPort
    self.linkHost = linkHost
    self.linkPort = linkPort
    self.peers = peers
    networkDelayMs = 500
    poolBytes = 64 * 1_024 * 1_024
  }

  /// Whether `apiHost` would serve records in the clear beyond this machine.
  private var isExposed: Bool {
    tlsKey == nil && !ProtectedHosts(protectedHosts).allowPlainText(at: apiHost)
  }

  /// Where the client API listens. An exposed one is not refused, because the chain needs the vote.
  package var servedHost: String { isExposed ? "127.0.0.1" : apiHost }

  /// Why `servedHost` is not `apiHost`, and the way on; `nil` if it is.
  package var confinement: String? {
    guard isExposed else { return nil }
    return "clients are served on loopback only, because apiHost \(apiHost) has no certificate: "
      + "name tlsCertificate and tlsKey in node.json, or list that host in protectedHosts if a "
      + "proxy or a private line protects it"
  }

  /// Where a client on the node's own machine reaches its API.
  public var apiURL: String {
    "\(tlsKey == nil ? "http" : "https")://\(LocalAddress.host(servedHost)):\(apiPort)"
  }

  /// Reads the `node.json` of a home.
  public init(home: URL) throws(LayoutFault) {
    let file = home.appending(path: Self.fileName)
    self = try Files.decode(Self.self, from: file)
    if let reason = obstacle { throw .malformed(path: file.path, reason: reason) }
  }

  /// Longest time that a message may be said to need: a view without leader takes some of these.
  private static let networkDelayMsMax = 60_000
  /// Most bytes of transactions that may be said to wait: more than any machine's memory.
  private static let poolBytesMax = 1 << 40
  /// Half of the API's connections.
  private static let eventStreamsMax = 2_048
  private static let logLevels = ["debug", "info", "notice", "warning", "error"]

  /// What no node can run with; `nil` if there is nothing.
  private var obstacle: String? {
    let numbers = [
      ("apiPort", apiPort, 65_535), ("linkPort", linkPort, 65_535),
      ("networkDelayMs", networkDelayMs, Self.networkDelayMsMax),
      ("poolBytes", poolBytes, Self.poolBytesMax), ("operatorPort", operatorPort ?? 1, 65_535),
      ("eventStreams", eventStreams ?? 1, Self.eventStreamsMax),
    ]
    for (field, value, limit) in numbers + peers.map({ ("port of \($0.name)", $0.port, 65_535) })
    where !(1...limit ~= value) {
      return "\(field) is \(value): use 1 to \(limit)"
    }
    if let archive, archive.keepBlocks < Archive.keepBlocksMin {
      return "archive.keepBlocks is \(archive.keepBlocks): use \(Archive.keepBlocksMin) or more"
    }
    if let logLevel, !Self.logLevels.contains(logLevel) {
      return "logLevel is '\(logLevel)': use one of \(Self.logLevels.joined(separator: ", "))"
    }
    if operatorHost != nil, operatorPort == nil {
      return "operatorHost needs operatorPort: name a port, or remove the host"
    }
    guard (tlsCertificate == nil) == (tlsKey == nil) else {
      return "tlsCertificate and tlsKey go together: name both for HTTPS, or none"
    }
    return ProxyAddresses.obstacle(in: proxies)
  }

  /// The fields that differ from those a node started with, and that no reload applies.
  public func fieldsNeedingRestart(since started: NodeConfiguration) -> [String] {
    var reloadable = ["peers", "poolBytes", "eventStreams", "logLevel", "snapshotDistance"]
    // A listener speaks HTTPS or does not for as long as it listens.
    if tlsKey != nil, started.tlsKey != nil { reloadable += ["tlsCertificate", "tlsKey"] }
    return zip(Mirror(reflecting: self).children, Mirror(reflecting: started).children)
      .filter { "\($0.value)" != "\($1.value)" }
      .compactMap(\.0.label).filter { !reloadable.contains($0) }
  }

  /// Writes the `node.json` of a home.
  public func write(home: URL) throws(LayoutFault) {
    try Files.encode(self, to: home.appending(path: Self.fileName))
  }

  public static let fileName = "node.json"
}
