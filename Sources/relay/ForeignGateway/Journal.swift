internal import GatewayKit
internal import LedgerModel
internal import NIOPosix
package import Storage
internal import SwiftProtobuf
internal import Wire

/// What became of the newest documents. A foreign contract keeps no such record for us.
///
///     journal   01 ‖ id        JournalEntry
///     journal   02 ‖ number 8  id
///
/// - Source: docs/spec/38-foreign-chains.md, "The journal".
package struct Journal: Sendable {
  package static let table: Table = Table("journal")

  private let store: any KeyValueStore
  /// A lane asks only about its newest 4,096 documents.
  private let entriesMax: UInt64

  package init(_ store: any KeyValueStore, entriesMax: UInt64 = 1_000_000) {
    self.store = store
    self.entriesMax = entriesMax
  }

  func entry(of id: DocumentID) async throws -> WireGatewayJournalEntry? {
    try await NIOThreadPool.singleton.runIfActive { try read(Self.key(of: id)) }
  }

  /// Writes an entry, and forgets the oldest one unless that is pending. One caller at a time.
  /// - Parameter sync: `false` if nothing depends on the entry after a loss of power.
  func keep(_ entry: WireGatewayJournalEntry, sync: Bool) async throws {
    try await NIOThreadPool.singleton.runIfActive {
      var (entry, batch) = (entry, WriteBatch())
      let key = Self.key(of: try DocumentID(entry.id))
      entry.number = try read(key)?.number ?? 0
      if entry.number == 0 {
        entry.number = try newest() + 1
        batch.put(Self.table, [2] + entry.number.bigEndianBytes, key)
        if entry.number > entriesMax { try forget(entry.number - entriesMax, &batch) }
      }
      batch.put(Self.table, key, entry.encoded)
      try store.write(batch, sync: sync)
    }
  }

  private func forget(_ number: UInt64, _ batch: inout WriteBatch) throws {
    let place = [2] + number.bigEndianBytes
    guard let key = try store.get(Self.table, place) else { return }
    batch.delete(Self.table, place)
    if try read(key)?.outcome.status != .pending { batch.delete(Self.table, key) }
  }

  private func newest() throws -> UInt64 {
    var number: UInt64 = 0
    try store.scan(Self.table, in: KeyRange(prefix: [2]), reversed: true) { key, _ in
      number = key.dropFirst().reduce(0) { $0 << 8 | UInt64($1) }
      return false
    }
    return number
  }

  private func read(_ key: [UInt8]) throws -> WireGatewayJournalEntry? {
    try store.get(Self.table, key).map { try WireGatewayJournalEntry(strict: $0, limit: $0.count) }
  }

  private static func key(of id: DocumentID) -> [UInt8] { [1] + "\(id)".utf8 }
}
