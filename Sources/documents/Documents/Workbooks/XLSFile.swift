/// Reads a workbook of Excel 97 to 2003 (MS-XLS), which WPS also writes.
struct XLSFile {
  private static let version: Int = 0x600
  private static let errors: [Int: String] = [
    0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!", 42: "#N/A",
  ]
  static let older: DocumentFault = .otherWorkbook("a workbook of Excel 95 or older")

  private let stream: ArraySlice<UInt8>
  private let budget: WorkbookBudget
  private var sheets: [(name: String, offset: Int, isHidden: Bool)] = []
  private var texts: SharedTexts = SharedTexts()
  private var formats: CellFormats = CellFormats()
  private var hasComments: Bool = false

  /// Whether a file begins with a record, as those of Excel 2 to 4 do.
  static func isOlder(_ head: [UInt8]) -> Bool {
    head.count > 4 && head[0] == 9 && [0, 2, 4, 8].contains(head[1]) && 4...16 ~= head[2]
      && head[3] == 0
  }

  /// - Returns: `nil` for a document of another office program.
  static func read(_ bytes: [UInt8]) throws(DocumentFault) -> Workbook? {
    let container = try CompoundFile(bytes)
    // An .xlsx file with a password lies in the same container.
    if container.has("encryptedpackage") { throw .encrypted("workbook") }
    guard !container.has("worddocument") else { return nil }
    guard let stream = try container.stream("workbook") else {
      if container.has("book") { throw older }
      return nil
    }
    var file = XLSFile(stream: stream, budget: WorkbookBudget(fileBytes: bytes.count))
    try file.readGlobals()
    var workbook = Workbook()
    for (name, offset, isHidden) in file.sheets {
      if isHidden {
        workbook.add(hidden: name)
      } else {
        workbook.add(try file.sheet(name, at: offset))
      }
    }
    if file.hasComments { workbook.noteComments() }
    return workbook
  }

  private mutating func readGlobals() throws(DocumentFault) {
    var rest = stream
    while true {
      var record = try XLSRecord(from: &rest)
      switch record.kind {
      case .end: return
      case .begin: guard try record.number(2) == Self.version else { throw Self.older }
      case .password: throw .encrypted("workbook")
      case .dateSystem: formats.countsFrom1904 = try record.number(2) == 1
      case .format:
        // A number in a format that is cut is no amount.
        let number = try record.number(2)
        formats.define(format: number, as: (try? record.text()) ?? "0¤")
      case .font:
        try record.skip(2)
        formats.addFont(isStruck: try record.number(2) & 8 != 0)
      case .style:
        let font = try Self.font(record.number(2))
        try formats.addStyle(withFormat: record.number(2), font: font)
      case .sheet: try addSheet(&record)
      case .sharedTexts:
        try record.skip(8)
        // Some writers end the list within a text that no cell has.
        while !record.isAtEnd, let text = try? record.text() {
          try texts.append(Array(text.utf8), mark: mark(ofRuns: record.runs), budget)
        }
      default: break
      }
    }
  }

  /// No font has the number 4.
  private static func font(_ number: Int) -> Int { number > 4 ? number - 1 : number }

  private func mark(ofRuns runs: [(start: Int, font: Int)]) -> UnseenCells.Mark? {
    let struck = runs.count { formats.isStruck(font: Self.font($0.font)) }
    return struck == 0 ? nil : struck == runs.count && runs[0].start == 0 ? .struck : .inPart
  }

  private mutating func addSheet(_ record: inout XLSRecord) throws(DocumentFault) {
    let offset = try record.number(4)
    let isHidden = try record.number(1) & 3 != 0
    // Other sheets are charts and macros.
    guard try record.number(1) == 0 else { return }
    guard sheets.count < WorkbookBudget.sheetsMax else {
      throw .largeWorkbook("more than \(sheets.count) sheets")
    }
    sheets.append((try record.text(lengthBytes: 1), offset, isHidden))
  }

