internal import Synchronization

/// A store whose oldest entries lie in another one, maybe on another device.
///
/// Only entries that never change are moved. Of a table that is scanned the first ones are, so that
/// a scan reads the archive and then the rest.
public final class ArchivingStore: KeyValueStore {
  /// What is not in the archive.
  public let recent: any KeyValueStore
  private let archive: any KeyValueStore
  /// Tables of which some entries are in the archive.
  private let tables: Set<Table>
  /// The first key of each scanned table that was not moved.
  private let ends: Mutex<[Table: [UInt8]]>

  /// - Parameters:
  ///   - tables: Those that the archive has.
  ///   - ends: The first key of each scanned one that was not moved. What the archive has from
  ///     there on is left over, as from a store that was lost, and counts for nothing.
  public init(
    recent: any KeyValueStore, archive: any KeyValueStore, tables: [Table], ends: [Table: [UInt8]]
  ) {
    self.recent = recent
    self.archive = archive
    self.tables = Set(tables)
    self.ends = Mutex(ends)
  }

  private func end(of table: Table) -> [UInt8]? { ends.withLock { $0[table] } }

  /// Moves entries to the archive. They are durable there before they are deleted here.
  /// - Parameters:
  ///   - ends: The first keys of scanned tables that stay.
  ///   - note: What is written here together with that.
  /// - Returns: Their bytes.
  public func move(
    _ entries: [(table: Table, key: [UInt8])], upTo ends: [Table: [UInt8]], noting note: WriteBatch
  ) throws(StorageFault) -> Int {
    var (copies, leftovers) = (WriteBatch(), note)
    for (table, key) in entries {
      guard let value = try recent.get(table, key) else { continue }
      copies.put(table, key, value)
      leftovers.delete(table, key)
    }
    if !copies.isEmpty { try archive.write(copies, sync: true) }
    self.ends.withLock { $0.merge(ends) { _, new in new } }
    try recent.write(leftovers, sync: false)
    return copies.byteCount
  }

  public func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]? {
    if let value = try recent.get(table, key) { return value }
    return isMoved(table, key) ? try archive.get(table, key) : nil
  }

  public func get(_ table: Table, _ keys: [[UInt8]]) throws(StorageFault) -> [[UInt8]?] {
    var values = try recent.get(table, keys)
    let missing = values.indices.filter { values[$0] == nil && isMoved(table, keys[$0]) }
    guard !missing.isEmpty else { return values }
    for (index, value) in zip(missing, try archive.get(table, missing.map { keys[$0] })) {
      values[index] = value
    }
    return values
  }

  /// Whether an entry that is not here can be in the archive.
  private func isMoved(_ table: Table, _ key: [UInt8]) -> Bool {
    guard tables.contains(table) else { return false }
    return end(of: table).map { key.lexicographicallyPrecedes($0) } ?? true
  }

  public func scan(
    _ table: Table, in range: KeyRange, reversed: Bool,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
  ) throws(StorageFault) {
    var rest = range
    while let end = end(of: table) {
      var (goesOn, isFirst, isStale) = (true, true, false)
      var last: [UInt8]?
      func visitArchive(_ key: [UInt8], _ value: [UInt8]) -> Bool {
        last = key
        goesOn = visit(key, value)
        return goesOn
      }
      // What was moved after `end` was read would be in neither of the two.
      func noticeMoves() {
        guard isFirst else { return }
        isFirst = false
        isStale = self.end(of: table) != end
      }
      func visitRecent(_ key: [UInt8], _ value: [UInt8]) -> Bool {
        noticeMoves()
        goesOn = !isStale && visit(key, value)
        return goesOn
      }
      let (old, new) = (rest.part(below: end), rest.part(from: end))
      if !reversed, let old { try archive.scan(table, in: old, reversed: false, visitArchive) }
      guard goesOn else { return }
      if let new { try recent.scan(table, in: new, reversed: reversed, visitRecent) }
      noticeMoves()
      if isStale {
        if let last { rest = KeyRange(from: last + [0], to: rest.upperBound) }
        continue
      }
      if reversed, goesOn, let old {
        try archive.scan(table, in: old, reversed: true, visitArchive)
      }
      return
    }
    try recent.scan(table, in: range, reversed: reversed, visit)
  }

  /// Changes of what was moved, which only repairs make, go to the archive before the rest is
  /// written.
  public func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault) {
    let ends = ends.withLock { $0 }
    func isMoved(_ change: WriteBatch.Change) -> Bool {
      switch change {
      case .put(let table, let key, _), .delete(let table, let key):
        ends[table].map { key.lexicographicallyPrecedes($0) } ?? false
      }
    }
    let limits = batch.tables.map { ends[$0] ?? [] }
    let isRepair = batch.rows.contains {
      batch.bytes[$0.key].lexicographicallyPrecedes(limits[$0.table])
    }
    guard isRepair else { return try recent.write(batch, sync: sync) }
    try archive.write(WriteBatch(batch.changes.filter(isMoved)), sync: true)
    try recent.write(WriteBatch(batch.changes.filter { !isMoved($0) }), sync: sync)
  }

  public var files: any StoreFolder { recent.files }
  public var isReadOnly: Bool { recent.isReadOnly }

  public func drop(_ table: Table) throws(StorageFault) { try recent.drop(table) }

  public func giveUp(_ damage: StorageFault, in tables: [Table]) throws(StorageFault) -> Bool {
    if try recent.giveUp(damage, in: tables) { return true }
    return try archive.giveUp(damage, in: tables.filter { self.tables.contains($0) })
  }
}

extension KeyRange {
  /// What of the range lies below a key; `nil` if nothing does.
  fileprivate func part(below end: [UInt8]) -> KeyRange? {
    let upper = upperBound.map { $0.lexicographicallyPrecedes(end) ? $0 : end } ?? end
    return lowerBound.lexicographicallyPrecedes(upper) ? KeyRange(from: lowerBound, to: upper) : nil
  }

  /// What of the range lies at a key or above it; `nil` if nothing does.
  fileprivate func part(from start: [UInt8]) -> KeyRange? {
    let lower = lowerBound.lexicographicallyPrecedes(start) ? start : lowerBound
    if let upperBound, !lower.lexicographicallyPrecedes(upperBound) { return nil }
    return KeyRange(from: lower, to: upperBound)
  }
}
