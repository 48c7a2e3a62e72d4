import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Sanya's insured cost 60,000 pooled, 20,000 大病, 1,000 个账 and 12,000 救助, and a visitor 7,000.
@Suite(.judged) struct FundReportTests {
  static let (report, form) = ("460200:SZ-202510-310-1", "460200:ZF-202510-310-1")

  let province: Province
  var bureau: Bureau { province.bureau }
  var chain: MemoryChain { bureau.chain }

  init() async throws {
    province = try await Province()
    try await province.bill(10_000_000) {
      ($0.person, $0.home, $0.accountFen) = (Visit(2).person, "460203", 100_000)
      $0.funds = ["310100": 6_000_000, "330100": 2_000_000, "610100": 1_200_000]
    }
    try await province.bill(1_000_000) {
      ($0.person, $0.home, $0.funds) = (Visit(3).person, "110100", ["310100": 700_000])
    }
    _ = try await bureau.month(as: "insurance").claim(in: "460000", .of("insurance"))
    try await bureau.approveMonth()
  }

  @Test("A month's reports and forms make the bank's sum")
  func month() async throws {
    try await pay()
    let october = try await issue(10)
    #expect(
      lines(october) == [
        Self.report: ["expenditure.month": 8_100_000],
        Self.form: [
          "total.pooled": 6_000_000, "total.serious": 2_000_000, "total.account": 100_000,
          "total.aid": 1_200_000, "paid.pooled": 6_000_000, "paid.serious": 2_000_000,
          "paid.account": 100_000, "paid.aid": 1_200_000,
        ],
        "460000:ZF-202510-310-1": ["total.advanced": 700_000, "paid.advanced": 700_000],
      ])
    #expect(
      [october.reportedFen, october.otherFundsFen, october.unassignedFen, october.advancedFen]
        == [8_100_000, 1_200_000, 0, 700_000])
    #expect(october.bankFen == province.paidFen)
    #expect(try await issue(10).statements.allSatisfy { $0.outcome == .unchanged })
  }

  @Test("A bounce after the final report counts in the next month, once, and makes a next form")
  func lateBounce() async throws {
    try await pay()
    try await issue(10)
    for name in [Self.report, Self.form] { try await take("confirm", name) }
    try await bureau.bouncePayment(of: claim(of: .serious))

    let october = try await issue(10)
    #expect(lines(october)[Self.report] == ["expenditure.month": 8_100_000])
    #expect(lines(october)["460200:ZF-202510-310-2"]?["bounced.serious"] == 2_000_000)
    #expect(october.bankFen == 10_000_000)
    let november = "460200:SZ-202511-310-1"
    #expect(try await lines(issue(11)) == [november: ["expenditure.month.returned": -2_000_000]])
    for name in [Self.report, Self.form, november] { #expect(try await verdict(name) == .agree) }
    try await take("confirm", november)
    #expect(try await lines(issue(12)) == ["460200:SZ-202512-310-1": ["expenditure": 0]])
    #expect(
      try await cashGap() == [
        "expenditure.month": 8_100_000, "expenditure.month.returned": -2_000_000,
      ])
  }

  @Test("A bounce that two open reports have missed is in the first that follows them")
  func missedBounce() async throws {
    let pooled = try claim(of: .pooled)
    try await pay(approved().filter { $0 != pooled }, on: 20_251_009)
    try await pay([pooled], on: 20_251_109)
    try await issue(10)
    try await bureau.bouncePayment(of: claim(of: .serious))
    #expect(try await issue(11).reportedFen == 6_000_000)
    for name in [Self.report, "460200:SZ-202511-310-1"] { try await take("confirm", name) }
    #expect(try await issue(12).reportedFen == -2_000_000)
    try await take("confirm", "460200:SZ-202512-310-1")
    #expect(try await issue(1, of: 2_026).reportedFen == 0)
  }

  @Test(
    "A bounce counts in the month of the bank's date, else it replaces an open report",
    arguments: [true, false])
  func openReport(isDated: Bool) async throws {
    try await pay(on: 20_250_920)
    try await issue(9)
    let name = try #require(try bureau.claim(claim(of: .serious))?.payment)
    let batch = try #require(
      try chain.value(FundPaymentState.self, Payments.asset(name))?.facts.batch)
    let (bank, today) = (chain["bank"], chain["bank"].today)
    try await bank.submit(
      bank.correct((name, .bounced, "E-1", ""), in: batch, on: isDated ? today : nil, .of("bank")))
    #expect(try await issue(9).reportedFen == (isDated ? 8_100_000 : 6_100_000))
    let first = try chain.value(StatementState.self, Statements.asset("460200:SZ-202509-310-1"))
    #expect(first?.status == (isDated ? .issued : .withdrawn))
    if isDated { #expect(try await issue(today.month, of: today.year).reportedFen == -2_000_000) }
  }

  @Test("A report with other figures is neither confirmed nor upheld")
  func wrongFigures() async throws {
    try await pay()
    var facts = StatementFacts()
    (facts.sort, facts.recipient, facts.period, facts.insurance) = (
      .fundReport, "bureau", 202_510, "310"
    )
    facts.dueMs = province.handler.clock.nowMs() + 5 * 86_400_000
    facts.lines = [StatementLine("expenditure.month", fen: 100, count: 3)]
    let derivation = Derivation(
      kind: .fundMonth, upTo: try await LedgerCut(nowOn: province.handler.ledger),
      inputs: FundMonth.Inputs(since: 202_510, reports: []))
    try await province.handler.submit(
      province.handler.issue(Self.report, facts, from: derivation, by: Bureau.staff("insurance")))
    #expect(await cause { try await take("confirm", Self.report) } == "record.not_reader")
    try await province.handler.share(statements: [Self.report], with: "bureau", and: [])
    #expect(await cause { try await take("confirm", Self.report) } == "statement.other_figures")
    try await bureau.step("dispute", Statements.asset(Self.report), as: "review-2")
    #expect(await cause { try await take("uphold", Self.report) } == "statement.other_figures")
    #expect(
      try await lines(issue(10))["460200:SZ-202510-310-2"] == ["expenditure.month": 8_100_000])
  }

  @Test("Typed figures neither replace a derived report, nor take its name, nor count beside it")
  func typedFigures() async throws {
    try await pay()
    try await issue(10)
    let handler = province.handler
    var facts = try #require(try chain.value(StatementState.self, Statements.asset(Self.report)))
      .facts
    facts.lines = [StatementLine("expenditure.month", fen: 100)]
    func type(_ name: String) async throws {
      try await handler.submit(handler.issue([(name, facts)], updates: true, by: ""))
    }
    #expect(await failure { try await type(Self.report) }.contains("is derived"))
    try await type("460200:SZ-202510-310-2")
    #expect(
      await cause { try await take("confirm", "460200:SZ-202510-310-2") }
        == "statement.other_figures")

    try await type("460200:SZ1")
    for name in [Self.report, "460200:SZ1"] { try await take("confirm", name) }
    let gap = try Gap(
      year: 2_025, insurance: "310", basis: .reported, reports: [Self.report, "460200:SZ1"])
    let due = CalendarDate(daysSince1970: handler.today.daysSince1970 + 9)
    let refusal = await failure {
      _ = try await gap.issue(
        "460200:QK", to: "bank", due: due, updates: false, rehearses: true, by: "", in: handler)
    }
    #expect(refusal.contains("leave one out"))
  }

  @Test("Its issuer does not confirm it, and a recipient who cannot calculate it is told so")
  func confirming() async throws {
    try await pay()
    try await issue(10)
    for (member, person) in [("insurance", "review-1"), ("review-1", "insurance")] {
      #expect(
        await cause { try await take("confirm", Self.report, as: member, by: person) }
          == "statement.same_person")
    }
    try await issue(10) { $0.recipient = "bank" }
    let warnings = try await take("confirm", "460200:ZF-202510-310-2", as: "bank")
    #expect(warnings == ["statement.not_calculated"])
  }

  @Test(
    "A batch's review compares a city's year with the city's budget", arguments: [0, -1] as [Int64])
  func budget(margin: Int64) async throws {
    try await pay()
    try await province.bill(50_000) {
      ($0.person, $0.home, $0.day, $0.funds) = (
        Visit(2).person, "460204", 20_251_002, ["310100": 30_000]
      )
    }
    _ = try await bureau.month(10, as: "insurance").claim(in: "460000", .of("insurance"))
    try await bureau.approveMonth(10)
    let treasurer = chain["treasurer"]
    try await treasurer.submit(
      treasurer.setBudget(
        "460200:2025-310-month", totalFen: 6_030_000 + margin, quarterFen: [], marks: (0, 0),
        .of("treasurer")))
    let batch = try await pick(approved(), on: 20_251_109)
    let plan = try await chain["review-1"].review(batch: batch, step: "review", .of("review-1"))
    #expect(
      plan.warnings.map(\.cause) == (margin < 0 ? ["fund.over_budget"] : []) + ["fund.distant_date"]
    )
    #expect("\(plan.warnings[0].text)".contains("460200 cost 60300.00") == (margin < 0))
  }

  private func approved() throws -> [String] {
    try chain.records(ClaimState.self, Claims.name).filter { $1.status == .approved }.map(\.name)
  }

  private func claim(of fund: RecordFund) throws -> String {
    try #require(try chain.records(ClaimState.self, Claims.name).first { $1.facts.fund == fund })
      .name
  }

  private func pick(_ claims: [String], on day: UInt32) async throws -> String {
    let name = "460000:B\(day)"
    try await chain["treasurer"].generate(
      batch: name, paying: claims,
      BatchTerms(
        bank: "bank", date: day, payer: Bureau.fundAccount, person: Bureau.staff("treasurer")))
    try await province.nation.settle()
    return name
  }

  private func pay(_ claims: [String]? = nil, on day: UInt32 = 20_251_009) async throws {
    let name = try await pick(claims ?? approved(), on: day)
    while let batch = try chain.value(FundState.self, Funds.asset(name)),
      let step = bureau.nextStep(with: name, batch)
    {
      try await step()
      try await province.nation.settle()
    }
  }

  @discardableResult
  private func issue(
    _ month: Int, of year: Int = 2_025, _ change: (inout FundReports) -> Void = { _ in }
  ) async throws -> FundReports.Insurance {
    var reports = FundReports(
      try #require(CalendarDate(year: year, month: month, day: 1)), by: Bureau.staff("insurance"),
      in: province.handler)
    change(&reports)
    let all = try await reports.issue()
    try #require(all.map(\.insurance) == ["310"])
    return all[0]
  }

  private func lines(_ month: FundReports.Insurance) -> [String: [String: Int64]] {
    Dictionary(
      uniqueKeysWithValues: month.statements.map {
        ($0.key, Dictionary(uniqueKeysWithValues: $0.lines.map { ($0.item, $0.fen) }))
      })
  }

  @discardableResult
  private func take(
    _ step: String, _ name: String, as member: String = "review-1", by person: String? = nil
  )
    async throws -> [String]
  {
    try await chain[member].answer(step, name, .of(person ?? member))
  }

  private func verdict(_ name: String) async throws -> StatementCheck.Verdict {
    try await chain["review-2"].check(statement: name, by: nil).verdict
  }

  /// Sanya's expenditure, beside a typed collection of the province.
  private func cashGap() async throws -> [String: Int64] {
    var (session, facts) = (province.handler, StatementFacts())
    let notes = Shared<[String]>([])
    session.notify = { note in notes.value.append("\(note)") }
    let due = CalendarDate(daysSince1970: session.today.daysSince1970 + 9)
    (facts.sort, facts.recipient, facts.period, facts.insurance) = (
      .collection, "bank", 202_512, "310"
    )
    (facts.dueMs, facts.lines) = (due.endMs, [StatementLine("premium", fen: 100)])
    try await session.submit(session.issue([("460000:ZJ", facts)], updates: false, by: ""))
    #expect(try await take("confirm", "460000:ZJ", as: "bank") == ["statement.typed"])
    var gap = try Gap(year: 2_025, insurance: "310", basis: .cash, reports: ["460000:ZJ"])
    gap.region = "4602"
    let figures = try await gap.issue(
      "460200:QK", to: "bank", due: due, updates: false, rehearses: true, by: "", in: session)
    #expect(notes.value.contains { $0.contains("460000:ZJ is named under another region") })
    return Dictionary(
      uniqueKeysWithValues: figures[0].lines.filter { $0.item.hasPrefix("expenditure") }
        .map { ($0.item, $0.fen) })
  }
}

extension Session {
  /// Confirms or upholds a statement as commands and routes do.
  /// - Returns: The causes of its warnings.
  @discardableResult
  func answer(_ step: String, _ name: String, _ decision: Decision) async throws -> [String] {
    let record = try await ledger.existingRecord(Statements.asset(name)).record
    let plan = try #require(try await Statements.plan(step, with: name, record, decision, in: self))
    try await submit(plan)
    return plan.warnings.map(\.cause)
  }
}

private func cause(of work: () async throws -> Void) async -> String? {
  do { try await work() } catch { return (error as? Objection)?.cause ?? "\(error)" }
  return nil
}
