internal import Cryptography
public import LedgerModel
internal import Merkle
internal import Storage
internal import Synchronization

// L16: a ledger that began with a snapshot is given the blocks before it, with what came of them on
// a second ledger. They go where a migrated ledger has them, and count once the last one is there.

extension Ledger {
  /// The state that this ledger began with, while the blocks up to it can be added. They cannot
  /// while an archive is detached.
  public func missingHistory() throws(LedgerFault) -> ExecutedState? {
    let now = now()
    guard let beginning = now.beginning, now.detached == nil else { return nil }
    return try stateRecord(at: beginning.height).executed
  }

  /// The newest block of the missing history that has been added.
  public func fetchedHeight() throws(LedgerFault) -> UInt64 {
    try get(Tables.meta, Meta.fetched).flatMap { UInt64(bigEndian: $0) } ?? 0
  }

  /// Adds the next blocks of the missing history, in one batch. With the last one the ledger is
  /// whole.
  /// - Parameter replayed: Has executed all blocks up to these.
  /// - Throws: `inconsistent` if the last one does not lead to the state of the snapshot.
  public func addHistory(
    _ blocks: [(block: StoredBlock, batches: [Batch])], from replayed: Ledger
  ) throws(LedgerFault) {
    try joining.withLock { (_) throws(LedgerFault) in
      guard let end = try missingHistory() else { return }
      let fetched = try fetchedHeight()
      let news = blocks.filter { $0.block.header.height > fetched }
      guard let first = news.first?.block.header, let last = news.last?.block else { return }
      precondition(first.height == fetched + 1 && last.header.height <= end.height, "no gap")
      var batch = WriteBatch()
      for (block, batches) in news {
        put(batches, &batch)
        try replayed.putResults(of: block, &batch)
      }
      let isLast = last.header.height == end.height
      if isLast {
        try putEnd(last, state: try replayed.stateRecord(at: end.height).executed, &batch)
      } else {
        batch.put(Tables.meta, Meta.fetched, last.header.height.bigEndianBytes)
      }
      // An archive that has gone on beyond the snapshot does not come back for older blocks.
      let isPassed = try archivedPart()?.height ?? 0 > end.height
      let archive = isPassed ? store as? ArchivingStore : nil
      if let archive, first.height == 1 { try moveFirstRecords(to: archive) }
      try write(batch, sync: isLast)
      if let archive { try moveContents(of: batch, to: archive) }
      if isLast { endBeginning() }
    }
  }

  /// Compares the replay with the snapshot, whose root a quorum has proven.
  private func putEnd(
    _ last: StoredBlock, state: ExecutedState, _ batch: inout WriteBatch
  ) throws(LedgerFault) {
    let proven = try stateRecord(at: state.height).executed
    guard let known = try block(at: state.height), known.header.hash == last.header.hash,
      proven == state
    else {
      throw .inconsistent(
        what: "replayed history", place: "height \(state.height)", expected: "\(proven)",
        found: "\(state)")
    }
    let block = StoredBlock(
      header: last.header, batches: last.batches,
      finalization: known.finalization ?? last.finalization)
    batch.put(Tables.blocks, state.height.bigEndianBytes, block.encoded)
    batch.delete(Tables.meta, Meta.fetched)
    batch.delete(Tables.meta, Meta.beginning)
  }

  /// The records of the genesis state, or of a successor's first state, which may be many.
  private func moveFirstRecords(to archive: ArchivingStore) throws(LedgerFault) {
    let first = KeyRange(to: try stateRecord(at: 0).executed.logSize.bigEndianBytes)
    while true {
      var entries: [(table: Table, key: [UInt8])] = []
      try archive.recent.each(Tables.log, in: first) { key, _ in
        entries.append((Tables.log, key))
        return entries.count < Self.blocksMovedAtOnce
      }
      guard !entries.isEmpty else { return }
      try move(entries, to: archive)
    }
  }

  private func moveContents(of batch: WriteBatch, to archive: ArchivingStore) throws(LedgerFault) {
    let rows = batch.rows.filter { Tables.contents.contains(batch.tables[$0.table]) }
    try move(rows.map { (batch.tables[$0.table], Array(batch.bytes[$0.key])) }, to: archive)
  }

  private func move(
    _ entries: [(table: Table, key: [UInt8])], to archive: ArchivingStore
  ) throws(LedgerFault) {
    do { _ = try archive.move(entries, upTo: [:], noting: WriteBatch()) } catch {
      throw .storage(error)
    }
  }

  /// Copies a block that this ledger has executed, with its state record and its part of the log.
  private func putResults(of block: StoredBlock, _ batch: inout WriteBatch) throws(LedgerFault) {
    let height = block.header.height
    let before = try stateRecord(at: height - 1).executed
    let after = try stateRecord(at: height)
    batch.put(Tables.blocks, height.bigEndianBytes, block.encoded)
    batch.put(Tables.states, height.bigEndianBytes, after.encoded)
    let positions = before.logSize..<after.executed.logSize
    guard !positions.isEmpty else { return }
    // Segments of the log and of the values are numbered within the block's positions.
    let segments = KeyRange(
      from: positions.lowerBound.bigEndianBytes, to: positions.upperBound.bigEndianBytes)
    try copy(Tables.log, segments, &batch)
    var full = positions
    for level in 0..<UInt8(Snapshot.logLevels) {
      let perPage = UInt64(LogPage.digestCount)
      full = full.lowerBound / perPage..<full.upperBound / perPage
      guard !full.isEmpty else { break }
      let pages = KeyRange(
        from: LogPage.key(level: level, index: full.lowerBound),
        to: LogPage.key(level: level, index: full.upperBound))
      try copy(Tables.pages, pages, &batch)
    }
    try store.each(Tables.values, in: segments) { (key, segment) throws(LedgerFault) in
      for (_, value) in try StoredValue.all(in: segment, number: UInt64(bigEndian: key) ?? 0) {
        try putBaseRow(of: value, after: before, &batch)
      }
      return true
    }
  }

  /// The base tables have a transaction's receipts by its id, and the state that a block replaced.
  private func putBaseRow(
    of value: StoredValue, after before: ExecutedState, _ batch: inout WriteBatch
  ) throws(LedgerFault) {
    if let id = value.transaction {
      return batch.put(Tables.receipts, id.bytes, Array(value.content.dropFirst(Digest.byteCount)))
    }
    guard value.previous != .nowhere else { return }
    let replaced =
      value.previous == .base
      ? try BaseTables(store: store, state: before).asset(value.key)
      : Array(try StoredValue(of: value.key, at: value.previous, in: store).content)
    guard let replaced else { throw .missing(what: "asset", place: value.key.hex) }
    batch.put(Tables.history, value.key.bytes + (before.height + 1).bigEndianBytes, replaced)
  }

  private func copy(
    _ table: Table, _ range: KeyRange, _ batch: inout WriteBatch
  ) throws(LedgerFault) {
    try scan(table, in: range) { key, value in
      batch.put(table, key, value)
      return true
    }
  }
}
