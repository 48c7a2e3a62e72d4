internal import Backup
internal import Foundation
internal import LedgerModel
internal import LedgerStore
internal import NetworkLayout

/// One founder's folder of a stopped chain. Nothing in it is ever written.
struct StoppedNetwork {
  let folder: NetworkFolder
  let document: [UInt8]
  let nodes: [(node: LocalNode, home: NodeHome)]

  init(_ folder: NetworkFolder) throws {
    self.folder = folder
    let (first, joined) = (try folder.firstNodes(), try folder.joinedNodes())
    if let fault = (first.faults + joined.faults).first { throw fault }
    document = try Files.read(folder.genesis)
    nodes = try (first.nodes + joined.nodes).map { ($0, try NodeHome(ofAnyRelease: $0.home)) }
    for (node, home) in nodes {
      guard home.genesis.document == document else {
        throw SuccessionFault.refused(
          reason:
            "\(node.name) has another genesis document than \(folder.genesis.path): give both "
            + "the chain's own")
      }
      guard !home.isInUse else { throw SuccessionFault.running(node.home) }
    }
  }

  /// The ledger of the node of this name, or else of the one that came furthest.
  func ledger(of name: String?) throws -> StoppedLedger {
    let candidates = nodes.filter { name == nil ? $0.home.hasData : $0.node.name == name }
    var furthest: StoppedLedger?
    for (node, home) in candidates {
      do {
        let ledger = try home.stoppedLedger()
        if furthest.map({ $0.height < ledger.height }) ?? true { furthest = ledger }
      } catch {
        // Passing over it could lose the blocks that only this node has.
        throw SuccessionFault.notProven("\(node.name): \(error)")
      }
    }
    if let furthest { return furthest }
    let names = nodes.map(\.node.name).joined(separator: ", ")
    if let name {
      throw SuccessionFault.refused(reason: "--node is '\(name)': use one of \(names)")
    }
    throw SuccessionFault.refused(
      reason: "none of \(names) has data that this user can read: restore a backup first, or run "
        + "this as the nodes' user")
  }
}
