/// The first rows of a table, and the names of its columns.
struct TableHead {
  /// Most rows that are kept.
  static let rowsMax = 20
  /// Most rows that are looked at, also empty ones.
  private static let linesMax = 200
  /// Most rows of titles above a table.
  private static let titlesMax = 10

  /// With as many rows above the first values as were found here.
  let form: TableForm
  let rows: [TableRow]
  /// The names of the columns, if a row has them.
  let header: [String]?

  var columns: Int { form.columns }

  /// - Parameter isName: Whether a text is the name of a known field.
  init(_ form: TableForm, isName: (String) -> Bool) throws(DocumentFault) {
    var reader = try form.rows()
    var rows: [TableRow] = []
    for _ in 0..<Self.linesMax where rows.count < Self.rowsMax {
      do throws(DocumentFault) {
        guard let row = try reader.next() else { break }
        if !row.isEmpty { rows.append(row) }
      } catch {
        // Whoever reads the table meets the bad row again, and can say more about it.
      }
    }
    // No row of values has two names of fields.
    let header = rows.prefix(Self.titlesMax).firstIndex { $0.texts().count(where: isName) > 1 }
    // Every known table has more values in a row than a title, or a fact about the file, has.
    let titles = header ?? rows.prefix(Self.titlesMax).prefix { $0.texts(most: 3).count < 3 }.count
    let above = header.map { $0 + 1 } ?? (titles < rows.count ? titles : 0)
    var found = form
    found.rowsAbove = above
    for row in rows.prefix(min(titles, above)) {
      let text = DocumentFault.clipped(row.texts(most: 3).joined(separator: " "))
      found.notes.add(Note(place: "line \(row.line)", value: text, meaning: "read as a title"))
    }
    self.form = found
    self.header = header.map { place in (0..<rows[place].count).map { rows[place][$0] ?? "" } }
    self.rows = Array(rows.dropFirst(above))
  }

  /// Whether most rows are such content under these names of columns.
  func fits<Content: Tabular>(_ names: [String], _ isContent: (Content) -> Bool) -> Bool {
    let table = RowTable<Content>(names)
    let fitting = rows.count { row in
      var notes = ColumnNotes()
      return (try? table.read(row, &notes)).map(isContent) ?? false
    }
    return fitting * 2 > rows.count
  }

  /// What is wrong with the first row, read under these names.
  func fault<Content: Tabular>(_ names: [String], of type: Content.Type) -> DocumentFault? {
    guard let row = rows.first else { return nil }
    do throws(DocumentFault) {
      var notes = ColumnNotes()
      _ = try RowTable<Content>(names).read(row, &notes)
      return nil
    } catch {
      return error
    }
  }
}
