internal import Foundation
internal import Layout
internal import LedgerModel
internal import Wording

extension Report {
  /// The first sheet has the report without its tables, and names the sheet of each table.
  func workbook() throws -> [UInt8] {
    var overview: [[String]] = []
    var tables: [Worksheet] = []
    for section in sections {
      let (heads, rows) = section.texts
      overview.append(["\(section.heading)"])
      if heads.isEmpty {
        overview += rows.map { [""] + $0 }
      } else {
        let name = Self.sheetName("\(tables.count + 1) \(section.heading)")
        overview.append(["", "\(Self.sheet)", name])
        tables.append(Worksheet(name, heads: heads, texts: rows, figures: section.figures))
      }
    }
    let first = Worksheet(
      Self.sheetName("\(heading)"), heads: ["\(heading)", "", ""],
      texts: overview + [["\(footnote)"]])
    return try WorkbookWriter.file([first] + tables)
  }

  private static var sheet: Words { "see the sheet" }

  /// The beginning of a heading, as far as a tab can hold it.
  private static func sheetName(_ heading: String) -> String {
    String(heading.prefix { $0.isLetter || $0.isNumber || $0 == " " }.prefix(31))
  }
}

extension Worksheet {
  /// Members choose some texts, and none may be too long for a cell and so prevent the report.
  private static let scalarsMax: Int = 16_000

  /// A table of texts for people, with control characters spelled out.
  /// - Parameter figures: The columns whose texts are decimal numbers.
  init(_ name: String, heads: [String], texts: [[String]], figures: Range<Int> = 0..<0) {
    let rows = texts.map { row in
      row.enumerated().map { (figures ~= $0 ? Self.number($1) : nil) ?? Self.text($1) }
    }
    self.init(name, columns: heads.map { Column($0) }, rows: rows)
  }

  private static func text(_ text: String) -> Cell {
    let scalars = text.plain.unicodeScalars
    return .text(String(scalars.prefix(scalarsMax)) + (scalars.count > scalarsMax ? "…" : ""))
  }

  private static func number(_ text: String) -> Cell? {
    let decimals = text.drop { $0 != "." }.dropFirst().count
    return Int64(text.replacing(".", with: "", maxReplacements: 1)).map {
      .number($0, decimals: UInt8(clamping: decimals))
    }
  }
}

extension URL {
  /// Whether a file of this name is written as a workbook.
  var namesWorkbook: Bool { pathExtension.lowercased() == "xlsx" }
}
