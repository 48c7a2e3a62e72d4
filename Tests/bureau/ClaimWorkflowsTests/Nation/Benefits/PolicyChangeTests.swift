import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Hainan's policy pays 60 %, and its counter clerk changes that.
struct PolicyStory {
  static let policy: String = "460000:DY"
  static let catalogue: String = "460000:ML"

  let nation: Nation
  let bureau: Bureau

  init(rules: [String: UInt64] = [:], lifting: [Safeguard] = []) async throws {
    nation = try await Nation(
      rules: Nation.everywhere(4).merging(rules) { $1 }, lifting: lifting)
    bureau = Bureau(nation["hainan"], hasEarlierRelease: true)
    try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,60%"])
  }

  var clerk: Session { bureau.chain["insurance"] }

  func set(percent: UInt32, from day: UInt32 = 20_240_101) async throws {
    var row = PublicationRow()
    row.benefit.tiers = [.with { $0.ratioBp = percent * 100 }]
    try await set(.with { ($0.fromDate, $0.scheme.rows) = (day, [row]) }, "310", in: Self.policy)
  }

  /// The patient pays half of the bills' only code first.
  func halveCharge() async throws {
    var term = PublicationTerm.with { ($0.fromDate, $0.charge.name) = (20_240_101, "示例甲类") }
    (term.charge.grade, term.charge.firstSelfPaidBp) = (.b, 5_000)
    try await set(term, "A1", in: Self.catalogue)
  }

  func approve(_ name: String = policy) async throws {
    try await bureau.step("approve", Publications.asset(name), as: "review-2")
    try await nation.settle()
  }

  /// The policy's payment for 100 yuan, as a chain calculates it.
  func dueFen(on chain: String = "hainan") async throws -> Int64 {
    let day = try #require(CalendarDate(number: 20_250_910))
    return try await PolicyQuestion("\(Self.policy)/310")
      .steps(eligibleFen: 10_000, on: day, nation[chain].ledger).map(\.dueFen).sum
  }

  /// An assessed claim on a bill of 1,000 yuan.
  func assessed() async throws -> String {
    let bill = Bill(1, of: Visit(1).person, fen: 100_000)
    try await nation.record(bill)
    let name = try await bureau.submit(bill)
    try await bureau.assess(name)
    return name
  }

  func grant(_ name: String) async throws {
    try await bureau.pass(name)
    try await bureau.decide(name)
    try await nation.settle()
  }

  var invoice: AssetID { Invoices.asset(Bill(1, of: Visit(1).person, fen: 100_000).key) }

  func closeToLastReviewer() async throws {
    try await clerk.submit(clerk.removeReader("review-3", from: invoice))
  }

  func paid() async throws -> String {
    let name = try await assessed()
    try await grant(name)
    try await bureau.pay([name], in: nation)
    return name
  }

  private func set(_ term: PublicationTerm, _ code: String, in name: String) async throws {
    try await clerk.submit(
      clerk.naming(Bureau.staff("insurance"), in: clerk.set(term, for: code, in: name)))
  }
}

@Suite(.judged) struct PolicyChangeTests {
  @Test("One clerk's ratio, charge, dates and withdrawal change no payment")
  func alone() async throws {
    let story = try await PolicyStory()
    try await story.set(percent: 90)
    #expect(try await story.dueFen() == 6_000)
    try await story.halveCharge()
    let ended = PublicationFacts(
      .policy, title: "DY", document: "", from: 20_240_101, until: 20_240_102)
    try await story.clerk.submit(story.clerk.publish(PolicyStory.policy, ended, documents: []))
    try await story.bureau.step(
      "withdraw", Publications.asset(PolicyStory.catalogue), as: "insurance")
    _ = try await story.paid()
    #expect(story.bureau.lines.map(\.fen) == [60_000])
  }

  @Test("A proposed policy is not among those that an application may get")
  func choice() async throws {
    let (story, city) = (try await PolicyStory(), "460100:DY")
    let facts = PublicationFacts(.policy, title: "DY", document: "", from: 20_240_101, until: 0)
    try await story.clerk.submit(story.clerk.publish(city, facts, documents: []))
    let choice = try await PublicationChoice(
      among: [PolicyStory.policy, city].map(Publications.asset), in: "460100",
      on: story.clerk.ledger)
    #expect(choice.policies(for: "310") == ["460000:DY/310"])
  }

  @Test("Older chains get a change once it is approved, and not before")
  func copies() async throws {
    let story = try await PolicyStory(rules: ["national": 3, "beijing": 3])
    try await story.set(percent: 90)
    try await story.nation.settle()
    #expect(try await story.dueFen(on: "beijing") == 6_000)
    try await story.approve()
    #expect(try await story.dueFen(on: "beijing") == 9_000)
  }

