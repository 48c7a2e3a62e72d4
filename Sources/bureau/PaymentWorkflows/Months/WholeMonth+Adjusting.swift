internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
package import Wording

// PT6. The claims that come from case tables go through a month's steps in rows of their own.

/// The part of a row that an adjustment or a clearing has in the place of a month's sums.
struct CalculatedRow: Sendable {
  let record: CaseRecord
  /// `nil` if none is due, or the step calculates nothing.
  var due: DueClaim?
  var isStale: Bool = false
  /// The year's newest statement.
  var statement: String?
  var notes: [Words] = []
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

  /// The facts that its claims have in common.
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
  var year: UInt32 { period / 100 }

  func isWanted(_ party: YearParty) -> Bool {
    (institutions.isEmpty || institutions.contains(party.institution))
      && insurance ?? party.insurance == party.insurance
  }

  /// The rows of the month's adjustments, or of the year's clearings, as the ledger has them.
  func calculatedRows(among names: [String]) async throws -> [MonthRow] {
    let record: CaseRecord = isYear ? .clearing : .adjustment
    let own = names.filter {
      CaseRecord(naming: $0) == record && (isYear || $0.contains("-\(period)-"))
    }
    guard !own.isEmpty else { return [] }
    let (agency, standing) = try await (session.member().organisation, ledger.standing())
    let claims = try await ledger.read(ClaimState.self, own.map(Claims.asset)).filter { _, claim in
      let facts = claim.facts
      return !claim.head.hasOrigin && facts.period == period && isWanted(facts.party)
        && fund ?? facts.fund == facts.fund && !facts.isMonthly && facts.rowKey != nil
        && facts.debtor.isOf(agency, standing.registers) == true
    }
    return Dictionary(grouping: claims) { $1.facts.month(of: $1.facts.fund) }.map { month, claims in
      var row = MonthRow(record, of: month)
      row.claims = claims
      return row
    }.sorted {
      ($0.month.facts.party, $0.month.facts.fund.rawValue) < (
        $1.month.facts.party, $1.month.facts.fund.rawValue
      )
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
    guard try await ledger.standing().settings.has(.benefits) else { return [] }
    var names: Set<String> = []
    let years = year...max(year, min(year + 10, session.today.number / 10_000))
    let lists = Statements.list(of: "recipient").namespace
    try await scan(Set(years.map { "\(lists)/:\($0)" }), fromMonth: 1) { event in
      guard let name = RecordListed(stored: event.details)?.record else { return }
      if CaseRecord(naming: name)?.isTable == true, name.contains("-\(year)") { names.insert(name) }
    }
    return try await ledger.read(StatementState.self, names.sorted().map(Statements.asset))
      .filter { $1.isCaseTable && $1.facts.party.year == year && isWanted($1.facts.party) }
  }

  /// Makes the month's adjustment for each of these institutions and its funds.
  func adjust(_ parties: [YearParty], in place: String, of agency: String, _ decision: Decision)
    async throws -> [MonthRow]
  {
    guard !parties.isEmpty else { return [] }
    var books = try await CaseBooks(of: year, by: decision.person, in: session)
    books.period = period
    var all: [MonthRow] = []
    var rest = parties[...]
    try await books.read(parties, whole: false, progress: progress) { years in
      var rows = zip(rest, years).flatMap { adjustments(of: $0, $1) }
      rest = rest.dropFirst(years.count)
      try await claim(&rows, in: place, of: agency, decision)
      all += rows
    }
    return all
  }

  private func adjustments(of party: YearParty, _ read: CaseBooks.Year) -> [MonthRow] {
    guard case .success(let year) = read else {
      var row = MonthRow(.adjustment, of: party.month.month(of: .pooled, in: period))
      if case .failure(let objection) = read { row.refusal = objection.reason }
      return [row]
    }
    return year.adjustedFunds.filter { fund ?? $0 == $0 }.compactMap { fund in
      var row = MonthRow(.adjustment, of: party.month.month(of: fund, in: period), in: year)
      let due = DueClaim(adjusting: fund, in: period, year, on: ledger)
      let earlier = year.claims.first {
        $1.isOpen && $1.facts.isAdjustment && $1.facts.fund == fund && $1.facts.period != period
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
  func claim(_ rows: inout [MonthRow], in place: String, of agency: String, _ decision: Decision)
    async throws
  {
    for index in rows.indices where rows[index].refusal == nil {
      let (due, open) = (rows[index].calculated?.due, rows[index].open?.value)
      rows[index].calculated?.isStale =
        open.map { due?.fits($0) != true && $0.status != .submitted } ?? false
    }
    try await submit(&rows) { try draft(calculated: $0, in: place, of: agency) }
    try await submit(&rows) { row in
      guard let (name, claim) = row.open, claim.status == .submitted, row.calculated?.due != nil
      else { return nil }
      return (name, session.step("accept", with: Claims.asset(name), claim.head, decision))
    }
    rows = try await session.each(of: rows) { session, row in
      var row = row
      row.regions = row.calculated?.due?.regions
      guard row.regions == nil, case (let name, var claim)? = row.open, claim.status == .accepted
      else { return row }
      claim.facts.assessment.grantedFen = claim.facts.askedFen
      row.regions = try await session.regions(of: claim, named: name)
      return row
    }
    try await submit(&rows) { row in
      guard let (name, claim) = row.open, claim.status == .accepted else { return nil }
      let plan = ClaimMethods.assess {
        decision.fill(&$0, name, claim.head)
        ($0.assessment.grantedFen, $0.regions) = (claim.facts.askedFen, row.regions ?? [])
      }
      return (name, plan)
    }
  }

  private func draft(calculated row: MonthRow, in place: String, of agency: String) throws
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
        for: due.facts.month(of: due.facts.fund, in: shownPeriod), in: place,
        beside: Set(row.claims.map(\.name)), on: ledger)
    let plan = (row.open == nil ? ClaimMethods.submit : ClaimMethods.update) {
      ($0.draft.name, $0.draft.version) = (name, row.open?.value.head.version ?? 0)
      $0.facts = due.facts
      ($0.facts.agency, $0.facts.date) = (
        agency, row.open?.value.facts.date ?? session.today.number
      )
    }
    return (name, plan)
  }

  /// Marks the open claims that the records no longer give.
  func markStale(_ rows: inout [MonthRow], by person: String?) async throws {
    let open = rows.filter { $0.calculated != nil }.compactMap(\.open).filter {
      $1.status != .submitted
    }
    let checks = try await DueCheck.all(of: open, isLast: false, by: person, in: session)
    for place in rows.indices {
      guard let check = rows[place].open.flatMap({ checks[$0.name] }) else { continue }
      rows[place].calculated?.isStale = check.isStale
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
    for place in indices { rows[place].partnerWait = nil }
    let months = WholeMonth.places(of: rows)
    for place in indices where self[place].calculated?.record == .adjustment {
      guard let month = months[self[place].month.facts] else { continue }
      rows[place].institutionName = rows[month].institutionName
      (rows[month].partnerWait, rows[place].partnerWait) = (rows[place].wait, rows[month].wait)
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
