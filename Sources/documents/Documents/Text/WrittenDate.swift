/// A day, and the time of the day if one is given, as documents write them.
public struct WrittenDate: Hashable, Sendable {
  /// The day in China.
  public let date: CalendarDate
  /// The time in China as `HH:mm:ss`; `nil` where none is given or it is not clear.
  public let time: String?

  /// Reads a date in any form that means one day only.
  ///
  /// - `20250810`, `20250810082653` and the like;
  /// - `2025-08-10`, `2025/8/10`, `2025.8.10`, `2025年8月10日`, `二〇二五年八月十日`;
  /// - with a time after a space or `T`, with or without seconds, their parts and a zone;
  /// - `Sun Aug 10 08:26:53 CST 2025`, `Aug 10, 2025 8:26:53 AM`, `10-AUG-2025` and other orders in
  ///   which programs write names of months, and `2025/8/10 星期日 上午 8:26`;
  /// - `1754785613000`, milliseconds since 1970, also in `/Date(…)/`.
  /// - Returns: `nil` for anything else, such as `08/10/2025` and two digits of a year; for a day
  ///   or time that does not exist; and for a time that ends in `Z` where it matters whether that
  ///   was meant: some programs write it after the time in China.
  public init?(_ text: String) {
    var text = text.withoutWideLetters.withoutSpaceAround
    if text.hasPrefix("/Date(") { text = String(text.dropFirst(6).prefix { $0.isNumber }) }
    if let first = text.utf8.first, first >= 0x80 { text = ChineseNumerals.day(text) ?? text }
    let read =
      text.utf8.allSatisfy(\.isDigit)
      ? Self.digits(text.utf8) : Self.parts(text) ?? Self.words(text)
    // Two digits of a year that a program made four of say nothing of the century.
    guard let read, read.date.year >= 1_900 else { return nil }
    self = read
  }

  init(date: CalendarDate, time: String?) {
    self.date = date
    self.time = time
  }

  /// Whether a text is written as the standards ask: `yyyyMMdd` or `yyyy-MM-dd`.
  static func isPlain(_ text: String) -> Bool {
    let text = text.utf8
    return text.count == 8 && text.allSatisfy(\.isDigit)
      || text.count == 10
        && text.enumerated().allSatisfy { place, byte in
          place == 4 || place == 7 ? byte == UInt8(ascii: "-") : byte.isDigit
        }
  }

  // Forms.

  /// `yyyyMMdd`, then none or more of `HHmm`, `ss` and `SSS`; or milliseconds.
  private static func digits(_ text: String.UTF8View) -> WrittenDate? {
    let digits = text.map { Int($0 - UInt8(ascii: "0")) }
    func number(_ start: Int, _ count: Int) -> Int {
      digits.dropFirst(start).prefix(count).reduce(0) { $0 * 10 + $1 }
    }
    switch digits.count {
    case 8, 12, 14, 17:
      guard let date = CalendarDate(year: number(0, 4), month: number(4, 2), day: number(6, 2))
      else { return nil }
      if digits.count == 8 { return WrittenDate(date: date, time: nil) }
      let clock = Clock(hour: number(8, 2), minute: number(10, 2), second: number(12, 2))
      return clock.map { WrittenDate(date: date, time: $0.text) }
    case 13:
      let seconds = number(0, 10) + Clock.china
      let (days, second) = seconds.quotientAndRemainder(dividingBy: Clock.day)
      return WrittenDate(date: CalendarDate(daysSince1970: days), time: Clock(second).text)
    default:
      return nil
    }
  }

  /// Year, month and day with marks between, then perhaps a time.
  private static func parts(_ text: String) -> WrittenDate? {
    var rest = Scanner(text)
    guard let date = rest.date() else { return nil }
    if rest.isAtEnd { return WrittenDate(date: date, time: nil) }
    guard rest.mark([" ", "T"]) != nil, let clock = rest.clock() else { return nil }
    return rest.zone().flatMap { written(date, clock, $0) }
  }

