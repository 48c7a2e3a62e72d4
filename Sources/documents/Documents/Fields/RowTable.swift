/// The columns of a table whose cells are fields of its rows' content.
struct RowTable<Content: Tabular>: Sendable {
  private struct Column: Sendable {
    let column: Int
    let name: String
    let label: String
    let form: Field<Content>.ValueForm
    let isRequired: Bool
    let mayLieAhead: Bool
    let usage: ColumnUsage
    let isInPercent: Bool
    /// The first column for the same field, if that is another and money depends on it.
    let twin: Int?
  }

  let headings: Headings
  private let columns: [Column]

  /// - Parameter names: What each column is called, in order; unknown names are not read.
  init(_ names: [String]) {
    let sought = Content.fields.columnNames
    var headings = Headings(names, sought)
    var columns: [Column] = []
    for (field, column) in zip(Content.fields.list, sought.columns) {
      guard case .value(let form) = field.form else { continue }
      let measure = column.usage.measure
      var places = headings[column]
      if measure == nil {
        let exact = places.filter { Content.fields.match(column: names[$0]) != nil }
        places = exact.isEmpty ? Array(places.prefix(1)) : exact
        headings.keep(places, for: column)
      }
      columns += places.map { place in
        Column(
          column: place, name: names[place], label: field.label, form: form,
          isRequired: field.isRequired, mayLieAhead: field.mayLieAhead, usage: column.usage,
          isInPercent: Heading(names[place]).isInPercent,
          twin: measure == nil || place == places.first ? nil : places.first)
      }
    }
    self.headings = headings
    self.columns = columns.sorted { $0.column < $1.column }
  }

  /// Takes the fields of a row, and notes the first unusual value of each column.
  func read(_ row: TableRow, _ notes: inout ColumnNotes) throws(DocumentFault) -> Content {
    var content = Content()
    var lack: DocumentFault?
    for column in columns {
      let place = { row.place(of: column.column, named: column.name) }
      let written = try text(at: column.column, in: row, as: column)
      if let twin = column.twin,
        try !column.usage.isSame(text(at: twin, in: row, as: column), written)
      {
        throw .twoValues(row, twin, column.column, headings, of: column.label)
      }
      guard let written else {
        if column.isRequired { lack = lack ?? .missing(column.label, sought: [place()]) }
        continue
      }
      var text = written
      if column.usage.measure == .share {
        let share = try notes.shares.share(of: text, isInPercent: column.isInPercent, at: place())
        if share != DecimalNumber(text) { text = "\(share)" }
      } else if column.form.day != nil {
        text = SerialDate.text(ofUnformatted: text) ?? text
      }
      guard column.form.set(text, &content) else { throw column.form.fault(place(), written) }
      if !notes.has(column: column.column), text != written || !column.form.isUsual(text),
        let value = column.form.outline(content)?.words
      {
        notes.add(
          column: column.column, place: place(), value: written, meaning: "read as \(value)")
      }
      if !column.mayLieAhead, let day = column.form.day?(content) {
        notes.add(future: day, column: column.column, place: place(), value: written)
      }
    }
    if let lack, !content.mayBePartial { throw lack }
    return content
  }

  /// A dash in a name or a specification stays text.
  private func text(at place: Int, in row: TableRow, as column: Column) throws(DocumentFault)
    -> String?
  {
    guard column.usage.measure == nil, !column.usage.isKey else {
      return try headings.text(at: place, in: row, column.usage)
    }
    return try row.value(at: place, named: column.name, maySum: false)
  }
}

/// Notes about a table: a habit of its writer concerns a whole column, so one note tells it.
struct ColumnNotes: Hashable, Sendable {
  private enum Habit: Hashable {
    case column(Int)
    case remark(String, Int)
    case future(Int)
  }

  /// The day of reading.
  let today: CalendarDate?
  private(set) var list: [Note] = []
  var shares = WrittenShares()
  private var habits: Set<Habit> = []

  init(today: CalendarDate? = nil) {
    self.today = today
  }

  func has(column: Int) -> Bool { habits.contains(.column(column)) }

  mutating func add(_ note: Note) { list.append(note) }

  mutating func add(
    column: Int, place: @autoclosure () -> String, value: String, meaning: String
  ) {
    guard habits.insert(.column(column)).inserted else { return }
    let meaning = "\(meaning), like others in this column"
    list.append(Note(place: place(), value: value, meaning: meaning))
  }

  /// A row that has no values of its own. The thirtieth of its kind tells of all later ones.
  mutating func add(remark meaning: String, of row: TableRow, cells: Int = 1) {
    let most = 30
    guard let number = (1...most).first(where: { habits.insert(.remark(meaning, $0)).inserted })
    else { return }
    let text = row.texts(most: cells).joined(separator: " ")
    let meaning = number < most ? meaning : "\(meaning); later ones are not named"
    list.append(Note(place: row.place, value: text, meaning: meaning))
  }

  /// A day that cannot have come yet.
  mutating func add(
    future day: CalendarDate, column: Int, place: @autoclosure () -> String, value: String
  ) {
    guard day.isFuture(on: today), habits.insert(.future(column)).inserted else { return }
    list.append(Note(place: place(), value: value, meaning: "later than the day of reading"))
  }
}
