internal import Cryptography

/// The hashes of a tree, computed in waves from the lowest, so that the suite can fill its lanes.
struct HashPlan {
  static let leafDomain: UInt8 = 0x02
  static let nodeDomain: UInt8 = 0x03

  /// The hash of a subtree, which is known once the plan has run.
  struct Term {
    static let empty: Term = Term(slot: 0, wave: 0, isLeaf: false)

    fileprivate let slot: Int32
    /// The waves that must run before it is known.
    fileprivate let wave: Int16
    fileprivate let isLeaf: Bool
  }

  /// Pairs that are hashed in one call: they fit the processor's cache.
  private static let pairsMax: Int = 512

  private var digests: [Digest] = [.zero]
  private var steps: [(parent: Term, left: Int32, right: Int32)] = []

  subscript(term: Term) -> Digest { digests[Int(term.slot)] }

  mutating func reserve(_ terms: Int) {
    digests.reserveCapacity(terms)
    steps.reserveCapacity(terms)
  }

  /// - Parameter isLeaf: Matters only if the subtree's sibling may be empty.
  mutating func known(_ hash: Digest, isLeaf: Bool = false) -> Term {
    guard hash != .zero else { return .empty }
    digests.append(hash)
    return Term(slot: Int32(digests.count - 1), wave: 0, isLeaf: isLeaf)
  }

  /// A subtree without keys has the hash zero, and one with a single key has that leaf's.
  mutating func parent(_ left: Term, _ right: Term) -> Term {
    if left.slot == 0, right.slot == 0 || right.isLeaf { return right }
    if right.slot == 0, left.isLeaf { return left }
    let parent = Term(
      slot: Int32(digests.count), wave: max(left.wave, right.wave) + 1, isLeaf: false)
    digests.append(.zero)
    steps.append((parent, left.slot, right.slot))
    return parent
  }

  /// The subtree over sorted entries that share `depth` bits.
  mutating func subtree(_ entries: [IndexEntry], _ range: Range<Int>, depth: Int) -> Term {
    guard range.count > 1 else {
      return range.isEmpty ? .empty : known(entries[range.lowerBound].hash, isLeaf: true)
    }
    let (left, right) = entries.halves(of: range, depth: depth)
    return parent(
      subtree(entries, left, depth: depth + 1), subtree(entries, right, depth: depth + 1))
  }

  mutating func run(_ suite: any CryptoSuite) {
    let (order, ends) = waves()
    var start = 0
    for end in ends {
      while start < end {
        let portion = start..<min(end, start + Self.pairsMax)
        let pairs = portion.map { position in
          let step = steps[Int(order[position])]
          return (digests[Int(step.left)], digests[Int(step.right)])
        }
        for (position, hash) in zip(portion, suite.hashes(domain: Self.nodeDomain, ofPairs: pairs))
        {
          digests[Int(steps[Int(order[position])].parent.slot)] = hash
        }
        start = portion.upperBound
      }
    }
  }

  /// A counting sort of the steps by their waves, and where each wave ends.
  private func waves() -> (order: [Int32], ends: [Int]) {
    var next = [Int](repeating: 0, count: Int(steps.reduce(0) { max($0, $1.parent.wave) }) + 2)
    for step in steps { next[Int(step.parent.wave) + 1] += 1 }
    for wave in next.indices.dropFirst() { next[wave] += next[wave - 1] }
    var order = [Int32](repeating: 0, count: steps.count)
    for position in steps.indices {
      let wave = Int(steps[position].parent.wave)
      order[next[wave]] = Int32(position)
      next[wave] += 1
    }
    return (order, next)
  }
}
