/// A row of a `HeadedTable`. Each value is `nil` for an empty cell, and a fault names its cell.
package struct HeadedRow: Sendable {
  let row: TableRow
  let headings: Headings

  /// Such as `line 7`, or `sheet 明细, row 7`.
  package var place: String { row.place }

  /// A value as it was understood.
  package func shown(_ form: FormColumn) throws(DocumentFault) -> String? {
    switch form.content {
    case .text: try name(form.column)
    case .yuan where form.column.usage.isFigure:
      try figures(form.column).map(\.description).joined(separator: " ")
    case .yuan: try amount(form.column)?.description
    case .date: try date(form.column)?.description
    }
  }

  package func text(_ column: TableColumn) throws(DocumentFault) -> String? {
    guard let text = try headings.text(of: column, in: row) else { return nil }
    if column.usage.isIdentity, !CodeText.isShortened(text) {
      try IdentityNumber.check(CodeText.read(text) ?? text, at: place(of: column))
    }
    return text
  }

  /// Whether any cell has a word, also in a column that is not read.
  package func mentions(_ word: String) -> Bool { row.texts().contains { $0.contains(word) } }

  /// The texts of all of the table's columns that could be this one.
  func texts(_ column: TableColumn) throws(DocumentFault) -> [String] {
    try headings[column].map { place throws(DocumentFault) in
      try headings.text(at: place, in: row, column.usage)
    }.compactMap(\.self)
  }

  /// Refuses another currency than yuan.
  package func checkCurrency(_ column: TableColumn) throws(DocumentFault) {
    guard let unit = try text(column), !Payment.isYuan(unit) else { return }
    throw .otherUnit(place: place(of: column), value: unit)
  }

  /// A value that the row must have.
  package func need<Value>(_ column: TableColumn, _ value: Value?) throws(DocumentFault) -> Value {
    if let value { return value }
    let place = place(of: column)
    throw DocumentFault(
      code: "document.value_missing", place: place, value: "nothing",
      description: "The table has no \(column.label) at \(place).",
      remedy: "Fill in the \(column.label) of this row.")
  }

  /// A number that names something, with all its digits.
  package func code(_ column: TableColumn) throws(DocumentFault) -> String? {
    guard let text = try text(column) else { return nil }
    guard let code = CodeText.read(text) else { throw .unlikeCode(text, at: place(of: column)) }
    return code
  }

  /// A number that may have Chinese characters, such as 琼医保〔2025〕1号.
  package func name(_ column: TableColumn) throws(DocumentFault) -> String? {
    guard let text = try text(column) else { return nil }
    guard !CodeText.isShortened(text) else { throw .unlikeCode(text, at: place(of: column)) }
    return text
  }

  /// Several texts in one cell.
  package func list(_ column: TableColumn) throws(DocumentFault) -> [String] {
    try text(column)?.split { $0.isWhitespace || ",;，；、".contains($0) }.map(String.init) ?? []
  }

  package func amount(_ column: TableColumn) throws(DocumentFault) -> Fen? {
    guard let text = try headings.text(of: column, in: row, isAmount: true) else { return nil }
    for column in headings.units {
      guard let unit = row[column], Heading.isOtherUnit(unit.lowercased()) else { continue }
      throw .otherUnit(place: row.place(of: column, named: headings.texts[column]), value: unit)
    }
    // Capitals such as 壹万元 are yuan; digits before 万 are not.
    let isScaled = text.contains("万") && text.withoutWideLetters.utf8.contains(where: \.isDigit)
    guard !isScaled, !text.contains(where: { $0.isCurrencySymbol && !"¥￥".contains($0) }) else {
      throw .otherUnit(place: place(of: column), value: text)
    }
    guard let fen = Fen(yuan: text) else {
      throw .malformedAmount(place: place(of: column), value: text)
    }
    return fen
  }

  /// Whether the column's heading says that its figures are percentages.
  package func isInPercent(_ column: TableColumn) -> Bool {
    headings[column].contains { Heading(headings.texts[$0]).isInPercent }
  }

  /// A share in 0.01 %.
  /// - Parameter written: How the table's earlier shares were written.
  package func share(_ column: TableColumn, like written: inout WrittenShares)
    throws(DocumentFault) -> UInt32?
  {
    guard let text = try text(column) else { return nil }
    let share = try written.share(of: text, isInPercent: false, at: place(of: column)).millionths
    // A bare 1 may be 1 % or all.
    guard share % 100 == 0, DecimalNumber(text)?.millionths != 1_000_000 else {
      throw unknown(text, in: column, accepted: "a percentage with its sign, such as 85.5%")
    }
    return UInt32(clamping: share / 100)
  }

  package func date(_ column: TableColumn) throws(DocumentFault) -> CalendarDate? {
    guard let text = try text(column) else { return nil }
    guard let date = WrittenDate(SerialDate.text(ofUnformatted: text) ?? text)?.date else {
      throw .malformedDate(place: place(of: column), value: text)
    }
    return date
  }

  /// `202510`, `2025-10`, `2025年10月` or a day of the month, as the number `yyyymm`.
  package func month(_ column: TableColumn) throws(DocumentFault) -> UInt32? {
    guard let text = try text(column)?.withoutWideLetters else { return nil }
    // A spreadsheet shows 2025.10 as 2025.1, which is not January.
    let endings = text.contains(".") && text.count < 7 ? [] : ["", "01", "-01", "/01", ".01", "1日"]
    let days = endings.lazy.filter { $0 != "01" || text.count == 6 && Int(text) != nil }
      .compactMap { WrittenDate(text + $0)?.date }
    guard let day = days.first else {
      throw unknown(text, in: column, accepted: "a month, such as 202510")
    }
    return day.number / 100
  }

  /// The value whose name the cell has, in any case and width.
  package func choice<Value>(
    _ column: TableColumn, of choices: [(names: [String], value: Value)]
  ) throws(DocumentFault) -> Value? {
    guard let text = try text(column) else { return nil }
    let key = FieldName.folded(text.withoutWideLetters.filter { !$0.isWhitespace })
    if let choice = choices.first(where: { $0.names.contains { FieldName.folded($0) == key } }) {
      return choice.value
    }
    throw unknown(
      text, in: column, accepted: choices.compactMap(\.names.first).joined(separator: ", "))
  }

  /// The national code of an insurance (险种), which the cell may give by its name.
  package func insurance(_ column: TableColumn) throws(DocumentFault) -> String? {
    guard let text = try text(column) else { return nil }
    if let code = CodeText.read(text) ?? CodeList.insurance(named: text) { return code }
    throw unknown(text, in: column, accepted: "a code such as 310, or 职工医保, 居民医保 or 生育保险")
  }

  /// Provinces add codes of insurances, so one that is not national may be right or a slip.
  package func note(onInsurance column: TableColumn) -> Note? {
    guard let code = try? insurance(column), CodeList.insurances[code] == nil else { return nil }
    return Note(place: place(of: column), value: code, meaning: "not a national code: check it")
  }

  /// The fault of a value that is none of those that a column accepts.
  package func unknown(_ text: String, in column: TableColumn, accepted: String) -> DocumentFault {
    .unknownValue(text, at: place(of: column), accepted: accepted)
  }

  package func place(of column: TableColumn) -> String {
    headings[column].first.map { row.place(of: $0, named: headings.texts[$0]) } ?? row.place
  }
}

extension DocumentFault {
  static func unknownValue(_ text: String, at place: String, accepted: String) -> DocumentFault {
    DocumentFault(
      code: "table.unknown_value", place: place, value: text,
      description: "\(place) has “\(clipped(text))”, which is not understood.",
      remedy: "Write \(accepted).")
  }

  static func unlikeCode(_ text: String, at place: String) -> DocumentFault {
    .malformedCode(
      place: place, value: text,
      allowed: CodeText.isShortened(text)
        ? "all of its digits, in a cell formatted as text: a spreadsheet has shortened it"
        : "1 to 64 letters, digits and symbols of ASCII without spaces")
  }
}
