/// A column that a reader looks for.
package struct TableColumn: Hashable, Sendable {
  /// The sort of a column's values, if money depends on it.
  enum Measure: Sendable {
    case yuan, share, grade
    /// The days on which a row holds.
    case period
  }

  /// Its own names. The first is the usual one.
  package let names: [String]

  package init(_ names: [String]) {
    self.names = names
  }

  package init(_ names: String...) { self.init(names) }

  package var label: String { names.first ?? "" }

  var usage: ColumnUsage { ColumnUsage.all[label] ?? ColumnUsage("") }
}

/// The text above a column, taken apart.
struct Heading {
  /// In lower case, without blanks, marks, edition and unit: `2025版 甲乙类*` is `甲乙类`.
  let key: String
  /// The text in brackets, such as `元` or `%`.
  let unit: String?

  init(_ text: String) {
    let letters = text.withoutWideLetters.lowercased().filter {
      !$0.isWhitespace && !"_-*:'\"\u{200B}\u{FEFF}".contains($0)
    }
    let parts = letters.split { "()[]【】/".contains($0) }.map(Self.withoutEdition)
      .filter { !$0.isEmpty }
    let name = parts.first ?? ""
    let isPercent = name.hasSuffix("%")
    key = String(isPercent ? name.dropLast() : name)
    unit = isPercent ? "%" : parts.dropFirst().first.map { String($0.trimmingPrefix("单位")) }
  }

  private static func withoutEdition(_ part: Substring) -> Substring {
    let rest = part.drop(while: \.isNumber)
    guard part.count - rest.count == 4, let mark = rest.first, "年版".contains(mark) else {
      return part
    }
    return rest.drop(while: "年度版".contains)
  }
}
