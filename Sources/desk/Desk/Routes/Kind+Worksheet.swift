internal import BuiltinContracts
internal import Documents
internal import Layout
internal import LedgerModel
internal import Projection
internal import Workflows

extension Kind {
  /// Records as a sheet, with the columns of the CSV in their order.
  func worksheet(of rows: [Projection.Row], in form: ExportForm) -> Worksheet {
    var exported = form.texts.map { ExportedColumn($0, form: form) }
    exported += columns.map { column in
      ExportedColumn(
        name: column.name, label: label(ofColumn: column.name, column.field, at: column.path),
        field: column.field, form: form)
    }
    exported += derivedAmounts(in: form).map { ExportedColumn($0, form: form) }
    let key = Worksheet.Column(form.isChinese ? "记录编号" : "key")
    var cells: [[Worksheet.Cell]] = rows.map { row in
      [.text(row.key)] + exported.map { $0.cell(row.values[$0.name]) }
    }
    if form.hasTotal {
      let count = form.isChinese ? "合计 \(rows.count) 件" : "Total of \(rows.count)"
      cells.append([.text(count)] + exported.map { $0.total(of: rows) })
    }
    return Worksheet(name, columns: [key] + exported.map(\.column), rows: cells)
  }

  /// A part of a fact is named after the fact: 医保结算：结算日期.
  private func label(ofColumn name: String, _ field: Schema.Field, at path: [String]) -> String {
    let own = Self.columnLabels["\(self.name).\(name)"] ?? field.label
    guard path.count > 2, let fact = contract.facts.first(where: { $0.name == path[1] }) else {
      return own
    }
    return "\(fact.label)：\(own)"
  }
}

/// A fact as a column of a workbook.
private struct ExportedColumn {
  /// A value's unit. Schemas have plain integers, and a field's name says what they count.
  private enum Unit { case name, count, fen, day, ms }

  let name: String
  private let label: String
  private let form: ExportForm
  private let unit: Unit
  /// The words for an enumeration's values or for codes, if they are asked for.
  private let words: [String: String]

  init(name: String, label: String, field: Schema.Field, form: ExportForm) {
    self.name = name
    self.label = label
    self.form = form
    unit =
      switch field.name {
      case _ where !field.isInteger, "period": .name
      case let name where name.hasSuffix("Fen"): .fen
      case let name where name.hasSuffix("Ms"): .ms
      case let name where name.hasSuffix("Date"): .day
      case "date", "published": .day
      default: .count
      }
    let labels = field.parts.map {
      ($0.name, $0.label.isEmpty ? Kind.valueLabels[$0.name] : $0.label)
    }
    let named = Dictionary(labels) { first, _ in first }.compactMapValues(\.self)
    let codes = form.spellsCodes ? Kind.codeWords[field.type] ?? Kind.codeWords[field.name] : nil
    words =
      codes?.mapValues { form.isChinese ? $0.chinese : $0.english }
      ?? (form.isChinese ? named : [:])
  }

  init(_ amount: DerivedAmount, form: ExportForm) {
    (name, label, self.form, unit, words) = (amount.name, amount.label, form, .fen, [:])
  }

  init(_ text: ExportedText, form: ExportForm) {
    name = text.name
    label = text.label
    self.form = form
    unit = .name
    words = [:]
  }

  /// The sum of an amount; empty for another column.
  func total(of rows: [Projection.Row]) -> Worksheet.Cell {
    guard unit == .fen else { return .text("") }
    var sum: Int64 = 0
    for row in rows {
      if case .integer(let fen) = row.values[name] { sum &+= fen }
    }
    return cell(sum)
  }

  var column: Worksheet.Column {
    let heading = form.isChinese ? chineseHeading : englishHeading
    return switch unit {
    case .name: Worksheet.Column(heading, .text)
    case .count, .fen: Worksheet.Column(heading, .number(decimals: decimals))
    case .day: Worksheet.Column(heading, .date)
    case .ms: Worksheet.Column(heading, .time)
    }
  }

  func cell(_ value: Projection.Value?) -> Worksheet.Cell {
    switch value {
    // A mark that turns the direction of writing would reverse the figures beside it.
    case .text(let text): .text(words[text] ?? text.plain)
    case .integer(let number): cell(number)
    case nil: .text("")
    }
  }

  private func cell(_ number: Int64) -> Worksheet.Cell {
    let written = Worksheet.Cell.text(number == 0 ? "" : "\(number)")
    switch unit {
    case .name: return written
    case .count, .fen: return .number(number, decimals: decimals)
    case .day:
      return UInt32(exactly: number).flatMap(CalendarDate.init(number:)).map { .date($0) }
        ?? written
    case .ms:
      let zoneMs = CalendarDate.zoneMs
      return 1...(.max - zoneMs) ~= number ? .time(ms: number + zoneMs) : written
    }
  }

  private var decimals: UInt8 { unit == .fen && form.isInYuan ? 2 : 0 }

  private var chineseHeading: String {
    switch unit {
    case .fen: label + (form.isInYuan ? "（元）" : "（分）")
    case .ms: label + "（北京时间）"
    case .name, .count, .day: label
    }
  }

  private var englishHeading: String {
    switch unit {
    case .fen: form.isInYuan ? "\(name.dropLast("Fen".count))Yuan" : name
    case .ms: "\(name.dropLast("Ms".count)) (UTC+8)"
    case .name, .count, .day: name
    }
  }
}
