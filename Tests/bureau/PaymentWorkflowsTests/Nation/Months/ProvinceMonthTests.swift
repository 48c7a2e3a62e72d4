import BuiltinContracts
import Clocks
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct ProvinceMonthTests {
  @Test(
    "A refund after the clearing is owed, and both provinces net it with the next month",
    arguments: [[3, 3], [4, 3], [4, 4]] as [[UInt64]])
  func netting(rules: [UInt64]) async throws {
    let story = try await MonthStory(care: rules[0], home: rules[1])
    let bill = try await story.settle(30_000)
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.pay(9)
    try await story.refund(bill)
    #expect(try await story.owed(to: story.home) == [30_000])
    #expect(try await story.owed(to: story.care) == [])
    for bureau in [story.home, story.care] {
      #expect(try await story.todos(of: bureau).contains("claim.month_owed"))
    }

    try await story.settle(50_000, on: 20_251_002)
    try await story.clear(10)
    #expect(try await story.care.approveMonth(10).changedFen == -20_000)
    try await story.pay(10)
    #expect(story.home.lines.map(\.fen) == [30_000, 20_000])
    #expect(try await story.owed(to: story.home) == [])
    #expect(try await story.todos(of: story.home) == [])
  }

  @Test("A new month is neither approved nor ordered beside a debt", arguments: [3, 4] as [UInt64])
  func newMonthAlone(rules: UInt64) async throws {
    let story = try await MonthStory(care: rules, home: rules)
    let bill = try await story.settle(30_000)
    try await story.settle(50_000, on: 20_251_002)
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.pay(9)
    try await story.clear(10)
    try await story.refund(bill)
    try await story.nation.upgrade()
    try #require(try await story.home.approveMonth(10, despiteDifferences: true).changedFen == 0)
    let claim = Claims.asset("110000:QF-202510-310-460000-1")
    let plain = await code { try await story.home.step("approve", claim, as: "review-2") }
    #expect(plain == "claim.other_debt")

    try await story.clear(10)
    if rules == 3 {
      // Its claim from before the move does not show that it holds shares back.
      try await story.care.approveMonth(10)
      try await story.nation.settle()
    }
    #expect(try await story.home.approveMonth(10).changedFen == 20_000)
    #expect(try await story.owed(to: story.home) == [30_000])
    let october = try story.approved(in: story.home).filter { $0.contains("202510") }
    let refusal = await code { try await story.home.pay(october, in: story.nation) }
    #expect(refusal == "fund.not_approved")
    #expect(story.home.lines.map(\.fen) == [30_000])
  }

  @Test("A refund keeps an approved claim out of any batch", arguments: [nil, RuleChange.oneMonth])
  func refundBeforeBatch(without change: RuleChange?) async throws {
    let story = try await MonthStory(care: 4, home: 4, without: change)
    let bill = try await story.settle(30_000)
    try await story.clear(9)
    try await story.home.approveMonth()
    try await story.refund(bill)
    let refusal = await code { _ = try await story.home.pick(story.approved(in: story.home)) }
    #expect(refusal == (change == nil ? "fund.not_approved" : nil))
  }

  @Test(
    "A refund stops a payment before its order, and recalls it after", arguments: [false, true])
  func refundInBatch(isOrdered: Bool) async throws {
    let story = try await MonthStory(care: 4, home: 4)
    let bill = try await story.settle(30_000)
    try await story.clear(9)
    try await story.home.approveMonth()
    let batch = try await story.home.pick(story.approved(in: story.home))
    try await story.nation.settle()
    for _ in 1...(isOrdered ? 4 : 3) { try #require(try await story.home.carryOn()) }
    try await story.refund(bill)
    let payment = try story.home.chain.value(FundPaymentState.self, Payments.asset("\(batch)-1"))
    #expect(isOrdered ? payment?.recalled.isEmpty == false : payment?.status == .stopped)
    #expect(
      try await story.todos(of: story.home) == [isOrdered ? "claim.recalled" : "claim.month_owed"])
  }

  @Test("An approved month waits for an earlier refund, and one payment nets both")
  func refundAfterNextApproval() async throws {
    let story = try await MonthStory(care: 4, home: 4)
    let bill = try await story.settle(30_000)
    try await story.settle(50_000, on: 20_251_002)
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.pay(9)
    try await story.clear(10)
    try await story.home.approveMonth(10)
    try await story.refund(bill)
    let month = try story.home.month(10, as: "treasurer")
    let terms = BatchTerms(
      bank: "bank", payer: Bureau.fundAccount, person: Bureau.staff("treasurer"))
    await #expect(throws: Objection.self) { try await month.pay(batch: "110000:N", terms) }
    try await story.clear(10)
    try await story.home.approveMonth(10)
    for _ in 1...2 { _ = try await month.pay(batch: "110000:N", terms) }
    repeat { try await story.nation.settle() } while try await story.home.carryOn()
    #expect(story.home.lines.map(\.fen) == [30_000, 20_000])
  }

  @Test("A red invoice stops the hospital's and the province's payment while the desk is away")
  func redInvoice() async throws {
    let story = try await MonthStory(care: 4, home: 4)
    let bill = try await story.settle(30_000)
    try await story.claim()
    try await story.clear(9)
    try await story.home.approveMonth()
    for bureau in [story.care, story.home] {
      try await bureau.pick(story.approved(in: bureau))
      try await story.nation.settle()
      for _ in 1...3 { try #require(try await bureau.carryOn()) }
    }
    story.nation.absentee = "hainan/insurance"
    try await story.nation.record(invoice: bill.redFile)
    try await story.nation.settle()
    for bureau in [story.care, story.home] {
      let payments = try bureau.chain.records(FundPaymentState.self, Payments.name)
      #expect(payments.map(\.state.status) == [.stopped], "\(bureau.chain.name)")
    }
    story.nation.absentee = nil
  }

  @Test("A debt from before the move is listed once, and netted")
  func move() async throws {
    let story = try await MonthStory(care: 3, home: 3)
    let bill = try await story.settle(30_000)
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.pay(9)
    try await story.refund(bill)
    try story.nation.move("beijing", toRules: 4)
    #expect(try await story.owed(to: story.home) == [30_000])
    #expect(try await story.todos(of: story.home) == ["claim.month_owed"])
    #expect(try await story.owed(to: story.home) == [30_000])
    try await story.nation.upgrade()
    try await story.settle(50_000, on: 20_251_002)
    try await story.clear(10)
    try await story.pay(10)
    #expect(story.home.lines.map(\.fen) == [30_000, 20_000])
  }

  @Test("No province clears a share before its origin has reserved it")
  func unreserved() async throws {
    let story = try await MonthStory(care: 4, home: 4)
    let bill = Bill(1, of: Visit(1).person, fen: 60_000) {
      ($0.home, $0.funds) = ("110100", ["310100": 30_000])
    }
    try await story.nation.record(bill, settles: false)
    story.nation.isolated = "finance"
    try await story.nation.recordSettlement(of: bill)
    try await story.clear(9)
    #expect(story.home.chain.names(in: Claims.name) == [])
    #expect(try await story.leftOut(in: story.care) == [bill.settlement])
    story.nation.isolated = nil
    story.nation.pass(seconds: 60)
    try await story.nation.settle()
    try await story.clear(9)
    try await story.pay(9)
    #expect(story.home.lines.map(\.fen) == [30_000])
  }

  @Test("Home approves no share of a bill whose paper it has paid in full")
  func paidPaper() async throws {
    let story = try await MonthStory(care: 3, home: 3)
    var bill = Bill(1, of: Visit(1).person, fen: 60_000)
    let (home, chain) = (story.home, story.home.chain)
    let papers = try PaperInvoice.all(in: bill.paperTable, today: chain["insurance"].today)
    for member in ["insurance", "review-1"] {
      _ = try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    try await story.nation.admit(Visit(1).person)
    let name = try await home.submit(bill)
    try await home.assess(name) { ($0.costs, $0.policies, $0.typedFen) = (.whole, [], 48_000) }
    try await home.pass(name)
    try await home.decide(name)
    try await story.nation.settle()
    _ = try await story.todos(of: home)
    try #require(try home.claim(name)?.isGranted == true)

    (bill.home, bill.funds) = ("110100", ["310100": 30_000])
    try await story.nation.recordSettlement(of: bill)
    try await story.clear(9)
    try await story.nation.upgrade()
    let report = try await home.approveMonth()
    #expect(report.changedFen == 0)
    #expect(report.rows.flatMap(\.findings).map(\.invoice) == [bill.key])
  }

  @Test("The requests of a month that follows a cleared one stay bounded")
  func requests() async throws {
    let story = try await MonthStory(care: 4, home: 4)
    for day: UInt32 in [20_250_910, 20_251_002, 20_251_003] {
      try await story.settle(30_000, on: day)
    }
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.pay(9)
    var counts: [Int] = []
    for (bureau, region) in [(story.care, "460000"), (story.home, "110000")] {
      let line = Line(to: bureau.chain)
      func month(as member: String) throws -> WholeMonth {
        let plain = try bureau.month(10, as: member)
        var session = plain.session
        session.ledger = line.ledger().asked(
          by: Asker(nowMs: session.clock.nowMs) { plain.session.identity })
        var month = WholeMonth(plain.first, in: session)
        month.log = plain.log
        return month
      }
      _ = try await month(as: "insurance").claimBetweenProvinces(in: region, .of("insurance"))
      for (step, member) in [(WholeMonth.Step.review, "review-1"), (.approve, "review-2")] {
        let report = try await month(as: member).decide(
          step, .of(member), despiteDifferences: false, totalFen: nil)
        #expect(report.changed == 1)
      }
      counts.append(line.requests.value.count)
      try await story.nation.settle()
    }
    #expect(zip(counts, [108, 116]).allSatisfy(<=), "\(counts)")
  }
}
