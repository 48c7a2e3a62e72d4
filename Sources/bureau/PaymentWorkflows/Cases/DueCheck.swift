internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// A reviewer's own calculation of an adjustment, a clearing, or a recovery on a case table (CL27).
/// For a month it only looks for rows that have ended in the institution's favour.
struct DueCheck: Sendable {
  /// The claims that one reading of the books serves.
  private struct Group: Hashable {
    let month: LedgerMonth
    let isClearing: Bool
  }

  static var needsKey: Objection {
    Objection("the amount is not calculated again: act as a member who has the chain's index key")
  }

  /// Why the claim cannot pass.
  private(set) var refusal: Words?
  /// Whether the claim is refused because the records give other figures now.
  private(set) var isStale: Bool = false
  /// The difference of a typed clearing under a plan.
  private(set) var difference: Words?
  private(set) var notes: [Words] = []
  /// Whether the clearing's statement has the calculated lines.
  private(set) var isCalculated: Bool = false
  /// The stays with more bed days than their papers state, or whose papers a maker withholds.
  private(set) var overstays: [Words] = []
  private(set) var repeats: [Words] = []
  private(set) var favours: [Words] = []
  private(set) var outliers: [Words] = []
  /// Why the value of a plan does not carry the clearing.
  private(set) var staleValue: Words?
  private(set) var excessOverFund: Words?
  /// The pooled months of the claim's year.
  private(set) var months: [InstitutionMonth]?

  /// Calculates again each claim that rests on case tables, or clears a year.
  /// - Parameters:
  ///   - isLast: The step approves them, so their months must be approved.
  ///   - withTables: The years whose rows are looked at for monthly claims too.
  static func all(
    of claims: Named<ClaimState>, isLast: Bool, withTables: Set<YearParty> = [], by person: String?,
    in session: Session
  )
    async throws -> [String: DueCheck]
  {
    let due = claims.filter { _, claim in
      let party = claim.facts.party
      return claim.facts.needsDueCheck
        || (claim.facts.business == .month
          && !withTables.isDisjoint(with: [party, party.lastYear]))
    }
    guard !due.isEmpty, try await session.ledger.hasFunds() else { return [:] }
    var checks: [String: DueCheck] = [:]
    let groups = Dictionary(grouping: due) {
      Group(month: $1.facts.periodMonth, isClearing: $1.facts.business == .clearing)
    }
    for (group, claims) in groups {
      var books = try await CaseBooks(of: group.month.year, by: person, in: session)
      books.period = group.month.number
      let byParty = Dictionary(grouping: claims, by: \.value.facts.party)
      var raising: [YearParty] = []
      var lastBooks: CaseBooks?
      if byParty.keys.contains(where: { withTables.contains($0.lastYear) }) {
        lastBooks = try await CaseBooks(of: group.month.year - 1, by: person, in: session)
      }
      for parties in byParty.keys.sorted().chunks(of: CaseBooks.partiesAtOnce) {
        let years = try await books.permittedYears(
          of: parties, allSettlements: group.isClearing, in: session)
        let ofParties = try await session.each(of: Array(zip(parties, years))) { session, read in
          try await Self.all(of: byParty[read.0] ?? [], in: read.1, isLast, by: person, in: session)
        }
        for ofParty in ofParties { checks.merge(ofParty) { $1 } }
        let following = years.compactMap { try? $0?.get() }.filter {
          withTables.contains($0.party.lastYear)
        }
        for (party, favours) in try await lastBooks?.favours(carriedInto: following) ?? [:] {
          for (name, claim) in byParty[party] ?? [] where claim.facts.isMonthly {
            checks[name]?.favours += favours[claim.facts.fund] ?? []
          }
        }
        raising += zip(parties, years).filter { (try? $1?.get().raisesPoints) == true }.map(\.0)
      }
      guard group.isClearing else { continue }
      let verdicts = try await ValueVerdicts(clearing: raising, in: &books)
      for (name, claim) in claims {
        checks[name]?.staleValue = verdicts.stale[claim.facts.party]
        checks[name]?.excessOverFund = verdicts.excessive[claim.facts.party]
      }
    }
    return checks
  }

