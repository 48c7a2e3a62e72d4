internal import BuiltinContracts

// A later visit may have higher limits, as after a retirement or a change of the policy. Its money
// then takes nothing from an earlier visit (P7).

extension BenefitTable {
  /// A visit's steps without the year's later visits, if these are still due all that they hold.
  /// Otherwise their money counts for its limits.
  func stepsInOrder(for visit: BenefitVisit, beside others: [OtherVisit], claimedFen: Int64)
    throws(BenefitGap) -> [BenefitStep]
  {
    let withLater = try steps(for: visit, beside: others, claimedFen: claimedFen)
    var year = others.filter { !$0.isLater }
    guard year.count < others.count,
      withLater.contains(where: { $0.dueFen < $0.bandedFen || $0.row.layer == .large }),
      let withoutLater = try? steps(for: visit, beside: year, claimedFen: claimedFen),
      withoutLater.dues != withLater.dues
    else { return withLater }
    var calculated = OtherVisit(visit, paidBy: withoutLater)
    calculated.visit.holds = ClaimAmounts(
      zip(withoutLater.dues.parts, visit.holds.parts).map { max($0, $1) })
    calculated.table = self
    year.append(calculated)
    for var later in others where later.isLater {
      let held = later.money(counting: withoutLater.map(\.row))
      if held.fen > 0 {
        let due = try? (later.table ?? self).steps(for: later.visit, beside: year).dues
        guard let due, held.within(due) == held else { return withLater }
      }
      later.isEarlier = true
      year.append(later)
    }
    return withoutLater
  }
}

extension OtherVisit {
  /// A reversed visit has no costs.
  fileprivate var isLater: Bool { !isEarlier && visit.eligibleFen > 0 }

  /// Its money in the funds of those rows that add up its kind of care.
  fileprivate func money(counting rows: [PublicationRow]) -> ClaimAmounts {
    let care = visit.conditions.care
    let funds = rows.filter { $0.care.isEmpty || ($0.care + $0.capCare).contains(care) }.map(\.fund)
    return ClaimAmounts(
      zip(ClaimAmounts.funds, visit.holds.parts).map { funds.contains($0) ? $1 : 0 })
  }
}
