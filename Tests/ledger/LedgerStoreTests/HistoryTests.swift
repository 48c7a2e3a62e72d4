import Cryptography
import LedgerModel
import LedgerStore
import LightVerifier
import Storage
import TestLedger
import Testing

/// The history behind a snapshot is added, and counts once it is whole (L16).
struct HistoryTests {
  private let joining = JoiningTests()

  /// A chain whose log fills pages, and a ledger that took its snapshot and then followed it.
  private func chains(
    _ store: any KeyValueStore, seed: UInt64 = 1
  ) throws -> (source: TestLedger, joined: TestLedger) {
    var source = try joining.source(40, seed: seed)
    for number in 0..<40 { try source.put((0..<7).map { ("note-\($0)", "\(number)") }) }
    let joined = try joining.joined(source, store)
    for number in 0..<60 { try source.put((0..<7).map { ("note-\($0)", "late \(number)") }) }
    try joining.follow(source, joined.ledger)
    return (source, joined)
  }

  /// Adds the next blocks, as far as they are missing.
  private func add(_ count: UInt64, of source: TestLedger, to ledger: Ledger) throws {
    let last = try #require(try ledger.missingHistory()).height
    let first = try ledger.fetchedHeight() + 1
    let blocks = try (first...min(last, first + count - 1)).map { height in
      let batch = Batch(source.transactions[Int(height)], suite: ledger.suite)
      return (block: try #require(try source.ledger.block(at: height)), batches: [batch])
    }
    try ledger.addHistory(blocks, from: source.ledger)
  }

  private func expectWhole(_ ledger: Ledger, like source: TestLedger) throws {
    #expect(ledger.heldFrom == 1)
    let positions = 0..<source.ledger.executed.logSize
    #expect(try ledger.records(positions) == source.ledger.records(positions))
    let anchor = try #require(try ledger.anchor())
    let sourceAnchor = try #require(try source.ledger.anchor())
    for asset in try source.twin(at: anchor.height).values.keys {
      #expect(
        try ledger.proveTrail(asset, at: anchor)
          == source.ledger.proveTrail(asset, at: sourceAnchor))
    }
    let keys = (0..<90).map { Notes.asset("note-\($0)").indexKey(ledger.suite) }
    for height in 0...source.height {
      #expect(
        try ledger.state(asOf: height).assets(keys)
          == source.ledger.state(asOf: height).assets(keys))
      for transaction in source.transactions[Int(height)] {
        #expect(try ledger.receipts(of: transaction.id)?.height == height)
      }
    }
    try ledger.checkChain(1...source.height)
  }

  @Test("It has every trail, receipt and past state, also after restarts", arguments: UInt64(1)...3)
  func whole(seed: UInt64) throws {
    let store = MemoryStore()
    var (source, joined) = try chains(store, seed: seed)
    let snapshotHeight = joined.ledger.heldFrom - 1
    while try joined.ledger.missingHistory() != nil {
      #expect(joined.ledger.heldFrom == snapshotHeight + 1)
      #expect(throws: LedgerFault.self) { try joined.ledger.records(0..<1) }
      #expect(throws: LedgerFault.self) { try joined.ledger.state(asOf: 1) }
      #expect(try joined.ledger.blocks(from: 1, byteLimit: 1_000).isEmpty)
      try add(17, of: source, to: joined.ledger)
      joined = try joined.reopened()
    }
    try source.put(("note-1", "last"))
    try joining.follow(source, joined.ledger)

    try expectWhole(joined.ledger, like: source)
    #expect(joined.ledger.damage(in: 1...snapshotHeight).isEmpty)
  }

  @Test("A history that leads to another state is refused, and the ledger stays as it was")
  func other() throws {
    let (_, joined) = try chains(MemoryStore())
    let (other, _) = try chains(MemoryStore(), seed: 2)
    let heldFrom = joined.ledger.heldFrom

    #expect(throws: LedgerFault.self) { try add(1_000, of: other, to: joined.ledger) }

    #expect(joined.ledger.heldFrom == heldFrom)
    #expect(try joined.ledger.fetchedHeight() == 0)
  }

  @Test(
    "Old blocks end in the archive, whether that began before or after", arguments: [false, true])
  func archived(isArchiveFirst: Bool) throws {
    let recent = MemoryStore()
    let archive = MemoryStore()
    let (source, joined) = try chains(ArchivingStore(recent: recent, archive: archive))
    let ledger = joined.ledger
    let snapshotHeight = ledger.heldFrom - 1
    if isArchiveFirst { #expect(try ledger.archive(keeping: 10, most: .max).blocks > 0) }
    while try ledger.missingHistory() != nil {
      try add(17, of: source, to: ledger)
      _ = try ledger.archive(keeping: 10, most: .max)
    }

    let again = try joined.reopened(on: ArchivingStore(recent: recent, archive: archive)).ledger
    try expectWhole(again, like: source)
    #expect(try #require(try again.archivedPart()).height > snapshotHeight)
    let batch = try #require(try again.block(at: 50)).batches[0]
    #expect(recent.get(Table("batches", values: .large), batch.bytes) == nil)
    #expect(try again.hasBatch(batch))
  }
}
