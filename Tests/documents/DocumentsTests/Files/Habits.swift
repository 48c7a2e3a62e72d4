import TestSupport

@testable import Documents

/// How one program writes what the standards leave open or ask in another way, drawn from a seed.
struct Habits {
  var chance: SeededGenerator

  init(seed: UInt64) {
    chance = SeededGenerator(seed: seed)
  }

  mutating func pick<Element>(_ elements: [Element]) -> Element {
    elements[Int.random(in: 0..<elements.count, using: &chance)]
  }

  mutating func number(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &chance) }

  mutating func isSo() -> Bool { number(0...1) == 1 }

  /// An amount of money as text, in one of the forms that mean it clearly.
  mutating func amount(_ fen: Fen) -> String {
    let plain = fen.description
    let digits = plain.drop { $0 == "-" }
    var grouped = String(digits.suffix(3))
    for (place, digit) in digits.dropLast(3).reversed().enumerated() {
      if place > 0, place.isMultiple(of: 3) { grouped = "," + grouped }
      grouped = String(digit) + grouped
    }
    let sign = plain.hasPrefix("-") ? "-" : ""
    return pick([plain, plain, plain + "00", " \(plain) ", sign + grouped, shortest(fen)])
  }

  /// An amount as a number of JSON: without zeros at its end, as doubles are written.
  mutating func shortest(_ fen: Fen) -> String {
    var text = fen.description
    while text.hasSuffix("0") { text.removeLast() }
    return text.hasSuffix(".") ? text + "0" : text
  }

  /// A day, perhaps with the midnight that databases add.
  mutating func day(_ date: CalendarDate) -> String {
    let plain = date.description
    let digits = plain.replacing("-", with: "")
    return pick([
      plain, digits, plain + " 00:00:00", plain + " 00:00:00.0", digits + "000000",
      plain.replacing("-", with: "/"), plain + "T00:00:00",
    ])
  }

  mutating func moment(_ moment: WrittenDate) -> String {
    guard let time = moment.time else { return moment.date.description }
    let day = moment.date.description
    return pick([
      "\(day) \(time)", "\(day)T\(time)", "\(day) \(time).0",
      "\(day)\(time)".filter { $0.isNumber },
      "\(day.replacing("-", with: "/")) \(time)",
    ])
  }

  /// One name of a field, in the letters of the program.
  mutating func name(_ names: [String]) -> String {
    let name = pick(names)
    return switch letters {
    case .snake: name
    case .upper: name.uppercased()
    case .camel: Self.camel(name)
    }
  }

  enum Letters: CaseIterable { case snake, upper, camel }
  var letters = Letters.snake

  private static func camel(_ name: String) -> String {
    let parts = name.split(separator: "_")
    return parts.dropFirst().reduce(String(parts[0])) {
      $0 + $1.prefix(1).uppercased() + $1.dropFirst()
    }
  }
}

/// A text of JSON in the making; numbers are written as given.
indirect enum JSONText {
  case text(String)
  case number(String)
  case null
  case list([JSONText])
  case object([(String, JSONText)])

  var written: String {
    switch self {
    case .text(let text): Self.quoted(text)
    case .number(let number): number
    case .null: "null"
    case .list(let values): "[" + values.map(\.written).joined(separator: ", ") + "]"
    case .object(let members):
      "{" + members.map { "\(Self.quoted($0)): \($1.written)" }.joined(separator: ",\n") + "}"
    }
  }

  private static func quoted(_ text: String) -> String {
    let escaped = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
      .replacing("\n", with: "\\n")
    return "\"\(escaped)\""
  }
}
