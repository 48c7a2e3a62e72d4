package import Cryptography
internal import Synchronization

extension PagedIndex.Version {
  /// The entries of these keys, in their order; `nil` for a key that the version lacks.
  package func entries(of keys: [Digest]) throws(PagedIndexFault) -> [IndexEntry?] {
    defer { withExtendedLifetime(self) {} }
    let links = index.memory.withLock { memory in
      var links = memory.trie.pages(of: keys, from: top)
      for position in keys.indices {
        guard let page = links[position]?.number else { continue }
        if !memory.filters[page].mayHave(keys[position]) { links[position] = nil }
      }
      return links
    }
    index.pages.announce(links)
    return try keys.indices.map { (position) throws(PagedIndexFault) -> IndexEntry? in
      guard let link = links[position] else { return nil }
      return try index.pages.page(link).entry(of: keys[position])
    }
  }

  /// The way to a key, down to a subtree with one key or none.
  /// - Returns: That subtree's entry, and the hashes beside the way, the lowest first.
  package func path(
    to key: Digest
  ) throws(PagedIndexFault) -> (entry: IndexEntry?, siblings: [Digest]) {
    defer { withExtendedLifetime(self) {} }
    var plan = HashPlan()
    var siblings: [HashPlan.Term] = []
    let (branch, pageDepth) = index.memory.withLock { memory in
      memory.trie.descend(from: top, to: key) { siblings.append(plan.known($0)) }
    }
    var entry: IndexEntry?
    if case .page(let link) = branch.link {
      let page = try index.pages.page(link)
      let entries = page.living
      var range = entries.indices
      var part = page.hasSummary(depth: pageDepth) ? 1 : Page.firstEighth
      while range.count > 1 {
        let depth = siblings.count
        let ((left, right), isRight) = (entries.halves(of: range, depth: depth), key.bit(depth))
        if part < Page.firstEighth {
          part = 2 * part + (isRight ? 1 : 0)
          siblings.append(plan.known(page.hash(ofPart: part ^ 1)))
        } else {
          siblings.append(plan.subtree(entries, isRight ? left : right, depth: depth + 1))
        }
        range = isRight ? right : left
      }
      entry = entries[range].first
    }
    plan.run(index.suite)
    return (entry, siblings.reversed().map { plan[$0] })
  }

  /// The entries whose keys share their first `bits` bits with `prefix`, in order.
  /// - Returns: `nil` if they are more than `most`.
  package func entries(
    under prefix: Digest, bits: Int, most: Int
  ) throws(PagedIndexFault) -> [IndexEntry]? {
    defer { withExtendedLifetime(self) {} }
    let (branch, depth) = descend(to: prefix, bits: bits)
    var entries: [IndexEntry] = []
    var walk = Walk(from: branch, in: index)
    while let branch = walk.next() {
      guard case .page(let link) = branch.link else { continue }
      entries += try index.pages.page(link).living.filter { entry in
        (depth..<bits).allSatisfy { entry.key.bit($0) == prefix.bit($0) }
      }
      guard entries.count <= most else { return nil }
    }
    return entries
  }

  /// The hash of the subtree of those entries.
  package func hash(under prefix: Digest, bits: Int) throws(PagedIndexFault) -> Digest {
    let (branch, depth) = descend(to: prefix, bits: bits)
    guard depth < bits, let entries = try entries(under: prefix, bits: bits, most: .max) else {
      return branch.hash
    }
    var plan = HashPlan()
    let term = plan.subtree(entries, entries.indices, depth: bits)
    plan.run(index.suite)
    return plan[term]
  }

  private func descend(to prefix: Digest, bits: Int) -> (branch: Branch, depth: Int) {
    index.memory.withLock { $0.trie.descend(from: top, to: prefix, bits: bits) }
  }
}

/// The branches without a node below a branch, from left to right. The caller holds their version.
private struct Walk: IteratorProtocol {
  private let index: PagedIndex
  private var open: [Branch]

  init(from branch: Branch, in index: PagedIndex) {
    self.index = index
    open = [branch]
  }

  mutating func next() -> Branch? {
    while let branch = open.popLast() {
      guard case .node(let number) = branch.link else { return branch }
      let node = index.memory.withLock { $0.trie[number] }
      open += [node.right, node.left]
    }
    return nil
  }
}
