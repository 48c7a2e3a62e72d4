import BuiltinContracts
import Execution
import LedgerModel
import LedgerStore
import TestLedger
import Testing
import Wire

@Suite("What a call derives follows from the assets that it names (E1)")
struct DerivingTests {
  /// Names more assets than a block has room for, if it sees note `a`, which it never declares.
  private static let prying = Method(
    "pry", arguments: WireOrganisationRecord.self, touches: { _ in [] },
    derives: { _, state in
      state(Notes.asset("a")) == nil ? [] : (0...65_536).map { Notes.asset("\($0)") }
    }, perform: { _, _ in })

  @Test("A call sees nothing of what its neighbours in the block have loaded")
  func neighbours() throws {
    var sample = try TestLedger(TestWorld())
    try sample.put(("a", "1"))
    let pry = Transaction.Call(contract: "note", method: "pry", arguments: [])
    let executor = BlockExecutor(
      suite: sample.world.suite,
      contracts: [Contract("note", methods: Notes.contract.methods + [Self.prying])])

    let result = try executor.execute(
      [sample.world.transaction([Notes.put("a", "2"), pry], key: [7])], height: 2,
      timeMs: sample.world.genesis.timeMs + 2_000, logSize: sample.ledger.executed.logSize,
      state: sample.ledger)

    #expect(result.transactions.flatMap(\.receipts).map(\.isDone) == [true, true])
  }
}
