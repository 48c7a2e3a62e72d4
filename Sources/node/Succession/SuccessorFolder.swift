internal import Backup
internal import BackupStore
internal import Cryptography
package import Foundation
internal import LedgerModel
internal import LedgerStore
internal import NetworkLayout
internal import RocksStorage

/// Makes a founder's folder for the successor of each chain in a stopped network's folder. The new
/// folder appears whole or not at all. All calls block.
package struct SuccessorFolder {
  package struct Outcome {
    /// Each successor, with its network folder.
    package var chains: [(successor: Successor, folder: URL)] = []
    /// Copied configuration files that name the old folder by its absolute path.
    package var pointingBack: [String] = []
    /// The files of transactions whose outcome their client never learnt.
    package var unsettled: [String] = []
  }

  private static let configurations: Set<String> = ["node.json", "router.json", "desk.json"]

  private let old: URL
  private let new: URL
  /// The work in progress: the next run removes what a killed one has left.
  private let work: URL
  package var terms: Successor.Terms = Successor.Terms()
  /// The node whose data is read; `nil` for the one that came furthest.
  package var node: String?

  package init(of old: URL, at new: URL) {
    self.old = old.absoluteURL.resolvingSymlinksInPath()
    self.new = new.absoluteURL.standardizedFileURL.deletingLastPathComponent()
      .resolvingSymlinksInPath().appending(path: new.lastPathComponent)
    work = Files.unfinished(self.new)
  }

  /// - Parameter isRunning: Whether a program runs in a home.
  package func make(isRunning: @escaping (URL) -> Bool, progress: Successor.Progress) throws
    -> Outcome
  {
    let (files, networks) = (FileManager.default, try networks())
    // `fileExists` would overlook a link that leads nowhere.
    guard (try? files.attributesOfItem(atPath: new.path)) == nil else {
      throw SuccessionFault.refused(
        reason: "\(new.path) exists already. If a successor has run there, keep it and make no "
          + "second one: both could pay the same invoice. Otherwise remove it, or name another")
    }
    let parent = new.deletingLastPathComponent()
    guard !new.lies(in: old), files.isWritableFile(atPath: parent.path) else {
      throw SuccessionFault.refused(
        reason: "--out is \(new.path): name a new folder in a writable one, outside \(old.path)")
    }
    try files.createDirectory(
      at: work, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    let busy = SuccessionFault.refused(
      reason: "another run is making \(new.path): wait until it ends")
    return try FolderLock.holding(work, ifHeld: busy) { _ in
      defer { try? files.removeItem(at: work) }
      for name in try files.contentsOfDirectory(atPath: work.path) {
        try files.removeItem(at: work.appending(path: name))
      }
      var outcome = Outcome()
      let documents = try copy(networks, isRunning: isRunning, noting: &outcome)
      for network in networks {
        let successor = try succeed(network, documents[network.document] ?? [], progress: progress)
        outcome.chains.append((successor, moved(network.folder.url, to: new)))
      }
      sync()
      try files.moveItem(at: draft, to: new)
      return outcome
    }
  }

  private var draft: URL { work.appending(path: "folder") }

  private func moved(_ file: URL, to folder: URL) -> URL {
    file.pathComponents.dropFirst(old.pathComponents.count)
      .reduce(folder) { $0.appending(path: $1, directoryHint: .isDirectory) }
  }

  private func networks() throws -> [StoppedNetwork] {
    let chains = ChainsFolder(old.path)
    guard chains.isPresent else { return [try StoppedNetwork(NetworkFolder(old.path))] }
    let names = try chains.readManifest().chains.map(\.name)
    guard node == nil, terms.height == nil, terms.keys.isEmpty, terms.leaving.isEmpty else {
      throw LayoutFault.severalChains(folder: old.path, chains: names)
    }
    return try names.map { try StoppedNetwork(chains.chain($0)) }
  }

  /// - Returns: The copies of each genesis document.
  private func copy(
    _ networks: [StoppedNetwork], isRunning: @escaping (URL) -> Bool,
    noting outcome: inout Outcome
  ) throws -> [[UInt8]: [URL]] {
    var (documents, found): ([[UInt8]: [URL]], Outcome) = ([:], outcome)
    let stores = networks.flatMap(\.nodes).flatMap(\.home.storeFolders)
    try FolderCopy(leftPaths: Set(stores.map(\.path))) { source, copy in
      let (name, home) = (copy.lastPathComponent, source.deletingLastPathComponent())
      if name == "genesis.json" { documents[try Files.read(copy), default: []].append(copy) }
      if copy.pathExtension == "transaction" {
        // It is signed for the old chain.
        try FileManager.default.removeItem(at: copy)
        found.unsettled.append(source.path)
      }
      guard Self.configurations.contains(name) else { return }
      guard !isRunning(home) else { throw SuccessionFault.running(home) }
      let text = String(decoding: try Files.read(copy), as: UTF8.self).replacing("\\/", with: "/")
      if name != NodeConfiguration.fileName, text.contains("\"\(old.path)/") {
        found.pointingBack.append(moved(source, to: new).path)
      }
    }.copy(old, to: draft)
    outcome = found
    return documents
  }

  private func succeed(
    _ network: StoppedNetwork, _ documents: [URL], progress: Successor.Progress
  ) throws -> Successor {
    let folder = NetworkFolder(moved(network.folder.url, to: draft).path)
    let (state, scratch) = (
      FirstStateFile(besideGenesis: folder.genesis), work.appending(path: "store")
    )
    let successor = try Successor(
      of: try network.ledger(of: node), terms: terms,
      scratch: try RocksStore(path: scratch.path, tables: Tables.all, options: .ledger),
      file: state, progress: progress)
    try FileManager.default.removeItem(at: scratch)
    for file in documents { try Files.write(successor.genesis.document, to: file) }
    let id = successor.genesis.predecessor?.chainID.hex.prefix(8) ?? ""
    try Files.write(network.document, to: folder.url.appending(path: "genesis-\(id).json"))
    for (node, _) in network.nodes {
      let home = moved(node.home, to: draft)
      if terms.leaving.contains(node.name) {
        try remove(home, of: node.name, from: folder)
      } else {
        try prepare(home, in: folder, for: successor.genesis)
      }
    }
    return successor
  }

  private func remove(_ home: URL, of node: String, from folder: NetworkFolder) throws {
    var manifest = try folder.readManifest()
    manifest.nodes.removeAll { $0.name == node }
    try manifest.write(to: folder)
    try FileManager.default.removeItem(at: home)
  }

  /// Gives a node an empty data directory of its own, the genesis document and the first state.
  private func prepare(_ home: URL, in folder: NetworkFolder, for genesis: Genesis) throws {
    var configuration = try NodeConfiguration(home: home)
    (configuration.data, configuration.archive) = ("data", nil)
    configuration.peers.removeAll { terms.leaving.contains($0.name) }
    for index in configuration.peers.indices {
      let name = configuration.peers[index].name
      if terms.keys.contains(where: { $0.name == name }) { configuration.peers[index].key = nil }
    }
    let state = FirstStateFile(besideGenesis: folder.genesis).url
    if configuration.genesis != "../genesis.json" {
      configuration.genesis = "genesis.json"
      try Files.write(genesis.document, to: home.appending(path: configuration.genesis))
      try FileManager.default.linkItem(at: state, to: home.appending(path: FirstState.fileName))
    }
    try configuration.write(home: home)
    for file in [state, home.appending(path: NodeConfiguration.fileName)] {
      try file.takeOwner(of: home)
    }
    // A vote names its chain, so no earlier vote of this key counts here.
    try NeverVoted(home: home).write()
  }
}
