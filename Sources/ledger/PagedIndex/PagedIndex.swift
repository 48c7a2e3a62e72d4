package import Cryptography
package import Storage
internal import Synchronization

/// Why an index cannot be read or written.
package enum PagedIndexFault: Error, Hashable, Sendable {
  /// Its files do not hold what was written. The caller builds a new index.
  case damaged(reason: String)
  case storage(StorageFault)
}

/// A Merkle map with the hashes of `IndexTree`, in which a key costs one page at any size.
///
/// A binary trie in memory leads to pages in a file. One read says whether a key exists, where its
/// value is, and what its siblings are; a filter tells most absent keys without it.
/// One thread writes, and any thread reads.
/// - Source: docs/spec/09-storage.md, rule L13.
package final class PagedIndex: Sendable {
  /// One state of the index. Its nodes and pages stay for as long as this object lives.
  package final class Version: Sendable {
    package let index: PagedIndex
    let number: UInt64
    let top: Branch

    init(of index: PagedIndex, number: UInt64, top: Branch) {
      (self.index, self.number, self.top) = (index, number, top)
    }

    deinit {
      index.memory.withLock { [number] memory in
        memory.nodes.release(number)
        memory.pages.release(number)
      }
    }

    package var root: Digest { top.hash }
  }

  struct Memory {
    var trie: Trie = Trie()
    var nodes: Slots = Slots()
    var pages: Slots = Slots()
    /// By page number.
    var filters: Chunks<KeyFilter> = Chunks()
    /// By page number: the newest version that wrote to the page.
    var lastWrites: Chunks<UInt64> = Chunks()
    var saved: Checkpoint.Saved?

    mutating func add(_ node: Trie.Node) -> UInt32 {
      let number = nodes.take()
      trie.nodes.put(node, at: number)
      return number
    }
  }

  static let fileName: String = "index"

  let suite: any CryptoSuite
  let folder: any StoreFolder
  let pages: PageFile
  let memory: Mutex<Memory>

  init(suite: any CryptoSuite, folder: any StoreFolder, pages: PageFile, memory: Memory) {
    (self.suite, self.folder, self.pages) = (suite, folder, pages)
    self.memory = Mutex(memory)
  }

  /// Begins an index without keys, in the place of the folder's present one.
  package static func create(
    in folder: any StoreFolder, suite: any CryptoSuite, cachedPages: Int
  ) throws(StorageFault) -> Version {
    try Checkpoint.discard(in: folder)
    let pages = PageFile(try folder.create(fileName), cachedPages: cachedPages)
    let index = PagedIndex(suite: suite, folder: folder, pages: pages, memory: Memory())
    return Version(of: index, number: 0, top: .empty)
  }

  /// The nodes and pages that all versions and the checkpoint occupy together.
  package var used: (nodes: Int, pages: Int) {
    memory.withLock { ($0.nodes.usedCount, $0.pages.usedCount) }
  }

  /// The memory that grows with the keys. The cache of pages does not.
  package var memoryBytes: Int {
    let slotBytes = MemoryLayout<UInt64>.stride
    let nodeBytes = MemoryLayout<Trie.Node>.stride + slotBytes
    // A page also has its last write, and a place in the cache.
    let pageBytes = MemoryLayout<KeyFilter>.stride + 2 * slotBytes + MemoryLayout<UInt32>.stride
    return memory.withLock { $0.nodes.count * nodeBytes + $0.pages.count * pageBytes }
  }

  /// For the writer alone: a copy that outlived the next write would make that copy the nodes.
  var trie: Trie { memory.withLock { $0.trie } }
}

extension IndexChange {
  /// Writes the pages, without a sync.
  /// - Throws: If the device fails. Existing versions stay readable, and none can follow them.
  package func apply() throws(StorageFault) -> PagedIndex.Version {
    guard !pages.isEmpty else { return base }
    let index = base.index
    let numbers = try index.memory.withLock { (memory) throws(StorageFault) -> [UInt32] in
      guard memory.pages.newest == base.number else {
        throw .failed(reason: "an earlier write of the index has failed")
      }
      memory.pages.beginVersion(replacing: replaced.pages)
      return pages.map { $0.base?.number ?? memory.pages.take() }
    }
    var tail = [UInt8](capacity: Page.byteCount)
    let links = try pages.indices.map { (position) throws(StorageFault) -> PageLink in
      let link = self.tail(ofPage: position, number: numbers[position], into: &tail)
      try index.pages.write(tail, after: Int(pages[position].base?.count ?? 0), of: link)
      return link
    }
    let top = index.memory.withLock { memory in
      for (page, number) in zip(pages, numbers) {
        var filter = page.filter
        if page.base != nil { filter.add(allOf: memory.filters[number]) }
        memory.filters.put(filter, at: number)
        memory.lastWrites.put(base.number + 1, at: number)
      }
      return addNodes(over: links, to: &memory)
    }
    return PagedIndex.Version(of: index, number: base.number + 1, top: top)
  }

  private func addNodes(over pages: [PageLink], to memory: inout PagedIndex.Memory) -> Branch {
    var added: [Link] = []
    func branch(_ draft: Draft) -> Branch {
      let link: Link =
        switch draft.target {
        case .kept(let link): link
        case .node(let position): added[Int(position)]
        case .page(let position): .page(pages[Int(position)])
        }
      return Branch(hash: hashes[draft.hash], link: link)
    }
    added.reserveCapacity(nodes.count)
    memory.nodes.beginVersion(replacing: replaced.nodes)
    for (left, right) in nodes {
      added.append(.node(memory.add(Trie.Node(left: branch(left), right: branch(right)))))
    }
    return branch(top)
  }
}
