internal import CRocksDB
public import Storage

// A damaged file is read again when the library merges it with others, and then all writing ends.
// So the file has to go, and what can still be read of it is written anew before.
extension RocksStore {
  /// Most bytes that are written anew for one damaged file.
  private static let rescuedBytesMax = 512 << 20
  private static let batchBytes = 4 << 20

  public func giveUp(
    _ damage: StorageFault, in tables: [Table]
  ) throws(StorageFault) -> Bool {
    guard case .corrupt(let reason) = damage,
      let found = liveFiles().first(where: { reason.contains($0.name) }),
      let table = tables.first(where: { $0.name == found.table })
    else { return false }
    let family = try database.family(table)
    // A merge would meet the damage, or move what is rescued to where it is deleted too.
    try setMerging(false, in: family)
    defer { try? setMerging(true, in: family) }
    let files = liveFiles().filter { $0.table == table.name }
    if found.level == 0, !files.contains(where: { $0.name != found.name && $0.overlaps(found) }) {
      // Alone in its range, it moves to a lower level without being read.
      found.withRange { rocksdb_compact_range_cf(database.handle, family, $0, $1, $2, $3) }
    }
    guard let damaged = liveFiles().first(where: { $0.name == found.name }) else { return false }
    // The library lets go of the oldest file of the newest data only.
    let going = files.filter {
      $0.name == damaged.name || damaged.level == 0 && $0.level == 0 && $0.name < damaged.name
    }.sorted { $0.name < $1.name }
    for file in going { try rescue(table, from: file.smallest, through: file.largest, damage) }
    try flush()
    if damaged.level == 0 {
      for file in going { crocksdb_delete_new_file(database.handle, file.name) }
    } else {
      try checked { message in
        damaged.withRange {
          rocksdb_delete_file_in_range_cf(database.handle, family, $0, $1, $2, $3, message)
        }
      }
    }
    return !liveFiles().contains { $0.name == damaged.name }
  }

  private func setMerging(_ isOn: Bool, in family: OpaquePointer) throws(StorageFault) {
    try checked { message in
      "disable_auto_compactions".withCString { name in
        "\(!isOn)".withCString { value in
          rocksdb_set_options_cf(database.handle, family, 1, [name], [value], message)
        }
      }
    }
  }

  private struct File {
    /// With a slash before it, as in messages of the library.
    let name: String
    let table: String
    let level: Int32
    let smallest: [UInt8]
    let largest: [UInt8]

    func overlaps(_ other: File) -> Bool {
      !largest.lexicographicallyPrecedes(other.smallest)
        && !other.largest.lexicographicallyPrecedes(smallest)
    }

    /// Lends its first and its last key to a C function.
    func withRange(_ body: (UnsafePointer<CChar>?, Int, UnsafePointer<CChar>?, Int) -> Void) {
      smallest.withChars { first, count in largest.withChars { body(first, count, $0, $1) } }
    }
  }

  private func liveFiles() -> [File] {
    guard let list = rocksdb_livefiles(database.handle) else { return [] }
    defer { rocksdb_livefiles_destroy(list) }
    return (0..<rocksdb_livefiles_count(list)).compactMap { index in
      guard let name = rocksdb_livefiles_name(list, index),
        let table = rocksdb_livefiles_column_family_name(list, index)
      else { return nil }
      var (smallest, largest) = (0, 0)
      let first = rocksdb_livefiles_smallestkey(list, index, &smallest)
      let last = rocksdb_livefiles_largestkey(list, index, &largest)
      return File(
        name: String(cString: name), table: String(cString: table),
        level: rocksdb_livefiles_level(list, index),
        smallest: [UInt8](copying: first, count: smallest),
        largest: [UInt8](copying: last, count: largest))
    }
  }

  /// Writes anew what can be read of a table from one key through another.
  private func rescue(
    _ table: Table, from first: [UInt8], through last: [UInt8], _ damage: StorageFault
  ) throws(StorageFault) {
    let end = last + [0]
    var next: [UInt8]? = first
    var byteCount = 0
    while let start = next, start.lexicographicallyPrecedes(end) {
      var batch = WriteBatch()
      var newest: [UInt8]?
      next = nil
      do throws(StorageFault) {
        try scan(table, in: KeyRange(from: start, to: end), reversed: false) { key, value in
          batch.put(table, key, value)
          newest = key
          return batch.byteCount < Self.batchBytes
        }
        if batch.byteCount >= Self.batchBytes { next = newest.map { $0 + [0] } }
      } catch .corrupt {
        next = readable(table, after: newest.map { $0 + [0] } ?? start, before: end)
      }
      byteCount += batch.byteCount
      guard byteCount <= Self.rescuedBytesMax else { throw damage }
      try write(batch, sync: false)
    }
  }

  /// A key from which a table can be read again, and before which it cannot.
  private func readable(_ table: Table, after low: [UInt8], before end: [UInt8]) -> [UInt8] {
    // One byte more than any key: fine enough to fall between two.
    let count = max(low.count, end.count) + 1
    var (low, high) = (Self.padded(low, count), Self.padded(end, count))
    while let middle = Self.middle(low, high) {
      let isReadable =
        (try? scan(table, in: KeyRange(from: middle, to: end), reversed: false) { _, _ in false })
        != nil
      if isReadable { high = middle } else { low = middle }
    }
    return high
  }

  private static func padded(_ key: [UInt8], _ count: Int) -> [UInt8] {
    key + [UInt8](repeating: 0, count: count - key.count)
  }

  /// The key half way between two of the same length; `nil` if there is none.
  private static func middle(_ low: [UInt8], _ high: [UInt8]) -> [UInt8]? {
    var sum = low
    var carry = 0
    for index in sum.indices.reversed() {
      let digit = Int(low[index]) + Int(high[index]) + carry
      sum[index] = UInt8(truncatingIfNeeded: digit)
      carry = digit >> 8
    }
    for index in sum.indices {
      let digit = carry << 8 | Int(sum[index])
      sum[index] = UInt8(digit >> 1)
      carry = digit & 1
    }
    return sum == low ? nil : sum
  }
}
