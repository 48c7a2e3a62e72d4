/// A table that people made: titles, a row of headings, then rows of values, in a text or a sheet.
package struct HeadedTable: Sendable {
  /// Says which columns are read as what, and what is unusual above the values.
  package var notes: [Note] { headings.notes(of: form) + form.notes.list }

  let form: TableForm
  let titles: [TableRow]
  var headings: Headings

  /// The tables of a file that have the wanted columns.
  /// - Parameter isWanted: Decides by the columns that a table has.
  /// - Returns: No table for a file of another kind; notes about the sheets that are left out.
  package static func all(
    in source: ByteSource, columns: [TableColumn], where isWanted: (Set<TableColumn>) -> Bool
  ) throws(DocumentFault) -> (tables: [HeadedTable], notes: [Note]) {
    guard let file = try TableFile.read(source, today: nil) else { return ([], []) }
    return try all(in: file, columns: columns, where: isWanted)
  }

  static func all(
    in file: TableFile, columns: [TableColumn], namesMin: Int = 2,
    where isWanted: (Set<TableColumn>) -> Bool
  ) throws(DocumentFault) -> (tables: [HeadedTable], notes: [Note]) {
    let names = ColumnNames(columns)
    return try file.read { form throws(DocumentFault) in
      let head = try TableHead(form, namesMin: namesMin) { names.match($0) != nil }
      guard let header = head.header else { return nil }
      let headings = Headings(header, names)
      guard isWanted(Set(columns.filter { !headings[$0].isEmpty })) else { return nil }
      try headings.checkUnits(titles: head.titles)
      return HeadedTable(form: head.form, titles: head.titles, headings: headings)
    }
  }

  /// The only table of a file that has a column.
  package static func one(
    in source: ByteSource, with column: TableColumn, beside others: [TableColumn]
  ) throws(DocumentFault) -> HeadedTable? {
    guard let file = try TableFile.read(source, today: nil) else { return nil }
    let columns = [column] + others
    let (tables, _) = try all(in: file, columns: columns, namesMin: 1) { $0.contains(column) }
    guard tables.count < 2 else { throw .severalSheets(tables.map(\.form)) }
    try tables.first?.needAtMostOne(of: columns)
    return tables.first
  }

  package func has(_ column: TableColumn) -> Bool { !headings[column].isEmpty }

  /// Refuses a table that lacks one of these columns.
  package func need(_ columns: [TableColumn]) throws(DocumentFault) {
    guard let column = columns.first(where: { !has($0) }) else { return }
    throw .missing(column, among: headings.texts)
  }

  /// Refuses a table that has two columns for one of these.
  package func needAtMostOne(of columns: [TableColumn]) throws(DocumentFault) {
    guard let column = columns.first(where: { headings[$0].count > 1 }) else { return }
    let texts = headings[column].map { "\(SheetPlace.letters(of: $0)) “\(headings.texts[$0])”" }
    throw .twoColumns(texts, for: column.label)
  }

  /// Refuses a column that is not read, and looks like a missing one on which money depends.
  package func checkLookalikes() throws(DocumentFault) { try headings.checkLookalikes(of: form) }

  /// Refuses a column that is not read, for tables in which any column may decide money.
  package func checkAllRead(except remarks: [String]) throws(DocumentFault) {
    for place in headings.unread where !remarks.contains(Heading(headings.texts[place]).key) {
      let (text, column) = (headings.texts[place], form.place(ofColumn: place))
      throw DocumentFault(
        code: "table.unread_column", place: column, value: text,
        description:
          "\(column) has the heading “\(DocumentFault.clipped(text))”, which is not read.",
        remedy: "Give it a heading of the template, or 备注 if it decides nothing.")
    }
  }

  /// Refuses a table whose row 合计 has another sum of a column. A cell that is no amount is left
  /// to the reader of its row.
  package func checkTotal(of column: TableColumn) throws(DocumentFault) {
    var sum = DecimalNumber.zero
    var stated: Fen?
    var rows = try rows()
    while let row = try rows.next() {
      let amount: Fen?
      do { amount = try row.amount(column) } catch { return }
      if row.isTotal { stated = amount }
      if !row.isSum { sum = sum + DecimalNumber(amount ?? .zero) }
    }
    guard let stated, DecimalNumber(stated) != sum else { return }
    throw .amountsDiffer(place: "合计", stated: stated, sum: sum, of: column.label)
  }

  /// Begins at the first row of values.
  package func rows() throws(DocumentFault) -> Rows {
    Rows(rows: try form.values(), headings: headings)
  }

  /// Reads a table's rows one by one, with those that add up others.
  package struct Rows: ~Copyable {
    /// Names the first remark that was left out.
    package private(set) var notes: [Note] = []
    private var rows: TableRows
    private let headings: Headings

    fileprivate init(rows: consuming TableRows, headings: Headings) {
      self.rows = rows
      self.headings = headings
    }

    package mutating func next() throws(DocumentFault) -> HeadedRow? {
      while let row = try rows.next() {
        guard !row.isEmpty, !headings.isRepeated(by: row) else { continue }
        guard row.isFooter else { return HeadedRow(row: row, headings: headings) }
        guard notes.isEmpty else { continue }
        notes = [Note(place: row.place, value: row.texts()[0], meaning: "a remark, left out")]
      }
      return nil
    }
  }
}

extension DocumentFault {
  static func missing(_ column: TableColumn, among headings: [String]) -> DocumentFault {
    let present = headings.filter { !$0.isEmpty }.joined(separator: ", ")
    let names = (column.names + column.usage.names).joined(separator: ", ")
    return DocumentFault(
      code: "document.value_missing", place: column.label, value: present,
      description: "The table has no column \(column.label); its headings are: "
        + "\(clipped(present, to: 400)).",
      remedy: "Give the column one of these headings: \(names).")
  }

  static func twoColumns(_ headings: [String], for label: String) -> DocumentFault {
    let texts = headings.joined(separator: ", ")
    return DocumentFault(
      code: "table.two_columns", place: label, value: texts,
      description: "The columns \(clipped(texts)) could each be the \(label).",
      remedy: "Give the one that is meant the heading \(label), and the others another.")
  }
}
