internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Makes an organisation's keys and nodes from its `bureau.json`, and the public part of them.
struct BureauPart {
  static let authorityName: String = "authority.pem"
  static let backupKeyName: String = "backup.key"

  let bureau: BureauFile
  let folder: NetworkFolder
  let suite: SuiteID
  let rulesVersion: UInt64?

  /// Does nothing twice: a folder that has its part gives that again.
  func create() throws -> ChainPart {
    let (kept, begun) = (
      folder.url.appending(path: "own.part"), folder.url.appending(path: "own.unfinished")
    )
    let files = FileManager.default
    if files.fileExists(atPath: kept.path) {
      guard try folder.bureau().encoded == bureau.encoded else {
        throw Failure.usage(
          "\(folder.url.path) was made from another bureau.json. Correct postgresql or provider "
            + "in its copy there; for other fields move the folder's files away, and make a new "
            + "part")
      }
      return try ChainPart(file: kept.path)
    }
    try checkFiles()
    if files.fileExists(atPath: begun.path) { try removeInterrupted(markedBy: begun) }
    try NetworkCreation.whole(folder.url) {
      try Files.write([], to: begun)
      try Files.encode(try createFiles(), to: kept)
      try files.removeItem(at: begun)
    }
    return try ChainPart(file: kept.path)
  }

  /// Nobody has seen the keys of a run that was interrupted. Other files are the operator's.
  private func removeInterrupted(markedBy mark: URL) throws {
    let files = FileManager.default
    let made =
      [folder.keys, folder.passphrase, folder.manifest].map(\.lastPathComponent)
      + [BureauFile.fileName, Self.authorityName, BureauFile.Slot.standbyName]
      + bureau.slots.flatMap { [$0.node, $0.routerHome] }
    let names = try files.contentsOfDirectory(atPath: folder.url.path).sorted()
      .filter { !["lost+found", mark.lastPathComponent].contains($0) }
    if let other = names.first(where: { !made.contains($0) }) {
      throw Failure.usage("\(folder.url.path) has \(other): move it away, and repeat this command")
    }
    for name in names { try files.removeItem(at: folder.url.appending(path: name)) }
    try files.removeItem(at: mark)
  }

  private func checkFiles() throws {
    let certificates = bureau.hosts.map(\.certificate) + [bureau.authority]
    let wanted =
      certificates.map { ($0, "CERTIFICATE") } + bureau.hosts.map { ($0.key, "PRIVATE KEY") }
    for case (let path?, let word) in wanted
    where !String(decoding: try Files.read(URL(filePath: path)), as: UTF8.self).contains(
      word + "--")
    {
      throw Failure.usage("\(path) has no \(word) in PEM: name another file in bureau.json")
    }
    for case let path? in ProviderAccess.paths.map({ bureau.provider?[keyPath: $0] }) {
      _ = try Files.read(URL(filePath: path))
    }
    for case let path? in [bureau.backup, bureau.safe]
    where (try? FileManager.default.contentsOfDirectory(atPath: path)) == nil {
      throw Failure.usage("the folder \(path) of bureau.json is missing: mount or create it")
    }
  }

  private func createFiles() throws -> ChainPart {
    let participants = bureau.profile.participants(of: bureau)
    let rules = try StartingRules(version: rulesVersion, participants: [participants])
    let maker = try KeyMaker(suite, newPassphraseIn: folder.passphrase)
    let indexKey = SecretBytes(randomByteCount: 32)
    var keys: [String: ChainPart.Keys] = [:]
    for member in participants.members {
      let record = try maker.member(member, indexKey: indexKey, file: folder.key(of: member.id))
      var own = ChainPart.Keys(
        signing: record.signingKey.octets.hex, sealing: record.sealingKey.octets.hex)
      own.indexKey = member.indexKey ? record.wrappedIndexKey.octets.hex : nil
      keys[member.id] = own
    }
    let backupKey = try backupKey()
    let nodes = try bureau.slots.map { try createNode($0, backupKey: backupKey) }
    for slot in bureau.slots { try describeFolder(of: slot, participants) }
    return try ChainPart(
      suite: suite.name, timeMs: nowMs(), participants: participants, keys: keys,
      nodes: nodes.map(\.node),
      routers: bureau.profile == .province ? bureau.slots.map(createRouterKey) : [],
      rules: rules, signedWith: nodes[0].key)
  }

