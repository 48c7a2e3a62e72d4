/// The columns that a command reads from a table.
package struct SoughtTable: Sendable {
  package let columns: [FormColumn]
  /// The table needs one column of each list.
  var alternatives: [[TableColumn]] = []

  package init(_ columns: [FormColumn]) {
    self.columns = columns
  }

  package init(_ columns: [TableColumn], needing needed: [TableColumn] = []) {
    self.init(
      columns.map {
        FormColumn(
          column: $0, content: $0.usage.measure == .yuan && $0.usage.role == nil ? .yuan : .text,
          isNeeded: needed.contains($0), guidance: "")
      })
  }

  /// Why no reader took a file for this table; `nil` if its headings do not tell.
  package func lack(in source: ByteSource) throws(DocumentFault) -> DocumentFault? {
    guard let file = try TableFile.read(source, today: nil), let table = try tables(in: file).best
    else { return nil }
    do {
      try table.headings.check(table.form, titles: table.titles)
      try table.need(needed)
      for columns in alternatives where !columns.contains(where: table.has) {
        try table.need(columns)
      }
    } catch {
      return error
    }
    return nil
  }

  /// The index of the first table of whose needed columns a file has three quarters.
  package static func first(of sought: [SoughtTable], in source: ByteSource) -> Int? {
    guard let file = try? TableFile.read(source, today: nil) else { return nil }
    return sought.firstIndex { one in
      guard let table = try? one.tables(in: file).best else { return false }
      return one.needed.count(where: table.has) * 4 >= one.needed.count * 3
    }
  }

  private var needed: [TableColumn] { columns.filter(\.isNeeded).map(\.column) }

  /// Each text or sheet with headings, even if none of them is known.
  fileprivate func tables(in file: TableFile) throws(DocumentFault) -> [HeadedTable] {
    let names = ColumnNames(columns.map(\.column))
    var found: [HeadedTable] = []
    for forms in file.tables {
      var own: [HeadedTable] = []
      for form in forms where form.sheet?.name.contains(FormColumn.exampleSheet) != true {
        let head = try TableHead(form, isHeaded: true) { names.match($0) != nil }
        guard let header = head.header else { continue }
        own.append(
          HeadedTable(form: head.form, titles: head.titles, headings: Headings(header, names)))
      }
      if let best = own.best { found.append(best) }
    }
    return found
  }
}

extension [HeadedTable] {
  /// The first table with the most known headings.
  fileprivate var best: HeadedTable? {
    self.max { $0.headings.fits.count < $1.headings.fits.count }
  }
}

/// The headings and first rows of a table, also of a faulty one. Only its import judges it.
package struct TablePreview: Sendable {
  /// One for each column of the table.
  package let headings: [String]
  /// For each sought column, the letter of the table's; `nil` if there is none.
  package let letters: [String?]
  /// The first rows, each with a value for each sought column.
  package private(set) var rows: [[String]] = []
  package private(set) var count: Int = 0
  package private(set) var notes: [Note] = []

  /// - Returns: `nil` for a file without a row of headings.
  package init?(_ source: ByteSource, _ sought: SoughtTable, rowsMax: Int = 20)
    throws(DocumentFault)
  {
    guard let file = try TableFile.read(source, today: nil) else { return nil }
    let found = try sought.tables(in: file)
    guard let best = found.best else { return nil }
    headings = best.headings.texts.prefix(best.form.columns).map { text in
      text.firstRange(of: Heading.arrow).map { String(text[..<$0.lowerBound]) } ?? text
    }
    letters = sought.columns.map { form in
      best.headings[form.column].first { $0 < best.form.columns }.map(SheetPlace.letters)
    }
    notes = file.notes
    // Further sheets go on with the same table.
    let columns = sought.columns.map(\.column).filter(best.has)
    for table in found where columns.count(where: table.has) * 2 > columns.count || found.count == 1
    {
      var all = try table.rows()
      while let row = try? all.next() {
        count += 1
        guard rows.count < rowsMax else { continue }
        rows.append(
          sought.columns.map { form in
            (try? row.shown(form) ?? "") ?? table.headings[form.column].first.flatMap {
              row.row[$0]
            } ?? ""
          })
      }
      notes += table.notes + all.notes
    }
  }
}

extension DocumentFault {
  /// For a table of no known kind, what it lacks to be the sought one.
  package func explained(in source: ByteSource, as sought: SoughtTable) -> DocumentFault {
    guard code == "file.unknown_kind", let cause = try? sought.lack(in: source) else {
      return self
    }
    return DocumentFault(
      code: code, place: cause.place, value: cause.value, description: cause.description,
      remedy: cause.remedy)
  }
}
