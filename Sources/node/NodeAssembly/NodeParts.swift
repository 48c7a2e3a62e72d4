internal import Backup
internal import BucketArchives
internal import Buckets
internal import BuiltinContracts
internal import Cryptography
internal import Execution
internal import Foundation
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Logging
internal import NetworkLayout
internal import NodeCore
internal import RocksStorage
internal import Storage
internal import Transport

/// What a node's home holds, opened and checked.
struct NodeParts {
  let configuration: NodeConfiguration
  let genesis: Genesis
  let executor: BlockExecutor
  let store: RocksStore
  let bucket: Bucket?
  let archive: ArchiveFolder?
  let ledger: Ledger
  let key: PrivateKey
  /// Whom to dial, with the keys that the operator names.
  let peers: [PeerAddress]
  private let home: URL

  init(home: URL, logger: Logger) throws(NodeFault) {
    self.home = home
    (configuration, genesis, key, peers) = try Self.read(home)
    // Chains of other suites check SM2 signatures too, in the proofs of their channels.
    let verification: SM2Verification = configuration.sm2Tables == false ? .openSSL : .tables
    verification.adopt()
    executor = BlockExecutor(for: genesis)
    let (api, links) = Self.addresses(configuration)
    let operators = Self.operatorAddress(configuration).map { [$0] } ?? []
    if let (at, reason) = ListeningAddress.obstacle([api, links] + operators) {
      throw [NodeFault.api(reason), .links(reason), .operators(reason)][at]
    }
    try Self.checkFormat(configuration, home: home)
    bucket = try Self.bucket(configuration, home: home)
    do {
      store = try RocksStore(
        path: Self.file(configuration.data, in: home).path, tables: Tables.all, options: .ledger)
    } catch {
      throw .ledger(.storage(error))
    }
    Self.logTornTails(of: store, to: logger)
    try Self.loadFirstState(
      into: store, genesis: genesis, beside: Self.file(configuration.genesis, in: home), logger)
    let neverVoted = NeverVoted(home: home)
    do throws(LedgerFault) {
      let whole: any KeyValueStore
      (whole, archive) = try Self.archiving(
        store, configuration, bucket: bucket, genesis: genesis, home: home)
      if let archive { Self.logTornTails(of: archive.folder, to: logger) }
      ledger = try Ledger(
        store: whole,
        genesis: genesis, genesisState: BlockExecutor.genesisState(genesis), opensDamaged: true,
        suite: genesis.suite, options: IndexOptions(logger: logger))
      // Put there by hand, the file is an operator's word.
      try ledger.keepVotes(
        of: key.publicKey.encoded, isNew: neverVoted.isPresent,
        watermark: try Self.newestVote(home))
    } catch .noArchive {
      throw .archive(folder: configuration.archive?.folder ?? "")
    } catch {
      throw .ledger(error)
    }
    do { try neverVoted.useUp() } catch { throw .layout(error) }
  }

  /// Reads and checks the files of a home, and changes none.
  static func read(
    _ home: URL
  ) throws(NodeFault) -> (NodeConfiguration, genesis: Genesis, PrivateKey, [PeerAddress]) {
    do {
      let configuration = try NodeConfiguration(home: home)
      let genesis = try genesis(try Files.read(file(configuration.genesis, in: home)))
      return (
        configuration, genesis, try key(configuration, home: home, suite: genesis.suite),
        try peers(configuration, home: home, suite: genesis.suite)
      )
    } catch let fault as LayoutFault {
      throw .layout(fault)
    } catch let fault as NodeFault {
      throw fault
    } catch {
      throw .key(path: home.path, reason: "\(error)")
    }
  }

  /// Refuses a data directory of another format, and changes nothing in it.
  /// - Returns: Whether the next start will migrate it.
  @discardableResult
  static func checkFormat(_ configuration: NodeConfiguration, home: URL) throws(NodeFault) -> Bool {
    let data = file(configuration.data, in: home).path
    do throws(LedgerFault) {
      return try StoreFormat.check(tables: RocksStore.tableNames(at: data)) {
        try RocksStore(reading: data, tables: $0)
      }
    } catch {
      throw .ledger(error)
    }
  }

