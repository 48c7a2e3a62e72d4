/// Hidden or struck-out cells. A filter may be a choice or a leftover, so the user decides.
struct UnseenCells: Sendable {
  enum Mark: Sendable {
    case hidden, struck
    /// A part of its text, or by a rule that is not evaluated.
    case inPart
  }

  /// By line. A row is struck out if most of its cells are.
  var rows: [Int: Mark] = [:]
  var columns: Set<Int> = []
  /// By line and column, in the other rows.
  var cells: [Int: [Int: Mark]] = [:]

  var isEmpty: Bool { rows.isEmpty && columns.isEmpty && cells.isEmpty }
}

extension Workbook.Sheet {
  /// Most rows, and most columns, that notes name.
  private static let namedMax: Int = 5

  /// With empty cells for those that are not seen. Hidden rows stay, since a sum may count them.
  var withoutUnseenCells: Workbook.Sheet {
    guard !unseen.columns.isEmpty || !unseen.cells.isEmpty else { return self }
    let seen = rows.map { row in
      var row = row
      for column in 0..<row.count where unseen.columns.contains(column) {
        row.set(column, to: "", flaw: nil)
      }
      for (column, mark) in unseen.cells[row.line] ?? [:] {
        let text = mark == .inPart ? row[column] : nil
        row.set(column, to: text ?? "", flaw: text.map { _ in .struckInPart })
      }
      return row
    }
    return Workbook.Sheet(name: name, rows: seen, unseen: unseen, share: share)
  }

  func notesOnUnseen(areRead: Bool) -> [Note] {
    guard !unseen.isEmpty else { return [] }
    func note(_ place: SheetPlace, _ value: String?, _ mark: UnseenCells.Mark) -> Note {
      let (place, value) = ("\(place)", value ?? "")
      return switch (mark, areRead) {
      case (.hidden, true): Note(place: place, value: value, meaning: "hidden, and read")
      case (.hidden, false): Note(place: place, value: value, meaning: "hidden, and left out")
      case (_, true): Note(place: place, value: value, meaning: "struck out, and read")
      case (_, false): Note(place: place, value: value, meaning: "struck out, and left out")
      }
    }
    var notes = unseen.columns.sorted().prefix(Self.namedMax).map { column in
      note(.column(column, sheet: name), rows.lazy.compactMap { $0[column] }.first, .hidden)
    }
    let marked = rows.filter { unseen.rows[$0.line] != nil || unseen.cells[$0.line] != nil }
    for row in marked.prefix(Self.namedMax) {
      if let mark = unseen.rows[row.line] {
        notes.append(note(.row(row.line, sheet: name), row.shortText, mark))
      } else if let (column, mark) = unseen.cells[row.line]?.min(by: { $0.key < $1.key }) {
        notes.append(note(.cell(column: column, row: row.line, sheet: name), row[column], mark))
      }
    }
    guard marked.count > Self.namedMax else { return notes }
    return notes + [
      Note(sheet: name, meaning: "rows that are hidden or struck out: \(marked.count)")
    ]
  }
}

extension TableForm {
  /// Refuses a sheet whose values depend on what it hides or strikes out, until the user chooses.
  /// - Parameters:
  ///   - columns: Those that are read; `nil` for all.
  ///   - roles: Tells the rows that are read; `nil` for all.
  func checkSeen(columns: [Int]? = nil, _ roles: RowRoles? = nil) throws(DocumentFault) {
    guard choices.cells == nil, let sheet, !sheet.unseen.isEmpty else { return }
    let unseen = sheet.unseen
    let (first, last) = (headingRows.first?.line ?? 0, headingRows.last?.line ?? 0)
    for row in sheet.rows where row.line >= first {
      let isHeading = row.line <= last
      guard isHeading || roles.map({ $0.role(of: row) == .values }) ?? true else { continue }
      if !isHeading, unseen.rows[row.line] != nil { throw .unseen(row.place, row.shortText) }
      for column in columns ?? Array(0..<row.count) {
        guard let text = row[column] else { continue }
        if unseen.cells[row.line]?[column] != nil {
          throw .unseen(
            "\(SheetPlace.cell(column: column, row: row.line, sheet: sheet.name))", text)
        }
        if !isHeading, unseen.columns.contains(column) {
          throw .unseen(place(ofColumn: column), headingRows.last?[column] ?? text)
        }
      }
    }
  }
}

extension TableRow {
  /// The first cell that is more than a serial number.
  fileprivate var shortText: String {
    let texts = texts(most: 2)
    return texts.first { $0.count > 5 || Int($0) == nil } ?? texts.first ?? ""
  }
}

extension DocumentFault {
  fileprivate static func unseen(_ place: String, _ value: String) -> DocumentFault {
    DocumentFault(
      code: "table.hidden_cells", place: place, value: value,
      description: "\(place), with “\(clipped(value))”, is hidden, filtered away or struck out.",
      remedy: "Say which cells count: --cells visible, or --cells all.")
  }
}
