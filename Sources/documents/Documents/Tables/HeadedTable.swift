/// A table that people made: titles, a row of headings, then rows of values, in a text or a sheet.
package struct HeadedTable: Sendable {
  /// Says which columns are read as what, and what is unusual above the values.
  package var notes: [Note] { headings.notes(of: form) + form.notes.list + sheetNotes }

  let form: TableForm
  let titles: [TableRow]
  var headings: Headings
  /// The columns whose sums must be right.
  package var summed: [TableColumn] = []
  /// For the only table of a file, the notes about the sheets that are left out.
  var sheetNotes: [Note] = []
  /// The refusal of a sheet with amounts that is left out.
  var unreadSheet: DocumentFault?

  /// The tables of a file that have the wanted columns.
  /// - Parameter sheets: Chooses sheets by name, which a text lacks. The others get no note.
  /// - Parameter isWanted: Decides by the columns that a table has.
  /// - Returns: No table for a file of another kind; notes about the sheets that are left out.
  package static func all(
    in source: ByteSource, columns: [TableColumn], sheets: (String?) -> Bool = { _ in true },
    where isWanted: (Set<TableColumn>) -> Bool
  ) throws(DocumentFault) -> (tables: [HeadedTable], notes: [Note]) {
    guard var file = try TableFile.read(source, today: nil) else { return ([], []) }
    file.tables.removeAll { !sheets($0.first?.sheet?.name) }
    return try all(in: file, columns: columns, where: isWanted)
  }

  static func all(
    in file: TableFile, columns: [TableColumn], namesMin: Int = 2, isLiteral: Bool = false,
    where isWanted: (Set<TableColumn>) -> Bool
  ) throws(DocumentFault) -> (tables: [HeadedTable], notes: [Note]) {
    try all(
      in: file, ColumnNames(columns), namesMin: namesMin, isLiteral: isLiteral, where: isWanted)
  }

  /// The same for a reader that has prepared its columns' names once.
  static func all(
    in file: TableFile, _ names: ColumnNames, namesMin: Int = 2, isLiteral: Bool,
    where isWanted: (Set<TableColumn>) -> Bool
  ) throws(DocumentFault) -> (tables: [HeadedTable], notes: [Note]) {
    var found = try file.read { form throws(DocumentFault) -> HeadedTable? in
      let head = try TableHead(form, namesMin: namesMin) { names.match($0) != nil }
      guard let header = head.header else { return nil }
      let headings = Headings(header, names, isLiteral: isLiteral)
      guard isWanted(Set(names.columns.filter { !headings[$0].isEmpty })) else { return nil }
      try headings.check(head.form, titles: head.titles)
      return HeadedTable(form: head.form, titles: head.titles, headings: headings)
    }
    if let sheet = try file.checkSheets(beside: found.tables.map(\.form), names) {
      found.tables[0].unreadSheet = sheet
    }
    return found
  }

  /// The only table of a file that has a column.
  package static func one(
    in source: ByteSource, with column: TableColumn, beside others: [TableColumn]
  ) throws(DocumentFault) -> HeadedTable? {
    guard let file = try TableFile.read(source, today: nil) else { return nil }
    let columns = [column] + others
    let (tables, notes) = try all(in: file, columns: columns, namesMin: 1) { $0.contains(column) }
    guard tables.count < 2 else { throw .severalSheets(tables.map(\.form)) }
    var table = tables.first
    try table?.needAtMostOne(of: columns)
    table?.sheetNotes = notes
    return table
  }

  package func has(_ column: TableColumn) -> Bool { !headings[column].isEmpty }

  /// Refuses a table that lacks one of these columns.
  package func need(_ columns: [TableColumn]) throws(DocumentFault) {
    guard let column = columns.first(where: { !has($0) }) else { return }
    throw .missing(column, among: headings.texts, of: form)
  }

  /// Refuses a table that has two columns for one of these, unless they agree on a person, an
  /// account or an amount.
  package func needAtMostOne(of columns: [TableColumn]) throws(DocumentFault) {
    for column in columns where headings[column].count > 1 {
      guard column.usage.isCompared else {
        let texts = headings[column].map { "\(SheetPlace.letters(of: $0)) “\(headings.texts[$0])”" }
        throw .twoColumns(texts, for: column.label)
      }
      var rows = try rows()
      while let row = try rows.next() { _ = try headings.text(of: column, in: row.row) }
    }
  }

  /// Refuses a column that is not read, and looks like a missing one on which money depends.
  package func checkLookalikes() throws(DocumentFault) { try headings.checkLookalikes(of: form) }

  /// Begins at the first row of values.
  package func rows() throws(DocumentFault) -> Rows {
    Rows(rows: try ValueRows(form, headings, summed: summed), headings: headings)
  }

  /// Reads a table's rows of values one by one.
  package struct Rows: ~Copyable {
    private var rows: ValueRows
    private let headings: Headings
    private var leftOut: ColumnNotes = ColumnNotes()

    fileprivate init(rows: consuming ValueRows, headings: Headings) {
      self.rows = rows
      self.headings = headings
    }

    /// Names the first sums and remarks that were left out.
    package var notes: [Note] { leftOut.list }

    /// Whether a row so far has stated the sum of all.
    var hasTotal: Bool { rows.hasTotal }

    package mutating func next() throws(DocumentFault) -> HeadedRow? {
      try rows.next(&leftOut).map { HeadedRow(row: $0, headings: headings) }
    }
  }
}

extension DocumentFault {
  static func missing(
    _ column: TableColumn, among headings: [String], of form: TableForm
  ) -> DocumentFault {
    let present = Headings.list(headings)
    let names = (column.names + column.usage.names).prefix(12).joined(separator: ", ")
    let place = form.headingRows.first?.place ?? column.label
    return DocumentFault(
      code: "document.value_missing", place: column.label, value: present,
      description: "The table has no column \(column.label); the headings in \(place) are: "
        + "\(clipped(present, to: 400)).",
      remedy:
        "Name the column with --column \(column.label)=LETTER, or give it one of these "
        + "headings: \(names)."
    )
  }

  static func twoColumns(_ headings: [String], for label: String) -> DocumentFault {
    let texts = headings.joined(separator: ", ")
    return DocumentFault(
      code: "table.two_columns", place: label, value: texts,
      description: "The columns \(clipped(texts)) could each be the \(label).",
      remedy: "Name the one that is meant with --column \(label)=LETTER.")
  }
}
