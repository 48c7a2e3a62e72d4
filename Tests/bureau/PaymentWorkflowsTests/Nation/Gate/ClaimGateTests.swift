import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct ClaimGateTests {
  @Test("The specification lists the table's rows in their order")
  func specification() throws {
    let file = Checkout.root.appending(path: "docs/spec/35-claims.md")
    let rows = try String(contentsOf: file, encoding: .utf8)
      .matches(of: /\n\| `([a-z]+\.[a-z_]+)` \| ([A-Z]+[0-9]+) \|/).map { "\($0.1) \($0.2)" }
    #expect(rows == ClaimGate.table.map { "\($0.cause) \($0.rule)" })
  }

  @Test("The specification states the steps and the effect that each row declares")
  func effects() throws {
    let steps: [[ClaimStep]: String] = [
      [.review]: "`review`", ClaimStep.lastReviews: "last review", ClaimStep.reviews: "reviews",
      ClaimStep.allCases: "all",
    ]
    let effects: [ClaimGate.Effect: String] = [
      .refuses: "refuses", .refusesLastReview: "refuses the last review",
      .refusesApproval: "refuses `approve` and `complete`",
      .refusesWholeMonth: "refuses in a whole month", .overridable: "overridable", .warns: "warns",
      .overridableByName: "overridable by name",
    ]
    let file = Checkout.root.appending(path: "docs/spec/35-claims.md")
    let stated = try String(contentsOf: file, encoding: .utf8)
      .matches(of: /\n\| `[a-z]+\.[a-z_]+` \| [A-Z]+[0-9]+ \| ([^|]+) \| ([^|]+) \|/)
      .map { [String($0.1), String($0.2)] }
    #expect(stated == ClaimGate.table.map { [steps[$0.steps] ?? "", effects[$0.effect] ?? ""] })
  }

  @Test(
    "Every way gives the table's verdict", arguments: Set(ClaimGate.table.map(\.cause)).sorted())
  func verdict(cause: String) async throws {
    try await GateStory(cause).play()
  }
}

/// Makes an assessed claim that meets one cause, and states the effect at each step.
private struct GateStory {
  /// The causes that only records of an older version meet.
  private static let olderRules: [String: UInt64] = [
    "chain.upgrade_needed": 3, "claim.exceeds_unfunded": 2, "claim.never_paid": 3,
  ]

  let nation: Nation
  let bureau: Bureau
  let cause: String

  init(_ cause: String) async throws {
    let rules = Self.olderRules[cause] ?? TestRules.version
    nation = try await Nation(
      rules: Nation.everywhere(rules),
      // A reviewer without the index key cannot confirm an enrolment.
      needsEnrolments: cause == "claim.month_unread"
    ) { manifest in
      guard cause == "claim.month_unread" else { return }
      for (index, member) in (manifest.chains[0].participants?.members ?? []).enumerated()
      where member.id.hasPrefix("review") {
        manifest.chains[0].participants?.members[index].indexKey = false
      }
    }
    let isAtHome = ["claim.other_sum", "claim.debt_unclaimed", "claim.care_waits"].contains(cause)
    bureau = Bureau(
      nation[isAtHome ? "beijing" : "hainan"], hasEarlierRelease: cause == "claim.never_paid")
    self.cause = cause
  }

