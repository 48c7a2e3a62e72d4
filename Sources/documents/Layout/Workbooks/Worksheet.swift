package import Documents

/// One table of a workbook: a row of headings, and rows of cells below it.
package struct Worksheet: Sendable {
  /// A column, which also decides how a spreadsheet takes what is typed into its empty cells.
  package struct Column: Sendable {
    let heading: String
    let format: Format
    let width: Int?
    /// A spreadsheet shows it beside the selected cell.
    var prompt: String = ""
    /// Words without commas that a spreadsheet offers beside a prompt. Others can still be typed.
    var choices: [String] = []

    /// - Parameter width: In digits; by default that of the column's longest cell, within bounds.
    package init(_ heading: String, _ format: Format = .text, width: Int? = nil) {
      self.heading = heading
      self.format = format
      self.width = width
    }
  }

  /// How a spreadsheet shows a cell.
  package enum Format: Hashable, Sendable {
    /// As it is typed, with its leading zeros and all its digits.
    case text
    /// A number with this many decimals.
    case number(decimals: UInt8)
    /// `yyyy-mm-dd`.
    case date
    /// `yyyy-mm-dd hh:mm:ss`.
    case time
  }

  /// A value. One that a spreadsheet would change, such as a number of 15 digits, becomes text.
  package enum Cell: Hashable, Sendable {
    /// Never a formula. An empty text is an empty cell.
    case text(String)
    /// An exact decimal: 8640 with two decimals is 86.40.
    case number(Int64, decimals: UInt8 = 0)
    case date(CalendarDate)
    /// A time without a zone: milliseconds since 1970-01-01 00:00 on the same clock.
    case time(ms: Int64)
  }

  let name: String
  let columns: [Column]
  let rows: [[Cell]]

  /// - Parameters:
  ///   - name: The name on its tab: 1 to 31 characters, and none of `[]:*?/\'`.
  ///   - columns: The columns from the left.
  ///   - rows: The rows below the headings. None has more cells than there are columns.
  package init(_ name: String, columns: [Column], rows: [[Cell]] = []) {
    self.name = name
    self.columns = columns
    self.rows = rows
  }
}
