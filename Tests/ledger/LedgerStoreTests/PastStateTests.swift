import Cryptography
import LedgerModel
import LedgerStore
import Storage
import TestLedger
import TestSupport
import Testing

/// The state after an earlier block, read while the ledger has gone on.
struct PastStateTests {
  @Test("The state as of each height is what a replay up to there gives, absent assets included")
  func everyHeight() throws {
    var ledger = try TestLedger(try TestWorld())
    var random = SeededGenerator(seed: 7)
    for block in 0..<24 {
      try ledger.put(
        (0..<Int(random.next() % 4)).map { index in
          ("note-\(random.next() % 9)", "text \(block) \(index)")
        })
    }
    let assets = try Array(ledger.twin(at: ledger.height).values.keys)
    #expect(assets.count > 8)
    let keys = assets.map { $0.indexKey(ledger.world.suite) }

    var absent = 0
    for height in 0...ledger.height {
      let twin = try ledger.twin(at: height)
      let states = try ledger.ledger.state(asOf: height).assets(keys)
      #expect(states.map(\.?.value) == assets.map { twin.values[$0] }, "height \(height)")
      #expect(
        states.map { $0.map { Int($0.leaf.sequence) + 1 } }
          == assets.map { twin.trails[$0]?.count },
        "height \(height)")
      absent += states.count { $0 == nil }
    }
    #expect(absent > 8, "otherwise nothing was absent anywhere")
  }

  @Test("An early state of a busy asset is found without reading the states after its next jump")
  func jumps() throws {
    var ledger = try TestLedger(try TestWorld())
    for number in 1...200 { try ledger.put(("a", "\(number)")) }
    let key = Notes.asset("a").indexKey(ledger.world.suite)
    func expectStates(upTo last: UInt64) throws {
      for height in 0...last {
        let value = try ledger.ledger.state(asOf: height).assets([key])[0]?.value
        #expect(value == (height == 0 ? nil : Notes.value("a", "\(height)")))
      }
    }
    try expectStates(upTo: 200)
    for result in ledger.results[66...] {
      try ledger.store.remove("values", result.logStart.bigEndianBytes)
    }
    try expectStates(upTo: 64)
  }

  @Test("A transaction is executed as of its block and not as of the one before")
  func executed() throws {
    var ledger = try TestLedger(try TestWorld())
    let transaction = try ledger.world.transaction([Notes.put("a", "text")], key: [1])
    try ledger.put()
    try ledger.run([transaction])
    try ledger.put()

    let owners = try (0...3).map {
      try ledger.ledger.state(asOf: $0).transaction(transaction.submission)
    }

    #expect(owners == [nil, nil, transaction.id, transaction.id])
  }

  @Test("A height that is not executed yet has no state")
  func future() throws {
    let ledger = try TestLedger(try TestWorld())
    #expect(throws: LedgerFault.notAvailable(what: "state of height 1")) {
      try ledger.ledger.state(asOf: 1)
    }
  }
}
