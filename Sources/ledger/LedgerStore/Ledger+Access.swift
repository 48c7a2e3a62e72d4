internal import Cryptography
internal import LedgerModel
internal import Storage
internal import Synchronization

// Typed access to the tables; storage faults become ledger faults here and nowhere else.

extension KeyValueStore {
  func value(_ table: Table, _ key: [UInt8]) throws(LedgerFault) -> [UInt8]? {
    do { return try get(table, key) } catch { throw .storage(error) }
  }

  /// A scan in the order of keys, whose visitor may fail.
  func each(
    _ table: Table, in range: KeyRange,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) throws(LedgerFault) -> Bool
  ) throws(LedgerFault) {
    var fault: LedgerFault?
    do {
      try scan(table, in: range, reversed: false) { key, value in
        do throws(LedgerFault) { return try visit(key, value) } catch { fault = error }
        return false
      }
    } catch {
      throw .storage(error)
    }
    if let fault { throw fault }
  }

  /// The state that was recorded after a block.
  func stateRecord(at height: UInt64) throws(LedgerFault) -> StateRecord {
    guard let bytes = try value(Tables.states, height.bigEndianBytes) else {
      throw .missing(what: "state", place: "height \(height)")
    }
    return try StateRecord(height: height, decoding: bytes)
  }
}

extension Ledger {
  func get(_ table: Table, _ key: [UInt8]) throws(LedgerFault) -> [UInt8]? {
    try store.value(table, key)
  }

  func scan(
    _ table: Table, in range: KeyRange, reversed: Bool = false,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
  ) throws(LedgerFault) {
    do {
      try store.scan(table, in: range, reversed: reversed, visit)
    } catch {
      throw .storage(error)
    }
  }

  /// - Parameter journaled: The newest journal record of the batch, if it has one.
  func write(
    _ batch: WriteBatch, sync: Bool, journaled: UInt64 = 0
  ) throws(LedgerFault) {
    // All tables share one log: a sync covers every record that was written before it.
    let covered = max(votes.withLock { $0.newest }, journaled)
    do throws(StorageFault) {
      try store.write(batch, sync: sync)
      votes.withLock { $0.newest = max($0.newest, journaled) }
      if sync { try votes.withLock { $0.watermark }?.raise(to: covered) }
    } catch {
      throw .storage(error)
    }
  }
}

extension AssetState {
  /// The encoded leaf, the closed part and the value of what is stored:
  /// leaf 80, length of the closed part 2, closed part, value.
  static func parts(
    ofStored bytes: [UInt8], place: @autoclosure () -> String
  ) throws(LedgerFault) -> (leaf: [UInt8], closed: [UInt8], value: [UInt8]) {
    let closedStart = AssetLeaf.byteCount + 2
    guard bytes.count >= closedStart,
      let closedCount = UInt16(bigEndian: bytes[AssetLeaf.byteCount..<closedStart]),
      bytes.count >= closedStart + Int(closedCount)
    else { throw .malformed(what: "asset", place: place(), reason: "\(bytes.count) bytes") }
    let valueStart = closedStart + Int(closedCount)
    return (
      Array(bytes[..<AssetLeaf.byteCount]), Array(bytes[closedStart..<valueStart]),
      Array(bytes[valueStart...])
    )
  }

  /// The leaf of what is stored.
  static func leaf(ofStored bytes: [UInt8], place: @autoclosure () -> String) throws(LedgerFault)
    -> AssetLeaf
  {
    do {
      return try AssetLeaf(decoding: Array(bytes.prefix(AssetLeaf.byteCount)))
    } catch {
      throw .malformed(what: "asset", place: place(), reason: "\(error)")
    }
  }

  init(decodingStored bytes: [UInt8], place: @autoclosure () -> String) throws(LedgerFault) {
    let parts = try Self.parts(ofStored: bytes, place: place())
    do {
      self.init(
        leaf: try AssetLeaf(decoding: parts.leaf), value: parts.value, closed: parts.closed)
    } catch {
      throw .malformed(what: "asset", place: place(), reason: "\(error)")
    }
  }
}
