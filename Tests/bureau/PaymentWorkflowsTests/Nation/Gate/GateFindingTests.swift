import BuiltinContracts
import Flows
import Foundation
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

@Suite(.judged) struct GateFindingTests {
  @Test("Preparing an assessment lets nobody read, and submitting it does")
  func readers() async throws {
    let province = try await Province()
    let (chain, bill) = (province.bureau.chain, Bill(1, of: province.person, fen: 1_000_000))
    let papers = try PaperInvoice.all(in: bill.paperTable, today: province.handler.today)
    for member in ["review-1", "insurance"] {
      _ = try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    func mayRead() throws -> Bool {
      try chain.value(InvoiceState.self, Invoices.asset(bill.key))?.head
        .contents(readableBy: "review-3").isEmpty == false
    }
    var work = AssessClaim(try await province.bureau.submit(bill))
    (work.policies, work.decision) = (["460000:DY/310"], .of("insurance"))
    work.costs = .figures(overLimitFen: 0, classBFen: 0, uncoveredFen: 0)
    let invoice = try chain.value(InvoiceState.self, Invoices.asset(bill.key))
    let owner = chain[try #require(invoice).head.owner]
    if try mayRead() {
      try await owner.submit(owner.removeReader("review-3", from: Invoices.asset(bill.key)))
    }
    let plan = try await work.prepare(in: owner).plan
    #expect(try !mayRead())
    try await owner.submit(plan)
    #expect(try mayRead())
  }

  @Test("A rehearsed decision writes nothing")
  func rehearsedDecision() async throws {
    let province = try await Province()
    let (bureau, bill) = (province.bureau, try await province.bill(1_000_000))
    let name = try await bureau.submit(bill)
    try await bureau.assess(name)
    try await province.handler.ledger.letReviewersRead(
      [Invoices.asset(bill.key)], by: province.handler.identity)
    try await bureau.pass(name)
    let (reviewer, count) = (bureau.chain["review-2"].rehearsing(), bureau.chain.calls.count)
    #expect(try await reviewer.rehearse(reviewer.decide(claim: name, .of("review-2"))) == nil)
    #expect(bureau.chain.calls.dropFirst(count).map(\.call.method) == [])
  }

  @Test("A rehearsed review is refused as the real one is")
  func rehearsedReview() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(province.bill(1_000_000))
    try await province.bureau.assess(name)
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,60%"])
    #expect(await code { try await province.bureau.pass(name) } == "claim.year_changed")
    let reviewer = province.bureau.chain["review-1"].rehearsing()
    let refusal = await code {
      try await reviewer.check(province.state(name), named: name, before: "review", by: nil)
    }
    #expect(refusal == "claim.year_changed")
  }

  @Test("A month that differs is refused by its claim as by the month")
  func differingMonth() async throws {
    let nation = try await Nation(rules: Nation.everywhere(4))
    let bureau = Bureau(nation["hainan"])
    for number in 1...2 {
      var bill = Bill(number, of: Visit(number).person, fen: 100_000) {
        $0.funds = ["310100": 50_000]
      }
      try await nation.record(bill, settles: false)
      if number == 2 { bill.totalFen += 100 }
      try await nation.recordSettlement(of: bill)
    }
    _ = try await bureau.month(as: "insurance").claim(in: "460000", .of("insurance"))
    let row = try #require(try await bureau.approveMonth().rows.first)
    #expect(row.refusal?.description.contains("differ") == true)
    await #expect(throws: Objection.self) { try await bureau.approve(row.claimName ?? "") }
  }

  @Test("The check of a completed month blames only the settlement that changed since")
  func completedMonth() async throws {
    let province = try await Province()
    var bills: [Bill] = []
    for number in 1...2 {
      bills.append(
        try await province.bill(100_000) {
          ($0.person, $0.funds) = (Visit(number).person, ["310100": 50_000])
        })
    }
    let (bureau, month) = (province.bureau, try province.bureau.month(as: "insurance"))
    let name = try #require(
      try await month.claim(in: "460000", .of("insurance")).rows.first?.claimName)
    try await bureau.reviewMonth(name, of: Visit(1))
    try await bureau.decide(name)
    try await province.nation.settle()
    try await bureau.step("refund", Settlements.asset(bills[1].settlement), as: "insurance")
    var check = MoneyCheck(
      province.handler.ledger, insurance: "310", month: month.first, readsRecords: false)
    try await check.check(institution: bills[0].hospital, today: province.handler.today)
    let blamed = check.differences.map(\.record).filter { $0.hasPrefix("settlement/") }
    #expect(blamed == ["settlement/\(bills[1].settlement)"])
  }

  @Test("Counting the funds leaves an invoice as it is recorded")
  func room() async throws {
    let nation = try await Nation(rules: Nation.everywhere(2))
    let visit = Visit(1, otherFundsFen: 30_000)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    let invoice = try #require(try nation["hainan"].value(InvoiceState.self, visit.invoice))
    let counted = try await nation["hainan"]["insurance"].countingFunds([invoice], settledBy: [])
    #expect(counted.map(\.fundFen) == [Visit.shareFen + 30_000])
    #expect(counted.map(\.invoice) == [invoice])
  }

  @Test("An objection keeps its code, and names its cause in a field")
  func cause() throws {
    let obstacle = try #require(Obstacle(Objection("fund.payee_suspended: stop the payment")))
    let fields = try JSONSerialization.jsonObject(with: JSONEncoder().encode(obstacle))
    #expect(obstacle.code == "desk.objection")
    #expect((fields as? [String: Any])?["cause"] as? String == "fund.payee_suspended")
  }
}
