/// Reads the rows of a table as typed content, one by one.
struct ContentRows<Content: Tabular>: ~Copyable {
  private var rows: ValueRows
  private let table: RowTable<Content>
  private(set) var notes: ColumnNotes
  /// The row of the last content.
  private(set) var row: TableRow?

  /// - Parameter names: The names of the columns, in order.
  init(_ form: TableForm, names: [String]) throws(DocumentFault) {
    let table = RowTable<Content>(names)
    self.table = table
    notes = form.notes
    rows = try ValueRows(form, table.headings)
  }

  /// The content of the next row, or `nil` at the end.
  mutating func next() throws(DocumentFault) -> Content? {
    guard let row = try rows.next(&notes) else { return nil }
    self.row = row
    return try table.read(row, &notes)
  }
}