  func play() async throws {
    switch cause {
    case "chain.upgrade_needed":
      try await settle(1)
      try await trial(claimMonth(), says: "yilian chain upgrade").expect(
        first: .silent, last: .refuses)
    case "claim.exceeds_unfunded":
      var bill = try await record(1)
      let name = try await assess(bill) {
        ($0.costs, $0.policies, $0.typedFen) = (.whole, [], 30_000)
      }
      bill.funds = ["310100": 50_000, "330100": 30_000]
      try await nation.recordSettlement(of: bill)
      var trial = trial(name)
      trial.upgradesAfterReview = true
      try await trial.expect(first: .refuses, last: .silent)
    case "claim.same_visit":
      try await publish()
      let first = try await assess(record(1))
      let name = try await assess(record(2) { ($0.visit, $0.totalFen) = (1, 20_000) })
      try await bureau.step("review", Claims.asset(first), as: "review-1")
      try await trial(name).expect(first: .refuses, last: .refuses)
    case "claim.other_person":
      try await publish()
      nation.absentee = "hainan/insurance"
      try await trial(assess(record(1))).expect(first: .refuses, last: .refuses)
    case "claim.bank_word":
      let month = try await payMonth()
      let first = try await recovery(of: month)
      try await approve(first)
      try await bureau.pick([first])
      try await bureau.bouncePayment(of: month)
      let name = try await claim(
        "MAKE_UP", ["askedFen": 100, "corrects": month, "period": 202_509])
      try await trial(name).expect(first: .refuses, last: .refuses)
    case "claim.year_changed":
      try await publish()
      let name = try await assess(record(1))
      try await publish(percent: 50)
      try await trial(name).expect(first: .refuses, last: .refuses, completion: .refuses)
    case "claim.part_of_stay":
      try await publish()
      let name = try await assess(record(1) { $0.admitted = 20_250_901 })
      try await bureau.enter(
        .suspension, "", for: .person(Visit(1).person), from: 20_250_903, until: 20_250_905)
      try await trial(name).expect(first: .refuses, last: .refuses, completion: .refuses)
    case "claim.other_funds":
      try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,60%", "大病,310,,,,,每次,0,,,50%"])
      let (paid, name) = (try await assess(record(1)), "460000:R1")
      try await bureau.pass(paid)
      try await bureau.decide(paid)
      try await nation.settle()
      try await bureau.pay([paid], in: nation)
      let facts: [String: Any] = [
        "business": "RECOVERY", "agency": "bureau", "insurance": "310", "askedFen": -80_000,
        "corrects": paid, "date": bureau.chain["insurance"].today.number,
      ]
      try await bureau.importClaim(
        ["name": name, "person": Visit(1).person, "facts": facts], updates: false)
      try await bureau.step("accept", Claims.asset(name), as: "insurance")
      try await bureau.assess(name) {
        $0.costs = .whole
        $0.policies = []
        $0.items = [("stays", -80_000)]
      }
      try await trial(name).expect(first: .warns, last: .warns)
    case "record.same_member": try await reviewByMaker()
    case "invoice.paper_waits":
      // The trial expects one effect of both last reviews, but a decided claim waits by itself.
      let story = try await PaperStory()
      try await story.type(story.paper, at: story.beijing)
      let name = try await story.beijing.submit(story.paper)
      try await story.beijing.assess(name) { $0.costs = .whole }
      try await story.beijing.pass(name)
      let reviewer = story.beijing.chain["review-2"]
      #expect(await code { _ = try await reviewer.approve(claim: name, .of("review-2")) } == cause)
      #expect(await code { _ = try await reviewer.decide(claim: name, .of("review-2")) } == nil)
    case "claim.care_waits":
      try await settle(1) { $0.home = "110100" }
      let name = try #require(try await bureau.claimBetweenProvinces(9).rows.first?.claimName)
      try await trial(name, says: "has not shown").expect(first: .warns, last: .refuses)
    case "claim.unconfirmed_entry":
      try await publish()
      let owner = AccountOwner.person(Visit(1).person)
      let number = try await bureau.enter(.aid, "低保", for: owner, confirms: false)
      let name = try await assess(record(1))
      try await trial(name).expect(first: .refuses, last: .refuses, completion: .refuses)
      try await bureau.confirm((.aid, number), of: owner)
      try await nation.settle()
      #expect(try bureau.claim(name)?.status == .approved)
    case "claim.other_payer":
      try await publish()
      nation.absentee = "hainan/insurance"
      var bill = try await record(1)
      bill.person = Visit(2).person
      try await nation.enrol(bill.person)
      let handler = bureau.chain["insurance"]
      try await handler.submit(
        handler.attribute(Invoices.asset(bill.key), to: .person(bill.person)))
      nation.absentee = nil
      try await trial(assess(bill)).expect(first: .warns, last: .overridable)
    case "claim.undivided":
      try await publish()
      let name = try await assess(record(1)) { $0.costs = .whole }
      try await trial(name).expect(first: .warns, last: .warns, completion: .silent)
    case "claim.cleared":
      let month = try await payMonth()
      try await approve(clearing(askedFen: 10_000))
      try await trial(recovery(of: month, in: 202_603)).expect(first: .refuses, last: .refuses)
    case "claim.month_owed":
      let month = try await payMonth()
      try await refund()
      try await trial(recovery(of: month)).expect(first: .refuses, last: .refuses)
    case "claim.other_regions":
      try await settle(1)
      let name = try await claimMonth()
      try await refund()
      try await settle(2) { $0.home = "460200" }
      try await trial(name).expect(first: .refuses, last: .refuses)
    case "claim.recovery_undone":
      try await approve(recovery(of: payMonth()))
      try await trial(clearing(askedFen: 10_100), says: "gives back the 1.00 yuan")
        .expect(first: .warns, last: .overridable)
    case "claim.due_changed":
      let basis = "task/460000:TZ-2025-310-\(Visit(1).hospital)-1"
      let name = try await claim(
        "PREPAYMENT", ["askedFen": 100, "basis": basis, "period": 202_509])
      try await trial(name, says: "an adjustment of 0.00")
        .expect(first: .refuses, last: .refuses, completion: .refuses)
    case "claim.typed_clearing":
      _ = try await payMonth()
      try await bureau.publishPlan(
        PointStory.plan, PointStory.sheets)
      try await trial(clearing(askedFen: 10_000), says: "the records give 500.00")
        .expect(first: .warns, last: .overridableByName)
    case "claim.due_noted":
      _ = try await payMonth()
      try await trial(clearing(askedFen: 10_000), says: "the records give 500.00")
        .expect(first: .warns, last: .warns)
    case "claim.above_bills":
      _ = try await payMonth()
      let name = try await claim(
        "MANUAL", ["askedFen": 6_000_000, "basis": "task/460000:M1", "period": 202_509])
      try await trial(name, says: "on bills of 1000.00").expect(
        first: .warns, last: .overridableByName)
    case "claim.prepayment":
      let name = try await claim(
        "PREPAYMENT", ["askedFen": 6_000_000, "basis": "task/460000:Z1", "period": 202_509])
      try await trial(name, says: "Its bills of 2024").expect(first: .warns, last: .warns)
    case "claim.one_author":
      _ = try await payMonth()
      try await trial(clearing(askedFen: 10_000, isOwn: true), says: "issued and confirmed")
        .expect(first: .warns, last: .overridableByName)
    case "claim.settled_twice":
      try await settle(1)
      let name = try await claimMonth()
      // The reviewers cannot open the second one, which another hospital's claim pays.
      try await settle(2) {
        $0.person = Visit(1).person
        $0.hospital = PointStory.a
      }
      try await trial(name).expect(first: .refuses, last: .refuses)
    case "claim.above_bill", "claim.bed_days", "claim.row_ended", "claim.value_changed",
      "claim.above_fund", "claim.stay_twice":
      try await playPoints()
    case "claim.month_unread":
      try await settle(1)
      try await trial(claimMonth(), says: "lacks the chain's index key")
        .expect(first: .refuses, last: .refuses)
    case "claim.month_changed":
      try await settle(1)
      var trial = try await trial(claimMonth(), says: "the settlements make 1000.00")
      try await settle(2)
      trial.inMonth = (.refuses, .refuses)
      try await trial.expect(first: .warns, last: .warns)
    case "claim.settlement_noted":
      try await settle(1) { $0.day = 20_250_707 }
      // A settlement that names its invoice stays out of the claim until the origin answers.
      nation.router(of: "hainan").isAway = true
      try await nation.settle(Visit(2))
      var trial = try await trial(claimMonth(202_507), says: Visit(2).settlement.key)
      trial.inMonth = (.silent, .silent)
      try await trial.expect(first: .warns, last: .warns)
    case "claim.share_unknown":
      nation.router(of: "hainan").isAway = true
      try await nation.settle(Visit(1), namesInvoice: false)
      try await trial(claimMonth(202_507), says: "does not know the fund's share")
        .expect(first: .refuses, last: .refuses)
    case "claim.debt_unclaimed":
      try await settle(1) { $0.home = "110100" }
      try await settle(2) {
        $0.home = "110100"
        $0.day = 20_251_002
      }
      for month in [9, 10] { try await Bureau(nation["hainan"]).claimBetweenProvinces(month) }
      try await nation.settle()
      try await bureau.claimBetweenProvinces(9)
      try await bureau.approveMonth()
      let name = try #require(try await bureau.claimBetweenProvinces(10).rows.last?.claimName)
      try await refund()
      try await trial(name, says: "owes 500.00").expect(first: .warns, last: .refuses)
    case "claim.recovery_repeated":
      try await approve(recovery(of: payMonth()))
      try await refund()
      try await settle(2) { $0.day = 20_251_002 }
      try await trial(claimMonth(202_510), says: "has already asked")
        .expect(first: .warns, last: .overridable)
    case "claim.never_paid":
      _ = try await payMonth()
      try await approve(clearing(askedFen: 10_000))
      try await settle(2)
      try await settle(3) { $0.home = "110100" }
      try await bureau.approveMonth(of: Visit(1), 202_509)
      try await bureau.step("refund", Settlements.asset("460000:S2"), as: "insurance")
      // Version 3 of the rules records a debt for that settlement, which the gate keeps unpaid.
      nation.expectedFindings = [.takenBack]
      try await nation.upgrade()
      var trial = try await trial(claimMonth(), says: "no month paid")
      trial.cause = "claim.cleared"
      try await trial.expect(first: .refuses, last: .refuses)
    case "claim.other_sum":
      try await settle(1) { $0.home = "110100" }
      _ = try await Bureau(nation["hainan"]).claimBetweenProvinces(9)
      try await settle(2) { $0.home = "110100" }
      let name = try #require(try await bureau.claimBetweenProvinces(9).rows.first?.claimName)
      try await trial(name, says: "this side asks").expect(first: .warns, last: .overridable)
    case "claim.settlements_differ":
      try await settle(1)
      var bill = Bill(2, of: Visit(2).person, fen: 100_000) { $0.funds = ["310100": 50_000] }
      bill.hospital = Visit(1).hospital
      try await nation.record(bill, settles: false)
      bill.totalFen += 100
      try await nation.recordSettlement(of: bill)
      var trial = try await trial(claimMonth(), says: "1 settlements differ")
      trial.inMonth = (.warns, .overridable)
      try await trial.expect(first: .warns, last: .overridable)
    case "fund.unconfirmed":
      try await settle(1)
      let name = try await claimMonth()
      try await trial(name, says: "without a payee").expect(first: .warns, last: .warns)
      try await bureau.approve(name)
      #expect(await code { try await bureau.pick([name]) } == cause)
    default: Issue.record("the row \(cause) has no story")
    }
  }

