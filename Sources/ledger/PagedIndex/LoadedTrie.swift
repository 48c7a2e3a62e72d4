internal import Cryptography

/// A trie while the parts of a checkpoint change it in place. Its nodes are hashed at the end.
struct LoadedTrie {
  var memory: PagedIndex.Memory = PagedIndex.Memory()
  private var top: Branch = .empty
  /// One more than the highest number of a page so far.
  private var pageCount: UInt32 = 0

  /// - Returns: The part's label.
  mutating func takePart(from reader: inout CheckpointReader) throws(PagedIndexFault) -> [UInt8] {
    let label = try reader.label()
    top = try changed(top, at: 0, by: &reader)
    try reader.checkSeal()
    return label
  }

  /// - Returns: The top of the trie, whose pages are those of version 0.
  mutating func finish(_ suite: any CryptoSuite) -> Branch {
    var pages: [UInt32] = []
    top = hashed(top, suite, noting: &pages)
    memory.pages = Slots(used: pages)
    return top
  }

  private mutating func changed(
    _ former: Branch, at depth: Int, by reader: inout CheckpointReader
  ) throws(PagedIndexFault) -> Branch {
    switch try reader.branch(at: depth) {
    case .kept:
      return former
    case .set(let branch, let filter):
      if case .page(let page) = branch.link { keep(filter, of: page.number) }
      return branch
    case nil:
      let number = node(replacing: former)
      let left = try changed(memory.trie[number].left, at: depth + 1, by: &reader)
      let right = try changed(memory.trie[number].right, at: depth + 1, by: &reader)
      memory.trie.nodes.put(Trie.Node(left: left, right: right), at: number)
      return Branch(hash: .zero, link: .node(number))
    }
  }

  private mutating func node(replacing former: Branch) -> UInt32 {
    if case .node(let number) = former.link { return number }
    return memory.add(Trie.Node(left: .empty, right: .empty))
  }

  private mutating func keep(_ filter: KeyFilter, of page: UInt32) {
    while pageCount <= page {
      memory.filters.put(KeyFilter(), at: pageCount)
      memory.lastWrites.put(0, at: pageCount)
      pageCount += 1
    }
    memory.filters.put(filter, at: page)
  }

  private mutating func hashed(
    _ branch: Branch, _ suite: any CryptoSuite, noting pages: inout [UInt32]
  ) -> Branch {
    if case .page(let page) = branch.link { pages.append(page.number) }
    guard case .node(let number) = branch.link else { return branch }
    let left = hashed(memory.trie[number].left, suite, noting: &pages)
    let right = hashed(memory.trie[number].right, suite, noting: &pages)
    memory.trie.nodes.put(Trie.Node(left: left, right: right), at: number)
    let hash = suite.hash(domain: HashPlan.nodeDomain, left.hash, right.hash)
    return Branch(hash: hash, link: branch.link)
  }
}
