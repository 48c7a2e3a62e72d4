public import Cryptography

/// What a version of the index changes in the store.
public struct IndexUpdate: Sendable {
  /// The root hash of the new state; zero if it has no keys.
  public let root: Digest
  /// Where the new state's root node is: the version written, or the base if nothing changed;
  /// `nil` if the state has no keys. Later calls name the state by it.
  public let version: IndexVersion?
  /// Nodes to store, children before their parents.
  public let newNodes: [(key: NodeKey, node: IndexNode)]
  /// Nodes that the base has and the new state has not; they may be deleted once no proof at the
  /// base or before it is wanted.
  public let staleNodes: [NodeKey]
}

/// Computes one update. A walk over the sorted entries reads each node that they touch once and
/// builds the new ones; then those are hashed level by level, from the deepest on.
struct IndexWriter<Source: IndexNodeSource> {
  /// Nodes above this depth keep their inner hashes, 1 KB each: they are few and change often.
  private static var depthsRemembered: Int { 4 }

  /// New nodes by depth, in the order of their paths. The hashes of new children are still zero.
  private var levels: [[(key: NodeKey, node: IndexNode)]] = []
  private let tree: IndexTree<Source>
  private let version: IndexVersion
  private(set) var newNodes: [(key: NodeKey, node: IndexNode)] = []
  private(set) var staleNodes: [NodeKey] = []

  init(_ tree: IndexTree<Source>, writing version: IndexVersion) {
    self.tree = tree
    self.version = version
  }

  /// Places `entries` (sorted, keys distinct, not empty) in the tree under `base`.
  /// - Returns: The new root hash, or `nil` if nothing changed.
  mutating func writeRoot(
    _ entries: ArraySlice<IndexLeaf>, base: IndexVersion?
  ) throws(IndexFault<Source.Fault>) -> Digest? {
    guard let base else { return try writeSubtree(entries, at: .root) }
    let key = NodeKey(rootOf: base)
    guard try write(entries, in: try tree.node(key), depth: 0) else { return nil }
    staleNodes.append(key)
    return hashLevels()
  }

  /// Builds the subtree of a place from all its leaves (sorted, keys distinct, not empty).
  /// - Returns: Its hash.
  mutating func writeSubtree(
    _ leaves: ArraySlice<IndexLeaf>, at place: IndexPlace
  ) throws(IndexFault<Source.Fault>) -> Digest? {
    try write(leaves, in: IndexNode(), depth: place.nibbleCount) ? hashLevels() : nil
  }

  /// Moves the nodes of `levels` to `newNodes`, each with the hashes of its children.
  /// - Returns: The hash of the topmost.
  private mutating func hashLevels() -> Digest? {
    var below: [(path: Digest, hash: Digest)] = []
    while var level = levels.popLast(), !level.isEmpty {
      let depth = levels.count
      var parent = 0
      for (path, hash) in below {
        while level[parent].key.path != path.prefix(nibbles: depth) { parent += 1 }
        level[parent].node[path.nibble(depth)] = .subtree(version: version, hash: hash)
      }
      below = []
      for start in stride(from: 0, to: level.count, by: NodeHasher.nodesMax) {
        let group = start..<min(start + NodeHasher.nodesMax, level.count)
        let hasher = NodeHasher(group.map { level[$0].node }, suite: tree.suite)
        for (offset, index) in group.enumerated() {
          below.append((level[index].key.path, hasher.hash(of: offset)))
          if depth < Self.depthsRemembered {
            level[index].node.known = hasher.innerHashes(of: offset)
          }
        }
      }
      newNodes += level
    }
    return below.first?.hash
  }

  /// Places `entries`, which share their first `depth` half-bytes, in the node there.
  /// - Returns: False if the old node already says the same.
  private mutating func write(
    _ entries: ArraySlice<IndexLeaf>, in old: IndexNode, depth: Int
  ) throws(IndexFault<Source.Fault>) -> Bool {
    var node = old
    var hasChanged = false
    var rest = entries
    while let first = rest.first {
      let nibble = first.key.nibble(depth)
      let group = rest.prefix { $0.key.nibble(depth) == nibble }
      rest = rest.dropFirst(group.count)
      if let child = try child(placing: group, first, on: old[nibble], depth: depth + 1) {
        node[nibble] = child
        hasChanged = true
      }
    }
    guard hasChanged, let first = entries.first else { return false }
    while levels.count <= depth { levels.append([]) }
    levels[depth].append((NodeKey(version: version, prefixOf: first.key, nibbleCount: depth), node))
    return true
  }

  /// Places `group`, which begins with `first` and shares `depth` half-bytes, on one child.
  /// - Returns: The new child, or `nil` if the old one already says the same.
  private mutating func child(
    placing group: ArraySlice<IndexLeaf>, _ first: IndexLeaf, on old: IndexNode.Child?, depth: Int
  ) throws(IndexFault<Source.Fault>) -> IndexNode.Child? {
    var node = IndexNode()
    var replaced: NodeKey?
    switch old {
    case nil:
      if group.count == 1 { return .leaf(first) }
    case .leaf(let leaf):
      if group.count == 1, leaf.key == first.key { return leaf == first ? nil : .leaf(first) }
      // Two leaves or more: the old one moves down into a node that they share.
      node[leaf.key.nibble(depth)] = .leaf(leaf)
    case .subtree(let oldVersion, _):
      let key = NodeKey(version: oldVersion, prefixOf: first.key, nibbleCount: depth)
      node = try tree.node(key)
      replaced = key
    }
    guard try write(group, in: node, depth: depth) else { return nil }
    if let replaced { staleNodes.append(replaced) }
    return .subtree(version: version, hash: .zero)
  }
}
