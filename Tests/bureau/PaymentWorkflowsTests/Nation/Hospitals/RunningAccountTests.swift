import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

extension PointStory {
  /// A point is worth 100 yuan, every coefficient is 1, and the whole due is advanced.
  static func plain(budget: String = ",,", advance: String = "100%") -> [String] {
    [
      "\(terms)\n310,100,\(advance),0.5,2,100%,是,4,\(budget)", "医疗机构,系数\n\(a),1\n\(b),1",
      sheets[2],
    ]
  }

  /// A province by itself, in March 2026.
  static func alone(_ sheets: [String]? = plain()) async throws -> PointStory {
    try await PointStory(sheets: sheets, isNextYear: true, isAlone: true)
  }

  func approvedClaims() throws -> [String] {
    try chain.records(ClaimState.self, Claims.name).filter { $1.status == .approved }.map(\.name)
  }
}

@Suite(.judged) struct RunningAccountTests {
  @Test("A stay that is settled again after New Year keeps its due once")
  func stayOverNewYear() async throws {
    let story = try await PointStory.alone()
    try await story.bureau.publishPlan("460100:DRG2026", PointStory.plain(), year: 2_026)
    let first = try await story.settle(10_000, 7_000) { $0.day = 20_251_220 }
    try await story.group("\(first),G2,,")
    try await story.approveAll(12)
    story.expect(a: 1_700_000)
    #expect(try await story.pay(12) == [1_700_000])

    try await story.bureau.step("revoke", Settlements.asset(first), as: "insurance")
    #expect(try await story.debts() == [700_000, 1_000_000])
    let second = try await story.settle(10_000, 7_000) {
      $0.person = Visit(1).person
      $0.day = 20_260_105
    }
    try await story.group("\(second),G2,,")
    #expect(try await story.approveAll(202_601) == ["A month 0.00", "A adjustment 10000.00"])
    #expect(try await story.review(paying: story.approvedClaims()).refusal == "fund.unadjusted")
    let batch = try #require(story.chain.names(in: Funds.name).last)
    try await story.chain["treasurer"].end(batch: batch, with: "revoke", .of("treasurer"))

    #expect(try await story.approveAll(12) == ["A adjustment -10000.00"])
    #expect(try await story.debts() == [1_000_000])
    #expect(try await story.finish(story.bureau.pick(story.approvedClaims())) == [0])
    #expect(try await story.debts() == [])
  }

  @Test("December's debt keeps January waiting, until it is set off", arguments: [false, true])
  func debtOverNewYear(isSetOff: Bool) async throws {
    let story = try await PointStory.alone()
    let stay = try await story.settle(20_000, 8_000) { $0.day = 20_251_210 }
    try await story.settle(20_000, 14_000) {
      $0.day = 20_260_110
      $0.care = "门诊"
    }
    try await story.group("\(stay),G1,,")
    #expect(try await story.approveAll(12) == ["A month 8000.00", "A adjustment -10000.00"])
    #expect(try await story.debts() == [200_000])
    if !isSetOff { try await story.bureau.pick(story.approvedClaims()) }
    try await story.approveAll(202_601)
    let open = try story.approvedClaims()
    guard isSetOff else {
      return #expect(try await story.review(paying: open).refusal == "fund.unadjusted")
    }
    story.expect(a: 1_200_000)
    #expect(try await story.finish(story.bureau.pick(open)) == [1_200_000])
  }

  @Test("A finding on a cleared year is a debt, and the next year's month waits for it")
  func findingAfterClearing() async throws {
    let story = try await PointStory.alone()
    let stay = try await story.settle(10_000, 7_000)
    try await story.group("\(stay),G1,,")
    try await story.approveAll()
    story.expect(a: 700_000)
    try await story.pay()
    try await story.clear()
    try await story.settle(2_000, 1_000) {
      $0.day = 20_260_110
      $0.care = "门诊"
    }
    #expect(try await story.debts() == [])
    try await story.find("\(stay),R7,统筹,500")
    #expect(try await story.debts() == [50_000])
    try await story.approveAll(202_601)
    #expect(try await story.review(paying: story.approvedClaims()).refusal == "fund.unadjusted")
  }

  @Test(
    "A typed RECOVERY is a debt, which the next year's month waits for or sets off",
    arguments: [false, true])
  func typedRecovery(isSetOff: Bool) async throws {
    let story = try await PointStory.alone(nil)
    try await story.settle(9_000, 6_300)
    try await story.approveAll()
    try await story.pay()
    let recovery = try await story.type(
      "RECOVERY", -50_000, basis: "task/460000:JC-1", period: 202_509)
    try await story.pass(recovery)
    #expect(try await story.debts() == [50_000])
    try await story.settle(2_000, 1_200) { $0.day = 20_260_110 }
    try await story.approveAll(202_601)
    let open = try story.approvedClaims()
    guard isSetOff else {
      let month = open.filter { $0.contains(":YJ-") }
      return #expect(try await story.review(paying: month).refusal == "fund.unadjusted")
    }
    let entry = try PayeeEntry(
      claim: recovery, name: Visit.hospitalName, account: Visit.account(ofInstitution: PointStory.a)
    )
    for member in ["insurance", "review-1"] {
      let session = story.chain[member]
      try await session.submit(session.namePayee(entry, .of(member), replaces: false).plan)
    }
    #expect(try await story.finish(story.bureau.pick(open)) == [70_000])
    #expect(try await story.debts() == [])
  }

