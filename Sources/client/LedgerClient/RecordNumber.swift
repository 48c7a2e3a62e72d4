internal import BuiltinContracts
internal import Cryptography

/// The number in a record's name, made from what the field calls the matter.
///
/// Names are seen by many and kept for ever. So a number with other characters than letters,
/// digits, `-`, `_` and `.`, or more than 50, or that may be a person's identity number, gives way
/// to its hash: the same everywhere.
/// - Source: docs/spec/25-records.md, rule J9.
public enum RecordNumber {
  /// - Parameter text: As the field writes it, such as a 结算ID.
  public static func of(_ text: String) -> String {
    guard Records.isNumber(text), !isIdentityNumber(text) else {
      return String(SuiteID.intl.suite.hash(Array(text.utf8).span).hex.prefix(32))
    }
    return text
  }

  /// Six digits of a place, a day of birth, three digits, and a check digit or X.
  private static func isIdentityNumber(_ text: String) -> Bool {
    guard text.utf8.count == 18 else { return false }
    let bytes = Array(text.utf8)
    let digits = bytes.prefix(17).compactMap { 0x30...0x39 ~= $0 ? Int($0 - 0x30) : nil }
    guard digits.count == 17, "0123456789Xx".utf8.contains(bytes[17]) else {
      return false
    }
    return 18...20 ~= digits[6] * 10 + digits[7] && 1...12 ~= digits[10] * 10 + digits[11]
  }
}

extension String {
  /// A name as facts have it: not longer than the ledger takes.
  package var asFact: String {
    var text = self
    while text.utf8.count > Records.Limit.textBytes { text.removeLast() }
    return text
  }
}
