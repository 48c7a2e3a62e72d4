import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// CL25. Other days of a stay, and the hospital's settlements, can stop a claim.
@Suite(.judged) struct StayFactTests {
  @Test("Only the entitled part of a stay is paid", arguments: ["begins", "ends", "waits"])
  func partOfStay(enrolment: String) async throws {
    let province = try await Province(enrolledIn: nil)
    let (bureau, owner) = (province.bureau, AccountOwner.person(province.person))
    try await bureau.enter(
      .enrolment, "310", for: owner, from: enrolment == "begins" ? 20_250_910 : 20_240_101,
      until: enrolment == "ends" ? 20_250_909 : 0)
    if enrolment == "waits" {
      try await bureau.enter(.suspension, "", for: owner, until: 20_250_909)
    }
    let name = try await bureau.submit(province.bill(10_000_000) { $0.admitted = 20_250_701 })
    #expect(await code { try await bureau.assess(name) } == "claim.part_of_stay")
    #expect(await province.stop(of: name) { $0.typedFen = 100 } == "claim.part_of_stay")
    try await bureau.assess(name) { $0.typedFen = 100 }
    try await bureau.assess(name) {
      $0.costs = .figures(overLimitFen: 0, classBFen: 0, uncoveredFen: 9_000_000)
    }
    let notes = try await bureau.chain["review-1"].explain(claim: name)?.notes ?? []
    if try await province.keepsAdmission {
      #expect(notes.compactMap(\.refusalCode).contains("claim.stated_reason"))
    }
    try await province.approve(name)
    try await bureau.pay([name], in: province.nation)
    #expect(province.paidFen == 800_000)
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == [])
    // A correction keeps the deduction and its reason, which a catalogue would undo.
    var correction = try await ClaimCorrection(of: name, in: province.handler)
    correction.assessing.costs = .catalogues(["460000:ML"], codes: [])
    correction.assessing.decision = .of("insurance")
    #expect(await code { _ = try await correction.make() } == "claim.part_of_stay")
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,90%"])
    #expect(try await province.settleDifference(of: name) == 100_000)
  }

  @Test(
    "A paper's stay may have begun before its enrolment began or ended", arguments: [true, false])
  func paperStay(begins: Bool) async throws {
    let province = try await Province(enrolledIn: nil)
    let (bureau, bill) = (province.bureau, Bill(1, of: province.person, fen: 1_000_000))
    try await bureau.enter(
      .enrolment, "310", for: .person(bill.person), from: begins ? 20_250_910 : 20_240_101,
      until: begins ? 0 : 20_250_909)
    let papers = try PaperInvoice.all(in: bill.paperTable, today: province.handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await bureau.chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    let name = try await bureau.submit(bill)
    #expect(await province.stop(of: name) { $0.costs = .whole } == "claim.no_admission")
    let stop = await province.stop(of: name) {
      $0.costs = .whole
      $0.admissionDate = 20_250_901
    }
    #expect(stop == "claim.part_of_stay")
    try await bureau.assess(name) {
      $0.admissionDate = 20_250_901
      $0.costs = .figures(overLimitFen: 0, classBFen: 0, uncoveredFen: 500_000)
    }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 400_000)
  }

  @Test("An entry that changes within a stay stops it only if the amount depends on that")
  func changedEntries() async throws {
    let province = try await Province([
      "统筹,310,,,低保,,每次,0,,,90%", "统筹,310,,一级,,,每次,0,,,80%", "统筹,310,,,,异地备案,每次,0,,,70%",
      "统筹,310,,,,,每次,0,,,60%",
    ])
    let entries: [(AccountStanding.Kind, String, String?)] = [
      (.benefit, "高血压", nil), (.filing, "110100", "claim.changed_in_stay"),
      (.licence, "一级", "claim.changed_in_stay"), (.aid, "低保", "claim.changed_in_stay"),
    ]
    for (index, (kind, scope, cause)) in entries.enumerated() {
      let first = 20_250_301 + 100 * UInt32(index)
      let bill = try await province.bill(1_000_000) {
        ($0.admitted, $0.day, $0.hospital) = (first, first + 9, "H11010000001")
      }
      let owner: AccountOwner = kind == .licence ? .unit(bill.hospital) : .person(bill.person)
      try await province.bureau.enter(kind, scope, for: owner, from: first + 5)
      let name = try await province.bureau.submit(bill)
      #expect(await province.stop(of: name) { $0.grade = "三级" } == cause, "\(kind)")
      try await province.bureau.assess(name) { $0.grade = "三级" }
      try await province.approve(name)
      #expect(try province.state(name).grantedFen == 600_000 + 100_000 * Int64(index))
    }
  }

  @Test("A stay of December that was settled in January stops a handler who cannot date it")
  func otherOwner() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,10000,80%"])
    let stay = try await province.bill(1_000_000) {
      ($0.discharged, $0.day, $0.funds) = (20_241_220, 20_250_105, ["310100": 800_000])
      $0.admitted = 20_241_210
    }
    // An assessment lets reviewers read its invoice.
    let first = try await province.bureau.submit(stay)
    let typed = try await province.bureau.assess(first) {
      ($0.costs, $0.policies, $0.typedFen) = (.whole, [], 100)
    }
    #expect(typed.notes.compactMap(\.refusalCode).contains("claim.all_pooled"))
    let other = province.bureau.chain["review-1"]
    let kept = try await other.ledger.settlements(named: [stay.settlement])
    let stop = await code { _ = try await other.supplyDays(of: kept, for: "claim/\(first)") }
    #expect(stop == "claim.year_open")
    #expect(try await province.grant(province.bill(1_200_000)).fen == 960_000)
  }

  @Test("A suspension within a paid stay is a to-do")
  func lateSuspension() async throws {
    let province = try await Province()
    let name = try await province.pay(province.bill(1_000_000) { $0.admitted = 20_250_901 })
    try await province.bureau.enter(
      .suspension, "", for: .person(province.person), from: 20_250_908, until: 20_250_930)
    try await province.nation.settle()
    let cause = try await province.keepsAdmission ? "claim.part_of_stay" : "claim.differs"
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == [cause])
    #expect(await code { _ = try await province.correct(name) } == "claim.part_of_stay")
    try await province.bureau.recover(200_000, of: name, from: province.person, as: "460000:R1")
    try await province.nation.settle()
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == [])
  }

  @Test("The papers' eligible amount counts without a catalogue, and a settled one bounds it")
  func eligible() async throws {
    let province = try await Province()
    let cases: [(isSettled: Bool, own: Int64?, stated: String, fen: Int64)] = [
      (true, nil, "30000", 0), (true, 2_000_000, "50000", 0), (false, 2_000_000, "", 2_400_000),
      (false, 5_000_000, "", 4_000_000),
    ]
    for (index, one) in cases.enumerated() {
      let bill = try await province.bill(5_000_000) {
        ($0.day, $0.selfFundedFen) = (20_250_310 + 100 * UInt32(index), one.own)
        if one.isSettled {
          ($0.funds, $0.reply) = (["310100": 2_400_000], ["inscp_scp_amt": one.stated])
        }
      }
      let name = try await province.bureau.submit(bill)
      #expect(await province.stop(of: name) == (one.isSettled ? "claim.above_settlement" : nil))
      let reasoned = try await province.bureau.assess(name).assessment.grantedFen
      #expect(reasoned == (one.isSettled ? 1_600_000 : 4_000_000))
      #expect(await province.stop(of: name) { $0.costs = .whole } == nil)
      try await province.approve(name)
      #expect(try province.state(name).grantedFen == one.fen, "\(one)")
    }
  }

  @Test("A settlement shows a group that nobody entered", arguments: ["退休", "退休职工", "低保"])
  func group(_ word: String) async throws {
    let isAided = word == "低保"
    let province = try await Province([
      "统筹,310,,,\(isAided ? "退休" : word),,每次,0,,,90%", "统筹,310,,,,,每次,0,,,80%",
      "救助,310,,,低保,,每次,0,,,50%",
    ])
    try await province.bill(1_000_000) {
      ($0.day, $0.reply) = (20_250_310, ["psn_type": isAided ? "11" : "12"])
      $0.funds = isAided ? ["310100": 800_000, "610100": 100_000] : ["310100": 900_000]
    }
    let name = try await province.bureau.submit(province.bill(5_000_000))
    #expect(await province.stop(of: name) == "claim.other_group")
    try await province.bureau.enter(
      isAided ? .aid : .benefit, word, for: .person(province.person))
    #expect(await province.stop(of: name) == nil)
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 4_500_000)
  }
}

extension Province {
  fileprivate var keepsAdmission: Bool {
    get async throws { try await handler.ledger.standing().settings.has(.cityPolicies) }
  }

  /// Assesses a claim without a reason, as the flow does.
  func stop(of name: String, change: (inout AssessClaim) -> Void = { _ in }) async -> String? {
    await code {
      try await bureau.assess(name) {
        $0.decision = Decision(by: Bureau.staff("insurance"))
        change(&$0)
      }
    }
  }
}
