import BuiltinContracts
import LedgerModel
import TestSupport
import Testing

@testable import MemoryNation
@testable import RecordWorkflows

/// Events that few seeds draw together.
@Suite(.serialized, .judged) struct RarePlotTests {
  @Test(
    "People find the way on",
    arguments: [
      [.clearing, .correction(.reissue)], [.clearing, .meddler], [.consent, .printout, .indexKey],
      [.correction(.paidAfterWithdrawal), .higherBenefit, .twoProvinces],
      [.correction(.renumbering), .duplicate], [.correction(.renumbering), .paperLater],
    ] as [[Event]], chosenSeeds ?? 1...1)
  func wayOn(after events: [Event], seed: UInt64) async throws { try await play(events, seed) }

  @Test(
    "A tax invoice and its e-invoice are one bill",
    arguments: [
      [.paperFirst, .share], [.paperLater, .twoProvinces], [.paperFirst, .correction(.reissue)],
      [.paperFirst, .bouncedRepayment], [.paperFirst, .higherBenefit], [.paperLater, .clearing],
    ] as [[Event]], chosenSeeds ?? 1...1)
  func taxInvoice(with events: [Event], seed: UInt64) async throws { try await play(events, seed) }

  @Test(
    "The e-invoice is paid although its paper got the settlement first",
    arguments: [
      (true, "hainan", false), (false, "hainan", true), (true, "beijing", true),
      (false, "beijing", false),
    ])
  func settledPaper(isStated: Bool, home: String, isTaxed: Bool) async throws {
    let matter = Matter(Visit(1, isSettled: isStated))
    (matter.provinces, matter.moments[.paperFirst]) = ([home], .paid)
    matter.share = Matter.Share(namesInvoice: false)
    if isTaxed { matter.visit.paperCode = Visit.taxCode }
    let play = try await Play([matter], in: Nation(needsEnrolments: true))
    _ = try await play.settle(matter, at: play.bureau("hainan"))
    play.nation.absentee = "hospital"
    try await play.finish(repeatingLog: false)
    #expect(play.findings == [], "\(play.story)")
  }

  @Test(
    "A printout's claim goes on when its e-invoice comes under a new index key",
    arguments: [Matter.Moment.decided, .paid])
  func replacedPrintout(at moment: Matter.Moment) async throws {
    let matter = Matter(Visit(1))
    matter.provinces = ["hainan"]
    matter.moments = [.printout: moment, .indexKey: moment]
    let play = try await Play([matter], in: Nation(needsEnrolments: true))
    // The paper's number is asked for, and the e-invoice overtakes the answer.
    if moment == .decided { play.nation.absentee = "hainan-router" }
    try await play.nation.settle()
    matter.moments[.higherBenefit] = .paid
    play.nation.judge.papers.benefits[matter.visit.person] = 0...matter.mostFen
    try await play.finish(repeatingLog: false)
    #expect(play.findings == [], "\(play.story)")
    #expect(try !play.claims(of: matter).contains { $0.status == .reviewed })
  }

  @Test(
    "A repayment is reported once, also if a chain moves afterwards",
    arguments: ["", "beijing", "national", "finance"])
  func repaid(older: String) async throws {
    let matter = Matter(Visit(1))
    matter.isRecovered = true
    let nation = try await Nation(rules: [older: 3], needsEnrolments: true)
    let play = try await Play([matter], in: nation, hasEarlierRelease: true)
    try await play.finish(repeatingLog: false)
    if !older.isEmpty { try play.nation.move(older, toRules: TestRules.version) }
    try await play.finish()
    #expect(play.findings == [], "\(play.story)")
  }

  @Test("A consent opens invoices under a newer index key, but only its grantor's")
  func consentAfterNewKey() async throws {
    let (nation, visit) = (try await Nation(needsEnrolments: true), Visit(1))
    for person in [visit.person, Visit(2).person] { try await nation.enrol(person) }
    try await nation.changeIndexKey(of: "hainan")
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    for grantor in [visit, Visit(2)] {
      let name = String(repeating: "\(grantor.number)", count: 32)
      try await nation.grant(name, by: grantor.person, withTagsOf: visit.person)
      let (use, _) = try await nation["hainan"]["bank"].ask(
        for: ["\(visit.invoice)"], under: name, purpose: "理赔", by: nil, named: name, waitSeconds: 0)
      try await nation.settle()
      let status = try nation["hainan"].value(AuthorisationUseState.self, use)?.status
      #expect(status == (grantor.person == visit.person ? .answered : .denied))
    }
  }

