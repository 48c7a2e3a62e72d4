/// The columns that a reader looks for, by every name that a heading may give them.
struct ColumnNames: Sendable {
  struct Match: Sendable {
    let column: Int
    /// 0 for the column's own names, then the further ones in their order.
    let rank: Int
  }

  let columns: [TableColumn]
  private var matches: [String: Match] = [:]

  init(_ columns: [TableColumn]) {
    self.columns = columns
    for (column, sought) in columns.enumerated() {
      for name in sought.names { add(name, Match(column: column, rank: 0)) }
    }
    for (column, sought) in columns.enumerated() {
      for (name, rank) in zip(sought.usage.names, 1...) {
        add(name, Match(column: column, rank: rank))
      }
    }
  }

  func match(_ heading: String) -> Match? {
    // No name is long, and most cells that are asked about hold values.
    heading.utf8.count > 200 ? nil : matches[Heading(heading).key]
  }

  private mutating func add(_ name: String, _ match: Match) {
    let key = Heading(name).key
    if matches[key] == nil { matches[key] = match }
  }
}

/// Which columns of one table are the sought ones.
struct Headings: Sendable {
  /// One for each column of the table; empty where it has none.
  let texts: [String]
  /// The table's columns that have the best names for each sought one, the likeliest first.
  private var found: [TableColumn: [Int]] = [:]
  private let columns: [TableColumn]

  init(_ texts: [String], _ names: ColumnNames) {
    self.texts = texts
    columns = names.columns
    let matches = texts.indices.compactMap { place in
      names.match(texts[place]).map { (place: place, column: $0.column, rank: $0.rank) }
    }
    for match in matches.sorted(by: { ($0.rank, $0.place) < ($1.rank, $1.place) }) {
      let hasOwnName = matches.contains { $0.column == match.column && $0.rank == 0 }
      guard match.rank == 0 || !hasOwnName else { continue }
      found[columns[match.column], default: []].append(match.place)
    }
  }

  subscript(column: TableColumn) -> [Int] { found[column] ?? [] }

  /// Leaves only these of the table's columns for a sought one.
  mutating func keep(_ places: [Int], for column: TableColumn) { found[column] = places }

  /// Says which columns are read as what, and which are not read.
  /// - Parameter sheet: `nil` for a text.
  private func summary(of sheet: String?) -> Note {
    let place = sheet.map { "\(SheetPlace.sheet($0))" } ?? "the headings"
    let taken = columns.flatMap { column in self[column].map { (place: $0, label: column.label) } }
    let read = taken.sorted { $0.place < $1.place }.map { place, label in
      texts[place] == label ? label : "\(name(of: place)) → \(label)"
    }
    let others = DocumentFault.clipped(unread.map(name).joined(separator: ", "), to: 400)
    let list = read.joined(separator: ", ")
    return Note(
      place: place, value: "",
      meaning: others.isEmpty
        ? "columns read: \(list)" : "columns read: \(list); not read: \(others)")
  }

  /// The columns that are not read and look like a sought one: like one that the table lacks, or
  /// with another of its names.
  var lookalikes: [(place: Int, column: TableColumn)] {
    unread.compactMap { place in
      let key = Heading(texts[place]).key
      let column = columns.first { column in
        let usage = column.usage
        return self[column].isEmpty
          ? usage.hints.contains { key.contains($0) }
          : !usage.hints.isEmpty && usage.names.contains(key)
      }
      return column.map { (place, $0) }
    }
  }

  /// The summary, and a note for each of `lookalikes`.
  func notes(of form: TableForm) -> [Note] {
    let doubts = lookalikes.map { place, column in
      Note(
        place: form.place(ofColumn: place), value: texts[place],
        meaning: "not read; if it is the \(column.label), give it alone that heading")
    }
    return [summary(of: form.sheet?.name)] + doubts
  }

  /// Refuses amounts that a heading, or a title above the table, gives in another unit than yuan.
  func checkUnits(titles: [TableRow]) throws(DocumentFault) {
    try checkShares(titles: titles)
    let amounts = columns.filter { $0.usage.measure == .yuan }.flatMap { self[$0] }
    guard !amounts.isEmpty else { return }
    for place in amounts {
      guard let unit = Heading(texts[place]).unit, !Payment.isYuan(unit) else { continue }
      throw .otherUnit(place: "column \(SheetPlace.letters(of: place))", value: texts[place])
    }
    for title in titles {
      let text = title.texts().joined().withoutWideLetters.filter { !$0.isWhitespace }
      guard ["万元", "千元", "亿元", "单位:分"].contains(where: { text.contains($0) }) else { continue }
      throw .otherUnit(place: title.place, value: title.texts().joined(separator: " "))
    }
  }

  /// Refuses a column that is not read, and looks like a missing one on which money depends.
  func checkLookalikes(of form: TableForm) throws(DocumentFault) {
    for (place, column) in lookalikes where self[column].isEmpty && column.usage.measure != nil {
      let text = texts[place]
      let place = form.place(ofColumn: place)
      throw DocumentFault(
        code: "table.unread_column", place: place, value: text,
        description: "\(place) has the heading “\(DocumentFault.clipped(text))”, "
          + "which looks like \(column.label) and is not read.",
        remedy: "If it is that, give it the heading \(column.label); if not, delete the column.")
    }
  }

  /// Whether a row is the headings again, as printed tables have them on each page.
  func isRepeated(by row: TableRow) -> Bool {
    guard let first = texts.firstIndex(where: { !$0.isEmpty }), row[first] == texts[first] else {
      return false
    }
    return texts.indices.allSatisfy { row[$0] == nil || row[$0] == texts[$0] }
  }

  /// The columns that are not read.
  var unread: [Int] {
    let taken = Set(found.values.joined())
    return texts.indices.filter { !taken.contains($0) && !texts[$0].isEmpty }
  }

  private func checkShares(titles: [TableRow]) throws(DocumentFault) {
    let stated = titles.flatMap { $0.texts() }.first { $0.withoutWideLetters.contains("单位:%") }
    for place in columns.filter({ $0.usage.measure == .share }).flatMap({ self[$0] }) {
      let unit = Heading(texts[place]).unit
      let other = unit?.contains { "‰千万".contains($0) } == true ? texts[place] : nil
      guard let text = other ?? (unit == nil ? stated : nil) else { continue }
      throw .unknownValue(
        text, at: "column \(SheetPlace.letters(of: place))",
        accepted: "each share with its sign, and no unit above the column")
    }
  }

  private func name(of place: Int) -> String {
    DocumentFault.clipped(texts[place].split(whereSeparator: \.isNewline).joined(), to: 40)
  }
}
