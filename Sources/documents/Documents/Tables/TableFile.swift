/// The tables of a file: one in a text, and one for each sheet of a workbook.
struct TableFile: Sendable {
  /// For each table, the forms that it may have.
  var tables: [[TableForm]]
  /// `nil` for a workbook.
  let text: TextSource?
  /// Notes on the workbook's hidden sheets.
  let notes: [Note]

  /// - Parameter today: The day of reading.
  init(_ text: TextSource, today: CalendarDate?) throws(DocumentFault) {
    tables = [try TableForm.all(of: text, today: today)]
    self.text = text
    notes = []
  }

  init(_ workbook: Workbook, today: CalendarDate?, choices: TableChoices) {
    tables = workbook.sheets.map { [TableForm($0, today: today, choices: choices)] }
    text = nil
    notes = workbook.notes
  }

  /// - Returns: `nil` for a file that is neither a text nor a workbook, such as XML or PDF.
  static func read(_ source: ByteSource, today: CalendarDate?) throws(DocumentFault) -> TableFile? {
    let head = try source.head()
    if Workbook.mayBegin(with: head) {
      return try source.workbook().map { TableFile($0, today: today, choices: source.choices) }
    }
    guard case .unknown = FileForm(head) else { return nil }
    return try TableFile(TextSource(source), today: today)
  }

  /// Reads each table in the first form that the reader knows.
  /// - Returns: Also notes that name the sheets which it does not know.
  func read<Table>(
    _ read: (TableForm) throws(DocumentFault) -> Table?
  ) throws(DocumentFault) -> (tables: [Table], notes: [Note]) {
    var found: [Table] = []
    var notes = notes
    for forms in tables {
      let count = found.count
      for form in forms where found.count == count {
        if let table = try read(form) { found.append(table) }
      }
      guard found.count == count, let name = forms.first?.sheet?.name, name != FormColumn.guideSheet
      else { continue }
      notes.append(
        Note(sheet: name, meaning: "lacks the headings of such a table, and is not read"))
    }
    return (found, notes)
  }
}

extension DocumentFault {
  /// A workbook has several tables, and only one can be meant.
  static func severalSheets(_ forms: [TableForm]) -> DocumentFault {
    let names = forms.compactMap(\.sheet?.name).joined(separator: ", ")
    return DocumentFault(
      code: "table.several_sheets", place: "workbook", value: names,
      description: "The workbook has a table on each of the sheets \(clipped(names)).",
      remedy: "Save the sheet that is meant as a file of its own, or hide the others.")
  }
}
