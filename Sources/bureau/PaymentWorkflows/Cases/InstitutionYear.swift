internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// An institution's due for a year, from the records that `CaseBooks` has read (PT5 to PT7).
struct InstitutionYear: Sendable {
  /// The sums of all its settlements for the province's own insured.
  struct Whole: Sendable {
    var count: Int = 0
    var pooledFen: Int64 = 0
    /// The days of those that may be stays.
    var stays: [String: UInt32] = [:]
    var held: [String] = []

    mutating func add(_ settlement: KeptSettlement) {
      guard !settlement.state.isLeftOut else { return held.append(settlement.name) }
      count += 1
      pooledFen &+= settlement.state.facts.pooledFen
      guard settlement.possibleCare.contains(.inpatient) else { return }
      stays[settlement.name] = settlement.state.facts.date
    }
  }

  /// The most records that one note names.
  private static let namedMax: Int = 5

  let party: YearParty
  /// Those that list the institution.
  let plans: [PublishedPlan]
  /// Its case tables and years' statements, the oldest first.
  let statements: Named<StatementState>
  /// The claims of all funds, the oldest first.
  var claims: Named<ClaimState> = []
  /// The pooled fund's months, and what the ledger counts against a clearing.
  var months: [InstitutionMonth] = []
  var grantedFen: Int64 = 0
  /// By fund: the settlements that no month has claimed.
  var unclaimed: [RecordFund: Set<String>] = [:]
  var institutionName: String = ""

  private(set) var stays: [PaidStay] = []
  /// Why no stay's points are certain. These stop adjustments, clearing and value.
  private(set) var stops: [Words] = []
  /// The records that are named and left out, and the work that they leave.
  var notes: [Words] = []
  /// `nil` unless all settlements were read.
  private var whole: Whole?
  /// Stays whose due has no value.
  private var unvalued: [Words] = []

  /// - Parameter settlements: Those of the rows that are in force, and of the own insured.
  init(
    _ party: YearParty, plans: [PublishedPlan], statements: Named<StatementState>,
    rows: NewestRows, settlements: [String: KeptSettlement], whole: Whole?
  ) {
    (self.party, self.plans, self.statements, self.whole) = (party, plans, statements, whole)
    let findings = Dictionary(grouping: rows.findings, by: \.settlement)
    var (taken, held) = (Set<String>(), Set(whole?.held ?? []))
    for row in rows.stays {
      let own = row.settlements.compactMap { settlements[$0] }
      guard !own.isEmpty, own.count == row.settlements.count else { continue }
      taken.formUnion(row.settlements)
      for name in row.settlements { self.whole?.stays[name] = nil }
      guard row.group != CaseTable.byItem else {
        for one in own where !one.state.isLeftOut {
          add(PaidStay([one], row: row), [one], findings)
        }
        continue
      }
      let counted = own.filter { !$0.state.isLeftOut }
      // The year's sum by item must not count a part of a stay.
      self.whole?.count -= counted.count
      self.whole?.pooledFen -= counted.map(\.state.facts.pooledFen).sum
      guard counted.count == own.count else {
        held.formUnion(row.settlements)
        continue
      }
      if let stay = priced(row, own) { add(stay, own, findings) }
    }
    for one in findings.keys.sorted().compactMap({ settlements[$0] }) {
      if one.state.isLeftOut {
        held.insert(one.name)
      } else if !taken.contains(one.name) {
        add(PaidStay([one], row: nil), [one], findings)
      }
    }
    if !held.isEmpty { notes.append("held back, and left out: \(Self.some(of: held.sorted()))") }
    let pending = statements.filter { $1.isCaseTable && $1.isPending }.map(\.name)
    if !pending.isEmpty { notes.append("not final, and left out: \(Self.some(of: pending))") }
    for (name, table) in statements where table.isCaseTable && table.isFinal && !table.isAgreed {
      notes.append("only its issuer confirmed \(name), so it is left out: import its rows again")
    }
  }

  private mutating func add(
    _ stay: PaidStay, _ own: [KeptSettlement], _ findings: [String: [CaseTable.Finding]]
  ) {
    var stay = stay
    stay.deduct(findings, from: own)
    stays.append(stay)
  }

