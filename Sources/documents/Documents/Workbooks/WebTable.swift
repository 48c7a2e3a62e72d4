/// Reads the tables of a page in HTML, which web applications export under the name .xls.
///
/// As in a spreadsheet, they stand below each other on one sheet, and each paragraph is a row.
final class WebTable: HTMLListener {
  private typealias Mark = UnseenCells.Mark

  private static let blocks: Set<String> = [
    "p", "div", "br", "caption", "li", "h1", "h2", "h3", "h4",
  ]
  private static let silent: Set<String> = ["title", "script", "style", "xml", "select"]

  private let budget: WorkbookBudget
  private var builder: SheetBuilder
  /// The open elements, each with what it and those around it do to a text.
  private var open: [(name: String, mark: Mark?)] = []
  /// The style sheets' effect on a class, an id or an element: `.name`, `#name` or `name`.
  private var rules: [String: Mark] = [:]
  private var styleSheet: [UInt8] = []
  private var hasCells: Bool = false
  private var row: Int = -1
  private var isRowHidden: Bool = false
  private var column: Int = 0
  /// For each column, the last row that a cell from above covers.
  private var covered: [Int: Int] = [:]

  // The text since the last cell or paragraph.
  private var cell: SheetBuilder.Address?
  private var text: [UInt8] = []
  private var marks: Set<Mark?> = []

  /// - Returns: `nil` for a page without a table.
  static func read(_ bytes: [UInt8]) throws(DocumentFault) -> Workbook? {
    let text = try SourceText(bytes).bytes
    let table = WebTable(WorkbookBudget(fileBytes: bytes.count, isText: true))
    try HTMLStream.read(text, into: table)
    try table.flush()
    guard table.hasCells else { return nil }
    // The parser closes what a download has cut off.
    let last = text.indices.reversed().first { place in
      text[place] == UInt8(ascii: "<")
        && ["<td", "</table"].contains { tag in
          text[place...].lazy.map { $0 | 0x20 }.starts(with: tag.utf8)
        }
    }
    if let last, text[last + 1] != UInt8(ascii: "/") { throw .truncated(bytes: bytes.count) }
    var workbook = Workbook()
    workbook.add(try table.builder.finish())
    return workbook
  }

  private init(_ budget: WorkbookBudget) {
    self.budget = budget
    builder = SheetBuilder("1", budget)
  }

  func start(_ name: String, _ attributes: [String: String]) throws(DocumentFault) {
    let around = open.last?.mark
    let mark = around == .hidden ? around : mark(of: name, attributes) ?? around
    open.append((name, mark))
    func count(_ attribute: String) -> Int {
      max(1, Int(attributes[attribute].flatMap { UInt16($0) } ?? 1))
    }
    switch name {
    case "td", "th":
      try flush()
      while covered[column, default: -1] >= max(0, row) {
        try budget.spend(MemoryLayout<Int>.size)
        column += 1
      }
      try startCell(across: min(count("colspan"), TableForm.columnsMax), down: count("rowspan"))
    case "tr":
      try flush()
      (row, column, isRowHidden) = (row + 1, 0, mark == .hidden)
      if isRowHidden { builder.hide(row: row) }
    case "table":
      try flush()
      (column, covered) = (0, [:])
    case "col":
      if mark == .hidden, around == nil {
        try builder.hide(columns: column, column + count("span") - 1)
      }
      column += count("span")
    default: if Self.blocks.contains(name) { try breakLine() }
    }
  }

  func end(_ name: String) throws(DocumentFault) {
    _ = open.popLast()
    switch name {
    case "td", "th": try flush()
    case "style": try readStyleSheet()
    default: if Self.blocks.contains(name) { try breakLine() }
    }
  }

