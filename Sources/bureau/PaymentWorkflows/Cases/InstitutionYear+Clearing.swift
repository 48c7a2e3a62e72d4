internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The year's clearing (PT7).
extension InstitutionYear {
  /// Why the year is not cleared yet.
  var clearingStop: Words? {
    if let stop { return stop }
    if isUnderPlan, let lack = lackOfRows(through: .december(of: party.year)) { return lack }
    // As a loop with `where`, this crashes the optimiser of Swift 6.3.1.
    let december = party.month.period
    let unvalued = plans.filter { $0.plan.terms.budget != nil && $0.published?.through != december }
    if let name = unvalued.map(\.name).first(where: { name in stays.contains { $0.plan == name } })
    {
      return "\(name) has a budget, and no value for the whole year: run 'publication value "
        + "\(name) --through \(december)', and have it approved"
    }
    // A cleared year is not calculated again until it changes, so it must leave no deduction open.
    if let fund = adjustedFunds.first(where: { $0 != .pooled && adjustment(of: $0).total < 0 }) {
      return "the fund \(fund.label) has deductions to adjust: run 'month claim \(december)', and "
        + "have that approved first"
    }
    guard !isCleared, let open = months.first(where: { $0.unclaimedFen > 0 }) else { return nil }
    return "\(Fen(rawValue: open.unclaimedFen)) yuan of \(open.period) are not claimed: claim and "
      + "approve that month first"
  }

  /// The lines of the year's statement. Together they are the pooled money of the own insured: the
  /// dues under each plan, the shares paid by item, the deductions (negative), the plans' 调整金额,
  /// and the claims that are no advance.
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
      + [StatementLine("items", fen: totals?.pooled.total ?? 0, count: UInt64(totals?.count ?? 0))]
      + further.filter { $0.count > 0 }
  }

  /// The amount that a clearing is granted now: the year's due, less its approved claims (CL9).
  var clearingFen: Int64 { lines.fen - grantedFen }

  /// `clearingFen` by region: the dues of each one's insured, less what it has advanced. The plans'
  /// 调整金额, and claims that name no regions, are divided as the dues are.
  var clearingRegions: RegionSums {
    let province = claims.first?.name.placeOfRecord.province ?? ""
    var dues = totals?.pooled ?? RegionSums()
    for stay in stays {
      let dueFen = stay.plan == nil ? 0 : stay.dueFen
      dues.add(dueFen - stay.deductedFen(of: .pooled), to: stay.region)
    }
    var sums = dues
    let others = Set(otherClaims.map(\.name))
    let advances = granted(in: .pooled).filter { !others.contains($0.name) }.flatMap(
      \.value.regions)
    let ownLines = advances.filter { $0.period == 0 }
    let setOffs = (advances + laterClaims.flatMap(\.regions)).filter {
      LedgerMonth($0.period).year == party.year
    }
    for line in ownLines + setOffs where line.code.province == province {
      sums.add(-line.fen, to: line.code)
    }
    let restFen = clearingFen - sums.total
    let rest = dues.dividing(restFen) ?? [ClaimRegion(province, fen: restFen)]
    for line in rest where restFen != 0 { sums.add(line.fen, to: line.code) }
    return sums
  }

  var clearingLines: [ClaimRegion] { clearingRegions.lines }

  /// Whether the year's newest clearing rests on a typed statement.
  var isClearedByHand: Bool {
    claims.contains { $0 == months.first?.clearing && $1.facts.basisRecord != .clearing }
  }

  /// Whether a clearing is the year's first, or states more for points than the last one did.
  var raisesPoints: Bool {
    let basis = claims.first { $0.name == months.first?.clearing }?.value.facts.basis
    guard let last = statements.first(where: { "\(Statements.asset($0.name))" == basis }) else {
      return true
    }
    let pointsFen = { (lines: [StatementLine]) in lines.filter { $0.item.hasPrefix("points.") }.fen
    }
    return pointsFen(lines) > pointsFen(last.value.facts.lines)
  }

  /// The approved pooled claims that are no advance, and so stay beside the year's due.
  var otherClaims: Named<ClaimState> {
    granted(in: .pooled).filter { _, claim in
      let facts = claim.facts
      let corrected = corrected(by: facts)?.business
      let correctsAdvance =
        corrected == .prepayment || (corrected == .month && facts.business == .makeUp)
      let isAdvance =
        [.month, .clearing, .prepayment].contains(facts.business) || adjusts(facts)
        || correctsAdvance
      return !isAdvance
    }
  }
}
