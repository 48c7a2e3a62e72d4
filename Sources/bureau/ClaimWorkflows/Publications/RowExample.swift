internal import BuiltinContracts
internal import ChainWorkflows
internal import RecordWorkflows

/// A visit that a changed row matches, and what the row's layer pays by the old and the new table.
package struct RowExample: Encodable, Sendable {
  /// A day of an example, and its distance from the visit's day.
  private struct Day {
    let date: LedgerDay
    let daysBefore: Int
  }

  /// The visits that a year has before the example's.
  private struct EarlierVisits {
    let count: Int
    let care: RecordCare
    let day: Day
  }

  /// Eligible amounts from 1,000 to 10,000,000 yuan: deductibles, bands and caps show in different
  /// ones.
  private static let amountsFen: [Int64] = [1, 10, 100, 1_000, 10_000].map { $0 * 100_000 }
  private static let visitDay: Day = Day(date: LedgerDay(20_250_202), daysBefore: 0)
  /// Another day of the visit's month, and one of another month of its quarter.
  private static let earlierDays: [Day] = [
    Day(date: LedgerDay(20_250_201), daysBefore: 1),
    Day(date: LedgerDay(20_250_102), daysBefore: 31),
  ]
  /// The patient's first share of class B in an example is a tenth of the eligible amount.
  private static let classBDivisor: Int64 = 10

  package let eligibleFen: Int64
  /// The patient's first share of class B, if the row counts it.
  package let classBFen: Int64
  /// The year's earlier visits of the same amount: their number, their kind of care and their day.
  package private(set) var earlier: Int = 0
  package private(set) var earlierCare: String = ""
  package private(set) var daysBefore: Int = 0
  package private(set) var oldFen: Int64 = 0
  package private(set) var newFen: Int64 = 0
}

extension RowExample {
  /// Takes the simplest visit whose payment changes, or else the smallest one.
  /// - Returns: `nil` if the row counts for no visit in both tables.
  init?(for conditions: PublicationRow, old: RowVisits?, new: RowVisits?) {
    let matches = [new, old].compactMap { side -> (row: PublicationRow, visit: VisitConditions?)? in
      guard let side, let index = side.table.rows.firstIndex(where: { $0.conditions == conditions })
      else { return nil }
      return (side.table.rows[index], side.visit(reaching: index))
    }
    guard let reaching = matches.compactMap(\.visit).first else { return nil }
    let rows = matches.map(\.row)
    let turns = rows.reduce(1) { max($0, $1.laterDeductiblesFen.count, $1.deductibleTurns) }
    let sharedCare = rows.flatMap { $0.deductibleCare + $0.capCare }
    var years = (0...turns).map {
      EarlierVisits(count: $0, care: reaching.care, day: Self.visitDay)
    }
    years += sharedCare.map { EarlierVisits(count: 1, care: $0, day: Self.visitDay) }
    years += Self.earlierDays.map { EarlierVisits(count: 1, care: reaching.care, day: $0) }
    var smallest: RowExample?
    for year in years {
      for fen in Self.amountsFen {
        var visit = Self.visit(reaching, of: fen, for: rows)
        var example = RowExample(eligibleFen: fen, classBFen: visit.classBFen ?? 0)
        let last = visit
        visit.conditions.care = year.care
        visit.day = year.day.date.number
        let visits = Array(repeating: visit, count: year.count) + [last]
        example.earlier = year.count
        example.daysBefore = year.day.daysBefore
        example.earlierCare = year.count > 0 ? year.care.label : ""
        example.oldFen = old?.table.lastStep(in: conditions.layer, of: visits)?.dueFen ?? 0
        example.newFen = new?.table.lastStep(in: conditions.layer, of: visits)?.dueFen ?? 0
        guard example.oldFen == example.newFen else {
          self = example
          return
        }
        smallest = smallest ?? example
      }
    }
    guard let smallest else { return nil }
    self = smallest
  }

  /// The smallest first visit of a year that reaches a row's last band.
  static func first(by index: Int, among visits: RowVisits) -> (fen: Int64, step: BenefitStep)? {
    guard let reaching = visits.visit(reaching: index) else { return nil }
    let row = visits.table.rows[index]
    let lastBandFen = max(row.benefit.deductibleFen, row.benefit.tiers.last?.aboveFen ?? 0)
    let all = amountsFen.compactMap { fen in
      visits.table.lastStep(in: row.layer, of: [BenefitVisit(reaching, eligibleFen: fen)])
        .map { (fen: fen, step: $0) }
    }
    return all.first { $0.step.base.fen > lastBandFen } ?? all.last
  }

  private static func visit(_ reaching: VisitConditions, of fen: Int64, for rows: [PublicationRow])
    -> BenefitVisit
  {
    var visit = BenefitVisit(reaching, day: visitDay.date.number, eligibleFen: fen)
    visit.classBFen = rows.contains(where: \.withClassB) ? fen / classBDivisor : 0
    return visit
  }
}

extension PublicationRow {
  /// The number of visits that bear a whole deductible under 起付线上限.
  fileprivate var deductibleTurns: Int {
    min(PublicationContract.Limit.listed, Int(deductibleCapFen / max(1, benefit.deductibleFen)))
  }
}

extension BenefitTable {
  /// A layer's step for the last of a year's visits; `nil` if the layer has no row for it.
  fileprivate func lastStep(in layer: BenefitLayer, of visits: [BenefitVisit]) -> BenefitStep? {
    var year: [OtherVisit] = []
    var last: [BenefitStep] = []
    for var visit in visits {
      visit.conditions = spell(visit.conditions, isRepeated: true)
      last = (try? steps(for: visit, beside: year)) ?? []
      year.append(OtherVisit(visit, paidBy: last))
    }
    return last.first { $0.row.layer == layer }
  }
}