  @Test("A share that the origin refused is paid once it has room", arguments: [2_069, 2_295])
  func refusedShare(seed: UInt64) async throws {
    let play = try await Play.played(seed: seed)
    #expect(play.findings == [], "\(play.story)")
  }

  @Test("Other funds on an e-invoice that is shared after its exchange make its paper's debt")
  func fundsBesidePaper() async throws {
    var random = SeededGenerator(seed: 3_041)
    let matter = try #require(Plot(drawnBy: &random).matters.first)
    // The order of these two decides the debt, so it is not left to chance.
    matter.deeds = ["an exchange", Matter.secondClaim]
    let play = try await Play([matter], in: Nation(needsEnrolments: true))
    play.nation.absentee = "settler"
    try await play.nation.settle()
    try await play.nation.recordExchange(of: matter.visit)
    for province in matter.provinces { matter.addRequest(in: province) }
    try await play.finish(repeatingLog: false)
    #expect(play.findings == [], "\(play.story)")
    #expect(try play.claims(of: matter).map(\.owedFen).max() == 7_620, "\(play.story)")
  }

  @Test("Other funds on an e-invoice are owed back in any order of its exchange and its claims")
  func fundsInAnyOrder() async throws {
    let play = try await Play.played(seed: 3_041)
    #expect(play.findings == [], "\(play.story)")
  }

  @Test("A share that was uploaded before its origin's move keeps its number from other provinces")
  func uploadedNumber() async throws {
    let nation = try await Nation(rules: Nation.everywhere(4).merging(["finance": 2]) { $1 })
    let visit = Visit(1, isSettled: true)
    try await nation.record(invoice: visit.invoiceFile())
    for province in ["hainan", "beijing"] {
      let file = try visit.settlementFile(
        insuredIn: "hainan", namesInvoice: false, recordedIn: province)
      try await nation.record(settlement: file, in: province)
      try await nation.settle()
      if province == "hainan" { try nation.move("finance", toRules: 4) }
    }
    let second = try nation["beijing"].value(SettlementState.self, visit.settlement(in: "beijing"))
    #expect(second?.pair.differing == ["numberTwice"], "\(nation.history.suffix(40))")
  }

  @Test("An origin asks again for its paper's number after a timeout")
  func lateNumber() async throws {
    let play = try await Play.played(seed: 3_242)
    #expect(play.findings == [], "\(play.story)")
  }

  @Test("A refused month between provinces is claimed again")
  func refusedClearing() async throws {
    let (nation, visit) = (try await Nation(), Visit(1, isSettled: true))
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.record(settlement: visit.settlementFile(insuredIn: "beijing"))
    try await nation.settle()
    let bureau = Bureau(nation["beijing"])
    try await bureau.claimBetweenProvinces(7)
    let first = try #require(try bureau.claimsBetweenProvinces().first?.name)
    try await bureau.step("refuse", Claims.asset(first), as: "review-1")
    try await bureau.claimBetweenProvinces(7)
    #expect(try bureau.claimsBetweenProvinces().map(\.state.status) == [.refused, .assessed])
  }

  @Test("A renumbered settlement is paid while vouchers are reported")
  func renumberedBesideVouchers() async throws {
    try await play([.correction(.renumbering), .paperLater], 1, reportsVouchers: true)
  }

  private func play(_ events: [Event], _ seed: UInt64, reportsVouchers: Bool = false) async throws {
    var random = SeededGenerator(seed: seed)
    let matter = Matter(1, with: events, by: &random)
    if matter.hasPaper { matter.visit.paperCode = Visit.taxCode }
    let plot = Plot(matters: [matter], reportsVouchers: reportsVouchers)
    let play = try await Play.played(plot, seed: seed)
    #expect(play.findings == [], "\(play.story)")
  }
}
