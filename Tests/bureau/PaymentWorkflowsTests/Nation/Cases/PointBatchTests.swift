import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire
import Wording

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct PointBatchTests {
  /// A stay of 26,000 has 18,200 pooled, and its adjustment takes 8,890 back.
  private func approved(sheets: [String] = PointStory.sheets, refusingAdjustment: Bool = false)
    async throws -> (PointStory, [String])
  {
    let story = try await PointStory(sheets: sheets)
    try await story.group("\(story.settle(26_000, 18_200)),G1,,")
    let names = try await story.claim().rows.compactMap(\.claimName)
    if refusingAdjustment {
      try await story.bureau.step("refuse", Claims.asset(names[1]), as: "review-1")
    }
    try await story.namePayees(9)
    for step in [WholeMonth.Step.review, .approve] { try await story.decide(step) }
    return (story, names)
  }

  @Test(
    "A month is paid only with its deduction",
    arguments: ["together", "left out", "collected apart", "not claimed"])
  func unadjusted(way: String) async throws {
    let (story, names) = try await approved(refusingAdjustment: way == "not claimed")
    if way == "collected apart" { try await story.bureau.pick([names[1]]) }
    let (marks, refusal) = try await story.review(paying: way == "together" ? names : [names[0]])
    #expect(marks.contains(.unadjusted) == (way != "together"))
    #expect(refusal == (way == "together" ? nil : "fund.unadjusted"))
  }

  @Test("A payment that a finding has followed is stopped, and paid with the next adjustment")
  func remedy() async throws {
    let (story, names) = try await approved()
    try await story.find("S1,R7,统筹,500")
    #expect(try await story.review(paying: names).refusal == "fund.unadjusted")
    let batch = try #require(story.chain.names(in: Funds.name).first)
    try await story.chain["treasurer"].stop(["\(batch)-1"], of: batch, .of("treasurer"))
    try await story.bureau.step("revoke", Funds.asset(batch), as: "treasurer")
    #expect(try await story.approveAll() == ["A adjustment -500.00"])
    story.expect(a: 881_000)
    #expect(try await story.pay() == [881_000])
  }

  @Test("Two months with their adjustments do not wait for each other", arguments: [false, true])
  func twoMonths(isBatched: Bool) async throws {
    let (story, names) = try await approved()
    try await story.group("\(story.settle(26_000, 18_200) { $0.day = 20_251_010 }),G1,,")
    #expect(try await story.approveAll(10) == ["A month 18200.00", "A adjustment -8890.00"])
    if isBatched {
      let later = try await story.claim(10).rows.compactMap(\.claimName)
      #expect(try await story.review(paying: later).refusal == nil)
    }
    #expect(try await story.review(paying: names).refusal == nil)
  }

  @Test("A payment that has passed covers no other payment's deduction", arguments: [false, true])
  func twoBatches(isCollectedApart: Bool) async throws {
    let (story, names) = try await approved()
    try await story.settle(26_000, 18_200) { $0.day = 20_251_010 }
    try await story.approveAll(10)
    let later = try await story.claim(10).rows.compactMap(\.claimName)
    if isCollectedApart { try await story.bureau.pick([names[1]]) }
    // October's 18,200 still wait, and cover the adjustment.
    #expect(try await story.review(paying: [names[0]]).refusal == nil)
    #expect(try await story.review(paying: later).refusal == "fund.unadjusted")
  }

  @Test("An adjustment without a month is set off against a later month")
  func setOff() async throws {
    let story = try await PointStory()
    let stay = try await story.settle(26_000, 18_200)
    try await story.approveAll()
    story.expect(a: 1_820_000)
    try await story.pay()
    try await story.group("\(stay),G1,,")
    #expect(try await story.approveAll(10) == ["A adjustment -8890.00"])
    try await story.settle(14_000, 9_800) { $0.day = 20_251_110 }
    try await story.approveAll(11)
    let open = try story.chain.records(ClaimState.self, Claims.name).filter {
      $1.status == .approved
    }
    let batch = try await story.bureau.pick(open.map(\.name))
    story.expect(a: 1_911_000)
    #expect(try await story.finish(batch) == [91_000])
  }

  @Test("Without a plan a month is advanced by item, and a positive adjustment waits")
  func withdrawnPlan() async throws {
    let story = try await PointStory()
    try await story.group("\(story.settle(9_000, 6_300)),G1,,")
    try await story.approveAll()
    let names = try await story.claim().rows.compactMap(\.claimName)
    try await story.withdraw(PointStory.plan)
    let (marks, refusal) = try await story.review(paying: [names[0]])
    #expect(marks.contains(.unadjusted) && refusal == nil)
    #expect(try await story.review(paying: [names[1]]).refusal == "fund.unadjusted")
  }

  @Test("A clearing that a finding has followed is refused", arguments: [false, true])
  func staleClearing(hasFinding: Bool) async throws {
    let story = try await PointStory(sheets: PointStory.withoutBudget)
    try await story.group("\(story.settle(9_000, 6_300)),G1,,")
    try await story.approveAll()
    story.expect(a: 788_500)
    #expect(try await story.pay() == [788_500])
    #expect(try await story.clear() == ["A clearing 415.00"])
    if hasFinding { try await story.find("S1,R7,统筹,300") }
    let (marks, refusal) = try await story.review(paying: ["460000:NQ-2025-310-\(PointStory.a)-1"])
    #expect(marks.contains(.unadjusted) == hasFinding)
    #expect(refusal == (hasFinding ? "fund.unadjusted" : nil))
  }

  @Test("A clearing waits until a negative month is collected", arguments: [false, true])
  func clearingBesideDebt(isBatched: Bool) async throws {
    let (story, _) = try await approved(sheets: PointStory.withoutBudget)
    story.expect(a: 931_000)
    try await story.pay()
    try await story.refund("460000:S1")
    #expect(try await story.approveAll().first == "A month -18200.00")
    try await story.group("\(story.settle(9_000, 6_300) { $0.day = 20_251_010 }),G1,,")
    try await story.approveAll(10)
    #expect(try await story.clear() == ["A clearing 415.00"])
    let debts = try await story.claim().rows.compactMap(\.claimName)
    if isBatched { try await story.bureau.pick(debts) }
    let clearing = "460000:NQ-2025-310-\(PointStory.a)-1"
    #expect(try await story.review(paying: [clearing]).refusal == "fund.unadjusted")
  }

  @Test("A last reviewer who cannot calculate the due approves no batch")
  func closedTable() async throws {
    let (story, names) = try await approved()
    let (owner, table) = (story.chain["insurance"], try #require(story.statements(.confirmed).last))
    try await owner.submit(owner.removeReader("review-3", from: Statements.asset(table.name)))
    #expect(try await story.review(paying: names).refusal?.contains("cannot open") == true)
  }
}