  /// The causes that need a plan and case tables.
  private func playPoints() async throws {
    let hasBudget = ["claim.value_changed", "claim.above_fund"].contains(cause)
    let story = try await PointStory.alone(
      PointStory.plain(budget: hasBudget ? "9000,100%,0%" : ",,"))
    func trial(_ period: Int, says words: String) async throws -> GateTrial {
      let name = try await #require(story.claim(period).rows.last?.claimName)
      return GateTrial(
        nation: story.nation, bureau: story.bureau, name: name, row: cause, cause: cause,
        words: words)
    }
    let stay = try await story.settle(9_000, 6_300) {
      $0.reply = ["setl_begn_date": "2025-09-01", "setl_end_date": "2025-09-10"]
    }
    try await story.group("\(stay),G1,,")
    if hasBudget { try await story.value() }
    try await story.approveAll()
    switch cause {
    case "claim.above_bill":
      try await story.group("\(story.settle(1_000, 700)),KF,20,")
      try await story.claim()
      try await story.pass("460000:YJ-202509-310-\(PointStory.a)-2")
      try await trial(9, says: "five times").expect(first: .warns, last: .overridableByName)
    case "claim.bed_days":
      let outcome = try await story.import("结算ID,病组编码,床日\n\(stay),KF,12", as: "review-1")
      try #require(outcome.recorded == 1, "\(outcome.refused)")
      try await story.confirm()
      try await trial(9, says: "its papers state 10").expect(first: .refuses, last: .refuses)
    case "claim.stay_twice":
      for day in [20_250_912, 20_250_920] as [UInt32] {
        let part = try await story.settle(9_000, 6_300) {
          $0.person = Visit(9).person
          $0.day = day
          $0.reply["mdtrt_id"] = "M9"
        }
        try await story.group("\(part),G1,,")
      }
      try await story.claim()
      try await story.pass("460000:YJ-202509-310-\(PointStory.a)-2")
      try await trial(9, says: "of one visit").expect(first: .refuses, last: .refuses)
    case "claim.row_ended":
      try await story.group("\(stay),G1,,1.1")
      try await trial(9, says: "gives more").expect(first: .warns, last: .overridableByName)
    case "claim.value_changed":
      try await story.claim(2_025)
      try await story.confirm()
      let trial = try await trial(2_025, says: "but now")
      try await story.group("\(story.settle(9_000, 6_300, at: PointStory.b)),G1,,")
      try await trial.expect(first: .refuses, last: .refuses)
    default:
      try await story.clear()
      try await story.group("\(story.settle(9_000, 6_300)),G1,,")
      try await story.claim(2_025)
      try await story.confirm()
      try await trial(2_025, says: "the value divided").expect(
        first: .warns, last: .overridableByName)
    }
  }

