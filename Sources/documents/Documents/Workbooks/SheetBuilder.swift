/// Puts a sheet together from its cells. Rows come in order; the cells of a row in any order.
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
  private var hiddenRows: Set<Int> = []
  /// The first and the last cell of each area that joins several rows.
  private var merged: [(first: Address, last: Address)] = []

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
    guard row..<Self.rowsMax ~= address.row else {
      throw .damagedWorkbook("row \(address.row + 1) of \(name) is out of order")
    }
    guard address.column < TableForm.columnsMax else {
      throw .largeWorkbook("more than \(TableForm.columnsMax) columns in \(name)")
    }
    if address.row > row { try endRow() }
    row = address.row
    while cells.count <= address.column { cells.append(0..<0) }
    guard cells[address.column].isEmpty else {
      throw .damagedWorkbook("row \(row + 1) of \(name) has two values for one cell")
    }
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
    if row < Self.rowsMax { hiddenRows.insert(row) }
  }

  mutating func merge(_ first: Address, _ last: Address) throws(DocumentFault) {
    guard last.row > first.row else { return }
    try budget.spend(MemoryLayout<Address>.size * 2)
    merged.append((first, last))
  }

  mutating func finish() throws(DocumentFault) -> Workbook.Sheet {
    try endRow()
    for (first, last) in merged { try fill(from: first, to: last) }
    let hidden = hiddenRows.isEmpty ? [] : rows.filter { hiddenRows.contains($0.line - 1) }
    let note = hidden.first.map { row in
      Note(place: row.place, value: "", meaning: "hidden, and read; hidden rows: \(hidden.count)")
    }
    return Workbook.Sheet(name: name, rows: rows, notes: note.map { [$0] } ?? [])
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
    let flaw = rows[top].flaws[first.column] ?? (DecimalNumber(text) == nil ? nil : .merged)
    for below in (top + 1)..<position(ofLine: last.row + 2) {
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
