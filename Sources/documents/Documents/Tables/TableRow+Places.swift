extension TableRow {
  /// Why a cell of a sheet has no value to rely on.
  enum Flaw: Sendable {
    /// No program has calculated it.
    case formula
    /// Such as `#N/A`.
    case error
    /// One number is merged over several rows.
    case merged
  }

  /// `line 7`, or `sheet 明细, row 7`.
  var place: String { sheet.map { "\(SheetPlace.row(line, sheet: $0))" } ?? "line \(line)" }

  /// Whether the row is a remark below a table, such as `制表人：…`: each cell is a label with a text.
  var isFooter: Bool {
    func isLabelled(_ text: String) -> Bool {
      text.first?.isASCII == false && text.prefix(10).contains(where: "：:".contains)
    }
    return texts(most: 1).allSatisfy(isLabelled) && texts().allSatisfy(isLabelled)
  }

  /// `line 7, 金额`, or `cell 明细!E7, 金额`.
  func place(of column: Int, named name: String) -> String {
    let cell = sheet.map { SheetPlace.cell(column: column, row: line, sheet: $0) }
    return "\(cell?.description ?? place), \(name)"
  }

  /// The text of a cell that is read. A flaw elsewhere in the row harms nobody.
  func value(at column: Int, named name: String) throws(DocumentFault) -> String? {
    guard let flaw = flaws[column] else { return self[column] }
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
    }
  }
}
