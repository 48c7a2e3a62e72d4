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

/// After a payment only the difference moves.
@Suite(.judged) struct CorrectionTests {
  @Test("A corrected policy makes up or takes back the difference, once", arguments: [85, 70])
  func policy(percent: Int64) async throws {
    let province = try await Province()
    let bill = try await province.bill(1_000_000)
    let name = try await province.pay(bill)
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,\(percent)%"])
    #expect(try await province.settleDifference(of: name) == (percent - 80) * 10_000)
    #expect(try await province.correct(name).correction == nil)
    #expect(try await province.year().visits.map(\.pooledFen) == [percent * 10_000])
    #expect(try province.postedFen(bill) == percent * 10_000)
  }

  @Test("Money that came back frees as much of the chain's own invoice")
  func shrinkingPosting() async throws {
    let province = try await Province()
    let (chain, bill) = (province.nation["hainan"], Bill(1, of: province.person, fen: 1_000_000))
    let papers = try PaperInvoice.all(in: bill.paperTable, today: province.handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    let name = try await province.bureau.submit(bill)
    try await province.bureau.assess(name) { $0.costs = .whole }
    try await province.approve(name)
    try await province.bureau.pay([name], in: province.nation)
    for percent: Int64 in [70, 95] {
      try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,\(percent)%"])
      try await province.settleDifference(of: name)
      let invoice = try chain.value(InvoiceState.self, Invoices.asset(bill.key))
      #expect(invoice?.postedFen == percent * 10_000)
    }
  }

  @Test("A late settlement is a to-do for the claim that now exceeds the cap")
  func lateSettlement() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,10000,80%"])
    let name = try await province.pay(province.bill(1_000_000))
    try await province.bill(500_000) { ($0.day, $0.funds) = (20_250_310, ["310100": 400_000]) }
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == ["claim.differs"])
    #expect(try await province.settleDifference(of: name) == -200_000)
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == [])
    #expect(try await province.year().limits.map(\.usedFen) == [1_000_000])
  }

  @Test(
    "A reissued invoice takes the visit's place",
    arguments: [1_000_000, 1_100_000, 900_000] as [Int64])
  func reissue(fen: Int64) async throws {
    let province = try await Province(["统筹,310,,,,,每次,1000,,,80%"])
    let old = try await province.bill(1_000_000)
    let name = try await province.pay(old)
    try await province.nation.record(invoice: old.redFile)
    let new = try await province.bill(fen) { ($0.visit, $0.issued) = (old.number, 20_251_001) }
    try await province.settleDifference(of: name, invoice: new.key)
    try await province.settleDifference(of: name)
    let due = (fen - 100_000) * 8 / 10
    #expect(try await province.year().visits.map(\.pooledFen).sum == due)
    let claims = try province.nation["hainan"].records(ClaimState.self, Claims.name)
    #expect(claims.map(\.state.grantedFen).sum == due)
    #expect(try await province.handler.debts().isEmpty)
    var check = MoneyCheck(
      province.handler.ledger, insurance: "310",
      month: try #require(
        CalendarDate(number: province.handler.today.number / 100 * 100 + 1)), readsRecords: true)
    try await check.check(bank: "bank", form: nil)
    #expect(check.differences.map(\.record) == [])
  }

  @Test("A further invoice of one stay has no second deductible")
  func furtherInvoice() async throws {
    let province = try await Province(["统筹,310,,,,,每次,1000,,,80%"])
    let first = try await province.bill(1_000_000)
    let name = try await province.pay(first)
    let second = try await province.bill(200_000) { $0.visit = first.number }
    #expect(await code { try await province.grant(second) } == "claim.same_visit")
    try await province.bureau.step("refuse", Claims.asset("460000:C2"), as: "review-1")
    #expect(try await province.settleDifference(of: name, invoice: second.key) == 160_000)
  }

  @Test("A stay's invoices in any order leave nothing to correct")
  func invoicesOfOneStay() async throws {
    let province = try await Province(["统筹,310,,,,,每次,1000,,10000,80%"])
    let first = try await province.bill(1_000_000)
    let second = try await province.bill(300_000) { $0.visit = first.number }
    let name = try await province.bureau.submit(second, first)
    try await province.bureau.assess(name)
    try await province.approve(name)
    try await province.bureau.pay([name], in: province.nation)
    #expect(try province.state(name).grantedFen == 960_000)
    #expect(try await province.correct(name).correction == nil)
  }

  @Test("Typed deductions go on to an equal invoice, and to no other", arguments: [true, false])
  func typedDeductions(isEqual: Bool) async throws {
    let province = try await Province()
    let old = try await province.bill(1_000_000)
    let name = try await province.bureau.submit(old)
    try await province.bureau.assess(name) {
      $0.costs = .figures(overLimitFen: 0, classBFen: 0, uncoveredFen: 400_000)
    }
    try await province.approve(name)
    try await province.bureau.pay([name], in: province.nation)
    try await province.nation.record(invoice: old.redFile)
    let new = try await province.bill(isEqual ? 1_000_000 : 1_100_000) {
      ($0.visit, $0.issued) = (old.number, 20_251_001)
    }
    let refusal = await code { try await province.settleDifference(of: name, invoice: new.key) }
    #expect(refusal == (isEqual ? nil : "claim.no_deductions"))
    let claims = try province.nation["hainan"].records(ClaimState.self, Claims.name)
    #expect(claims.map(\.state.grantedFen).sum == 480_000)
  }

  @Test("A reissued invoice's own 自费 counts", arguments: [0, 500_000] as [Int64])
  func statedDeductions(fen: Int64) async throws {
    let province = try await Province()
    let old = try await province.bill(1_000_000) { $0.selfFundedFen = 200_000 }
    let name = try await province.bureau.submit(old)
    try await province.bureau.assess(name) { $0.costs = .whole }
    try await province.approve(name)
    try await province.bureau.pay([name], in: province.nation)
    try await province.nation.record(invoice: old.redFile)
    let new = try await province.bill(1_000_000) {
      ($0.visit, $0.issued, $0.selfFundedFen) = (old.number, 20_251_001, fen)
    }
    try await province.settleDifference(of: name, invoice: new.key)
    try await province.settleDifference(of: name)
    let claims = try province.nation["hainan"].records(ClaimState.self, Claims.name)
    #expect(claims.map(\.state.grantedFen).sum == (fen == 0 ? 800_000 : 400_000))
  }

  @Test("A later visit under a higher cap takes nothing from an earlier one")
  func higherCap() async throws {
    let province = try await Province(["统筹,310,,,退休,,年度,0,,2500,50%", "统筹,310,,,,,年度,0,,2000,50%"])
    try await province.bureau.enter(.benefit, "退休", for: .person(province.person), from: 20_250_701)
    let first = try await province.grant(province.bill(500_000) { $0.day = 20_250_310 })
    let second = try await province.grant(province.bill(200_000))
    try await province.bureau.pay([first.name, second.name], in: province.nation)
    #expect([first.fen, second.fen, province.paidFen] == [200_000, 50_000, 250_000])
    #expect(try await province.correct(first.name).correction == nil)
  }

  @Test("An older claim goes first if the newer one's 大病 depends on it")
  func order() async throws {
    let serious = "大病,310,,,,,年度,10000,,,50%"
    let province = try await Province(["统筹,310,,,,,每次,0,,,60%", serious])
    let older = try await province.pay(province.bill(2_000_000) { $0.day = 20_250_310 })
    let newer = try await province.pay(province.bill(2_000_000))
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,70%", serious])
    #expect(await code { _ = try await province.correct(newer) } == "claim.corrects_first")
    #expect(try await province.settleDifference(of: older) == 200_000)
    // 14,000 and half of 2,000, less 12,000 and half of 6,000.
    #expect(try await province.settleDifference(of: newer) == 0)
  }

  @Test("A reversed invoice takes back the claim and its make-up")
  func reversedFamily() async throws {
    let province = try await Province()
    let bill = try await province.bill(1_000_000)
    let name = try await province.pay(bill)
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,90%"])
    try await province.settleDifference(of: name)
    try await province.nation.record(invoice: bill.redFile)
    try await province.nation.settle()
    for fen: Int64 in [-800_000, -100_000, 0] {
      #expect(try await province.settleDifference(of: name) == fen)
    }
  }

  @Test("A recovery that a person decided is not paid back by a later calculation")
  func typedRecovery() async throws {
    let province = try await Province()
    let old = try await province.bill(1_000_000)
    let name = try await province.pay(old)
    try await province.bureau.recover(100_000, of: name, from: province.person, as: "460000:Z1")
    try await province.nation.settle()
    await #expect(throws: Objection.self) { try await province.correct(name) }
    #expect(try await province.year().visits.map(\.pooledFen) == [700_000])
    try await province.bureau.namePayee(of: "460000:Z1")
    try await province.bureau.pay(["460000:Z1"], in: province.nation)
    try await province.nation.record(invoice: old.redFile)
    let new = try await province.bill(1_000_000) {
      ($0.visit, $0.issued) = (old.number, 20_251_001)
    }
    await #expect(throws: Objection.self) { try await province.correct(name, invoice: new.key) }
  }
}
