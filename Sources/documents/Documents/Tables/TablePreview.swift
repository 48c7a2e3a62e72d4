/// The columns that a command reads from a table.
package struct SoughtTable: Sendable {
  package let columns: [FormColumn]
  /// The table needs one column of each list.
  var alternatives: [[TableColumn]] = []
  /// The columns that it may not have twice.
  var single: [TableColumn]
  /// The columns whose sums must be right.
  package var summed: [TableColumn] = []

  package init(_ columns: [FormColumn]) {
    self.columns = columns
    single = columns.map(\.column)
  }

  init(_ columns: [TableColumn], needing needed: [TableColumn] = []) {
    self.init(
      columns.map {
        FormColumn(
          column: $0, content: $0.usage.measure == .yuan && $0.usage.role == nil ? .yuan : .text,
          isNeeded: needed.contains($0), guidance: "")
      })
  }
}

/// A table as it would be read, for a user who decides about it before anything is written.
package struct TablePreview: Sendable {
  private static let rowsMax: Int = 20

  /// One for each column of the table.
  package let headings: [String]
  /// For each sought column, the letter of the table's; `nil` if there is none.
  package let letters: [String?]
  /// The first rows, each with a value for each sought column.
  package private(set) var rows: [[String]] = []
  package private(set) var count: Int = 0
  package private(set) var notes: [Note] = []
  /// The first reason to refuse the table or one of its rows.
  package private(set) var fault: DocumentFault?

  /// - Returns: `nil` for a file without a row of headings.
  package init?(_ source: ByteSource, _ sought: SoughtTable) throws(DocumentFault) {
    guard let file = try TableFile.read(source, today: nil) else { return nil }
    let names = ColumnNames(sought.columns.map(\.column))
    var found: [HeadedTable] = []
    for forms in file.tables {
      var own: [HeadedTable] = []
      for form in forms {
        let head = try TableHead(form, isHeaded: true) { names.match($0) != nil }
        guard let header = head.header else { continue }
        own.append(
          HeadedTable(form: head.form, titles: head.titles, headings: Headings(header, names)))
      }
      if let best = own.max(by: { $0.headings.fits.count < $1.headings.fits.count }) {
        found.append(best)
      }
    }
    guard let best = found.max(by: { $0.headings.fits.count < $1.headings.fits.count }) else {
      return nil
    }
    headings = best.headings.texts.prefix(best.form.columns).map { text in
      text.firstRange(of: Heading.arrow).map { String(text[..<$0.lowerBound]) } ?? text
    }
    letters = sought.columns.map { form in
      best.headings[form.column].first { $0 < best.form.columns }.map(SheetPlace.letters)
    }
    notes = file.notes
    // Further sheets go on with the same table.
    let columns = names.columns.filter(best.has)
    for var table in found
    where columns.count(where: table.has) * 2 > columns.count || found.count == 1 {
      table.summed = sought.summed
      do { try Self.check(table, sought) } catch { fault = fault ?? error }
      do { try read(table, sought) } catch { fault = fault ?? error }
    }
    if columns.isEmpty { do { try Self.check(best, sought) } catch { fault = error } }
  }

  private static func check(_ table: HeadedTable, _ sought: SoughtTable) throws(DocumentFault) {
    try table.headings.check(table.form, titles: table.titles)
    try table.need(sought.columns.filter(\.isNeeded).map(\.column))
    for columns in sought.alternatives where !columns.contains(where: table.has) {
      try table.need(columns)
    }
    try table.needAtMostOne(of: sought.single)
  }

  private mutating func read(_ table: HeadedTable, _ sought: SoughtTable) throws(DocumentFault) {
    notes += table.notes
    var all = try table.rows()
    while let row = try all.next() {
      count += 1
      guard rows.count < Self.rowsMax else { continue }
      var cells: [String] = []
      for form in sought.columns {
        do { cells.append(try row.shown(form) ?? "") } catch {
          fault = fault ?? error
          cells.append("?")
        }
      }
      rows.append(cells)
    }
    notes += all.notes
  }
}

extension DocumentFault {
  /// For a table of no known kind, what it lacks to be the sought one.
  package func explained(in source: ByteSource, as sought: SoughtTable) -> DocumentFault {
    guard code == "file.unknown_kind", let cause = (try? TablePreview(source, sought))?.fault else {
      return self
    }
    return DocumentFault(
      code: code, place: cause.place, value: cause.value, description: cause.description,
      remedy: cause.remedy)
  }
}
