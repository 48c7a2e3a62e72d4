/// What a field of a document can hold: how its text is read, and how it is shown.
protocol FieldValue: Hashable, Sendable {
  /// Reads a text without white space around it; `nil` if it is no such value.
  init?(written text: String)
  /// Whether a text is written as the standards ask. What is not is noted.
  static func isUsual(_ text: String) -> Bool
  /// What is wrong with a text that is no such value.
  static func fault(place: String, value: String) -> DocumentFault
  var outline: Outline.Value { get }
}

/// A value that says a day.
protocol DayValue: FieldValue {
  var calendarDate: CalendarDate { get }
}

extension String: FieldValue {
  init?(written text: String) { self = text }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault { .notText(place: place) }

  var outline: Outline.Value { .text(self) }
}

/// Money, exact to the fen.
extension Fen: FieldValue {
  /// Programs that count in binary fractions write 0.1 + 0.2 as 0.30000000000000004, which a
  /// `DecimalNumber` rounds.
  init?(written text: String) {
    guard let amount = Fen(yuan: text) else { return nil }
    self = amount
  }

  static func isUsual(_ text: String) -> Bool { DecimalNumber.isPlain(text) }

  static func fault(place: String, value: String) -> DocumentFault {
    .malformedAmount(place: place, value: value)
  }

  var outline: Outline.Value { .text(description) }
}

/// Quantities, prices, shares and ages.
extension DecimalNumber: FieldValue {
  init?(written text: String) {
    guard let number = DecimalNumber(text) else { return nil }
    self = number
  }

  static func isUsual(_ text: String) -> Bool { isPlain(text) }

  static func fault(place: String, value: String) -> DocumentFault {
    .malformedNumber(place: place, value: value)
  }

  var outline: Outline.Value { .text(description) }
}

/// Counts of things; `5.0` is one, `5.5` is none.
extension Int: FieldValue {
  init?(written text: String) {
    guard let number = DecimalNumber(text), number.millionths.isMultiple(of: 1_000_000),
      let count = Int(exactly: number.millionths / 1_000_000)
    else { return nil }
    self = count
  }

  static func isUsual(_ text: String) -> Bool { DecimalNumber.isPlain(text) }

  static func fault(place: String, value: String) -> DocumentFault {
    .malformedNumber(place: place, value: value)
  }

  var outline: Outline.Value { .count(self) }
}

/// Days; a time beside one is dropped.
extension CalendarDate: DayValue {
  init?(written text: String) {
    guard let written = WrittenDate(text) else { return nil }
    self = written.date
  }

  static func isUsual(_ text: String) -> Bool { WrittenDate.isUsual(text) }

  static func fault(place: String, value: String) -> DocumentFault {
    .malformedDate(place: place, value: value)
  }

  var outline: Outline.Value { .text(description) }
  var calendarDate: CalendarDate { self }
}

/// Moments: a day, and a time if one is given.
extension WrittenDate: DayValue {
  init?(written text: String) { self.init(text) }

  static func fault(place: String, value: String) -> DocumentFault {
    .malformedDate(place: place, value: value)
  }

  /// `2025-08-10`, with a time after a space or `T`, and the same in digits only.
  static func isUsual(_ text: String) -> Bool {
    let text = text.utf8
    if text.allSatisfy(\.isDigit) { return [8, 14, 17].contains(text.count) }
    return [10, 19].contains(text.count)
      && text.enumerated().allSatisfy { place, byte in
        switch place {
        case 4, 7: byte == UInt8(ascii: "-")
        case 10: byte == UInt8(ascii: " ") || byte == UInt8(ascii: "T")
        case 13, 16: byte == UInt8(ascii: ":")
        default: byte.isDigit
        }
      }
  }

  var outline: Outline.Value { .text(time.map { "\(date) \($0)" } ?? date.description) }
  var calendarDate: CalendarDate { date }
}

/// Answers to yes or no.
extension Bool: FieldValue {
  private static let yes: Set = ["1", "true", "yes", "y", "是", "已", "t", "有效", "启用"]
  private static let no: Set = ["0", "false", "no", "n", "否", "未", "f", "无效", "停用"]

  init?(written text: String) {
    var text = text.lowercased()
    // `1.0`, as programs write numbers of any kind.
    if text.utf8.count > 1, let number = DecimalNumber(text) { text = number.description }
    guard Self.yes.contains(text) || Self.no.contains(text) else { return nil }
    self = Self.yes.contains(text)
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    .malformedFlag(place: place, value: value)
  }

  var outline: Outline.Value { .flag(self) }
}