  /// Words with names of months, days or halves of a day, in any order.
  private static func words(_ text: String) -> WrittenDate? {
    var words = DateWords()
    // A comment may follow: `GMT+0800 (中国标准时间)`.
    let written = text.unicodeScalars.prefix { $0 != "(" }
    for word in written.split(whereSeparator: { $0 == " " || $0 == "," || $0 == "\u{202F}" }) {
      guard words.take(Substring(word)) else { return nil }
    }
    guard let date = words.date else { return nil }
    guard let clock = words.clock else { return WrittenDate(date: date, time: nil) }
    return Self.written(date, clock, words.zone)
  }

  private static func written(_ date: CalendarDate, _ clock: Clock, _ zone: Zone) -> WrittenDate? {
    switch zone {
    case .none, .offset(Clock.china): return WrittenDate(date: date, time: clock.text)
    case .offset(let seconds):
      let (day, second) = clock.moved(by: Clock.china - seconds)
      return WrittenDate(date: date.adding(days: day), time: second.text)
    case .utcLetter:
      let (day, moved) = clock.moved(by: Clock.china)
      if day == 0 { return WrittenDate(date: date, time: nil) }
      // Midnight in China, as scripts write a day without a time.
      return moved.second == 0 ? WrittenDate(date: date.adding(days: day), time: nil) : nil
    }
  }
}

/// A time of the day.
private struct Clock {
  static let day = 86_400
  /// Seconds by which China is ahead of UTC.
  static let china = Int(CalendarDate.zoneMs / 1_000)

  /// Since midnight.
  let second: Int

  init(_ second: Int) {
    self.second = second
  }

  init?(hour: Int, minute: Int, second: Int) {
    guard 0..<24 ~= hour, 0..<60 ~= minute, 0..<60 ~= second else { return nil }
    self.second = hour * 3_600 + minute * 60 + second
  }

  var text: String {
    [second / 3_600, second / 60 % 60, second % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
      .joined(separator: ":")
  }

  /// The time so many seconds later, less than a day, and how many midnights are between.
  func moved(by seconds: Int) -> (days: Int, Clock) {
    let moved = second + seconds + Self.day
    return (moved / Self.day - 1, Clock(moved % Self.day))
  }
}

private enum Zone {
  case none
  case offset(Int)
  case utcLetter
}

/// A date that is put together from words.
private struct DateWords {
  private static let months = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
  ]
  private static let weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"]

  private var year: Int?
  private var month: Int?
  private var day: Int?
  private var time: Clock?
  private var isAfternoon: Bool?
  private(set) var zone = Zone.none

  var date: CalendarDate? {
    guard let year, let month, let day else { return nil }
    return CalendarDate(year: year, month: month, day: day)
  }

  /// The time of 24 hours.
  var clock: Clock? {
    guard let time, let isAfternoon else { return time }
    let half = Clock.day / 2
    return Clock(time.second % half + (isAfternoon ? half : 0))
  }

  /// - Returns: `false` for a word that is not known, and for a second one of its kind.
  mutating func take(_ word: Substring) -> Bool {
    if word.utf8.allSatisfy({ $0.isDigit || $0 == UInt8(ascii: ":") }) {
      return takeNumbers(String(word))
    }
    let lower = word.lowercased()
    if lower.hasPrefix("星期") || lower.hasPrefix("周") { return true }
    switch lower {
    case "am", "上午": return Self.set(&isAfternoon, false)
    case "pm", "下午": return Self.set(&isAfternoon, true)
    // Who writes so here runs in China.
    case "cst": return set(.offset(Clock.china))
    case "gmt", "utc": return set(.offset(0))
    default: break
    }
    if lower.unicodeScalars.allSatisfy({ "a"..."z" ~= $0 }), lower.utf8.count >= 3 {
      if Self.weekdays.contains(String(lower.prefix(3))) { return true }
      return Self.set(&month, Self.months.firstIndex(of: String(lower.prefix(3))).map { $0 + 1 })
    }
    if lower.hasPrefix("gmt") || lower.hasPrefix("+") {
      var offset = Scanner(lower.replacing("gmt", with: ""))
      return offset.zone().map { set($0) } ?? false
    }
    // `10-Aug-2025`
    let parts = word.split(separator: "-")
    if parts.count == 3, parts[1].allSatisfy(\.isLetter) { return parts.allSatisfy { take($0) } }
    return takeNumbers(String(word))
  }

