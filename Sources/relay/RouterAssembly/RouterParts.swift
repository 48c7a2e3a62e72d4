internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
public import Listening
public import NetworkLayout
internal import RouterCore
internal import Transport

/// Why a router does not start.
public enum RouterHomeFault: Error, Sendable, CustomStringConvertible {
  case layout(LayoutFault)
  /// The system lets this process open too few files.
  case files(OpenFilesFault)
  case genesis(path: String, reason: String)
  case key(path: String, reason: String)
  case node(url: String, reason: String)
  case links(String)
  case system(channel: String, reason: String)

  public var description: String {
    switch self {
    case .layout(let fault): "\(fault)"
    case .files(let fault): "\(fault)"
    case .genesis(let path, let reason): "\(path) is not a usable genesis document: \(reason)"
    case .key(let path, let reason): "cannot open the key file \(path): \(reason)"
    case .node(let url, let reason): "\(url) is not the address of a node: \(reason)"
    case .system(let channel, let reason): "the system of gateway \(channel): \(reason)"
    case .links(let reason): "links to other routers cannot be served: \(reason)"
    }
  }
}

/// What a router's home holds, opened and checked.
struct RouterParts {
  let configuration: RouterConfiguration
  let genesis: Genesis
  let ledger: RemoteLedger
  let nodes: [NodeConnection]
  let identity: Identity
  let signing: PrivateKey
  let keys: RouterKeys
  /// Members who share what is asked for, by channel.
  let sharers: [String: Identity]

  init(home: URL) throws(RouterHomeFault) {
    do {
      configuration = try RouterConfiguration(home: home)
    } catch {
      throw .layout(error)
    }
    let genesisFile = Self.file(configuration.genesis, in: home)
    let document: [UInt8]
    do throws(LayoutFault) {
      document = try Files.read(genesisFile)
    } catch {
      throw .layout(error)
    }
    let secret = try Self.passphrase(configuration, in: home)
    do {
      genesis = try Genesis(document: document)
    } catch {
      throw .genesis(path: genesisFile.path, reason: "\(error)")
    }
    guard let mechanism = SuiteID(name: configuration.mechanism) else {
      throw .layout(
        .malformed(
          path: home.appending(path: RouterConfiguration.fileName).path,
          reason: "mechanism is \(configuration.mechanism): use sm, intl or nist"))
    }
    identity = try Self.identity(
      configuration.member, configuration.memberKey,
      formers: ("formerMemberKeys", configuration.formerMemberKeys), in: home, secret, genesis)
    let own = try Self.keys(configuration.key, in: home, secret, mechanism)
    signing = own.signing
    keys = RouterKeys(
      name: configuration.name, suite: mechanism.suite, signing: own.signing,
      sealing: own.sealing)
    var sharers: [String: Identity] = [:]
    for shares in configuration.shares ?? [] {
      sharers[shares.channel] = try Self.identity(
        shares.member, shares.memberKey, formers: ("formerKeys", shares.formerKeys), in: home,
        secret, genesis)
    }
    self.sharers = sharers
    let urls: [String]
    do throws(LayoutFault) {
      try configuration.checkAddresses(home: home)
      urls = try configuration.nodeURLs(home: home)
    } catch {
      throw .layout(error)
    }
    let certificates = (configuration.nodeCertificates ?? []).map { Self.file($0, in: home).path }
    var nodes: [NodeConnection] = []
    for url in urls {
      do throws(ClientFault) {
        // `checkAddresses` has judged the hosts.
        let judged = [ProtectedHosts.host(of: url)]
        nodes.append(
          try NodeConnection(url: url, ownCertificates: certificates, protectedHosts: judged))
      } catch {
        throw .node(url: url, reason: "\(error)")
      }
    }
    ledger = RemoteLedger(nodes: nodes, genesis: genesis)
    self.nodes = nodes
  }

  /// A member with all its keys.
  /// - Parameter formers: The field of `router.json` that names former keys, and its paths.
  static func identity(
    _ member: String, _ path: String, formers: (field: String, paths: [String]?), in home: URL,
    _ passphrase: SecretBytes, _ genesis: Genesis
  ) throws(RouterHomeFault) -> Identity {
    let suite = genesis.suite.id
    let current = try keys(path, of: member, in: home, passphrase, suite)
    var named: [KeyFile] = []
    for path in formers.paths ?? [] {
      named.append(try keys(path, of: member, in: home, passphrase, suite, as: formers.field))
    }
    return Identity(current, at: file(path, in: home), formers: named, passphrase: passphrase)
  }

  var linkConfiguration: LinkConfiguration {
    LinkConfiguration(
      // All routers of one mechanism are one network: the terms of channels say who may link.
      chain: keys.suite.hash(Array("yilian routers 1".utf8).span), suite: keys.suite.id,
      host: configuration.linkHost, port: configuration.linkPort,
      peers: configuration.peers.map { PeerAddress(name: $0.name, host: $0.host, port: $0.port) },
      rule: { kind in
        RouterMessage.Kind(rawValue: kind)?.rule ?? MessageRule(.bulk, byteCountMax: 0)
      })
  }

  /// What opens the home's key files.
  static func passphrase(
    _ configuration: RouterConfiguration, in home: URL
  ) throws(RouterHomeFault) -> SecretBytes {
    do throws(LayoutFault) {
      return SecretBytes(
        copying: try Files.passphrase(in: Self.file(configuration.passphrase, in: home)))
    } catch {
      throw .layout(error)
    }
  }

  /// The key file of a member of the chain.
  /// - Parameter field: Of `router.json`, which names it.
  static func keys(
    _ path: String, of member: String, in home: URL, _ passphrase: SecretBytes, _ suite: SuiteID,
    as field: String = "memberKey"
  ) throws(RouterHomeFault) -> KeyFile {
    let keys = try keys(path, in: home, passphrase, suite)
    guard keys.identity.name == member else {
      throw .key(
        path: path,
        reason: "\(field): it is \(keys.identity.name)'s: name the key file of \(member)")
    }
    return keys
  }

  static func keys(
    _ path: String, in home: URL, _ passphrase: SecretBytes, _ suite: SuiteID
  ) throws(RouterHomeFault) -> KeyFile {
    let file = file(path, in: home)
    let text: String
    do throws(LayoutFault) {
      text = String(decoding: try Files.read(file), as: UTF8.self)
    } catch {
      throw .layout(error)
    }
    let keys: KeyFile
    do throws(CryptographyFault) {
      keys = try KeyFile.decode(text, passphrase: passphrase)
    } catch {
      throw .key(path: file.path, reason: "\(error)")
    }
    guard keys.identity.suite == suite else {
      throw .key(
        path: file.path,
        reason:
          "it is of suite \(keys.identity.suite.name), \(suite.name) is needed: "
          + "make one with 'yilian key create --suite \(suite.name)'")
    }
    return keys
  }

  static func file(_ path: String, in home: URL) -> URL {
    path.hasPrefix("/") ? URL(filePath: path) : home.appending(path: path).standardizedFileURL
  }
}