  /// - Returns: `nil` for a row that stops the institution.
  private mutating func priced(_ row: CaseTable.Stay, _ own: [KeptSettlement]) -> PaidStay? {
    var stay = PaidStay(own, row: row)
    let matches = plans.filter { $0.plan.group(row.group, at: party.institution) != nil }
    guard matches.count == 1, let published = matches.first,
      let weighing = published.plan.weigh(row, at: party.institution, totalFen: stay.totalFen),
      let due = CasePlan.dueFen(
        weighing.points, at: published.value, othersFen: stay.totalFen - stay.pooledFen)
    else {
      let (name, all) = (stay.settlements[0], matches.map(\.name).joined(separator: ", "))
      let stop: Words =
        switch matches.count {
        case 0: "no plan in force has the group of \(name): publish one, or group the stay again"
        case 1: "\(all) cannot price \(name): group the stay again, with its bed days"
        default: "the plans \(all) each have the group of \(name): withdraw all but one"
        }
      if stops.count < Self.namedMax { stops.append(stop) }
      return nil
    }
    if let withdrawn = published.withdrawnValue, unvalued.isEmpty {
      unvalued.append(
        "the value \(withdrawn) is withdrawn: run 'publication value \(published.name)' again")
    }
    (stay.plan, stay.weighing, stay.value) = (published.name, weighing, published.value)
    (stay.dueFen, stay.advanceBp) = (due, published.plan.terms.advanceBp)
    return stay
  }

  /// Why no amount can be calculated.
  var stop: Words? { stops.first ?? unvalued.first }
  var isUnderPlan: Bool { !plans.isEmpty || !stops.isEmpty }
  var hasTables: Bool { statements.contains(where: \.value.isCaseTable) }
  var isCleared: Bool { months.first?.clearing != nil }

  /// Without a row for each stay, a hospital would gain by withholding its costly ones.
  func lackOfRows(through month: UInt32) -> Words? {
    let names = whole?.stays.filter { $1 / 100 <= month }.keys.sorted() ?? []
    guard !names.isEmpty else { return nil }
    let lack: Words =
      "\(names.count) stays have no row in a final table of groups: \(Self.some(of: names))"
    let pending = statements.filter { $1.isCaseTable && $1.isPending && $1.facts.sort == .list }
    guard pending.isEmpty else {
      return "\(lack). First have \(Self.some(of: pending.map(\.name))) confirmed or upheld"
    }
    return "\(lack). Import them, with the group \(CaseTable.byItem) for those that get no points"
  }

  /// For a member who cannot tell a stay from a visit, because settlements are sealed.
  mutating func expectNoRows() { whole?.stays = [:] }

  static func some(of names: [String]) -> String {
    (names.prefix(namedMax) + (names.count > namedMax ? ["…"] : [])).joined(separator: ", ")
  }
}

// PT6. Adjustments.
extension InstitutionYear {
  /// The funds that have, or have had, anything to adjust.
  var adjustedFunds: [RecordFund] {
    RecordFund.allCases.filter { fund in
      fund == .pooled || stays.contains { $0.deductedFen(of: fund) != 0 }
        || claims.contains { $1.facts.fund == fund && adjusts($1.facts) }
    }
  }

  /// The amount that is left to adjust, by the region of the insured.
  func adjustment(of fund: RecordFund) -> RegionSums {
    guard fund != .pooled || !isCleared else { return RegionSums() }
    // In 0.01 % of a fen, so that the sum is rounded once.
    var exact: [String: Int128] = [:]
    for stay in stays where unclaimed[fund]?.isDisjoint(with: stay.settlements) ?? true {
      exact[stay.region, default: 0] -= Int128(stay.deductedFen(of: fund)) * 10_000
      guard fund == .pooled, let advanceBp = stay.advanceBp else { continue }
      exact[stay.region, default: 0] +=
        Int128(advanceBp) * Int128(stay.dueFen) - Int128(stay.pooledFen) * 10_000
    }
    var (sums, running) = (RegionSums(), Int128(0))
    for (region, part) in exact.sorted(by: { $0.key < $1.key }) {
      running += part
      let (whole, rest) = (running + 5_000).quotientAndRemainder(dividingBy: 10_000)
      sums.add(Int64(clamping: rest < 0 ? whole - 1 : whole) - sums.total, to: region)
    }
    for (name, claim) in granted(in: fund) where adjusts(claim.facts) {
      let lines =
        claim.regions.isEmpty
        ? [ClaimRegion(name.placeOfRecord, fen: claim.grantedFen)] : claim.regions
      for line in lines { sums.add(-line.fen, to: line.code) }
    }
    return sums
  }

