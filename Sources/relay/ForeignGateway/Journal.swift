internal import Foundation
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
///     journal   03 ‖ id        SetAside of a call
///     journal   04 ‖ place     SetAside of a record
///     journal   05             how many records were ever set aside
///     journal   06             the place up to which the chain is read again, after a loss
///     journal   07             the last packet that was searched for an invoice to share again
///
/// - Source: docs/spec/38-foreign-chains.md, "The journal".
package struct Journal: Sendable {
  /// Changes are written together, and then made in the `Backlog`.
  enum Change: Sendable {
    case entry(WireGatewayJournalEntry)
    /// `nil`: it is set aside no longer.
    case call(DocumentID, WireGatewaySetAside?)
    case record(EventPlace, WireGatewaySetAside?)
    case rereading(EventPlace?)
    case searched(UInt64)
  }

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

  /// All that is not finished. It blocks while it reads every entry.
  func backlog() throws -> Backlog {
    var (backlog, open) = (Backlog(), [(number: UInt64, call: Backlog.Call)]())
    try each(1) { bytes in
      let entry = try WireGatewayJournalEntry(strict: bytes, limit: bytes.count)
      guard entry.outcome.status == .pending else { return }
      let document = try GatewayDocument(encoded: entry.document.octets)
      open.append((entry.number, Backlog.Call(document, hasAttempt: entry.hasAttempt)))
    }
    backlog.calls = open.sorted { $0.number < $1.number }.map(\.call)
    for kind: UInt8 in [3, 4] {
      try each(kind) { bytes in
        let aside = try WireGatewaySetAside(strict: bytes, limit: bytes.count)
        let place = kind == 4 ? EventPlace(aside.id.key) : nil
        backlog.make(try place.map { .record($0, aside) } ?? .call(DocumentID(aside.id), aside))
      }
    }
    backlog.everSetAside = try number(5)
    backlog.make(.searched(try number(7)))
    try each(6) { backlog.make(.rereading(EventPlace(String(decoding: $0, as: UTF8.self)))) }
    return backlog
  }

  /// Writes all changes or none. Each new entry forgets the oldest one, unless that is pending.
  /// One caller at a time.
  /// - Parameter sync: `false` if nothing depends on them after a loss of power.
  func write(_ changes: [Change], sync: Bool) async throws {
    try await NIOThreadPool.singleton.runIfActive {
      var batch = WriteBatch()
      var newest = try newest()
      var count = try number(5)
      func set(_ key: [UInt8], to aside: WireGatewaySetAside?) {
        guard let aside else { return batch.delete(Self.table, key) }
        batch.put(Self.table, key, aside.encoded)
      }
      for change in changes {
        switch change {
        case .entry(let entry): try add(entry, after: &newest, &batch)
        case .call(let id, let aside): set([3] + "\(id)".utf8, to: aside)
        case .record(let place, let aside):
          let key = [4] + "\(place.position)".utf8
          if aside != nil, try store.get(Self.table, key) == nil {
            count += 1
            batch.put(Self.table, [5], count.bigEndianBytes)
          }
          set(key, to: aside)
        case .rereading(let place?): batch.put(Self.table, [6], Array("\(place)".utf8))
        case .rereading(nil): batch.delete(Self.table, [6])
        case .searched(let sequence): batch.put(Self.table, [7], sequence.bigEndianBytes)
        }
      }
      try store.write(batch, sync: sync)
    }
  }

  private func add(
    _ entry: WireGatewayJournalEntry, after newest: inout UInt64, _ batch: inout WriteBatch
  ) throws {
    var entry = entry
    let key = Self.key(of: try DocumentID(entry.id))
    entry.number = try read(key)?.number ?? 0
    if entry.number == 0 {
      newest += 1
      entry.number = newest
      batch.put(Self.table, [2] + newest.bigEndianBytes, key)
      if newest > entriesMax { try forget(newest - entriesMax, &batch) }
    }
    batch.put(Self.table, key, entry.encoded)
  }

  private func number(_ key: UInt8) throws -> UInt64 {
    (try store.get(Self.table, [key]) ?? []).reduce(0) { $0 << 8 | UInt64($1) }
  }

  private func each(_ kind: UInt8, _ body: ([UInt8]) throws -> Void) throws {
    var failure: (any Error)?
    try store.scan(Self.table, in: KeyRange(prefix: [kind]), reversed: false) { _, value in
      do { try body(value) } catch { failure = error }
      return failure == nil
    }
    if let failure { throw failure }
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
