import BuiltinContracts
import Documents
import LedgerClient
import TestSupport
import Testing

@testable import BureauStories
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A bank's files name no region. Batch 460000:B1 has failed to pay claim C1.
@Suite struct BankReferenceTests {
  private static let twin = "460100:B1"
  private static let otherPayer = "9900000000000008"

  private func failed(rules: UInt64, book: RuleBook = BuiltinContracts.rules) async throws
    -> MemoryChain
  {
    let chain = try MemoryChain(rules: rules).copy(rules: book)
    try await chain.approveAllowances(2)
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.approve(batch: "B1")
    try await chain.orderBeforeUpgrade("B1")
    try await chain.order("B1")
    try await chain["bank"].report(failure(), to: "460000:B1", needsNumber: true)
    return chain
  }

  private func failure(from payer: String? = MemoryChain.payer) -> BankAnswer {
    let head = ["B1", "20251010", payer, "1", "101.00"].compactMap(\.self).joined(separator: "|")
    return .file(
      Array("\(head)\n000001|\(MemoryChain.account(1))|N1|101.00||F|\n".utf8), name: "answer")
  }

  private func generateTwin(
    of claim: Int, from payer: String = MemoryChain.payer, on chain: MemoryChain
  )
    async throws -> String
  {
    let row = MemoryChain.row(claim).replacing(",C", with: ",460000:C")
    let keepsPayer = try await chain.ledger.settings().has(.payeeChecks)
    let terms = BatchTerms(bank: "bank", payer: keepsPayer ? payer : nil)
    return try await objection {
      try await chain["treasurer"].generate(batch: Self.twin, from: MemoryChain.table([row]), terms)
    }
  }

  @Test("Another region takes the number only if no line could be mistaken")
  func number() async throws {
    let chain = try await failed(rules: TestRules.version)
    #expect(try await generateTwin(of: 1, on: chain).hasPrefix("fund.same_number"))
    #expect(try await generateTwin(of: 2, on: chain) == "none")
  }

  @Test(
    "Without the list of a bank's regions, the number is taken twice",
    .enabled(if: TestRules.isNewest))
  func unguarded() async throws {
    let chain = try await failed(rules: 3, book: BuiltinContracts.rules.without(.liveOrders))
    #expect(try await generateTwin(of: 1, on: chain) == "none")
  }

  @Test("An answer counts only for the batch that it alone fits", .enabled(if: TestRules.reach(2)))
  func answer() async throws {
    let chain = try await failed(rules: TestRules.atLeast(2))
    try #require(try await generateTwin(of: 1, from: Self.otherPayer, on: chain) == "none")
    let steps = ["accept", "review", "recheck", "approve", "order"]
    for (step, member) in zip(
      steps, ["treasurer", "review-1", "review-2", "review-3", "treasurer"])
    {
      try await chain.step(step, Funds.asset(Self.twin), as: member)
    }
    func report(from payer: String?) async throws -> String {
      try await objection {
        try await chain["bank"].report(failure(from: payer), to: Self.twin, needsNumber: true)
      }
    }
    #expect(try await report(from: MemoryChain.payer).hasPrefix("fund.other_account"))
    #expect(try await report(from: nil).hasPrefix("fund.same_number"))
    #expect(try await chain.claim("C1").status == .paying)
    #expect(try await report(from: Self.otherPayer) == "none")
    #expect(try await chain.claim("C1").status == .approved)
  }
}
