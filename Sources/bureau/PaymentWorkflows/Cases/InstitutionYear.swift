internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// An institution's due for a year, from the records that `CaseBooks` has read (PT5 to PT7).
///
/// The monthly claims pay each settlement's pooled share, by item. Under a plan a stay is due the
/// worth of its points instead (`CasePlan`), and an audit's findings are deducted. Two kinds of
/// claim pay the difference: `adjustment(of:)` during the year, and `clearingFen` after it.
struct InstitutionYear: Sendable {
  /// The sums of the year's settlements for the province's own insured. The stays that get points
  /// are taken out, which leaves the money that is paid by item.
  struct Totals: Sendable {
    var count: Int = 0
    /// By the region of the insured.
    var pooled: RegionSums = RegionSums()
    /// The settlements that may be stays and have no row in a case table, with their days.
    var stays: [String: LedgerDay] = [:]
    var held: [String] = []

    mutating func add(_ settlement: KeptSettlement) {
      guard !settlement.state.isLeftOut else { return held.append(settlement.name) }
      count += 1
      pooled.add(settlement, .pooled)
      guard settlement.possibleCare.contains(.inpatient) else { return }
      stays[settlement.name] = settlement.state.facts.day
    }
  }

  /// The most records that one note names.
  private static let namedMax: Int = 5

  let party: YearParty
  /// The plans that list the institution.
  let plans: [PublishedPlan]
  /// Its case tables and years' statements, the oldest first.
  let statements: Named<StatementState>
  /// The rows of its final tables, and the settlements that these name: in force or ended.
  let rows: NewestRows
  let named: [String: KeptSettlement]
  /// The other years' settlements of its stays, as far as they are in force.
  private let copied: [String: KeptSettlement]
  /// The claims of all funds, the oldest first.
  var claims: Named<ClaimState> = []
  /// The later years' granted claims, which may have set this year's debts off.
  var laterClaims: [ClaimState] = []
  /// The pooled fund's months.
  var months: [InstitutionMonth] = []
  /// The money of the year's approved claims, which the ledger counts against a clearing.
  var grantedFen: Int64 = 0
  /// By fund: the settlements that no month has claimed.
  var unclaimed: [RecordFund: Set<String>] = [:]
  var institutionName: String = ""

  var stays: [PaidStay] = []
  /// Why no stay's points are certain. These stop adjustments, clearing and value.
  private(set) var stops: [Words] = []
  /// The records that are named and left out, and the work that they leave.
  var notes: [Words] = []
  /// `nil` unless all settlements were read.
  private(set) var totals: Totals?
  /// Why the stays' points have no value.
  private var unvalued: [Words] = []

