import BuiltinContracts
import Execution
import LedgerModel
import Testing
import Wire

/// One chain, whose rules change where an epoch begins, and programs that know them or not.
@Suite("Versions of the rules")
struct RulesTests {
  /// The rules of a program that knows only version 1.
  private static let first = RuleBook(Array(BuiltinContracts.rules.contracts(ofVersion: 1).values))

  /// A second version, under which nobody prints.
  private static let second = first.then(
    Contract(
      InvoiceContract.name,
      methods: [
        Method(
          "print", arguments: InvoicePrint.self, touches: { _ in [] },
          perform: { (_, _) throws(Refusal) in
            throw Refusal(.notPermitted, field: "member", value: "")
          })
      ]))

  /// A chain that has decided on version 2, before the block that ends its epoch.
  private static func decided(by rules: RuleBook) throws -> TestChain {
    var chain = try TestChain(rules: 1)
    chain.executor = BlockExecutor(suite: chain.suite, rules: rules)
    try chain.given("hospital", chain.blue("1"))
    try chain.givenDecision("p", .settings { $0.rulesVersion = 2 })
    return chain
  }

  @Test("The last block of an epoch has its old rules, the next block the new ones")
  func begin() throws {
    var chain = try Self.decided(by: Self.second)
    try chain.given("patient", chain.print("1"))
    let last = try chain.endEpoch([chain.transaction("patient", [chain.print("1")])])
    #expect(last.transactions[0].receipts.map(\.isDone) == [true])

    let receipts = try chain.submit("patient", chain.print("1"))
    #expect(receipts.map(\.refused?.code) == ["contract.not_permitted"])
    #expect(try chain.invoice("1").prints == 2)
    try chain.given("hospital", chain.exchangePaper("1"))
  }

  @Test("An old block that is executed again has the rules that it had")
  func again() throws {
    var chain = try Self.decided(by: Self.second)
    let before = (state: chain.state, size: UInt64(chain.log.count), height: chain.height)
    let transaction = try chain.transaction("patient", [chain.print("1")])
    let first = try chain.commit([transaction])
    try chain.endEpoch()

    let second = try chain.executor.execute(
      [transaction], height: before.height + 1, timeMs: chain.timeMs - 2, logSize: before.size,
      state: before.state)
    #expect(second.records == first.records)
  }

  @Test("A program that lacks the decided rules ends the epoch and executes nothing after it")
  func unknown() throws {
    var chain = try Self.decided(by: Self.first)
    try chain.endEpoch([chain.transaction("patient", [chain.print("1")])])

    let fault = StateFault.unknownRules(version: 2, known: 1)
    #expect(throws: fault) { try chain.execute([]) }
    #expect(throws: fault) { try chain.executor.settings(chain.state) }

    chain.executor = BlockExecutor(suite: chain.suite, rules: Self.second)
    #expect(try chain.submit("hospital", chain.exchangePaper("1")).map(\.isDone) == [true])
  }

  @Test("The version never falls")
  func falls() throws {
    var chain = try Self.decided(by: Self.second)
    try chain.endEpoch()
    let receipts = try chain.submit(
      "g-fund", chain.propose("q", [.settings { $0.rulesVersion = 1 }]))
    #expect(receipts.map(\.refused?.code) == ["governance.other_rules"])
  }

  @Test("Changes of different settings that are decided together all hold")
  func apart() throws {
    var chain = try TestChain()
    try chain.givenDecision("p", .settings(only: \.heartbeatMs, 2_000))
    try chain.givenDecision("q", .settings(only: \.blockCalls, 10_000))
    try chain.endEpoch()
    var settings = chain.genesis.settings
    (settings.heartbeatMs, settings.blockCalls) = (2_000, 10_000)
    #expect(try chain.executor.settings(chain.state) == settings)
  }
}
