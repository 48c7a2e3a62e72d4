internal import CRocksDB
public import Storage
internal import Synchronization

/// A store on disk, kept by RocksDB.
///
/// One process at a time may have it open. All tables share one write-ahead log: a batch over
/// several tables is atomic, and a synced write makes every earlier write durable too.
///
/// After a device failed in a write, the store stays readable and may refuse every later write
/// until it is opened again. A batch whose sync failed is not visible before that, but may be found
/// whole afterwards. Writes into `RocksOptions.reservedDiskBytes` are refused beforehand instead
/// and have no such consequence.
public final class RocksStore: KeyValueStore {
  let database: RocksDatabase
  private let directory: StoreDirectory
  private let freeSpace: FreeSpace
  private let batches: BatchPool = BatchPool()
  public let isReadOnly: Bool
  /// All changes up to this number are durable. See `LogRecordHead`.
  private let syncMark: Atomic<UInt64> = Atomic(0)
  /// The ends of logs that the opening cut off. Programs log it.
  package let tornTails: [TornTail]

  /// Opens the store at `path`, or creates it there; the parent directory must exist.
  ///
  /// - Parameter tables: All tables that will be used. New ones are created, others that are on
  ///   disk stay untouched.
  /// - Throws: `cannotOpen` if another process holds it, or on missing rights; `corrupt` if its
  ///   files are damaged or lost; `full` if the device lacks room to write out the log.
  public init(
    path: String, tables: [Table], options: RocksOptions = RocksOptions()
  ) throws(StorageFault) {
    directory = try StoreDirectory(creating: path)
    freeSpace = FreeSpace(of: directory, reserving: options.reservedDiskBytes)
    isReadOnly = false
    // Opening writes out what the log holds.
    let (replayBytes, overflow) = options.writeAheadLogBytes.addingReportingOverflow(
      options.writeBufferBytes)
    try directory.requireRoom(for: overflow ? .max : replayBytes)
    tornTails = try directory.cutTornTails()
    database = try RocksDatabase(directory, tables: tables, options: options)
    directory.deleteEmptyLogs()
  }

  /// Opens the store at `path` for reading only, as it is now. Another process may have it open.
  ///
  /// If that process writes out its tables during the opening, this may fail or lack recent
  /// entries. So may a large value that it deletes later. Judge what you read, and open the store
  /// again after a fault. Every sorted file stays open. A table that the store lacks is empty.
  public init(reading path: String, tables: [Table]) throws(StorageFault) {
    guard let directory = StoreDirectory(existing: path) else {
      throw .cannotOpen(path: path, reason: "it does not exist")
    }
    self.directory = directory
    freeSpace = FreeSpace(of: directory, reserving: 0)
    isReadOnly = true
    var options = RocksOptions()
    // No limit: a file that the writer deletes stays readable only while it is open.
    options.openFilesLimit = -1
    tornTails = []
    database = try Self.reader(of: directory, tables: tables, options: options)
  }

  /// A reader may not cut a torn log, so it has the library stop there.
  private static func reader(
    of directory: StoreDirectory, tables: [Table], options: RocksOptions
  ) throws(StorageFault) -> RocksDatabase {
    do throws(StorageFault) {
      return try RocksDatabase(directory, tables: tables, options: options, isReadOnly: true)
    } catch {
      guard case .corrupt = error, let tails = try? directory.checkRecords(),
        !tails.isEmpty
      else { throw error }
    }
    return try RocksDatabase(
      directory, tables: tables, options: options, isReadOnly: true, endsAtDamage: true)
  }

  /// Whether there is a store at `path`, damaged or not. Creates nothing.
  public static func isPresent(at path: String) -> Bool {
    guard let directory = StoreDirectory(existing: path) else { return false }
    return (try? directory.holdsStore()) ?? true
  }

  /// The tables of the store at `path`; none if no store can be read there. Writes nothing.
  public static func tableNames(at path: String) -> [String] {
    guard let directory = StoreDirectory(existing: path),
      (try? directory.checkRecords()) != nil
    else { return [] }
    let settings = RocksSettings(RocksOptions())
    let names = (try? RocksDatabase.existingTables(directory, settings)) ?? []
    return names.filter { $0 != "default" }
  }

  public var files: any StoreFolder {
    isReadOnly ? TemporaryFolder() : DiskFolder(path: directory.path)
  }

  /// Only for a table that was not named when the store was opened.
  public func drop(_ table: Table) throws(StorageFault) { try database.drop(table) }

