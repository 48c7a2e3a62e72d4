internal import BuiltinContracts

/// A visit that a changed row matches, and what the row's fund pays by the old and the new table.
package struct RowExample: Encodable, Sendable {
  /// Eligible amounts from 1,000 to 10,000,000 yuan: deductibles, bands and caps show in different
  /// ones.
  private static let amountsFen: [Int64] = [1, 10, 100, 1_000, 10_000].map { $0 * 100_000 }

  package let eligibleFen: Int64
  /// Whether it is the year's second visit, after an equal one.
  package let second: Bool
  package let oldFen: Int64
  package let newFen: Int64
}

extension RowExample {
  /// Takes the smallest visit whose payment changes, or else the smallest one.
  /// - Returns: `nil` if earlier rows hide the row in both tables.
  init?(for conditions: PublicationRow, old: BenefitTable?, new: BenefitTable?) {
    guard let visit = new?.visit(reaching: conditions) ?? old?.visit(reaching: conditions) else {
      return nil
    }
    let all = [false, true].flatMap { second in
      Self.amountsFen.map { fen in
        let dues = [old, new].map { $0?.due(of: conditions.fund, visit, fen, second: second) ?? 0 }
        return RowExample(eligibleFen: fen, second: second, oldFen: dues[0], newFen: dues[1])
      }
    }
    self = all.first { $0.oldFen != $0.newFen } ?? all[0]
  }
}

extension BenefitTable {
  /// A visit for which the row with these conditions counts, and the pooled fund has a row too.
  fileprivate func visit(reaching conditions: PublicationRow) -> VisitConditions? {
    guard let index = rows.firstIndex(where: { $0.conditions == conditions }) else { return nil }
    var visit = VisitConditions()
    for pooled in [conditions] + rows.filter({ $0.fund == .pooled }) {
      visit.grades = [conditions.grade.isEmpty ? pooled.grade : conditions.grade]
      visit.groups = [conditions.group, pooled.group]
      for care in RecordCare.stated {
        for place in [PublicationRow.Place.local, .filed, .unfiled] {
          (visit.care, visit.place) = (care, place)
          let steps = (try? steps(for: BenefitVisit(visit, eligibleFen: 0))) ?? []
          if steps.contains(where: { $0.rowNumber == index + 1 }) { return visit }
        }
      }
    }
    return nil
  }

  /// `nil` if the table has no row for the visit.
  fileprivate func due(of fund: RecordFund, _ visit: VisitConditions, _ fen: Int64, second: Bool)
    -> Int64?
  {
    let visit = BenefitVisit(visit, eligibleFen: fen)
    guard let first = try? steps(for: visit) else { return nil }
    let own = second ? try? steps(for: visit, beside: [OtherVisit(visit, paidBy: first)]) : first
    return own?.first { $0.row.fund == fund }?.dueFen
  }
}
