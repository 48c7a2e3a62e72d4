/// The sheets of an .xlsx or .xls file, or of what web applications export under such a name,
/// with each cell as the text that a person sees in it.
struct Workbook: Sendable {
  struct Sheet: Sendable {
    let name: String
    /// The rows that have a value, in order.
    let rows: [TableRow]
    let unseen: UnseenCells
    /// Keeps the cells counted while they are in memory.
    let share: CellMemory.Share?
  }

  /// The visible sheets that have a value.
  private(set) var sheets: [Sheet] = []
  /// Names the hidden sheets and the comments, which are not read.
  private(set) var notes: [Note] = []

  /// Whether a file with these first bytes may be a workbook.
  static func mayBegin(with head: [UInt8]) -> Bool {
    switch FileForm(head) {
    case .zip: true
    case .other: head.starts(with: CompoundFile.signature)
    case .text: Markup(head) != nil
    default: XLSFile.isOlder(head)
    }
  }

  /// - Returns: `nil` for a file of another form.
  static func read(_ bytes: [UInt8]) throws(DocumentFault) -> Workbook? {
    if bytes.starts(with: CompoundFile.signature) { return try XLSFile.read(bytes) }
    if XLSFile.isOlder(bytes) { throw XLSFile.older }
    switch (FileForm(bytes), Markup(bytes)) {
    case (.zip, _): return try XLSXFile.read(bytes)
    case (.text, .page): return try WebTable.read(bytes)
    case (.text, .workbook): return try XMLWorkbook.read(bytes)
    default: return nil
    }
  }

  mutating func add(_ sheet: Sheet) {
    if !sheet.rows.isEmpty { sheets.append(sheet) }
  }

  mutating func add(hidden name: String) {
    notes.append(Note(sheet: name, meaning: "hidden, and not read"))
  }

  mutating func noteComments() {
    let note = Note(place: "workbook", value: "", meaning: "its comments (批注) are not read")
    if !notes.contains(note) { notes.append(note) }
  }
}

/// A text that a spreadsheet opens, told by its first element.
private enum Markup {
  case page, workbook

  private static let pageElements: Set<String> = [
    "html", "head", "meta", "title", "style", "link", "script", "body", "div", "center", "p", "h1",
    "h2", "h3", "table",
  ]

  init?(_ bytes: [UInt8]) {
    // UTF-16 has zero bytes between these letters.
    let text = String(decoding: bytes.prefix(4_096).filter { 1..<0x80 ~= $0 }, as: UTF8.self)
    guard text.first(where: { !$0.isWhitespace }) == "<",
      let tag = text.split(separator: "<").first(where: { $0.first?.isLetter == true }),
      let name = tag.prefix(while: { $0.isLetter || $0.isNumber || $0 == ":" })
        .split(separator: ":").last?.lowercased(),
      name == "workbook" || Self.pageElements.contains(name)
    else { return nil }
    self = name == "workbook" ? .workbook : .page
  }
}

/// The texts that cells refer to by their number, in one buffer.
struct SharedTexts {
  private var bytes: [UInt8] = []
  private var ends: [Int] = []
  /// The texts that are struck out, by their number.
  private(set) var marks: [Int: UnseenCells.Mark] = [:]

  mutating func append(
    _ text: [UInt8], mark: UnseenCells.Mark?, _ budget: WorkbookBudget
  ) throws(DocumentFault) {
    if let mark { marks[ends.count] = mark }
    try budget.spend(text.count + MemoryLayout<Int>.size)
    bytes += text
    ends.append(bytes.count)
  }

  func text(_ number: Int?) throws(DocumentFault) -> ArraySlice<UInt8> {
    guard let number, ends.indices.contains(number) else {
      throw .damagedWorkbook("a cell names a text that is missing")
    }
    return bytes[(number == 0 ? 0 : ends[number - 1])..<ends[number]]
  }
}

extension DocumentFault {
  static func damagedWorkbook(_ reason: String) -> DocumentFault {
    .damaged("workbook", reason: reason)
  }

  static func largeWorkbook(_ what: String) -> DocumentFault {
    DocumentFault(
      code: "document.expands_too_far", place: "workbook", value: what,
      description: "The workbook has \(what), which is more than is read.",
      remedy: "If you trust the file's source, save the table as CSV, which has no such limit.")
  }

  /// A spreadsheet's file that is neither .xlsx nor .xls of 1997 or later.
  static func otherWorkbook(_ form: String) -> DocumentFault {
    DocumentFault(
      code: "file.other_kind", place: "file", value: form,
      description: "The file is \(form), which is not read.",
      remedy: "Open it in a spreadsheet, and save it as .xlsx or CSV.")
  }
}
