/// A named part of a store with its own keys, tuned for what it holds.
public struct Table: Hashable, Sendable {
  /// What the values of a table are like.
  public enum Values: Sendable {
    /// Small, and worth compressing.
    case compressible
    /// Mostly digests, which compression cannot shorten.
    case digests
    /// Large and rarely read, so that they are kept out of the key tree.
    case large
    /// The same, and mostly encrypted, which compression cannot shorten.
    case sealed
    /// None: the keys say all. They come in no order, and are searched for by their beginnings.
    case empty
  }

  /// The name on disk.
  public let name: String
  public let values: Values

  public init(_ name: String, values: Values = .compressible) {
    self.name = name
    self.values = values
  }
}

/// Changes that become visible and durable together or not at all.
public struct WriteBatch: Sendable {
  /// One change.
  public enum Change: Sendable {
    case put(Table, key: [UInt8], value: [UInt8])
    case delete(Table, key: [UInt8])
  }

  /// Where a change's key and value lie in `bytes`.
  package struct Row: Sendable {
    /// The position of its table in `tables`.
    package let table: Int
    package let key: Range<Int>
    /// `nil` for a deletion.
    package let value: Range<Int>?
  }

  package private(set) var tables: [Table] = []
  package private(set) var rows: [Row] = []
  package private(set) var bytes: [UInt8] = []

  /// Copies of the changes, in the order in which they take effect.
  public var changes: [Change] {
    rows.map { row in
      let (table, key) = (tables[row.table], Array(bytes[row.key]))
      return row.value.map { .put(table, key: key, value: Array(bytes[$0])) }
        ?? .delete(table, key: key)
    }
  }

  /// Bytes of all keys and values, for limits and metrics.
  public var byteCount: Int { bytes.count }
  public var isEmpty: Bool { rows.isEmpty }

  /// - Parameter capacity: About how many bytes of keys and values will follow.
  public init(capacity: Int = 0) { bytes.reserveCapacity(capacity) }

  /// A batch of these changes.
  init(_ changes: [Change]) {
    for change in changes {
      switch change {
      case .put(let table, let key, let value): put(table, key, value)
      case .delete(let table, let key): delete(table, key)
      }
    }
  }

  /// Sets `key` to `value`.
  public mutating func put(_ table: Table, _ key: [UInt8], _ value: [UInt8]) {
    put(table, key: { $0 += key }, value: { $0 += value })
  }

  /// The same for a key and a value that the closures append to the batch's own bytes.
  package mutating func put(
    _ table: Table, key: (inout [UInt8]) -> Void, value: (inout [UInt8]) -> Void
  ) {
    rows.append(Row(table: position(of: table), key: appended(key), value: appended(value)))
  }

  /// Removes `key` if present.
  public mutating func delete(_ table: Table, _ key: [UInt8]) {
    rows.append(Row(table: position(of: table), key: appended { $0 += key }, value: nil))
  }

  private mutating func appended(_ append: (inout [UInt8]) -> Void) -> Range<Int> {
    let start = bytes.count
    append(&bytes)
    return start..<bytes.count
  }

  private mutating func position(of table: Table) -> Int {
    if let known = tables.lastIndex(of: table) { return known }
    tables.append(table)
    return tables.count - 1
  }
}

/// A key-value store with ordered keys and atomic batches.
///
/// Calls block the calling thread; callers keep them off event loops and the cooperative pool.
/// Implementations are safe to call from several threads.
public protocol KeyValueStore: Sendable {
  /// The value of `key`, or `nil`.
  func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]?
  /// The values of `keys`, in their order; one call is cheaper than many.
  func get(_ table: Table, _ keys: [[UInt8]]) throws(StorageFault) -> [[UInt8]?]
  /// Calls `visit` for each entry with `range.lowerBound <= key < range.upperBound` in key order
  /// (descending if `reversed`) until it returns false.
  func scan(
    _ table: Table, in range: KeyRange, reversed: Bool,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
  ) throws(StorageFault)
  /// Applies `batch` atomically. With `sync`, returns only when it survives a power loss.
  func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault)
  /// Gives up what cannot be read, as a fault told, so that nothing meets it again. Afterwards
  /// those entries are absent, and all others are there.
  /// - Parameter tables: Where that may be done: entries of these never change once written.
  /// - Returns: Whether it was done.
  func giveUp(_ damage: StorageFault, in tables: [Table]) throws(StorageFault) -> Bool
  /// Removes a table for good, if the store has it.
  func drop(_ table: Table) throws(StorageFault)
  /// Files beside the tables. Those of a read-only store are its own, and end with it.
  var files: any StoreFolder { get }
  var isReadOnly: Bool { get }
}

extension KeyValueStore {
  /// Files that no later caller finds.
  public var files: any StoreFolder { MemoryFolder() }
  public var isReadOnly: Bool { false }

  /// Deletes each entry.
  public func drop(_ table: Table) throws(StorageFault) {
    var batch = WriteBatch()
    try scan(table, in: KeyRange(), reversed: false) { key, _ in
      batch.delete(table, key)
      return true
    }
    if !batch.isEmpty { try write(batch, sync: false) }
  }

  public func giveUp(_ damage: StorageFault, in tables: [Table]) -> Bool { false }
}

/// Keys from `lowerBound` up to but excluding `upperBound` (`nil`: to the end).
public struct KeyRange: Hashable, Sendable {
  public let lowerBound: [UInt8]
  public let upperBound: [UInt8]?

  public init(from lowerBound: [UInt8] = [], to upperBound: [UInt8]? = nil) {
    self.lowerBound = lowerBound
    self.upperBound = upperBound
  }

  /// All keys that begin with `prefix`.
  public init(prefix: [UInt8]) {
    lowerBound = prefix
    var bound = prefix
    while let last = bound.popLast() {
      if last < .max {
        upperBound = bound + [last + 1]
        return
      }
    }
    upperBound = nil
  }
}

/// Why a store could not do what it was asked.
public enum StorageFault: Error, Hashable, Sendable {
  /// The directory cannot be opened (another process holds it, no permission, not a store).
  case cannotOpen(path: String, reason: String)
  /// The device is full; nothing of the batch was written.
  case full(reason: String)
  /// Bytes on disk do not match their checksum.
  case corrupt(reason: String)
  /// Any other failure of the device or library, in its words.
  case failed(reason: String)
}
