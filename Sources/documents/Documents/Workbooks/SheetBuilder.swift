/// Puts a sheet together from its cells. They may come in any order.
struct SheetBuilder {
  /// A cell's place, from 0.
  struct Address {
    let row: Int
    let column: Int
  }

  private static let rowsMax: Int = 1 << 20
  /// The memory of a row beside its cells.
  private static let rowBytes: Int = 128

  private let name: String
  private let budget: WorkbookBudget
  private var rows: [TableRow] = []
  private var isInOrder: Bool = true
  private var unseen: UnseenCells = UnseenCells()
  /// The first and the last cell of each area that joins several cells, or that a rule may strike.
  private var merged: [(first: Address, last: Address)] = []
  private var ruled: [(first: Address, last: Address)] = []

  // The row that is being built.
  private var row: Int = 0
  private var bytes: [UInt8] = []
  private var cells: [Range<Int>] = []
  private var flaws: [Int: TableRow.Flaw] = [:]

  init(_ name: String, _ budget: WorkbookBudget) {
    self.name = name
    self.budget = budget
  }

  mutating func set(
    _ address: Address, to text: ArraySlice<UInt8>, flaw: TableRow.Flaw? = nil
  ) throws(DocumentFault) {
    guard !text.isEmpty else { return }
    guard 0..<Self.rowsMax ~= address.row, address.column >= 0 else {
      throw .largeWorkbook("a row \(address.row + 1) in \(name)")
    }
    guard address.column < TableForm.columnsMax else {
      throw .largeWorkbook("more than \(TableForm.columnsMax) columns in \(name)")
    }
    if address.row != row { try endRow() }
    if address.row < row { isInOrder = false }
    row = address.row
    if cells.count <= address.column {
      try budget.skip(address.column - cells.count)
      cells += repeatElement(0..<0, count: address.column + 1 - cells.count)
    }
    guard cells[address.column].isEmpty else { throw twoValues(inLine: row + 1) }
    try budget.spend(text.count)
    cells[address.column] = bytes.count..<(bytes.count + text.count)
    bytes += text
    if let flaw { flaws[address.column] = flaw }
  }

  mutating func set(
    _ address: Address, to text: String, flaw: TableRow.Flaw? = nil
  ) throws(DocumentFault) {
    try set(address, to: ArraySlice(text.utf8), flaw: flaw)
  }

  mutating func hide(row: Int) {
    if 0..<Self.rowsMax ~= row { unseen.rows[row + 1] = .hidden }
  }

  mutating func hide(columns first: Int, _ last: Int) throws(DocumentFault) {
    let columns = stride(from: max(0, first), through: min(last, TableForm.columnsMax), by: 1)
    try budget.spend(columns.underestimatedCount)
    unseen.columns.formUnion(columns)
  }

  mutating func mark(_ address: Address, as mark: UnseenCells.Mark?) throws(DocumentFault) {
    guard let mark else { return }
    try budget.spend(Self.rowBytes)
    unseen.cells[address.row + 1, default: [:]][address.column] = mark
  }

  mutating func merge(_ first: Address, _ last: Address) throws(DocumentFault) {
    guard last.row >= first.row, last.column >= first.column, first.column >= 0 else { return }
    try budget.spend(MemoryLayout<Address>.size * 2)
    merged.append((first, last))
  }

  /// A conditional format strikes out some of these cells.
  mutating func mayStrike(_ first: Address, _ last: Address) throws(DocumentFault) {
    try budget.spend(MemoryLayout<Address>.size * 2)
    ruled.append((first, last))
  }

  mutating func finish() throws(DocumentFault) -> Workbook.Sheet {
    try endRow()
    if !isInOrder { try sortRows() }
    for (first, last) in merged { try fill(from: first, to: last) }
    for (first, last) in ruled {
      for cell in try filledCells(from: first, to: last)
      where unseen.cells[cell.row + 1]?[cell.column] == nil {
        try mark(cell, as: .inPart)
      }
    }
    return Workbook.Sheet(name: name, rows: rows, unseen: unseenValues, share: budget.share)
  }

