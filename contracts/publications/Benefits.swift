// P7. What a policy pays for one visit in a person's year. A pure function for every front end.

extension ClaimAmounts {
  /// The funds of a policy, in the order in which they pay.
  package static let funds: [RecordFund] = [.pooled, .serious, .aid]

  /// In the order of `funds`.
  package init(_ parts: [Int64]) {
    self.init()
    (pooledFen, seriousFen, aidFen) = (parts[sum: 0], parts[sum: 1], parts[sum: 2])
  }

  package var parts: [Int64] { [pooledFen, seriousFen, aidFen] }
  package var fen: Int64 { pooledFen + seriousFen + aidFen }

  package static func + (left: Self, right: Self) -> Self {
    Self(zip(left.parts, right.parts).map(+))
  }

  package static func - (left: Self, right: Self) -> Self {
    Self(zip(left.parts, right.parts).map(-))
  }

  /// So much of the positive parts, from the first fund on.
  package func prefix(_ fen: Int64) -> Self {
    var left = max(0, fen)
    return Self(
      parts.map { part in
        let taken = min(left, max(0, part))
        left -= taken
        return taken
      })
  }
}

/// A visit as a policy's conditions see it. `nil` and `unstated` mean that nobody knows.
package struct VisitConditions: Hashable, Sendable {
  package var care: RecordCare = .unstated
  package var grades: [String]?
  package var groups: [String] = []
  /// Aid identities of which none is chosen.
  package var doubtfulGroups: [String] = []
  package var place: PublicationRow.Place?

  package init() {}
}

/// Another visit of the same person, insurance and year.
package struct OtherVisit: Hashable, Sendable {
  package var care: RecordCare
  /// `nil` for a reversed visit, which only holds money.
  package var eligibleFen: Int64?
  package var holds: ClaimAmounts
  /// Whether it stands before the visit that is calculated.
  package var isEarlier: Bool

  package init(care: RecordCare, eligibleFen: Int64?, holds: ClaimAmounts, isEarlier: Bool) {
    (self.care, self.eligibleFen) = (care, eligibleFen)
    (self.holds, self.isEarlier) = (holds, isEarlier)
  }
}

/// The figures that lead to one fund's due for a visit.
package struct BenefitStep: Hashable, Sendable {
  package let row: PublicationRow
  /// From 1.
  package let rowNumber: Int
  /// The eligible amount less what the earlier funds pay.
  package let baseFen: Int64
  /// The bases that came before it under the same deductible.
  package let beforeFen: Int64
  /// The row's deductible for this visit, and the part of it that this visit bears.
  package let deductibleFen: Int64
  package let deductedFen: Int64
  /// By the bands, before the cap.
  package let bandedFen: Int64
  /// This fund's money in the year's other visits.
  package let usedFen: Int64
  package let dueFen: Int64
}

/// The reason why no amount can be calculated.
package enum BenefitGap: Error, Hashable, Sendable {
  /// No row of the pooled fund matches.
  case noRow
  // A row depends on a condition that is not known.
  case care, grade, group, place
}

