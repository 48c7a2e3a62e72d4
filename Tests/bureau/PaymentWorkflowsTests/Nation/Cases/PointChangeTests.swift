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
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct PointChangeTests {
  /// One stay of 9,000 with 6,300 pooled is due 8,300, and September has advanced 7,885.
  private func begin(sheets: [String] = PointStory.sheets, isNextYear: Bool = false) async throws
    -> (PointStory, stay: String)
  {
    let story = try await PointStory(sheets: sheets, isNextYear: isNextYear)
    let stay = try await story.settle(9_000, 6_300)
    try await story.group("\(stay),G1,,")
    #expect(try await story.approveAll() == ["A month 6300.00", "A adjustment 1585.00"])
    return (story, stay)
  }

  @Test("The next adjustment has a regrouped, a late and a refunded stay")
  func changes() async throws {
    let (story, stay) = try await begin()
    // 9,000 is below half of 20,000: 200 × 1.1 × 0.45 = 99 points, and 7,200 are due.
    try await story.group("\(stay),G2,,")
    #expect(try await story.approveAll(10) == ["A adjustment -1045.00"])
    try await story.group("\(stay),G1,,")
    #expect(try await story.approveAll(10, despite: "gives more") == ["A adjustment 1045.00"])

    let late = try await story.settle(4_000, 2_800)
    try await story.group("\(late),G1,,")
    #expect(try await story.approveAll(11) == [], "September has not claimed it")
    #expect(try await story.approveAll() == ["A month 2800.00", "A adjustment 240.00"])
    try await story.refund(stay)
    #expect(try await story.approveAll(11) == ["A adjustment -1585.00"])
  }

  @Test("A row of two settlements counts once, and lapses whole")
  func twoSettlements() async throws {
    let story = try await PointStory(sheets: PointStory.withoutBudget)
    let first = try await story.settle(4_000, 2_800)
    let second = try await story.settle(5_000, 3_500) {
      ($0.person, $0.day) = (Visit(1).person, 20_251_010)
    }
    try await story.group("\(first) \(second),G1,,")
    #expect(try await story.approveAll() == ["A month 2800.00"])
    #expect(try await story.approveAll(10) == ["A month 3500.00", "A adjustment 1585.00"])
    try await story.group("\(second),按项目,,")
    #expect(try await story.approveAll(10) == ["A adjustment -1585.00"])
    #expect(try await story.claim(2_025).refusals.first?.contains(first) == true)
  }

  @Test(
    "Findings take at most a fund's share, wait while disputed, and lapse with their settlement")
  func findings() async throws {
    let story = try await PointStory(sheets: nil)
    try await story.bureau.publishPlan("460000:R8", [], sort: .rule)
    let stay = try await story.settle(10_000, 8_000) { $0.funds["330100"] = 50_000 }
    try await story.find(
      "\(stay),R7,统筹,5000", "\(stay),R8,统筹,5000", "\(stay),R7,大病,900", confirms: false)
    let table = try Statements.asset(#require(story.statements(.issued).first).name)
    try await story.bureau.step("dispute", table, as: "a")
    #expect(try await story.claim().toDo.contains("not final, and left out: \(table.key)"))
    #expect(try await story.approveAll() == ["A month 8000.00", "A month serious 500.00"])
    try await story.bureau.step("uphold", table, as: "review-1")
    #expect(
      try await story.approveAll(10) == ["A adjustment -8000.00", "A adjustment serious -500.00"])

    let again = try await story.type("RECOVERY", -100, basis: "\(table)")
    #expect(await failure { try await story.pass(again) }.contains("owes this fund 0.00"))
    // An appeal replaces one row.
    try await story.find("\(stay),R8,统筹,0")
    #expect(try await story.approveAll(10, despite: "was replaced") == ["A adjustment 3000.00"])

    try await story.refund(stay)
    let new = try await story.settle(9_900, 7_900) {
      ($0.person, $0.day) = (Visit(1).person, 20_251_110)
    }
    #expect(try await story.claim(11).toDo.contains("\(new) may have replaced"))
    try await story.find("\(new),R7,统筹,5000", "\(new),R7,大病,900")
    #expect(try await story.claim(11).toDo == "")
  }

  @Test("A typed recovery on a table is an earlier adjustment, and other typed claims stay")
  func typedClaims() async throws {
    let (story, stay) = try await begin(sheets: PointStory.withoutBudget)
    try await story.find("\(stay),R7,统筹,500")
    let table = try #require(story.statements(.confirmed).last).name
    try await story.pass(story.type("RECOVERY", -20_000, basis: "statement/\(table)"))
    #expect(try await story.approveAll(10) == ["A adjustment -300.00"])
    try await story.pass(story.type("MANUAL", 7_000, basis: "task/460000:M1"))
    try await story.pass(story.type("PREPAYMENT", 100_000, basis: "task/460000:Z1"))
    // 8,300 − 500 + 70, less 7,885 − 500 + 70 + 1,000.
    #expect(try await story.clear() == ["A clearing -585.00"])
    let lines = try await story.view(as: "review-3").lines.map { "\($0.item) \($0.fen)" }
    #expect(lines == ["points.460100-DRG 830000", "items 0", "findings -50000", "other 7000"])
  }

  @Test("After the clearing a finding needs a further one, and other funds are still adjusted")
  func afterClearing() async throws {
    let story = try await PointStory(sheets: PointStory.withoutBudget)
    let stay = try await story.settle(9_000, 6_300) { $0.funds["330100"] = 50_000 }
    try await story.group("\(stay),G1,,")
    #expect(try await story.claim(2_025).refusals.first?.contains("202509 are not claimed") == true)
    try await story.approveAll()
    #expect(try await story.clear() == ["A clearing 415.00"])
    try await story.find("\(stay),R7,统筹,300", "\(stay),R7,大病,40")
    #expect(try await story.todos() == ["claim.year_reopened"])
    #expect(try await story.approveAll(12) == ["A adjustment serious -40.00"])
    #expect(try await story.clear() == ["A clearing -300.00"])

    // The first statement gives the deduction back.
    let older = try await story.type(
      "CLEARING", 30_000, basis: "statement/460000:NQ-2025-310-\(PointStory.a)-1")
    #expect(await failure { try await story.pass(older) }.contains("the next statement"))
  }

  @Test("A change before the approval stops an adjustment and a clearing")
  func changeBeforeApproval() async throws {
    let (story, stay) = try await begin(sheets: PointStory.withoutBudget)
    try await story.group("\(stay),G2,,")
    try await story.claim(10)
    try await story.find("\(stay),R7,统筹,100")
    #expect(try await story.decide(.review, 10).refusals.first?.contains("-1145.00") == true)
    #expect(try await story.decide(.return, 10).changed == 1)
    #expect(try await story.approveAll(10) == ["A adjustment -1145.00"])

    try await story.claim(2_025)
    try await story.confirm()
    try await story.claim(2_025)
    try await story.decide(.review, 2_025)
    try await story.find("\(stay),R7,统筹,0")
    #expect(
      try await story.decide(.approve, 2_025).refusals.first?.contains("next statement") == true)
    #expect(try await story.decide(.return, 2_025).changed == 1)
    try await story.claim(2_025)
    try await story.confirm()
    #expect(try await story.approveAll(2_025, despite: "was replaced") == ["A clearing 460.00"])
  }

  @Test("An adjustment waits for its month, and the month's payment for its adjustment")
  func together() async throws {
    let story = try await PointStory()
    try await story.group("\(story.settle(26_000, 18_200)),G1,,")
    let names = try await story.claim().rows.compactMap(\.claimName)
    try await story.namePayees(9)
    try await story.decide(.review)
    #expect(await failure { try await story.bureau.approve(names[1]) }.contains("its month"))
    try await story.bureau.approve(names[0])
    #expect(await failure { try await story.pay() }.contains("same payment"))
    try await story.decide(.approve)
    story.expect(a: 931_000)
    #expect(try await story.pay() == [931_000])
  }

  @Test("Two plans for a group, and a withdrawn plan or value, stop the institution")
  func unclearPlans() async throws {
    let (story, _) = try await begin()
    try await story.bureau.publishPlan("460100:DIP", PointStory.withoutBudget)
    #expect(try await story.todos() == ["publication.plan_unclear"])
    #expect(try await story.claim(10).refusals.first?.contains("withdraw all but one") == true)
    try await story.withdraw("460100:DIP")
    #expect(try await story.todos() == [])

    // Three quarters of the budget are 31,500: (6,300 + 85% of 25,200 + 2,700) / 110.
    #expect(try await story.value(through: 202_509) == "276.5454")
    try await story.withdraw("\(PointStory.plan)-DZ1")
    #expect(try await story.todos() == ["publication.plan_unclear"])
    #expect(try await story.claim(10).refusals.first?.contains("is withdrawn") == true)
    try await story.value(through: 202_509)
    #expect(try await story.todos() == [])

    try await story.withdraw(PointStory.plan)
    #expect(try await story.todos() == ["publication.plan_unclear"])
    #expect(try await story.claim(2_025).refusals.first?.contains("no plan in force") == true)
    try await story.bureau.publishPlan("460100:DRG2", PointStory.withoutBudget)
    #expect(try await story.todos() == [])
    #expect(try await story.clear() == ["A clearing 415.00"])
  }

  @Test("A value needs every stay, leaves other cities out, and is calculated again")
  func values() async throws {
    let (story, _) = try await begin(isNextYear: true)
    let other = try await story.settle(9_000, 6_300) { $0.home = "460200" }
    #expect(await failure { try await story.value() }.contains("no row"))
    try await story.group("\(other),G1,,")
    #expect(try await story.value(approves: false) == "357.6818")
    try await story.group("\(story.settle(4_000, 2_800)),G1,,")
    #expect(
      await failure { try await story.bureau.approvePlan("\(PointStory.plan)-DZ1") }.contains(
        "but now"))
    #expect(try await story.view(as: "a").stays.allSatisfy { $0.value == Figure(100) })
  }

  @Test("A stay that is held back is named, and one of the next year counts there")
  func leftOut() async throws {
    let (story, _) = try await begin(sheets: PointStory.withoutBudget)
    let held = try await story.settle(4_000, 2_800) {
      $0.edits = [">2800.00<": ">2700.00<", ">1200.00<": ">1300.00<"]
    }
    try await story.settle(8_000, 6_400) { ($0.day, $0.admitted) = (20_260_101, 20_251_220) }
    try await story.group("\(held),G1,,")
    #expect(try await story.claim(2_025).toDo.contains("held back, and left out: \(held)"))
    #expect(try await story.clear() == ["A clearing 415.00"])
  }

  @Test("A reviewer who cannot open a table approves nothing")
  func closedTable() async throws {
    let (story, stay) = try await begin()
    try await story.group("\(stay),G2,,")
    try await story.claim(10)
    try await story.decide(.review, 10)
    let (owner, table) = (story.chain["insurance"], try #require(story.statements(.confirmed).last))
    try await owner.submit(owner.removeReader("review-2", from: Statements.asset(table.name)))
    #expect(try await story.decide(.approve, 10).refusals.first?.contains("cannot open") == true)
    try await story.claim(10)
    #expect(try await story.decide(.approve, 10).changedFen == -104_500)
  }

  @Test("A hospital that is paid by item gets its deposit back")
  func byItem() async throws {
    let story = try await PointStory(sheets: nil)
    try await story.settle(9_000, 6_300)
    try await story.settle(9_000, 6_300, at: PointStory.b)
    var assessing = try await AssessClaim(#require(story.claim().rows.first?.claimName))
    (assessing.typedFen, assessing.decision) = (600_000, .of("insurance"))
    try await story.chain["insurance"].submit(assessing.prepare(in: story.chain["insurance"]).plan)
    #expect(try await story.approveAll() == ["A month 6000.00", "B month 6300.00"])
    #expect(try await story.clear() == ["A clearing 300.00"])
  }
}
