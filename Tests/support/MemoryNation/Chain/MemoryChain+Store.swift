import Foundation
import Storage
import Synchronization

extension MemoryChain {
  /// A store in memory whose copies cost nothing until they change.
  final class Store: KeyValueStore {
    private typealias Entries = [(key: [UInt8], value: [UInt8])]

    /// Each in the order of its keys.
    private let tables = Mutex<[String: Entries]>([:])

    func copy() -> Store {
      let (copy, own) = (Store(), tables.withLock { $0 })
      copy.tables.withLock { $0 = own }
      return copy
    }

    func get(_ table: Table, _ key: [UInt8]) -> [UInt8]? {
      let entries = entries(of: table)
      let (place, isThere) = Self.find(key, in: entries)
      return isThere ? entries[place].value : nil
    }

    func get(_ table: Table, _ keys: [[UInt8]]) -> [[UInt8]?] { keys.map { get(table, $0) } }

    func scan(
      _ table: Table, in range: KeyRange, reversed: Bool,
      _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
    ) {
      let entries = entries(of: table)
      let start = Self.find(range.lowerBound, in: entries).place
      let end = range.upperBound.map { Self.find($0, in: entries).place } ?? entries.count
      for step in 0..<max(0, end - start) {
        let entry = entries[reversed ? end - 1 - step : start + step]
        guard visit(entry.key, entry.value) else { return }
      }
    }

    func write(_ batch: WriteBatch, sync: Bool) {
      tables.withLock { tables in
        for change in batch.changes {
          switch change {
          case .put(let table, let key, let value):
            Self.set(key, to: value, in: &tables[table.name, default: []])
          case .delete(let table, let key):
            Self.set(key, to: nil, in: &tables[table.name, default: []])
          }
        }
      }
    }

    private func entries(of table: Table) -> Entries { tables.withLock { $0[table.name] ?? [] } }

    private static func set(_ key: [UInt8], to value: [UInt8]?, in entries: inout Entries) {
      let (place, isThere) = find(key, in: entries)
      if isThere { entries.remove(at: place) }
      if let value { entries.insert((key, value), at: place) }
    }

    /// Where a key is or belongs. A debug build compares arrays far more slowly than `memcmp`.
    private static func find(_ key: [UInt8], in entries: Entries) -> (place: Int, isThere: Bool) {
      var (low, high) = (0, entries.count)
      while low < high {
        let middle = (low + high) / 2
        let other = entries[middle].key
        let bytes = Int(memcmp(other, key, min(other.count, key.count)))
        let order = bytes == 0 ? other.count - key.count : bytes
        if order == 0 { return (middle, true) }
        if order < 0 { low = middle + 1 } else { high = middle }
      }
      return (low, false)
    }
  }
}