  @Test("A paid claim explains itself by the ratio that it was paid by", arguments: [3, 4])
  func explanation(rules: UInt64) async throws {
    let story = try await PolicyStory(rules: ["hainan": rules])
    let name = try await story.paid()
    try await story.set(percent: 90)
    if rules > 3 { try await story.approve() }
    let explained = try #require(try await story.clerk.explain(claim: name))
    #expect(explained.visits.flatMap(\.steps).map(\.bands) == ["60%"])
    #expect(explained.notes.contains { $0.refusalCode == "claim.differs" })
  }

  @Test("Only a backdated change makes a to-do, and no claim follows it", arguments: [false, true])
  func backdated(hasAuthors: Bool) async throws {
    let story = try await PolicyStory(lifting: hasAuthors ? [] : [.authors])
    let name = try await story.paid()
    func causes() async throws -> [String] {
      try await story.nation.settle()
      return [PolicyStory.policy, PolicyStory.catalogue].flatMap {
        story.nation.causes(of: $0, at: "hainan/insurance")
      }
    }
    try await story.set(percent: 90, from: 20_990_101)
    if hasAuthors { try await story.approve() }
    #expect(try await causes() == [])
    try await story.halveCharge()
    if hasAuthors {
      #expect(try await causes() == [])
      try await story.approve(PolicyStory.catalogue)
    }
    #expect(try await causes() == ["claim.backdated"])
    #expect(story.bureau.chain.names(in: Claims.name) == [name])
  }

  @Test("The approver sees cells and an example, and the history keeps each author")
  func cells() async throws {
    let story = try await PolicyStory()
    let (name, ledger) = (PolicyStory.policy, story.clerk.ledger)
    try await story.set(percent: 100)
    try await story.bureau.step("discard", Publications.asset(name), as: "review-2")
    try await story.set(percent: 90, from: 20_250_101)
    let proposal = try #require(try await ProposedChanges(of: name, on: ledger))
    #expect(
      proposal.authors == ["insurance", "staff:insurance"] && proposal.fromDate == 20_250_101)
    #expect(proposal.rows.flatMap(\.texts) == ["支付比例 60% 90%"])
    let example = try #require(proposal.rows.first?.example)
    #expect([example.eligibleFen, example.oldFen, example.newFen] == [100_000, 60_000, 90_000])
    #expect(try await ledger.policyRows(of: name).map { $0[10] } == ["60%"])