  /// The checks of one institution's claims.
  /// - Parameter read: `nil` if the member may not read it, and no plan lists the institution.
  private static func all(
    of claims: Named<ClaimState>, in read: CaseBooks.Year?, _ isLast: Bool, by person: String?,
    in session: Session
  ) async throws -> [String: DueCheck] {
    var checks: [String: DueCheck] = [:]
    guard case .success(var year) = read else {
      for (name, claim) in claims {
        var check = DueCheck()
        if case .failure(let objection) = read {
          check.refusal = objection.reason
        } else if claim.facts.isAdjustment || claim.facts.basisRecord != nil {
          check.refusal = Self.needsKey.reason
        }
        checks[name] = check
      }
      return checks
    }
    let audit = try await YearAudit(
      of: &year, isPaidByPoints: claims.contains(where: \.value.facts.paysPoints), by: person,
      in: session)
    for (name, claim) in claims {
      var check = DueCheck()
      try await check.check(claim, in: year, audit, isLast: isLast, on: session.ledger)
      checks[name] = check
    }
    return checks
  }

  private mutating func check(
    _ claim: ClaimState, in year: InstitutionYear, _ audit: YearAudit, isLast: Bool,
    on ledger: RemoteLedger
  ) async throws {
    let facts = claim.facts
    months = year.months
    if facts.isAdjustment {
      check(adjustment: claim, in: year, isLast: isLast, on: ledger)
    } else if facts.business == .clearing {
      try await check(clearing: claim, in: year, on: ledger)
    } else if !facts.isMonthly {
      return try await check(recovery: claim, in: year, on: ledger)
    }
    favours = audit.favours[facts.fund] ?? []
    guard facts.paysPoints else { return }
    let makers = claim.workers.filter { !$0.reviews }.map(\.member)
    let withheld = audit.closedPapers.filter { makers.contains($0.value) }.keys.sorted()
    overstays = audit.overstays
    if !withheld.isEmpty {
      overstays.append(
        "the bed days of \(InstitutionYear.some(of: withheld)) are not compared: the handler runs "
          + "'month claim' again, which lets reviewers read their papers")
    }
    repeats = audit.repeats
    outliers = audit.outliers
    let pending = year.statements.filter { $1.isCaseTable && $1.isPending }.map(\.name)
    if !pending.isEmpty {
      notes.append("not final, and left out: \(InstitutionYear.some(of: pending))")
    }
    notes += audit.notes
  }

  private mutating func check(
    adjustment claim: ClaimState, in year: InstitutionYear, isLast: Bool, on ledger: RemoteLedger
  ) {
    let facts = claim.facts
    if let stop = year.stop {
      refusal = stop
      return
    }
    guard let due = DueClaim(adjusting: facts.fund, in: facts.period, year, on: ledger),
      due.fits(claim)
    else {
      let fen = Fen(rawValue: year.adjustment(of: facts.fund).total)
      isStale = true
      refusal =
        "the records give an adjustment of \(fen) yuan now, or other regions: a reviewer runs "
        + "'month return \(facts.period)', and a handler then claims the month again"
      return
    }
    let month = facts.debtor.month(facts.period)
    guard isLast,
      let open = year.claims.first(where: {
        $1.isOpen && $1.facts.isMonthly && $1.facts.month(of: $1.facts.fund) == month
      })
    else { return }
    refusal = "its month is not approved: approve or refuse \(open.name) first"
  }

  private mutating func check(
    clearing claim: ClaimState, in year: InstitutionYear, on ledger: RemoteLedger
  )
    async throws
  {
    let facts = claim.facts
    let lines = year.lines
    let basis = AssetID(named: facts.basis).map { [$0] } ?? []
    let stated = try await ledger.read(StatementState.self, basis).first?.value.facts.lines ?? []
    let stop = year.clearingStop
    isCalculated = stop == nil && stated == lines
    let due = Fen(rawValue: lines.fen)
    let left = Fen(rawValue: year.clearingFen)
    guard facts.basisRecord == .clearing else {
      // A typed clearing may differ: under a plan that is a difference, and otherwise a note.
      guard (stop != nil && year.isUnderPlan) || stated.fen != lines.fen else { return }
      let words: Words =
        "the statement has \(Fen(rawValue: stated.fen)) yuan, and the records give \(due), which "
        + "leaves \(left) to clear"
      guard year.isUnderPlan else { return notes.append(words) }
      difference =
        stop.map { "\(words), but \($0)" } ?? "\(words): run 'month claim \(year.party.year)'"
      return
    }
    let hasOtherRegions = claim.regions != year.clearingLines
    isStale = stated != lines || claim.grantedFen != year.clearingFen || hasOtherRegions
    guard stop == nil, isStale else {
      refusal = stop
      return
    }
    guard stated != lines || claim.grantedFen != year.clearingFen else {
      refusal =
        "the records divide the clearing otherwise among the cities: a reviewer runs 'month return "
        + "\(year.party.year)', and a handler then claims the year again"
      return
    }
    refusal =
      "the records give \(due) yuan for the year now, and \(left) to clear: a reviewer runs 'month "
      + "return \(year.party.year)', and 'month claim' then issues the next statement"
  }

