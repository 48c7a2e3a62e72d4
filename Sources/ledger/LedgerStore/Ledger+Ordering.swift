public import Cryptography
public import LedgerModel
public import Storage
internal import Synchronization
internal import Wire

// What must be durable before this node votes: the batches of a proposal and the journal.

extension Ledger {
  /// Writes what a vote for this block relies on: its batches with all their content, the block
  /// itself, and the consensus journal records that go with it.
  /// - Parameter sync: True before anything leaves the node. Without, the next synced write covers
  ///   this one too, because all tables share one write-ahead log.
  public func prepare(
    _ block: StoredBlock?, batches: [Batch], journal: [JournalEntry], sync: Bool
  ) throws(LedgerFault) {
    let byteCount = batches.reduce(0) { $0 + $1.byteCount }
    var batch = WriteBatch(capacity: byteCount + byteCount / 8)
    put(batches, &batch)
    if let block { batch.put(Tables.proposals, block.header.hash.bytes, block.encoded) }
    JournalRow.put(journal, &batch)
    if sync || !batch.isEmpty {
      try write(batch, sync: sync, journaled: journal.last?.number ?? 0)
    }
  }

  func put(_ batches: [Batch], _ write: inout WriteBatch) {
    for batch in batches {
      write.put(
        Tables.batches, key: { $0.append(digest: batch.digest) },
        value: { batch.write(withAttachments: false, to: &$0) })
      BatchContents(ofBatch: batch.digest).put(batch.transactions, &write)
    }
  }

  /// The consensus journal, oldest first.
  public func journal() throws(LedgerFault) -> [JournalEntry] {
    var entries: [JournalEntry] = []
    for row in try journalRows(in: KeyRange()) { entries += try row.entries() }
    return entries
  }

  private func journalRows(in range: KeyRange) throws(LedgerFault) -> [JournalRow] {
    var rows: [JournalRow] = []
    try scan(Tables.journal, in: range) { key, value in
      rows.append(JournalRow(key: key, value: value))
      return true
    }
    return rows
  }

  /// Whether the owner of this store may have voted for more than its journal knows (N8).
  public func mayHaveForgotten() throws(LedgerFault) -> Bool {
    try get(Tables.meta, Meta.forgotten) != nil
  }

  /// Notes that votes may be forgotten, until `endForgetting`.
  public func beginForgetting() throws(LedgerFault) {
    var batch = WriteBatch()
    batch.put(Tables.meta, Meta.forgotten, [1])
    try write(batch, sync: true)
  }

  /// Notes whose votes this store's journal holds, and finds out whether it may lack some (L10):
  /// if it held another key's so far, or if the watermark names a newer record, or none.
  /// - Parameters:
  ///   - isNew: Whether the key has certainly never voted.
  ///   - watermark: Raised from now on with every vote that becomes durable.
  public func keepVotes(
    of key: [UInt8], isNew: Bool, watermark: any Watermark
  ) throws(LedgerFault) {
    var newest = try newestRecord()
    let before = try get(Tables.meta, Meta.voter)
    let isWhole = before == key && watermark.value.map { $0 <= newest } ?? false
    if isNew || !isWhole {
      // A number of its own: if this note is lost in turn, the store is too old again.
      newest += 1
      var batch = WriteBatch()
      batch.put(Tables.meta, Meta.numbered, newest.bigEndianBytes)
      batch.put(Tables.meta, Meta.voter, key)
      if isNew {
        batch.delete(Tables.meta, Meta.forgotten)
      } else {
        batch.put(Tables.meta, Meta.forgotten, [1])
      }
      try write(batch, sync: true)
      // Only now: what may be forgotten is noted.
      do { try watermark.begin(at: newest) } catch { throw .storage(error) }
    }
    votes.withLock { $0 = (newest, watermark) }
  }

  /// The highest number given to a journal record so far, or to a note about whose votes are here.
  public func newestRecord() throws(LedgerFault) -> UInt64 {
    var newest = try get(Tables.meta, Meta.numbered).flatMap { UInt64(bigEndian: $0) } ?? 0
    try scan(Tables.journal, in: KeyRange(), reversed: true) { key, value in
      newest = max(newest, JournalRow(key: key, value: value).lastNumber)
      return false
    }
    return newest
  }

  /// What was forgotten can do no harm any more.
  public func endForgetting() throws(LedgerFault) {
    var batch = WriteBatch()
    batch.delete(Tables.meta, Meta.forgotten)
    try write(batch, sync: true)
  }

  /// The node's last record of its machine's clock.
  public func keptClock() throws(LedgerFault) -> [UInt8]? { try get(Tables.meta, Meta.clock) }

  public func keep(clock: [UInt8]) throws(LedgerFault) {
    var batch = WriteBatch()
    batch.put(Tables.meta, Meta.clock, clock)
    try write(batch, sync: false)
  }

  /// Forgets journal records below a number: those of views that are final and executed. The
  /// newest stays, so that numbers never begin anew.
  public func pruneJournal(below number: UInt64) throws(LedgerFault) {
    var batch = WriteBatch()
    let end = min(number, try newestRecord())
    for row in try journalRows(in: KeyRange(to: end.bigEndianBytes)) {
      batch.delete(Tables.journal, row.key)
      guard row.lastNumber >= end else { continue }
      JournalRow.put(try row.entries().filter { $0.number >= end }, &batch)
    }
    if !batch.isEmpty { try write(batch, sync: false) }
  }

  /// A block that was proposed and is not executed yet.
  public func proposal(_ hash: Digest) throws(LedgerFault) -> StoredBlock? {
    try get(Tables.proposals, hash.bytes).map { (bytes) throws(LedgerFault) in
      try StoredBlock(decoding: bytes, suite: suite, place: hash.hex)
    }
  }

  /// The transactions of a batch, without attachments.
  public func transactions(ofBatch digest: Digest) throws(LedgerFault) -> [Transaction] {
    guard let bytes = try get(Tables.batches, digest.bytes) else {
      throw .missing(what: "batch", place: digest.hex)
    }
    do {
      return try WirePeerBatch.list(in: bytes, limit: bytes.count, most: bytes.count).map {
        try Transaction(decoding: $0, suite: suite, attachmentsIncluded: false)
      }
    } catch {
      throw .malformed(what: "batch", place: digest.hex, reason: "\(error)")
    }
  }
}

/// A record of the consensus journal, numbered in the order of writing.
public struct JournalEntry: Hashable, Sendable {
  public let number: UInt64
  public let record: [UInt8]

  public init(number: UInt64, record: [UInt8]) {
    self.number = number
    self.record = record
  }
}
