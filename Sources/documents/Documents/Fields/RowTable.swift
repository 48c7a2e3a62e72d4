/// The columns of a table whose cells are fields of its rows' content.
struct RowTable<Content: Tabular>: Sendable {
  private struct Column: Sendable {
    let column: Int
    let name: String
    let label: String
    let form: Field<Content>.ValueForm
    let isRequired: Bool
    let mayLieAhead: Bool
  }

  private let columns: [Column]

  /// - Parameter names: What each column is called, in order; unknown names are not read.
  init(_ names: [String]) {
    columns = names.enumerated().compactMap { column, name in
      guard let match = Content.fields.match(column: name),
        case .value(let form) = Content.fields.list[match.field].form
      else { return nil }
      let field = Content.fields.list[match.field]
      return Column(
        column: column, name: name, label: field.label, form: form, isRequired: field.isRequired,
        mayLieAhead: field.mayLieAhead)
    }
  }

  /// Takes the fields of a row, and notes the first unusual value of each column.
  func read(_ row: TableRow, _ notes: inout ColumnNotes) throws(DocumentFault) -> Content {
    var content = Content()
    for column in columns {
      let place = { "line \(row.line), \(column.name)" }
      guard let text = row[column.column] else {
        if column.isRequired { throw .missing(column.label, sought: [place()]) }
        continue
      }
      guard column.form.set(text, &content) else { throw column.form.fault(place(), text) }
      if !notes.has(column: column.column), !column.form.isUsual(text),
        let value = column.form.outline(content)?.words
      {
        notes.add(column: column.column, place: place(), value: text, meaning: "read as \(value)")
      }
      if !column.mayLieAhead, let day = column.form.day?(content) {
        notes.add(future: day, column: column.column, place: place(), value: text)
      }
    }
    return content
  }
}

/// Notes about a table: a habit of its writer concerns a whole column, so one note tells it.
struct ColumnNotes: Hashable, Sendable {
  private enum Habit: Hashable {
    case column(Int)
    case remark(String)
    case future(Int)
  }

  /// The day of reading.
  let today: CalendarDate?
  private(set) var list: [Note] = []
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

  /// A row that has no values of its own; the first of its kind tells of all.
  mutating func add(remark meaning: String, line: Int, value: String) {
    guard habits.insert(.remark(meaning)).inserted else { return }
    list.append(Note(place: "line \(line)", value: value, meaning: meaning))
  }

  /// A day that cannot have come yet.
  mutating func add(
    future day: CalendarDate, column: Int, place: @autoclosure () -> String, value: String
  ) {
    guard day.isFuture(on: today), habits.insert(.future(column)).inserted else { return }
    list.append(Note(place: place(), value: value, meaning: "later than the day of reading"))
  }
}
