internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Which chain, which node, and as whom: options that most commands share.
///
/// A class, or each command would get its own code to copy these. Only the parser sets them.
final class ConnectionOptions: ParsableArguments, @unchecked Sendable {
  @Option(help: "The network's folder. (default: YILIAN_DIR; else see 'yilian help connecting')")
  var dir: String?

  @Option(
    name: .customLong("node"),
    help: .connecting(
      help: """
        Address of a node, e.g. http://127.0.0.1:7100 (with --genesis). Repeat it for others, \
        which are asked when one cannot answer.
        """))
  var nodes: [String] = []

  @Option(
    help: .connecting(
      help: """
        The chain's genesis.json, which names its first validators (with --node).
        """))
  var genesis: String?

  @Option(
    help: .connecting(
      help: "PEM file of the authorities that sign the nodes' certificates (with --node)."))
  var caFile: String?

  @Option(help: .connecting(help: "Key file of the acting member (with --node)."))
  var key: String?

  @Option(
    help: .connecting(
      help: """
        A former key file of the member; it opens content that was encrypted to it.
        """))
  var formerKey: [String] = []

  @Option(help: .connecting(help: "File with the passphrase of the key files."))
  var passphraseFile: String?

  @Option(
    help: .connecting(
      help: """
        Maximum age of an answer, in seconds since its newest block. \
        (default: \(Freshness.usualSeconds))
        """))
  var maxAge: UInt64?

  @Option(
    name: .customLong("router"),
    help: .connecting(
      help: """
        Status address of one of the chain's routers, which knows when other chains were last \
        heard. Repeat it for others. (with --dir: the routers of that network)
        """))
  var routers: [String] = []

  @Option(
    name: .customLong("as"),
    help: "The member of the chain as whom you act, such as insurance (with --dir).")
  var member: String?

  /// A missing chain is refused on first use, because an empty template needs none.
  func validate() throws {
    if nodes.isEmpty { dir = dir ?? FolderOption.usual }
    guard dir == nil || nodes.isEmpty else {
      throw ValidationError("Name the chain: either --dir DIR, or --node URL --genesis FILE.")
    }
    guard nodes.isEmpty || genesis != nil else {
      throw ValidationError("--node needs --genesis FILE: answers are proven against it.")
    }
    if let url = routers.first(where: { !HTTPAddress.isWellFormed($0) }) {
      throw ValidationError("--router is '\(url)': write a status address as http://host:port.")
    }
  }

  /// Opens the chain, through the first of its nodes that is ready.
  /// - Parameter opened: The member who acts, if its key is open already.
  func ledger(as opened: Identity? = nil) async throws -> RemoteLedger {
    // Who is named must be able to ask: nodes would only say that a stranger did.
    let named = namesMember ? try opened ?? identity() : nil
    if let dir {
      let ledger = try await NetworkFolder(dir).ledger(
        maxAge: maxAge, passphrase: passphraseFile.map { URL(filePath: $0) })
      return named.map { named in ledger.asked(by: Asker(nowMs: nowMs) { named }) } ?? ledger
    }
    guard let genesis, !nodes.isEmpty else { throw Self.noChain }
    return try await NodeAddress.open(
      nodes.map { NodeAddress($0, authorities: caFile) }, genesis: URL(filePath: genesis),
      maxAge: maxAge
    ).asked(by: Asker(nowMs: nowMs) { named })
  }

  /// Runs the body of a command in a session of the member who acts.
  /// - Parameter defaultMember: Acts if no member is named.
  func act(as defaultMember: String? = nil, _ body: (Session) async throws -> Void) async throws {
    let identity = try identity(default: defaultMember)
    try await withLedger(self, as: identity) { ledger in
      var session = Session(ledger, as: identity, clock: .system)
      session.news = { await self.news(of: ledger) }
      session.notify = { Terminal.error($0) }
      if Terminal.canAsk { session.ask = Terminal.ask }
      try await body(session)
    }
  }

  /// Asks the routers that were named, or else those in the network's folder.
  func news(of ledger: RemoteLedger) async -> NetworkNews {
    guard routers.isEmpty, let dir else {
      return await RouterWatcher(
        routers, of: ledger.genesis, certificates: caFile.map { [$0] } ?? [], clock: .system
      ).ask()
    }
    return await NetworkFolder(dir).news(of: ledger)
  }

