internal import BuiltinContracts
internal import Documents

/// A plan for payment by points (DRG, DIP or bed days), and its formulas. It reads no ledger.
///
/// - Source: docs/spec/43-cases.md, rules PT1 to PT3.
package struct CasePlan: Sendable {
  /// The sheet 参数. Shares are in basis points (0.01 %).
  struct Terms: Sendable {
    let insurance: String
    /// The yuan that a point is worth, until a value is published.
    let value: Figure
    /// The share of a stay's due that is advanced during the year.
    let advanceBp: UInt32
    /// The multiples of a group's mean costs between which a stay's costs are normal.
    let low: Figure
    let high: Figure
    /// The share of the costs above `high` that earns further points.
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

  /// A row of the sheet 机构.
  struct Institution: Sendable {
    let grade: String?
    let coefficient: Figure
    /// The amount that the plan adds to its year (调整金额). Only the clearing pays it.
    let assessedFen: Int64
    let reason: String?
  }

  /// A row of the sheet 病组. Its own figures replace those of the other sheets.
  struct Group: Sendable {
    /// `nil` for a group that is paid by item.
    let base: Figure?
    /// A stay's mean costs in yuan; `nil` for a group that is paid by the day or by item.
    let mean: Figure?
    /// Whether the plan states no mean, which is then the base times the plan's own value.
    let isMeanAssumed: Bool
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

    /// The points that are left after another part of the stay has earned some.
    func less(_ earned: Figure) -> Weighing {
      let left = Figure(max(points, earned).exact - earned.exact, decimals: Figure.decimals)
      return Weighing(
        formula: formula, base: base, coefficient: coefficient, mean: mean,
        terms: "\(terms) − \(earned)", points: left ?? .zero)
    }
  }

  /// 100 % in basis points.
  static let wholeBp: UInt64 = 10_000
  private static let fenPerYuan: Int64 = 100
  /// The most that one stay's points are worth, so that no sum of a year overflows.
  private static let worthMaxFen: Int64 = 100_000_000_000

  let terms: Terms
  let institutions: [String: Institution]
  /// The groups' rows by code, in the order of the sheet.
  let groups: [String: [Group]]
  /// How the documents were read.
  var notes: [Note] = []
  /// The cells of the sheet 参数, for a preview.
  var termCells: [String] = []

  /// The first row that matches; `nil` also if the plan does not list the institution.
  func group(_ code: String, at institution: String) -> Group? {
    guard let grade = institutions[institution].map(\.grade) else { return nil }
    return groups[code]?.first {
      $0.institution ?? institution == institution && ($0.grade == nil || $0.grade == grade)
    }
  }

  /// Whether a group gets no points at an institution.
  func paysByItem(_ code: String, at institution: String) -> Bool {
    group(code, at: institution).map { $0.base == nil } ?? false
  }

  /// Whether a row's points depend on its bed days.
  func paysByDay(_ stay: CaseTable.Stay, at institution: String) -> Bool {
    guard let group = group(stay.group, at: institution) else { return false }
    return group.base != nil && group.mean == nil && stay.points == nil
  }

  /// Calculates a stay's points. The usual points are the group's base times the coefficient, and
  /// the ratio is the stay's costs over the group's mean.
  ///
  ///     normal costs    usual
  ///     low costs       weight × ratio
  ///     high costs      usual + weight × (ratio − high) × extra share
  ///     by the day      usual × bed days
  ///
  /// The weight is the usual points if the plan `weighsOutliers`, and else the base. Assessed
  /// points replace the formula. The result is multiplied by the stay's factor, and rounded once.
  /// - Returns: `nil` without a group, without the bed days that it needs, or for too many points.
  func weigh(_ stay: CaseTable.Stay, at institution: String, totalFen: Int64) -> Weighing? {
    guard let group = group(stay.group, at: institution), let base = group.base,
      let coefficient = group.coefficient ?? institutions[institution]?.coefficient
    else { return nil }
    let usual = base.exact * coefficient.exact
    let usualText = "\(base) × \(coefficient)"
    let formula: Weighing.Formula
    let points: Fraction
    let text: String
    if let assessed = stay.points {
      formula = .assessed
      points = assessed.exact
      text = "\(assessed)"
    } else if let mean = group.mean {
      let ratio = Fraction(totalFen, over: UInt64(Self.fenPerYuan)) / mean.exact
      let ratioText = "\(Fen(rawValue: totalFen)) / \(mean)"
      let weight = terms.weighsOutliers ? usual : base.exact
      let weightText = terms.weighsOutliers ? usualText : "\(base)"
      let low = group.low ?? terms.low
      let high = group.high ?? terms.high
      if ratio < low.exact {
        formula = .low
        points = weight * ratio
        text = "\(weightText) × \(ratioText)"
      } else if ratio > high.exact {
        let extra = Fraction(bp: terms.extraBp)
        let share = Figure(extra, decimals: 4) ?? .zero
        formula = .high
        points = usual + weight * (ratio - high.exact) * extra
        text = "\(usualText) + \(weightText) × (\(ratioText) − \(high)) × \(share)"
      } else {
        formula = .normal
        points = usual
        text = usualText
      }
    } else {
      guard let days = stay.days else { return nil }
      formula = .days
      points = usual * Fraction(Int64(days))
      text = "\(usualText) × \(days)"
    }
    return Figure(points * (stay.factor ?? .one).exact, decimals: terms.decimals).map {
      Weighing(
        formula: formula, base: base, coefficient: coefficient, mean: group.mean,
        terms: text, points: $0)
    }
  }

  /// The points' worth less what patient and other funds have paid. It may be negative.
  /// - Returns: `nil` if it is too large.
  static func dueFen(_ points: Figure, at value: Figure, othersFen: Int64) -> Int64? {
    let worth = points.exact * value.exact * Fraction(fenPerYuan)
    guard let fen = worth.rounded, fen <= worthMaxFen else { return nil }
    return fen - othersFen
  }

  /// The value of a point at which the stays of the year's first months get what the fund gives.
  ///
  /// If the pooled shares stay below these months' part of the budget, the fund gives them and the
  /// hospitals' part of the surplus. Otherwise it gives the budget and its part of the excess. That
  /// money and the others' payments are divided by the points, and rounded down.
  /// - Returns: `nil` without a budget or without points.
  func value(months: UInt32, pooledFen: Int64, othersFen: Int64, points: Figure) -> Figure? {
    guard let fund = fund(months: months, pooledFen: pooledFen) else { return nil }
    let yuan = (fund + Fraction(othersFen)) / Fraction(Self.fenPerYuan)
    return Figure(yuan / points.exact, decimals: 4, roundsDown: true)
  }

  /// The budget's part for the year's first months, in fen; `nil` without a budget.
  func planned(months: UInt32) -> Fraction? {
    terms.budget.map { Fraction($0.fen) * Fraction(Int64(months), over: 12) }
  }

  /// The fen that the fund gives for those stays; `nil` without a budget.
  func fund(months: UInt32, pooledFen: Int64) -> Fraction? {
    guard let budget = terms.budget, let planned = planned(months: months) else { return nil }
    let pooled = Fraction(pooledFen)
    return planned >= pooled
      ? pooled + Fraction(bp: budget.keptBp) * (planned - pooled)
      : planned + Fraction(bp: budget.sharedBp) * (pooled - planned)
  }
}

extension Fraction {
  fileprivate init(bp: UInt32) { self.init(Int64(bp), over: CasePlan.wholeBp) }
}
