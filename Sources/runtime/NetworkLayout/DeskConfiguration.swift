public import Foundation

/// What a desk is told at start: `desk.json` in its home. Paths are relative to the home unless
/// they are absolute.
///
/// - Source: docs/operating/configuration.md.
public struct DeskConfiguration: Codable, Hashable, Sendable {
  /// What the desk does by itself, in its member's name.
  public struct Rules: Codable, Hashable, Sendable {
    /// Releases the keys of the member's records for uses under an authorisation in force.
    /// Otherwise each use waits for a person.
    public var answerUses = true
    /// Organisations whose word of a consent counts for that; all if there is none.
    public var registrars: [String] = []
    /// Links the member's records with those that belong to them and arrive later.
    public var linkLate = true
    /// Kinds whose contents the desk opens, to keep their text unsealed in the projection.
    public var index: [String] = []
    /// Kinds whose records are adopted when another chain forwards them to the member.
    public var adopt: [String] = []
    /// Who is told of the member's postings; nobody unless said.
    public var feedback: Recipient?
    /// The flows that run, by name.
    public var flows: [String]?
    /// The parties that flows report to: `finance`, `national`, `trading` and `centre`.
    public var partners: [String: Recipient]?
  }

  /// A member of another chain, or of a place without one.
  public struct Recipient: Codable, Hashable, Sendable {
    public var channel: String
    public var member: String
  }

  /// A system of the member that is told of events.
  public struct Webhook: Codable, Hashable, Sendable {
    public var url: String
    /// Sent as `Authorization: Bearer TOKEN`.
    public var token: String?
    /// Signs each request: `whsec_` and a key in Base64. Several are separated by blanks.
    public var secret: String?
    /// All unless said.
    public var kinds: [String]?
    /// All unless said.
    public var operations: [String]?
  }

  public static let fileName = "desk.json"

  public var genesis: String
  /// The member's key file, and those that it had before.
  public var key: String
  public var formerKeys: [String]?
  /// The key file of a governor of the same organisation, with which operators vote.
  public var governorKey: String?
  public var passphrase: String
  /// Addresses of nodes; the next is asked when one cannot answer.
  public var nodes: [String]
  /// PEM files that prove nodes over HTTPS, if no public authority does.
  public var nodeCertificates: [String]?
  /// The status addresses of the chain's routers. Its posts use those of the desk.
  public var routers: [String]?
  /// Where the desk listens.
  public var host = "127.0.0.1"
  public var port: Int
  /// PEM files for HTTPS, which any address but loopback needs.
  public var tlsCertificate: String?
  public var tlsKey: String?
  /// Names with a dot under which a proxy on this machine passes requests on.
  public var hostNames: [String]?
  /// Hosts of nodes, routers, webhooks and PostgreSQL that need no TLS, because a proxy or a
  /// private line protects them.
  public var protectedHosts: [String]?
  /// The IP addresses of proxies, whose `X-Forwarded-For` says who calls.
  public var proxies: [String]?
  /// A connection string of PostgreSQL for the projection; without it SQLite in the home.
  public var postgresql: String?
  /// A folder with styles for layout files that replace the built-in ones.
  public var styles: String?
  /// Files that say how provinces write e-invoices; the national form is always known.
  public var dialects: [String]?
  /// The service that checks identities.
  public var provider: ProviderAccess?
  /// The page for insured persons, on a listener of its own.
  public var patientPage: PatientPageConfiguration?
  /// The homes of further members that this desk acts for. Their ports and logins are not used.
  public var posts: [String]?
  /// The name of the member's post for staff, such as 初审岗.
  public var title: String?
  /// The contact for a validator that is silent, by organisation.
  public var contacts: [String: String]?
  /// The organisation that runs each validator, by the validator's name.
  public var validators: [String: String]?
  public var rules = Rules()
  public var webhooks: [Webhook]?

  public init(genesis: String, key: String, passphrase: String, nodes: [String], port: Int) {
    (self.genesis, self.key, self.passphrase) = (genesis, key, passphrase)
    (self.nodes, self.port) = (nodes, port)
  }

  /// Reads the `desk.json` of a home.
  public init(home: URL) throws(LayoutFault) {
    let file = home.appending(path: Self.fileName)
    self = try Files.decode(Self.self, from: file)
    guard 1...65_535 ~= port, !nodes.isEmpty else {
      throw .malformed(
        path: file.path, reason: "name a port from 1 to 65535, and at least one node")
    }
    guard (tlsCertificate == nil) == (tlsKey == nil), isOnLoopback || tlsKey != nil else {
      throw .malformed(
        path: file.path,
        reason: "name both tlsCertificate and tlsKey: only on loopback a desk answers without HTTPS"
      )
    }
    if let reason = ProxyAddresses.obstacle(in: proxies) {
      throw .malformed(path: file.path, reason: reason)
    }
  }

  /// Refuses nodes and webhooks that would get records or tokens in the clear.
  package func checkAddresses(home: URL) throws(LayoutFault) {
    let file = home.appending(path: Self.fileName).path
    let protected = ProtectedHosts(protectedHosts)
    try protected.check(nodes, field: "nodes", file: file)
    if let url = routers?.first(where: { !HTTPAddress.isWellFormed($0) }) {
      throw .malformed(
        path: file, reason: "routers has '\(url)': write a status address as http://host:port")
    }
    try protected.check(routers ?? [], field: "routers", file: file)
    try protected.check((webhooks ?? []).map(\.url), field: "webhooks", file: file)
  }

  /// Whether only its own machine can reach it.
  package var isOnLoopback: Bool { ProtectedHosts.isLoopback(host) }

  /// Where a browser on the desk's own machine reaches it.
  public var url: String {
    "\(tlsKey == nil ? "http" : "https")://\(LocalAddress.host(host)):\(port)"
  }

  /// Writes the `desk.json` of a home, and closes the home to other users of the machine.
  public func write(home: URL) throws(LayoutFault) {
    try Files.encode(self, to: home.appending(path: Self.fileName))
    do {
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: home.path)
    } catch {
      throw .unwritable(path: home.path, reason: error.localizedDescription)
    }
  }
}

extension DeskConfiguration {
  /// The files and folders that the desk reads, besides its posts.
  package func namedFiles(home: URL) -> [URL] {
    let single: [String?] = [
      genesis, key, governorKey, passphrase, tlsCertificate, tlsKey, styles, provider?.tokenFile,
      provider?.certificate, provider?.trustRoots, provider?.tlsCertificate, provider?.tlsKey,
      patientPage?.tlsCertificate, patientPage?.tlsKey,
    ]
    let lists: [[String]?] = [formerKeys, nodeCertificates, dialects]
    return (single.compactMap(\.self) + lists.flatMap { $0 ?? [] }).map(home.resolving)
      + MemberKeyFiles(home.resolving(key)).others
  }
}
