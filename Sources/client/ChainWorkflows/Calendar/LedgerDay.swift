package import Documents

/// A day as records store it: the number yyyymmdd.
///
/// Unlike a `CalendarDate` it need not exist. A record has 0 where it names no day, and a bound of
/// a range may lie between two days.
package struct LedgerDay: Hashable, Comparable, Sendable {
  package let number: UInt32

  package init(_ number: UInt32) { self.number = number }

  package init(_ date: CalendarDate) { number = date.number }

  /// The day of a time, in UTC+8.
  package init(atMs milliseconds: UInt64) { self.init(CalendarDate(atMs: milliseconds)) }

  package init(month: LedgerMonth, ordinal: UInt32) { number = month.number * 100 + ordinal }

  /// The first of January.
  package static func first(of year: UInt32) -> LedgerDay {
    LedgerDay(month: .january(of: year), ordinal: 1)
  }

  /// The thirty-first of December.
  package static func last(of year: UInt32) -> LedgerDay {
    LedgerDay(month: .december(of: year), ordinal: 31)
  }

  package var month: LedgerMonth { LedgerMonth(number / 100) }
  package var year: UInt32 { month.year }

  /// The day of the calendar; `nil` if there is no such day.
  package var date: CalendarDate? { CalendarDate(number: number) }

  package static func < (left: LedgerDay, right: LedgerDay) -> Bool { left.number < right.number }
}

extension UInt32 {
  /// A stored day for people: yyyy-mm-dd, or the number if there is no such day.
  package var dayWords: String { CalendarDate(number: self)?.description ?? "\(self)" }
}
