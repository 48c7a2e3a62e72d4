import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

extension MemoryChain {
  /// The comparison by all governors. A decision takes effect while they wait for it.
  func comparison() async throws -> ChainComparison {
    var clock = clock
    clock.sleep = { _ in try self.enactDecisions() }
    let all = governors.map { member in Governor(member: member) { self[member.id].identity } }
    return try await ChainComparison(
      JointDecision(on: ledger, clock: clock) { _ in }, by: all, hours: 1)
  }

  fileprivate func namePayee(of claim: Int, account: String) async throws {
    let entry = try PayeeEntry(claim: "460000:C\(claim)", name: "N\(claim)", account: account)
    try await self["insurance"].namePayees([entry], .of("insurance"), replaces: true)
    try await self["review-3"].namePayees([entry], .of("review-3"))
  }

  fileprivate func holds() async throws -> [String] {
    try await self[governors[0].id].comparison().holds
  }

  fileprivate func approve(_ batch: String, paying row: String) async throws {
    try await generate(batch, [row])
    try await approve(batch: batch)
  }
}

/// A chain that went back in time pays nothing until it has compared.
@Suite(.enabled(if: TestRules.reach(3)))
struct ComparisonTests {
  private let rules = TestRules.atLeast(3)

  /// A chain that has lost the batch B1 of claim C1, and the bank's file of that batch.
  private func afterLoss(book: RuleBook = BuiltinContracts.rules) async throws -> (
    MemoryChain, [UInt8]
  ) {
    let lost = try MemoryChain(rules: rules)
    try await lost.approveAllowances(2)
    let chain = try lost.copy(rules: book)
    try await lost.approve("B1", paying: MemoryChain.row(1))
    try await chain["treasurer"].holdOrdersAfterLoss()
    return (chain, try await lost.order("B1"))
  }

  @Test(
    "A lost payment is not ordered again", .enabled(if: TestRules.isNewest),
    arguments: [true, false])
  func again(isGuarded: Bool) async throws {
    let book = BuiltinContracts.rules
    let (chain, file) = try await afterLoss(book: isGuarded ? book : book.without(.successorChecks))
    try await chain.approve("B2", paying: MemoryChain.row(1))
    let code = try await refusal { try await chain.order("B2") }
    #expect(code == (isGuarded ? "fund.not_compared" : nil))
    // An equal sum does not make it the missing order.
    try await chain["bank"].compare(orders: [("order", file)])
    #expect(try await refusal { try await chain.order("B2") } == code)
  }

  @Test(
    "A bank that has seen the loss holds orders, and nothing else", .enabled(if: TestRules.isNewest)
  )
  func seenByBank() async throws {
    let chain = try MemoryChain(rules: rules)
    try await chain.approveAllowances(1)
    try await chain.approve("B1", paying: MemoryChain.row(1))
    try await chain["bank"].holdOrdersAfterLoss()
    #expect(try await refusal { try await chain.order("B1") } == "fund.not_compared")
    let other = try await refusal { try await chain["bank"].hold(["46:1"], as: \.invoices) }
    #expect(other == "contract.other_register")
    try await chain["bank"].compare(orders: [])
    #expect(try await refusal { try await chain.order("B1") } == nil)
  }

  @Test(
    "Money moves once a batch has the accounts and amounts of the bank's order",
    .enabled(if: TestRules.isNewest))
  func remade() async throws {
    let (chain, file) = try await afterLoss()
    let bank = chain["bank"]
    try await chain.approve("B2", paying: MemoryChain.row(2))
    try await bank.compare(orders: [("order", file), ("copy", file)])
    #expect(try await chain.holds() == ["order:bank:B1"])

    // Two members have entered another account by mistake.
    try await chain.namePayee(of: 1, account: MemoryChain.account(7))
    try await chain.approve(
      "B1-again", paying: MemoryChain.row(1, payment: "Q", account: MemoryChain.account(7)))
    #expect(try await chain.order("B1-again").isEmpty)
    try await bank.compare(orders: [("order", file)])
    #expect(try await refusal { try await chain.order("B2") } == "fund.not_compared")
    try await bank.report(
      .one(("Q1", .failed, "", "")), to: "460000:B1-again", needsNumber: true)
    try await chain.namePayee(of: 1, account: MemoryChain.account(1))
    try await chain.approve("B1", paying: MemoryChain.row(1))
    #expect(try await chain.order("B1").isEmpty)
    try await bank.compare(orders: [("order", file)])
    #expect(try await refusal { try await chain.order("B1") } == "fund.delivered")
    try await bank.report(.one(("P1", .paid, "", "")), to: "460000:B1", needsNumber: true)
    #expect(try await chain.claim("C1").status == .paid)
    #expect(try await !chain.order("B2").isEmpty)
  }

