package import Cryptography
internal import Storage

/// One key with its leaf's hash and its value's address.
package struct IndexEntry: Hashable, Sendable {
  static let byteCount: Int = 72

  package let key: Digest
  /// `H(0x02 ‖ key ‖ digest of the value)`.
  package let hash: Digest
  /// Where the caller keeps the value.
  package let address: UInt64

  func write(to bytes: inout [UInt8]) {
    bytes.append(digest: key)
    bytes.append(digest: hash)
    bytes.append(bigEndian: address)
  }
}

/// The keys below one link of the trie. Entries are only appended, and a key's last one counts.
///
///     entry     key 32 ‖ hash 32 ‖ address 8
///     summary   14 hashes ‖ (checksum of the entries + depth) 4 ‖ checksum of the summary 4
///
/// The summary follows the last entry, and has the hashes of the page's halves, quarters and
/// eighths. These *parts* are numbered as in a heap, from 2 to 15. The next entry overwrites the
/// summary, so a reader of an older version computes the hashes again.
struct Page {
  static let byteCount: Int = 4_096
  static let entriesMax: Int = 50
  /// A new page gets no more, so that it is not full again at once.
  static let entriesAtBirth: Int = 44
  static let parts: Range<Int> = 2..<16
  static let firstEighth: Int = 8
  static let summaryBytes: Int = 14 * 32 + 8

  let link: PageLink
  /// From the page's start. The link's entries have been checked.
  let bytes: [UInt8]

  var count: Int { Int(link.count) }

  private subscript(position: Int) -> IndexEntry {
    let start = position * IndexEntry.byteCount
    return IndexEntry(
      key: bytes.digest(at: start), hash: bytes.digest(at: start + 32),
      address: bytes.integer(at: start + 64))
  }

  func entry(of key: Digest) -> IndexEntry? {
    let first = key.firstWord
    for position in (0..<count).reversed()
    where bytes.integer(at: position * IndexEntry.byteCount) == first && self[position].key == key {
      return self[position]
    }
    return nil
  }

  /// The entries that count, in the order of their keys.
  var living: [IndexEntry] {
    var entries: [IndexEntry] = []
    collect(eighths: .max, depth: 0, into: &entries)
    return entries
  }

  /// Adds the entries that count to a sorted list, unless it has their keys.
  /// - Parameter eighths: A bit for each eighth that is wanted.
  func collect(eighths: UInt8, depth: Int, into entries: inout [IndexEntry]) {
    // Positions are sorted, not entries, which are 72 times as large.
    var (order, found) = (InlineArray<64, UInt8>(repeating: 0), 0)
    for position in (0..<count).reversed() {
      let bits: UInt16 = bytes.integer(at: position * IndexEntry.byteCount + depth / 8)
      guard eighths &>> UInt8(bits &>> UInt16(13 - depth % 8) & 7) & 1 == 1 else { continue }
      let place = (0..<found).firstPassing { !isKey(at: Int(order[$0]), below: position) }
      guard place == found || isKey(at: position, below: Int(order[place])) else { continue }
      for later in (place..<found).reversed() { order[later + 1] = order[later] }
      order[place] = UInt8(position)
      found += 1
    }
    // They come in order, so only the list's own entries ever move.
    var place = 0
    for index in 0..<found {
      let entry = self[Int(order[index])]
      while place < entries.count, entries[place].key < entry.key { place += 1 }
      if place == entries.count {
        entries.append(entry)
      } else if entries[place].key != entry.key {
        entries.insert(entry, at: place)
      }
      place += 1
    }
  }

  @inline(__always)
  private func isKey(at position: Int, below other: Int) -> Bool {
    let left: UInt64 = bytes.integer(at: position * IndexEntry.byteCount)
    let right: UInt64 = bytes.integer(at: other * IndexEntry.byteCount)
    return left == right ? self[position].key < self[other].key : left < right
  }

  /// The eighth of a page at `depth` in which a key lies, 0 to 7.
  static func eighth(of key: Digest, depth: Int) -> UInt8 {
    (key.bit(depth) ? 4 : 0) | (key.bit(depth + 1) ? 2 : 0) | (key.bit(depth + 2) ? 1 : 0)
  }

  // MARK: Summary

  func hasSummary(depth: Int) -> Bool {
    let start = count * IndexEntry.byteCount
    let end = start + Self.summaryBytes
    return bytes.count >= end && bytes.integer(at: end - 8) == link.checksum &+ UInt32(depth)
      && bytes.integer(at: end - 4) == bytes.checksum(of: start..<end - 4)
  }

  /// Only if the page has a summary.
  func hash(ofPart part: Int) -> Digest {
    bytes.digest(at: count * IndexEntry.byteCount + (part - Self.parts.lowerBound) * 32)
  }

  static func writeSummary(
    of link: PageLink, depth: Int, to bytes: inout [UInt8], hash: (_ part: Int) -> Digest
  ) {
    let start = bytes.count
    bytes.append(digestsOf: parts, hash)
    bytes.append(bigEndian: link.checksum &+ UInt32(depth))
    bytes.append(bigEndian: bytes.checksum(of: start..<bytes.count))
  }
}

extension [IndexEntry] {
  /// Divides sorted entries that share `depth` bits by their next bit.
  func halves(of range: Range<Int>, depth: Int) -> (left: Range<Int>, right: Range<Int>) {
    let middle = range.firstPassing { self[$0].key.bit(depth) }
    return (range.lowerBound..<middle, middle..<range.upperBound)
  }
}

extension Range<Int> {
  /// A binary search for the first number that passes a test, which all later ones pass too.
  @inline(__always)
  fileprivate func firstPassing(_ passes: (Int) -> Bool) -> Int {
    var (low, high) = (lowerBound, upperBound)
    while low < high {
      let middle = (low + high) / 2
      if passes(middle) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