  private func createNode(_ slot: BureauFile.Slot, backupKey: [UInt8]?) throws
    -> (node: ChainPart.Node, key: PrivateKey)
  {
    let home = slot.folder(in: folder).home(of: slot.node)
    var configuration = NodeConfiguration(
      name: slot.node, apiHost: slot.apiHost, apiPort: slot.apiPort, linkHost: slot.host.address,
      linkPort: slot.linkPort)
    (configuration.genesis, configuration.passphrase) = ("genesis.json", "passphrase")
    configuration.operatorPort = slot.operatorPort
    let key = try KeyMaker(suite, newPassphraseIn: home.appending(path: configuration.passphrase))
      .pair(slot.node, to: home.appending(path: configuration.key)).signing
    if let certificate = slot.host.certificate, let key = slot.host.key,
      let authority = bureau.authority
    {
      // Commands with --dir trust this file.
      let chain = try [certificate, authority].map { try Files.read(URL(filePath: $0)) }
      try Files.write(Array(chain.joined(separator: [0x0a])), to: home.appending(path: "tls.pem"))
      try Files.create(key: Files.read(URL(filePath: key)), at: home.appending(path: "tls.key"))
      (configuration.tlsCertificate, configuration.tlsKey) = ("tls.pem", "tls.key")
    }
    if let backupKey { try bureau.planBackups(of: home, key: backupKey) }
    try configuration.write(home: home)
    try NeverVoted(home: home).write()
    var node = ChainPart.Node(
      name: slot.node, key: key.publicKey.encoded.hex, host: slot.host.address, port: slot.linkPort)
    node.isSpare = slot.number > 0 ? true : nil
    return (node, key)
  }

  private func createRouterKey(_ slot: BureauFile.Slot) throws -> ChainCard.Router {
    let home = slot.folder(in: folder).home(of: slot.routerHome)
    let file = home.appending(path: "router.key")
    _ = try KeyMaker(.intl, newPassphraseIn: NetworkFolder(home.path).passphrase)
      .pair(slot.router, to: file)
    return ChainCard.Router(
      try PublicIdentity(file: file), host: slot.host.address, port: slot.routerLinkPort)
  }

  /// The second machine gets no governor's key.
  private func describeFolder(of slot: BureauFile.Slot, _ participants: Participants) throws {
    let own = slot.folder(in: folder)
    var held = participants
    if slot.isStandby {
      held.members.removeAll { $0.roles.contains(Governance.governor) }
      try Files.create(key: Files.read(folder.passphrase), at: own.passphrase)
      for id in held.members.map(\.id) {
        try Files.create(key: Files.read(folder.key(of: id)), at: own.key(of: id))
      }
    }
    let nodes = bureau.slots.filter { $0.isStandby == slot.isStandby }
    try NetworkManifest(
      name: bureau.organisation, suite: suite.name,
      nodes: nodes.map { NetworkManifest.Node(name: $0.node, home: $0.node) }, participants: held
    ).write(to: own)
    // It may have the database's password.
    try Files.replace(key: bureau.encoded, at: own.url.appending(path: BureauFile.fileName))
    guard let authority = bureau.authority else { return }
    try Files.write(
      Files.read(URL(filePath: authority)), to: own.url.appending(path: Self.authorityName))
  }

  /// The key in the safe, which is made unless it is there. The homes get no passphrase for it.
  private func backupKey() throws -> [UInt8]? {
    guard let safe = bureau.safe.map({ URL(filePath: $0) }) else { return nil }
    let file = safe.appending(path: Self.backupKeyName)
    if !FileManager.default.fileExists(atPath: file.path) {
      let passphrase = try SecretBytes(
        newPassphraseFile: safe.appending(path: "backup.passphrase").path)
      _ = try KeyMaker(suiteID: suite, passphrase: passphrase).pair("backup", to: file)
    }
    guard try PublicIdentity(file: file).suite == suite else {
      throw Failure.usage("\(file.path) is of another suite than \(suite.name): name another safe")
    }
    return try Files.read(file)
  }
}

extension BureauFile {
  fileprivate var encoded: [UInt8] {
    get throws {
      let encoder = JSONEncoder()
      encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
      return Array(try encoder.encode(self)) + [0x0a]
    }
  }

  /// Has `yilian.target` begin the backup of a home, on the machine that the home ends up on.
  func planBackups(of home: URL, key: [UInt8]) throws {
    guard let backup else { return }
    try Files.replace(key: key, at: home.appending(path: BureauPart.backupKeyName))
    try Files.write(Array("\(backup)\n".utf8), to: home.appending(path: "backup.new"))
  }
}

extension NetworkFolder {
  private var bureauFile: URL { url.appending(path: BureauFile.fileName) }

  var hasBureau: Bool { FileManager.default.fileExists(atPath: bureauFile.path) }

  func bureau() throws -> BureauFile {
    guard hasBureau else {
      throw Failure.usage("\(url.path) has no bureau.json: begin with 'yilian found part --from'")
    }
    return try BureauFile(file: bureauFile)
  }
}
