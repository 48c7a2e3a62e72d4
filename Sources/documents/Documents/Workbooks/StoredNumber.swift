/// A number of a workbook, rounded to the 15 digits that spreadsheets keep.
struct StoredNumber {
  private static let digitsMax: Int = 15
  private static let zero: UInt8 = UInt8(ascii: "0")

  /// How many digits stand before the point; below zero, zeros follow the point.
  var point: Int
  private let isNegative: Bool
  /// Without zeros at either end.
  private var digits: [UInt8]

  /// Reads `-12.5` or `1.25E+1`.
  init?(_ text: String) {
    var rest = text.utf8[...]
    isNegative = rest.first == UInt8(ascii: "-")
    if isNegative { rest = rest.dropFirst() }
    digits = Array(rest.prefix(while: \.isDigit))
    point = digits.count
    rest = rest.dropFirst(point)
    if rest.first == UInt8(ascii: ".") {
      digits += rest.dropFirst().prefix(while: \.isDigit)
      rest = rest.dropFirst(1 + digits.count - point)
    }
    guard !digits.isEmpty else { return nil }
    if let mark = rest.first {
      guard mark | 0x20 == UInt8(ascii: "e"), let exponent = Int16(Substring(rest.dropFirst()))
      else { return nil }
      point += Int(exponent)
    }
    let zeros = digits.prefix { $0 == Self.zero }.count
    digits.removeFirst(zeros)
    point -= zeros
    round()
  }

  /// The digits. A longer whole number is written as `9.9E+15`, which no reader takes for a code:
  /// a spreadsheet has put zeros for its last digits.
  func text(whole: Int = 1, decimals: Int = 0) -> String {
    var text: [UInt8] = isNegative && !digits.isEmpty ? [UInt8(ascii: "-")] : []
    let point = digits.isEmpty ? 0 : point
    guard abs(point) <= Self.digitsMax else {
      text += digits.prefix(1) + [UInt8(ascii: ".")] + digits.dropFirst()
      if digits.count == 1 { text.append(Self.zero) }
      return String(decoding: text, as: UTF8.self) + (point > 0 ? "E+" : "E") + "\(point - 1)"
    }
    for position in min(0, point - whole, point - 1)..<max(digits.count, point + decimals) {
      if position == point { text.append(UInt8(ascii: ".")) }
      text.append(digits.indices.contains(position) ? digits[position] : Self.zero)
    }
    return String(decoding: text, as: UTF8.self)
  }

  private mutating func round() {
    if digits.count > Self.digitsMax {
      let isUp = digits[Self.digitsMax] >= UInt8(ascii: "5")
      digits.removeLast(digits.count - Self.digitsMax)
      if isUp {
        while digits.last == UInt8(ascii: "9") { digits.removeLast() }
        if digits.isEmpty { point += 1 }
        digits.append((digits.popLast() ?? Self.zero) + 1)
      }
    }
    while digits.last == Self.zero { digits.removeLast() }
  }
}

/// Days as spreadsheets count them: 45670 is 13 January 2025, and a fraction is the time.
enum SerialDate {
  /// From 1 March 1900, before which programs count differently, to the end of 9999.
  private static let days: ClosedRange<Int128> = 61...2_958_465
  private static let daysBefore1970: Int = 25_569
  private static let daysBefore1904: Int128 = 1_462
  private static let daySeconds: Int128 = 86_400

  /// `2025-01-13`, or `2025-01-13 08:30:00`.
  static func text(of serial: String, countsFrom1904: Bool = false) -> String? {
    guard let number = DecimalNumber(serial) else { return nil }
    let seconds = (number.millionths * daySeconds + 500_000) / 1_000_000
    let day = seconds / daySeconds + (countsFrom1904 ? daysBefore1904 : 0)
    guard seconds >= 0, days ~= day else { return nil }
    let date = CalendarDate(daysSince1970: Int(day) - daysBefore1970)
    let time = seconds % daySeconds
    guard time > 0 else { return "\(date)" }
    let parts = [time / 3_600, time / 60 % 60, time % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
    return "\(date) \(parts.joined(separator: ":"))"
  }

  /// The day in a column of dates whose format was lost: five digits are 1927 to 2173, and
  /// 2958465 is the last day of 9999, which means no end.
  static func text(ofUnformatted cell: String) -> String? {
    let whole = cell.utf8.prefix(while: \.isDigit).count
    let isSerial = whole == 5 && cell.first != "0" || cell == "\(days.upperBound)"
    return isSerial ? text(of: cell) : nil
  }
}
