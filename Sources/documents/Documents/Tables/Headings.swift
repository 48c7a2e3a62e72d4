/// Which columns of one table are the sought ones.
struct Headings: Sendable {
  private typealias Candidate = (place: Int, match: ColumnNames.Match)

  /// One for each column of the table; empty where it has none.
  let texts: [String]
  /// Whether only the names count, and each cell is what it says: a sealed table keeps its values.
  let isLiteral: Bool
  let columns: [TableColumn]
  /// The table's columns that have the best names for each sought one, the likeliest first.
  private var found: [TableColumn: [Int]] = [:]
  /// By the place of each column that has a known name.
  private(set) var fits: [Int: ColumnNames.Fit] = [:]
  /// The columns that may give the unit of a row's amounts.
  let units: [Int]

  init(_ texts: [String], _ names: ColumnNames, isLiteral: Bool = false) {
    self.texts = texts
    self.isLiteral = isLiteral
    columns = names.columns
    units =
      isLiteral ? [] : texts.indices.filter { ["单位", "金额单位"].contains(Heading(texts[$0]).key) }
    let all: [Candidate] = texts.indices.compactMap { place in
      (isLiteral ? names.matchName(texts[place]) : names.match(texts[place])).map { (place, $0) }
    }
    for (place, match) in all { fits[place] = match.fit }
    for (column, own) in Dictionary(grouping: all, by: \.match.column) {
      found[columns[column]] = best(of: own, columns[column].usage).map(\.place)
    }
  }

  subscript(column: TableColumn) -> [Int] { found[column] ?? [] }

  /// The candidates between which the headings do not decide.
  private func best(of candidates: [Candidate], _ usage: ColumnUsage) -> [Candidate] {
    var left = candidates.filter { $0.match.fit != .other }.sorted {
      (max($0.match.fit, .plain), $0.match.rank, $0.place)
        < (max($1.match.fit, .plain), $1.match.rank, $1.place)
    }
    func prefer(_ isBetter: (Candidate) -> Bool) {
      if left.contains(where: isBetter) { left = left.filter(isBetter) }
    }
    prefer { $0.match.fit == .chosen }
    if usage.role != .result, left.contains(where: { $0.match.fit == .owned }) {
      prefer {
        [.owned, .remarked].contains($0.match.fit) || usage.isOwner(Heading(texts[$0.place]).key)
      }
    }
    guard !usage.isCompared || isLiteral else { return left }
    if usage.measure == nil { prefer { $0.match.fit <= .plain } }
    prefer { $0.match.rank == 0 }
    if usage.role == .holder, !isLiteral, left.first?.match.rank != 0 {
      prefer { usage.isOwner(Heading(texts[$0.place]).key) }
    }
    return left
  }

  /// The text of a sought column in a row; `nil` also for a mark that stands for no value.
  /// - Throws: If two columns could be that person, account or amount, and differ.
  func text(of column: TableColumn, in row: TableRow, isAmount: Bool = false) throws(DocumentFault)
    -> String?
  {
    let (places, usage) = (self[column], column.usage)
    guard let first = places.first else { return nil }
    var text = try self.text(at: first, in: row, usage, isAmount: isAmount)
    for place in places.dropFirst() where usage.isCompared {
      guard let other = try self.text(at: place, in: row, usage, isAmount: isAmount) else {
        continue
      }
      if text == nil, fits[place, default: .plain] <= .plain { text = other }
      guard usage.isSame(text, other) else {
        throw .twoValues(row, first, place, self, of: column.label)
      }
    }
    return text
  }

  func text(
    at place: Int, in row: TableRow, _ usage: ColumnUsage, isAmount: Bool = false
  ) throws(DocumentFault) -> String? {
    let maySum = isAmount || usage.measure == .yuan || usage.role == .quantity
    let text = try row.value(
      at: place, named: texts[place], maySum: maySum && usage.role != .threshold)
    return isLiteral ? text : text.flatMap { usage.isNoValue($0) ? nil : $0 }
  }

  /// Leaves only these of the table's columns for a sought one.
  mutating func keep(_ places: [Int], for column: TableColumn) { found[column] = places }

  /// Says which columns are read as what, and which are not read.
  /// - Parameter sheet: `nil` for a text.
  private func summary(of sheet: String?) -> Note {
    let place = sheet.map { "\(SheetPlace.sheet($0))" } ?? "the headings"
    let taken = columns.flatMap { column in self[column].map { (place: $0, label: column.label) } }
    let read = taken.sorted { $0.place < $1.place }.map { place, label in
      texts[place] == label || fits[place] == .chosen
        ? name(of: place) : "\(name(of: place)) → \(label)"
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
      let key = Heading(texts[place]).names.joined()
      let column = columns.first { column in
        let usage = column.usage
        return self[column].isEmpty
          ? usage.hints.contains { key.contains($0) }
          : !usage.hints.isEmpty && usage.names.contains(key) && fits[self[column][0]] != .chosen
      }
      return column.map { (place, $0) }
    }
  }

  /// The summary, and a note for each of `lookalikes`.
  func notes(of form: TableForm) -> [Note] {
    let doubts = lookalikes.map { place, column in
      Note(
        place: form.place(ofColumn: place), value: texts[place],
        meaning: "not read; if it is the \(column.label), name it with --column")
    }
    return [summary(of: form.sheet?.name)] + doubts
  }

  /// The columns that are not read.
  var unread: [Int] {
    let taken = Set(found.values.joined())
    return texts.indices.filter { !taken.contains($0) && !texts[$0].isEmpty }
  }

  private func name(of place: Int) -> String {
    DocumentFault.clipped(texts[place].split(whereSeparator: \.isNewline).joined(), to: 40)
  }
}
