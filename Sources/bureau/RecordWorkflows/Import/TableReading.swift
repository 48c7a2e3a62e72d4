package import Documents
package import Wording

/// The outcome of reading a table for its import, before anything is written.
package struct TableReading: Sendable {
  /// Most rows that are kept to be shown.
  package static let shownRowsMax: Int = 10_000

  /// The import's options on which a table's verdict depends.
  package struct Options: Sendable {
    package let today: CalendarDate
    /// The first day of rows that name none. Without a publication they have always held.
    package var first: CalendarDate = CalendarDate(daysSince1970: 0)
    /// The region code of rows that name none.
    package var region: String?
    /// The organisation of the member who owns the records.
    package var organisation: String = ""
    /// Most rows of claims or enrolments.
    package var rowsMax: Int = .max
    /// The class of a catalogue's entries that state none.
    package var grade: String?
    package var classBPercent: UInt32?
    package var choice: RowChoice = RowChoice()
    package var meanings: CatalogueMeanings = CatalogueMeanings()

    package init(today: CalendarDate) {
      self.today = today
    }
  }

  /// The rows of values; `nil` if the import counts other things, such as invoices.
  package var count: Int?
  /// Which columns are read as what, and the sheets, columns and remarks that are not read.
  package var notes: [Note] = []
  /// The import's values for what the table leaves out.
  package var assumed: [Words] = []
  /// The rows as they were understood; `nil` if each cell means what it says.
  package var rows: [[String]]?

  package init(
    count: Int? = nil, notes: [Note] = [], assumed: [Words] = [], rows: [[String]]? = nil
  ) {
    self.count = count
    self.notes = notes
    self.assumed = assumed
    self.rows = rows
  }

  /// The notes and assumptions, for people.
  package var lines: [Words] { notes.map(Words.init(note:)) + assumed }
}
