/// Codes as files have them: 1 to 64 printable ASCII characters without spaces.
enum CodeText {
  /// Digits of the shortest number that can only be a code: codes of operations have two before a
  /// point.
  private static let numberDigits = 6

  /// The code in a text.
  ///
  /// Spreadsheets take long codes for numbers and write `970,000,051` or `970000051.0`, and people
  /// put an apostrophe before them so that they do not.
  /// - Returns: `nil` for anything else, and for `9.90000000000204E+15`, which has lost digits.
  static func read(_ text: String) -> String? {
    guard !text.utf8.allSatisfy({ isPlain($0) }) || text.utf8.count > 64 else {
      return text.isEmpty ? nil : text
    }
    var code = text.withoutWideLetters
    if code.hasPrefix("'") { code.removeFirst() }
    guard 1...64 ~= code.utf8.count, code.utf8.allSatisfy({ 0x21...0x7E ~= $0 }),
      !isShortened(code)
    else { return nil }
    return whole(code) ?? code
  }

  /// Whether a program wrote a long number by its first digits, as `9.9E+15` or `9.9E15`.
  static func isShortened(_ text: String) -> Bool {
    let parts = text.split(omittingEmptySubsequences: false) { "Ee".contains($0) }
    guard parts.count == 2, parts[0].contains(".") || parts[1].hasPrefix("+") else { return false }
    let digits = parts[0].filter { $0 != "." } + parts[1].drop { $0 == "+" }
    return !parts[0].isEmpty && parts[1].last != "+" && digits.utf8.allSatisfy(\.isDigit)
  }

  /// The digits of a code that was written as a number.
  private static func whole(_ text: String) -> String? {
    let number = text.hasSuffix(".0") ? text.dropLast(2) : text[...]
    let groups = number.split(separator: ",", omittingEmptySubsequences: false)
    let digits = groups.joined()
    guard digits.utf8.count >= numberDigits, digits.utf8.allSatisfy(\.isDigit),
      groups.count == 1 || groups.dropFirst().allSatisfy({ $0.count == 3 })
    else { return nil }
    return digits
  }

  /// Letters and digits, and what stands between them in most codes.
  private static func isPlain(_ byte: UInt8) -> Bool {
    byte.isDigit || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte | 0x20 || byte == 0x5F
      || byte == 0x2D
  }
}
