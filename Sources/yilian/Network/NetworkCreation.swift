internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Makes the folder of a new network, with fresh keys.
struct NetworkCreation {
  let folder: NetworkFolder
  let name: String
  let suite: String
  let nodes: Int
  let observers: Int
  let basePort: Int
  let participants: Participants
  let rules: StartingRules
  /// Members who get a desk.
  var desks: [String] = []
  /// The port of the first desk, if it does not follow from `basePort`.
  var deskPort: Int?
  /// The service that checks identities for its desks.
  var provider: ProviderAccess?
  /// The status addresses of its routers, for its desks.
  var routers: [String] = []
  /// What messages call a choice of the caller.
  var called: (String) -> Words = { "--\($0)" }

  /// Refuses what no network can be made of.
  /// - Returns: The suite.
  @discardableResult
  func checked() throws -> SuiteID {
    guard let suiteID = SuiteID(name: suite) else {
      throw Failure.usage("\(called("suite")) is '\(suite)': use sm, intl or nist")
    }
    guard 1...Committee.countMax ~= nodes else {
      throw Failure.usage(
        "\(called("nodes")) is \(nodes): use 1 to \(Committee.countMax); with 3f + 1 of them, f "
          + "may fail")
    }
    guard 0...ObserverSet.countMax ~= observers else {
      throw Failure.usage(
        "\(called("observers")) is \(observers): use 0 to \(ObserverSet.countMax)")
    }
    let lastPort = 65_535 - Self.linkPortOffset - nodes - observers
    guard 1...lastPort ~= basePort else {
      throw Failure.usage("\(called("base-port")) is \(basePort): use 1 to \(lastPort)")
    }
    let members = participants.members.map(\.id)
    for desk in desks { _ = try choice(desk, "desks", of: members) }
    return suiteID
  }

  /// Makes all that is to be in a new or empty folder, or leaves it as it was: something half-made
  /// would be in the way of the next try.
  static func whole(_ folder: URL, _ make: () throws -> Void) throws {
    let files = FileManager.default
    let isNew = !files.fileExists(atPath: folder.path)
    try Files.createFolder(for: folder)
    // The folder may be a disk of its own.
    func contents() -> [URL] {
      let all = (try? files.contentsOfDirectory(atPath: folder.path)) ?? []
      return all.filter { $0 != "lost+found" }.map { folder.appending(path: $0) }
    }
    guard contents().isEmpty else { throw LayoutFault.exists(path: folder.path) }
    do {
      try make()
    } catch {
      for file in contents() { try? files.removeItem(at: file) }
      if isNew { rmdir(folder.path) }
      throw error
    }
  }

  func create() throws {
    try Self.whole(folder.url) { try createFiles() }
  }

  /// On standard error: programs read the standard output.
  func showNote() {
    if let note = rules.note(chain: name) { Terminal.error(note) }
  }

  private func createFiles() throws {
    let keys = try keyMaker(passphraseIn: folder.passphrase)

    var genesis = WireGenesis()
    genesis.format = 1
    genesis.name = name
    genesis.suite = suite
    genesis.timeMs = nowMs()
    genesis.organisations = participants.organisations.map(\.wire)
    genesis.registers = participants.startingRegisters.map(\.wire)
    try rules.write(to: &genesis)
    var manifest = NetworkManifest(
      name: name, suite: suite, nodes: [], participants: participants)
    for index in 0..<nodes + observers {
      let configuration = configuration(of: index)
      let home = folder.home(of: configuration.name)
      let record = try keys.node(configuration, home: home)
      if index < nodes {
        genesis.validators.append(record)
      } else {
        genesis.observers.append(record)
      }
      try configuration.write(home: home)
      try NeverVoted(home: home).write()
      manifest.nodes.append(
        NetworkManifest.Node(name: configuration.name, home: home.lastPathComponent))
    }
    let indexKey = SecretBytes(randomByteCount: 32)
    for member in participants.members {
      genesis.members.append(
        try keys.member(member, indexKey: indexKey, file: folder.key(of: member.id)))
    }
    for (index, member) in participants.members.filter({ desks.contains($0.id) }).enumerated() {
      let governor = participants.members.first {
        $0.organisation == member.organisation && $0.roles.contains("governor")
      }
      var shared = DeskConfiguration(
        genesis: "../genesis.json", key: "", passphrase: "../passphrase",
        nodes: (0..<nodes).map { configuration(of: $0).apiURL },
        port: (deskPort ?? basePort + DeskProcess.portOffset) + index)
      shared.provider = provider
      shared.routers = routers.isEmpty ? nil : routers
      shared.validators = Dictionary(
        uniqueKeysWithValues: (0..<nodes).map {
          let owners = participants.organisations
          return (configuration(of: $0).name, owners[$0 % owners.count].id)
        })
      let desk = DeskCreation(
        home: folder.home(of: "desk-\(member.id)"), member: member,
        posts: participants.members.filter { $0.desk == member.id && !desks.contains($0.id) },
        governor: governor?.id, shared: shared)
      try desk.writeSettings()
      try desk.addOperators(
        needsStaff: genesis.settings.safeguards.contains(Safeguard.staff.rawValue))
    }
    let document = Genesis.document(genesis)
    _ = try Genesis(document: document)
    try Files.write(document, to: folder.genesis)
    try manifest.write(to: folder)
  }

