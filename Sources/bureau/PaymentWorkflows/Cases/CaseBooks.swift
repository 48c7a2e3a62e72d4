internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// Reads institutions' years: plans, case tables, settlements and claims. The agency's staff and
/// the institution itself read the same, and all of it is proven.
struct CaseBooks: Sendable {
  /// An objection stops one institution, and no other.
  typealias Year = Result<InstitutionYear, Objection>

  /// Institutions whose stays are held in memory together.
  static let partiesAtOnce: Int = 16

  private(set) var plans: PublishedPlans
  /// The month whose open claim counts as approved: its adjustment is made beside it.
  var period: UInt32?
  /// Whether no step follows, so that one person's readings of one day are one.
  var isLook: Bool = false
  /// By plan with a value for the whole year: the parts of the years that were read whole.
  private(set) var shares: [String: [YearParty: PlanShare]] = [:]
  let session: Session
  let person: String?

  /// - Parameter names: Plans that count even if the log hides them.
  init(of year: UInt32, naming names: Set<String> = [], by person: String?, in session: Session)
    async throws
  {
    self.session = session
    self.person = person
    plans = try await PublishedPlans(of: year, on: session.ledger)
    try await plans.add(names, on: session.ledger)
  }

  /// Hands over the years in batches, in the order of the parties.
  /// - Parameter allSettlements: Reads all settlements, and not only those that case tables name.
  mutating func read(
    _ parties: [YearParty], allSettlements: Bool, progress: (Words) -> Void,
    take: ([Year]) async throws -> Void
  ) async throws {
    var done = 0
    for part in parties.chunks(of: Self.partiesAtOnce) {
      try await take(years(of: part, allSettlements: allSettlements))
      done += part.count
      progress("\(done) of \(parties.count) institutions are calculated")
    }
  }

  mutating func years(of parties: [YearParty], allSettlements: Bool) async throws -> [Year] {
    let today = session.today
    let statements = try await session.ledger.each(of: parties) { ledger, party in
      try await ledger.statements(to: party.institution, about: party.year, today: today)
        .filter { $1.facts.party == party }
    }
    let tables = statements.map { $0.filter { $1.isCaseTable && $1.isAgreed } }
    let opened = try await session.open(tables: Array(tables.joined()), by: person, isLook: isLook)
    let rows = tables.map { NewestRows($0, opened) }
    try await plans.add(Set(rows.flatMap(\.plans)), on: session.ledger)
    let years = try await session.each(of: Array(parties.indices)) {
      [self] session, index -> Year in
      if let closed = tables[index].first(where: { opened[$0.name] == nil }) {
        return .failure(
          Objection(
            "\(session.identity.member) cannot open \(closed.name): its owner "
              + "\(closed.value.head.owner) lets handlers and reviewers read it by 'month claim', "
              + "and others by 'statement add-reader'", cause: "claim.table_closed"))
      }
      var year = try await year(
        of: parties[index], statements[index], rows[index], allSettlements: allSettlements,
        on: session.ledger)
      for (name, _) in tables[index] where opened[name] == .some(nil) {
        year.notes.append("\(name) has no sound rows, and is left out: import its table again")
      }
      return .success(year)
    }
    for (party, year) in zip(parties, years) where allSettlements {
      for plan in plans.listing(party.institution, party.insurance) where plan.hasFinalValue {
        shares[plan.name, default: [:]][party] = try PlanShare(
          of: year, in: plan, through: .december(of: party.year))
      }
    }
    return years
  }

  private func year(
    of party: YearParty, _ statements: Named<StatementState>, _ rows: NewestRows,
    allSettlements: Bool, on ledger: RemoteLedger
  ) async throws -> InstitutionYear {
    let months = try await ledger.months(party.months(of: .pooled))
    let named = rows.settlements
    let names =
      try await allSettlements
      ? ledger.listed(in: months.flatMap { $0.days.map(\.list) }) : named.sorted()
    var kept: [String: KeptSettlement] = [:]
    var totals = InstitutionYear.Totals()
    var institutionName = ""
    for part in names.chunks(of: WholeMonth.settlementsAtOnce) {
      for settlement in try await ledger.settlements(named: part) {
        let state = settlement.state
        guard state.facts.month.party == party, !state.head.hasOrigin, !state.facts.isOfVisitor
        else { continue }
        if named.contains(settlement.name) { kept[settlement.name] = settlement }
        guard state.isInForce else { continue }
        if allSettlements { totals.add(settlement) }
        institutionName = state.facts.institutionName
      }
    }
    let copied = try await ledger.settlements(named: rows.copied).filter(\.state.isInForce)
    var year = InstitutionYear(
      party, plans: plans.listing(party.institution, party.insurance), statements: statements,
      rows: rows, named: kept, copied: copied, totals: allSettlements ? totals : nil)
    year.months = months
    year.institutionName = institutionName
    year.claims = try await ledger.claims(of: [party.month.debtor], inYears: [party.year])
      .filter { $1.facts.party == party }
    year.grantedFen = try await ledger.grantedFen(before: party)
    let debtor = party.month.debtor
    if allSettlements, party.year < session.thisYear {
      year.laterClaims = try await ledger.grantedClaims(
        of: debtor, inYears: Array((party.year + 1)...session.thisYear)
      ).map(\.value)
    }
    let inForce = kept.filter(\.value.state.isInForce)
    for fund in year.adjustedFunds where fund != .pooled || !year.isCleared {
      let fundMonths = try await fund == .pooled ? months : ledger.months(party.months(of: fund))
      year.unclaimed[fund] = try await unclaimed(inForce, in: fundMonths, year.claims, on: ledger)
    }
    return year
  }

  /// The settlements whose shares no monthly claim has paid yet. No adjustment counts them.
  private func unclaimed(
    _ settlements: [String: KeptSettlement], in months: [InstitutionMonth],
    _ claims: Named<ClaimState>, on ledger: RemoteLedger
  ) async throws -> Set<String> {
    var names: Set<String> = []
    for month in months where month.unclaimedFen > 0 {
      let monthClaims = claims.filter {
        $1.facts.isMonthly && $1.facts.month(of: $1.facts.fund) == month.facts
      }
      let isAsked = monthClaims.contains { $1.isOpen && $1.facts.askedFen == month.unclaimedFen }
      guard month.period != period || !isAsked else { continue }
      let ofMonth = settlements.filter { $1.state.facts.day.month == month.facts.periodMonth }.keys
      let granted = monthClaims.filter(\.value.isGranted).map(\.name)
      guard !ofMonth.isEmpty, !granted.isEmpty else {
        names.formUnion(ofMonth)
        continue
      }
      names.formUnion(try await ClearedMonth.settlements(of: month, after: granted, on: ledger))
    }
    return names
  }
}

extension YearParty {
  func months(of fund: RecordFund) -> [ClaimFacts] {
    LedgerMonth.all(of: year).map { month.month(of: fund, in: $0.number) }
  }
}

extension ClaimState {
  /// Whether it waits for a decision.
  var isOpen: Bool { [.submitted, .accepted, .assessed, .reviewed].contains(status) }
}

extension RemoteLedger {
  /// The money that the contract takes off a clearing's statement (CL9).
  fileprivate func grantedFen(before party: YearParty) async throws -> Int64 {
    let list = ClaimContract.list(party.year, of: party.institution, insurance: party.insurance)
    let values = try await bytes(of: [list, party.month.year])
    let year = ClaimYear(stored: values[1]) ?? ClaimYear()
    return (RecordTotals(stored: values[0])?.fen.last ?? 0) + year.setOffFen - year.outsideFen
  }
}
