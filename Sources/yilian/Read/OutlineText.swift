internal import Documents
internal import Wording

/// Lines for people about what a file says: English words, the name on forms, and the value.
enum OutlineText {
  /// Most elements of a list that are shown.
  static let elementsMax = 20

  static func lines(_ outline: Outline, indent: Int = 2) -> [String] {
    let space = String(repeating: " ", count: indent)
    var lines: [String] = []
    // Neighbours without parts of their own share the width of their columns.
    var rows: [[String]] = []
    func flush() {
      lines += Terminal.table(rows)
      rows = []
    }
    for entry in outline.entries {
      let names = names(of: entry).enumerated().map {
        $0.offset == 0 ? space + $0.element : $0.element
      }
      switch entry.value {
      case .group(let part):
        flush()
        lines.append(names.joined(separator: "  "))
        lines += self.lines(part, indent: indent + 2)
      case .list(let parts):
        flush()
        lines.append(names.joined(separator: "  "))
        lines += list(parts, indent: indent + 2)
        if parts.count > elementsMax {
          let rest: Words = "… and \(parts.count - elementsMax) more; --json shows all"
          lines.append("\(space)  \(rest)")
        }
      default: rows.append(names + [text(of: entry.value)])
      }
    }
    flush()
    return lines
  }

  /// One line for each element, unless they have parts of their own.
  static func list(_ parts: [Outline], indent: Int) -> [String] {
    let space = String(repeating: " ", count: indent)
    let shown = parts.prefix(elementsMax)
    guard shown.allSatisfy({ $0.entries.allSatisfy { $0.value.words != nil } }) else {
      return shown.enumerated().flatMap { place, part in
        ["\(space)\(place + 1)"] + lines(part, indent: indent + 2)
      }
    }
    var columns: [(key: String, label: String)] = []
    // A column that earlier rows lack stands before its right neighbour.
    for part in shown {
      var place = columns.count
      for entry in part.entries.reversed() {
        if let known = columns.firstIndex(where: { $0.key == entry.key }) {
          place = known
        } else {
          columns.insert((entry.key, entry.label), at: place)
        }
      }
    }
    let rows = shown.map { part in columns.map { part[$0.key].map(text) ?? "-" } }
    return Terminal.table([columns.map(\.label)] + rows).map { space + $0 }
  }

  /// `settlementDate` as `settlement date`.
  private static func text(of value: Outline.Value) -> String {
    guard case .flag(let isSo) = value else { return value.words ?? "" }
    return "\((isSo ? "yes" : "no") as Words)"
  }

  private static func names(of entry: Outline.Entry) -> [String] {
    Language.current == .chinese && !entry.label.isEmpty
      ? [entry.label] : [words(entry.key), entry.label]
  }

  static func words(_ key: String) -> String {
    key.map { $0.isUppercase ? " \($0.lowercased())" : "\($0)" }.joined()
  }
}