  func add(_ bytes: UnsafeBufferPointer<UInt8>) throws(DocumentFault) {
    if open.last?.name == "style" { styleSheet += bytes }
    guard !open.contains(where: { Self.silent.contains($0.name) }) else { return }
    for byte in bytes where !byte.isXMLSpace || text.last?.isXMLSpace == false {
      text.append(byte.isXMLSpace ? 0x20 : byte)
    }
    if bytes.contains(where: { !$0.isXMLSpace }) { marks.insert(open.last?.mark) }
    guard text.count <= LineReader.lineBytesMax else {
      throw .valueTooLong(place: "a cell", bytes: text.count, limit: LineReader.lineBytesMax)
    }
  }

  private func startCell(across: Int, down: Int) throws(DocumentFault) {
    let first = SheetBuilder.Address(row: max(0, row), column: column)
    let last = SheetBuilder.Address(row: first.row + down - 1, column: column + across - 1)
    (cell, column, hasCells) = (first, last.column + 1, true)
    guard across + down > 2 else { return }
    try builder.merge(first, last)
    guard down > 1 else { return }
    try budget.spend(across * MemoryLayout<Int>.size)
    for column in first.column..<min(column, max(first.column, TableForm.columnsMax)) {
      covered[column] = last.row
    }
  }

  private func breakLine() throws(DocumentFault) {
    guard cell != nil else { return try flush() }
    if text.last?.isXMLSpace == false { text.append(0x0A) }
  }

  /// Ends a cell, or a paragraph outside of cells.
  private func flush() throws(DocumentFault) {
    defer {
      (cell, marks) = (nil, [])
      text.removeAll(keepingCapacity: true)
    }
    guard !String(decoding: text, as: UTF8.self).withoutSpaceAround.isEmpty else { return }
    guard let cell else {
      guard marks != [.hidden] else { return }
      row += 1
      return try builder.set(SheetBuilder.Address(row: row, column: 0), to: text[...])
    }
    try builder.set(cell, to: text[...])
    if !isRowHidden { try builder.mark(cell, as: marks.count > 1 ? .inPart : marks.first ?? nil) }
  }

  private func mark(of name: String, _ attributes: [String: String]) -> Mark? {
    if attributes["hidden"] != nil || name == "tr" && attributes["height"] == "0" { return .hidden }
    let names =
      rules.isEmpty
      ? []
      : (attributes["class"] ?? "").split(whereSeparator: \.isWhitespace).map { ".\($0)" } + [
        "#\(attributes["id"] ?? "")", name,
      ]
    return attributes["style"].flatMap(Self.mark) ?? names.lazy.compactMap {
      self.rules[$0.lowercased()]
    }.first
      ?? (["s", "strike", "del"].contains(name) ? .struck : nil)
  }

  private static func mark(ofStyle style: String) -> Mark? {
    let settings = style.lowercased().filter { !$0.isWhitespace }.split(
      whereSeparator: ";!".contains)
    let hiding = [
      "display:none", "visibility:hidden", "visibility:collapse", "font-size:0", "font-size:0px",
    ]
    if settings.contains(where: { hiding.contains(String($0)) }) { return .hidden }
    return settings.contains { $0.contains("line-through") && !$0.hasSuffix(":none") }
      ? .struck : nil
  }

  /// Takes the last class or id of each selector. One without either may pick any row or cell.
  private func readStyleSheet() throws(DocumentFault) {
    for rule in String(decoding: styleSheet, as: UTF8.self).lowercased().split(separator: "}") {
      let parts = rule.split(separator: "{").suffix(2)
      guard parts.count == 2, let mark = Self.mark(ofStyle: String(parts.last ?? "")) else {
        continue
      }
      for selector in parts.first?.split(separator: ",") ?? [] {
        try budget.spend(64)
        if let start = selector.lastIndex(where: ".#".contains), !selector.contains(":") {
          let name = selector[start...].dropFirst().prefix {
            $0.isLetter || $0.isNumber || "-_".contains($0)
          }
          rules["\(selector[start])\(name)"] = mark
        } else if selector.split(whereSeparator: { !$0.isLetter }).contains(where: {
          $0 == "tr" || $0 == "td"
        }) {
          rules["td"] = .inPart
        }
      }
    }
    styleSheet = []
  }
}
