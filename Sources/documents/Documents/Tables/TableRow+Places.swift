extension TableRow {
  /// Why a cell of a sheet has no value to rely on.
  enum Flaw: Sendable {
    /// No program has calculated it.
    case formula
    /// Such as `#N/A`.
    case error
    /// One number is merged over several rows.
    case merged
    /// Only the visible cells count, and nobody can tell how much of this one does.
    case struckInPart
  }

  /// `line 7`, or `sheet 明细, row 7`.
  var place: String { sheet.map { "\(SheetPlace.row(line, sheet: $0))" } ?? "line \(line)" }

  /// `line 7, 金额`, or `cell 明细!E7, 金额`.
  func place(of column: Int, named name: String) -> String {
    let cell = sheet.map { SheetPlace.cell(column: column, row: line, sheet: $0) }
    return "\(cell?.description ?? place), \(name)"
  }

  /// The text of a cell that is read. A flaw elsewhere in the row harms nobody.
  /// - Parameter maySum: Whether a number that is merged over rows could be their sum.
  func value(at column: Int, named name: String, maySum: Bool = true) throws(DocumentFault)
    -> String?
  {
    guard let flaw = flaws[column], flaw != .merged || maySum else { return self[column] }
    let place = place(of: column, named: name)
    let text = self[column] ?? ""
    let shown = DocumentFault.clipped(text)
    switch flaw {
    case .formula:
      throw DocumentFault(
        code: "table.formula_without_value", place: place, value: text,
        description: "\(place) is a formula whose value is not stored: “\(shown)”.",
        remedy: "Open the file in a spreadsheet, recalculate it and save it, or type the value.")
    case .error:
      throw DocumentFault(
        code: "table.cell_error", place: place, value: text,
        description: "\(place) has an error for its value: “\(shown)”.",
        remedy: "Correct the formula, or type the value.")
    case .merged:
      throw DocumentFault(
        code: "table.merged_number", place: place, value: text,
        description: "\(place) shares one number with the row above: “\(shown)”.",
        remedy: "Unmerge the cells, and give each row its own value.")
    case .struckInPart:
      throw DocumentFault(
        code: "table.struck_in_part", place: place, value: text,
        description: "\(place) is hidden or struck out in part, or by a rule: “\(shown)”.",
        remedy: "Leave only the value that counts in the cell, without such a format.")
    }
  }
}
