internal import BuiltinContracts
package import ChainWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// Issues a month's report (收支统计单) and payment form (支付审批表) for each region and insurance.
/// Repeating it issues only those whose figures have changed.
package struct FundReports: Sendable {
  package struct Statement: Encodable, Sendable {
    package enum Outcome: String, Encodable, CaseIterable, Sendable {
      case issued = "ISSUED"
      case unchanged = "UNCHANGED"
      /// It would be issued.
      case rehearsed = "REHEARSED"
    }

    package let key: String
    package let sort: String
    package let recipient: String
    package let outcome: Outcome
    package let lines: [StatedFigures.Line]
  }

  /// One insurance's month. The regions, `unassigned` and `advanced` make the bank's sum.
  package struct Insurance: Encodable, Sendable {
    package let insurance: String
    package var statements: [Statement] = []
    /// The expenditure in the cities' reports.
    package var reportedFen: Int64 = 0
    /// The cities' money of other funds, such as medical aid. Only their forms have it.
    package var otherFundsFen: Int64 = 0
    /// The money that belongs to no city. The province's own statements have it.
    package var unassignedFen: Int64 = 0
    /// The money for visitors, less what their provinces paid back.
    package var advancedFen: Int64 = 0
    package var bankFen: Int64 = 0
  }

  static let months: ClosedRange<LedgerMonth> =
    LedgerMonth.january(of: 2_000)...LedgerMonth.december(of: 2_999)
  /// The days from today that a recipient has for its answer, unless `due` is set.
  private static let answerDays: Int = 10
  private static let colleagues: [String] = [
    AccountContract.handler, AccountContract.reviewer, FundContract.treasurer,
  ]

  /// Only this insurance.
  package var insurance: String?
  /// Only the statements that are named under this code.
  package var region: String?
  /// The recipient; by default the organisation that has the region's claims.
  package var recipient: String?
  /// The last day for an answer.
  package var due: CalendarDate
  /// Calculates, and issues nothing.
  package var rehearses: Bool = false

  private let first: CalendarDate
  private let person: String?
  private let session: Session

  package init(_ first: CalendarDate, by person: String?, in session: Session) {
    self.first = first
    self.person = person
    self.session = session
    due = CalendarDate(daysSince1970: session.today.daysSince1970 + Self.answerDays)
  }

  private var period: LedgerMonth { LedgerMonth(first) }
  private var ledger: RemoteLedger { session.ledger }

  package func issue() async throws -> [Insurance] {
    guard Self.months.contains(period) else {
      throw Objection.usage("the month is \(period): give one from the years 2000 to 2999")
    }
    if let insurance, !Records.isNumber(insurance) {
      throw Objection.usage("the insurance is '\(insurance)': give its code, such as 310")
    }
    if let region, region.utf8.count != 6 || !ClaimMoney.regions(in: region).contains(region) {
      throw Objection.usage("the region is '\(region)': give a city's code, such as 460200")
    }
    try await session.requireKeeper()
    let upTo = try await LedgerCut(nowOn: ledger)
    var all: [Insurance] = []
    for insurance in try await insurances() {
      let month = try await FundMonth(
        CashFold(
          session: session, insurance: insurance, months: period...period, upTo: upTo,
          person: person))
      guard !month.regions.isEmpty else { continue }
      all.append(try await issue(month, of: insurance, upTo: upTo))
    }
    return all
  }

  /// The insurances to report: the two main ones, and that of each batch that anybody worked on
  /// since the month before.
  private func insurances() async throws -> [String] {
    if let insurance { return [insurance] }
    var names: Set<String> = []
    try await ledger.scan(
      [Funds.name], sinceMs: CalendarDate(daysSince1970: first.daysSince1970 - 32).endMs,
      progress: { _, _ in }, each: { names.insert($0.asset.key) })
    let batches = try await ledger.read(FundState.self, names.sorted().map(Funds.asset))
    return Set(batches.map(\.value.facts.insurance) + ["310", "390"]).sorted()
  }

  private func issue(_ month: FundMonth, of insurance: String, upTo: LedgerCut) async throws
    -> Insurance
  {
    var sums = Insurance(insurance: insurance)
    for (code, money) in month.regions.sorted(by: { $0.key < $1.key }) {
      let spentFen = money.lines(of: .fundReport).fen
      if code == code.province {
        sums.unassignedFen &+= spentFen &+ money.otherFundsFen
      } else {
        sums.reportedFen &+= spentFen
        sums.otherFundsFen &+= money.otherFundsFen
      }
      sums.advancedFen &+= money.advancedFen
      sums.bankFen &+= spentFen &+ money.otherFundsFen &+ money.advancedFen
      guard region ?? code == code else { continue }
      for sort in [StatementFacts.Sort.fundReport, .paymentForm] {
        var facts = StatementFacts()
        facts.sort = sort
        facts.period = period.number
        facts.insurance = insurance
        facts.lines = money.lines(of: sort)
        facts.dueMs = due.endMs
        let derivation = Derivation(
          kind: .fundMonth, upTo: upTo, inputs: month.inputs(of: sort, in: code))
        if let statement = try await issue(facts, in: code, from: derivation) {
          sums.statements.append(statement)
        }
      }
      guard money.lateFen != 0 else { continue }
      session.notify(
        "note: the report of \(code) for \(insurance) is final: \(Fen(rawValue: money.lateFen)) "
          + "yuan came later, and count in the next month that has no final report")
    }
    return sums
  }

  /// A statement that is not final gives way to the next. A final form gets a next one beside it.
  private func issue(
    _ calculated: StatementFacts, in region: String, from derivation: Derivation<FundMonth.Inputs>
  ) async throws -> Statement? {
    var facts = calculated
    let series = try await StatementSeries(
      facts.sort, of: region, period, facts.insurance, on: ledger)
    let finalReport = facts.sort == .fundReport ? series.firstFinal : nil
    let known = finalReport ?? series.inForce.last
    guard known != nil || !facts.lines.isEmpty else { return nil }
    facts.recipient = try await recipient(of: series.next, known: known?.value)
    if let (name, state) = known {
      let keepsRecipient = state.isFinal || state.facts.recipient == facts.recipient
      let isSame = state.facts.lines == facts.lines && keepsRecipient
      if finalReport != nil || facts.lines.isEmpty || isSame {
        try await share(name, with: state.facts.recipient, derivation)
        return Statement(name, state.facts, .unchanged)
      }
    }
    if facts.sort == .fundReport, series.hasAnnulled { try await checkIsLast(facts, in: region) }
    var plan = try await session.issue(series.next, facts, from: derivation, by: person ?? "")
    if let (name, state) = known, !state.isFinal {
      let decision = Decision(reason: "replaced by \(series.next)", by: person)
      plan = session.step("withdraw", with: Statements.asset(name), state.head, decision) + plan
    }
    guard !rehearses else {
      if let refused = try await session.rehearse(plan) { throw LedgerClientFault(refused) }
      return Statement(series.next, facts, .rehearsed)
    }
    try await session.submit(plan)
    try await share(series.next, with: facts.recipient, derivation)
    return Statement(series.next, facts, .issued)
  }

  private func recipient(of name: String, known: StatementState?) async throws -> String {
    if let named = recipient ?? known?.facts.recipient { return named }
    let register = try await ledger.standing().registers.register(Claims.name, for: name)
    if let register, register.chain.isEmpty { return register.organisation }
    return try await session.member().organisation
  }

  /// Lets the recipient read a statement, and the earlier reports that it needs to check it.
  private func share(
    _ name: String, with recipient: String, _ derivation: Derivation<FundMonth.Inputs>
  ) async throws {
    guard !rehearses else { return }
    try await session.share(
      statements: [name] + derivation.inputs.reports, with: recipient, and: Self.colleagues)
  }

  /// The next month's report has the late events of an annulled one, which a new one would repeat.
  private func checkIsLast(_ facts: StatementFacts, in region: String) async throws {
    let next = try await StatementSeries(
      .fundReport, of: region, period.next, facts.insurance, on: ledger)
    guard let name = next.inForce.first?.name else { return }
    throw Objection("\(name) may rest on an annulled report: withdraw or annul it first")
  }
}

extension FundReports.Statement {
  fileprivate init(_ name: String, _ facts: StatementFacts, _ outcome: Outcome) {
    let figures = StatedFigures(name, facts)
    self.init(
      key: name, sort: figures.sort, recipient: facts.recipient, outcome: outcome,
      lines: figures.lines)
  }
}
