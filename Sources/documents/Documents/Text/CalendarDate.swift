/// A day of the calendar, without time zone.
public struct CalendarDate: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// 1 to 9999.
  public let year: Int
  /// 1 to 12.
  public let month: Int
  /// 1 to the last day of the month.
  public let day: Int

  /// Takes a day of the Gregorian calendar.
  /// - Returns: `nil` for a day that does not exist, such as the 30th of February.
  public init?(year: Int, month: Int, day: Int) {
    guard 1...9999 ~= year, 1...12 ~= month, day >= 1 else { return nil }
    guard day <= Self.days(of: month, in: year) else { return nil }
    self.year = year
    self.month = month
    self.day = day
  }

  /// The day that a number names, such as 20250810; `nil` if there is none.
  public init?(number: UInt32) {
    self.init(year: Int(number / 10_000), month: Int(number / 100 % 100), day: Int(number % 100))
  }

  /// Takes a number of days since the first of January 1970, from the year 1 on.
  public init(daysSince1970 days: Int) {
    // The calendar repeats every 400 years, which begin here with a March, so that a leap day is
    // the last day of its year.
    let sinceMarch = days + 719_468
    let era = sinceMarch / 146_097
    let dayOfEra = sinceMarch % 146_097
    let yearOfEra = (dayOfEra - dayOfEra / 1_460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let monthFromMarch = (5 * dayOfYear + 2) / 153
    day = dayOfYear - (153 * monthFromMarch + 2) / 5 + 1
    month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
    year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0)
  }

  /// Days since the first of January 1970.
  public var daysSince1970: Int {
    // As above, years begin with March.
    let year = month <= 2 ? year - 1 : year
    let dayOfYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
    return year * 365 + year / 4 - year / 100 + year / 400 + dayOfYear - 719_468
  }

  /// The next day for 1, the one before for -1; the day itself beyond the years 1 to 9999.
  func adding(days: Int) -> CalendarDate {
    let moved = CalendarDate(daysSince1970: daysSince1970 + days)
    return 1...9999 ~= moved.year ? moved : self
  }

  /// Whether the day has not come anywhere, if it is read on `today`.
  func isFuture(on today: CalendarDate?) -> Bool {
    today.map { self > $0.adding(days: 1) } ?? false
  }

  /// The day as the number `yyyyMMdd`.
  public var number: UInt32 { UInt32(year * 10_000 + month * 100 + day) }

  /// The day as `yyyy-MM-dd`.
  public var description: String {
    "\(Self.padded(year, to: 4))-\(Self.padded(month, to: 2))-\(Self.padded(day, to: 2))"
  }

  /// The earlier day is less.
  public static func < (left: CalendarDate, right: CalendarDate) -> Bool {
    (left.year, left.month, left.day) < (right.year, right.month, right.day)
  }

  private static func days(of month: Int, in year: Int) -> Int {
    switch month {
    case 2 where year.isMultiple(of: 400): 29
    case 2: year.isMultiple(of: 4) && !year.isMultiple(of: 100) ? 29 : 28
    case 4, 6, 9, 11: 30
    default: 31
    }
  }

  private static func padded(_ number: Int, to width: Int) -> String {
    let digits = String(number)
    return String(repeating: "0", count: max(0, width - digits.count)) + digits
  }
}

// The days of a chain's people are Beijing's.
extension CalendarDate {
  /// How far Beijing's time is ahead of UTC.
  package static let zoneMs: Int64 = 8 * 3_600_000

  /// The day of a time, in UTC+8.
  package init(atMs milliseconds: UInt64) {
    let seconds = Int64(milliseconds / 1_000) + Self.zoneMs / 1_000
    self.init(daysSince1970: Int(seconds / 86_400))
  }

  /// The day's first millisecond, in UTC+8.
  package var startMs: Int64 { Int64(daysSince1970) * 86_400_000 - Self.zoneMs }

  /// The day's last millisecond, in UTC+8. A day before 1970 counts as the first of 1970.
  package var endMs: UInt64 {
    let nextDay = UInt64(max(0, daysSince1970) + 1)
    return nextDay * 86_400_000 - UInt64(Self.zoneMs) - 1
  }
}
