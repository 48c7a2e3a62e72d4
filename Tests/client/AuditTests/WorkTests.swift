import Foundation
import LedgerModel
import LedgerStore
import Storage
import Synchronization
import TestLedger
import Testing

@testable import Audit

@Suite("Work of audit exports") struct WorkTests {
  /// Reads of other persons' records; `YILIAN_AUDIT_READS` names more.
  private static let reads =
    ProcessInfo.processInfo.environment["YILIAN_AUDIT_READS"].flatMap { Int($0) } ?? 6_400

  private struct Work {
    /// Entries that the node read from its store, with empty caches.
    let storeReads: Int
    let storeBytes: Int
    let fileBytes: Int
    let lines: [String]
    let time: Duration
  }

  @Test("Who read one person's data costs no more when others' data is read thousands of times")
  func person() async throws {
    let story = try AuditedChain.story()
    let others = (0..<10).map { group in (0..<64).map { "o\(group)-\($0)" } }
    try story.run(others.joined().enumerated().map { story.put($1, of: UInt8(10 + $0 % 200)) })
    try story.settle()
    let before = try await work(of: AuditedChain.person(1), in: story)

    let first = story.chain.height + 1
    let uses = (0..<Self.reads / 64).map { story.read(others[$0 % others.count]) }
    for start in stride(from: 0, to: uses.count, by: 200) {
      try story.run(Array(uses[start...].prefix(200)))
      #expect(story.chain.results.last?.transactions[0].receipts.allSatisfy(\.isDone) == true)
    }
    try story.settle()
    let after = try await work(of: AuditedChain.person(1), in: story)
    print("after 0 reads: \(before)\nafter \(Self.reads) reads: \(after)")
    #expect(after.lines == before.lines && after.lines.count == 5)
    // Each use is an asset, so paths in the index grow with the logarithm of their number.
    #expect(after.storeReads < 2 * before.storeReads && after.storeBytes < 2 * before.storeBytes)
    #expect(after.fileBytes < 2 * before.fileBytes)

    // The count does notice work: one block of those reads costs far more.
    let block = try await work(of: story.period(first..<first + 1), in: story)
    #expect(block.storeBytes > 4 * before.storeBytes)
  }

  private func work(of scope: AuditScope, in story: AuditedChain) async throws -> Work {
    let (warm, store) = (story.chain, CountingStore(story.chain.store))
    story.chain = try warm.reopened(on: store)
    defer { story.chain = warm }
    store.reset()
    let start = ContinuousClock.now
    let file = try await story.export(scope)
    return Work(
      storeReads: store.read.entries, storeBytes: store.read.bytes, fileBytes: file.count,
      lines: try story.verify(file).lines,
      time: ContinuousClock.now - start)
  }
}

/// Counts the entries that are read.
private final class CountingStore: KeyValueStore {
  private let store: any KeyValueStore
  private let count = Mutex((entries: 0, bytes: 0))

  init(_ store: any KeyValueStore) { self.store = store }

  var read: (entries: Int, bytes: Int) { count.withLock { $0 } }

  func reset() { count.withLock { $0 = (0, 0) } }

  private func note(_ value: [UInt8]?) {
    count.withLock { $0 = ($0.entries + 1, $0.bytes + (value?.count ?? 0)) }
  }

  func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]? {
    try get(table, [key])[0]
  }

  func get(_ table: Table, _ keys: [[UInt8]]) throws(StorageFault) -> [[UInt8]?] {
    let values = try store.get(table, keys)
    values.forEach(note)
    return values
  }

  func scan(
    _ table: Table, in range: KeyRange, reversed: Bool,
    _ visit: (_ key: [UInt8], _ value: [UInt8]) -> Bool
  ) throws(StorageFault) {
    try store.scan(table, in: range, reversed: reversed) { key, value in
      note(value)
      return visit(key, value)
    }
  }

  func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault) {
    try store.write(batch, sync: sync)
  }
}
