internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// A year takes a month's steps, with one clearing (年度清算) in each row. A first run issues the
// statement of the year's due; once that is agreed, a second run claims what is left of it (PT7).

/// The period of a month's steps.
package struct MonthOrYear: Sendable {
  /// The first day of the month, or of the year's December.
  let first: CalendarDate
  package let isYear: Bool

  /// - Parameter text: yyyymm or yyyy.
  package init?(_ text: String) {
    isYear = text.utf8.count == 4
    guard isYear || text.utf8.count == 6,
      let first = CalendarDate(written: text + (isYear ? "1201" : "01"))
    else { return nil }
    self.first = first
  }

  /// The period as yyyy or yyyymm.
  package var number: UInt32 { isYear ? LedgerMonth(first).year : LedgerMonth(first).number }
}

extension WholeMonth {
  package init(_ period: MonthOrYear, in session: Session) {
    self.init(period.first, in: session)
    isYear = period.isYear
  }

  /// The year, or the month as yyyymm.
  var shownPeriod: UInt32 { isYear ? year : period }

  /// The names of the year's claims, by institution and insurance.
  func claimsOfYear() async throws -> [YearParty: [String]] {
    try await session.requireKeeper()
    var names: [YearParty: [String]] = [:]
    try await scan(["\(Claims.list(of: "institution").namespace)/:\(year)"], fromJanuary: true) {
      event in
      let parts = event.asset.key.split(separator: ":").map(String.init)
      guard parts.count == 3, parts[2] == "\(year)",
        case let party = YearParty(institution: parts[0], insurance: parts[1], year: year),
        isWanted(party), let name = RecordListed(stored: event.details)?.record
      else { return }
      names[party, default: []].append(name)
    }
    return names
  }

  /// Issues each institution's statement of the year, and makes the clearing of a final one.
  func clearYear(in region: String, of agency: String, _ decision: Decision) async throws
    -> MonthReport
  {
    try await ledger.require(.benefits)
    guard isWanted(.pooled) else {
      throw Objection.usage("a year clears only the pooled fund: leave the fund out")
    }
    if session.thisYear <= year {
      session.notify(
        "warning: \(year) is not over, and no month pays its own insured once it is cleared")
    }
    let dueMs = try session.answerTime(by: due)
    var books = try await CaseBooks(of: year, by: decision.person, in: session)
    let parties = try await partiesToClear(of: agency, under: books.plans)
    _ = try await session.updateDebts(of: parties.map(\.month.debtor))
    var steps: [(row: MonthRow, plans: [Plan])] = []
    var remaining = parties[...]
    try await books.read(parties, allSettlements: true, progress: progress) { years in
      steps += try await zip(remaining, audited(years, decision)).compactMap {
        clearing(of: $0, $1, in: region, dueMs: dueMs, decision)
      }
      remaining = remaining.dropFirst(years.count)
    }
    // No step is taken before all institutions are read, because together they give the value.
    let first = steps.map(\.row).filter {
      $0.refusal == nil && !$0.claims.contains(where: \.value.isGranted)
    }
    let values = try await ValueVerdicts(clearing: first.map(\.month.facts.party), in: &books)
    var allRows: [MonthRow] = []
    for part in steps.chunks(of: Plan.claimsAtOnce) {
      var rows = part.map(\.row)
      var calls: [(index: Int, plan: Plan)] = []
      for (index, step) in part.enumerated() {
        guard let stale = values.stale[step.row.month.facts.party] else {
          calls += step.plans.map { (index, $0) }
          continue
        }
        rows[index].refusal = stale
        rows[index].calculated = CalculatedRow(record: .clearing)
      }
      try await issue(calls, for: &rows)
      try await claim(&rows, in: region, of: agency, decision)
      allRows += rows
    }
    return MonthReport(year, allRows)
  }

  /// The named institutions, or else those with a plan, a case table, an advance or a deposit.
  private func partiesToClear(of agency: String, under plans: PublishedPlans) async throws
    -> [YearParty]
  {
    let registers = try await ledger.standing().registers
    var parties = Set(try await partiesWithTables(of: agency))
    let claimed = try await claimsOfYear().filter {
      $0.key.month.debtor.isOf(agency, registers) == true
    }
    for part in Array(claimed).chunks(of: Plan.claimsAtOnce) {
      let claims = try await ledger.read(ClaimState.self, part.flatMap(\.value).map(Claims.asset))
      let toClear = claims.map(\.value).filter(\.callsForClearing)
      parties.formUnion(toClear.map(\.facts.party).filter { claimed[$0] != nil })
    }
    parties.formUnion(
      claimed.keys.filter {
        !institutions.isEmpty || !plans.listing($0.institution, $0.insurance).isEmpty
      })
    if let missing = institutions.subtracting(parties.map(\.institution)).min() {
      throw Objection("\(agency) has no claim of '\(missing)' in \(year): check the code")
    }
    return parties.sorted()
  }

