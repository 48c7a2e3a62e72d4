import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// September has paid a local stay of 3,000 yuan, and its year is cleared. A local stay of 5,600
/// and a visitor's of 500 come late.
@Suite(.judged) struct ClearedYearTests {
  private func begin(rules: UInt64) async throws
    -> (story: MonthStory, paid: Bill, late: Bill, visitor: Bill)
  {
    let story = try await MonthStory(care: rules, home: rules)
    let paid = try await story.settle(300_000, of: "460100")
    try await story.claim()
    try await story.care.pay(story.approved(in: story.care), in: story.nation)
    try await story.clearYear(due: 300_000, granting: 0)
    let late = try await story.settle(560_000, of: "460100")
    let visitor = try await story.settle(50_000)
    #expect(try await story.leftOut(in: story.care) == [late.settlement])
    let outcome = try await story.claim()
    #expect(outcome.fen == 50_000, "\(outcome.refusals)")
    #expect(try await story.leftOut(in: story.care) == [late.settlement])
    return (story, paid, late, visitor)
  }

  @Test("A stay that is left out hides no other refund", arguments: [3, 4] as [UInt64])
  func otherRefunds(rules: UInt64) async throws {
    let (story, paid, _, visitor) = try await begin(rules: rules)
    try await story.refund(visitor)
    #expect(try await story.owed(to: story.care) == [50_000])
    #expect(try await story.claim().fen == -50_000)
    try await story.refund(paid)
    #expect(try await story.claim().fen == -300_000)
  }

  @Test("Its refund or its red invoice leaves no debt", arguments: [true, false])
  func noDebt(isRefunded: Bool) async throws {
    let (story, _, late, _) = try await begin(rules: 4)
    if isRefunded {
      try await story.refund(late)
    } else {
      try await story.nation.record(invoice: late.redFile)
    }
    #expect(try await story.todos(of: story.care) == [])
    #expect(try await story.owed(to: story.care) == [])
    #expect(try await story.claim().fen == 0)
  }

  @Test(
    "If version 3 counted it, no month takes its refund, and a further clearing ends the debt",
    arguments: [false, true])
  func countedBefore(movesFirst: Bool) async throws {
    let (story, _, late, _) = try await begin(rules: 3)
    if movesFirst { try story.nation.move("hainan", toRules: 4) }
    try await story.refund(late)
    #expect(try await story.todos(of: story.care).contains("claim.cleared"))
    let again = try await story.claim()
    try #require(again.fen == 0 && again.refusals.first?.hasPrefix("claim.cleared") == true)

    try await story.nation.upgrade()
    // A month of the next year would set the debt off.
    try await story.settle(700_000, of: "460100", on: 20_260_101)
    let handler = story.care.chain["insurance"]
    let january = try await handler.claimMonth(
      "460000:M", institution: MonthStory.hospital, insurance: "310", period: 202_601,
      updates: false)
    try await handler.submit(january.plan)
    try await story.care.assessAsAsked("460000:M")
    try await story.care.step("review", Claims.asset("460000:M"), as: "review-1")
    await #expect(throws: Objection.self) { try await story.care.approve("460000:M") }

    try await story.clearYear(due: 300_000, granting: 0)
    #expect(try await story.owed(to: story.care) == [])
    #expect(try await story.todos(of: story.care) == [])
  }

  @Test("A visitor's money beside such a debt moves despite differences, and the clearing repays")
  func visitorBesideDebt() async throws {
    let (story, _, late, _) = try await begin(rules: 3)
    try await story.refund(late)
    try await story.nation.upgrade()
    try await story.settle(600_000)
    try #require(try await story.claim().fen == 0)
    #expect(try await story.care.approveMonth(despiteDifferences: true).changedFen == 40_000)
    #expect(try await story.todos(of: story.care) == ["claim.cleared"])
    try await story.clearYear(due: 300_000, granting: 560_000)
  }

  @Test("The contract leaves out only own insured, and a month repairs a handler's wrong entry")
  func wrongEntries() async throws {
    let (story, paid, late, visitor) = try await begin(rules: 4)
    func leaveOut(_ settlement: String, _ fen: Int64) async -> String? {
      let plan = ClaimMethods.checkDebt {
        ($0.institution, $0.insurance, $0.period) = (MonthStory.hospital, "310", 202_509)
        $0.leftOut = [.with { ($0.settlement, $0.period, $0.fen) = (settlement, 202_509, fen) }]
      }
      return await code { try await story.care.chain["insurance"].submit(plan) }
    }
    let wrong: [(String, Int64)] = [
      (visitor.settlement, 1), (late.settlement, 560_001), (late.settlement, -1), ("", 1),
    ]
    for (name, fen) in wrong { #expect(await leaveOut(name, fen) == "record.malformed") }
    #expect(await leaveOut(paid.settlement, 300_000) == nil)
    #expect(try await story.claim().fen == 0)
    #expect(try await story.owed(to: story.care) == [])
  }

  @Test("A late stay that no month has seen yet hides no visitor's refund")
  func unseenStay() async throws {
    let (story, _, _, visitor) = try await begin(rules: 4)
    try await story.settle(70_000, of: "460200")
    try await story.refund(visitor)
    #expect(try await story.owed(to: story.care) == [50_000])
  }

  @Test("Once the clearing is annulled, the month pays the stay")
  func annulledClearing() async throws {
    let story = try await begin(rules: 4).story
    try await story.care.withdraw("460000:N0")
    #expect(try await story.claim().fen == 560_000)
    #expect(try await story.leftOut(in: story.care) == [])
  }

  @Test("If a further clearing has paid it, its refund is a to-do until the next one")
  func paidByClearing() async throws {
    let (story, _, late, _) = try await begin(rules: 4)
    try await story.clearYear(due: 860_000, granting: 560_000)
    try await story.refund(late)
    #expect(try await story.todos(of: story.care) == ["claim.cleared"])
    #expect(try await story.claim().fen == 0)
    try await story.clearYear(due: 300_000, granting: -560_000)
    #expect(try await story.todos(of: story.care) == [])
  }
}
