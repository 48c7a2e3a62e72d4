public import Foundation

/// The folder that `yilian network create` makes and every other command reads.
///
///     genesis.json  network.json  passphrase  keys/MEMBER.key  keys/MEMBER.former-1.key
///     outbox/ID.transaction  while its outcome is not known
///     outbox/keeper-MEMBER-CHAIN  up to where 'yilian keeper serve' has looked
///     node-0/  observer-0/  each with node.json  node.key  node.pid  node.log  data/  newest-vote
///                           and until its first start never-voted
///
/// Nodes that joined later have their homes here too, if `yilian node create` made them here under
/// their names.
public struct NetworkFolder: Sendable {
  public let url: URL

  public init(_ path: String) {
    url = URL(filePath: path, directoryHint: .isDirectory)
  }

  public var genesis: URL { url.appending(path: "genesis.json") }
  public var manifest: URL { url.appending(path: "network.json") }
  public var passphrase: URL { url.appending(path: "passphrase") }
  /// Transactions whose outcome is not known.
  public var outbox: URL { url.appending(path: Self.outboxName, directoryHint: .isDirectory) }
  public static let outboxName = "outbox"
  public var keys: URL { url.appending(path: "keys", directoryHint: .isDirectory) }
  public func key(of member: String) -> URL { keys.appending(path: "\(member).key") }
  /// Key files that a member had before, under `MEMBER.former-1.key` and so on.
  public func formerKeys(of member: String) -> [URL] {
    MemberKeyFiles(key(of: member)).formers
  }
  public func home(_ node: Int) -> URL { home(of: "node-\(node)") }
  public func home(of node: String) -> URL {
    url.appending(path: node, directoryHint: .isDirectory)
  }

  /// What runs here.
  public func readManifest() throws(LayoutFault) -> NetworkManifest {
    guard FileManager.default.fileExists(atPath: manifest.path) else {
      let chains = ChainsFolder(url.path)
      guard chains.isPresent else { throw .notANetwork(folder: url.path) }
      throw .severalChains(
        folder: url.path, chains: try chains.readManifest().chains.map(\.name))
    }
    return try Files.decode(NetworkManifest.self, from: manifest)
  }

  /// The nodes with which the network was made.
  /// - Returns: With what keeps a home from being read.
  public func firstNodes() throws(LayoutFault) -> (nodes: [LocalNode], faults: [LayoutFault]) {
    read(try readManifest().nodes.map { home(of: $0.home) })
  }

  /// The nodes that joined later and have their homes here.
  ///
  /// A folder with another name than its node's is a copy, and no home: two processes with one key
  /// would vote against each other.
  /// - Returns: With what keeps a folder that looks like a home from being one.
  public func joinedNodes() throws(LayoutFault) -> (nodes: [LocalNode], faults: [LayoutFault]) {
    let first = try readManifest().nodes
    let entries = (try? FileManager.default.contentsOfDirectory(atPath: url.path)) ?? []
    let homes = entries.sorted().filter { entry in
      let file = home(of: entry).appending(path: NodeConfiguration.fileName)
      return !first.contains { $0.home == entry }
        && FileManager.default.fileExists(atPath: file.path)
    }
    let (nodes, faults) = read(homes.map(home(of:)))
    return (nodes.filter { $0.name == $0.home.lastPathComponent }, faults)
  }

  private func read(_ homes: [URL]) -> (nodes: [LocalNode], faults: [LayoutFault]) {
    var nodes: [LocalNode] = []
    var faults: [LayoutFault] = []
    for home in homes {
      do throws(LayoutFault) {
        nodes.append(try LocalNode(home: home))
      } catch {
        faults.append(error)
      }
    }
    return (nodes, faults)
  }
}

/// What a network folder holds: `network.json`.
public struct NetworkManifest: Codable, Hashable, Sendable {
  public struct Node: Codable, Hashable, Sendable {
    public var name: String
    /// Folder of the node, relative to the network's. The node's address is in its `node.json`, and
    /// only there: operators change it.
    public var home: String
    /// Commit 4ac7929 wrote the address here too. It has no effect.
    private var url: String?

    public init(name: String, home: String) {
      self.name = name
      self.home = home
    }
  }

  public var name: String
  public var suite: String
  public var nodes: [Node]
  /// Members whose key files are in `keys/`.
  public var members: [String]
  /// The one of them who asks where no member is named.
  public var asker: String?

  public init(name: String, suite: String, nodes: [Node], participants: Participants) {
    self.name = name
    self.suite = suite
    self.nodes = nodes
    members = participants.members.map(\.id)
    asker = participants.asker
  }

  public func write(to folder: NetworkFolder) throws(LayoutFault) {
    try Files.encode(self, to: folder.manifest)
  }
}
