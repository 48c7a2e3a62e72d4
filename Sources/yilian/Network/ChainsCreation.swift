internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Makes the folder of several new chains and their routers, with fresh keys.
struct ChainsCreation {
  let folder: ChainsFolder
  let manifest: ChainsManifest
  let basePort: Int
  /// The version of the chains for which the manifest names none.
  let rulesVersion: UInt64?

  func create() throws {
    let networks = try networks()
    let mechanisms = try manifest.routers.map { router in
      guard let suiteID = SuiteID(name: router.mechanismOrDefault) else {
        throw Failure.usage(
          "mechanism of router \(router.name) is '\(router.mechanismOrDefault)': "
            + "use sm, intl or nist")
      }
      return suiteID
    }
    for network in networks { try network.checked() }
    for router in manifest.routers {
      for gateway in router.gateways ?? [] { _ = try systemKey(gateway, of: router) }
    }
    try NetworkCreation.whole(folder.url) {
      for network in networks { try network.create() }
      if let name = manifest.standInProvider {
        try manifest.standIn(in: folder)?.create(name: name, port: standInPort)
      }
      for (router, mechanism) in zip(manifest.routers, mechanisms) {
        try create(router, mechanism)
      }
      try ManifestLinks(manifest, in: folder).check(folder)
      // Last: with it the folder is whole.
      try folder.write(manifestInFolder)
    }
    for network in networks { network.showNote() }
  }

  /// One after the other, each on the ports after those of the chain before.
  private func networks() throws -> [NetworkCreation] {
    var (port, deskPort) = (basePort, basePort + DeskProcess.portOffset)
    return try manifest.chains.map { chain in
      defer { (port, deskPort) = (port + chain.nodeCount, deskPort + (chain.desks?.count ?? 0)) }
      let participants = chain.participants ?? Participants(organisations: [], members: [])
      return NetworkCreation(
        folder: folder.chain(chain.name), name: chain.name, suite: chain.suite, nodes: chain.nodes,
        observers: chain.observers ?? 0, basePort: port, participants: participants,
        rules: try StartingRules(
          version: chain.rulesVersion ?? rulesVersion, participants: [participants]),
        desks: chain.desks ?? [], deskPort: deskPort,
        provider: manifest.standInProvider.map { _ in
          ProviderAccess(url: StandInHome.address(port: standInPort))
        },
        routers: manifest.routers.filter { $0.chain == chain.name }.map {
          "http://127.0.0.1:\(statusPort(of: $0))"
        },
        called: { $0 == "base-port" ? "--\($0)" : "\($0) of chain \(chain.name)" })
    }
  }

  private func create(_ router: ChainsManifest.Router, _ mechanism: SuiteID) throws {
    let home = folder.home(ofRouter: router.name)
    let chain = folder.chain(router.chain)
    let inHome = "../../\(router.chain)"
    var configuration = RouterConfiguration(
      name: router.name, chain: router.chain,
      genesis: "\(inHome)/\(chain.genesis.lastPathComponent)",
      nodes: try chain.readManifest().nodes.map { "\(inHome)/\($0.home)" }, member: router.member,
      memberKey: "\(inHome)/keys/\(chain.key(of: router.member).lastPathComponent)",
      passphrase: "\(inHome)/\(chain.passphrase.lastPathComponent)",
      mechanism: router.mechanismOrDefault, linkPort: linkPort(of: router),
      statusPort: statusPort(of: router), channels: manifest.channels(of: router).map(\.id),
      peers: manifest.peers(of: router).map {
        RouterConfiguration.Peer(name: $0.name, host: "127.0.0.1", port: linkPort(of: $0))
      },
      shares: router.shares?.map {
        var shares = RouterConfiguration.Shares(
          channel: $0.channel, member: $0.member,
          memberKey: "\(inHome)/keys/\(chain.key(of: $0.member).lastPathComponent)")
        shares.subscription = $0.subscription
        return shares
      })
    for gateway in router.gateways ?? [] {
      guard let keys = try systemKey(gateway, of: router) else { continue }
      try Files.write(
        keys, to: home.appending(path: ChainsFolder.systemKey(on: gateway.channel)), isSecret: true)
    }
    configuration.gateways = router.gateways.map { gateways in
      gateways.compactMap { gateway in
        guard
          let member = manifest.channels.first(where: { $0.id == gateway.channel })?.gateway
        else { return nil }
        var served = RouterConfiguration.Gateway(
          channel: gateway.channel, member: member,
          memberKey: "\(inHome)/keys/\(chain.key(of: member).lastPathComponent)",
          url: gateway.url, systemKey: ChainsFolder.systemKey(on: gateway.channel),
          trustRoots: gateway.trustRoots)
        if let access = gateway.foreign { (served.systemKey, served.foreign) = (nil, access) }
        return served
      }
    }
    let passphrase = try Files.read(chain.passphrase).filter { $0 != 0x0a }
    // The chain's creation has just drawn that passphrase.
    let keys = KeyMaker(
      suiteID: mechanism, passphrase: SecretBytes(copying: passphrase), strength: .unguessable)
    _ = try keys.pair(router.name, to: home.appending(path: configuration.key))
    try configuration.write(home: home)
  }

  /// The key file of a system, of which the router's home gets a copy: the folder can be moved.
  private func systemKey(
    _ gateway: ChainsManifest.Gateway, of router: ChainsManifest.Router
  ) throws -> [UInt8]? {
    guard let path = gateway.systemKey else { return nil }
    let bytes = try Files.read(URL(filePath: path))
    do throws(CryptographyFault) {
      _ = try PublicIdentity(text: String(decoding: bytes, as: UTF8.self))
    } catch {
      throw Failure.usage(
        "systemKey of router \(router.name), \(path), is not a key file: \(error)")
    }
    return bytes
  }

  /// The manifest with the copies of key files, relative to the folder.
  private var manifestInFolder: ChainsManifest {
    var inFolder = manifest
    inFolder.routers = manifest.routers.map { router in
      var router = router
      let home = "\(ChainsFolder.routersName)/\(router.name)"
      router.gateways = router.gateways?.map { gateway in
        guard gateway.systemKey != nil else { return gateway }
        var gateway = gateway
        gateway.systemKey = "\(home)/\(ChainsFolder.systemKey(on: gateway.channel))"
        return gateway
      }
      return router
    }
    return inFolder
  }

  /// The stand-in provider comes after all routers.
  private var standInPort: Int {
    basePort + manifest.chains.reduce(0) { $0 + $1.nodeCount } + manifest.routers.count
  }

  /// Routers come after all nodes, as they stand in the manifest.
  private func port(of router: ChainsManifest.Router) -> Int {
    let place = manifest.routers.firstIndex(of: router) ?? 0
    return basePort + manifest.chains.reduce(0) { $0 + $1.nodeCount } + place
  }

  private func statusPort(of router: ChainsManifest.Router) -> Int {
    router.statusPort ?? port(of: router)
  }

  private func linkPort(of router: ChainsManifest.Router) -> Int {
    router.linkPort ?? port(of: router) + NetworkCreation.linkPortOffset
  }
}
