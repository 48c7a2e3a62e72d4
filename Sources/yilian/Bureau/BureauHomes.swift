internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

/// Writes the homes of a bureau's routers and desks. Each holds all that its service needs, under a
/// passphrase of its own. A home's settings come last, and a home that has them stays as it is.
struct BureauHomes {
  static let deskName: String = "desk"

  let bureau: BureauFile
  let folder: NetworkFolder

  /// - Parameter hub: The channel to the hub and the hub's routers; `nil` for a bank.
  /// - Returns: The new homes.
  @discardableResult
  func write(hub: (channel: String, routers: [ChainCard.Router])?) throws -> [URL] {
    let members = bureau.profile.participants(of: bureau, over: hub?.channel).members
    var written: [URL] = []
    // The second machine has its homes from the first, and has moved them away from there.
    for slot in bureau.slots.reversed() {
      let own = slot.folder(in: folder)
      guard Self.has(NodeConfiguration.fileName, in: own.home(of: slot.node)) else { continue }
      let (router, desk) = (own.home(of: slot.routerHome), own.home(of: Self.deskName))
      if let hub, !Self.has(RouterConfiguration.fileName, in: router) {
        try writeRouter(slot, at: router, hub.channel, hub.routers)
        written.append(router)
      }
      let hasDesk = slot.number == 0 || slot.isStandby && bureau.postgresql != nil
      if hasDesk, !Self.has(DeskConfiguration.fileName, in: desk) {
        try writeDesk(slot, at: desk, members)
        written.append(desk)
      }
    }
    return written
  }

  private func writeRouter(
    _ slot: BureauFile.Slot, at home: URL, _ channel: String, _ peers: [ChainCard.Router]
  ) throws {
    try fill(home, withKeysOf: [slot.carrier, Profile.speaker])
    var configuration = RouterConfiguration(
      name: slot.router, chain: try folder.readManifest().name, genesis: "genesis.json",
      nodes: nodes(from: slot), member: slot.carrier, memberKey: "keys/\(slot.carrier).key",
      passphrase: "passphrase", mechanism: ChainsManifest.mechanism, linkHost: slot.host.address,
      linkPort: slot.routerLinkPort, statusPort: slot.routerPort, channels: [channel],
      peers: peers.map(\.peer),
      shares: [
        RouterConfiguration.Shares(
          channel: channel, member: Profile.speaker, memberKey: "keys/\(Profile.speaker).key")
      ])
    configuration.nodeCertificates = certificates
    try configuration.write(home: home)
  }

  private func writeDesk(_ slot: BureauFile.Slot, at home: URL, _ members: [Participants.Member])
    throws
  {
    let posts = members.filter { $0.desk != nil }
    try fill(home, withKeysOf: ([members[0]] + posts).map(\.id))
    var shared = DeskConfiguration(
      genesis: "genesis.json", key: "", passphrase: "passphrase", nodes: nodes(from: slot),
      port: slot.deskPort)
    (shared.nodeCertificates, shared.postgresql) = (certificates, bureau.postgresql)
    // A router tells its status only on its own machine.
    shared.routers = bureau.slots.filter { $0.isStandby == slot.isStandby }.map {
      "http://127.0.0.1:\($0.routerPort)"
    }
    shared.provider = try bureau.provider.map { try copyFiles(of: $0, to: home) }
    let node = slot.folder(in: folder).home(of: slot.node)
    if slot.hasTLS {
      (shared.host, shared.tlsCertificate, shared.tlsKey) = (slot.apiHost, "tls.pem", "tls.key")
      for name in ["tls.pem", "tls.key"] { try copy(node.appending(path: name), to: home) }
    }
    if bureau.backup != nil {
      try bureau.planBackups(
        of: home, key: Files.read(node.appending(path: BureauPart.backupKeyName)))
    }
    let desk = DeskCreation(
      home: home, member: members[0], posts: posts, shared: shared, isSelfContained: true)
    // A standby finds the operators in the database.
    if !slot.isStandby { try desk.addOperators(needsStaff: false) }
    try desk.writeSettings()
  }

  /// The slot's own node first.
  private func nodes(from slot: BureauFile.Slot) -> [String] {
    ([slot] + bureau.slots.filter { $0.number != slot.number }).map(\.nodeURL)
  }

  private var certificates: [String]? { bureau.authority.map { _ in [BureauPart.authorityName] } }

  private func fill(_ home: URL, withKeysOf members: [String]) throws {
    let passphrase = try SecretBytes(newPassphraseFile: NetworkFolder(home.path).passphrase.path)
    for file in [folder.genesis] + (certificates ?? []).map({ folder.url.appending(path: $0) }) {
      try copy(file, to: home)
    }
    for member in members {
      let keys = try KeyFile(opening: folder.key(of: member), passphrase: folder.passphrase)
      try Files.replace(
        key: keys.encoded(passphrase: passphrase, strength: .unguessable),
        at: home.appending(path: "keys/\(member).key"))
    }
  }

  private func copyFiles(of access: ProviderAccess, to home: URL) throws -> ProviderAccess {
    var access = access
    for (number, path) in ProviderAccess.paths.enumerated() {
      guard let file = access[keyPath: path].map({ URL(filePath: $0) }) else { continue }
      let name = "provider-\(number)-\(file.lastPathComponent)"
      try Files.replace(key: Files.read(file), at: home.appending(path: name))
      access[keyPath: path] = name
    }
    return access
  }

  private func copy(_ file: URL, to home: URL) throws {
    try Files.replace(key: Files.read(file), at: home.appending(path: file.lastPathComponent))
  }

  private static func has(_ name: String, in home: URL) -> Bool {
    FileManager.default.fileExists(atPath: home.appending(path: name).path)
  }
}

extension ChainCard.Router {
  var peer: RouterConfiguration.Peer {
    RouterConfiguration.Peer(name: name, host: host, port: port)
  }
}
