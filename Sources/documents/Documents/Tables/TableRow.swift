/// A row of a table: the texts of its cells, made when they are asked for.
struct TableRow: Sendable {
  private static let quote = UInt8(ascii: "\"")
  /// What people call a row that adds up others.
  private static let sums: Set = [
    "合计", "总计", "小计", "共计", "累计", "本页合计", "total", "sum", "subtotal", "grandtotal",
  ]

  /// The line where it begins, from 1.
  let line: Int
  /// Whether it ends inside quotes: then the next line belongs to its last cell.
  private(set) var isOpen = false
  /// The name of its sheet; `nil` in a text.
  private(set) var sheet: String?
  /// By column.
  private(set) var flaws: [Int: Flaw] = [:]
  private var bytes: [UInt8]
  /// Where each cell ends; one byte is between two cells.
  private var ends: [Int]

  /// - Parameters:
  ///   - hasQuotes: Whether a separator inside quotes is a part of its cell. Programs that write
  ///     tabs know of no quotes, and may have one in a text.
  ///   - isOpen: Whether the text begins inside quotes.
  init(
    line: Int, _ text: ArraySlice<UInt8>, separator: UInt8, hasQuotes: Bool, isOpen: Bool = false
  ) {
    self.line = line
    let bytes = Array(text)
    self.bytes = bytes
    guard hasQuotes else {
      ends = bytes.indices.filter { bytes[$0] == separator } + [bytes.count]
      return
    }
    ends = []
    var (isQuoted, isInside, isStart) = (isOpen, isOpen, !isOpen)
    for place in bytes.indices {
      if bytes[place] == separator, !isInside {
        ends.append(place)
        (isQuoted, isStart) = (false, true)
      } else if bytes[place] == Self.quote, isQuoted || isStart {
        isInside.toggle()
        (isQuoted, isStart) = (true, false)
      } else {
        isStart = false
      }
    }
    ends.append(bytes.count)
    self.isOpen = isInside
  }

  /// A row of a sheet, whose cells lie anywhere in `text`.
  init(line: Int, of sheet: String, cells: [Range<Int>], in text: [UInt8], flaws: [Int: Flaw]) {
    self.line = line
    self.sheet = sheet
    self.flaws = flaws
    bytes = []
    ends = []
    bytes.reserveCapacity(text.count + cells.count)
    ends.reserveCapacity(cells.count)
    for cell in cells {
      if !cell.isEmpty { bytes += text[cell] }
      ends.append(bytes.count)
      bytes.append(0)
    }
  }

  var count: Int { ends.count }

  var bytesCount: Int { bytes.count }

  /// Whether any cell has a text, without making the cells' texts.
  func has(_ text: String) -> Bool { bytes.offset(of: text) != nil }

  /// The text of a cell without quotes and white space around it; `nil` for an empty cell and for
  /// `null`.
  subscript(column: Int) -> String? {
    guard ends.indices.contains(column) else { return nil }
    let start = column == 0 ? 0 : ends[column - 1] + 1
    let cell = bytes[start..<ends[column]]
    var text = (sheet == nil ? Self.text(of: cell) : String(decoding: cell, as: UTF8.self))
      .withoutSpaceAround
    // Exports mark a cell as text so.
    if text.utf8.first == UInt8(ascii: "`") { text = String(text.dropFirst()).withoutSpaceAround }
    return text.isNothing ? nil : text
  }

  /// The first cells that say something, at most so many.
  func texts(most: Int = .max) -> [String] {
    var texts: [String] = []
    for column in ends.indices where texts.count < most {
      if let text = self[column] { texts.append(text) }
    }
    return texts
  }

  var isEmpty: Bool { texts(most: 1).isEmpty }

  /// Whether the row adds up others, as people write below a table.
  var isSum: Bool {
    guard let first = texts(most: 1).first else { return false }
    return Self.sums.contains(first.filter { $0.isLetter || $0.isNumber }.lowercased())
  }

  /// Replaces a cell of a sheet's row.
  mutating func set(_ column: Int, to text: String, flaw: Flaw?) {
    while ends.count <= column {
      ends.append(bytes.count)
      bytes.append(0)
    }
    let cell = (column == 0 ? 0 : ends[column - 1] + 1)..<ends[column]
    bytes.replaceSubrange(cell, with: text.utf8)
    for later in column..<ends.count { ends[later] += text.utf8.count - cell.count }
    flaws[column] = flaw
  }

  /// Takes the next line as the rest of the last cell and what follows it.
  mutating func join(_ other: TableRow) {
    let start = bytes.count + 1
    bytes += [0x0A] + other.bytes
    ends = ends.dropLast() + other.ends.map { $0 + start }
    isOpen = other.isOpen
  }

  /// Spreadsheets put quotes around a cell and double those inside. Some programs write `="007"`,
  /// so that a spreadsheet keeps the zeros.
  private static func text(of cell: ArraySlice<UInt8>) -> String {
    var inner = cell
    if cell.first == UInt8(ascii: "="), cell.dropFirst().first == quote { inner.removeFirst() }
    guard inner.first == quote, inner.count > 1, inner.last == quote else {
      return String(decoding: cell, as: UTF8.self)
    }
    let text = String(decoding: inner.dropFirst().dropLast(), as: UTF8.self)
    let single = text.replacing("\"\"", with: "")
    // `"大"号和"小"号` is no cell in quotes.
    return single.contains("\"")
      ? String(decoding: cell, as: UTF8.self) : text.replacing("\"\"", with: "\"")
  }
}