  /// A reviewer assesses a claim under version 1, which forgets that at the claim's return. No
  /// nation can have such a chain.
  private func reviewByMaker() async throws {
    var participants = try MemoryChain.fund()
    let maker = try #require(participants.members.firstIndex { $0.id == "review-1" })
    participants.members[maker].roles.append(AccountContract.handler)
    let chain = try MemoryChain("city", of: participants, rules: 1, safeguards: [])
    let city = Bureau(chain)
    let claim = Claims.asset("460000:J1")
    let facts: [String: Any] = [
      "business": "ALLOWANCE", "agency": try await chain["insurance"].member().organisation,
      "insurance": "310", "date": 20_251_009, "askedFen": 100, "basis": "filing/460000:F1",
    ]
    try await city.importClaim(
      ["name": claim.key, "person": Visit(1).person, "facts": facts], updates: false)
    for member in ["review-1", "insurance"] {
      if member == "insurance" { try await chain.step("return", claim, as: "review-2") }
      try await chain.step("accept", claim, as: "insurance")
      var work = AssessClaim(claim.key)
      work.decision = .of(member)
      try await chain[member].submit(work.prepare(in: chain[member]).plan)
    }
    try chain.move()
    let state = try #require(try city.claim(claim.key))
    for (member, refusal) in [("review-1", cause), ("review-2", nil)] {
      let found = await code {
        try await chain[member].check(state, named: claim.key, before: "review", by: nil)
      }
      #expect(found == refusal)
    }
  }