  @Test("A RECOVERY that corrects a claim is named by the refusal, and collected by itself")
  func correctingRecovery() async throws {
    let story = try await PointStory.alone(nil)
    try await story.settle(9_000, 6_300)
    try await story.approveAll()
    let september = try #require(story.approvedClaims().first)
    try await story.pay()
    let recovery = try await story.type(
      "RECOVERY", -50_000, basis: "", period: 202_509, corrects: september)
    try await story.pass(recovery)
    let refusal = await failure {
      _ = try await story.chain["insurance"].confirmsWriteOff(50_000, of: recovery)
    }
    #expect(refusal.contains("claim annulReview"))
    try await story.settle(2_000, 1_200) { $0.day = 20_251_010 }
    try await story.approveAll(10)
    #expect(try await story.review(paying: story.approvedClaims()).refusal == "fund.unadjusted")
    let batch = try #require(story.chain.names(in: Funds.name).last)
    let named = await failure { try await story.bureau.review(batch, "approve", as: "review-3") }
    #expect(named.contains("(-500.00 \(recovery))"), "\(named)")
  }

  @Test("A clearing charges each city the due of its own insured")
  func clearingByCity() async throws {
    let story = try await PointStory.alone(PointStory.plain(advance: "80%"))
    try await story.group("\(story.settle(20_000, 14_000)),G2,,")
    try await story.settle(100, 60) {
      $0.day = 20_251_205
      $0.home = "460200"
      $0.care = "门诊"
    }
    for month in [9, 12] { try await story.approveAll(month) }
    #expect(try await story.clear() == ["A clearing 2800.00"])
    #expect(try story.granted() == ["460100": 1_400_000, "460200": 6_000])
  }

  @Test("A clearing does not pay a share that a month's review would stop")
  func clearingBesideMonth() async throws {
    let story = try await PointStory(sheets: nil)
    try await story.nation.publish(rows: ["统筹,310,,,,,每次,0,,,90%"])
    try await story.settle(1_000, 600)
    try await story.approveAll()
    var year = try story.steps(2_025, as: "insurance")
    year.institutions = [PointStory.a]
    _ = try await year.claim(in: "460000", .of("insurance"))
    try await story.confirm()
    _ = try await year.claim(in: "460000", .of("insurance"))
    for step in [WholeMonth.Step.review, .approve] { try await story.decide(step, 2_025) }

    var bill = Bill(2, of: Visit(2).person, fen: 100_000) { $0.issued = 20_250_912 }
    try await story.nation.record(bill)
    let claim = try await story.bureau.submit(bill)
    try await story.bureau.assess(claim)
    bill.funds = ["310100": 50_000]
    try await story.nation.recordSettlement(of: bill)
    try await story.claim(2_025)
    try await story.confirm()
    #expect(try await story.objections(2_025).contains("has the person and total of invoice"))
    #expect(try story.granted() == ["460100": 60_000])
  }

  @Test("A second payment of a month and its deduction is a debt of the payment's amount")
  func nettedPaymentTwice() async throws {
    let story = try await PointStory.alone()
    try await story.group("\(story.settle(20_000, 18_200)),G1,,")
    #expect(try await story.approveAll() == ["A month 18200.00", "A adjustment -10000.00"])
    let claims = try story.approvedClaims()
    let account = Visit.account(ofInstitution: PointStory.a)
    story.bureau.mistakenAccounts = [account]
    story.expect(a: 820_000)
    try await story.pay()
    #expect(try await story.pay() == [820_000])
    let (first, payment) = try #require(try story.bureau.mistakenPayment(to: account))
    try await story.bureau.correctToPaid(first, in: payment.facts.batch)
    try await story.nation.settle()
    #expect(try await story.debts() == [820_000])

    let basis = "\(Payments.asset(first))"
    let whole = try await story.type("RECOVERY", -1_820_000, basis: basis)
    #expect(await code { try await story.pass(whole) } == "claim.bank_word")
    let month = try #require(claims.first { $0.contains(":YJ-") })
    for member in ["insurance", "review-1"] {
      let session = story.chain[member]
      try await session.submit(session.writeOff(820_000, of: month, .of(member)))
    }
    #expect(try await story.debts() == [])
  }

  @Test("A full batch parts no month from its adjustment")
  func fullBatch() async throws {
    let story = try await PointStory.alone()
    try await story.settle(9_000, 6_300)
    try await story.group("\(story.settle(20_000, 18_200, at: PointStory.b)),G1,,")
    try await story.approveAll()
    let terms = BatchTerms(bank: "bank", payer: Bureau.fundAccount, person: "staff:T")
    let report = try await story.steps(9, as: "treasurer").pay(batch: "460000:P", terms, atMost: 2)
    #expect(report.rows.filter(\.isChanged).map(\.institution) == [PointStory.a])
  }
}
