import Consensus
import Cryptography
import LedgerModel
import LedgerStore
import Storage
import Synchronization
import Testing

@testable import NodeCore

@Suite("What a proposal that cannot be judged yet costs")
struct BlockCheckTests {
  @Test("A check that waits for one batch does not read the stored ones again with each event")
  func waiting() throws {
    let store = WatchedStore()
    let node = try RepairingNode(store, copy: WatchedStore()) { _ in }
    let (ledger, epoch) = (node.ledger, node.ledger.epoch)
    let batches = try (1...12).flatMap { try ledger.block(at: $0)?.batches ?? [] } + [.zero]
    let header = BlockHeader(
      chainID: ledger.genesis.chainID, suite: ledger.suite, epoch: epoch.number, height: 13,
      view: 1_000, parent: try #require(ledger.tip).header.hash, timeMs: 0, batches: batches,
      executed: ledger.executed, validatorSet: epoch.hash, nextValidatorSet: epoch.hash)
    try ledger.prepare(
      StoredBlock(header: header, batches: batches), batches: [], journal: [], sync: false)
    let proposal = Proposal(epoch: epoch.number, view: 1_000, parentView: 0, block: header.hash)
    var core = node.core
    core.checks[proposal] = BlockCheck(proposal: proposal, parent: nil, sinceMs: 0)
    try core.advanceChecks()
    let read = store.batchesRead
    for _ in 0..<10 { try core.advanceChecks() }
    #expect(core.checks[proposal]?.wait == .batches([.zero]))
    #expect(read > 0 && store.batchesRead == read)
  }
}

/// Counts the batches that are read.
private final class WatchedStore: KeyValueStore {
  private let store = MemoryStore()
  private let count = Atomic(0)

  var batchesRead: Int { count.load(ordering: .relaxed) }

  func get(_ table: Table, _ key: [UInt8]) throws(StorageFault) -> [UInt8]? {
    let value = store.get(table, key)
    if table.name == "batches", value != nil { count.add(1, ordering: .relaxed) }
    return value
  }

  func get(_ table: Table, _ keys: [[UInt8]]) throws(StorageFault) -> [[UInt8]?] {
    try keys.map { (key) throws(StorageFault) in try get(table, key) }
  }

  func scan(
    _ table: Table, in range: KeyRange, reversed: Bool, _ visit: ([UInt8], [UInt8]) -> Bool
  ) throws(StorageFault) {
    store.scan(table, in: range, reversed: reversed, visit)
  }

  func write(_ batch: WriteBatch, sync: Bool) throws(StorageFault) {
    try store.write(batch, sync: sync)
  }
}
