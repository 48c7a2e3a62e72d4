package import Documents

extension WorkbookWriter {
  /// A sheet with its headings and any rows, and one that says what to write. Columns of numbers
  /// that are names are formatted as text, so that they keep their digits.
  /// - Parameter examples: The columns of a third sheet, for worked examples.
  package static func template(
    _ title: String, columns: [FormColumn], rows: [[String]] = [], examples: [FormColumn] = []
  ) throws(WorkbookFault) -> [UInt8] {
    let filled = rows.map { row in zip(columns, row).map { Worksheet.Cell($1, in: $0) } }
    let sheets = [
      Worksheet(title, columns: columns.map(\.inSheet), rows: filled),
      guide([("", columns), (FormColumn.exampleSheet + "：", examples)]),
      Worksheet(FormColumn.exampleSheet, columns: examples.map(\.inSheet)),
    ]
    return try file(sheets.dropLast(examples.isEmpty ? 1 : 0))
  }

  /// The same for several empty sheets, with their explanation as the last one.
  package static func template(sheets: [(title: String, columns: [FormColumn])])
    throws(WorkbookFault) -> [UInt8]
  {
    try file(
      sheets.map { Worksheet($0, columns: $1.map(\.inSheet)) }
        + [guide(sheets.map { ($0 + "：", $1) })])
  }

  private static func guide(_ sheets: [(prefix: String, columns: [FormColumn])]) -> Worksheet {
    Worksheet(
      FormColumn.guideSheet, columns: ["列名", "必填", "填写说明"].map { Worksheet.Column($0) },
      rows: sheets.flatMap { prefix, columns in
        columns.map {
          [.text(prefix + $0.column.label), .text($0.isNeeded ? "是" : ""), .text($0.guidance)]
        }
      })
  }
}

extension FormColumn {
  fileprivate var inSheet: Worksheet.Column {
    var own =
      switch content {
      case .text: Worksheet.Column(column.label, .text, width: choices.isEmpty ? 22 : 14)
      case .yuan: Worksheet.Column(column.label, .number(decimals: 2), width: 14)
      case .date: Worksheet.Column(column.label, .date, width: 14)
      }
    (own.prompt, own.choices) = (guidance, choices)
    return own
  }
}

extension Worksheet.Cell {
  fileprivate init(_ text: String, in column: FormColumn) {
    if column.content == .yuan, let fen = Fen(yuan: text) {
      self = .number(fen.rawValue, decimals: 2)
    } else if column.content == .date,
      let day = UInt32(text.filter(\.isNumber)).flatMap(CalendarDate.init(number:))
    {
      self = .date(day)
    } else {
      self = .text(text)
    }
  }
}
