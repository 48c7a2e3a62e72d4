internal import Documents

/// Tables under headings, as pages for a paper file.
/// - Source: docs/spec/33-layout-files.md, rule Y7.
public struct PrintedReport: Sendable {
  /// A table under a heading.
  public struct Section: Sendable {
    /// The heading; without braces.
    public let title: String
    /// The heads of the columns; empty for none.
    public let heads: [String]
    /// The rows, each with as many cells as the first.
    public let rows: [[String]]

    /// Takes the parts as they are.
    public init(_ title: String, heads: [String], rows: [[String]]) {
      (self.title, self.heads, self.rows) = (title, heads, rows)
    }
  }

  private let title: String
  private let footer: String
  private let sections: [Section]

  /// - Parameter footer: Words on every page, beside its number.
  public init(_ title: String, footer: String, sections: [Section]) {
    (self.title, self.footer, self.sections) = (title, footer, sections)
  }

  /// The pages in PDF, A4 across. The same report gives the same bytes. It blocks its thread.
  /// - Throws: `RenderingFault.unusableFont`, or `tooLarge` beyond the limits of layout files.
  public func pdf() throws(RenderingFault) -> [UInt8] {
    var style = Style(width: 297, height: 210, size: 2.8, footer: "{footer}")
    style.blocks = [Style.Block(cells: [Style.Cell(text: "{title}", align: .centre, size: 6)])]
    var data = Outline(texts: ["title": title, "footer": footer])
    for (place, section) in sections.enumerated() {
      style.blocks.append(
        Style.Block(cells: section.cells, each: "\(place)", title: section.title, frame: .grid))
      data = data.with("\(place)", .list(section.rows.map(Self.outline)))
    }
    let font = try Typeface(path: style.font)
    let drawing = try Typesetter.draw(data, in: style, font: font)
    return PDFWriter.file(drawing, font: try font.subset(drawing.scalars), originals: [])
  }

  private static func outline(of row: [String]) -> Outline {
    Outline(row.enumerated().map { Outline.Entry(key: "\($0)", label: "", value: .text($1)) })
  }
}

extension PrintedReport.Section {
  fileprivate var cells: [Style.Cell] {
    (rows.first ?? []).indices.map { column in
      Style.Cell(
        text: "{\(column)}", head: heads.dropFirst(column).first ?? "", width: width(of: column))
    }
  }

  /// Columns share the page by their longest texts, within bounds so that none is squeezed out.
  /// Without heads, the first one has names for the rest.
  private func width(of column: Int) -> Double {
    guard !heads.isEmpty else { return column == 0 ? 1 : 4 }
    let texts = ([heads] + rows).compactMap { $0.dropFirst(column).first }
    return Double(min(texts.map(\.utf8.count).max() ?? 0, 40) + 5)
  }
}
