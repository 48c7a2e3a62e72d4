internal import BuiltinContracts

// P7. A later visit may have higher limits, as after a retirement or a change of the policy. Its
// money then takes nothing from an earlier visit.

extension BenefitTable {
  /// A visit's steps without the year's later visits, if these are still due all that they hold.
  /// Otherwise their money counts for its limits.
  func stepsInOrder(for visit: BenefitVisit, beside others: [OtherVisit], claimedFen: Int64)
    throws(BenefitGap) -> [BenefitStep]
  {
    let limited = try steps(for: visit, beside: others, claimedFen: claimedFen)
    var year = others.filter { !$0.isLater }
    guard year.count < others.count,
      limited.contains(where: { $0.dueFen < $0.bandedFen || $0.row.layer == .large }),
      let alone = try? steps(for: visit, beside: year, claimedFen: claimedFen),
      alone.dues != limited.dues
    else { return limited }
    var own = OtherVisit(visit, paidBy: alone)
    own.visit.holds = ClaimAmounts(zip(alone.dues.parts, visit.holds.parts).map { max($0, $1) })
    own.table = self
    year.append(own)
    for var later in others where later.isLater {
      let held = later.money(counting: alone.map(\.row))
      if held.fen > 0 {
        let due = try? (later.table ?? self).steps(for: later.visit, beside: year).dues
        guard let due, held.within(due) == held else { return limited }
      }
      later.isEarlier = true
      year.append(later)
    }
    return alone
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
