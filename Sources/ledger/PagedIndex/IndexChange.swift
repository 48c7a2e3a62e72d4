package import Cryptography
internal import Storage

/// The version that follows from setting some keys: its root is known, and nothing is written yet.
package struct IndexChange {
  /// A key with its new value.
  package struct Leaf {
    package let key: Digest
    let digest: Digest
    package let address: UInt64

    package init(key: Digest, digest: Digest, address: UInt64) {
      (self.key, self.digest, self.address) = (key, digest, address)
    }
  }

  /// A branch whose node or page may have no number yet.
  struct Draft {
    enum Target {
      case kept(Link)
      /// Positions in `nodes` and `pages`.
      case node(Int32)
      case page(Int32)
    }

    let hash: HashPlan.Term
    let target: Target
  }

  struct PageDraft {
    /// The page that gets further entries; `nil` for a new one.
    let base: PageLink?
    /// A range of `entryBytes`.
    let appended: Range<Int>
    /// Of the appended keys.
    let filter: KeyFilter
    let depth: Int
  }

  /// Buffers that serve one page after the other.
  private struct Scratch {
    var entries: [IndexEntry] = []
    var page: [UInt8] = []
    /// The nodes and pages of the change's first so many entries need no fetching.
    var fetched: Int
  }

  /// Keys whose nodes and pages are fetched side by side: these nodes fit the processor's cache.
  private static let fetchedMax: Int = 128

  let base: PagedIndex.Version
  private(set) var top: Draft = Draft(hash: .empty, target: .kept(.empty))
  private(set) var hashes: HashPlan = HashPlan()
  /// Children come before their parents.
  private(set) var nodes: [(left: Draft, right: Draft)] = []
  private(set) var pages: [PageDraft] = []
  private(set) var replaced: (nodes: [UInt32], pages: [UInt32]) = ([], [])
  private var entryBytes: [UInt8] = []
  /// The summary of one page after the other.
  private var parts: [HashPlan.Term] = []

  package var root: Digest { hashes[top.hash] }

  /// - Parameter leaves: In any order. Of equal keys the last counts.
  package init(setting leaves: [Leaf], in base: PagedIndex.Version) throws(PagedIndexFault) {
    self.base = base
    let suite = base.index.suite
    let entries = Self.entries(leaves, suite)
    hashes.reserve(32 * entries.count)
    entryBytes.reserveCapacity(4 * IndexEntry.byteCount * entries.count)
    nodes.reserveCapacity(8 * entries.count)
    pages.reserveCapacity(entries.count)
    parts.reserveCapacity(Page.parts.upperBound * entries.count)
    let isCached = base.index.used.pages <= base.index.pages.cachedMax
    var scratch = Scratch(fetched: isCached ? entries.count : 0)
    top = try set(entries, entries.indices, in: base.top, depth: 0, base.index.trie, &scratch)
    hashes.run(suite)
  }

  /// Replaces `tail` by the bytes that a page gets.
  /// - Returns: The link to the page with these bytes.
  func tail(ofPage position: Int, number: UInt32, into tail: inout [UInt8]) -> PageLink {
    let page = pages[position]
    let link = PageLink(
      number: number,
      checksum: entryBytes.checksum(of: page.appended, after: page.base?.checksum ?? 0),
      count: (page.base?.count ?? 0) + UInt8(page.appended.count / IndexEntry.byteCount))
    tail.removeAll(keepingCapacity: true)
    tail.append(page.appended, of: entryBytes)
    Page.writeSummary(of: link, depth: page.depth, to: &tail) {
      hashes[parts[position * Page.parts.upperBound + $0]]
    }
    return link
  }

  private static func entries(_ leaves: [Leaf], _ suite: any CryptoSuite) -> [IndexEntry] {
    var sorted: [Leaf] = []
    sorted.reserveCapacity(leaves.count)
    // The sort is stable.
    for leaf in leaves.sorted(by: { $0.key < $1.key }) {
      if sorted.last?.key == leaf.key { sorted.removeLast() }
      sorted.append(leaf)
    }
    let pairs = sorted.map { ($0.key, $0.digest) }
    return zip(sorted, suite.hashes(domain: HashPlan.leafDomain, ofPairs: pairs)).map {
      IndexEntry(key: $0.key, hash: $1, address: $0.address)
    }
  }

  /// Sets sorted entries below a branch, and copies the nodes on their paths.
  private mutating func set(
    _ entries: [IndexEntry], _ range: Range<Int>, in branch: Branch, depth: Int, _ trie: Trie,
    _ scratch: inout Scratch
  ) throws(PagedIndexFault) -> Draft {
    if range.isEmpty { return Draft(hash: hashes.known(branch.hash), target: .kept(branch.link)) }
    switch branch.link {
    case .empty:
      return build(entries, range, depth: depth)
    case .node(let number):
      if range.upperBound > scratch.fetched, range.count <= Self.fetchedMax {
        let keys = entries[range].map(\.key)
        base.index.pages.announce(trie.pages(of: keys, from: branch, depth: depth))
        scratch.fetched = range.upperBound
      }
      replaced.nodes.append(number)
      let (node, (left, right)) = (trie[number], entries.halves(of: range, depth: depth))
      return parent(
        try set(entries, left, in: node.left, depth: depth + 1, trie, &scratch),
        try set(entries, right, in: node.right, depth: depth + 1, trie, &scratch))
    case .page(let link):
      scratch.entries.removeAll(keepingCapacity: true)
      for position in range { scratch.entries.append(entries[position]) }
      let page = try base.index.pages.page(link, through: &scratch.page)
      return set(&scratch.entries, in: page, depth: depth)
    }
  }

  /// Appends entries to a page. If they do not fit, they go to new pages with its living ones.
  private mutating func set(_ entries: inout [IndexEntry], in page: Page, depth: Int) -> Draft {
    guard page.count + entries.count <= Page.entriesMax else {
      replaced.pages.append(page.link.number)
      page.collect(eighths: .max, depth: depth, into: &entries)
      return build(entries, entries.indices, depth: depth)
    }
    let target = addPage(entries, entries.indices, to: page.link, depth: depth)
    var changed = UInt8.max
    if page.hasSummary(depth: depth) {
      changed = entries.reduce(0) { $0 | 1 &<< Page.eighth(of: $1.key, depth: depth) }
      for part in Page.parts { self[part: part] = hashes.known(page.hash(ofPart: part)) }
    }
    page.collect(eighths: changed, depth: depth, into: &entries)
    return Draft(hash: hash(part: 1, entries, entries.indices, depth: depth), target: target)
  }

  /// New pages for sorted entries. The trie follows the keys, so chosen keys overfill no page.
  private mutating func build(_ entries: [IndexEntry], _ range: Range<Int>, depth: Int) -> Draft {
    if range.isEmpty { return Draft(hash: .empty, target: .kept(.empty)) }
    guard range.count > Page.entriesAtBirth else {
      let target = addPage(entries, range, to: nil, depth: depth)
      return Draft(hash: hash(part: 1, entries, range, depth: depth), target: target)
    }
    let (left, right) = entries.halves(of: range, depth: depth)
    return parent(build(entries, left, depth: depth + 1), build(entries, right, depth: depth + 1))
  }

  private mutating func parent(_ left: Draft, _ right: Draft) -> Draft {
    nodes.append((left, right))
    return Draft(hash: hashes.parent(left.hash, right.hash), target: .node(Int32(nodes.count - 1)))
  }

  private mutating func addPage(
    _ entries: [IndexEntry], _ range: Range<Int>, to base: PageLink?, depth: Int
  ) -> Draft.Target {
    let start = entryBytes.count
    var filter = KeyFilter()
    for position in range {
      entries[position].write(to: &entryBytes)
      filter.add(entries[position].key)
    }
    pages.append(
      PageDraft(base: base, appended: start..<entryBytes.count, filter: filter, depth: depth))
    parts += repeatElement(.empty, count: Page.parts.upperBound)
    return .page(Int32(pages.count - 1))
  }

  /// Hashes a part of the newest page.
  /// - Parameter entries: All of the eighths that changed. A part without any keeps its hash.
  private mutating func hash(
    part: Int, _ entries: [IndexEntry], _ range: Range<Int>, depth: Int
  ) -> HashPlan.Term {
    if range.isEmpty { return self[part: part] }
    if part >= Page.firstEighth {
      self[part: part] = hashes.subtree(entries, range, depth: depth)
    } else {
      let halves = entries.halves(of: range, depth: depth)
      let left = hash(part: 2 * part, entries, halves.left, depth: depth + 1)
      let right = hash(part: 2 * part + 1, entries, halves.right, depth: depth + 1)
      self[part: part] = hashes.parent(left, right)
    }
    return self[part: part]
  }

  private subscript(part part: Int) -> HashPlan.Term {
    get { parts[parts.count - Page.parts.upperBound + part] }
    set { parts[parts.count - Page.parts.upperBound + part] = newValue }
  }
}
