import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// No figure passes on one person's word, or on records that have changed.
@Suite(.judged) struct FigureTests {
  private static let budget = PointStory.plain(budget: "28000,100%,0%", advance: "90%")

  @Test("The approver of a value calculates it again", arguments: FrontEnd.allCases)
  func valueAtDesk(frontEnd: FrontEnd) async throws {
    let story = try await PointStory.alone(Self.budget)
    try await story.group("\(story.settle(10_000, 7_000)),G1,,")
    let clerk = story.chain["insurance"]
    let value = try await clerk.proposeValue(
      of: PointStory.plan, through: 202_512, by: nil, progress: { _ in }
    ).value
    let asset = try await Publications.asset(story.typeValue(value, as: Figure(999)))
    let refusal = await failure {
      try await frontEnd.take("approve", asset, .of("review-1"), in: story.chain["review-1"])
    }
    #expect(refusal.contains("states 999"))
  }

  @Test("A month that has not ended has no value")
  func earlyValue() async throws {
    let story = try await PointStory(sheets: Self.budget, isAlone: true)
    try await story.group("\(story.settle(10_000, 7_000)),G1,,")
    #expect(await failure { try await story.value(through: 202_510) }.contains("has not ended"))
    #expect(try await story.value(through: 202_509) == "240")
  }

  @Test("A value is checked until the first clearing, and bounds the later ones")
  func valueOutOfDate() async throws {
    let story = try await PointStory.alone(Self.budget)
    try await story.group("\(story.settle(10_000, 7_000)),G1,,")
    try await story.approveAll()
    #expect(try await story.value() == "310")
    try await story.claim(2_025)
    try await story.confirm()
    try await story.claim(2_025)
    try await story.group("\(story.settle(10_000, 7_000, at: PointStory.b)),G1,,")
    #expect(try await story.decide(.review, 2_025).refusals.first?.contains("but now") == true)
    #expect(try await story.claim(2_025).refusals.first?.contains("but now") == true)

    try await story.value()
    try await story.approveAll()
    try await story.decide(.return, 2_025)
    try await story.clear()
    #expect(
      try [story.granted(), story.granted(to: PointStory.b)].map { $0["460100"] } == [
        1_400_000, 1_400_000,
      ])