  private func trial(_ name: String, says words: String? = nil) -> GateTrial {
    GateTrial(
      nation: nation, bureau: bureau, name: name, row: cause, cause: cause, words: words ?? cause)
  }

  private func publish(percent: Int = 60) async throws {
    try await nation.publish(rows: ["统筹,310,,,低保,,每次,0,,,90%", "统筹,310,,,,,每次,0,,,\(percent)%"])
  }

  private func record(_ number: Int, change: (inout Bill) -> Void = { _ in }) async throws -> Bill {
    let bill = Bill(number, of: Visit(1).person, fen: 100_000, change: change)
    try await nation.record(bill)
    return bill
  }

  private func assess(_ bill: Bill, change: (inout AssessClaim) -> Void = { _ in }) async throws
    -> String
  {
    let (name, handler) = (try await bureau.submit(bill), bureau.chain["insurance"])
    try await bureau.assess(name, change: change)
    try await handler.ledger.letReviewersRead(
      [Invoices.asset(bill.key)], by: handler.identity)
    return name
  }

  private func settle(_ number: Int, change: (inout Bill) -> Void = { _ in }) async throws {
    _ = try await record(number) {
      ($0.person, $0.funds) = (Visit(number).person, ["310100": 50_000])
      $0.hospital = Visit(1).hospital
      change(&$0)
    }
  }

