import LedgerStore
import NodeCore
import Storage
import Synchronization
import Testing

/// A store whose contents fail to be read for a while, as those in a bucket may.
private final class FailingContents: KeyValueStore {
  let fault = Mutex<StorageFault?>(nil)
  private let store = MemoryStore()

  func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]? {
    if table.name == "contents", let fault = fault.withLock({ $0 }) { throw fault }
    return store.get(table, key)
  }

  func get(_ table: Table, _ keys: [[UInt8]]) -> [[UInt8]?] { store.get(table, keys) }

  func scan(_ table: Table, in range: KeyRange, reversed: Bool, _ visit: ([UInt8], [UInt8]) -> Bool)
  {
    store.scan(table, in: range, reversed: reversed, visit)
  }

  func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault) {
    try store.write(batch, sync: sync)
  }
}

struct FailingArchiveTests {
  private let store = FailingContents()

  private func node(meeting fault: StorageFault) throws -> RepairingNode {
    try RepairingNode(
      store, copy: FailingContents(), damage: { _ in }, rot: { $0.fault.withLock { $0 = fault } })
  }

  @Test("The search for damage waits for a bucket that is away, and fetches nothing from peers")
  func away() throws {
    var node = try node(meeting: .cannotOpen(path: "bucket", reason: "away"))
    try node.link(2)
    try node.wait()
    #expect(!node.isInspected && node.damaged.isEmpty && node.asked.isEmpty)
    store.fault.withLock { $0 = nil }
    try node.wait()
    #expect(node.isInspected && node.damaged.isEmpty)
  }

  @Test("A node without peers is sound again once its bucket answers rightly")
  func wrongForAWhile() throws {
    var node = try node(meeting: .corrupt(reason: "other bytes"))
    try node.wait()
    #expect(node.damaged == [12] && !node.core.overview.damage.isEmpty)
    store.fault.withLock { $0 = nil }
    try node.wait()
    #expect(node.isInspected && node.core.overview.damage.isEmpty)
  }
}