  @Test("A file whose receipt was lost is not taken again", arguments: BankOrder.Format.allCases)
  func lostReceipt(format: BankOrder.Format) async throws {
    let chain = try MemoryChain(rules: rules)
    try await chain.approveAllowances(1)
    try await chain.approve("B1", paying: MemoryChain.routedRow(1))
    try await chain.orderBeforeUpgrade("B1")
    let (file, bank) = (try await chain.order("B1", in: format), chain["bank"])
    func receive() async throws -> String? {
      try await refusal {
        try await bank.submit(bank.receive(order: file, of: "460000:B1", Decision()))
      }
    }
    try await chain.comparison().begin()
    #expect(try await receive() == "fund.not_compared")
    try await bank.compare(orders: [("order", file)])
    #expect(try await chain.holds().isEmpty)
    #expect(try await receive() == "fund.delivered")
  }

  @Test(
    "A silent neighbour holds the claims on its invoices, and another neighbour does not",
    .enabled(if: TestRules.isNewest))
  func silentNeighbour() async throws {
    let history = try await History(.empty, rules: rules, canary: nil, seed: 1)
    let (treatment, province) = (Treatment.all[3], history.province)
    history.world.treatments = [treatment]
    try await history.play(turns: 50) { !$0.label.hasPrefix("submits") }
    try await history.play(turns: 50) { !$0.label.hasPrefix("generates") }
    let comparison = try await province.comparison()
    try await comparison.begin()
    try await province["bank"].compare(orders: [])
    try await history.play(turns: 10)
    #expect(history.steps.contains { $0.hasSuffix("fund.not_compared") }, "\(history.steps)")
    #expect(history.paid(to: treatment.patient) == 0)

    #expect(try await comparison.compare(with: history.network.finance.ledger).isEmpty)
    #expect(try await province.holds() == ["channel:\(Network.payments)"])
    history.world.tried = history.world.tried.filter { !$0.contains("generates") }
    try await history.play(turns: 30)
    #expect(history.paid(to: treatment.patient) > 0, "\(history.steps)")
  }

  @Test("An origin that lost a posting takes no other until a joint decision")
  func origin() async throws {
    let history = try await History(.empty, rules: rules, canary: nil, seed: 1)
    let (treatment, finance) = (Treatment.all[3], history.network.finance)
    history.world.treatments = [treatment]
    try await history.play(turns: 20) { step in
      !["submits", "claims", "uploads"].contains(where: step.label.hasPrefix)
    }
    func post(_ id: String, by member: String) async throws -> String? {
      try await refusal {
        try await history.act(.post(fen: 100, posting: id), on: treatment, by: member)
        try await history.play(turns: 4) { $0.member.hasSuffix("router") }
      }
    }
    let held = try await finance.comparison()
    try await held.begin()
    _ = try await post("V0", by: "insurer")
    #expect(try finance.value(InvoiceState.self, treatment.invoice)?.postings == [])
    try await held.end("channel:\(Network.invoices)", because: "a test of the hold")

    let older = try finance.copy(rules: BuiltinContracts.rules)
    _ = try await post("V1", by: "insurer")
    try #require(try finance.value(InvoiceState.self, treatment.invoice)?.postedFen == 100)
    func postAgain() async throws -> String? {
      let (session, name) = (older["mutual"], (treatment.code, treatment.invoiceNumber))
      return try await refusal {
        try await session.submit(session.act(.post(fen: 100, posting: "V2"), on: name, over: nil))
      }
    }
    let comparison = try await older.comparison()
    try await comparison.begin()
    #expect(try await comparison.compare(with: history.province.ledger).count == 1)
    #expect(try await postAgain() == "fund.not_compared")
    try await comparison.stop(invoices: [treatment.invoice.key])
    try await comparison.end("channel:\(Network.invoices)", because: "its invoice is stopped")
    #expect(try await postAgain() == "fund.not_compared")
    try await comparison.end("invoice:\(treatment.invoice.key)", because: "nothing was paid")
    #expect(try await postAgain() == nil)
  }
}
