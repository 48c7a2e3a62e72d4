import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// Refusals that no other short story puts into a block. `FrozenRulesTests` wants one of each.
struct RareRefusalTests {
  @Test("A paper is recorded only as it was entered, and by another person")
  func typedTwice() throws {
    var chain = try TestChain(rules: TestRules.atLeast(3), safeguards: [.staff])
    let facts = chain.facts("1", 100)
    try chain.given("desk", chain.enterPaper(facts))
    let other = try chain.putPaper(chain.facts("1", 101))
    #expect(try chain.refusal("desk-2", other) == "invoice.paper_differs")
    for (person, code) in [("staff:1", "record.same_staff"), ("", "record.no_staff")] {
      #expect(try chain.refusal("desk-2", chain.putPaper(facts, by: person)) == code)
    }
    try chain.given("desk-2", chain.putPaper(facts))
    #expect(try chain.invoice("1").hasTyped)
  }

  @Test("The number of an e-invoice is not entered as a paper's")
  func notPaper() throws {
    var chain = try TestChain(rules: TestRules.atLeast(3))
    try chain.given("hospital", chain.blue("1"))
    let entry = chain.enterPaper(chain.facts("1", 100))
    #expect(try chain.refusal("desk", entry) == "invoice.not_paper")
  }

  @Test("A paper of another chain's range is not posted before its number is reserved")
  func paperWaits() throws {
    var chain = try TestChain(rules: TestRules.atLeast(3)) { genesis in
      genesis.registers.removeAll { $0.kind == "invoice" }
    }
    var terms = WireChannelRecord()
    (terms.id, terms.localChain) = ("out", chain.genesis.chainID.bytes.data)
    (terms.window, terms.maxTimeoutMs, terms.messageTypes) = (8, TestChain.day, ["notice"])
    terms.lead(to: "finance", through: "relative", suite: chain.suite)
    terms.trustRoot = Array("{}".utf8).data
    let range = WireRegister.with { ($0.kind, $0.chain) = ("invoice", terms.remoteChain) }
    try chain.givenDecision(
      "out", .roles("relative", "router"), WireChange(.setChannel(terms)),
      WireChange(.setRegister(range)))
    try chain.endEpoch()
    let facts = chain.facts("1", 100)
    try chain.given("desk", chain.enterPaper(facts))
    try chain.given("desk-2", chain.putPaper(facts))
    #expect(try chain.refusal("fund", chain.post("1", 10)) == "invoice.paper_waits")
  }

  @Test("A payer whom nobody matched is not confirmed")
  func notMatched() throws {
    var chain = try TestChain(rules: TestRules.atLeast(2))
    try chain.given("hospital", chain.blue("1"))
    let confirm = InvoiceConfirmPayer.with { $0.record = TestChain.asset("1").key }
    let request = chain.call("invoice", "confirmPayer", confirm)
    #expect(try chain.refusal("desk", request) == "invoice.not_matched")
  }

  @Test("A settlement is not annulled while a posting or a claim rests on it")
  func settlementInUse() throws {
    var chain = try TestChain.money()
    let record = TestChain.settlement("1")
    try chain.givenSettledInvoice("1")
    try chain.givenAnnulment(of: record)
    var posted = chain
    try posted.given("employer", posted.post("1", 100))
    #expect(try posted.refusal("g-fund", posted.annul(record)) == "settlement.posted")
    try chain.givenApproved(chain.claim("1", .scattered, 100, invoices: ["1"], settlements: ["1"]))
    #expect(try chain.refusal("g-fund", chain.annul(record)) == "settlement.claimed")
  }

  @Test("Malformed calls use up an organisation's share of a block's assets too")
  func assetsUsed() throws {
    var chain = try TestChain.money()
    try chain.given("treasurer", chain.generate("B", count: 1, 100))
    // Empty names keep the block small.
    var entry = FundAdd.Entry()
    entry.claims = Array(repeating: "", count: FundContract.Limit.claims)
    var add = FundAdd()
    add.record = TestChain.name("B")
    add.payments = Array(repeating: entry, count: FundContract.Limit.perCall)
    let count = Limits.assetsOfOrganisation / (add.payments.count * entry.claims.count) + 1
    let calls = Array(repeating: chain.call("fund", "add", add), count: count)

    let result = try chain.commit([chain.transaction("treasurer", calls)])

    let receipts = result.transactions.flatMap(\.receipts)
    #expect(receipts.first?.refused?.code == "record.malformed")
    #expect(receipts.last?.refused?.code == "contract.assets_used")
  }
}

extension TestChain {
  fileprivate func enterPaper(_ facts: InvoiceFacts) -> Request {
    var typed = InvoicePutPaper()
    (typed.facts, typed.subjects) = (facts, Self.subjects)
    typed.facts.signed = .notSigned
    var entry = InvoiceEnterPaper()
    (entry.name, entry.operator) = (Self.asset(facts.number).key, "staff:1")
    entry.digest = typed.digest(suite).data
    return call("invoice", "enterPaper", entry)
  }

  fileprivate func putPaper(_ facts: InvoiceFacts, by person: String = "staff:2") throws -> Request
  {
    var put = InvoicePutPaper()
    (put.facts, put.subjects, put.operator) = (facts, Self.subjects, person)
    put.facts.signed = .notSigned
    put.contents = [try sealed([1], owner: "desk")]
    return Request(method: "putPaper", arguments: put.encoded, contents: [[1]])
  }
}
