internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
package import Wording

// The claims that come from case tables go through a month's steps in rows of their own (PT6).
// `InstitutionYear.adjustment(of:)` has their formula.

/// The part of a row that an adjustment or a clearing has in the place of a month's sums.
struct CalculatedRow: Sendable {
  let record: CaseRecord
  /// `nil` if none is due, or the step calculates nothing.
  var due: DueClaim?
  var isStale: Bool = false
  /// The year's newest statement.
  var statement: String?
  var notes: [Words] = []
  /// The months whose late settlements a clearing pays.
  var months: [InstitutionMonth] = []
}

extension MonthRow {
  init(_ record: CaseRecord, of month: ClaimFacts) {
    let empty = InstitutionMonth(naming: month)
    self = MonthRow(empty).of(empty, isFurther: true)
    calculated = CalculatedRow(record: record)
  }

  init(_ record: CaseRecord, of month: ClaimFacts, in year: InstitutionYear) {
    self.init(record, of: month)
    institutionName = year.institutionName
    claims = year.claims.filter { $1.facts.rowKey == key }
  }

  /// The facts that its claims have in common. An adjustment's key says PREPAYMENT even if its
  /// claim is a RECOVERY.
  var key: ClaimFacts {
    var facts = month.facts
    if let calculated { facts.business = calculated.record == .clearing ? .clearing : .prepayment }
    return facts
  }

  /// `ADJUSTMENT` or `CLEARING`; `nil` for a month's own row.
  package var sort: String? { calculated.map { "\($0.record)".uppercased() } }
  package var notes: [Words] { calculated?.notes ?? [] }
}

extension ClaimFacts {
  /// The key of the row that shows the claim; `nil` if no month has one.
  var rowKey: ClaimFacts? {
    var key = month(of: fund)
    guard !isMonthly else { return key }
    guard isAdjustment || business == .clearing && basisRecord == .clearing else { return nil }
    key.business = isAdjustment ? .prepayment : .clearing
    return key
  }
}

extension WholeMonth {
  /// Whether the steps take this institution and insurance.
  func isWanted(_ party: YearParty) -> Bool {
    (institutions.isEmpty || institutions.contains(party.institution))
      && (insurance == nil || insurance == party.insurance)
  }

  /// The rows of the month's adjustments, or of the year's clearings, as the ledger has them.
  func calculatedRows(among names: [String]) async throws -> [MonthRow] {
    let record: CaseRecord = isYear ? .clearing : .adjustment
    let calculatedNames = names.filter {
      CaseRecord(naming: $0) == record && (isYear || $0.contains("-\(period)-"))
    }
    guard !calculatedNames.isEmpty else { return [] }
    let agency = try await session.member().organisation
    let standing = try await ledger.standing()
    let claims = try await ledger.read(ClaimState.self, calculatedNames.map(Claims.asset)).filter {
      _, claim in
      let facts = claim.facts
      return !claim.head.hasOrigin && facts.period == period && isWanted(facts.party)
        && isWanted(facts.fund) && !facts.isMonthly && facts.rowKey != nil
        && facts.debtor.isOf(agency, standing.registers) == true
    }
    return Dictionary(grouping: claims) { $1.facts.month(of: $1.facts.fund) }.map { month, claims in
      var row = MonthRow(record, of: month)
      row.claims = claims
      return row
    }.sorted { left, right in
      guard left.month.facts.party == right.month.facts.party else {
        return left.month.facts.party < right.month.facts.party
      }
      return left.month.facts.fund.rawValue < right.month.facts.fund.rawValue
    }
  }

  /// The agency's institutions that have case tables of the year. Their owner shares them with
  /// staff who are new.
  func partiesWithTables(of agency: String) async throws -> [YearParty] {
    let registers = try await ledger.standing().registers
    let tables = try await caseTables().filter {
      $1.facts.party.month.debtor.isOf(agency, registers) == true
    }
    try await ledger.share(tables: tables, by: session.identity)
    return Set(tables.map(\.value.facts.party)).sorted()
  }

