package import Documents

/// A month as records store it: the number yyyymm. A record has 0 where it names no month.
///
/// Texts and JSON show it as that number.
package struct LedgerMonth: Hashable, Comparable, Sendable, CustomStringConvertible, Encodable {
  package let number: UInt32

  package init(_ number: UInt32) { self.number = number }

  /// The month in which a day lies.
  package init(_ date: CalendarDate) { self = LedgerDay(date).month }

  package init(year: UInt32, ordinal: UInt32) { number = year * 100 + ordinal }

  package static func january(of year: UInt32) -> LedgerMonth {
    LedgerMonth(year: year, ordinal: 1)
  }

  package static func december(of year: UInt32) -> LedgerMonth {
    LedgerMonth(year: year, ordinal: 12)
  }

  /// The twelve months of a year.
  package static func all(of year: UInt32) -> [LedgerMonth] {
    (1...12).map { LedgerMonth(year: year, ordinal: $0) }
  }

  package var year: UInt32 { number / 100 }
  /// 1 for January, and 12 for December.
  package var ordinal: UInt32 { number % 100 }
  /// 1 for January to March, and 4 for October to December.
  package var quarter: UInt32 { (ordinal + 2) / 3 }
  package var isDecember: Bool { ordinal == 12 }

  package var next: LedgerMonth { isDecember ? .january(of: year + 1) : LedgerMonth(number + 1) }
  package var previous: LedgerMonth {
    ordinal == 1 ? .december(of: year - 1) : LedgerMonth(number - 1)
  }
  /// The same month of the year before. The subtraction wraps, because a record may name no month.
  package var twelveMonthsEarlier: LedgerMonth { LedgerMonth(number &- 100) }

  /// Its first day in the calendar; `nil` if there is no such month.
  package var firstDate: CalendarDate? { LedgerDay(month: self, ordinal: 1).date }

  package var description: String { "\(number)" }

  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(number)
  }

  package static func < (left: LedgerMonth, right: LedgerMonth) -> Bool {
    left.number < right.number
  }
}
