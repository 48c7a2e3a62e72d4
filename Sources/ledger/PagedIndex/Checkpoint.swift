package import Cryptography
package import Storage
internal import Synchronization

/// The file from which a start gets the trie of one version.
///
///     "YLINDEX2" ‖ part ‖ …
///     part     length 1 ‖ label ‖ branch ‖ … ‖ CRC-32C of all bytes before it 4
///
/// The first part has a whole trie. Each later one has the branches that changed since the part
/// before. When those parts are as large as the first, a new file replaces this one.
package enum Checkpoint {
  /// The version that the file ends with. It holds its pages but not its nodes.
  struct Saved {
    let version: UInt64
    /// The end of the first part.
    let wholeBytes: Int
    let end: CheckpointEnd

    var hasRoom: Bool { end.offset < 2 * wholeBytes }
  }

  private static let fileName: String = "index.checkpoint"
  private static let draftName: String = "index.checkpoint.new"
  private static let magic: [UInt8] = Array("YLINDEX2".utf8)
  /// Bytes that are read or written in one call.
  static let portionBytes: Int = 64 << 10
  static let malformed: PagedIndexFault =
    .damaged(reason: "the file \(fileName) is incomplete or damaged")

  /// Makes a version the one that `load` finds, also after a power cut. One call at a time.
  /// - Parameter label: Tells the caller which state this is; at most 255 bytes.
  package static func save(_ version: PagedIndex.Version, label: [UInt8]) throws(StorageFault) {
    defer { withExtendedLifetime(version) {} }
    let index = version.index
    try index.pages.sync()
    let appended = try appendChanges(of: version, label)
    let saved = if let appended { appended } else { try writeWhole(version, label) }
    index.memory.withLock { memory in
      memory.pages.hold(version.number)
      if let former = memory.saved { memory.pages.release(former.version) }
      memory.saved = saved
    }
  }

  /// - Returns: `nil` if a whole checkpoint is due.
  private static func appendChanges(
    of version: PagedIndex.Version, _ label: [UInt8]
  ) throws(StorageFault) -> Saved? {
    let index = version.index
    guard let former = index.memory.withLock({ $0.saved }), former.hasRoom,
      former.version <= version.number, let file = try index.folder.open(fileName),
      former.end.isThat(of: file)
    else { return nil }
    var writer = CheckpointWriter(to: file, after: former.end)
    let end = try writer.write(version, since: former.version, label: label)
    return Saved(version: version.number, wholeBytes: former.wholeBytes, end: end)
  }

  private static func writeWhole(
    _ version: PagedIndex.Version, _ label: [UInt8]
  ) throws(StorageFault) -> Saved {
    let folder = version.index.folder
    var writer = CheckpointWriter(to: try folder.create(draftName), beginningWith: magic)
    let end = try writer.write(version, since: nil, label: label)
    try folder.rename(draftName, to: fileName)
    return Saved(version: version.number, wholeBytes: end.offset, end: end)
  }

  /// Opens the folder's index as of its checkpoint. Later writes to its pages count for nothing.
  ///
  /// A later part that is incomplete ends the file, as after a power cut. If it was damaged
  /// instead, pages of the version before it may be in other use, and their checksums tell that.
  package static func load(
    from folder: any StoreFolder, suite: any CryptoSuite, cachedPages: Int
  ) throws(PagedIndexFault) -> (version: PagedIndex.Version, label: [UInt8]) {
    var reader = CheckpointReader(file: try open(fileName, in: folder))
    let pages = PageFile(try open(PagedIndex.fileName, in: folder), cachedPages: cachedPages)
    guard try reader.bytes(magic.count) == magic, reader.hasSoundPart else { throw malformed }
    var trie = LoadedTrie()
    var label = try trie.takePart(from: &reader)
    let wholeBytes = reader.end.offset
    while reader.hasSoundPart { label = try trie.takePart(from: &reader) }
    let top = trie.finish(suite)
    trie.memory.saved = Saved(version: 0, wholeBytes: wholeBytes, end: reader.end)
    trie.memory.pages.hold(0)
    let index = PagedIndex(suite: suite, folder: folder, pages: pages, memory: trie.memory)
    return (PagedIndex.Version(of: index, number: 0, top: top), label)
  }

  /// Empties the file, before the pages that it names are replaced.
  static func discard(in folder: any StoreFolder) throws(StorageFault) {
    guard try folder.open(fileName) != nil else { return }
    _ = try folder.create(draftName)
    try folder.rename(draftName, to: fileName)
  }

  private static func open(
    _ name: String, in folder: any StoreFolder
  ) throws(PagedIndexFault) -> any RandomAccessFile {
    do { if let file = try folder.open(name) { return file } } catch { throw .storage(error) }
    throw .damaged(reason: "the file \(name) is missing")
  }
}

/// The place behind a part of a checkpoint.
struct CheckpointEnd {
  var offset: Int = 0
  /// The checksum of all bytes before the offset.
  var checksum: UInt32 = 0
  /// The last four bytes.
  var seal: UInt32 = 0

  /// Whether nobody has emptied or replaced the file.
  func isThat(of file: any RandomAccessFile) -> Bool {
    var last = [UInt8](repeating: 0, count: 4)
    guard (try? file.read(into: &last, at: offset - last.count)) != nil else { return false }
    return last.count == 4 && last.integer(at: 0) == seal
  }
}

/// A branch as a part lists it. A part lists those without a node, from left to right.
///
///     depth 1 ‖ count of entries 1 ‖ page 4 ‖ checksum 4 ‖ hash 32 ‖ filter 32
///     depth 1 ‖ ff
///
/// An empty branch has no entries. The short form stands for a whole subtree that has not changed.
enum ListedBranch {
  case kept
  case set(Branch, KeyFilter)

  static let keptMark: UInt8 = 0xff
  /// Those behind the count.
  static let detailBytes: Int = 40 + KeyFilter.byteCount

  init(count: UInt8, reading bytes: [UInt8], at offset: Int) {
    let page = PageLink(
      number: bytes.integer(at: offset), checksum: bytes.integer(at: offset + 4), count: count)
    let branch = Branch(hash: bytes.digest(at: offset + 8), link: count == 0 ? .empty : .page(page))
    self = .set(branch, KeyFilter(reading: bytes, at: offset + 40))
  }

  func write(depth: Int, to bytes: inout [UInt8]) {
    bytes.append(UInt8(depth))
    guard case .set(let branch, let filter) = self else { return bytes.append(Self.keptMark) }
    var link = PageLink(number: 0, checksum: 0, count: 0)
    if case .page(let page) = branch.link { link = page }
    bytes.append(link.count)
    bytes.append(bigEndian: link.number)
    bytes.append(bigEndian: link.checksum)
    bytes.append(digest: branch.hash)
    filter.write(to: &bytes)
  }
}