  private mutating func takeNumbers(_ word: String) -> Bool {
    var rest = Scanner(word)
    if let date = rest.date(), rest.isAtEnd {
      return Self.set(&year, date.year) && Self.set(&month, date.month) && Self.set(&day, date.day)
    }
    rest = Scanner(word)
    if let clock = rest.clock(), rest.isAtEnd { return Self.set(&time, clock) }
    rest = Scanner(word)
    if let number = rest.number(1...2), rest.isAtEnd { return Self.set(&day, number) }
    rest = Scanner(word)
    return Self.set(&year, rest.number(4...4)) && rest.isAtEnd
  }

  private mutating func set(_ zone: Zone) -> Bool {
    guard case .none = self.zone else { return false }
    self.zone = zone
    return true
  }

  private static func set<Value>(_ part: inout Value?, _ value: Value?) -> Bool {
    guard part == nil, value != nil else { return false }
    part = value
    return true
  }
}

/// Takes a text apart from its beginning.
private struct Scanner {
  // Bytes, not characters: a catalogue has a million dates.
  private var rest: ArraySlice<UInt8>

  init(_ text: String) {
    rest = Array(text.utf8)[...]
  }

  var isAtEnd: Bool { rest.isEmpty }

  mutating func number(_ digits: ClosedRange<Int>) -> Int? {
    let found = rest.prefix { $0.isDigit }
    guard digits ~= found.count else { return nil }
    rest = rest.dropFirst(found.count)
    return found.reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
  }

  mutating func mark(_ marks: [Unicode.Scalar]) -> Unicode.Scalar? {
    guard let mark = marks.first(where: { rest.starts(with: $0.utf8) }) else { return nil }
    rest = rest.dropFirst(mark.utf8.count)
    return mark
  }

  /// Year, month and day with marks between, or `yyyyMMdd`.
  mutating func date() -> CalendarDate? {
    if let number = number(8...8) {
      return CalendarDate(year: number / 10_000, month: number / 100 % 100, day: number % 100)
    }
    guard let year = number(4...4), let mark = mark(["-", "/", ".", "年"]),
      let month = number(1...2), self.mark([mark == "年" ? "月" : mark]) != nil,
      let day = number(1...2)
    else { return nil }
    if mark == "年" { _ = self.mark(["日"]) }
    return CalendarDate(year: year, month: month, day: day)
  }

  /// `8:26`, `08:26:53.123`, `082653` or `8时26分53秒`.
  mutating func clock() -> Clock? {
    if let number = number(6...6) {
      return Clock(hour: number / 10_000, minute: number / 100 % 100, second: number % 100)
    }
    guard let hour = number(1...2), mark([":", "时"]) != nil, let minute = number(2...2) else {
      return nil
    }
    guard mark([":", "分"]) != nil, !isAtEnd else {
      return Clock(hour: hour, minute: minute, second: 0)
    }
    guard let second = number(2...2) else { return nil }
    _ = mark(["秒"])
    // Parts of a second, with as many digits as the program has.
    if mark([".", ",", ":"]) != nil, number(1...9) == nil { return nil }
    return Clock(hour: hour, minute: minute, second: second)
  }

  /// The zone, which must be the rest; `nil` for anything else.
  mutating func zone() -> Zone? {
    // `+08:00[Asia/Shanghai]`
    rest = rest.prefix { $0 != UInt8(ascii: "[") }
    if isAtEnd { return Zone.none }
    if rest == [UInt8(ascii: "Z")] { return .utcLetter }
    guard let sign = mark(["+", "-"]) else { return nil }
    rest.removeAll { $0 == UInt8(ascii: ":") }
    guard let digits = number(4...4) ?? number(2...2).map({ $0 * 100 }), isAtEnd else { return nil }
    let (hour, minute) = digits.quotientAndRemainder(dividingBy: 100)
    guard hour <= 14, minute < 60 else { return nil }
    return .offset((sign == "+" ? 1 : -1) * (hour * 3_600 + minute * 60))
  }
}
