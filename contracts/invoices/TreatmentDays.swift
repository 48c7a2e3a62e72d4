/// The days within which two records may be of one treatment.
package enum TreatmentDays {
  /// An invoice usually follows its settlement or a red invoice within so many days.
  package static let toIssue: Int = 7
  /// A late settlement (补结算), a late invoice or a corrected one comes within so many days.
  static let toCorrect: Int = 62

  package static func near(_ day: UInt32) -> ClosedRange<UInt32> {
    around(day, before: toCorrect, after: toCorrect)
  }

  package static func around(_ day: UInt32, before: Int = 0, after: Int) -> ClosedRange<UInt32> {
    guard day.isCalendarDate else { return day...day }
    var (first, last) = (day, day)
    for _ in 0..<before { first = first.dayBefore }
    for _ in 0..<after {
      last = (last + 1).isCalendarDate ? last + 1 : month(after: last / 100) * 100 + 1
    }
    return first...last
  }

  /// As yyyymm.
  static func months(of days: ClosedRange<UInt32>) -> [UInt32] {
    Array(
      sequence(first: days.lowerBound / 100) { $0 < days.upperBound / 100 ? month(after: $0) : nil }
    )
  }

  private static func month(after month: UInt32) -> UInt32 {
    month % 100 == 12 ? (month / 100 + 1) * 100 + 1 : month + 1
  }
}