  private static func loadFirstState(
    into store: RocksStore, genesis: Genesis, beside document: URL, _ logger: Logger
  ) throws(NodeFault) {
    let file = FirstStateFile(besideGenesis: document)
    do {
      try file.load(into: store, genesis: genesis, options: IndexOptions(logger: logger)) {
        logger.notice("loading the first state", metadata: ["percent": "\($0)"])
      }
    } catch let fault as LedgerFault {
      throw .ledger(fault)
    } catch {
      throw .layout(error as? LayoutFault ?? .unreadable(path: file.url.path, reason: "\(error)"))
    }
  }

  private static func logTornTails(of store: RocksStore, to logger: Logger) {
    for tail in store.tornTails {
      logger.warning("\(TornTail.notice)", metadata: ["kept in": "\(tail.copy)"])
    }
  }

  /// The bucket of the node's archive, if it has one. Nothing is sent to it.
  static func bucket(_ configuration: NodeConfiguration, home: URL) throws(NodeFault) -> Bucket? {
    guard let path = configuration.archive?.bucket else { return nil }
    do { return try Bucket(file: file(path, in: home)) } catch { throw .layout(error) }
  }

  /// The store with its archive, if the node has one.
  private static func archiving(
    _ store: RocksStore, _ configuration: NodeConfiguration, bucket: Bucket?, genesis: Genesis,
    home: URL
  ) throws(LedgerFault) -> (any KeyValueStore, ArchiveFolder?) {
    guard let archive = configuration.archive else { return (store, nil) }
    let folder = file(archive.folder, in: home).path
    let part: ArchivedPart?
    do { part = try ArchivedPart.noted(in: store) } catch { throw .storage(error) }
    do throws(StorageFault) {
      if part == nil || RocksStore.isPresent(at: folder) {
        let old = try ArchiveFolder(path: folder, bucket: bucket, genesis: genesis)
        return (try ArchivingStore(recent: store, archive: old.store), old)
      }
    } catch {
      guard case .corrupt(let reason) = error else { throw .storage(error) }
      throw .storage(
        .cannotOpen(
          path: folder,
          reason: "the archive is damaged (\(reason)): keep the data directory, and take archive "
            + "out of node.json; other nodes then serve the old content"))
    }
    // Its device is not mounted: a new archive would begin in the mount point.
    throw .noArchive
  }

  /// The watermark of this node's votes, beside its key: outside the data directory, which may be
  /// emptied, cut or put back.
  private static func newestVote(_ home: URL) throws(LedgerFault) -> WatermarkFile {
    do {
      return try WatermarkFile(
        path: home.appending(path: "newest-vote").path,
        words: """
          The number of this node's newest vote, and when this file was made. By it the node \
          notices that its data is older than that vote, or that this home is a copy. Then it \
          does not vote before it is safe.
          """)
    } catch {
      throw .storage(error)
    }
  }

  /// Where the node listens for clients and for other nodes.
  static func addresses(
    _ configuration: NodeConfiguration
  ) -> (api: ListeningAddress, links: ListeningAddress) {
    (
      ListeningAddress(host: configuration.servedHost, port: configuration.apiPort),
      ListeningAddress(host: configuration.linkHost, port: configuration.linkPort)
    )
  }

  /// Where the node listens for operators, if it does.
  static func operatorAddress(_ configuration: NodeConfiguration) -> ListeningAddress? {
    configuration.operatorPort.map {
      ListeningAddress(host: configuration.operatorHost ?? "127.0.0.1", port: $0)
    }
  }

  var dataFolder: URL { Self.file(configuration.data, in: home) }
  var genesisFile: URL { Self.file(configuration.genesis, in: home) }

  /// How peers know this node.
  var id: PeerID { PeerID(key: key.publicKey.encoded) }

  /// Whether this node votes in the epoch of the next block.
  var isValidator: Bool {
    ledger.epoch.validators.validators.contains { $0.publicKey.encoded == id.key }
  }

