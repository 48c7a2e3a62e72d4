import Cryptography
import LedgerModel
import LedgerStore
import LightVerifier
import Storage
import TestLedger
import Testing
import Wire

@Suite("A ledger survives restarts")
struct ReopeningTests {
  private let history: [[(key: String, text: String)]] = [
    [("a", "1"), ("b", "1")],
    (0..<150).map { ("c\($0 % 7)", "\($0)") },
    [],
    [("a", "2"), ("d", ""), ("a", "3")],
    (0..<30).map { ("e\($0)", "1") },
  ]

  @Test("Reopened after each block it has the same tip and proofs", arguments: Device.allCases)
  func sameAsUnbroken(_ device: Device) throws {
    let world = try TestWorld()
    var unbroken = try TestLedger(world)
    try device.run { open in
      var broken: TestLedger? = try TestLedger(world, store: open())
      for notes in history {
        try unbroken.put(notes)
        try broken?.put(notes)
        broken = nil  // lets go of the store
        let reopened = try TestLedger(world, store: open())
        #expect(reopened.ledger.executed == unbroken.ledger.executed)
        #expect(reopened.ledger.tip?.header == unbroken.ledger.tip?.header)
        #expect(reopened.ledger.tip?.finalization == unbroken.ledger.tip?.finalization)
        let anchor = try unbroken.anchor
        let asset = Notes.asset("a")
        #expect(
          try reopened.ledger.proveTrail(asset, at: reopened.anchor)
            == unbroken.ledger.proveTrail(asset, at: anchor))
        try unbroken.expectProofs(at: anchor)
        broken = reopened
      }
      #expect(try broken?.store.contents() == unbroken.store.contents())
    }
  }

  /// Opens a store as the validator does that has this watermark beside its key.
  private func open(
    _ store: any KeyValueStore, _ watermark: MemoryWatermark, key: UInt8 = 1, isNew: Bool = false
  ) throws -> Ledger {
    let world = try TestWorld()
    let ledger = try Ledger(
      store: store, genesis: world.genesis, genesisState: TestLedger(world).results[0])
    try ledger.keepVotes(of: [key], isNew: isNew, watermark: watermark)
    return ledger
  }

  @Test("That votes may be forgotten is remembered till it can do no harm; data forgets nothing")
  func forgetting() throws {
    let watermark = MemoryWatermark()
    let store = MemoryStore()
    for isNew in [true, false, false] {
      #expect(try !open(store, watermark, isNew: isNew).mayHaveForgotten())
    }
    // Without the word that the key is new, an empty store has forgotten, as has a copied home.
    #expect(try open(MemoryStore(), MemoryWatermark()).mayHaveForgotten())
    #expect(try open(store.copy(), MemoryWatermark()).mayHaveForgotten())
    let vote = JournalEntry(number: 1, record: [1])
    try open(store, watermark).prepare(nil, batches: [], journal: [vote], sync: true)
    let emptied = MemoryStore()
    for _ in 0..<2 { #expect(try open(emptied, watermark).mayHaveForgotten()) }
    try open(emptied, watermark).endForgetting()
    #expect(try !open(emptied, watermark).mayHaveForgotten())
  }

  @Test("A store that lacks a vote which was durable once has forgotten it")
  func olderStore() throws {
    let watermark = MemoryWatermark()
    let store = MemoryStore()
    let ledger = try open(store, watermark, isNew: true)
    func vote(_ number: UInt64, sync: Bool) throws {
      let entry = JournalEntry(number: number, record: [1])
      try ledger.prepare(nil, batches: [], journal: [entry], sync: sync)
    }
    try vote(1, sync: true)
    let first = try store.copy()
    // Not durable, so it has not left the node: a power loss may take it.
    try vote(2, sync: false)
    #expect(try !open(first.copy(), watermark).mayHaveForgotten())
    // A later sync covers it, whatever that writes.
    try ledger.prepare(nil, batches: [], journal: [], sync: true)
    #expect(watermark.value == 2)
    #expect(try !open(store, watermark).mayHaveForgotten())
    // Also if the store goes back again, to before that was noted in it.
    for _ in 0..<2 { #expect(try open(first.copy(), watermark).mayHaveForgotten()) }
  }

  @Test("Forgetting settled votes is not forgetting: the newest record stays")
  func pruned() throws {
    let watermark = MemoryWatermark()
    let store = MemoryStore()
    let ledger = try open(store, watermark, isNew: true)
    let votes = (1...3).map { JournalEntry(number: $0, record: [1]) }
    try ledger.prepare(nil, batches: [], journal: votes, sync: true)
    try ledger.pruneJournal(below: 4)
    #expect(try ledger.journal() == [votes[2]])
    #expect(try !open(store, watermark).mayHaveForgotten())
  }

  @Test("A store that is given another key has forgotten that key's votes, unless it has none")
  func otherKey() throws {
    let watermark = MemoryWatermark()
    let store = MemoryStore()
    for isNew in [true, false] {
      #expect(try !open(store, watermark, isNew: isNew).mayHaveForgotten())
    }
    for _ in 0..<2 { #expect(try open(store, watermark, key: 2).mayHaveForgotten()) }
    #expect(try !open(store, watermark, key: 3, isNew: true).mayHaveForgotten())
    // Back to the first: what it signed meanwhile elsewhere is not known here.
    #expect(try open(store, watermark, key: 1).mayHaveForgotten())
  }

  @Test("A log of over 65,536 records is reopened and proven across its pages")
  func longLog() throws {
    var sample = try TestLedger(TestWorld())
    for count in [300, 65_400, 700] {
      let block = try sample.block()
      try sample.commit(receipts(count, of: block.header.height, in: sample), of: block)
    }
    try sample.put(("a", "text"))
    let reopened = try sample.reopened()
    #expect(reopened.ledger.executed == sample.ledger.executed)
    let records = try sample.twin(at: 3).records
    #expect(records.count == 66_405)
    // One page, 256 pages and a record of each block, before and after each border.
    for position in [0, 1, 255, 256, 304, 305, 65_279, 65_280, 65_535, 65_536, 65_705, 66_404] {
      let anchor = try reopened.anchor
      let item = try reopened.ledger.proveRecord(at: UInt64(position), at: anchor)
      #expect(item == (try sample.ledger.proveRecord(at: UInt64(position), at: sample.anchor)))
      let facts = try LightVerifier(genesis: sample.world.genesis).verify(anchor.bundle([item]))
        .facts
      switch facts.first {
      case .receipt(let receipt, UInt64(position)):
        #expect(LogRecord.receipt(receipt.encoded) == records[position])
      case .event(let event, UInt64(position)):
        #expect(LogRecord.event(event.encoded) == records[position])
      default: Issue.record("not the record at \(position)")
      }
    }
    #expect(try reopened.ledger.records(65_530..<65_540) == Array(records[65_530..<65_540]))
  }

  /// A block with nothing but receipts, made without executing so many calls.
  private func receipts(
    _ count: Int, of height: UInt64, in sample: TestLedger
  ) -> BlockResult {
    let suite = sample.world.suite
    var result = BlockResult(height: height, logStart: sample.ledger.executed.logSize)
    let logged = (0..<61).map { index in
      let record = LogRecord.receipt(
        Receipt(
          transactionID: .zero, callIndex: index, height: height, member: TestWorld.member,
          contract: "note", method: "put", outcome: .done(events: 0)
        ).encoded)
      return (record, record.digest(suite))
    }
    let all = (0..<count).map { logged[$0 % logged.count] }
    result.set(log: ByteList(log: all.map(\.0)), digests: all.map(\.1), suite: suite)
    return result
  }

  @Test("Another chain's genesis document does not open the ledger")
  func otherChain() throws {
    let sample = try TestLedger(TestWorld())
    let other = try TestWorld(name: "other-chain")
    let fault = LedgerFault.otherChain(
      expected: other.genesis.chainID, found: sample.world.genesis.chainID.hex)
    let before = try sample.store.contents()
    #expect(throws: fault) { try TestLedger(other, store: sample.store) }
    #expect(try sample.store.contents() == before)
  }
}