  private func refund() async throws {
    try await nation["hainan"].step("refund", Settlements.asset("460000:S1"), as: "insurance")
    try await nation.settle()
  }

  private func claimMonth(_ period: UInt32 = 202_509) async throws -> String {
    let name = "460000:M\(period)"
    try await bureau.claimMonth(of: Visit(1), period, as: name)
    try await bureau.assessAsAsked(name)
    return name
  }

  private func payMonth() async throws -> String {
    try await settle(1)
    let name = try await bureau.approveMonth(of: Visit(1), 202_509)
    try await bureau.pay([name], in: nation)
    return name
  }

  private func approve(_ name: String) async throws {
    try await bureau.reviewMonth(name, of: Visit(1))
    try await bureau.approve(name)
  }

  private func recovery(of month: String, in period: Int = 202_509) async throws -> String {
    try await claim("RECOVERY", ["askedFen": -100, "corrects": month, "period": period])
  }

  /// The bureau answers for the hospital, and the statement's issuer confirms it.
  private func stateOwnYear() async throws -> String {
    try bureau.chain.decide([
      .with {
        $0.setRegister.kind = "institution"
        $0.setRegister.organisation = "bureau"
      }
    ])
    let handler = bureau.chain["insurance"]
    let facts = StatementFacts.with {
      $0.sort = .grouping
      $0.recipient = Visit(1).hospital
      $0.insurance = "310"
      $0.period = 202_512
      $0.dueMs = handler.clock.nowMs() + 4 * 86_400_000
      $0.lines = [StatementLine("DRG", fen: 60_000)]
    }
    try await handler.submit(handler.issue([("460000:G", facts)], updates: false, by: ""))
    let asset = Statements.asset("460000:G")
    let refusal = await failure {
      try await FrontEnd.commandLine.take("confirm", asset, .of("insurance"), in: handler)
    }
    #expect(refusal.contains("statement.same_person"))
    try await bureau.step("confirm", asset, as: "insurance")
    return "\(asset)"
  }

  private func clearing(askedFen: Int64, isOwn: Bool = false) async throws -> String {
    let basis =
      try await isOwn
      ? stateOwnYear() : bureau.stateYear(of: Visit(1).hospital, dueFen: 60_000, in: nation)
    return try await claim("CLEARING", ["askedFen": askedFen, "basis": basis, "period": 202_512])
  }

  private func claim(_ business: String, _ more: [String: Any]) async throws -> String {
    let name = "460000:\(business)"
    let facts: [String: Any] = [
      "business": business, "agency": "bureau", "insurance": "310",
      "institution": Visit(1).hospital, "date": bureau.chain["insurance"].today.number,
    ]
    try await bureau.importClaim(
      ["name": name, "facts": facts.merging(more) { $1 }], updates: false)
    try await bureau.assessAsAsked(name)
    return name
  }
}
