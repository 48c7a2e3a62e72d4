package import Buckets
internal import Cryptography
package import LedgerModel
internal import LedgerStore
package import Storage
internal import Synchronization

/// An archive whose batches and contents lie in an object store.
///
/// Its folder keeps the log, and a row that finds and checks each value. So a start, a vote and a
/// proof never wait for the object store.
/// - Source: docs/spec/09-storage.md, rule L14.
package final class BucketArchive: KeyValueStore {
  /// The most threads that may wait for the object store. Further reads fail at once.
  package static let readsAtOnce: Int = Bucket.readsAtOnce
  /// Digest of a batch or content 32 ‖ name of its table → `Pack.Entry`.
  static let packed: Table = Table("packed")
  /// The tables of the folder.
  static let tables: [Table] = Tables.archived + [packed]

  /// A read fetches a whole pack: large enough for a block's neighbours, small enough for one file.
  static let packBytes: Int = 512 << 10
  private static let cachedBytes: Int = 16 << 20
  private static let cachedPacks: Int = 64

  private struct State {
    var reads: Int = 0
    /// Checked packs, the newest last.
    var cache: [(digest: Digest, values: [UInt8])] = []
    var failures: (count: Int, last: StorageFault?) = (0, nil)
  }

  private let folder: any KeyValueStore
  private let objects: any ObjectStore
  private let suite: any CryptoSuite
  private let prefix: String
  private let state: Mutex<State> = Mutex(State())

  package init(folder: any KeyValueStore, objects: any ObjectStore, genesis: Genesis) {
    self.folder = folder
    self.objects = objects
    suite = genesis.suite
    prefix = "archive/\(genesis.chainID.hex)/"
  }

  /// The reads and writes of packs that have failed.
  package var failures: (count: Int, last: StorageFault?) { state.withLock { $0.failures } }

  /// Writes an empty pack and reads it back, so that a wrong key shows before a node needs it.
  package static func probe(_ objects: any ObjectStore, genesis: Genesis) throws(StorageFault) {
    _ = try Self(folder: MemoryStore(), objects: objects, genesis: genesis).upload(Pack.head)
  }

  /// The names of this archive's objects that the store does not list with their size.
  package func missingObjects() throws(StorageFault) -> [String] {
    var packs: [Digest: Int] = [:]
    try folder.scan(Self.packed, in: KeyRange(), reversed: false) { _, row in
      if let entry = Pack.Entry(decoding: row) { packs[entry.digest] = entry.packBytes }
      return true
    }
    let wanted = packs.map { (name: Pack(digest: $0, suite: suite).name, size: $1 + Pack.tagBytes) }
    var missing: [String] = []
    // By the first two digits of their names, which keeps each listing short.
    for (digits, group) in Dictionary(grouping: wanted, by: { $0.name.prefix(2) }) {
      let sizes = try objects.sizes(under: prefix + digits)
      for (name, size) in group where sizes[String(name.dropFirst(2))] != UInt64(size) {
        missing.append(prefix + name)
      }
    }
    return missing.sorted()
  }

  // MARK: Reading

  /// Values that were archived before the node had a bucket stay in the folder.
  package func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]? {
    if let value = try folder.get(table, key) { return value }
    guard let row = try folder.get(Self.packed, key + table.name.utf8) else { return nil }
    if let entry = Pack.Entry(decoding: row) {
      let values = try values(of: entry)
      if values.count == entry.packBytes { return Array(values[entry.range]) }
    }
    throw .corrupt(reason: "the archive's row for \(key.hex) is malformed")
  }

  package func get(_ table: Table, _ keys: [[UInt8]]) throws(StorageFault) -> [[UInt8]?] {
    try keys.map { (key) throws(StorageFault) in try get(table, key) }
  }

  package func scan(
    _ table: Table, in range: KeyRange, reversed: Bool,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
  ) throws(StorageFault) {
    precondition(!Tables.contents.contains(table), "contents are read by their digests")
    try folder.scan(table, in: range, reversed: reversed, visit)
  }

  package func giveUp(_ damage: StorageFault, in tables: [Table]) throws(StorageFault) -> Bool {
    try folder.giveUp(damage, in: tables + [Self.packed])
  }

  private func values(of entry: Pack.Entry) throws(StorageFault) -> [UInt8] {
    if let known = state.withLock({ $0.cache.last { $0.digest == entry.digest } }) {
      return known.values
    }
    let values = try counting { () throws(StorageFault) in try download(entry) }
    state.withLock { state in
      state.cache.append((entry.digest, values))
      while state.cache.count > Self.cachedPacks
        || state.cache.reduce(0, { $0 + $1.values.count }) > Self.cachedBytes
      {
        state.cache.removeFirst()
      }
    }
    return values
  }

  private func download(_ entry: Pack.Entry) throws(StorageFault) -> [UInt8] {
    let pack = Pack(digest: entry.digest, suite: suite)
    let name = prefix + pack.name
    let reads = state.withLock { state in
      state.reads += 1
      return state.reads
    }
    defer { state.withLock { $0.reads -= 1 } }
    guard reads <= Self.readsAtOnce else {
      throw .cannotOpen(path: name, reason: "too many reads wait for the object store")
    }
    guard let object = try objects.get(name, most: entry.packBytes + Pack.tagBytes) else {
      throw .corrupt(reason: "the bucket has lost the object \(name)")
    }
    guard let values = pack.open(object) else {
      throw .corrupt(reason: "the bucket gave other bytes for the object \(name)")
    }
    return values
  }

  // MARK: Writing

  /// Packs the contents in the batch's order. The folder learns of them once all are in the bucket.
  package func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault) {
    var rows = WriteBatch()
    var values = Pack.head
    var ranges: [(key: [UInt8], range: Range<Int>)] = []
    func endPack() throws(StorageFault) {
      guard !ranges.isEmpty else { return }
      let digest = try counting { () throws(StorageFault) in try upload(values) }
      for (key, range) in ranges {
        let entry = Pack.Entry(digest: digest, packBytes: values.count, range: range)
        rows.put(Self.packed, key, entry.encoded)
      }
      (values, ranges) = (Pack.head, [])
    }
    for change in batch.changes {
      switch change {
      case .put(let table, let key, let value) where Tables.contents.contains(table):
        if values.count + value.count > Self.packBytes { try endPack() }
        ranges.append((key + table.name.utf8, values.count..<values.count + value.count))
        values += value
      case .put(let table, let key, let value): rows.put(table, key, value)
      case .delete(let table, let key):
        precondition(!Tables.contents.contains(table), "archived contents are kept for ever")
        rows.delete(table, key)
      }
    }
    try endPack()
    try folder.write(rows, sync: sync)
  }

  /// Reads the object back, because the caller then deletes the node's only other copy.
  private func upload(_ values: [UInt8]) throws(StorageFault) -> Digest {
    let pack = Pack(digest: suite.hash(values.span), suite: suite)
    let name = prefix + pack.name
    let object: [UInt8]
    do { object = try pack.seal(values) } catch { throw .failed(reason: "\(error)") }
    try objects.put(name, object)
    guard try objects.get(name, most: object.count) == object else { throw .notKept(at: name) }
    return pack.digest
  }

  private func counting<Value>(
    _ transfer: () throws(StorageFault) -> Value
  ) throws(StorageFault) -> Value {
    do { return try transfer() } catch {
      state.withLock { $0.failures = ($0.failures.count + 1, error) }
      throw error
    }
  }
}
