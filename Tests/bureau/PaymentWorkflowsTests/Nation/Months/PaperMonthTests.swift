import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Beijing's insured has a paper of 1,000 yuan from Hainan, where the fund paid 300 yuan.
@Suite(.judged) struct PaperMonthTests {
  enum Tie { case named, unnamed, rounded, typedAtCare }
  enum Moment { case beforeClaim, beforePayment, afterPayment }

  private let story: PaperStory

  init() async throws { story = try await PaperStory() }

  @Test(
    "A paper, a month and a clearing stay within the bill",
    arguments: [
      (.unnamed, .beforeClaim), (.named, .beforePayment), (.unnamed, .afterPayment),
      (.rounded, .beforePayment), (.rounded, .afterPayment),
    ] as [(Tie, Moment)])
  func share(_ tie: Tie, at moment: Moment) async throws {
    if moment == .beforeClaim { try await settleAndPay(tie) }
    let doubt = await code { _ = try await story.claim(story.paper, at: story.beijing) }
    #expect(doubt == (moment == .beforeClaim ? "claim.like_paper" : nil))
    if moment == .beforePayment { try await settleAndPay(tie) }
    let claims = story.beijing.chain.names(in: Claims.name).filter { $0.hasPrefix("110000:C") }
    let stop = await code { try await story.beijing.pay(claims, in: story.nation) }
    if moment == .afterPayment { try await settleAndPay(tie) }
    // Either the hospital or the patient is paid.
    #expect(story.hainan.lines.map(\.fen) == (stop == nil ? [] : [30_000]))
  }

  @Test(
    "The red invoice of an exchanged paper reaches its month and its clearing",
    arguments: [Tie.named, .typedAtCare], [true, false])
  func reversed(_ tie: Tie, isPaid: Bool) async throws {
    try await settle(story.paper, tie)
    if isPaid { try await payMonths() }
    try await story.nation.record(story.file)
    try await story.exchange()
    try await story.reverse()
    if !isPaid { try await payMonths() }
    for bureau in [story.hainan, story.beijing] {
      #expect(bureau.lines.map(\.fen) == (isPaid ? [30_000] : []))
      #expect(try await bureau.chain["insurance"].debts().map(\.fen) == bureau.lines.map(\.fen))
    }
  }

  @Test("A paper is not paid after its e-invoice was settled, also without an exchange")
  func settledAfterReview() async throws {
    let claim = try await story.claim(story.paper, at: story.hainan)
    var settled = story.file
    settled.funds = ["310100": 30_000]
    try await story.nation.record(settled)
    let refusal = await code { try await story.hainan.pay([claim], in: story.nation) }
    #expect(refusal == "fund.not_approved", story.trace)
  }

  @Test("A bill that is settled under both its numbers is cleared once")
  func settledTwice() async throws {
    try await settle(story.paper, .named)
    try await story.nation.record(story.file)
    var again = story.file
    again.visit = 7
    try await settle(again, .named)
    try await story.exchange()
    try await payMonths()
    #expect(story.hainan.lines.isEmpty && story.beijing.lines.map(\.fen) == [30_000])
  }

  @Test("A refund makes debts of the month, the clearing and the rest of the paper")
  func refunded() async throws {
    try await settleAndPay(.named)
    try await story.type(story.paper, at: story.beijing)
    let name = try await story.beijing.submit(story.paper, with: ["settlements": ["460000:S1"]])
    try await story.beijing.assess(name) { ($0.costs, $0.distinct) = (.whole, "余额") }
    try await story.beijing.pass(name)
    try await story.beijing.decide(name)
    try await story.nation.settle()
    try await story.beijing.pay([name], in: story.nation)
    try await story.hainan.step("refund", Settlements.asset("460000:S1"), as: "insurance")
    try await story.nation.settle()
    #expect(try await story.hainan.chain["insurance"].debts().map(\.fen) == [30_000])
    #expect(try await story.beijing.chain["insurance"].debts().map(\.fen) == [50_000, 30_000])
  }

  private func settleAndPay(_ tie: Tie) async throws {
    try await settle(story.paper, tie)
    try await payMonths()
  }

  private func settle(_ bill: Bill, _ tie: Tie) async throws {
    var settled = bill
    (settled.home, settled.funds) = ("110100", ["310100": 30_000])
    if tie == .rounded { settled.totalFen += 40 }
    if tie == .typedAtCare { try await story.type(bill, at: story.hainan) }
    let handler = story.hainan.chain["insurance"]
    story.nation.absentee = "hainan/insurance"
    try await story.nation.recordSettlement(of: settled)
    if tie == .named {
      try await handler.submit(handler.link(settlement: settled.settlement, to: bill.key))
    }
    story.nation.absentee = nil
    try await story.nation.settle()
  }

  /// Hainan pays the hospital and Beijing pays Hainan, as far as their reviewers approve.
  private func payMonths() async throws {
    _ = try await story.hainan.month(as: "insurance").claim(in: "460000", .of("insurance"))
    for bureau in [story.hainan, story.beijing] {
      try await story.nation.settle()
      try await bureau.claimBetweenProvinces(9)
    }
    for bureau in [story.hainan, story.beijing] {
      try await story.nation.settle()
      let rows = try await bureau.approveMonth().rows
      let due = rows.filter { $0.isChanged && $0.fen > 0 }.compactMap(\.claimName)
      if !due.isEmpty { try await bureau.pay(due, in: story.nation) }
    }
  }
}
