/// Reads the rows of a table as typed content, one by one.
struct ContentRows<Content: Tabular>: ~Copyable {
  private var rows: TableRows
  private let table: RowTable<Content>
  private(set) var notes: ColumnNotes
  /// The row of the last content.
  private(set) var row: TableRow?

  /// - Parameter names: The names of the columns, in order.
  init(_ form: TableForm, names: [String]) throws(DocumentFault) {
    rows = try form.values()
    table = RowTable(names)
    notes = form.notes
  }

  /// The content of the next row, or `nil` at the end.
  mutating func next() throws(DocumentFault) -> Content? {
    while let row = try rows.next() {
      if row.isEmpty || table.headings.isRepeated(by: row) { continue }
      if let meaning = row.remark {
        notes.add(remark: meaning, place: row.place, value: row.texts(most: 1).first ?? "")
      } else {
        self.row = row
        return try table.read(row, &notes)
      }
    }
    return nil
  }
}

extension TableRow {
  /// What a row is that people add to a table; `nil` for one of values.
  var remark: String? {
    if isSum { return "a sum of other rows, left out" }
    let texts = texts(most: 2)
    // A code alone is a row whose values were lost.
    let isRemark = texts.count == 1 && CodeText.read(texts[0]) == nil || isFooter
    return isRemark ? "a remark, left out" : nil
  }
}
