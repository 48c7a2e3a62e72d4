/// Puts the rows of a table together, in bounded memory. Cells may have line breaks in them.
struct RowReader: ~Copyable {
  /// Most lines of one row.
  static let linesMax = 1_000

  /// Cells of a row.
  let columns: Int
  private let separator: UInt8
  private var lines: LineReader
  private var line = 0
  /// A row that the next line may continue.
  private var open: TableRow?

  init(
    _ source: TextSource, columns: Int, separator: UInt8 = UInt8(ascii: "\t")
  ) throws(DocumentFault) {
    lines = try LineReader(source)
    self.columns = columns
    self.separator = separator
  }

  /// The next row, perhaps an empty one, or `nil` at the end.
  mutating func next() throws(DocumentFault) -> TableRow? {
    try separator == UInt8(ascii: "\t") ? nextWithTabs() : nextWithQuotes()
  }

  /// - A line with all cells is a row; one without any separator continues the cell above it.
  /// - A line with fewer cells is continued by the next, unless that has all cells: then the cells
  ///   at the end of the first were left out.
  private mutating func nextWithTabs() throws(DocumentFault) -> TableRow? {
    while let text = try lines.line() {
      line += 1
      var next = TableRow(line: line, text, separator: separator, hasQuotes: false)
      if next.count > columns {
        next = TableRow(line: line, text, separator: separator, hasQuotes: true)
        guard next.count <= columns, !next.isOpen else { throw .cellsDiffer(next, columns) }
      }
      guard var row = open else {
        if next.count > 1 || next[0] != nil { open = next }
        continue
      }
      let joined = row.count + next.count - 1
      let isFooter = row.count == columns && next.count == 1 && next[0]?.isFooter == true
      if next.count < columns, joined <= columns, !isFooter {
        try join(next, to: &row)
        open = row
        continue
      }
      guard row.count == columns || next.count == columns else {
        throw .cellsDiffer(row.count == columns ? next : row, columns)
      }
      open = next
      return row
    }
    defer { open = nil }
    guard let row = open else { return nil }
    // A file that was cut ends within a row and without a line break.
    guard row.count == columns || lines.isEnded || row[0]?.isFooter == true else {
      throw .cutTable(line: row.line)
    }
    return row
  }

  /// A row may have fewer cells, or more that are empty: programs do both at its end.
  private mutating func nextWithQuotes() throws(DocumentFault) -> TableRow? {
    if open == nil { open = try nextRecord() }
    guard var row = open.take() else { return nil }
    if 2..<columns ~= row.count, let next = try nextRecord() {
      // A break in a cell without quotes leaves two parts of a row.
      if row.count + next.count - 1 == columns, next[0].flatMap(CodeText.read) == nil {
        try join(next, to: &row)
      } else {
        open = next
      }
    }
    if row.count > columns, (columns..<row.count).contains(where: { row[$0] != nil }) {
      throw .cellsDiffer(row, columns, unquoted: separator)
    }
    guard row.count >= columns || row.count == 1 || open != nil || lines.isEnded else {
      throw .cutTable(line: row.line)
    }
    return row
  }

  /// The next line, with those after it as long as a cell in quotes goes on.
  private mutating func nextRecord() throws(DocumentFault) -> TableRow? {
    guard let text = try lines.line() else { return nil }
    line += 1
    var row = TableRow(line: line, text, separator: separator, hasQuotes: true)
    while row.isOpen {
      guard let text = try lines.line() else { throw .cutTable(line: row.line) }
      line += 1
      let next = TableRow(
        line: line, text, separator: separator, hasQuotes: true, isOpen: true)
      try join(next, to: &row)
    }
    return row
  }

  private func join(_ next: TableRow, to row: inout TableRow) throws(DocumentFault) {
    guard line - row.line < Self.linesMax else { throw .cellsDiffer(row, columns) }
    guard row.bytesCount + next.bytesCount <= LineReader.lineBytesMax else {
      throw .valueTooLong(
        place: "the row on line \(row.line)", bytes: row.bytesCount + next.bytesCount,
        limit: LineReader.lineBytesMax)
    }
    row.join(next)
  }
}

extension String {
  /// Whether a line of its own is what people write below a table.
  fileprivate var isFooter: Bool {
    hasPrefix("#") || hasPrefix("以下空白") || hasPrefix("制表") || SumLabel([self]) != nil
  }
}

extension DocumentFault {
  /// A row has more or fewer cells than the others.
  /// - Parameter separator: The sign between cells, where one may stand in a cell without quotes.
  static func cellsDiffer(
    _ row: TableRow, _ columns: Int, unquoted separator: UInt8? = nil
  ) -> DocumentFault {
    let sign = separator.map { String(Unicode.Scalar($0)) }
    return DocumentFault(
      code: "document.cells_differ", place: "line \(row.line)", value: "\(row.count) cells",
      description: "Line \(row.line) has \(row.count) cells; the other rows have \(columns).",
      remedy: sign.map { "Put quotes around cells that have “\($0)” in them, or save with tabs." }
        ?? "Fetch the file again; programs for spreadsheets change such files.")
  }

  /// A table ends within a row.
  static func cutTable(line: Int) -> DocumentFault {
    DocumentFault(
      code: "document.truncated", place: "line \(line)", value: "a part of a row",
      description: "The file ends in the middle of the row on line \(line).",
      remedy: "Fetch the file again from where it was issued; its end is missing.")
  }
}
