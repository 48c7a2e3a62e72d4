/// Why no workbook was written.
package enum WorkbookFault: Error, Hashable, Sendable, CustomStringConvertible {
  /// There is no sheet, or its name, its columns or a row break the rules of `Worksheet`.
  case badSheet(String)
  /// A cell, such as `B2`, has more characters than spreadsheets hold.
  case longText(cell: String)
  /// The cells exceed a limit of `WorkbookWriter`.
  case tooLarge
  /// The ZIP library failed.
  case packingFailed

  package var description: String {
    switch self {
    case .badSheet(let name): "the sheet '\(name)' has a bad name or bad columns: report this fault"
    case .longText(let cell):
      "the cell \(cell) has more than the 32,767 characters of a spreadsheet: choose another format"
    case .tooLarge: "the table is too large for a workbook: ask for fewer rows"
    case .packingFailed: "the workbook could not be packed: check the free memory and retry"
    }
  }
}