  /// Creates what one founder of a chain has, without the genesis document.
  /// - Parameters:
  ///   - name: How its nodes are called, with a number.
  ///   - host: Where the other founders reach them.
  /// - Returns: The public part, signed.
  func createPart(named name: String, host: String) throws -> ChainPart {
    let keys = try keyMaker(passphraseIn: folder.passphrase)
    var manifest = NetworkManifest(
      name: self.name, suite: suite, nodes: [], participants: participants)
    var nodes: [ChainPart.Node] = []
    var signer: PrivateKey?
    for index in 0..<self.nodes {
      let node = "\(name)-\(index)"
      let home = folder.home(of: node)
      var configuration = NodeConfiguration(
        name: node, apiPort: basePort + index, linkHost: host,
        linkPort: basePort + Self.linkPortOffset + index)
      // The home is complete by itself: who breaks into the node cannot open the members' keys.
      configuration.genesis = "genesis.json"
      configuration.passphrase = "passphrase"
      let pair = try keyMaker(passphraseIn: home.appending(path: configuration.passphrase))
        .pair(node, to: home.appending(path: configuration.key))
      signer = signer ?? pair.signing
      try configuration.write(home: home)
      try NeverVoted(home: home).write()
      manifest.nodes.append(NetworkManifest.Node(name: node, home: node))
      nodes.append(
        ChainPart.Node(
          name: node, key: pair.signing.publicKey.encoded.hex, host: host,
          port: configuration.linkPort))
    }
    var memberKeys: [String: ChainPart.Keys] = [:]
    for member in participants.members {
      let pair = try keys.pair(member.id, to: folder.key(of: member.id))
      memberKeys[member.id] = ChainPart.Keys(
        signing: pair.signing.publicKey.encoded.hex, sealing: pair.sealing.publicKey.encoded.hex)
    }
    try manifest.write(to: folder)
    guard let signer else { throw Failure.usage("--nodes is 0: each founder runs at least one") }
    return try ChainPart(
      suite: suite, timeMs: nowMs(), participants: participants, keys: memberKeys, nodes: nodes,
      rules: rules, signedWith: signer)
  }

  /// Makes keys under a new passphrase, which is kept in a file.
  private func keyMaker(passphraseIn file: URL) throws -> KeyMaker {
    try KeyMaker(try checked(), newPassphraseIn: file)
  }

  /// Links are accepted this many ports above the client API.
  static let linkPortOffset = 1_000

  /// Validators first, then observers. All dial the validators, and nobody dials an observer.
  private func configuration(of index: Int) -> NodeConfiguration {
    let peers = (0..<nodes).filter { $0 != index }.map { peer in
      NodeConfiguration.Peer(
        name: "node-\(peer)", host: "127.0.0.1", port: basePort + Self.linkPortOffset + peer)
    }
    return NodeConfiguration(
      name: index < nodes ? "node-\(index)" : "observer-\(index - nodes)",
      apiPort: basePort + index,
      linkPort: basePort + Self.linkPortOffset + index, peers: peers)
  }
}