    try await story.group("\(story.settle(10_000, 7_000)),G1,,")
    try await story.claim(2_025)
    try await story.confirm()
    #expect(
      try await story.approveAll(2_025, despite: "the value divided") == ["A clearing 14000.00"])
  }

  @Test("A typed clearing that a reviewer has passed counts against the plan's fund")
  func typedAboveFund() async throws {
    let story = try await PointStory.alone(Self.budget)
    for hospital in [PointStory.a, PointStory.b] {
      try await story.group("\(story.settle(10_000, 7_000, at: hospital)),G1,,")
    }
    try await story.approveAll()
    try await story.value()
    let advancedFen = try #require(story.granted()["460100"])
    let typed = try await story.type(
      "CLEARING", 2_000_000 - advancedFen, basis: story.typeYear(2_000_000))
    for (step, member) in [(ClaimStep.review, "review-1"), (.approve, "review-2")] {
      var decision = Decision.of(member)
      decision.despiteDifferences = true
      decision.institutions = [PointStory.a]
      let claim = try #require(try story.bureau.claim(typed))
      try await story.chain[member].submit(
        ClaimGate.plan(step, with: claim, named: typed, decision, in: story.chain[member]))
    }
    var year = try story.steps(2_025, as: "insurance")
    year.institutions = [PointStory.b]
    _ = try await year.claim(in: "460000", .of("insurance"))
    try await story.confirm()
    _ = try await year.claim(in: "460000", .of("insurance"))
    try await story.decide(.review, 2_025)
    let refusals = try await story.decide(.approve, 2_025).refusals
    #expect(refusals.first?.contains("get 34000.00 yuan") == true, "\(refusals)")
  }

  @Test("Bed days above the stated stay are refused, at the import and at the gate")
  func bedDays() async throws {
    let story = try await PointStory.alone()
    let stay = try await story.settle(9_000, 7_200) {
      $0.reply = ["setl_begn_date": "2025-09-01", "setl_end_date": "2025-09-10"]
    }
    let refused = try await story.import("结算ID,病组编码,床日\n\(stay),KF,11").refused
    #expect("\(refused)".contains("at most the 10 days"))
    // A clerk who cannot open the settlement compares nothing.
    #expect(try await story.import("结算ID,病组编码,床日\n\(stay),KF,20", as: "review-1").recorded == 1)
    try await story.confirm()
    #expect(try await story.objections().contains("has 20 bed days in its rows"))
    #expect(try await story.override().refusals == [])
    #expect(try story.granted() == ["460100": 720_000])
  }

  @Test("Bed days that no paper states are marked as chosen, and only a reader confirms a table")
  func unstatedDays() async throws {
    let story = try await PointStory.alone()
    try story.chain.decide([
      .with {
        $0.setRegister.kind = "institution"
        $0.setRegister.prefix = PointStory.a
        $0.setRegister.organisation = "bureau"
      }
    ])
    let stay = try await story.settle(9_000, 7_200)
    try await story.import("结算ID,病组编码,床日\n\(stay),KF,20")
    let table = try Statements.asset(#require(story.statements(.issued).first).name)
    func confirm(as member: String) async throws {
      try await FrontEnd.desk.take("confirm", table, .of(member), in: story.chain[member])
    }
    #expect(await failure { try await confirm(as: "treasurer") }.contains("record.not_reader"))
    try await confirm(as: "review-3")
    try await story.claim()
    let warnings = try await story.decide(.review).rows.flatMap(\.warnings)
    #expect(
      warnings.contains { "\($0.text)".contains("床日 of 1 stays of \(PointStory.a): \(stay)") })
  }

  @Test(
    "A final row that ends in the hospital's favour needs a reviewer's reason",
    arguments: ["a new number", "a finding of 0", "an old group", "outpatient care"], [false, true])
  func liftedAlone(by way: String, isDeducted: Bool) async throws {
    let story = try await PointStory.alone()
    let stay = try await story.settle(20_000, 18_200)
    try await story.group("\(stay),G1,,")
    if way != "outpatient care" { try await story.find("\(stay),R7,统筹,5000") }
    if isDeducted { try await story.approveAll() }
    switch way {
    case "a finding of 0": try await story.find("\(stay),R7,统筹,0")
    case "an old group": try await story.group("\(stay),G2,,")
    default:
      try await story.bureau.step("revoke", Settlements.asset(stay), as: "insurance")
      let again = try await story.settle(20_000, 18_200) {
        $0.person = Visit(1).person
        $0.care = way == "outpatient care" ? "门诊" : "住院"
      }
      if way == "a new number" { try await story.group("\(again),G1,,") }
    }
    let before = try story.granted()
    #expect(try await story.objections().contains(stay))
    let everybody = try await story.steps(9, as: "review-2").decide(
      .approve, .of("review-2"), despiteDifferences: true, totalFen: nil)
    #expect(try await everybody.changed + story.override(because: " ").changed == 0)
    #expect(try story.granted() == before)
    #expect(try await story.override().refusals == [])
    try await story.settle(100, 60)
    #expect(try await story.approveAll() == ["A month 60.00"], "it is not asked twice")
  }

  @Test(
    "The next year's month answers for a row that lapsed before its own month was claimed",
    arguments: ["a finding", "a group"], [false, true])
  func liftedOverNewYear(row: String, isImportedAgain: Bool) async throws {
    let story = try await PointStory.alone()
    try await story.bureau.publishPlan("460100:DRG2026", PointStory.plain(), year: 2_026)
    func decide(on stay: String) async throws {
      try await row == "a group" ? story.group("\(stay),G1,,") : story.find("\(stay),R7,统筹,5000")
    }
    let stay = try await story.settle(20_000, 18_200) { $0.day = 20_251_220 }
    try await decide(on: stay)
    try await story.bureau.step("revoke", Settlements.asset(stay), as: "insurance")
    let again = try await story.settle(20_000, 18_200) {
      $0.person = Visit(1).person
      $0.day = 20_260_105
    }
    if isImportedAgain { try await decide(on: again) }
    try await story.approveAll(202_601, despite: isImportedAgain ? nil : "\(stay) has lapsed")
    try await story.settle(100, 60) { $0.day = 20_260_205 }
    #expect(try await story.approveAll(202_602) == ["A month 60.00"], "it is not asked twice")
    try await story.settle(100, 50) { $0.day = 20_251_205 }
    let december = try await story.approveAll(12, despite: isImportedAgain ? nil : "has lapsed")
    #expect(december == ["A month 50.00"])
  }

  @Test("A row that a reviewer upholds replaces a final one without an objection")
  func upheldRow() async throws {
    let story = try await PointStory.alone(nil)
    let stay = try await story.settle(9_000, 6_300)
    try await story.find("\(stay),R7,统筹,5000")
    try await story.approveAll()
    try await story.find("\(stay),R7,统筹,0", confirms: false)
    let table = try Statements.asset(#require(story.statements(.issued).first).name)
    try await story.bureau.step("dispute", table, as: "a")
    try await story.bureau.step("uphold", table, as: "review-1")
    #expect(try await story.approveAll() == ["A adjustment 5000.00"])
  }

  @Test("A batch is dated from its claims' month up to the next one")
  func batchDate() async throws {
    let story = try await PointStory.alone(nil)
    try await story.settle(9_000, 6_300)
    try await story.approveAll()
    func pick(on day: UInt32) async throws {
      try await story.chain["treasurer"].generate(
        batch: "460000:P", paying: story.approvedClaims(),
        BatchTerms(bank: "bank", date: day, payer: Bureau.fundAccount, person: "staff:T"))
    }
    for day in [20_190_110, 20_250_831, 20_260_501] as [UInt32] {
      #expect(await code { try await pick(on: day) } == "fund.distant_date")
    }
    try await pick(on: 20_251_010)
    try await story.nation.settle()
    let plan = try await FrontEnd.desk.plan(
      "review", Funds.asset("460000:P"), .of("review-1"), in: story.chain["review-1"])
    #expect(plan?.warnings.map(\.cause) == ["fund.distant_date"])
  }
}