  private mutating func sheet(_ name: String, at offset: Int) throws(DocumentFault)
    -> Workbook.Sheet
  {
    var builder = SheetBuilder(name, budget)
    var rest = stream.dropFirst(offset)
    guard try XLSRecord(from: &rest).kind == .begin else {
      throw .damagedWorkbook("the sheet \(name) is missing")
    }
    // A chart in the sheet has a beginning, an end and values of its own.
    var depth = 1
    // The formula whose text follows in a record of its own.
    var formula: SheetBuilder.Address?
    while depth > 0 {
      let before = rest.count
      var record = try XLSRecord(from: &rest)
      try budget.spend(before - rest.count)
      switch record.kind {
      case .begin: depth += 1
      case .end: depth -= 1
      case _ where depth > 1: break
      case .comment: hasComments = true
      case .formulaText:
        if let address = formula.take() { try builder.set(address, to: record.text()) }
      case .row:
        let row = try record.number(2)
        try record.skip(4)
        // In twentieths of a point.
        let isLow = try 1..<80 ~= record.number(2)
        try record.skip(4)
        if try record.number(2) & 0x20 != 0 || isLow { builder.hide(row: row) }
      case .columns:
        let (first, last, width) = try (record.number(2), record.number(2), record.number(2))
        try record.skip(2)
        if try record.number(1) & 1 != 0 || width < 128 { try builder.hide(columns: first, last) }
      case .mergedCells:
        for _ in try 0..<record.number(2) { try merge(&record, in: &builder) }
      case .sharedText, .text, .richText, .number, .shortNumber, .shortNumbers, .flagOrError,
        .formula:
        if let address = formula { try builder.set(address, to: "=", flaw: .formula) }
        formula = try readCell(&record, into: &builder)
      default: break
      }
    }
    if let formula { try builder.set(formula, to: "=", flaw: .formula) }
    return try builder.finish()
  }

  private func merge(
    _ record: inout XLSRecord, in builder: inout SheetBuilder
  ) throws(DocumentFault) {
    let rows = try (first: record.number(2), last: record.number(2))
    let columns = try (first: record.number(2), last: record.number(2))
    try builder.merge(
      SheetBuilder.Address(row: rows.first, column: columns.first),
      SheetBuilder.Address(row: rows.last, column: columns.last))
  }

  /// - Returns: The cell's address, if its text is in the next record.
  private func readCell(
    _ record: inout XLSRecord, into builder: inout SheetBuilder
  ) throws(DocumentFault) -> SheetBuilder.Address? {
    var address = try SheetBuilder.Address(row: record.number(2), column: record.number(2))
    let style = try record.number(2)
    try builder.mark(address, as: formats.marks[style])
    switch record.kind {
    case .sharedText:
      let number = try record.number(4)
      try builder.set(address, to: texts.text(number))
      try builder.mark(address, as: texts.marks[number])
    case .text, .richText: try builder.set(address, to: record.text())
    case .shortNumber, .shortNumbers:
      try builder.set(address, to: text(ofShort: record.number(4), style))
      // Further cells of the row follow, and at last the number of the last column.
      while record.count >= 6 {
        address = SheetBuilder.Address(row: address.row, column: address.column + 1)
        let style = try record.number(2)
        try builder.mark(address, as: formats.marks[style])
        try builder.set(address, to: text(ofShort: record.number(4), style))
      }
    case .flagOrError:
      let value = try record.number(1)
      try set(address, toFlag: value, isError: record.number(1) != 0, in: &builder)
    default:
      let bits = try record.eightBytes()
      guard record.kind == .formula, bits >> 48 == 0xFFFF else {
        try builder.set(address, to: formats.text(of: "\(Double(bitPattern: bits))", style: style))
        return nil
      }
      // A formula's result that is no number: a text, a flag, an error, or an empty text.
      let type = bits & 0xFF
      if type == 0 { return address }
      if type < 3 {
        try set(address, toFlag: Int(bits >> 16 & 0xFF), isError: type == 2, in: &builder)
      }
    }
    return nil
  }

  private func set(
    _ address: SheetBuilder.Address, toFlag value: Int, isError: Bool,
    in builder: inout SheetBuilder
  ) throws(DocumentFault) {
    guard isError else { return try builder.set(address, to: value == 0 ? "false" : "true") }
    try builder.set(address, to: Self.errors[value] ?? "#N/A", flaw: .error)
  }

  /// Four bytes: a whole number or the upper bits of a float, perhaps times a hundred.
  private func text(ofShort bits: Int, _ style: Int) throws(DocumentFault) -> String {
    let number =
      bits & 2 == 0
      ? Double(bitPattern: UInt64(bits & ~3) << 32) : Double(Int32(truncatingIfNeeded: bits) >> 2)
    return try formats.text(of: "\(bits & 1 == 0 ? number : number / 100)", style: style)
  }
}