  /// The year's case tables, whichever agency issued them.
  func caseTables() async throws -> Named<StatementState> {
    var names: Set<String> = []
    let years = year...max(year, min(year + UInt32(RemoteLedger.yearsLate), session.thisYear))
    let lists = Statements.list(of: "recipient").namespace
    try await scan(Set(years.map { "\(lists)/:\($0)" }), fromJanuary: true) { event in
      guard let name = RecordListed(stored: event.details)?.record else { return }
      if CaseRecord(naming: name)?.isTable == true, name.contains("-\(year)") { names.insert(name) }
    }
    return try await ledger.read(StatementState.self, names.sorted().map(Statements.asset))
      .filter { $1.isCaseTable && $1.facts.party.year == year && isWanted($1.facts.party) }
  }

  /// Makes the month's adjustment for each of these institutions and its funds.
  func adjust(_ parties: [YearParty], in region: String, of agency: String, _ decision: Decision)
    async throws -> [MonthRow]
  {
    guard !parties.isEmpty else { return [] }
    var books = try await CaseBooks(of: year, by: decision.person, in: session)
    books.period = period
    var allRows: [MonthRow] = []
    var remaining = parties[...]
    try await books.read(parties, allSettlements: false, progress: progress) { years in
      var rows = try await zip(remaining, audited(years, decision)).flatMap {
        adjustments(of: $0, $1)
      }
      remaining = remaining.dropFirst(years.count)
      try await claim(&rows, in: region, of: agency, decision)
      allRows += rows
    }
    return allRows
  }

  /// The years with the notes that their reviewers will get. It lets them read the compared papers.
  func audited(_ years: [CaseBooks.Year], _ decision: Decision) async throws -> [CaseBooks.Year] {
    try await session.each(of: years) { session, read in
      guard case .success(var year) = read else { return read }
      let audit = try await YearAudit(
        of: &year, isPaidByPoints: true, by: decision.person, in: session)
      try await session.ledger.letReviewersRead(audit.papers, by: session.identity)
      year.notes += audit.all
      return .success(year)
    }
  }

  /// A row for each fund that has an adjustment to make or to show.
  private func adjustments(of party: YearParty, _ read: CaseBooks.Year) -> [MonthRow] {
    guard case .success(let year) = read else {
      var row = MonthRow(.adjustment, of: party.month.month(of: .pooled, in: period))
      if case .failure(let objection) = read { row.refusal = objection.reason }
      return [row]
    }
    return year.adjustedFunds.filter { isWanted($0) }.compactMap { fund in
      var row = MonthRow(.adjustment, of: party.month.month(of: fund, in: period), in: year)
      let due = DueClaim(adjusting: fund, in: period, year, on: ledger)
      let earlier = year.claims.first { _, claim in
        claim.isOpen && claim.facts.isAdjustment && claim.facts.fund == fund
          && claim.facts.period != period
      }
      if let stop = year.stop {
        row.refusal = stop
      } else if let earlier, due != nil {
        row.refusal = "the adjustment \(earlier.name) is not decided: approve or refuse it first"
      } else {
        row.calculated?.due = due
      }
      if fund == .pooled { row.calculated?.notes = year.notes }
      let isShown = due != nil || row.refusal != nil || !row.claims.isEmpty || !row.notes.isEmpty
      return isShown ? row : nil
    }
  }

  /// Submits, accepts and assesses the claim that each row is due.
  func claim(_ rows: inout [MonthRow], in region: String, of agency: String, _ decision: Decision)
    async throws
  {
    for index in rows.indices where rows[index].refusal == nil {
      let due = rows[index].calculated?.due
      let open = rows[index].open?.value
      rows[index].calculated?.isStale =
        open.map { due?.fits($0) != true && $0.status != .submitted } ?? false
    }
    try await answerTwins(in: &rows, decision)
    try await submit(&rows) { try draft(calculated: $0, in: region, of: agency) }
    try await submit(&rows) { row in
      guard let (name, claim) = row.open, claim.status == .submitted, row.calculated?.due != nil
      else { return nil }
      return (name, session.step("accept", with: Claims.asset(name), claim.head, decision))
    }
    try await submit(&rows) { row in
      guard let (name, claim) = row.open, claim.status == .accepted else { return nil }
      let plan = ClaimMethods.assess {
        decision.fill(&$0, name, claim.head)
        $0.assessment.grantedFen = claim.facts.askedFen
        $0.regions = row.calculated?.due?.regions ?? []
        $0.reason = row.reason ?? $0.reason
      }
      return (name, plan)
    }
  }