    try await story.approve()
    #expect(try await ProposedChanges(of: name, on: ledger) == nil)
    let entries = try await PublicationHistory(of: name, on: ledger).entries
    #expect(entries.map(\.outcome) == [.approved, .discarded, .approved])
    #expect(
      entries.prefix(2).flatMap(\.rows).flatMap(\.texts) == ["支付比例 60% 90%", "支付比例 60% 100%"])
    let copy = try await PublicationHistory(
      of: name, on: story.nation["beijing"]["insurance"].ledger)
    #expect(copy.entries.contains { $0.rows.flatMap(\.cells).contains { $0.new == "90%" } })
  }

  @Test("Rows that only change places are shown, with a visit that is paid otherwise")
  func order() {
    func item(_ rows: [PublicationRow]) -> PublicationItemState {
      .with { $0.terms = [.with { ($0.fromDate, $0.scheme.rows) = (20_250_101, rows) }] }
    }
    var (clinic, local) = (PublicationRow(), PublicationRow())
    (clinic.care, clinic.benefit.tiers) = ([.outpatient], [.with { $0.ratioBp = 5_000 }])
    (local.place, local.benefit.tiers) = (.local, [.with { $0.ratioBp = 9_000 }])
    let rows = ChangedRow.rows(from: item([clinic, local]), to: item([local, clinic]))
    #expect(rows.flatMap(\.texts) == ["序号 2 1", "序号 1 2"])
    #expect(rows.first?.example.map { [$0.oldFen, $0.newFen] } == [50_000, 90_000])
  }

  @Test("Without the safeguard the history has the change too", arguments: [3, 4])
  func history(rules: UInt64) async throws {
    let story = try await PolicyStory(rules: ["hainan": rules], lifting: [.authors])
    try await story.set(percent: 90)
    let history = try await PublicationHistory(of: PolicyStory.policy, on: story.clerk.ledger)
    let entry = try #require(history.entries.first)
    #expect(entry.rows.flatMap(\.texts) == ["支付比例 60% 90%"] && entry.outcome == .direct)
    #expect([entry.member, entry.operator] == ["insurance", rules > 3 ? "staff:insurance" : ""])
  }

  @Test("Earlier rows count under the safeguard, and lifting it approves nothing")
  func switching() async throws {
    let story = try await PolicyStory(rules: ["hainan": 3])
    try story.nation.move("hainan", toRules: 4)
    try await story.set(percent: 90)
    #expect(try await story.dueFen() == 6_000)
    try story.bureau.chain.decide([.with { $0.setSettings.lifted = ["authors"] }])
    try await story.set(percent: 80)
    #expect(try await story.dueFen() == 6_000)
    try await story.approve()
    #expect(try await story.dueFen(on: "beijing") == 8_000)
    try await story.set(percent: 70)
    try await story.nation.settle()
    #expect(try await story.dueFen(on: "beijing") == 7_000)
  }

  @Test("One approval takes the codes of many calls to another chain")
  func manyCodes() async throws {
    let story = try await PolicyStory()
    let (name, codes) = (PolicyStory.catalogue, (100..<400).map { "N\($0)" })
    let term = PublicationTerm.with { ($0.fromDate, $0.charge.name) = (20_240_101, "示例") }
    for part in codes.chunks(of: 4) {
      let items = part.map { code in PublicationItem.with { ($0.code, $0.term) = (code, term) } }
      try await story.clerk.submit(
        PublicationMethods.setItems { ($0.record, $0.items) = (name, items) })
    }
    let first = try await ProposedChanges(of: name, on: story.clerk.ledger)
    let last = try await ProposedChanges(of: name, offset: first?.next ?? 0, on: story.clerk.ledger)
    #expect([first, last].flatMap { $0?.rows ?? [] }.map(\.code) == codes && last?.next == nil)
    try await story.approve(name)
    let copies = try await story.nation["beijing"].ledger.codes(codes, of: name).approved
    #expect(copies.count { $0?.terms == [term] } == codes.count)
  }

  @Test(
    "A claim that an approval gives less stops before the bank",
    arguments: ["claim.year_changed", "fund.due_less", "fund.older_review"], [false, true])
  func stale(cause: String, isOfCatalogue: Bool) async throws {
    let story = try await PolicyStory()
    if isOfCatalogue { try await story.halveCharge() } else { try await story.set(percent: 30) }
    let (name, bureau) = (try await story.assessed(), story.bureau)
    func approve(before stop: String) async throws {
      guard stop == cause else { return }
      try await story.approve(isOfCatalogue ? PolicyStory.catalogue : PolicyStory.policy)
    }
    let refusal = await code {
      try await approve(before: "claim.year_changed")
      try await story.grant(name)
      try await approve(before: "fund.due_less")
      try await bureau.pick([name])
      try await story.nation.settle()
      for _ in 1...3 { _ = try await bureau.carryOn() }
      try await approve(before: "fund.older_review")
      while try await bureau.carryOn() {}
    }
    #expect(refusal == cause && bureau.lines.isEmpty, "\(refusal ?? "")")
  }

  @Test("No change before the assessment stops a claim, and none for later days of care")
  func unconcerned() async throws {
    let story = try await PolicyStory()
    try await story.halveCharge()
    try await story.approve(PolicyStory.catalogue)
    let name = try await story.assessed()
    let term = PublicationTerm.with { ($0.fromDate, $0.charge.name) = (20_250_911, "示例") }
    try await story.clerk.submit(story.clerk.set(term, for: "A1", in: PolicyStory.catalogue))
    try await story.approve(PolicyStory.catalogue)
    try await story.grant(name)
    try await story.bureau.pay([name], in: story.nation)
    #expect(story.bureau.lines.map(\.fen) == [30_000])
  }

  @Test("A claim that a change does not lower is paid, by a batch that was reviewed after it")
  func unchanged() async throws {
    let story = try await PolicyStory()
    let (name, bureau) = (try await story.assessed(), story.bureau)
    try await story.grant(name)
    let batch = try await bureau.pick([name])
    try await story.nation.settle()
    for _ in 1...3 { _ = try await bureau.carryOn() }
    let term = PublicationTerm.with { ($0.fromDate, $0.charge.name) = (20_240_101, "示例") }
    try await story.clerk.submit(story.clerk.set(term, for: "N1", in: PolicyStory.catalogue))
    try await story.approve(PolicyStory.catalogue)
    #expect(await code { _ = try await bureau.carryOn() } == "fund.older_review")
    try await bureau.step("revoke", Funds.asset(batch), as: "treasurer")
    try await Funds.finish("revoke", with: batch, .of("treasurer"), in: bureau.chain["treasurer"])
    try await story.nation.settle()
    try await story.closeToLastReviewer()
    #expect(await code { try await bureau.pay([name], in: story.nation) } == "claim.not_opened")
    try await story.clerk.submit(story.clerk.addReader("review-3", to: story.invoice))
    while try await bureau.carryOn() {}
    #expect(bureau.lines.map(\.fen) == [60_000])
  }
}

extension ChangedRow {
  fileprivate var texts: [String] { cells.map { "\($0.column) \($0.old) \($0.new)" } }
}
