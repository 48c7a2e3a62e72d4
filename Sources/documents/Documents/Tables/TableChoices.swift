/// The user's answers to what a table leaves open.
package struct TableChoices: Hashable, Sendable {
  /// Which cells count in a sheet that hides some or strikes them out.
  package enum Cells: String, CaseIterable, Sendable {
    case visible, all
  }

  /// A column that the user has named.
  struct Column: Hashable, Sendable {
    /// Such as 申请金额.
    let name: String
    /// Its heading or letter in the table; empty if the table has no such column.
    let heading: String
  }

  /// For a file that is only shown.
  package static let showing: TableChoices = TableChoices(cells: .all)

  /// `nil` refuses a table whose values depend on it.
  package var cells: Cells?
  private(set) var columns: [Column] = []

  package init(cells: Cells? = nil) {
    self.cells = cells
  }

  /// - Parameter columns: Each as `NAME=HEADING` or `NAME=LETTER`.
  package init(cells: String?, columns: [String]) throws(DocumentFault) {
    self.cells = cells.flatMap(Cells.init)
    if let cells, self.cells == nil {
      throw .unknownValue(cells, at: "--cells", accepted: "visible or all")
    }
    for text in columns {
      let parts = text.withoutWideLetters
        .split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        .map { String($0).withoutSpaceAround }
      guard parts.count == 2, !parts[0].isEmpty, self.columns.count < TableForm.columnsMax else {
        throw .unknownValue(text, at: "--column", accepted: "NAME=HEADING, such as 金额=应发数")
      }
      self.columns.append(Column(name: parts[0], heading: parts[1]))
    }
  }

  /// Whether the user has named the column below this text.
  func names(_ text: String) -> Bool {
    columns.contains { Heading.folded($0.heading) == Heading.folded(text) }
  }

  /// The headings, each with the name that the user gave it. A column that the table lacks stands
  /// beyond its last one, where all cells are empty.
  func applied(to headings: [String], width: Int) -> [String] {
    var named = headings
    for column in columns {
      if column.heading.isEmpty {
        named += Array(repeating: "", count: max(0, width - named.count))
        named.append(Heading.arrow + column.name)
      } else if let place = Self.place(of: column.heading, in: headings),
        named[place] == headings[place]
      {
        named[place] += Heading.arrow + column.name
      }
    }
    return named
  }

  private static func place(of heading: String, in headings: [String]) -> Int? {
    let sought = Heading.folded(heading)
    let whole = headings.indices.filter { Heading.folded(headings[$0]) == sought }
    let found =
      whole.isEmpty ? headings.indices.filter { Heading(headings[$0]).key == sought } : whole
    if found.count == 1 { return found[0] }
    return headings.indices.first { SheetPlace.letters(of: $0) == heading.uppercased() }
  }
}