  /// The age of the news from a copy's origin; `nil` for a record of this chain.
  func news(of head: RecordHead, on ledger: RemoteLedger) async throws -> RouterReport.Origin? {
    guard head.hasOrigin else { return nil }
    let chain = head.origin.chain.octets
    var origin = await news(of: ledger).origin(chain, through: head.origin.through.octets)
    if origin.name.isEmpty {
      origin.name = try await ledger.names(ofChains: [chain], Registers())[chain] ?? ""
    }
    return origin
  }

  /// Where transactions are kept until their outcome is known: in the network's folder, or beside
  /// the member's key.
  var outbox: Outbox? {
    if let dir { return Outbox(folder: NetworkFolder(dir).outbox) }
    return key.map { key in
      Outbox(
        folder: URL(filePath: key).deletingLastPathComponent()
          .appending(path: NetworkFolder.outboxName, directoryHint: .isDirectory))
    }
  }

  /// Whether a member was named, by --as or --key.
  var namesMember: Bool { member != nil || key != nil }

  /// The member who acts.
  /// - Parameter role: Without --as, the first member of the network folder with this purpose.
  func identity(default defaultMember: String? = nil) throws -> Identity {
    guard dir != nil || !nodes.isEmpty else { throw Self.noChain }
    let formers = formerKey.map { URL(filePath: $0) }
    if let key {
      return try Identity.open(URL(filePath: key), formers: formers, passphrase: passphraseURL())
    }
    guard let dir else { throw Failure.usage("name the key file of the member with --key FILE") }
    let folder = NetworkFolder(dir)
    guard let member = member ?? defaultMember else {
      throw Failure.usage("name the acting member with --as MEMBER")
    }
    try Self.check(member, in: folder)
    return try folder.identity(of: member, formers: formers, passphrase: try passphraseURL())
  }

  /// Opens another key file with the passphrase that was named.
  func identity(keyFile: URL) throws -> Identity {
    try Identity.open(keyFile, passphrase: try passphraseURL())
  }

  private static var noChain: Failure {
    Failure.usage("name the chain: either --dir DIR, or --node URL --genesis FILE")
  }

  private static func check(_ member: String, in folder: NetworkFolder) throws {
    let members = try folder.readManifest().members
    // One who joined later has a key here, and is not in the manifest.
    let hasKey = FileManager.default.fileExists(atPath: folder.key(of: member).path)
    guard members.contains(member) || hasKey else {
      throw Failure.usage(
        "'\(member)' is not a member with a key in \(folder.keys.path): use one of "
          + "\(members.joined(separator: ", "))")
    }
  }

  private func passphraseURL() throws -> URL {
    if let passphraseFile { return URL(filePath: passphraseFile) }
    guard let dir else {
      throw Failure.usage("name the key's passphrase with --passphrase-file FILE")
    }
    return NetworkFolder(dir).passphrase
  }
}

extension NetworkFolder {
  /// Asks the chain's routers that have their homes here. A home that cannot be read names none.
  func news(of ledger: RemoteLedger) async -> NetworkNews {
    let routers = ((try? ChainHomes(self).routers) ?? []).map(\.configuration)
    return await RouterWatcher(
      routers.map(\.statusURL), of: ledger.genesis,
      protectedHosts: routers.flatMap { $0.protectedHosts ?? [] }, clock: .system
    ).ask()
  }

  /// Opens the chain through the first of its nodes that is ready.
  /// - Parameters:
  ///   - maxAge: Most seconds since the newest block; `nil` for the usual bound.
  ///   - passphrase: Of the members' keys, if it is not the folder's.
  func ledger(maxAge: UInt64? = nil, passphrase: URL? = nil) async throws -> RemoteLedger {
    let (nodes, faults) = try firstNodes()
    if nodes.isEmpty, let fault = faults.first { throw fault }
    let manifest = try readManifest()
    let askers = [manifest.asker].compactMap(\.self) + manifest.members
    return try await NodeAddress.open(
      nodes.map(NodeAddress.init), genesis: genesis, maxAge: maxAge
    ).asked(
      by: Asker(
        nowMs: nowMs,
        opening: askers.map { member in
          { try identity(of: member, passphrase: passphrase ?? self.passphrase) }
        }))
  }
}

