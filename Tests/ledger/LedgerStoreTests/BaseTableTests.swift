import Cryptography
import LedgerModel
import LedgerStore
import Storage
import TestLedger
import TestSupport
import Testing

/// The release's own directories have one block after their proven state. These have more.
@Suite("A migrated ledger goes on over the tables of format 1 (L15)")
struct BaseTableTests {
  /// The rows that format 1 has for the same blocks, but for those of its index.
  private func former(_ sample: TestLedger) throws -> MemoryStore {
    func encoded(_ state: AssetState) -> [UInt8] {
      state.leaf.encoded + UInt16(state.closed.count).bigEndianBytes + state.closed + state.value
    }
    let store = try sample.store.copy()
    for table in ["values", "jumps", "finder"] { try store.drop(Table(table)) }
    try store.put("meta", Array("format".utf8), [1])
    for result in sample.results {
      let height = result.height.bigEndianBytes
      for update in result.updates {
        try store.put("assets", update.indexKey.bytes, encoded(update.after))
        guard let before = update.before else { continue }
        try store.put("history", update.indexKey.bytes + height, encoded(before))
      }
      for executed in result.transactions {
        try store.put("submissions", executed.submission.indexKey.bytes, executed.id.bytes)
        let count = UInt32(executed.receipts.count).bigEndianBytes
        try store.put(
          "receipts", executed.id.bytes, height + executed.firstReceipt.bigEndianBytes + count)
      }
    }
    return store
  }

  @Test("With any number of blocks after the proven state", arguments: [0, 1, 70], [0, 5])
  func goesOn(certified: Int, uncertified: Int) throws {
    var random = SeededGenerator(seed: 1)
    var twin = try TestLedger(TestWorld())
    func notes() -> [(String, String)] {
      [("busy", "1"), ("\(random.next() % 40)", "\(random.next())")]
    }
    for _ in 0..<certified { try twin.put(notes()) }
    for number in 0..<uncertified {
      try twin.putUncertified(number < 2 ? "busy" : "late", "\(number)")
    }

    var sample = try twin.reopened(on: former(twin), bounds: .tiny)
    #expect(sample.notices.first == .migrating && sample.notices.last == .migrated)
    if certified == 70 { #expect(sample.notices.count > 4, "it shows its progress") }
    if certified > 0 { try sample.expectProofs(at: sample.anchor) }
    for _ in 0..<70 {
      let next = notes()
      try twin.put(next)
      try sample.put(next)
    }

    let keys = Array(Set(twin.results.flatMap(\.updates).map(\.indexKey)))
    // The copy has no files, so its index is built anew.
    for ledger in [try sample.reopened(on: sample.store.copy()), sample] {
      #expect(ledger.ledger.executed == twin.ledger.executed)
      try ledger.expectProofs(at: ledger.anchor)
      for height in 0...twin.height {
        let states = try [ledger, twin].map { try $0.ledger.state(asOf: height).assets(keys) }
        #expect(states[0] == states[1], "height \(height)")
      }
    }
  }

  @Test("A store whose values do not have its root keeps format 1")
  func otherRoot() throws {
    var sample = try TestLedger(TestWorld())
    for name in ["a", "b", "c"] { try sample.put((name, "1")) }
    for name in ["a", "c"] {
      let store = try former(sample)
      try store.remove("assets", Notes.asset(name).indexKey(sample.world.suite).bytes)
      let before = try store.contents()
      #expect(throws: LedgerFault.self) { try sample.reopened(on: store) }
      #expect(try store.contents() == before)
    }
  }
}
