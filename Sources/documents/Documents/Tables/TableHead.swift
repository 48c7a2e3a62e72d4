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
  /// The rows above the last row of names, or above the values.
  let titles: [TableRow]

  var columns: Int { form.columns }

  /// - Parameter isName: Whether a text is the name of a known field.
  /// - Parameter namesMin: How many such names make a row the header.
  init(_ form: TableForm, namesMin: Int = 2, isName: (String) -> Bool) throws(DocumentFault) {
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
    let header = Self.header(in: rows, namesMin: namesMin, isName: isName)
    // Every known table has more values in a row than a title, or a fact about the file, has.
    let titles =
      header?.rows.lowerBound
      ?? rows.prefix(Self.titlesMax).prefix { $0.texts(most: 3).count < 3 }.count
    let above = header?.rows.upperBound ?? (titles < rows.count ? titles : 0)
    var found = form
    found.rowsAbove = above
    for row in rows.prefix(min(titles, above)) {
      let text = DocumentFault.clipped(row.texts(most: 3).joined(separator: " "))
      found.notes.add(Note(place: row.place, value: text, meaning: "read as a title"))
    }
    self.form = found
    self.header = header?.texts
    self.titles = Array(rows.prefix(header == nil ? above : above - 1))
    self.rows = Array(rows.dropFirst(above))
  }

  /// The row with the most names of fields: a title may have two, and no row of values has. Names
  /// may stand in two rows, with those of groups above those of their columns.
  private static func header(
    in rows: [TableRow], namesMin: Int, isName: (String) -> Bool
  ) -> (rows: Range<Int>, texts: [String])? {
    var best: (rows: Range<Int>, texts: [String])?
    var most = namesMin - 1
    for height in 1...2 {
      for first in 0..<min(titlesMax, max(0, rows.count - height + 1)) {
        let (upper, lower) = (rows[first], rows[first + height - 1])
        guard lower.texts().contains(where: isName) else { continue }
        let count = min(max(upper.count, lower.count), TableForm.columnsMax)
        let texts = (0..<count).map { lower[$0] ?? upper[$0] ?? "" }
        let names = texts.count(where: isName)
        guard names > most else { continue }
        best = (first..<(first + height), texts)
        most = names
      }
    }
    return best
  }

  /// Whether most rows are such content under these names of columns.
  func fits<Content: Tabular>(_ names: [String], _ isContent: (Content) -> Bool) -> Bool {
    let table = RowTable<Content>(names)
    let rows = rows.filter { $0.remark == nil && !table.headings.isRepeated(by: $0) }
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
    for row in rows where row.remark == nil {
      do { _ = try table.read(row, &notes) } catch { return error }
    }
    return nil
  }
}
