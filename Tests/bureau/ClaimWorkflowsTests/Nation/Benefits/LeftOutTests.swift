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

/// CL25. A catalogue, a policy or a day that the handler leaves out decides no amount.
@Suite(.judged) struct LeftOutTests {
  private static let noFigures: AssessClaim.Costs = .figures(
    overLimitFen: 0, classBFen: 0, uncoveredFen: 0)

  @Test(
    "The catalogue and the policy in force count without being named",
    arguments: [[], ["460000:DY/310"]])
  func chosen(policies: [String]) async throws {
    let province = try await Province()
    let name = try await province.claimWithUnlistedLine()
    try await province.assessAsCommand(name) { $0.policies = policies }
    try await province.approve(name)
    try await province.bureau.pay([name], in: province.nation)
    #expect(province.paidFen == 48_000)
  }

  @Test("A file of claims grants no claim with invoices what it asks")
  func file() async throws {
    let province = try await Province()
    let name = try await province.claimWithUnlistedLine()
    let decision = Decision(by: Bureau.staff("insurance"))
    let refusals = try await province.handler.step("assess", withClaims: [name], decision) { _, _ in
    }
    #expect(refusals == 1)
    #expect(try province.state(name).status == .accepted)
  }

  @Test("Figures or a typed amount beyond the catalogue need a reason", arguments: [true, false])
  func beyond(isTyped: Bool) async throws {
    let province = try await Province()
    let name = try await province.claimWithUnlistedLine()
    func assess(reason: String?) async throws {
      try await province.assessAsCommand(name, reason: reason) {
        if isTyped { $0.typedFen = 80_000 } else { $0.costs = Self.noFigures }
      }
    }
    #expect(await code { try await assess(reason: nil) } == "claim.other_catalogue")
    try await assess(reason: "医院自编码")
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 80_000)
  }

  @Test("A named catalogue leaves no other one out", arguments: ["460000:FW", "460100:ML"])
  func named(other: String) async throws {
    let province = try await Province()
    let row = other == "460000:FW" ? "X1,示例诊疗,甲,," : "A1,示例甲类,乙,50%,"
    try await province.nation.publish(
      .catalogue, other, in: "hainan", "目录编码,名称,甲乙类,自付比例,限价\n\(row)\n")
    let name = try await province.claimWithUnlistedLine()
    #expect(await province.stop(of: name) == "claim.other_catalogue")
    try await province.assessAsCommand(name)
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == (other == "460000:FW" ? 80_000 : 24_000))
  }

  @Test("Reviews refuse a recorded assessment that ignores the catalogue")
  func recorded() async throws {
    let province = try await Province()
    let name = try await province.claimWithUnlistedLine()
    try await province.assessWithoutCatalogue(name)
    #expect(try province.state(name).grantedFen == 80_000)
    #expect(await province.refusal(at: "review", of: name) == "claim.other_catalogue")
    try await province.bureau.step("review", Claims.asset(name), as: "review-1")
    #expect(await province.refusal(at: "decide", of: name) == "claim.other_catalogue")
    try await province.bureau.step("return", Claims.asset(name), as: "review-2")
    try await province.bureau.step("accept", Claims.asset(name), as: "insurance")
    try await province.assessAsCommand(name)
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 48_000)
  }

  @Test("A paper without lines needs figures where a catalogue is in force")
  func withoutLines() async throws {
    let province = try await Province()
    let name = try await province.claimPaperStay()
    #expect(await code { try await province.assessAsCommand(name) } == "claim.no_breakdown")
    try await province.assessAsCommand(name) { $0.costs = Self.noFigures }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 4_000_000)
  }

  @Test(
    "A stay without an admission stops if the enrolment began within the year before",
    arguments: [true, false], [20_250_801, 20_241_001] as [UInt32])
  func admission(isPaper: Bool, enrolled: UInt32) async throws {
    let province = try await Province(enrolledIn: nil)
    try await province.bureau.enter(
      .enrolment, "310", for: .person(province.person), from: enrolled)
    let name =
      if isPaper { try await province.claimPaperStay() } else {
        try await province.bureau.submit(province.bill(5_000_000))
      }
    func stop(admitted: UInt32, typedFen: Int64? = nil) async -> String? {
      await code {
        try await province.assessAsCommand(name) {
          $0.costs = Self.noFigures
          $0.admissionDate = admitted
          $0.typedFen = typedFen
        }
      }
    }
    #expect(await stop(admitted: 0) == "claim.no_admission")
    #expect(await stop(admitted: 0, typedFen: 100) == "claim.no_admission")
    let despite = await code { try await province.bureau.assess(name) }
    #expect(despite == "claim.no_admission")
    #expect(await stop(admitted: 20_250_911) == "claim.other_admission")
    #expect(await stop(admitted: 20_240_901) == "claim.part_of_stay")
    #expect(await stop(admitted: 20_250_901) == nil)
    let claim = try province.state(name)
    let plan = try await province.bureau.chain["review-1"].check(
      claim, named: name, before: "review", by: Bureau.staff("review-1"))
    #expect(plan?.warnings.contains { "\($0.text)".contains("2025-09-01") } == true)
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 4_000_000)
  }

  @Test("A missing admission stops a later review and a MAKE_UP, but no money that comes back")
  func laterChange() async throws {
    let province = try await Province()
    let paid = try await province.pay(province.bill(1_000_000))
    let waiting = try await province.bureau.submit(province.bill(50_000) { $0.day = 20_250_920 })
    try await province.bureau.assess(waiting)
    try await province.bureau.enter(
      .suspension, "", for: .person(province.person), from: 20_250_601, until: 20_250_630)
    #expect(await province.refusal(at: "review", of: waiting) == "claim.no_admission")
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,90%"])
    #expect(await code { _ = try await province.correct(paid) } == "claim.no_admission")
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,70%"])
    #expect(try await province.settleDifference(of: paid) == -100_000)
  }

  @Test("A missing admission stops a typed MAKE_UP, also if the policy gives nothing more")
  func typedMakeUp() async throws {
    let province = try await Province()
    let bill = try await province.bill(1_000_000)
    let paid = try await province.pay(bill)
    try await province.bureau.enter(
      .suspension, "", for: .person(province.person), from: 20_250_601, until: 20_250_630)
    let name = "460000:M1"
    let facts: [String: Any] = [
      "business": "MAKE_UP", "agency": "bureau", "insurance": "310", "corrects": paid,
      "date": province.handler.today.number, "askedFen": 10_000, "totalFen": bill.totalFen,
      "invoices": [bill.key],
    ]
    try await province.bureau.importClaim(
      ["name": name, "person": province.person, "facts": facts], updates: false)
    try await province.bureau.step("accept", Claims.asset(name), as: "insurance")
    let refusal = await code {
      try await province.assessAsCommand(name, reason: "a decision of the bureau") {
        $0.policies = ["460000:DY/310"]
        $0.typedFen = 10_000
      }
    }
    #expect(refusal == "claim.no_admission")
  }

  @Test("Nobody calculates or reviews an invoice that they cannot open without its catalogue")
  func closed() async throws {
    let province = try await Province()
    let name = try await province.claimWithUnlistedLine()
    var work = AssessClaim(name)
    work.policies = ["460000:DY/310"]
    let stranger = province.bureau.chain["review-3"]
    #expect(await code { _ = try await work.prepare(in: stranger) } == "claim.not_opened")
    work.costs = Self.noFigures
    #expect(await code { _ = try await work.prepare(in: stranger) } == "claim.not_opened")

    work.costs = .whole
    work.decision = Decision(by: Bureau.staff("insurance"))
    work.choice = try await PublicationChoice(among: [], in: "460000", on: stranger.ledger)
    var plan = try await work.prepare(in: province.handler).plan
    plan.forReviewers = []
    try await province.handler.submit(plan)
    #expect(await province.refusal(at: "review", of: name) == "claim.not_opened")
  }

  @Test("A typed amount above the policy's needs a reason, and one below it needs none")
  func abovePolicy() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(province.bill(100_000))
    #expect(await province.stop(of: name) { $0.typedFen = 80_001 } == "claim.above_policy")
    #expect(await province.stop(of: name) { $0.typedFen = 79_999 } == nil)
    try await province.assessAsCommand(name, reason: "困难补助") { $0.typedFen = 90_000 }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 90_000)
  }

  @Test(
    "No general row is guessed for an entry that a row may mean",
    arguments: [
      ("低保户", "救助,310,,,低保,,每次,0,,,50%", true), ("最低生活保障", "救助,310,,,低保,,每次,0,,,50%", true),
      ("最低生活保障", "统筹,310,,,低保,,每次,0,,,90%", true),
      ("低保", "救助,310,,,低保,,每次,0,,,50%", false), ("低保", "统筹,310,,,退休,,每次,0,,,90%", false),
    ])
  func unmatched(word: String, row: String, stops: Bool) async throws {
    let province = try await Province([row, "统筹,310,,,,,每次,0,,,80%"])
    try await province.bureau.enter(.aid, word, for: .person(province.person))
    let name = try await province.bureau.submit(province.bill(100_000))
    #expect(await province.stop(of: name) == (stops ? "claim.unmatched_entry" : nil))
    try await province.bureau.assess(name)
    try await province.approve(name)
  }

  @Test("A patient in both insurances is not paid by the one that the papers do not state")
  func otherEnrolment() async throws {
    let province = try await Province()
    try await province.bureau.enter(.enrolment, "390", for: .person(province.person))
    var bill = try await province.bill(100_000) {
      $0.insurance = "390"
      $0.accountFen = 100
    }
    bill.insurance = "310"
    let name = try await province.bureau.submit(bill)
    #expect(await province.stop(of: name) == "claim.other_enrolment")
    try await province.bureau.assess(name)
    try await province.approve(name)
  }

  @Test("A typed amount above the policy needs a reason, although no policy is named")
  func aboveChosenPolicy() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(province.bill(100_000))
    let refusal = await code { try await province.assessAsCommand(name) { $0.typedFen = 90_000 } }
    #expect(refusal == "claim.above_policy")
  }

  @Test("A first catalogue that waits for its approval is not left out")
  func waitingCatalogue() async throws {
    let nation = try await Nation()
    let (bureau, bill) = (Bureau(nation["hainan"]), Bill(1, of: Visit(1).person, fen: 100_000))
    let handler = bureau.chain["insurance"]
    try await nation.publishPolicy("DY", for: "310", in: "hainan")
    let facts = PublicationFacts(.catalogue, title: "ML", document: "", from: 20_250_101, until: 0)
    try await handler.submit(handler.publish("460000:ML", facts, documents: []))
    try await nation.importItems("目录编码,名称,甲乙类,自付比例\nA1,示例,乙,50%\n", into: "ML", in: "hainan")
    try await nation.record(bill)
    var work = AssessClaim(try await bureau.submit(bill))
    work.decision = Decision(by: Bureau.staff("insurance"))
    #expect(await code { _ = try await work.prepare(in: handler) } == "claim.catalogue_waits")
    try await nation.approveChanges(of: "ML", in: "hainan")
    #expect(try await work.prepare(in: handler).result.assessment.eligibleFen == 50_000)
  }

  @Test("Items that leave a paying fund out are refused")
  func items() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,,60%", "大病,310,,,,,每次,0,,,50%"])
    let name = try await province.bureau.submit(province.bill(100_000))
    #expect(await province.stop(of: name) { $0.items = [("stays", 80_000)] } == "claim.other_funds")
    let result = try await province.assessAsCommand(name) { $0.typedFen = 70_000 }
    #expect(result.calculation.granted.parts == [60_000, 10_000, 0])
  }
}

