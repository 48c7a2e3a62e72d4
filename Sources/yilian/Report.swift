internal import Foundation
internal import Layout
internal import LedgerModel
internal import NetworkLayout
internal import Wording

/// Tables under headings, for people to file: on the terminal, as Markdown, PDF or a workbook.
struct Report {
  struct Section {
    let heading: Words
    /// Empty for a list of sentences, or of names with values.
    let heads: [Words]
    let rows: [[Words]]
    /// The columns that a workbook has as numbers. All others are text, even if they are digits.
    let figures: Range<Int>

    init(heading: Words, heads: [Words] = [], rows: [[Words]], figures: Range<Int> = 0..<0) {
      (self.heading, self.heads) = (heading, heads)
      self.figures = figures
      self.rows = rows.isEmpty ? [[Self.empty]] : rows
    }

    init(heading: Words, sentences: [Words]) {
      self.init(heading: heading, rows: sentences.map { [$0] })
    }

    private static var empty: Words { "none" }

    /// Heads and rows as plain texts. An empty table has no heads.
    var texts: (heads: [String], rows: [[String]]) {
      let plain = { (row: [Words]) in row.map(\.description.plain) }
      return (rows[0].count == heads.count ? plain(heads) : [], rows.map(plain))
    }
  }

  let heading: Words
  /// On every page of a PDF file.
  let footnote: Words
  let sections: [Section]

  func show() {
    Terminal.print(heading)
    for section in sections {
      Terminal.print("")
      Terminal.print(section.heading)
      let (heads, rows) = section.texts
      for line in Terminal.table((heads.isEmpty ? [] : [heads]) + rows) {
        Terminal.print("  \(line)")
      }
    }
  }

  /// Writes PDF if the file's name ends with `.pdf`, a workbook for `.xlsx`, else Markdown.
  /// - Parameter isSecret: Only the file's owner may read it.
  func write(to path: String, isSecret: Bool = false) throws {
    let file = URL(filePath: path)
    let isPDF = file.pathExtension.lowercased() == "pdf"
    let bytes = try file.namesWorkbook ? workbook() : isPDF ? pdf() : Array(markdown.utf8)
    try Files.write(bytes, to: file, isSecret: isSecret)
  }

  private func pdf() throws -> [UInt8] {
    let tables = sections.map { section in
      let (heads, rows) = section.texts
      return PrintedReport.Section("\(section.heading)", heads: heads, rows: rows)
    }
    return try PrintedReport("\(heading)", footer: "\(footnote)", sections: tables).pdf()
  }

  private var markdown: String {
    var lines = ["# \(heading)"]
    for section in sections {
      let (heads, rows) = section.texts
      let cells = rows.map { $0.map(Self.escaped) }
      lines += ["", "## \(section.heading)", ""]
      lines +=
        heads.isEmpty
        ? cells.map { "- " + $0.joined(separator: ": ") } : Terminal.markdownTable([heads] + cells)
    }
    return (lines + ["", "\(footnote)", ""]).joined(separator: "\n")
  }

  /// Members choose some texts: none may end a cell, or become a link or markup.
  private static func escaped(_ text: String) -> String {
    text.map { "\\|<[*`".contains($0) ? "\\\($0)" : "\($0)" }.joined()
  }
}