  /// The basis of the next adjustment. All handlers choose the same, and one claim holds it.
  func nextBasis(of fund: RecordFund, on ledger: RemoteLedger) -> String {
    let numbers = granted(in: fund).map(\.value.facts).filter(\.isAdjustment).compactMap {
      $0.basis.split(separator: "-").last.flatMap { Int($0) }
    }
    return ClaimFacts.taskPrefix
      + party.month.month(of: fund, in: party.year).name(
        in: claims.first?.name.placeOfRecord ?? "", CaseRecord.adjustment.rawValue,
        (numbers.max() ?? 0) + 1, ledger.suite)
  }

  func isCaseTable(basis: String) -> Bool {
    statements.contains { $1.isCaseTable && basis == "\(Statements.asset($0))" }
  }

  private func granted(in fund: RecordFund) -> Named<ClaimState> {
    claims.filter { $1.isGranted && $1.facts.fund == fund && $1.facts.party == party }
  }

  /// The claim that a correction is a part of. A statement is a ground of its own.
  private func corrected(by facts: ClaimFacts) -> ClaimFacts? {
    guard !facts.basis.hasPrefix("\(Statements.name)/") else { return nil }
    return claims.first { $0.name == facts.corrects }?.value.facts
  }

  private func adjusts(_ facts: ClaimFacts) -> Bool {
    facts.isAdjustment || isCaseTable(basis: facts.basis) && facts.business == .recovery
      || corrected(by: facts)?.isAdjustment == true
  }
}

// PT7. The clearing.
extension InstitutionYear {
  /// Why the year is not cleared yet.
  var clearingStop: Words? {
    if let stop { return stop }
    if isUnderPlan, let lack = lackOfRows(through: party.month.period) { return lack }
    // As a loop with `where`, this crashes the optimiser of Swift 6.3.1.
    let december = party.month.period
    let unvalued = plans.filter { $0.plan.terms.budget != nil && $0.published?.through != december }
    if let name = unvalued.map(\.name).first(where: { name in stays.contains { $0.plan == name } })
    {
      return "\(name) has a budget, and no value for the whole year: run 'publication value "
        + "\(name) --through \(december)', and have it approved"
    }
    guard !isCleared, let open = months.first(where: { $0.unclaimedFen > 0 }) else { return nil }
    return "\(Fen(rawValue: open.unclaimedFen)) yuan of \(open.period) are not claimed: claim and "
      + "approve that month first"
  }

  /// The lines of its statement. Together they are the pooled money of the own insured.
  var lines: [StatementLine] {
    let points = Dictionary(grouping: stays, by: \.plan).compactMap { plan, stays in
      plan.map {
        StatementLine(
          "points.\($0.asItem)", fen: stays.map(\.dueFen).sum, count: UInt64(stays.count))
      }
    }
    let deducted = stays.map { -$0.deductedFen(of: .pooled) }
    let assessed = plans.compactMap { $0.plan.institutions[party.institution]?.assessedFen }
    let other = otherClaims.map { name, claim in
      let visitors = RegionSums(claim.regions).visitors(of: name.placeOfRecord.province)
      return claim.grantedFen - (claim.facts.corrects.isEmpty ? 0 : visitors.total)
    }
    let further = [("findings", deducted), ("assessed", assessed), ("other", other)].map {
      StatementLine($0, fen: $1.sum, count: UInt64($1.count { $0 != 0 }))
    }
    return points.sorted { $0.item < $1.item }
      + [StatementLine("items", fen: whole?.pooledFen ?? 0, count: UInt64(whole?.count ?? 0))]
      + further.filter { $0.count > 0 }
  }

  /// The amount that a clearing is granted now (CL9).
  var clearingFen: Int64 { lines.fen - grantedFen }

  /// The approved pooled claims that are no advance, and so stay beside the year's due.
  var otherClaims: Named<ClaimState> {
    granted(in: .pooled).filter { _, claim in
      let (facts, corrected) = (claim.facts, corrected(by: claim.facts)?.business)
      let isAdvance =
        [.month, .clearing, .prepayment].contains(facts.business) || adjusts(facts)
        || corrected == .prepayment || corrected == .month && facts.business == .makeUp
      return !isAdvance
    }
  }
}

extension ClaimFacts {
  static let taskPrefix: String = "task/"

  /// Whether it has the basis of a month's adjustment, whoever made it.
  var isAdjustment: Bool {
    basis.hasPrefix(Self.taskPrefix)
      && CaseRecord(naming: String(basis.dropFirst(Self.taskPrefix.count))) == .adjustment
  }

  /// The sort of the calculated statement that is its basis.
  var basisRecord: CaseRecord? {
    AssetID(named: basis).flatMap {
      $0.namespace == Statements.name ? CaseRecord(naming: $0.key) : nil
    }
  }
}