extension Province {
  /// An accepted claim of 1,000 yuan, of which the catalogue ML lists 600.
  fileprivate func claimWithUnlistedLine() async throws -> String {
    try await bureau.submit(bill(100_000) { $0.lines = [("A1", "1", "600"), ("X1", "1", "400")] })
  }

  /// An accepted claim for a stay of 50,000 yuan, typed without lines and without its admission.
  fileprivate func claimPaperStay() async throws -> String {
    let bill = Bill(1, of: person, fen: 5_000_000)
    let papers = try PaperInvoice.all(in: bill.paperTable, today: handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await bureau.chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    return try await bureau.submit(bill)
  }

  /// Assesses a claim with nothing but the given options.
  @discardableResult
  fileprivate func assessAsCommand(
    _ name: String, reason: String? = nil, options: (inout AssessClaim) -> Void = { _ in }
  ) async throws -> AssessedClaim {
    var work = AssessClaim(name)
    work.decision = Decision(reason: reason, by: Bureau.staff("insurance"))
    options(&work)
    let (plan, result) = try await work.prepare(in: handler)
    try await handler.submit(plan)
    return result
  }

  /// Records the assessment of a client that looks for no catalogue.
  fileprivate func assessWithoutCatalogue(_ name: String) async throws {
    let none = try await PublicationChoice(among: [], in: "460000", on: handler.ledger)
    try await assessAsCommand(name) {
      $0.choice = none
      $0.policies = ["460000:DY/310"]
    }
  }

  fileprivate func refusal(at step: String, of name: String) async -> String? {
    let member = step == "review" ? "review-1" : "review-2"
    return await code {
      try await bureau.chain[member].check(
        state(name), named: name, before: step, by: Bureau.staff(member))
    }
  }
}