  /// A recovery takes at most what is still owed: an adjustment may have taken the deductions.
  private mutating func check(
    recovery claim: ClaimState, in year: InstitutionYear, on ledger: RemoteLedger
  )
    async throws
  {
    let facts = claim.facts
    guard year.isCaseTable(basis: facts.basis) else {
      let basis = AssetID(named: facts.basis).map { [$0] } ?? []
      guard let table = try await ledger.read(StatementState.self, basis).first?.value,
        table.isCaseTable
      else { return }
      refusal = "its findings are of \(table.facts.period): give the claim that period"
      return
    }
    let owed = max(0, -year.adjustment(of: facts.fund).total)
    guard year.stop != nil || -claim.grantedFen > owed else { return }
    refusal =
      year.stop
      ?? "by its case tables the institution owes this fund \(Fen(rawValue: owed)) yuan: recover "
      + "at most that, or leave it to 'month claim'"
  }
}

/// The claim that an institution's year asks for now.
struct DueClaim: Sendable {
  let facts: ClaimFacts
  let regions: [ClaimRegion]

  /// - Returns: `nil` if nothing is left to adjust.
  init?(
    adjusting fund: RecordFund, in period: UInt32, _ year: InstitutionYear, on ledger: RemoteLedger
  ) {
    let sums = year.adjustment(of: fund)
    guard sums.total != 0 else { return nil }
    var facts = year.party.month.month(of: fund, in: period)
    facts.business = sums.total > 0 ? .prepayment : .recovery
    facts.askedFen = sums.total
    facts.basis = year.nextBasis(of: fund, on: ledger)
    self.facts = facts
    regions = sums.lines
  }

  init(clearing year: InstitutionYear, by statement: String) {
    var facts = year.party.month
    facts.business = .clearing
    facts.askedFen = year.clearingFen
    facts.basis = "\(Statements.asset(statement))"
    self.facts = facts
    regions = year.clearingLines
  }

  /// Whether a claim has these figures, as far as it has come.
  func fits(_ claim: ClaimState) -> Bool {
    let claimed = claim.facts
    guard claimed.business == facts.business, claimed.askedFen == facts.askedFen,
      claimed.basis == facts.basis, claimed.corrects.isEmpty
    else { return false }
    if [.submitted, .accepted].contains(claim.status) { return true }
    return claim.grantedFen == facts.askedFen && regions == claim.regions
  }
}

extension ClaimFacts {
  var needsDueCheck: Bool {
    isAdjustment || business == .clearing || (business == .recovery && basisRecord == .findings)
  }

  /// Whether it pays the points of stays.
  var paysPoints: Bool { fund == .pooled && (isAdjustment || business == .clearing) }

  /// A warning for a typed claim that its name or its basis could pass off as calculated.
  func likenessToCalculated(named name: String) -> Words? {
    guard !needsDueCheck, CaseRecord(naming: name) != nil || basisRecord != nil else { return nil }
    return "\(name) looks calculated, but it is typed: nothing has checked its amount"
  }
}

extension RegionSums {
  /// The lines of a claim that is granted these sums.
  var lines: [ClaimRegion] { (dividing(total) ?? []).bounded }
}

extension CaseBooks {
  /// - Returns: `nil` for a year that the member may not read, unless a plan lists its institution.
  fileprivate mutating func permittedYears(
    of parties: [YearParty], allSettlements: Bool, in session: Session
  )
    async throws -> [Year?]
  {
    let isKeeper = try await session.member().isKeeper
    let named = parties.filter { !$0.institution.isEmpty && $0.year > 0 }
    let read = try await isKeeper ? years(of: named, allSettlements: allSettlements) : []
    return parties.map { party in
      if let year = zip(named, read).first(where: { $0.0 == party })?.1 { return year }
      guard party.institution.isEmpty || !plans.listing(party.institution, party.insurance).isEmpty
      else { return nil }
      guard party.institution.isEmpty else { return .failure(DueCheck.needsKey) }
      return .failure(
        Objection("its basis is that of an institution's adjustment: give it another"))
    }
  }
}