  func linkConfiguration(dialling peers: [PeerAddress]) -> LinkConfiguration {
    LinkConfiguration(
      chain: genesis.chainID, suite: genesis.suite.id, host: configuration.linkHost,
      port: configuration.linkPort,
      peers: peers,
      rule: { kind in
        guard let kind = PeerMessage.Kind(rawValue: kind) else {
          return MessageRule(.bulk, byteCountMax: 0)
        }
        return MessageRule(
          kind.isUrgent ? .urgent : .bulk, byteCountMax: kind.byteLimit, skipsCopies: true)
      })
  }

  /// - Parameter connections: Those for which the process may open files.
  func apiConfiguration(connections: Int) -> APIConfiguration {
    var api = APIConfiguration(
      host: configuration.servedHost, port: configuration.apiPort,
      hostNames: configuration.hostNames ?? [])
    api.proxies = configuration.proxies ?? []
    api.limits.connections = connections
    api.limits.eventStreams = configuration.eventStreams ?? api.limits.eventStreams
    api.tls = Self.tlsFiles(configuration, home: home)
    api.servesMetrics = configuration.operatorPort == nil
    return api
  }

  /// The operators' listener, if there is one: its few connections are among the files kept.
  var operatorConfiguration: APIConfiguration? {
    Self.operatorAddress(configuration).map { address in
      var listener = APIConfiguration(
        host: address.host, port: address.port, hostNames: configuration.hostNames ?? [])
      listener.proxies = configuration.proxies ?? []
      listener.limits.connections = 32
      return listener
    }
  }

  static func tlsFiles(
    _ configuration: NodeConfiguration, home: URL
  ) -> APIConfiguration.TLSFiles? {
    guard let chain = configuration.tlsCertificate, let key = configuration.tlsKey else {
      return nil
    }
    return APIConfiguration.TLSFiles(
      certificateChain: file(chain, in: home).path, privateKey: file(key, in: home).path)
  }

  private static func genesis(_ document: [UInt8]) throws(NodeFault) -> Genesis {
    do { return try Genesis(document: document) } catch { throw .genesis(error) }
  }

  private static func key(
    _ configuration: NodeConfiguration, home: URL, suite: any CryptoSuite
  ) throws -> PrivateKey {
    let path = file(configuration.key, in: home)
    let passphraseFile = file(configuration.passphrase, in: home)
    let text = String(decoding: try Files.read(path), as: UTF8.self)
    let passphrase = try Files.passphrase(in: passphraseFile)
    let keys: KeyFile
    do throws(CryptographyFault) {
      keys = try KeyFile.decode(text, passphrase: SecretBytes(copying: passphrase))
    } catch {
      let reason =
        switch error {
        case .wrongPassphrase:
          "the passphrase in \(passphraseFile.path) does not open it: put the right one there"
        case .malformedKeyFile(let reason):
          "\(reason): restore the file that 'yilian key create' made"
        default: "\(error)"
        }
      throw NodeFault.key(path: path.path, reason: reason)
    }
    guard keys.identity.suite == suite.id else {
      throw NodeFault.key(
        path: path.path,
        reason: "it is of suite \(keys.identity.suite.name), the chain's is \(suite.id.name): make "
          + "one with 'yilian key create --suite \(suite.id.name)'")
    }
    return keys.signing
  }

  static func peers(
    _ configuration: NodeConfiguration, home: URL, suite: any CryptoSuite
  ) throws(LayoutFault) -> [PeerAddress] {
    var peers: [PeerAddress] = []
    for peer in configuration.peers {
      var address = PeerAddress(name: peer.name, host: peer.host, port: peer.port)
      if let text = peer.key {
        guard let bytes = [UInt8](hex: text),
          let key = try? suite.publicKey(bytes, use: .signing)
        else {
          throw .malformed(
            path: home.appending(path: NodeConfiguration.fileName).path,
            reason: "the key of peer \(peer.name) is not a public key of suite \(suite.id.name): "
              + "'yilian governance nodes' shows it")
        }
        address.key = PeerKey(key.encoded)
      }
      peers.append(address)
    }
    return peers
  }

  private static func file(_ path: String, in home: URL) -> URL {
    path.hasPrefix("/") ? URL(filePath: path) : home.appending(path: path).standardizedFileURL
  }
}
