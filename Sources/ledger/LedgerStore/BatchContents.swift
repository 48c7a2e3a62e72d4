internal import Cryptography
internal import LedgerModel
internal import Storage

/// The attachments of one batch, in the order of its calls, as chunks of the table `contents`.
///
///     key      the first 20 bytes of the batch's digest ‖ number of the chunk 2
///     chunk    (length 4 ‖ content) for each
///     place    key ‖ offset in the chunk 2
///
/// The rows follow from the batch alone, so storing or repairing it again changes nothing else.
struct BatchContents {
  /// The most that a chunk with several contents has.
  private static let chunkBytes: Int = 32 << 10
  private static let nameBytes: Int = 20

  private let name: [UInt8]

  init(ofBatch digest: Digest) {
    name = Array(digest.bytes.prefix(Self.nameBytes))
  }

  func put(_ transactions: [Transaction], _ write: inout WriteBatch) {
    // The contents of the open chunk, and the transaction of each.
    var open: [(transaction: Int, range: Range<Int>)] = []
    var (number, offset): (UInt16, Int) = (0, 0)
    var rows: [Finder.Row] = []
    func endChunk() {
      guard !open.isEmpty else { return }
      write.put(
        Tables.chunks, key: { $0 += key(number) },
        value: { chunk in
          for (transaction, content) in open {
            chunk.append(bigEndian: UInt32(content.count))
            chunk.append(content, of: transactions[transaction].contents.bytes)
          }
        })
      open.removeAll(keepingCapacity: true)
      (number, offset) = (number + 1, 0)
    }
    for (position, transaction) in transactions.enumerated() {
      for (digest, content) in zip(transaction.callList.digests, transaction.contents.ranges) {
        if offset + 4 + content.count > Self.chunkBytes { endChunk() }
        rows.append((digest.firstWord, UInt64(number) << 16 | UInt64(offset)))
        open.append((position, content))
        offset += 4 + content.count
      }
    }
    endChunk()
    Finder.content.put(rows, &write) { place, key in
      key.append(name.indices, of: name)
      key.append(bigEndian: UInt32(place))
    }
  }

  /// The first `count` contents, unchecked, and the keys of their chunks. They are fewer if a chunk
  /// is missing or cut off, and none for a batch that format 1 stored.
  func read(
    _ count: Int, from store: any KeyValueStore
  ) throws(LedgerFault) -> (contents: [[UInt8]], keys: [[UInt8]]) {
    var found: (contents: [[UInt8]], keys: [[UInt8]]) = ([], [])
    for number in 0..<UInt16.max {
      guard found.contents.count < count, let chunk = try store.value(Tables.chunks, key(number))
      else { break }
      found.keys.append(key(number))
      var offset = 0
      while let content = Self.content(in: chunk, at: offset) {
        found.contents.append(content)
        offset += 4 + content.count
      }
    }
    return found
  }

  /// Checks that each content of a sound batch can be found by its digest.
  func checkFinder(_ transactions: [Transaction], in store: any KeyValueStore) throws(LedgerFault) {
    guard try !read(1, from: store).keys.isEmpty else { return }
    var expected = WriteBatch()
    put(transactions, &expected)
    for row in expected.rows where expected.tables[row.table] == Tables.finder {
      let key = Array(expected.bytes[row.key])
      guard try store.value(Tables.finder, key) != nil else {
        throw .missing(what: "place of an attachment", place: key.hex)
      }
    }
  }

  /// The content with this digest, from any batch that has a sound copy of it.
  static func content(
    _ digest: Digest, in store: any KeyValueStore, _ suite: any CryptoSuite
  ) throws(LedgerFault) -> [UInt8]? {
    var damage: LedgerFault?
    let found = try Finder.content.first(for: digest, in: store) {
      (place) throws(LedgerFault) -> [UInt8]? in
      do throws(LedgerFault) {
        guard let offset = UInt16(bigEndian: place.suffix(2)),
          let chunk = try store.value(Tables.chunks, place.dropLast(2))
        else { return nil }
        let content = content(in: chunk, at: Int(offset))
        let hash = content.map { suite.hash(.attachment, $0) }
        guard hash?.firstWord == digest.firstWord else { throw .otherContent(than: digest) }
        return hash == digest ? content : nil
      } catch {
        // Each further copy would wait for the object store too.
        if error.isArchiveAway { throw error }
        damage = error
        return nil
      }
    }
    if found == nil, let damage { throw damage }
    return found
  }

  private func key(_ number: UInt16) -> [UInt8] { name + number.bigEndianBytes }

  private static func content(in chunk: [UInt8], at offset: Int) -> [UInt8]? {
    guard offset + 4 <= chunk.count else { return nil }
    let end = offset + 4 + Int(chunk.integer(at: offset, as: UInt32.self))
    return end <= chunk.count ? Array(chunk[offset + 4..<end]) : nil
  }
}

extension LedgerFault {
  static func otherContent(than digest: Digest) -> LedgerFault {
    .malformed(what: "attachment", place: digest.hex, reason: "the content has another digest")
  }
}
