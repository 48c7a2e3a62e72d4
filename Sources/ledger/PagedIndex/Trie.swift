internal import Cryptography

/// A page as one version has it. Entries that are appended later lie beyond its count.
struct PageLink {
  let number: UInt32
  /// CRC-32C of the first `count` entries.
  let checksum: UInt32
  let count: UInt8
}

/// The subtree below a prefix of keys.
enum Link {
  case empty
  /// More keys than a page is given.
  case node(UInt32)
  case page(PageLink)
}

/// A link, and the hash of all keys below it.
struct Branch {
  static let empty: Branch = Branch(hash: .zero, link: .empty)

  let hash: Digest
  let link: Link
}

/// The nodes of the binary trie above the pages, of all versions.
struct Trie {
  struct Node {
    let left: Branch
    let right: Branch
  }

  var nodes: Chunks<Node> = Chunks()

  subscript(number: UInt32) -> Node { nodes[number] }

  /// The page in which each key would lie.
  ///
  /// All keys descend one level together. No step depends on the one before it, so the processor
  /// fetches many nodes at once from a trie that is larger than its cache.
  /// - Parameter depth: Of `root`, below which all keys lie.
  func pages(of keys: [Digest], from root: Branch, depth: Int = 0) -> [PageLink?] {
    var links = [Link](repeating: root.link, count: keys.count)
    var (depth, hasMoved) = (depth, true)
    while hasMoved {
      hasMoved = false
      for index in keys.indices {
        guard case .node(let number) = links[index] else { continue }
        // A lookup, because a branch on a key's bit is mispredicted every second time.
        let children: InlineArray = [self[number].left.link, self[number].right.link]
        links[index] = children[keys[index].bit(depth) ? 1 : 0]
        hasMoved = true
      }
      depth += 1
    }
    return links.map { if case .page(let page) = $0 { page } else { nil } }
  }

  /// Follows the first `bits` bits of a key, as far as there are nodes.
  /// - Parameter passing: Gets the hash of each branch that is not taken.
  @inline(__always)
  func descend(
    from root: Branch, to key: Digest, bits: Int = .max, passing: (Digest) -> Void = { _ in }
  ) -> (branch: Branch, depth: Int) {
    var (branch, depth) = (root, 0)
    while depth < bits, case .node(let number) = branch.link {
      let (node, isRight) = (self[number], key.bit(depth))
      branch = isRight ? node.right : node.left
      passing(isRight ? node.left.hash : node.right.hash)
      depth += 1
    }
    return (branch, depth)
  }
}
