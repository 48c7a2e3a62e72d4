package import Documents

extension WorkbookWriter {
  /// A sheet with its headings and any rows, and one that says what to write. Columns of numbers
  /// that are names are formatted as text, so that they keep their digits.
  package static func template(
    _ title: String, columns: [FormColumn], rows: [[String]] = []
  ) throws(WorkbookFault) -> [UInt8] {
    let empty = columns.map { column in
      switch column.content {
      case .text: Worksheet.Column(column.column.label, .text, width: 22)
      case .yuan: Worksheet.Column(column.column.label, .number(decimals: 2), width: 14)
      case .date: Worksheet.Column(column.column.label, .date, width: 14)
      }
    }
    let filled = rows.map { row in zip(columns, row).map { Worksheet.Cell($1, in: $0) } }
    let help: [[Worksheet.Cell]] = columns.map {
      [.text($0.column.label), .text($0.isNeeded ? "是" : ""), .text($0.guidance)]
    }
    let headings = ["列名", "必填", "填写说明"].map { Worksheet.Column($0) }
    return try file([
      Worksheet(title, columns: empty, rows: filled),
      Worksheet(FormColumn.guideSheet, columns: headings, rows: help),
    ])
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