  /// Without the marks of empty cells, rows and columns.
  private var unseenValues: UnseenCells {
    var found = UnseenCells()
    for row in rows where !unseen.isEmpty {
      let marks = (unseen.cells[row.line] ?? [:]).filter { row[$0.key] != nil }
      let struck = marks.values.count { $0 == .struck }
      if unseen.rows[row.line] != nil || struck > 0 && struck * 2 > row.texts().count {
        found.rows[row.line] = unseen.rows[row.line] ?? .struck
      } else if !marks.isEmpty {
        found.cells[row.line] = marks
      }
      for column in 0..<row.count where unseen.columns.contains(column) && row[column] != nil {
        found.columns.insert(column)
      }
    }
    return found
  }

  /// Joins the parts of each row.
  private mutating func sortRows() throws(DocumentFault) {
    var sorted: [TableRow] = []
    for part in rows.sorted(by: { $0.line < $1.line }) {
      guard sorted.last?.line == part.line else {
        sorted.append(part)
        continue
      }
      for column in 0..<part.count {
        guard let text = part[column] else { continue }
        guard sorted[sorted.count - 1][column] == nil else { throw twoValues(inLine: part.line) }
        sorted[sorted.count - 1].set(column, to: text, flaw: part.flaws[column])
      }
    }
    rows = sorted
  }

  private func twoValues(inLine line: Int) -> DocumentFault {
    .damagedWorkbook("row \(line) of \(name) has two values for one cell")
  }

  /// The cells of an area that have a value.
  private func filledCells(from first: Address, to last: Address) throws(DocumentFault) -> [Address]
  {
    var cells: [Address] = []
    for row in rows[position(ofLine: first.row + 1)...] {
      guard row.line <= last.row + 1 else { break }
      let columns = stride(from: first.column, to: min(row.count, last.column + 1), by: 1)
      try budget.spend(1 + columns.underestimatedCount)
      cells += columns.filter { row[$0] != nil }.map { Address(row: row.line - 1, column: $0) }
    }
    return cells
  }

  private mutating func endRow() throws(DocumentFault) {
    guard !cells.isEmpty else { return }
    try budget.spend(Self.rowBytes + cells.count * MemoryLayout<Int>.size)
    rows.append(TableRow(line: row + 1, of: name, cells: cells, in: bytes, flaws: flaws))
    bytes.removeAll(keepingCapacity: true)
    cells.removeAll(keepingCapacity: true)
    flaws = [:]
  }

  /// A text that is merged over several rows holds for each. A number may be their sum.
  private mutating func fill(from first: Address, to last: Address) throws(DocumentFault) {
    let top = position(ofLine: first.row + 1)
    guard top < rows.count, rows[top].line == first.row + 1, let text = rows[top][first.column]
    else { return }
    let isNumber = DecimalNumber(text) != nil || Fen(figure: text) != nil
    let flaw = rows[top].flaws[first.column] ?? (isNumber ? .merged : nil)
    // Some programs keep the values that a merged cell covers.
    for cell in try filledCells(from: Address(row: first.row, column: first.column + 1), to: last)
    where rows[position(ofLine: cell.row + 1)][cell.column] != text {
      try mark(cell, as: .hidden)
    }
    let topMark = unseen.cells[first.row + 1]?[first.column]
    for below in (top + 1)..<position(ofLine: last.row + 2) {
      try mark(Address(row: rows[below].line - 1, column: first.column), as: topMark)
      try budget.spend(max(0, first.column - rows[below].count) * MemoryLayout<Int>.size)
      rows[below].set(first.column, to: text, flaw: flaw)
      try budget.spend(rows[below].bytesCount)
    }
  }

  /// The position of the first row on or after a line.
  private func position(ofLine line: Int) -> Int {
    var range = rows.indices
    while !range.isEmpty {
      let middle = range.lowerBound + range.count / 2
      range = rows[middle].line < line ? (middle + 1)..<range.upperBound : range.lowerBound..<middle
    }
    return range.lowerBound
  }
}

extension SheetBuilder.Address {
  /// Reads a reference such as `AB12`.
  init?(_ reference: some StringProtocol) {
    let letters = reference.utf8.prefix { UInt8(ascii: "A")...UInt8(ascii: "Z") ~= $0 }
    let digits = reference.utf8.dropFirst(letters.count)
    guard 1...3 ~= letters.count, 1...7 ~= digits.count, digits.allSatisfy(\.isDigit) else {
      return nil
    }
    row = digits.reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) } - 1
    column = letters.reduce(0) { $0 * 26 + Int($1 - UInt8(ascii: "@")) } - 1
  }
}