  public func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]? {
    let family = try database.family(table)
    let found = try checked { message in
      key.withChars { start, count in
        rocksdb_get_pinned_cf(
          database.handle, database.reading.pointer, family, start, count, message)
      }
    }
    guard let found else { return nil }
    defer { rocksdb_pinnableslice_destroy(found) }
    return [UInt8](copyingSlice: found)
  }

  public func get(_ table: Table, _ keys: [[UInt8]]) throws(StorageFault) -> [[UInt8]?] {
    let family = try database.family(table)
    var slices = [OpaquePointer?](repeating: nil, count: keys.count)
    var messages = [UnsafeMutablePointer<CChar>?](repeating: nil, count: keys.count)
    defer {
      slices.forEach(rocksdb_pinnableslice_destroy)
      messages.forEach { rocksdb_free($0) }
    }
    // All keys in one buffer: pointers into it stay valid together.
    keys.flatMap { $0 }.withChars { start, _ in
      var end = 0
      let starts = keys.map { key in
        defer { end += key.count }
        return start.map { $0 + end }
      }
      rocksdb_batched_multi_get_cf(
        database.handle, database.reading.pointer, family, keys.count, starts, keys.map(\.count),
        &slices, &messages, false)
    }
    for case let message? in messages { throw StorageFault(describedBy: String(cString: message)) }
    return slices.map { slice in slice.map { [UInt8](copyingSlice: $0) } }
  }

  public func scan(
    _ table: Table, in range: KeyRange, reversed: Bool,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
  ) throws(StorageFault) {
    let family = try database.family(table)
    guard let upperBound = range.upperBound else {
      let limits = RocksDatabase.readOptions()
      return try scan(family, range.lowerBound, limits: limits, reversed, visit)
    }
    // The library wants lowerBound < upperBound.
    guard range.lowerBound.lexicographicallyPrecedes(upperBound) else { return }
    try upperBound.withChars { start, count throws(StorageFault) in
      let limits = RocksDatabase.readOptions()
      rocksdb_readoptions_set_iterate_upper_bound(limits.pointer, start, count)
      try scan(family, range.lowerBound, limits: limits, reversed, visit)
    }
  }

  public func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault) {
    try freeSpace.require(batch.byteCount)
    try batches.withBatch(bytes: batch.byteCount) { (updates) throws(StorageFault) in
      try write(batch, through: updates, sync: sync)
    }
  }

  private func write(
    _ batch: WriteBatch, through updates: OpaquePointer?, sync: Bool
  ) throws(StorageFault) {
    LogRecordHead.encoded(syncMark: syncMark.load(ordering: .relaxed)).withChars {
      rocksdb_writebatch_put_log_data(updates, $0, $1)
    }
    let families = try batch.tables.map(database.family)
    batch.bytes.withChars { bytes, _ in
      for row in batch.rows {
        let (family, key) = (families[row.table], bytes?.advanced(by: row.key.lowerBound))
        guard let value = row.value else {
          rocksdb_writebatch_delete_cf(updates, family, key, row.key.count)
          continue
        }
        let start = bytes?.advanced(by: value.lowerBound)
        rocksdb_writebatch_put_cf(updates, family, key, row.key.count, start, value.count)
      }
    }
    let options = sync ? database.synced.pointer : database.unsynced.pointer
    // Too low if another thread writes in between, but never too high.
    let newest = rocksdb_get_latest_sequence_number(database.handle) + UInt64(batch.rows.count)
    try checked { rocksdb_write(database.handle, options, updates, $0) }
    if sync { _ = syncMark.max(newest, ordering: .relaxed) }
  }

  /// Writes what is in memory out to sorted files and waits for it.
  public func flush() throws(StorageFault) {
    let options = OwnedPointer(
      rocksdb_flushoptions_create(), destroyedBy: rocksdb_flushoptions_destroy)
    for family in database.families.values {
      try checked { rocksdb_flush_cf(database.handle, options.pointer, family, $0) }
    }
  }

  /// Rewrites all tables without overwritten and deleted entries, and waits for it; takes long.
  ///
  /// The library does not report failures here: the next write does.
  public func compact() {
    for family in database.families.values {
      rocksdb_compact_range_cf(database.handle, family, nil, 0, nil, 0)
    }
  }

  /// Ends a `compact` that runs, and lets no other begin, because the process stops. What was
  /// rewritten stays as it is.
  public func endCompactions() { rocksdb_disable_manual_compaction(database.handle) }

  /// Bytes of data files and write-ahead logs, including some that will soon be deleted.
  public var approximateSizeOnDisk: UInt64 { directory.dataBytes }

  /// Bytes that are free on the store's device; `nil` if the system does not tell.
  public var freeDiskBytes: UInt64? { directory.freeBytes }

  /// What the store holds in memory now.
  public func memoryUse() -> RocksMemoryUse {
    RocksMemoryUse(
      blockCacheBytes: UInt64(rocksdb_cache_get_usage(database.settings.cache.pointer)),
      writeBufferBytes: database.sum(of: "rocksdb.size-all-mem-tables"),
      openFileBytes: database.sum(of: "rocksdb.estimate-table-readers-mem"))
  }

  /// Visits from `lowerBound` up to the upper bound in `limits`, or back.
  private func scan(
    _ family: OpaquePointer, _ lowerBound: [UInt8], limits: borrowing OwnedPointer,
    _ reversed: Bool, _ visit: ([UInt8], [UInt8]) -> Bool
  ) throws(StorageFault) {
    let options = limits.pointer
    try lowerBound.withChars { lower, lowerCount throws(StorageFault) in
      rocksdb_readoptions_set_iterate_lower_bound(options, lower, lowerCount)
      let entries = OwnedPointer(
        rocksdb_create_iterator_cf(database.handle, options, family),
        destroyedBy: rocksdb_iter_destroy)
      let iterator = entries.pointer
      reversed ? rocksdb_iter_seek_to_last(iterator) : rocksdb_iter_seek_to_first(iterator)
      while rocksdb_iter_valid(iterator) != 0 {
        var keyCount = 0
        var valueCount = 0
        let key = rocksdb_iter_key(iterator, &keyCount)
        let value = rocksdb_iter_value(iterator, &valueCount)
        let goesOn = visit(
          [UInt8](copying: key, count: keyCount), [UInt8](copying: value, count: valueCount))
        guard goesOn else { return }
        reversed ? rocksdb_iter_prev(iterator) : rocksdb_iter_next(iterator)
      }
      // Damage ends an iteration early, as if the table did.
      try checked { rocksdb_iter_get_error(iterator, $0) }
    }
  }
}