/// Where a node answers, and what proves to be it over HTTPS.
struct NodeAddress {
  let url: String
  fileprivate let certificate: String?
  fileprivate var authorities: String?
  fileprivate var protectedHosts: [String] = []

  /// A node anywhere, whose certificate an authority has signed.
  /// - Parameter authorities: A PEM file of those to trust instead of the system's.
  init(_ url: String, authorities: String? = nil) {
    self.authorities = authorities
    self.url = url
    certificate = nil
  }

  /// A node of this machine, whose certificate is in its home.
  init(_ node: LocalNode) {
    url = node.url
    certificate = node.certificate
    protectedHosts = node.protectedHosts
  }

  /// A connection for the node's health and status, which may be asked in the clear.
  func healthConnection(timeout: Duration) throws(ClientFault) -> NodeConnection {
    try NodeConnection(
      url: url, trustRoots: authorities, ownCertificates: certificate.map { [$0] } ?? [],
      protectedHosts: [ProtectedHosts.host(of: url)], timeout: timeout)
  }
}

extension NodeAddress {
  /// Opens a chain through the first of these nodes that is ready; the others are asked when that
  /// one cannot help.
  static func open(
    _ nodes: [NodeAddress], genesis document: URL, maxAge: UInt64? = nil
  ) async throws -> RemoteLedger {
    let genesis = try Genesis(file: document)
    guard let node = nodes.first else { throw Failure.usage("\(document.path): no node is named") }
    let first = try NodeConnection(
      url: node.url, trustRoots: node.authorities, ownCertificates: nodes.compactMap(\.certificate),
      protectedHosts: nodes.flatMap(\.protectedHosts))
    do {
      let others = try nodes.dropFirst().map { try first.sibling(url: $0.url) }
      let ledger = RemoteLedger(
        nodes: [first] + others, genesis: genesis,
        freshness: Freshness(maxAgeSeconds: maxAge ?? Freshness.usualSeconds))
      if !others.isEmpty { await ledger.chooseReadyNode() }
      return ledger.forOneJob(by: .system)
    } catch {
      await first.close()
      throw error
    }
  }
}

extension Freshness {
  /// Three of the slowest heartbeats that a chain may have.
  static let usualSeconds: UInt64 = 300

  init(maxAgeSeconds: UInt64) {
    let (maxAgeMs, overflow) = maxAgeSeconds.multipliedReportingOverflow(by: 1_000)
    self.init(maxAgeMs: overflow ? .max : maxAgeMs, nowMs: nowMs)
  }
}

extension Genesis {
  /// Reads a genesis document.
  init(file: URL) throws {
    let document = try Files.read(file, atMost: Limits.genesisBytes)
    do { try self.init(document: document) } catch {
      throw Failure.refused("\(file.path): \(error)")
    }
  }
}

extension NetworkFolder {
  /// A member with the key files that it has here, former ones included.
  func identity(of member: String, formers: [URL] = [], passphrase: URL) throws -> Identity {
    try Identity.open(key(of: member), formers: formers, passphrase: passphrase)
  }
}

/// Runs the body of a command with the connection closed afterwards and errors given exit codes.
func withLedger(
  _ options: ConnectionOptions, as opened: Identity? = nil,
  _ body: (RemoteLedger) async throws -> Void
) async throws {
  var ledger: RemoteLedger
  do { ledger = try await options.ledger(as: opened) } catch { throw Failure(error) }
  ledger.submitting = Submission(outbox: options.outbox, ledger: ledger).run
  // Services and long imports leave a node that hangs. Other commands end before the first probe.
  let watch = Task { [ledger] in
    guard ledger.urls.count > 1, (try? await Task.sleep(for: .seconds(2))) != nil else { return }
    await NodeWatch(ledger).run()
  }
  defer { watch.cancel() }
  do {
    try await body(ledger)
  } catch {
    await ledger.connection.close()
    throw Failure(error)
  }
  await ledger.connection.close()
}

extension ArgumentHelp {
  /// Only `yilian help connecting` shows it.
  fileprivate static func connecting(help: String) -> ArgumentHelp {
    ArgumentHelp(help, visibility: .hidden)
  }
}
