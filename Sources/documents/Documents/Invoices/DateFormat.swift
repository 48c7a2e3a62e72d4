/// A way to write a date: `y M d H m s` stand for one digit each, anything else for itself.
struct DateFormat: Hashable, Sendable {
  private let pattern: String

  /// - Returns: `nil` unless the pattern has `yyyy`, `MM` and `dd`.
  init?(_ pattern: String) {
    func count(_ letter: Character) -> Int { pattern.count { $0 == letter } }
    guard count("y") == 4, count("M") == 2, count("d") == 2 else { return nil }
    self.pattern = pattern
  }

  /// Reads a text written exactly so.
  /// - Returns: `nil` for a text of another form, or a day that does not exist.
  func read(_ text: String) -> CalendarDate? {
    guard text.utf8.count == pattern.utf8.count else { return nil }
    var (year, month, day) = (0, 0, 0)
    for (letter, byte) in zip(pattern.utf8, text.utf8) {
      guard "yMd".utf8.contains(letter) else {
        guard letter == byte || byte.isDigit && "Hms".utf8.contains(letter) else { return nil }
        continue
      }
      guard byte.isDigit else { return nil }
      let digit = Int(byte - UInt8(ascii: "0"))
      switch letter {
      case UInt8(ascii: "y"): year = year * 10 + digit
      case UInt8(ascii: "M"): month = month * 10 + digit
      default: day = day * 10 + digit
      }
    }
    return CalendarDate(year: year, month: month, day: day)
  }
}
