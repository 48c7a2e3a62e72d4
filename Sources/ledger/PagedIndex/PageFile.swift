internal import Cryptography
internal import Storage
internal import Synchronization

/// The file of pages. Those that were looked up or made last stay in memory, so that executing and
/// committing a block share one read of each.
final class PageFile: Sendable {
  /// Fewer pages are read about as fast one by one.
  private static let announcedMin: Int = 8

  let cachedMax: Int
  private let file: any RandomAccessFile
  private let cache: Mutex<PageCache>

  init(_ file: any RandomAccessFile, cachedPages: Int) {
    (self.file, cachedMax) = (file, cachedPages)
    cache = Mutex(PageCache(capacity: cachedPages))
  }

  func page(_ link: PageLink) throws(PagedIndexFault) -> Page {
    if let bytes = cache.withLock({ $0[link] }) { return Page(link: link, bytes: bytes) }
    var bytes = cache.withLock { $0.takeSpare() }
    try read(link, into: &bytes)
    cache.withLock { if $0[link] == nil { $0.keep(bytes, of: link) } }
    return Page(link: link, bytes: bytes)
  }

  /// A page that the caller is about to change. Of a large index hardly any is needed again soon,
  /// so it displaces no other, and `buffer` stays in the processor's cache from page to page.
  func page(_ link: PageLink, through buffer: inout [UInt8]) throws(PagedIndexFault) -> Page {
    let (kept, isFull) = cache.withLock { ($0[link], $0.isFull) }
    if let kept { return Page(link: link, bytes: kept) }
    guard isFull else { return try page(link) }
    if buffer.isEmpty { buffer = [UInt8](repeating: 0, count: Page.byteCount) }
    try read(link, into: &buffer)
    return Page(link: link, bytes: buffer)
  }

  /// Checks all that comes from the file: a wrong "absent" would split this node off its chain.
  private func read(_ link: PageLink, into bytes: inout [UInt8]) throws(PagedIndexFault) {
    do { try file.read(into: &bytes, at: Int(link.number) * Page.byteCount) } catch {
      throw .damaged(reason: "page \(link.number) cannot be read: \(error)")
    }
    let end = Int(link.count) * IndexEntry.byteCount
    guard bytes.count == Page.byteCount, bytes.checksum(of: 0..<end) == link.checksum else {
      throw .damaged(reason: "page \(link.number) does not have its checksum")
    }
  }

  /// Lets the device fetch these pages side by side.
  func announce(_ links: [PageLink?]) {
    guard links.count >= Self.announcedMin else { return }
    let missing = cache.withLock { cache in links.filter { $0.map { cache.has($0) } == false } }
    for case let link? in missing {
      let start = Int(link.number) * Page.byteCount
      file.announce(start..<start + Page.byteCount)
    }
  }

  /// Writes entries and their summary behind the first `kept` entries of a page.
  /// - Parameter link: The page with these entries.
  func write(_ tail: [UInt8], after kept: Int, of link: PageLink) throws(StorageFault) {
    let start = Int(link.number) * Page.byteCount
    guard kept == 0 else {
      try file.write(tail, at: start + kept * IndexEntry.byteCount)
      return cache.withLock { $0.append(tail, after: kept, of: link) }
    }
    // A whole page, or the system would first read the rest from the device.
    var bytes = cache.withLock { $0.takeSpare() }
    bytes.removeAll(keepingCapacity: true)
    bytes += tail
    bytes += repeatElement(0, count: Page.byteCount - tail.count)
    try file.write(bytes, at: start)
    cache.withLock { $0.keep(bytes, of: link) }
  }

  func sync() throws(StorageFault) { try file.sync() }
}

/// A ring of pages, in which the oldest makes room.
private struct PageCache {
  private let capacity: Int
  private var ring: [(link: PageLink, bytes: [UInt8])] = []
  private var oldest: Int = 0
  /// For each page number, where in the ring it was last put.
  private var positions: [UInt32] = []
  /// The buffer of the page that made room last.
  private var spare: [UInt8]?

  init(capacity: Int) {
    self.capacity = capacity
  }

  var isFull: Bool { ring.count == capacity }

  /// A page with further entries serves older links too.
  func has(_ link: PageLink) -> Bool {
    position(of: link).map { ring[$0].link.count >= link.count } ?? false
  }

  subscript(link: PageLink) -> [UInt8]? {
    has(link) ? ring[Int(positions[Int(link.number)])].bytes : nil
  }

  mutating func takeSpare() -> [UInt8] {
    spare.take() ?? [UInt8](repeating: 0, count: Page.byteCount)
  }

  mutating func keep(_ bytes: [UInt8], of link: PageLink) {
    let position = position(of: link) ?? makeRoom()
    positions += repeatElement(0, count: max(0, Int(link.number) + 1 - positions.count))
    positions[Int(link.number)] = UInt32(position)
    guard position < ring.count else { return ring.append((link, bytes)) }
    spare = ring[position].bytes
    ring[position] = (link, bytes)
  }

  mutating func append(_ tail: [UInt8], after kept: Int, of link: PageLink) {
    guard let position = position(of: link), ring[position].link.count == kept else { return }
    let start = kept * IndexEntry.byteCount
    ring[position].bytes.overwrite(from: start, with: tail)
    ring[position].link = link
  }

  private mutating func makeRoom() -> Int {
    defer { oldest = (oldest + 1) % capacity }
    return oldest
  }

  private func position(of link: PageLink) -> Int? {
    guard link.number < positions.count else { return nil }
    let position = Int(positions[Int(link.number)])
    return ring[position].link.number == link.number ? position : nil
  }
}
