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

/// Of an eligible 51,000 yuan the counter paid 35,000, and a claim 13,180. The line is 2,000.
@Suite(.judged) struct AidListTests {
  let province: Province
  var chain: MemoryChain { province.bureau.chain }

  init() async throws {
    province = try await Province(["统筹,310,,,,,每次,0,,,95%"])
    let bill = try await province.bill(5_100_000) { $0.funds = ["310100": 3_500_000] }
    let name = try await province.bureau.submit(bill)
    try await province.bureau.assess(name) { $0.typedFen = 1_318_000 }
    try await province.approve(name)
  }

  @Test(
    "The own share is the eligible amount less all funds, claims included",
    arguments: [AidCheck.Measure.selfPaid, .eligible])
  func ownShare(measure: AidCheck.Measure) async throws {
    try await province.bureau.enter(.aid, "低保", for: .person(province.person))
    try await setLine("低保")
    var check = try check()
    check.measure = measure
    let report = try await check.run()
    #expect(report.persons.map { [$0.ownFen, $0.overFen] } == [[282_000, 82_000]])
  }

  @Test("The line of 全体 finds the province's other patients, also by a paper invoice")
  func everybody() async throws {
    try await setLine("低保")
    #expect(try await check().run().persons.isEmpty)
    try await claimPaper()
    try await province.bill(900_000) {
      ($0.person, $0.home, $0.funds) = (Visit(3).person, "110100", ["310100": 100_000])
    }
    try await province.bill(300_000) {
      ($0.person, $0.funds) = (Visit(4).person, ["310100": 100_000])
    }
    try await setLine("全体")
    let report = try await check().run()
    #expect(report.persons.map(\.ownFen) == [500_000, 282_000])
    #expect([report.over, report.within, report.notCompared] == [2, 1, 0])
  }

  @Test("A list seals the names for its recipient, and still agrees after a later visit")
  func list() async throws {
    try await setLine("全体")
    let (name, bank) = ("460000:MD1", chain["bank"])
    let due = CalendarDate(daysSince1970: bank.today.daysSince1970 + 9)
    func step(as member: String) async throws -> AidCheck.ListStage? {
      try await check(as: member).issue(name, to: "bank", due: due, by: Bureau.staff(member)).list
    }
    for _ in 0..<2 { #expect(try await step(as: "insurance") == .issued) }
    let added = try await objection {
      _ = try await Statements.addReader("bank", to: Statements.asset(name), in: chain["insurance"])
    }
    #expect(added.contains("statement.not_released"))
    #expect(
      try chain.value(StatementState.self, Statements.asset(name))?.head.contents(
        readableBy: "bank"
      ).count == 0)
    for _ in 0..<2 { #expect(try await step(as: "review-1") == .released) }
    for _ in 0..<2 { #expect(try await step(as: "insurance") == .shared) }
    let state = try await bank.ledger.existing(StatementState.self, Statements.asset(name))
    let list = try #require(try await bank.open(derived: [(name, state)], by: nil).first)
      .inputs(AidList.self)
    #expect(state.facts.lines == [StatementLine("over", fen: 0, count: 1)])
    #expect(list.rows.map { [$0.name, $0.person] } == [[Visit.patientName, province.person]])
    #expect(state.head.contents(readableBy: "treasurer").isEmpty)

    try await province.bill(100_000) { $0.funds = ["310100": 10_000] }
    #expect(try await chain["review-1"].check(statement: name, by: nil).verdict == .agree)
    #expect(try await bank.answer("confirm", name, .of("bank")) == ["statement.not_calculated"])
  }

  @Test("A list that leaves somebody out differs")
  func shortList() async throws {
    try await setLine("全体")
    let (handler, list) = (
      province.handler, AidList(thresholds: "460000:JZ", measure: .eligible, rows: [])
    )
    var facts = StatementFacts()
    (facts.sort, facts.recipient, facts.period, facts.insurance) = (.list, "bank", 202_510, "all")
    let due = CalendarDate(daysSince1970: handler.today.daysSince1970 + 9)
    (facts.dueMs, facts.lines) = (due.endMs, list.lines)
    let derivation = Derivation(
      kind: .aidList, upTo: try await LedgerCut(nowOn: handler.ledger), inputs: list)
    try await handler.submit(handler.issue("460000:MD2", facts, from: derivation, by: ""))
    #expect(try await handler.check(statement: "460000:MD2", by: nil).verdict == .differ)
  }

  @Test("Opening an account excuses no wrong row, and a withdrawn list has no readers")
  func wrongRow() async throws {
    try await setLine("全体")
    let (name, handler) = ("460000:MD1", province.handler)
    let due = CalendarDate(daysSince1970: handler.today.daysSince1970 + 9)
    _ = try await check().issue(name, to: "bank", due: due, by: nil)
    let account = try await Accounts.asset(handler.account(of: .person(province.person)))
    _ = try await handler.open([account], for: "查询", by: nil)
    try await setLine("全体", most: 500_000)
    #expect(try await chain["review-1"].check(statement: name, by: nil).verdict == .differ)

    try await handler.answer("withdraw", name, .of("insurance"))
    let state = try await handler.ledger.existing(StatementState.self, Statements.asset(name))
    #expect(state.status == .withdrawn && state.head.readers.isEmpty)
  }

  private func check(as member: String = "insurance") throws -> AidCheck {
    try AidCheck(year: 2_025, thresholds: "460000:JZ", in: chain[member])
  }

  private func setLine(_ identity: String, most: Int64 = 200_000) async throws {
    let (publisher, name) = (province.handler, "460000:JZ")
    let facts = PublicationFacts(.policy, title: "预警线", document: "", from: 20_250_101, until: 0)
    if try await publisher.ledger.record(Publications.asset(name)).record == nil {
      try await publisher.submit(publisher.publish(name, facts, documents: []))
    }
    var term = PublicationTerm()
    (term.fromDate, term.threshold.most) = (20_250_101, most)
    try await publisher.submit(
      publisher.naming(Bureau.staff("insurance"), in: publisher.set(term, for: identity, in: name)))
    try await province.nation.approveChanges(of: "JZ", in: "hainan")
  }

  /// Another person gets 95 % of 100,000 yuan.
  private func claimPaper() async throws {
    let bill = Bill(900, of: Visit(2).person, fen: 10_000_000)
    try await province.bureau.enter(.enrolment, "310", for: .person(bill.person))
    let papers = try PaperInvoice.all(in: bill.paperTable, today: province.handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    let name = try await province.bureau.submit(bill)
    try await province.bureau.assess(name) { $0.costs = .whole }
    try await province.approve(name)
  }
}
