/// A list without columns: one name on each line, or in each cell.
package enum WordList {
  /// All words of a text in any encoding, or of the only sheet of a workbook.
  /// - Parameter column: Its heading is left out, if the list begins with it.
  package static func words(
    in source: ByteSource, below column: TableColumn
  ) throws(DocumentFault) -> [String] {
    var texts: [String] = []
    if let file = try TableFile.read(source, today: nil), file.text == nil {
      let forms = file.tables.flatMap(\.self)
      guard forms.count < 2 else { throw .severalSheets(forms) }
      try forms.first?.checkSeen()
      for row in forms.first?.sheetRows ?? [] {
        for place in 0..<row.count {
          texts += try [row.value(at: place, named: column.label)].compactMap(\.self)
        }
      }
    } else {
      var lines = try TextLines(source)
      while let line = try lines.next() { texts.append(String(decoding: line, as: UTF8.self)) }
    }
    let words = texts.flatMap { $0.split(whereSeparator: \.isWhitespace) }.map(String.init)
    let hasHeading = words.first.flatMap(ColumnNames([column]).match) != nil
    return Array(words.dropFirst(hasHeading ? 1 : 0))
  }
}
