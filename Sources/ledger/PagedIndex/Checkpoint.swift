package import Cryptography
package import Storage
internal import Synchronization

/// The file from which a start gets the trie of one version.
///
///     "YLINDEX2" ‖ length 1 ‖ label ‖ branch ‖ … ‖ CRC-32C of all that 4
///     branch   depth 1 ‖ count of entries 1 ‖ page 4 ‖ checksum 4 ‖ hash 32 ‖ filter 32
///
/// The branches are those without a node, from left to right. An empty one has no entries.
package enum Checkpoint {
  private static let fileName: String = "index.checkpoint"
  private static let draftName: String = "index.checkpoint.new"
  private static let magic: [UInt8] = Array("YLINDEX2".utf8)
  private static let filterStart: Int = 42
  private static let branchBytes: Int = filterStart + KeyFilter.byteCount
  /// Bytes that are read or written in one call.
  fileprivate static let portionBytes: Int = 64 << 10

  /// Makes a version the one that `load` finds, also after a power cut. One call at a time.
  /// - Parameter label: Tells the caller which state this is; at most 255 bytes.
  package static func save(_ version: PagedIndex.Version, label: [UInt8]) throws(StorageFault) {
    defer { withExtendedLifetime(version) {} }
    let index = version.index
    try index.pages.sync()
    let file = try index.folder.create(draftName)
    var bytes = magic + [UInt8(label.count)] + label
    var (written, checksum): (Int, UInt32) = (0, 0)
    var walk = Walk(from: version.top, in: index)
    while let (branch, depth) = walk.next() {
      write(branch, depth: depth, of: index, to: &bytes)
      guard bytes.count >= portionBytes else { continue }
      try file.write(bytes, at: written)
      checksum = bytes.checksum(of: bytes.indices, after: checksum)
      written += bytes.count
      bytes.removeAll(keepingCapacity: true)
    }
    bytes.append(bigEndian: bytes.checksum(of: bytes.indices, after: checksum))
    try file.write(bytes, at: written)
    try file.sync()
    try index.folder.rename(draftName, to: fileName)
    index.memory.withLock { memory in
      memory.pages.hold(version.number)
      if let former = memory.saved { memory.pages.release(former) }
      memory.saved = version.number
    }
  }

  /// Opens the folder's index as of its checkpoint. Later writes to its pages count for nothing.
  package static func load(
    from folder: any StoreFolder, suite: any CryptoSuite, cachedPages: Int
  ) throws(PagedIndexFault) -> (version: PagedIndex.Version, label: [UInt8]) {
    var reader = Reader(file: try open(fileName, in: folder))
    let pages = PageFile(try open(PagedIndex.fileName, in: folder), cachedPages: cachedPages)
    guard try reader.take(magic.count) == magic else { throw malformed }
    let label = try reader.take(Int(try reader.take(1)[0]))
    var memory = PagedIndex.Memory(saved: 0)
    var (used, filters): ([UInt32], [KeyFilter]) = ([], [])
    // Left branches that wait for their siblings.
    var open: [(branch: Branch, depth: Int)] = []
    while open.last?.depth != 0 {
      let bytes = try reader.take(branchBytes)
      var (branch, depth) = read(bytes)
      guard depth >= open.last?.depth ?? 0 else { throw malformed }
      if case .page(let link) = branch.link {
        used.append(link.number)
        filters.append(KeyFilter(reading: bytes, at: filterStart))
      }
      while open.last?.depth == depth {
        let left = open.removeLast().branch
        branch = Branch(
          hash: suite.hash(domain: HashPlan.nodeDomain, left.hash, branch.hash),
          link: memory.add(Trie.Node(left: left, right: branch)))
        depth -= 1
      }
      open.append((branch, depth))
    }
    let checksum = reader.checksum
    guard try reader.take(4).integer(at: 0) == checksum else { throw malformed }
    memory.pages = Slots(used: used)
    memory.pages.hold(0)
    for number in 0..<(used.max().map { $0 + 1 } ?? 0) {
      memory.filters.put(KeyFilter(), at: number)
    }
    for (number, filter) in zip(used, filters) { memory.filters.put(filter, at: number) }
    let index = PagedIndex(suite: suite, folder: folder, pages: pages, memory: memory)
    return (PagedIndex.Version(of: index, number: 0, top: open[0].branch), label)
  }

  /// Empties the file, before the pages that it names are replaced.
  static func discard(in folder: any StoreFolder) throws(StorageFault) {
    guard try folder.open(fileName) != nil else { return }
    _ = try folder.create(draftName)
    try folder.rename(draftName, to: fileName)
  }

  fileprivate static let malformed: PagedIndexFault =
    .damaged(reason: "the file \(fileName) is incomplete or damaged")

  private static func open(
    _ name: String, in folder: any StoreFolder
  ) throws(PagedIndexFault) -> any RandomAccessFile {
    do { if let file = try folder.open(name) { return file } } catch { throw .storage(error) }
    throw .damaged(reason: "the file \(name) is missing")
  }

  private static func write(
    _ branch: Branch, depth: Int, of index: PagedIndex, to bytes: inout [UInt8]
  ) {
    var (link, filter) = (PageLink(number: 0, checksum: 0, count: 0), KeyFilter())
    if case .page(let page) = branch.link {
      (link, filter) = (page, index.memory.withLock { $0.filters[page.number] })
    }
    bytes.append(UInt8(depth))
    bytes.append(link.count)
    bytes.append(bigEndian: link.number)
    bytes.append(bigEndian: link.checksum)
    bytes.append(digest: branch.hash)
    filter.write(to: &bytes)
  }

  private static func read(_ bytes: [UInt8]) -> (branch: Branch, depth: Int) {
    let page = PageLink(
      number: bytes.integer(at: 2), checksum: bytes.integer(at: 6), count: bytes[1])
    let link: Link = page.count == 0 ? .empty : .page(page)
    return (Branch(hash: bytes.digest(at: 10), link: link), Int(bytes[0]))
  }
}

/// Reads a file from its start, and keeps the checksum of the bytes that were taken.
private struct Reader {
  let file: any RandomAccessFile
  private(set) var checksum: UInt32 = 0
  private var offset: Int = 0
  private var unread: ArraySlice<UInt8> = []

  init(file: any RandomAccessFile) {
    self.file = file
  }

  mutating func take(_ count: Int) throws(PagedIndexFault) -> [UInt8] {
    if unread.count < count {
      var portion = [UInt8](repeating: 0, count: Checkpoint.portionBytes)
      guard (try? file.read(into: &portion, at: offset)) != nil, portion.count >= count else {
        throw Checkpoint.malformed
      }
      unread = portion[...]
    }
    let bytes = Array(unread.prefix(count))
    unread = unread.dropFirst(count)
    offset += count
    checksum = bytes.checksum(of: bytes.indices, after: checksum)
    return bytes
  }
}
