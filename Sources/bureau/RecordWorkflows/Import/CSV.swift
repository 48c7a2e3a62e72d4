/// Tables as spreadsheets open them: in UTF-8 with its mark.
package enum CSV {
  package static func file(_ lines: [[String]]) -> [UInt8] {
    let text = lines.map { $0.map(cell).joined(separator: ",") + "\r\n" }.joined()
    return [0xEF, 0xBB, 0xBF] + Array(text.utf8)
  }

  /// A text that no spreadsheet takes for a formula or for two cells. It looks at bytes: a mark
  /// with an accent is another character, and the same to a spreadsheet.
  private static func cell(_ text: String) -> String {
    // A mark that turns the direction of writing would reverse the figures beside it.
    let scalars = text.unicodeScalars.map { $0.properties.isBidiControl ? "\u{fffd}" : $0 }
    let bytes = scalars.flatMap(\.utf8).flatMap {
      $0 == UInt8(ascii: "\"") ? [$0, $0] : [$0]
    }
    return "\"\(isFormula(text) ? "'" : "")\(String(decoding: bytes, as: UTF8.self))\""
  }

  /// Whether a spreadsheet could run a text. A negative amount stays a number. The workbench's
  /// `csv.js` has the same rule.
  private static func isFormula(_ text: String) -> Bool {
    if text.utf8.first.map("\t\r".utf8.contains) == true { return true }
    let first = text.unicodeScalars.first { !$0.properties.isWhitespace && $0 != "\u{feff}" }
    guard let first, "=+-@".unicodeScalars.contains(first) else { return false }
    return text.wholeMatch(of: #/-[0-9]+(?:\.[0-9]+)?/#) == nil
  }
}
