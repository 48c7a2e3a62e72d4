/// The rows of a text or of a sheet, one by one.
struct TableRows: ~Copyable {
  private var text: RowReader?
  private var sheet: ArraySlice<TableRow> = []

  init(_ text: consuming RowReader) {
    self.text = consume text
  }

  init(_ rows: [TableRow]) {
    sheet = rows[...]
  }

  /// The next row, perhaps an empty one, or `nil` at the end.
  mutating func next() throws(DocumentFault) -> TableRow? {
    if let row = sheet.popFirst() { return row }
    return try text?.next()
  }
}
