internal import Cryptography

/// Hashes of the binary subtrees within a node, numbered as in a heap: 1 is the whole node, `2n`
/// and `2n + 1` are the halves of `n`, and 16 to 31 are the children.
struct InnerHashes: Sendable {
  static let count = 2 * IndexNode.width

  /// Bit `n` is set if `digests[n]` holds.
  fileprivate var valid: UInt32 = 0
  fileprivate var digests: [Digest] = []

  /// The hash over half-bytes `first ..< first + width`, if it holds.
  func hash(of first: Int, width: Int) -> Digest? {
    let subtree = (IndexNode.width + first) / width
    return valid & 1 << subtree == 0 ? nil : digests[subtree]
  }

  /// Forgets the hashes that depend on a child.
  mutating func forget(above nibble: Int) {
    for level in 0...4 { valid &= ~(1 << ((IndexNode.width + nibble) >> level)) }
  }
}

/// Hashes many nodes together, one binary level at a time, so that the suite can fill its lanes.
/// `IndexNode.hash` says the same for one node.
struct NodeHasher {
  /// Nodes at a time: their inner hashes fit the processor's cache.
  static let nodesMax = 64

  private let suite: any CryptoSuite
  /// The inner hashes of one node after the other.
  private var digests: [Digest] = []
  private var valid: [UInt32] = []
  private var leaves: [(place: Int, leaf: IndexLeaf)] = []
  /// Places in `digests` that wait for their halves, for subtrees of 2, 4, 8 and 16 children.
  private var parents: [[Int]] = [[], [], [], []]

  /// Hashes the nodes.
  init(_ nodes: some Collection<IndexNode>, suite: any CryptoSuite) {
    self.suite = suite
    digests.reserveCapacity(nodes.count * InnerHashes.count)
    for node in nodes {
      if node.known.digests.isEmpty {
        digests += repeatElement(.zero, count: InnerHashes.count)
      } else {
        digests += node.known.digests
      }
      valid.append(node.known.valid)
      plan(1, width: IndexNode.width, of: node)
    }
    hash(leaves.map { ($1.key, $1.value) }, domain: 0x02, to: leaves.map(\.place))
    for places in parents {
      let halves = places.map { place in
        let left = place + place % InnerHashes.count
        return (digests[left], digests[left + 1])
      }
      hash(halves, domain: 0x03, to: places)
    }
  }

  /// The hash of the node at this offset.
  func hash(of node: Int) -> Digest { digests[node * InnerHashes.count + 1] }

  /// What spares work when that node is changed and hashed again.
  func innerHashes(of node: Int) -> InnerHashes {
    let start = node * InnerHashes.count
    return InnerHashes(
      valid: valid[node], digests: Array(digests[start..<start + InnerHashes.count]))
  }

  /// Notes what must be hashed for a subtree of the newest node.
  private mutating func plan(_ subtree: Int, width: Int, of node: IndexNode) {
    let newest = valid.count - 1
    guard valid[newest] & 1 << subtree == 0 else { return }
    valid[newest] |= 1 << subtree
    let place = newest * InnerHashes.count + subtree
    switch node.content(of: subtree * width - IndexNode.width, width: width) {
    case .empty: digests[place] = .zero
    case .single(.leaf(let leaf)): leaves.append((place, leaf))
    case .single(.subtree(_, let hash)) where width == 1: digests[place] = hash
    case .single, .several:
      parents[width.trailingZeroBitCount - 1].append(place)
      plan(2 * subtree, width: width / 2, of: node)
      plan(2 * subtree + 1, width: width / 2, of: node)
    }
  }

  private mutating func hash(_ pairs: [(Digest, Digest)], domain: UInt8, to places: [Int]) {
    for (place, digest) in zip(places, suite.hashes(domain: domain, ofPairs: pairs)) {
      digests[place] = digest
    }
  }
}