/// A policy's term for one insurance.
package struct BenefitTable: Hashable, Sendable {
  package let rows: [PublicationRow]
  /// Whether it is a single `Benefit`, whose deductible is taken once for each claim.
  package let isSingle: Bool

  /// `nil` for a term of another sort.
  package init?(_ term: PublicationTerm) {
    switch term.what {
    case .scheme(let scheme): (rows, isSingle) = (scheme.rows, false)
    case .benefit(let benefit):
      var row = PublicationRow()
      row.benefit = benefit
      (rows, isSingle) = ([row], true)
    default: return nil
    }
  }

  /// Whether any amount can depend on the year's other visits.
  package var isYearly: Bool { rows.contains(where: \.readsYear) }

  /// The steps of the funds that have a matching row.
  /// - Parameters:
  ///   - paid: The funds' payment for this visit at the hospital.
  ///   - claimedFen: The eligible amount of the claim's earlier visits.
  package func steps(
    for conditions: VisitConditions, eligibleFen: Int64, paid: ClaimAmounts = ClaimAmounts(),
    beside others: [OtherVisit] = [], claimedFen: Int64 = 0
  ) throws(BenefitGap) -> [BenefitStep] {
    var (steps, base) = ([BenefitStep](), eligibleFen)
    for (order, fund) in ClaimAmounts.funds.enumerated() {
      var pays = paid.parts[order]
      if let index = try row(of: fund, for: conditions) {
        let step = step(index, order, base: max(0, base), others, isSingle ? claimedFen : 0)
        steps.append(step)
        pays = max(pays, step.dueFen)
      } else if fund == .pooled {
        throw .noRow
      }
      base -= pays
    }
    return steps
  }

  /// The index of a fund's first matching row.
  package func row(of fund: RecordFund, for conditions: VisitConditions) throws(BenefitGap) -> Int?
  {
    for (index, row) in rows.enumerated() where row.fund == fund {
      if try row.matches(conditions) { return index }
    }
    return nil
  }

  private func step(
    _ index: Int, _ order: Int, base: Int64, _ others: [OtherVisit], _ claimedFen: Int64
  ) -> BenefitStep {
    let row = rows[index]
    let year = others.filter { row.care.isEmpty || row.care.contains($0.care) }
    let bases = year.filter(\.isEarlier).compactMap { visit in
      visit.eligibleFen.map { max(0, visit.holds.parts.prefix(order).reduce($0, -)) }
    }
    var benefit = row.benefit
    benefit.capFen = 0
    if row.hasAgain, !bases.isEmpty { benefit.deductibleFen = row.again.deductibleFen }
    let before = row.yearly ? bases.reduce(0, +) : claimedFen
    let banded = benefit.paid(of: before + base) - benefit.paid(of: before)
    let used = year.reduce(0) { $0 + $1.holds.parts[order] }
    return BenefitStep(
      row: row, rowNumber: index + 1, baseFen: base, beforeFen: before,
      deductibleFen: benefit.deductibleFen,
      deductedFen: max(0, min(base, benefit.deductibleFen - before)), bandedFen: banded,
      usedFen: used,
      dueFen: row.benefit.capFen > 0 ? max(0, min(banded, row.benefit.capFen - used)) : banded)
  }
}

extension [BenefitStep] {
  package var dues: ClaimAmounts {
    ClaimAmounts(ClaimAmounts.funds.map { fund in first { $0.row.fund == fund }?.dueFen ?? 0 })
  }
}

extension PublicationRow {
  package var readsYear: Bool { yearly || hasAgain || benefit.capFen > 0 }

  /// Whether it matches every visit that another row matches.
  package func hides(_ other: PublicationRow) -> Bool {
    fund == other.fund && [.anywhere, other.place].contains(place)
      && ["", other.grade].contains(grade) && ["", other.group].contains(group)
      && (care.isEmpty || !other.care.isEmpty && other.care.allSatisfy(care.contains))
  }

  /// - Throws: If only a condition that is not known could tell.
  fileprivate func matches(_ visit: VisitConditions) throws(BenefitGap) -> Bool {
    let isInGroup: Bool? = visit.doubtfulGroups.contains(group) ? nil : false
    let answers: [(gap: BenefitGap, holds: Bool?)] = [
      (.care, care.isEmpty ? true : visit.care == .unstated ? nil : care.contains(visit.care)),
      (.place, place == .anywhere ? true : visit.place.map { $0 == place }),
      (.grade, grade.isEmpty ? true : visit.grades?.contains(grade)),
      (.group, group.isEmpty || visit.groups.contains(group) ? true : isInGroup),
    ]
    guard !answers.contains(where: { $0.holds == false }) else { return false }
    if let open = answers.first(where: { $0.holds == nil }) { throw open.gap }
    return true
  }
}
