internal import BuiltinContracts
internal import Documents

/// A plan for payment by points (DRG, DIP or bed days), and its formulas. It reads no ledger.
///
/// - Source: docs/spec/43-cases.md, rules PT1 to PT3.
package struct CasePlan: Sendable {
  /// The sheet 参数. Shares are in 0.01 %.
  struct Terms: Sendable {
    let insurance: String
    let value: Figure
    let advanceBp: UInt32
    let low: Figure
    let high: Figure
    let extraBp: UInt32
    /// Whether the coefficient also weighs the points of unusual costs.
    let weighsOutliers: Bool
    let decimals: Int
    let budget: Budget?
  }

  struct Budget: Sendable {
    let fen: Int64
    /// The hospitals' part of a surplus, and the fund's part of an excess.
    let keptBp: UInt32
    let sharedBp: UInt32
  }

  struct Institution: Sendable {
    let grade: String?
    let coefficient: Figure
    let assessedFen: Int64
    let reason: String?
  }

  /// A row of the sheet 病组. Its own figures replace those of the other sheets.
  struct Group: Sendable {
    let base: Figure
    /// In yuan; `nil` for a group that is paid by the day.
    let mean: Figure?
    let institution: String?
    let grade: String?
    let coefficient: Figure?
    let low: Figure?
    let high: Figure?
  }

  /// A stay's points, with the figures that lead to them.
  package struct Weighing: Encodable, Sendable {
    package enum Formula: String, Encodable, CaseIterable, Sendable {
      case normal = "NORMAL"
      case low = "LOW"
      case high = "HIGH"
      case days = "DAYS"
      case assessed = "ASSESSED"
    }

    package let formula: Formula
    package let base: Figure
    package let coefficient: Figure
    package let mean: Figure?
    /// The formula with the stay's figures, before its 病例系数.
    package let terms: String
    package let points: Figure
  }

  /// The most that one stay's points are worth, so that no sum of a year overflows.
  private static let worthMaxFen: Int64 = 100_000_000_000

  let terms: Terms
  let institutions: [String: Institution]
  /// By code, in the order of the sheet.
  let groups: [String: [Group]]
  /// How the documents were read.
  var notes: [Note] = []

  /// The first row that matches; `nil` also if the plan does not list the institution.
  func group(_ code: String, at institution: String) -> Group? {
    guard let grade = institutions[institution].map(\.grade) else { return nil }
    return groups[code]?.first {
      $0.institution ?? institution == institution && ($0.grade == nil || $0.grade == grade)
    }
  }

  /// - Returns: `nil` without a group, without the bed days that it needs, or for too many points.
  func weigh(_ stay: CaseTable.Stay, at institution: String, totalFen: Int64) -> Weighing? {
    guard let group = group(stay.group, at: institution),
      let coefficient = group.coefficient ?? institutions[institution]?.coefficient
    else { return nil }
    let (base, usual) = (group.base.exact, group.base.exact * coefficient.exact)
    let product = "\(group.base) × \(coefficient)"
    let (formula, points, text): (Weighing.Formula, Fraction, String)
    if let assessed = stay.points {
      (formula, points, text) = (.assessed, assessed.exact, "\(assessed)")
    } else if let mean = group.mean {
      let ratio = Fraction(totalFen, over: 100) / mean.exact
      let (weight, weighed) = terms.weighsOutliers ? (usual, product) : (base, "\(group.base)")
      let (low, high) = (group.low ?? terms.low, group.high ?? terms.high)
      let quotient = "\(Fen(rawValue: totalFen)) / \(mean)"
      if ratio < low.exact {
        (formula, points, text) = (.low, weight * ratio, "\(weighed) × \(quotient)")
      } else if ratio > high.exact {
        let extra = Fraction(bp: terms.extraBp)
        (formula, points) = (.high, usual + weight * (ratio - high.exact) * extra)
        let share = Figure(extra, decimals: 4) ?? .zero
        text = "\(product) + \(weighed) × (\(quotient) − \(high)) × \(share)"
      } else {
        (formula, points, text) = (.normal, usual, product)
      }
    } else {
      guard let days = stay.days else { return nil }
      (formula, points, text) = (.days, usual * Fraction(Int64(days)), "\(product) × \(days)")
    }
    return Figure(points * (stay.factor ?? .one).exact, decimals: terms.decimals).map {
      Weighing(
        formula: formula, base: group.base, coefficient: coefficient, mean: group.mean,
        terms: text, points: $0)
    }
  }

  /// The points' worth less what patient and other funds have paid. It may be negative.
  /// - Returns: `nil` if it is too large.
  static func dueFen(_ points: Figure, at value: Figure, othersFen: Int64) -> Int64? {
    guard let fen = (points.exact * value.exact * Fraction(100)).rounded, fen <= worthMaxFen else {
      return nil
    }
    return fen - othersFen
  }

  /// The value of a point at which the stays of the year's first months get what the fund gives.
  /// - Returns: `nil` without a budget or without points.
  func value(months: UInt32, pooledFen: Int64, othersFen: Int64, points: Figure) -> Figure? {
    guard let budget = terms.budget else { return nil }
    let planned = Fraction(budget.fen) * Fraction(Int64(months), over: 12)
    let pooled = Fraction(pooledFen)
    let fund =
      planned >= pooled
      ? pooled + Fraction(bp: budget.keptBp) * (planned - pooled)
      : planned + Fraction(bp: budget.sharedBp) * (pooled - planned)
    let yuan = (fund + Fraction(othersFen)) / Fraction(100)
    return Figure(yuan / points.exact, decimals: 4, roundsDown: true)
  }
}

extension Fraction {
  fileprivate init(bp: UInt32) { self.init(Int64(bp), over: 10_000) }
}
