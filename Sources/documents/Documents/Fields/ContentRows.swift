/// Reads the rows of a table as typed content, one by one.
struct ContentRows<Content: Tabular>: ~Copyable {
  private var rows: RowReader
  private let table: RowTable<Content>
  private var rowsAbove: Int
  private(set) var notes: ColumnNotes
  /// The line where the last row begins.
  private(set) var line = 0

  /// - Parameter names: The names of the columns, in order.
  init(_ form: TableForm, names: [String]) throws(DocumentFault) {
    rows = try form.rows()
    table = RowTable(names)
    (rowsAbove, notes) = (form.rowsAbove, form.notes)
  }

  /// The content of the next row, or `nil` at the end.
  mutating func next() throws(DocumentFault) -> Content? {
    while let row = try rows.next() {
      if row.isEmpty { continue }
      guard rowsAbove == 0 else {
        rowsAbove -= 1
        continue
      }
      line = row.line
      if let meaning = Self.remark(row) {
        notes.add(remark: meaning, line: line, value: row.texts(most: 1).first ?? "")
      } else {
        return try table.read(row, &notes)
      }
    }
    return nil
  }

  /// What a row is that people add to a table; `nil` for one of values.
  private static func remark(_ row: TableRow) -> String? {
    if row.isSum { return "a sum of other rows, left out" }
    let texts = row.texts(most: 2)
    // A code alone is a row whose values were lost.
    return texts.count == 1 && CodeText.read(texts[0]) == nil ? "a remark, left out" : nil
  }
}
