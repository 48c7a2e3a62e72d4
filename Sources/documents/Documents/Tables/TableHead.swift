/// The first rows of a table, and the names of its columns.
struct TableHead {
  /// Most rows of values that are kept.
  static let rowsMax = 20
  /// Most rows that are looked at, also empty ones.
  private static let linesMax = 200
  /// Most rows of titles above headings, and above a table without them.
  private static let titlesMax = (headed: 60, bare: 10)

  /// With as many rows above the first values as were found here.
  let form: TableForm
  let rows: [TableRow]
  /// The names of the columns, if a row has them.
  let header: [String]?
  /// The rows above the last row of names, or above the values.
  let titles: [TableRow]

  var columns: Int { form.columns }

  /// - Parameter isName: Whether a text is the name of a known field.
  /// - Parameter namesMin: How many such names make a row the header.
  /// - Parameter isHeaded: Whether the table has headings, even if none is known.
  init(
    _ form: TableForm, namesMin: Int = 2, isHeaded: Bool = false, isName: (String) -> Bool
  ) throws(DocumentFault) {
    var reader = try form.rows()
    var rows: [TableRow] = []
    for _ in 0..<Self.linesMax where rows.count < Self.titlesMax.headed + Self.rowsMax {
      do throws(DocumentFault) {
        guard let row = try reader.next() else { break }
        if !row.isEmpty { rows.append(row) }
      } catch {
        // Whoever reads the table meets the bad row again, and can say more about it.
      }
    }
    let choices = form.choices
    var header = HeadingRows.find(in: rows, namesMin: namesMin) { isName($0) || choices.names($0) }
    if header == nil, isHeaded || !choices.columns.isEmpty {
      header = HeadingRows.widest(in: rows, columns: form.columns)
    }
    // Every known table has more values in a row than a title, or a fact about the file, has.
    let titles =
      header?.range.lowerBound
      ?? rows.prefix(Self.titlesMax.bare).prefix { $0.texts(most: 3).count < 3 }.count
    let above = header?.range.upperBound ?? (titles < rows.count ? titles : 0)
    var found = form
    found.rowsAbove = above
    found.headingRows = header.map { Array(rows[$0.range]) } ?? []
    for row in rows.prefix(min(titles, above)) {
      let text = DocumentFault.clipped(row.texts(most: 3).joined(separator: " "))
      found.notes.add(Note(place: row.place, value: text, meaning: "read as a title"))
    }
    self.form = found
    self.header = header.map { choices.applied(to: $0.texts, width: form.columns) }
    self.titles = Array(rows.prefix(header?.main ?? above))
    self.rows = Array(rows.dropFirst(above).prefix(Self.rowsMax))
  }

  /// Whether most rows are such content under these names of columns.
  func fits<Content: Tabular>(_ names: [String], _ isContent: (Content) -> Bool) -> Bool {
    let table = RowTable<Content>(names)
    let rows = values(under: table.headings)
    let fitting = rows.count { row in
      var notes = ColumnNotes()
      return (try? table.read(row, &notes)).map(isContent) ?? false
    }
    return fitting * 2 > rows.count
  }

  /// The fault of the first bad row, read under these names.
  func fault<Content: Tabular>(_ names: [String], of type: Content.Type) -> DocumentFault? {
    let table = RowTable<Content>(names)
    var notes = ColumnNotes()
    for row in values(under: table.headings) {
      do { _ = try table.read(row, &notes) } catch { return error }
    }
    return nil
  }

  private func values(under headings: Headings) -> [TableRow] {
    let roles = RowRoles(headings, form)
    return rows.filter { roles.role(of: $0) == .values }
  }
}
