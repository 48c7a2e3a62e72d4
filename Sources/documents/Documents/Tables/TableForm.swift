/// How a table is written: what stands between its cells, how many a row has, and where rows begin.
struct TableForm: Sendable {
  /// Programs write tabs. People save tables from spreadsheets, which write commas, or semicolons
  /// where a comma stands before decimals.
  private static let separators = "\t,;|".utf8
  /// Most lines that are looked at.
  private static let linesMax = 200
  /// Most columns; the largest catalogue has some hundred.
  static let columnsMax = 1_000

  private enum Source {
    case text(TextSource, separator: UInt8)
    case sheet(Workbook.Sheet)
  }

  private let source: Source
  /// Cells of a row.
  let columns: Int
  /// Titles, and names of columns, above the first row of values.
  var rowsAbove = 0
  /// Printed tables have them again on each page.
  var headingRows: [TableRow] = []
  let choices: TableChoices
  /// What is unusual about the table as a whole.
  var notes = ColumnNotes()

  /// `nil` for a text.
  var sheet: Workbook.Sheet? { if case .sheet(let sheet) = source { sheet } else { nil } }

  /// Whether `|` separates the cells, as in the texts of banks.
  var hasBars: Bool {
    if case .text(_, let separator) = source { separator == UInt8(ascii: "|") } else { false }
  }

  private init(_ text: TextSource, separator: UInt8, columns: Int) {
    source = .text(text, separator: separator)
    self.columns = columns
    choices = text.bytes.choices
  }

  init(_ sheet: Workbook.Sheet, today: CalendarDate?, choices: TableChoices) {
    source = .sheet(choices.cells == .visible ? sheet.withoutUnseenCells : sheet)
    self.choices = choices
    columns = sheet.rows.lazy.map(\.count).max() ?? 0
    notes = ColumnNotes(today: today)
    for note in sheet.notesOnUnseen(areRead: choices.cells != .visible) { notes.add(note) }
  }

  /// `column C`, or `sheet 明细, column C`.
  func place(ofColumn column: Int) -> String {
    sheet.map { "\(SheetPlace.column(column, sheet: $0.name))" }
      ?? "column \(SheetPlace.letters(of: column))"
  }

  func rows() throws(DocumentFault) -> TableRows {
    switch source {
    case .text(let text, let separator):
      TableRows(try RowReader(text, columns: columns, separator: separator))
    case .sheet: TableRows(sheetRows)
    }
  }

  /// The rows of a sheet that count.
  var sheetRows: [TableRow] {
    guard let sheet, choices.cells == .visible else { return sheet?.rows ?? [] }
    return sheet.rows.filter { sheet.unseen.rows[$0.line] == nil }
  }

  /// The rows below titles and headings.
  /// - Parameter leavingOutHidden: Whether the user's choice of visible rows holds.
  func values(leavingOutHidden: Bool = true) throws(DocumentFault) -> TableRows {
    if let sheet, !leavingOutHidden, let last = headingRows.last {
      return TableRows(sheet.rows.filter { $0.line > last.line })
    }
    var rows = try rows()
    var above = rowsAbove
    while above > 0, let row = try rows.next() {
      if !row.isEmpty { above -= 1 }
    }
    return rows
  }

  /// The forms that a text may have; none for a text that is no table.
  /// - Parameter today: The day of reading.
  static func all(
    of source: TextSource, today: CalendarDate?
  ) throws(DocumentFault) -> [TableForm] {
    var forms: [TableForm] = []
    for separator in separators {
      let isTab = separator == UInt8(ascii: "\t")
      var widths = isTab ? try columnsWithTabs(source) : try columns(source, separator)
      // Most rows may leave out their empty last cells, or be titles.
      if let usual = widths.first, let named = try widestWords(source, separator), named > usual {
        widths.insert(named, at: 0)
      }
      for columns in widths where columns <= columnsMax {
        var form = TableForm(source, separator: separator, columns: columns)
        form.notes = ColumnNotes(today: today)
        if !isTab {
          form.notes.add(
            Note(
              place: "columns", value: String(Unicode.Scalar(separator)),
              meaning: "separates them, as in a spreadsheet's file"))
        }
        forms.append(form)
      }
    }
    return forms
  }

  /// The cells of the widest line that could be one of headings.
  private static func widestWords(_ source: TextSource, _ separator: UInt8) throws(DocumentFault)
    -> Int?
  {
    var lines = try LineReader(source)
    var widest: Int?
    for number in 1...linesMax {
      guard let line = try lines.line() else { break }
      let row = TableRow(line: number, line, separator: separator, hasQuotes: true)
      guard row.count > widest ?? 1, let last = (0..<row.count).last(where: { row[$0] != nil }),
        last >= widest ?? 1, !(0...last).contains(where: { row[$0]?.isValue == true })
      else { continue }
      widest = last + 1
    }
    return widest
  }

  private static func columnsWithTabs(_ source: TextSource) throws(DocumentFault) -> [Int] {
    var lines = try LineReader(source)
    var counts: [Int: Int] = [:]
    var (total, tabs) = (0, 0)
    while total < linesMax, let line = try lines.line() {
      let separators = line.count { $0 == UInt8(ascii: "\t") }
      counts[separators + 1, default: 0] += 1
      total += 1
      tabs += separators
    }
    guard tabs > 0, let most = counts.max(by: { ($0.value, $0.key) < ($1.value, $1.key) }) else {
      return []
    }
    // Cells with line breaks leave some lines with fewer cells, or all lines of a single row.
    return most.key == tabs + 1 ? [most.key] : [most.key, tabs + 1]
  }

  private static func columns(
    _ source: TextSource, _ separator: UInt8
  ) throws(DocumentFault) -> [Int] {
    var lines = try LineReader(source)
    var counts: [Int: Int] = [:]
    var row: TableRow?
    var total = 0
    while total < linesMax, let line = try lines.line() {
      total += 1
      let next = TableRow(
        line: total, line, separator: separator, hasQuotes: true, isOpen: row?.isOpen == true)
      if row?.isOpen == true { row?.join(next) } else { row = next }
      if let row, !row.isOpen, row.count > 1 { counts[row.count, default: 0] += 1 }
    }
    return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }.map { [$0.key] } ?? []
  }
}
