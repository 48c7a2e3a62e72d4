internal import LedgerModel
internal import Synchronization

/// The nodes of one chain that a client knows, of which it asks one until that cannot help.
final class NodeRing: Sendable {
  let nodes: [NodeConnection]
  private let index = Mutex(0)

  /// - Parameters:
  ///   - nodes: At least one.
  ///   - health: That of the first node without this.
  init(_ nodes: [NodeConnection], health: NodeHealth? = nil) {
    precondition(!nodes.isEmpty, "a client needs a node to ask")
    self.nodes = nodes.map { node in
      var node = node
      node.health = health ?? nodes[0].health
      return node
    }
  }

  var count: Int { nodes.count }
  var urls: [String] { nodes.map(\.url) }
  var health: NodeHealth { nodes[0].health }

  /// The node whose turn it is. Nodes that a probe has left lose their turn.
  var current: NodeConnection {
    index.withLock { index in
      let turns = (0..<count).lazy.map { [index, count] in (index + $0) % count }
      if count > 1 { index = turns.first { !health.isLeft(nodes[$0].url) } ?? index }
      return nodes[index]
    }
  }

  /// The same nodes for a member, who is answered more than a stranger.
  func asked(by asker: Asker, on genesis: Genesis) -> NodeRing {
    let ring = NodeRing(nodes.map { $0.asked(by: asker, on: genesis) })
    ring.index.withLock { $0 = index.withLock { $0 } }
    return ring
  }

  /// Goes on to the next node, unless another call has done so already.
  func moveOn(from node: NodeConnection) {
    index.withLock { index in
      if nodes[index].url == node.url { index = (index + 1) % nodes.count }
    }
  }

  /// Begins with the first node that is ready, or else with the first that answers at all.
  func chooseReady() async {
    var first: Int?
    for (place, node) in nodes.enumerated() {
      guard let obstacle = try? await node.obstacle(within: .seconds(2)) else { continue }
      if obstacle.isEmpty { return index.withLock { $0 = place } }
      first = first ?? place
    }
    if let first { index.withLock { $0 = first } }
  }
}