  /// - Parameter named: The own insured's settlements that the rows name.
  init(
    _ party: YearParty, plans: [PublishedPlan], statements: Named<StatementState>,
    rows: NewestRows, named: [String: KeptSettlement], copied: [KeptSettlement], totals: Totals?
  ) {
    let settlements = named.filter(\.value.state.isInForce)
    self.rows = rows
    self.named = named
    self.copied = Dictionary(copied.map { ($0.name, $0) }) { $1 }
    self.party = party
    self.plans = plans
    self.statements = statements
    self.totals = totals
    let findings = Dictionary(grouping: rows.findings, by: \.settlement)
    var inRows: Set<String> = []
    var held = Set(totals?.held ?? [])
    let whole = rows.stays.filter { row in
      !row.settlements.isEmpty && row.settlements.allSatisfy { settlements[$0] != nil }
    }
    for row in whole.joiningVisits {
      let staySettlements = row.settlements.compactMap { settlements[$0] }
      inRows.formUnion(row.settlements)
      for name in row.settlements { self.totals?.stays[name] = nil }
      guard !isByItem(row) else {
        for settlement in staySettlements where !settlement.state.isLeftOut {
          add(PaidStay([settlement], row: row), [settlement], findings)
        }
        continue
      }
      let counted = staySettlements.filter { !$0.state.isLeftOut }
      // The year's sum by item must not count a part of a stay.
      self.totals?.count -= counted.count
      for facts in counted.map(\.state.facts) {
        self.totals?.pooled.add(-facts.pooledFen, to: facts.enrolmentPlace)
      }
      guard counted.count == staySettlements.count else {
        held.formUnion(row.settlements)
        continue
      }
      if let stay = priced(row, staySettlements) { add(stay, staySettlements, findings) }
    }
    // A settlement with findings and no row is paid by item, less its deductions.
    for settlement in findings.keys.sorted().compactMap({ settlements[$0] }) {
      if settlement.state.isLeftOut {
        held.insert(settlement.name)
      } else if !inRows.contains(settlement.name) {
        add(PaidStay([settlement], row: nil), [settlement], findings)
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
    _ stay: PaidStay, _ staySettlements: [KeptSettlement], _ findings: [String: [CaseTable.Finding]]
  ) {
    var stay = stay
    stay.deduct(findings, from: staySettlements)
    stays.append(stay)
  }

  private func plans(having row: CaseTable.Stay) -> [PublishedPlan] {
    plans.filter { $0.plan.group(row.group, at: party.institution) != nil }
  }

  func isByItem(_ row: CaseTable.Stay) -> Bool {
    let matches = plans(having: row)
    return row.group == CaseTable.byItem
      || (matches.count == 1 && matches[0].plan.paysByItem(row.group, at: party.institution))
  }

  /// A stay with its points and due, under the one plan that has its group.
  /// - Returns: `nil` if no plan gives it points, or several do.
  func price(_ row: CaseTable.Stay, _ staySettlements: [KeptSettlement]) -> PaidStay? {
    var stay = PaidStay(staySettlements, row: row)
    let matches = plans(having: row)
    guard matches.count == 1, let published = matches.first,
      let weighing = weigh(row, totalFen: stay.totalFen, under: published.plan),
      let due = CasePlan.dueFen(
        weighing.points, at: published.value, othersFen: stay.totalFen - stay.pooledFen)
    else { return nil }
    stay.otherYear = otherPart(of: row)
    stay.plan = published.name
    stay.weighing = weighing
    stay.value = published.value
    stay.dueFen = due
    stay.advanceBp = published.plan.terms.advanceBp
    return stay
  }

  /// The part of a stay that another year pays.
  private func otherPart(of row: CaseTable.Stay) -> PaidStay.Part? {
    let rows = row.copies.filter { $0.settlements.allSatisfy { copied[$0] != nil } }
    return rows.joiningVisits.first.map { joined in
      PaidStay.Part(row: joined, settlements: joined.settlements.compactMap { copied[$0] })
    }
  }

  /// The points of the whole stay, less those of its part in another year.
  private func weigh(_ row: CaseTable.Stay, totalFen: Int64, under plan: CasePlan)
    -> CasePlan.Weighing?
  {
    let institution = party.institution
    guard let other = otherPart(of: row), !plan.paysByDay(row, at: institution) else {
      return plan.weigh(row, at: institution, totalFen: totalFen)
    }
    let otherFen = other.settlements.map(\.state.facts.totalFen).sum
    guard let joined = [other.row, row].joiningVisits.first,
      let whole = plan.weigh(joined, at: institution, totalFen: totalFen + otherFen),
      let earned = plan.weigh(other.row, at: institution, totalFen: otherFen)
    else { return plan.weigh(row, at: institution, totalFen: totalFen) }
    return whole.less(earned.points)
  }

  /// Prices a row, and notes why it stops the institution.
  private mutating func priced(_ row: CaseTable.Stay, _ staySettlements: [KeptSettlement])
    -> PaidStay?
  {
    let matches = plans(having: row)
    guard let stay = price(row, staySettlements), let published = matches.first else {
      let name = row.settlements[0]
      let planNames = matches.map(\.name).joined(separator: ", ")
      let stop: Words =
        switch matches.count {
        case 0: "no plan in force has the group of \(name): publish one, or group the stay again"
        case 1: "\(planNames) cannot price \(name): group the stay again, with its bed days"
        default: "the plans \(planNames) each have the group of \(name): withdraw all but one"
        }
      if stops.count < Self.namedMax { stops.append(stop) }
      return nil
    }
    if let withdrawn = published.withdrawnValue, unvalued.isEmpty {
      unvalued.append(
        "the value \(withdrawn) is withdrawn: run 'publication value \(published.name)' again")
    }
    return stay
  }

  /// Why no amount can be calculated.
  var stop: Words? { stops.first ?? unvalued.first }
  var isUnderPlan: Bool { !plans.isEmpty || !stops.isEmpty }
  var hasTables: Bool { statements.contains(where: \.value.isCaseTable) }
  var isCleared: Bool { months.first?.clearing != nil }

  /// Names the stays up to a month that have no row. Without a row for each stay, a hospital would
  /// gain by withholding its costly ones.
  func lackOfRows(through month: LedgerMonth) -> Words? {
    let names = totals?.stays.filter { $0.value.month <= month }.keys.sorted() ?? []
    guard !names.isEmpty else { return nil }
    let lack: Words =
      "\(names.count) stays have no row in a final table of groups: \(Self.some(of: names))"
    let pending = statements.filter { $1.isCaseTable && $1.isPending && $1.facts.sort == .list }
    guard pending.isEmpty else {
      return "\(lack). First have \(Self.some(of: pending.map(\.name))) confirmed or upheld"
    }
    return "\(lack). Import them, with the group \(CaseTable.byItem) for those that get no points"
  }

  /// Drops the need for rows. A member without the index key cannot tell a stay from a visit,
  /// because settlements are sealed.
  mutating func expectNoRows() { totals?.stays = [:] }

  /// The first few names, for a message.
  static func some(of names: [String]) -> String {
    (names.prefix(namedMax) + (names.count > namedMax ? ["…"] : [])).joined(separator: ", ")
  }
}

// Adjustments (PT6).
extension InstitutionYear {
  /// The funds that have, or have had, anything to adjust.
  var adjustedFunds: [RecordFund] {
    RecordFund.allCases.filter { fund in
      fund == .pooled || stays.contains { $0.deductedFen(of: fund) != 0 }
        || claims.contains { $1.facts.fund == fund && adjusts($1.facts) }
    }
  }

  /// The amount that is left to adjust, by the region of the insured. It covers the whole year's
  /// stays whose monthly claims are approved, or are being made with it. Over those stays, it is
  ///
  ///     advance share × dues − pooled shares − deductions − earlier adjustments
  ///
  /// The monthly claims have paid the pooled shares, so the advance replaces these. Only the last
  /// two terms apply to other funds, and to stays that are paid by item.
  func adjustment(of fund: RecordFund) -> RegionSums {
    guard fund != .pooled || !isCleared else { return RegionSums() }
    // The sums are in basis points of a fen, so that the total is rounded once.
    let scale = Int128(CasePlan.wholeBp)
    var exact: [String: Int128] = [:]
    for stay in stays where unclaimed[fund]?.isDisjoint(with: stay.settlements) ?? true {
      exact[stay.region, default: 0] -= Int128(stay.deductedFen(of: fund)) * scale
      guard fund == .pooled, let advanceBp = stay.advanceBp else { continue }
      exact[stay.region, default: 0] +=
        Int128(advanceBp) * Int128(stay.dueFen) - Int128(stay.pooledFen) * scale
    }
    // Each region gets what it adds to the running total, which is rounded half up.
    var sums = RegionSums()
    var running: Int128 = 0
    for (region, part) in exact.sorted(by: { $0.key < $1.key }) {
      running += part
      let (quotient, remainder) = (running + scale / 2).quotientAndRemainder(dividingBy: scale)
      let roundedFen = Int64(clamping: remainder < 0 ? quotient - 1 : quotient)
      sums.add(roundedFen - sums.total, to: region)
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

  func granted(in fund: RecordFund) -> Named<ClaimState> {
    claims.filter { $1.isGranted && $1.facts.fund == fund && $1.facts.party == party }
  }

  /// The claim that a correction is a part of. A statement is a ground of its own.
  func corrected(by facts: ClaimFacts) -> ClaimFacts? {
    guard !facts.basis.hasPrefix("\(Statements.name)/") else { return nil }
    return claims.first { $0.name == facts.corrects }?.value.facts
  }

  /// Whether a claim counts as an earlier adjustment. A recovery on a case table does too, and so
  /// does the correction of an adjustment.
  func adjusts(_ facts: ClaimFacts) -> Bool {
    facts.isAdjustment || (isCaseTable(basis: facts.basis) && facts.business == .recovery)
      || corrected(by: facts)?.isAdjustment == true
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