  /// Finds an institution's next step. An agreed statement with today's lines gets its claim, and
  /// a pending one is awaited. Otherwise a new statement replaces those that are pending.
  /// - Returns: The row, and the calls for its next statement; `nil` if it needs no clearing.
  private func clearing(
    of party: YearParty, _ read: CaseBooks.Year, in region: String, dueMs: UInt64,
    _ decision: Decision
  ) -> (row: MonthRow, plans: [Plan])? {
    guard case .success(let year) = read else {
      var row = MonthRow(.clearing, of: party.month)
      if case .failure(let objection) = read { row.refusal = objection.reason }
      return (row, [])
    }
    var row = MonthRow(.clearing, of: party.month, in: year)
    row.calculated?.notes = year.notes + year.openAdjustments
    row.calculated?.months = year.months.filter(\.awaitsClearing)
    row.refusal = year.clearingStop
    guard row.refusal == nil else { return (row, []) }
    let isOwed = year.months.contains { $0.unclaimedFen < 0 }
    let isFirst = !year.isCleared && (year.isUnderPlan || !institutions.isEmpty)
    // A calculated clearing may have charged other cities than their insured's dues.
    let isCalculated = year.months.first?.clearing.flatMap(CaseRecord.init(naming:)) == .clearing
    let hasMoved = isCalculated && !year.clearingRegions.isEmpty
    guard isFirst || isOwed || hasMoved || year.clearingFen != 0 else {
      return row.claims.isEmpty && row.notes.isEmpty ? nil : (row, [])
    }
    let issued = year.statements.filter { $1.isOfYear(named: $0) && $1.status != .withdrawn }
    let lines = year.lines
    if let (name, newest) = issued.last, newest.facts.lines == lines,
      newest.isAgreed || newest.isPending
    {
      row.calculated?.statement = name
      if newest.isAgreed {
        row.calculated?.due = DueClaim(clearing: year, by: name)
      } else {
        row.calculated?.notes.append(Self.wait(for: name, lines))
      }
      return (row, [])
    }
    var call = StatementIssue()
    call.draft.name = CaseRecord.clearing.name(
      for: party.month.month(of: .pooled, in: party.year), in: region,
      beside: Set(year.statements.map(\.name)), on: ledger)
    call.draft.operator = decision.person ?? ""
    call.facts.sort = .grouping
    call.facts.lines = lines
    call.facts.dueMs = dueMs
    call.facts.recipient = party.institution
    call.facts.insurance = party.insurance
    call.facts.date = session.today.number
    call.facts.period = period
    row.calculated?.statement = call.draft.name
    row.calculated?.notes.append(Self.wait(for: call.draft.name, lines))
    let withdrawals = issued.filter(\.value.isPending).map {
      session.step("withdraw", with: Statements.asset($0), $1.head, decision)
    }
    return (row, [Plan(Statements.name, "issue", call)] + withdrawals)
  }

  private static func wait(for statement: String, _ lines: [StatementLine]) -> Words {
    "\(statement) states \(Fen(rawValue: lines.fen)) yuan for the year: once it is confirmed or "
      + "upheld, claim the year again"
  }

  private func issue(_ calls: [(index: Int, plan: Plan)], for rows: inout [MonthRow]) async throws {
    guard !calls.isEmpty else { return }
    let receipts = try await ledger.submit(calls.flatMap(\.plan.calls), by: session.identity)
    for (call, outcome) in zip(calls, receipts.map(ReceiptOutcome.init)) where !outcome.done {
      rows[call.index].refusal = outcome.sentence
      rows[call.index].calculated?.notes.removeAll()
    }
  }
}

extension ClaimState {
  /// Whether its year's money may differ from its settlements.
  fileprivate var callsForClearing: Bool {
    guard isGranted, facts.fund == .pooled else { return false }
    return switch facts.business {
    case .prepayment, .clearing: true
    case .month: coveredFen != facts.askedFen
    default: false
    }
  }
}

extension InstitutionYear {
  /// A clearing has only pooled money, so the other funds' adjustments stay with the months.
  fileprivate var openAdjustments: [Words] {
    adjustedFunds.filter { $0 != .pooled && adjustment(of: $0).total > 0 }.map {
      "the fund \($0.label) has deductions to adjust: run 'month claim \(party.month.period)'"
    }
  }
}