  /// The call that submits a row's calculated claim, or gives a returned one the new figures.
  private func draft(calculated row: MonthRow, in region: String, of agency: String) throws
    -> (claim: String, plan: Plan)?
  {
    guard let calculated = row.calculated else { return nil }
    guard !calculated.isStale else {
      throw Objection(
        "the records give another amount now: a reviewer runs 'month return \(shownPeriod)', and "
          + "a handler then claims again")
    }
    guard let due = calculated.due else {
      // A returned clearing waits for its next statement.
      guard let (name, _) = row.open, calculated.statement == nil else { return nil }
      throw Objection("nothing is left to claim: run 'claim withdraw \(name)'")
    }
    if let open = row.open, due.fits(open.value) { return nil }
    let name =
      row.open?.name
      ?? calculated.record.name(
        for: due.facts.month(of: due.facts.fund, in: shownPeriod), in: region,
        beside: Set(row.claims.map(\.name)), on: ledger)
    let plan = (row.open == nil ? ClaimMethods.submit : ClaimMethods.update) {
      $0.draft.name = name
      $0.draft.version = row.open?.value.head.version ?? 0
      $0.facts = due.facts
      $0.facts.agency = agency
      $0.facts.date = row.open?.value.facts.date ?? session.today.number
    }
    return (name, plan)
  }

  /// Marks the open claims that the records no longer give.
  func markStale(_ rows: inout [MonthRow], by person: String?) async throws {
    let open = rows.filter { $0.calculated != nil }.compactMap(\.open).filter {
      $1.status != .submitted
    }
    let checks = try await DueCheck.all(of: open, isLast: false, by: person, in: session)
    for index in rows.indices {
      guard let check = rows[index].open.flatMap({ checks[$0.name] }) else { continue }
      rows[index].calculated?.isStale = check.isStale
    }
  }

  /// A handler who did not make an adjustment confirms its basis (CL12). A refusal leaves it to
  /// the next step's member, and `month pay` names a claim that still lacks it.
  func confirmBases(of claims: Named<ClaimState>, _ decision: Decision) async throws {
    let names = claims.filter { _, claim in
      claim.facts.isAdjustment && claim.facts.restsOnName && claim.basisConfirmedBy.isEmpty
        && !claim.workers.contains { $0.member == session.identity.member && !$0.reviews }
    }.map(\.name)
    guard !names.isEmpty, try await session.member().roles.contains(AccountContract.handler) else {
      return
    }
    // The gate calculates an adjustment again, so nobody takes its amount on trust.
    var decision = decision
    decision.isChecked = true
    _ = try await session.confirmBasis(ofClaims: names, decision)
  }
}

extension [MonthRow] {
  /// Gives each adjustment its month's name, and has the two wait for each other's payment.
  var joiningAdjustments: [MonthRow] {
    var rows = self
    for index in indices { rows[index].partnerWait = nil }
    let monthIndices = WholeMonth.rowIndices(of: rows)
    for index in indices where self[index].calculated?.record == .adjustment {
      guard let month = monthIndices[self[index].month.facts] else { continue }
      rows[index].institutionName = rows[month].institutionName
      // Both are read first, because a row's `wait` includes its `partnerWait`.
      let adjustmentWait = rows[index].wait
      let monthWait = rows[month].wait
      rows[month].partnerWait = adjustmentWait
      rows[index].partnerWait = monthWait
    }
    return rows
  }
}

extension MonthRow {
  /// Why the payment that it shares with another row is not ready.
  fileprivate var wait: Words? {
    obstacleToPayment
      ?? open.map { "\($0.name) goes into the same payment: approve or refuse it first" }
  }
}
