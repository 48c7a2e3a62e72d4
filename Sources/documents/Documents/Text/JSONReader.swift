/// Reads a text of JSON into the tree that XML gives too. Numbers stay as they are written, so that
/// money never passes through binary fractions.
struct JSONReader {
  private let text: [UInt8]
  private var place = 0

  /// Reads valid UTF-8. The root has no name; neither have elements of an array in an array.
  static func read(_ text: [UInt8], into builder: inout DocumentBuilder) throws(DocumentFault) {
    var reader = JSONReader(text: text)
    try builder.start(builder.name(""))
    try reader.value(named: "", isStarted: true, into: &builder)
    builder.end()
    guard reader.next() == nil else { throw reader.fault("more follows its end") }
  }

  private init(text: [UInt8]) {
    self.text = text
  }

  /// Adds one value.
  /// - Parameter isStarted: Whether its element is open already and stays so.
  private mutating func value(
    named name: String, isStarted: Bool = false, into builder: inout DocumentBuilder
  ) throws(DocumentFault) {
    if next() == UInt8(ascii: "[") { return try array(named: name, into: &builder) }
    if !isStarted { try builder.start(builder.name(name)) }
    switch next() {
    case UInt8(ascii: "{"): try object(into: &builder)
    case UInt8(ascii: "\""): builder.text(try string())
    case nil: throw .truncated(bytes: text.count)
    default: builder.text(try word())
    }
    if !isStarted { builder.end() }
  }

  private mutating func object(into builder: inout DocumentBuilder) throws(DocumentFault) {
    place += 1
    if skip(UInt8(ascii: "}")) { return }
    repeat {
      guard next() == UInt8(ascii: "\"") else { throw fault("a key is missing") }
      let key = try string()
      guard skip(UInt8(ascii: ":")) else { throw fault("a colon is missing") }
      try value(named: key, into: &builder)
    } while skip(UInt8(ascii: ","))
    guard skip(UInt8(ascii: "}")) else { throw fault("} is missing") }
  }

  private mutating func array(
    named name: String, into builder: inout DocumentBuilder
  ) throws(DocumentFault) {
    place += 1
    if skip(UInt8(ascii: "]")) { return }
    repeat {
      // An array in an array gets an element of its own, which also bounds the depth.
      if next() == UInt8(ascii: "[") {
        try builder.start(builder.name(name))
        try array(named: "", into: &builder)
        builder.end()
      } else {
        try value(named: name, into: &builder)
      }
    } while skip(UInt8(ascii: ","))
    guard skip(UInt8(ascii: "]")) else { throw fault("] is missing") }
  }

  /// A number as written, `true` or `false`; nothing for `null`.
  private mutating func word() throws(DocumentFault) -> String {
    let word = text[place...].prefix { byte in
      byte.isDigit || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte | 0x20
        || "+-.".utf8.contains(byte)
    }
    place = word.endIndex
    let written = String(decoding: word, as: UTF8.self)
    switch written {
    case "null": return ""
    case "true", "false": return written
    default:
      guard Self.isNumber(word) else {
        throw place == text.count ? .truncated(bytes: text.count) : fault("a value is missing")
      }
      return written
    }
  }

  /// Whether a word is a number of any length: `-12`, `1.5` or `2e-3`.
  private static func isNumber(_ word: ArraySlice<UInt8>) -> Bool {
    var rest = word
    func skip(_ letters: String) -> Bool {
      guard let first = rest.first, letters.utf8.contains(first) else { return false }
      rest.removeFirst()
      return true
    }
    func skipDigits() -> Bool {
      let count = rest.count
      rest = rest.drop(while: \.isDigit)
      return rest.count < count
    }
    _ = skip("-")
    guard skipDigits(), !skip(".") || skipDigits() else { return false }
    if skip("eE") {
      _ = skip("+-")
      guard skipDigits() else { return false }
    }
    return rest.isEmpty
  }

  private mutating func string() throws(DocumentFault) -> String {
    place += 1
    var units: [UInt8] = []
    while place < text.count {
      let part = text[place...].prefix { $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\") }
      units += part
      place = part.endIndex
      guard place < text.count else { break }
      place += 1
      if text[place - 1] == UInt8(ascii: "\"") { return String(decoding: units, as: UTF8.self) }
      units += String(try escaped()).utf8
    }
    throw .truncated(bytes: text.count)
  }

  /// The character after a backslash.
  private mutating func escaped() throws(DocumentFault) -> Unicode.Scalar {
    guard place < text.count else { throw .truncated(bytes: text.count) }
    place += 1
    switch text[place - 1] {
    case UInt8(ascii: "n"): return "\n"
    case UInt8(ascii: "t"): return "\t"
    case UInt8(ascii: "r"): return "\r"
    case UInt8(ascii: "b"): return "\u{8}"
    case UInt8(ascii: "f"): return "\u{C}"
    case UInt8(ascii: "u"):
      let first = try unit()
      guard 0xD800...0xDBFF ~= first, text[place...].starts(with: "\\u".utf8) else {
        return Unicode.Scalar(first) ?? "\u{FFFD}"
      }
      place += 2
      let second = try unit()
      let joined = 0x10000 + (first & 0x3FF) << 10 + second & 0x3FF
      return (0xDC00...0xDFFF ~= second ? Unicode.Scalar(joined) : nil) ?? "\u{FFFD}"
    case let byte where "\"\\/".utf8.contains(byte): return Unicode.Scalar(byte)
    default: throw fault("an unknown escape")
    }
  }

  private mutating func unit() throws(DocumentFault) -> UInt32 {
    let digits = text[place...].prefix(4)
    guard digits.count == 4 else { throw .truncated(bytes: text.count) }
    guard digits.allSatisfy({ $0 != UInt8(ascii: "+") && $0 != UInt8(ascii: "-") }),
      let unit = UInt32(String(decoding: digits, as: UTF8.self), radix: 16)
    else { throw fault("an unknown escape") }
    place += 4
    return unit
  }

  /// The next byte that is no white space.
  private mutating func next() -> UInt8? {
    while place < text.count, text[place].isXMLSpace { place += 1 }
    return place < text.count ? text[place] : nil
  }

  private mutating func skip(_ byte: UInt8) -> Bool {
    guard next() == byte else { return false }
    place += 1
    return true
  }

  private func fault(_ reason: String) -> DocumentFault {
    guard place < text.count else { return .truncated(bytes: text.count) }
    let before = text[..<place]
    let line = before.count { $0 == 0x0A } + 1
    let column = place - (before.lastIndex(of: 0x0A) ?? -1)
    return .malformed("JSON", line: line, column: column, reason: reason)
  }
}
