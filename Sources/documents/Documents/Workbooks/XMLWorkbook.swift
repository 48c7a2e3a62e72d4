/// Reads a workbook in the XML of Excel 2003, which web applications export under the name .xls.
final class XMLWorkbook: XMLListener {
  private struct Style {
    var format: NumberFormat = .general
    var mark: UnseenCells.Mark?
  }

  private static let namedFormats: [String: NumberFormat] = [
    "General": .general, "General Number": .general, "Scientific": .general,
    "Fixed": .plain(whole: 1, decimals: 2), "Standard": .plain(whole: 1, decimals: 2),
    "Currency": .plain(whole: 1, decimals: 2), "Euro Currency": .unit("€"), "Percent": .percent,
  ]

  private let budget: WorkbookBudget
  private var workbook: Workbook = Workbook()
  private var sheetsCount: Int = 0
  private var styles: [String: Style] = [:]
  private var styleName: String?

  // The sheet that is being read.
  private var builder: SheetBuilder
  private var name: String = ""
  private var isHidden: Bool = false
  private var columnStyles: [Int: Style] = [:]
  private var rowStyle: Style?
  private var nextRow: Int = 0
  private var nextColumn: Int = 0

  // The cell that is being read.
  private var address: SheetBuilder.Address = SheetBuilder.Address(row: 0, column: 0)
  private var style: Style = Style()
  private var formula: String?
  private var type: String?
  private var text: [UInt8] = []
  private var isInData: Bool = false
  private var isInComment: Bool = false

  static func read(_ bytes: [UInt8]) throws(DocumentFault) -> Workbook {
    let reader = XMLWorkbook(WorkbookBudget(fileBytes: bytes.count, isText: true))
    let text = XMLReader.withoutDeclaration(try SourceText(bytes).bytes)
    try XMLStream.read(ByteSource(text).start(), named: "the file", into: reader)
    return reader.workbook
  }

  private init(_ budget: WorkbookBudget) {
    self.budget = budget
    builder = SheetBuilder("", budget)
  }

  func start(_ element: XMLStream.Element) throws(DocumentFault) {
    guard !isInComment else { return }
    switch element.name {
    case "Cell": try startCell(element)
    case "Data": (type, isInData) = (element["Type"] ?? "String", true)
    case "Comment":
      isInComment = true
      workbook.noteComments()
    case "S" where isInData: style.mark = .inPart
    case "Row":
      let row = element.number("Index").map { $0 - 1 } ?? nextRow
      if element.isHidden("Hidden", size: "Height", below: 4) { builder.hide(row: row) }
      address = SheetBuilder.Address(row: row, column: 0)
      (nextRow, nextColumn) = (row + 1 + (element.number("Span") ?? 0), 0)
      rowStyle = element["StyleID"].flatMap { styles[$0] }
    case "Column": try addColumns(element)
    case "Worksheet":
      sheetsCount += 1
      guard sheetsCount <= WorkbookBudget.sheetsMax else {
        throw .largeWorkbook("more than \(WorkbookBudget.sheetsMax) sheets")
      }
      name = DocumentFault.clipped(element["Name"] ?? "")
      builder = SheetBuilder(name, budget)
      (isHidden, columnStyles, nextRow, nextColumn) = (false, [:], 0, 0)
    default: try define(element)
    }
  }

  func add(_ text: [UInt8]) {
    if isInData, self.text.count <= LineReader.lineBytesMax { self.text += text }
  }

  func end(_ name: XMLStream.Name, text: [UInt8]) throws(DocumentFault) {
    add(text)
    switch name {
    case "Data": isInData = false
    case "Comment": isInComment = false
    case "Cell": try endCell()
    case "Style": styleName = nil
    case "Visible": isHidden = text.offset(of: "Hidden") != nil
    case "Worksheet" where isHidden: workbook.add(hidden: self.name)
    case "Worksheet":
      workbook.add(try builder.finish())
      builder = SheetBuilder("", budget)
    default: break
    }
  }

  private func define(_ element: XMLStream.Element) throws(DocumentFault) {
    if "Style" ~= element.name, let name = element["ID"] {
      guard styles.count < WorkbookBudget.formatsMax else {
        throw .largeWorkbook("more than \(styles.count) styles")
      }
      styles[name] = element["Parent"].flatMap { styles[$0] } ?? Style()
      styleName = name
    }
    guard let styleName else { return }
    if "Font" ~= element.name, element.isSet("StrikeThrough") { styles[styleName]?.mark = .struck }
    if "NumberFormat" ~= element.name, let code = element["Format"] {
      styles[styleName]?.format = Self.namedFormats[code] ?? NumberFormat(code: code)
      if NumberFormat.showsNothing(code) { styles[styleName]?.mark = .hidden }
    }
  }

  private func addColumns(_ element: XMLStream.Element) throws(DocumentFault) {
    let first = element.number("Index").map { $0 - 1 } ?? nextColumn
    let last = first + (element.number("Span") ?? 0)
    nextColumn = last + 1
    if element.isHidden("Hidden", size: "Width", below: 4) {
      try builder.hide(columns: first, last)
    }
    guard let style = element["StyleID"].flatMap({ styles[$0] }) else { return }
    for column in stride(from: first, through: min(last, TableForm.columnsMax), by: 1) {
      try budget.spend(1)
      columnStyles[column] = style
    }
  }

  private func startCell(_ element: XMLStream.Element) throws(DocumentFault) {
    let column = element.number("Index").map { $0 - 1 } ?? nextColumn
    let (across, down) = (element.number("MergeAcross") ?? 0, element.number("MergeDown") ?? 0)
    address = SheetBuilder.Address(row: address.row, column: column)
    nextColumn = column + across + 1
    if across + down > 0 {
      try builder.merge(
        address, SheetBuilder.Address(row: address.row + down, column: column + across))
    }
    style = element["StyleID"].flatMap { styles[$0] } ?? rowStyle ?? columnStyles[column] ?? Style()
    (formula, type) = (element["Formula"], nil)
    text.removeAll(keepingCapacity: true)
  }

  private func endCell() throws(DocumentFault) {
    guard text.count <= LineReader.lineBytesMax else {
      throw .valueTooLong(place: "a cell", bytes: text.count, limit: LineReader.lineBytesMax)
    }
    if let formula, text.isEmpty, type != "String" {
      return try builder.set(address, to: formula, flaw: .formula)
    }
    guard !text.isEmpty else { return }
    try builder.mark(address, as: style.mark)
    let value = String(decoding: text, as: UTF8.self).withoutSpaceAround
    switch type {
    case "Number": try builder.set(address, to: shown(number: value))
    case "DateTime":
      let moment = value.prefix(19).replacing("T00:00:00", with: "").replacing("T", with: " ")
      try builder.set(address, to: String(moment))
    case "Boolean": try builder.set(address, to: value == "0" ? "false" : "true")
    default: try builder.set(address, to: value, flaw: type == "Error" ? .error : nil)
    }
  }

  /// A spreadsheet would have put zeros after the 15th digit, so other digits there are true.
  private func shown(number: String) -> String {
    let isWhole = number.utf8.allSatisfy(\.isDigit) && number.dropFirst(15).contains { $0 != "0" }
    return isWhole ? number : style.format.text(of: number, countsFrom1904: false) ?? number
  }
}

extension XMLStream.Element {
  fileprivate func number(_ attribute: StaticString) -> Int? {
    self[attribute].flatMap { UInt32($0) }.map(Int.init)
  }
}
