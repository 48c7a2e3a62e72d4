// P7. What a policy pays for one visit in a person's year. A pure function for every front end.

/// The facts of a visit on which a policy's amounts depend.
package struct BenefitVisit: Hashable, Sendable {
  package var conditions: VisitConditions
  /// The day of care, as yyyymmdd.
  package var day: UInt32
  package var eligibleFen: Int64
  /// The patient's first share of class B (先行自付); `nil` if nobody knows.
  package var classBFen: Int64? = 0
  /// The money that the hospital and claims have got for it.
  package var holds: ClaimAmounts = ClaimAmounts()
  /// The money of funds that no table has.
  package var otherFundsFen: Int64 = 0

  package init(_ conditions: VisitConditions, day: UInt32 = 0, eligibleFen: Int64) {
    (self.conditions, self.day, self.eligibleFen) = (conditions, day, eligibleFen)
  }
}

/// The reason why no amount can be calculated.
package enum BenefitGap: Error, Hashable, Sendable {
  /// No row of the pooled fund matches.
  case noRow
  // A row depends on a fact of the visit that is not known.
  case care, grade, group, place, classB
  /// A row depends on such a fact of the year's visit with this name.
  case other(String)
}

/// A policy's term for one insurance.
package struct BenefitTable: Hashable, Sendable {
  package let rows: [PublicationRow]
  /// Whether it is a single `Benefit`, whose deductible is taken once for each claim.
  package let isSingle: Bool
  /// Whether it reads more of the year's visits than their eligible amounts and their money.
  package let needsFourthRules: Bool
  let layers: Set<BenefitLayer>

  package init(_ rows: [PublicationRow], isSingle: Bool = false) {
    (self.rows, self.isSingle, layers) = (rows, isSingle, Set(rows.map(\.layer)))
    needsFourthRules = rows.contains(where: \.needsFourthRules)
  }

  /// `nil` for a term of another sort.
  package init?(_ term: PublicationTerm) {
    switch term.what {
    case .scheme(let scheme): self.init(scheme.rows)
    case .benefit(let benefit):
      var row = PublicationRow()
      row.benefit = benefit
      self.init([row], isSingle: true)
    default: return nil
    }
  }

  /// Whether any amount can depend on the year's other visits.
  package var isYearly: Bool { rows.contains(where: \.readsYear) }

  /// The steps of the layers that have a matching row.
  /// - Parameters:
  ///   - others: The year's other visits, in their order.
  ///   - claimedFen: The eligible amount of the claim's earlier visits.
  package func steps(
    for visit: BenefitVisit, beside others: [OtherVisit] = [], claimedFen: Int64 = 0
  ) throws(BenefitGap) -> [BenefitStep] {
    let year = BenefitYear(others, under: self)
    var (steps, rest) = ([BenefitStep](), visit.eligibleFen)
    for (fund, paid) in zip(ClaimAmounts.funds, visit.holds.parts) {
      if fund == .aid { rest -= visit.otherFundsFen }
      var due: Int64 = 0
      for layer in BenefitLayer.allCases where layer.fund == fund {
        guard let index = try row(of: layer, for: visit.conditions) else { continue }
        guard
          let base = BenefitBase(
            of: layer == .large ? steps.first?.beyondFen : rest - due, by: rows[index],
            classBFen: visit.classBFen, deductedFen: steps.first?.deductedFen)
        else { throw .classB }
        let step = try BenefitStep(
          rows[index], number: index + 1, base, of: visit, in: year,
          claimedFen: isSingle ? claimedFen : nil)
        steps.append(step)
        due += step.dueFen
      }
      guard !steps.isEmpty else { throw .noRow }
      rest -= max(paid, due)
    }
    return steps
  }

  /// The index of a layer's first matching row.
  package func row(of layer: BenefitLayer, for conditions: VisitConditions) throws(BenefitGap)
    -> Int?
  {
    for (index, row) in rows.enumerated() where row.layer == layer {
      if try row.matches(conditions) { return index }
    }
    return nil
  }
}

extension [BenefitStep] {
  package var dues: ClaimAmounts {
    ClaimAmounts(
      ClaimAmounts.funds.map { fund in reduce(0) { $0 + ($1.row.fund == fund ? $1.dueFen : 0) } })
  }

  /// A figure for each layer; 0 for a layer without a matching row.
  package func byLayer(_ figure: (BenefitStep) -> Int64) -> [Int64] {
    BenefitLayer.allCases.map { layer in first { $0.row.layer == layer }.map(figure) ?? 0 }
  }
}
