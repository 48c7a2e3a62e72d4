import Cryptography
import LedgerModel
import LedgerStore
import NodeCore
import Simulator
import Storage
import TestLedger
import Testing

/// What a leader orders first.
@Suite("Authors take turns")
struct AuthorTurnTests {
  @Test("The only batch of one author is in the next block, though more than fit wait of another")
  func turns() throws {
    let world = try SimulatedWorld(validators: 1, nodes: 3)
    let ledger = try world.ledger(MemoryStore())
    var core = try BlockLimitTests.core(0, world, ledger)
    let moment = Moment(wallMs: world.genesis.timeMs + 10, steadyMs: 10)
    let peers = [1, 2].map { PeerID(key: world.key($0).publicKey.encoded) }
    /// Final blocks, oldest first.
    var blocks: [FinalBlock] = []
    func handle(_ event: NodeCore.Event) throws {
      try core.handle(event, at: moment)
      for case .execute(let block) in try core.flush() { blocks.append(block) }
    }
    func hold(_ number: Int, of author: PeerID) throws -> Digest {
      let note = try world.note(
        "note", "text", by: 0, idempotencyKey: [UInt8(number)], validUntil: 1_000)
      let batch = CheckedBatch(Batch([note], suite: world.suite), epoch: 0)
      try handle(.batchRead(.success(batch.batch), byteCount: 0, from: author))
      try handle(.batchChecked(BatchVerdict(batch.batch, .success(batch), work: 0)))
      return batch.batch.digest
    }

    try handle(.start)
    for peer in peers { try handle(.linkUp(peer)) }
    // Nothing is executed, so that after some blocks no more are made.
    for number in 0..<100 { _ = try hold(number, of: peers[0]) }
    let last = try hold(100, of: peers[1])
    let made = blocks.count
    #expect(!blocks.contains { $0.block.batches.contains(last) })

    let first = try #require(blocks.first)
    try world.commit(first, to: ledger)
    try handle(.executed(ledger.executed))
    try #require(blocks.count > made)
    #expect(blocks[made].block.batches.count == Limits.batchesPerBlock)
    #expect(blocks[made].block.batches.contains(last))
  }
}
