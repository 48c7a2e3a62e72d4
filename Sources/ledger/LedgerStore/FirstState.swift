package import Cryptography
internal import LedgerModel
package import Storage

/// The state with which a successor chain begins, as a sequence of entries: the records of its log,
/// its assets in the order of their index keys, and its contents in the order of their digests.
///
/// - Source: docs/spec/39-successors.md, rule SC4.
package enum FirstState {
  /// The name of its file, beside the genesis document.
  package static let fileName: String = "first-state"
  /// Bytes of the largest entry: a content behind its kind.
  package static let entryBytesMax: Int = Limits.attachmentBytes + 1
  /// The first byte of an entry. That of a log record is the record's kind.
  static let assetKind: UInt8 = 3
  static let contentKind: UInt8 = 4
  /// Bytes that are gathered for one write.
  static let portionBytes: Int = 4 << 20

  /// The digest of all entries up to this one.
  static func digest(of entry: [UInt8], after earlier: Digest, _ suite: any CryptoSuite) -> Digest {
    suite.hash(.firstState, earlier.bytes + entry)
  }

  /// Gives `take` each entry that a store has.
  /// - Returns: The digest of all.
  package static func read(
    from store: any KeyValueStore, logSize: UInt64, suite: any CryptoSuite,
    take: ([UInt8]) throws -> Void
  ) throws -> Digest {
    var all = Digest.zero
    func give(_ kind: UInt8, _ bytes: [UInt8]) throws {
      let entry = [kind] + bytes
      all = digest(of: entry, after: all, suite)
      try take(entry)
    }
    try store.eachRecord(below: logSize) { try give($0.kind, $0.bytes) }
    try store.eachRow(of: Tables.assets) { try give(assetKind, $0 + $1) }
    try store.eachRow(of: Tables.attachments) { try give(contentKind, $1) }
    return all
  }
}

extension Ledger {
  /// Gives `take` each entry of a successor's first state; another chain has none.
  /// - Throws: `LedgerFault` at the end, if they are not those that the genesis document names.
  package func readFirstState(_ take: ([UInt8]) throws -> Void) throws {
    guard let expected = genesis.predecessor?.firstState else { return }
    let size = try stateRecord(at: 0).executed.logSize
    let found = try FirstState.read(from: store, logSize: size, suite: suite, take: take)
    guard found == expected else {
      throw LedgerFault.inconsistent(
        what: "first state", place: "height 0", expected: "\(expected)", found: "\(found)")
    }
  }

  /// The same for its contents alone.
  package func readInheritedContents(_ take: ([UInt8]) throws -> Void) throws {
    try readFirstState { if $0.first == FirstState.contentKind { try take(Array($0.dropFirst())) } }
  }
}

extension KeyValueStore {
  /// Visits the rows of a table in order, until `visit` throws.
  func eachRow(
    of table: Table, in range: KeyRange = KeyRange(), _ visit: ([UInt8], [UInt8]) throws -> Void
  ) throws {
    var failure: (any Error)?
    try each(table, in: range) { key, value in
      do { try visit(key, value) } catch { failure = error }
      return failure == nil
    }
    if let failure { throw failure }
  }

  /// Visits the log from its first record on. `size` must be the log's size after a block.
  func eachRecord(below size: UInt64, _ visit: (LogRecord) throws -> Void) throws {
    var next: UInt64 = 0
    try eachRow(of: Tables.log, in: KeyRange(to: size.bigEndianBytes)) { key, value in
      let segment = try LogSegment(key: key, decoding: value)
      // A repair may have written segments that overlap.
      for (position, record) in zip(segment.first..., segment.records)
      where position == next && position < size {
        try visit(record)
        next += 1
      }
    }
    guard next == size else { throw LedgerFault.missing(what: "log record", place: "\(next)") }
  }
}
