internal import Documents

extension Worksheet {
  // What Excel holds.
  private static let rowsMax: Int = 1_048_576
  private static let columnsMax: Int = 16_384
  private static let charactersMax: Int = 32_767
  private static let promptMax: Int = 255

  /// The sheet's part of a workbook.
  func xml(styles: inout CellStyles, bytesMax: Int) throws(WorkbookFault) -> [UInt8] {
    guard 1...Self.columnsMax ~= columns.count, rows.allSatisfy({ $0.count <= columns.count })
    else { throw .badSheet(name) }
    guard rows.count < Self.rowsMax else { throw .tooLarge }
    let letters = columns.indices.map(Self.letters)
    var xml = Array(
      """
      \(WorkbookWriter.declaration)<worksheet xmlns="\(WorkbookWriter.namespace)">\
      <dimension ref="A1:\(letters.last ?? "")\(rows.count + 1)"/>\
      <sheetViews><sheetView workbookViewId="0">\
      <pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>\
      </sheetView></sheetViews><cols>\(columnsXML(styles: &styles))</cols><sheetData>
      """.utf8)
    for (row, number) in zip([columns.map { Cell.text($0.heading) }] + rows, 1...) {
      xml += #"<row r="\#(number)">"#.utf8
      for (cell, letters) in zip(row, letters) where cell != .text("") {
        let (value, format) = cell.stored
        let name = "\(letters)\(number)"
        guard value.utf16.count <= Self.charactersMax else { throw .longText(cell: name) }
        let style = number == 1 ? CellStyles.heading : styles.number(of: format)
        xml += #"<c r="\#(name)" s="\#(style)""#.utf8
        xml += (format == .text ? Self.inline(value) : "><v>\(value)</v></c>").utf8
        guard xml.count <= bytesMax else { throw .tooLarge }
      }
      xml += "</row>".utf8
    }
    xml += "</sheetData>\(promptsXML)</worksheet>".utf8
    return xml
  }

  private var promptsXML: String {
    let all = columns.enumerated().filter { !$1.prompt.isEmpty }.map { index, column in
      let letters = Self.letters(of: index)
      let prompt = String(column.prompt.prefix(Self.promptMax)).escapedForWorkbook
      let list = column.choices.joined(separator: ",").escapedForWorkbook
      let rest = list.isEmpty ? ">" : #" type="list"><formula1>"\#(list)"</formula1>"#
      return """
        <dataValidation allowBlank="1" showInputMessage="1" prompt="\(prompt)" \
        sqref="\(letters)2:\(letters)\(Self.rowsMax)"\(rest)</dataValidation>
        """
    }
    guard !all.isEmpty else { return "" }
    return #"<dataValidations count="\#(all.count)">\#(all.joined())</dataValidations>"#
  }

  private static func inline(_ text: String) -> String {
    let isPlain = text.utf8.allSatisfy { $0 > UInt8(ascii: " ") }
    let space = isPlain ? "" : #" xml:space="preserve""#
    return #" t="inlineStr"><is><t\#(space)>\#(text.escapedForWorkbook)</t></is></c>"#
  }

  /// A, B, …, Z, AA, AB, …
  private static func letters(of column: Int) -> String {
    let last = String(Unicode.Scalar(UInt8(ascii: "A") + UInt8(column % 26)))
    return column < 26 ? last : letters(of: column / 26 - 1) + last
  }

  private func columnsXML(styles: inout CellStyles) -> String {
    columns.enumerated().map { index, column in
      let width = min(max(column.width ?? fittingWidth(of: index), 1), 255)
      return """
        <col min="\(index + 1)" max="\(index + 1)" width="\(width)" \
        style="\(styles.number(of: column.format))" customWidth="1"/>
        """
    }.joined()
  }

  /// A number in a column that is too narrow shows as `####`.
  private func fittingWidth(of index: Int) -> Int {
    let cells = rows.lazy.compactMap { $0.dropFirst(index).first }
    let longest = max(cells.map(\.width).max() ?? 0, Cell.text(columns[index].heading).width)
    return min(max(longest, 10), 66) + 2
  }
}

extension Worksheet.Cell {
  /// Spreadsheets keep 15 digits of a number, but LibreOffice shows 15 nines rounded up.
  private static let digitsMax: Int = 14
  /// The days that all spreadsheets number alike: from 1900-03-01 to 9999-12-31.
  private static let serials: ClosedRange<Int64> = 61...2_958_465
  private static let serialOf1970: Int64 = 25_569
  private static let dayMs: Int64 = 86_400_000

  /// The stored value, and the format that shows it.
  fileprivate var stored: (value: String, format: Worksheet.Format) {
    switch self {
    case .text(let text): return (text, .text)
    case .number(let units, let decimals):
      let digits = units.magnitude.padded(to: Int(decimals) + 1, radix: 10)
      let fraction = decimals == 0 ? "" : ".\(digits.suffix(Int(decimals)))"
      let value = "\(units < 0 ? "-" : "")\(digits.dropLast(Int(decimals)))\(fraction)"
      return (value, digits.count <= Self.digitsMax ? .number(decimals: decimals) : .text)
    case .date(let date):
      let serial = Int64(date.daysSince1970) + Self.serialOf1970
      return Self.serials ~= serial ? ("\(serial)", .date) : ("\(date)", .text)
    case .time(let ms):
      let (days, rest) = ms.quotientAndRemainder(dividingBy: Self.dayMs)
      let serial = days + Self.serialOf1970
      guard ms >= 0, Self.serials ~= serial else { return ("\(ms)", .text) }
      // Ten decimals of a day are a hundredth of a millisecond.
      let fraction = (rest * 10_000_000_000 + Self.dayMs / 2) / Self.dayMs
      return ("\(serial).\(fraction.padded(to: 10, radix: 10))", .time)
    }
  }

  /// In digits, of which a Chinese character takes two.
  fileprivate var width: Int {
    switch self {
    case .date: 10
    case .time: 19
    case .text, .number: stored.value.unicodeScalars.reduce(0) { $0 + ($1.isASCII ? 1 : 2) }
    }
  }
}

extension String {
  /// As XML, with `_xHHHH_` for the characters that XML cannot hold (ECMA-376, `ST_Xstring`).
  var escapedForWorkbook: String {
    var escaped = ""
    var rest = unicodeScalars[...]
    while let scalar = rest.popFirst() {
      switch scalar {
      case "<", ">", "&", "\"", "\t", "\n", "\r": escaped += "&#\(scalar.value);"
      case "\0"..<" ", "\u{FFFE}", "\u{FFFF}",
        "_" where Self.continuesEscape(rest):
        escaped += "_x\(scalar.value.padded(to: 4, radix: 16))_"
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped
  }

  /// Whether a reader could take an underscore before this text for the start of an escape.
  /// LibreOffice accepts fewer than four digits, and the next escape can supply the closing mark.
  private static func continuesEscape(_ text: Substring.UnicodeScalarView) -> Bool {
    guard text.first == "x" else { return false }
    let digits = text.dropFirst().prefix(4).prefix(while: \.properties.isASCIIHexDigit).count
    guard digits > 0, let next = text.dropFirst(1 + digits).first else { return false }
    return next == "_" || next < " " || next == "\u{FFFE}" || next == "\u{FFFF}"
  }
}
