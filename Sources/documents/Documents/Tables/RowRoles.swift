/// Tells rows of values, by their key cells, from what people write around them.
struct RowRoles: Sendable {
  enum Role: Equatable, Sendable {
    case values
    /// Without a label, only arithmetic shows that it is a sum.
    case sum(SumLabel?)
    case remark
    /// Empty but for a serial number, or the headings again.
    case nothing
  }

  private typealias Cell = (column: Int, text: String)

  /// What stands before a signature without a colon.
  private static let signers: [String] = ["制表", "填表", "经办", "审核", "复核", "审批", "出纳", "会计", "负责人"]

  /// The columns of amounts, with the name of each.
  let amounts: [(column: Int, label: String)]
  let keys: [Int]
  private let read: Set<Int>
  private let firstColumn: Int
  private let headingRows: [[String]]

  init(_ headings: Headings, _ form: TableForm) {
    let columns = headings.columns
    amounts = columns.filter { $0.usage.measure == .yuan }.compactMap { column in
      headings[column].first.map { ($0, column.label) }
    }
    keys = columns.filter(\.usage.isKey).flatMap { headings[$0] }.sorted()
    read = Set(columns.flatMap { headings[$0] })
    firstColumn = headings.texts.firstIndex { !$0.isEmpty } ?? 0
    headingRows = form.headingRows.map { $0.texts() }
  }

  func role(of row: TableRow) -> Role {
    if keys.first == 0, row[0]?.isIdentifier == true { return .values }
    guard let first = row.texts(most: 1).first else { return .nothing }
    let hasKey = keys.contains { row[$0]?.isIdentifier == true || row.flaws[$0] == .error }
    if hasKey, !first.isLabel, !Self.isSigner(first) { return .values }
    let texts = row.texts()
    if headingRows.contains(where: {
      $0 == texts || texts.count > 1 && texts.allSatisfy($0.contains)
    }) {
      return .nothing
    }
    if row.hasColumnNumbers, !headingRows.isEmpty { return .nothing }
    if row.isSum || !keys.isEmpty && !hasKey, let label = SumLabel(texts) { return .sum(label) }
    var cells: [Cell] = (0..<row.count).compactMap { column in
      row[column].flatMap { $0.isMarkOfNothing ? nil : (column, $0) }
    }
    if let serial = cells.first, serial.text.isCount, !isKeyOrAmount(serial.column) {
      cells.removeFirst()
      // A numbered note.
      if cells.count == 1, cells[0].text.count > 12 || cells[0].text.hasSuffix("。"), !hasKey {
        return .remark
      }
    }
    cells.removeAll { isAmount($0.column) && DecimalNumber($0.text) == .zero }
    return cells.isEmpty ? .nothing : role(ofRest: cells)
  }

  private func role(ofRest cells: [Cell]) -> Role {
    if cells[0].text.isLabel || Self.isSigner(cells[0].text) {
      // A label owns the cell after it.
      let free = zip(cells, [nil] + cells.map(Optional.some)).filter { cell, before in
        let isOwned = before.map {
          $0.text.last.map("：:".contains) == true || Self.isSigner($0.text)
        }
        return isOwned != true && WrittenDate(cell.text) == nil
      }
      let hasValue = free.contains { cell, _ in
        isKeyOrAmount(cell.column) && (cell.text.isIdentifier || DecimalNumber(cell.text) != nil)
      }
      return hasValue ? .values : .remark
    }
    let words = cells.filter { !isAmount($0.column) || DecimalNumber($0.text) == nil }
    if words.count < cells.count {
      let labels = words.filter { !$0.text.replacing("笔", with: "").isCount }
      let isFigure =
        labels.count < 2 && words.count < 3
        && labels.allSatisfy { label in
          label.column == firstColumn || keys.contains(label.column) || !read.contains(label.column)
        }
      return isFigure && !keys.isEmpty && !labels.contains(where: \.text.hasDigit)
        ? .sum(nil) : .values
    }
    let text = cells[0].text
    if text.hasPrefix("#") { return text.last.map("!?A".contains) == true ? .values : .remark }
    guard cells.count == 1 else { return .values }
    // A code alone is a row whose values were lost, or one of a list.
    let isCode =
      CodeText.read(text) != nil || CodeText.isShortened(text) || text.withoutRegion != text
    return isCode && text.contains { $0.isLetter || $0.isNumber } ? .values : .remark
  }

  private func isAmount(_ column: Int) -> Bool { amounts.contains { $0.column == column } }

  private func isKeyOrAmount(_ column: Int) -> Bool { keys.contains(column) || isAmount(column) }

  private static func isSigner(_ text: String) -> Bool {
    text.utf8.count <= 15 && signers.contains(where: text.hasPrefix)
  }
}

extension String {
  fileprivate var hasDigit: Bool { utf8.contains(where: \.isDigit) }

  /// Whether it may count rows.
  fileprivate var isCount: Bool { 1...5 ~= utf8.count && utf8.allSatisfy(\.isDigit) }

  /// Whether it can only be a code, and no word, count or amount.
  fileprivate var isIdentifier: Bool {
    guard hasDigit, !isCount, utf8.allSatisfy({ 0x20...0x7E ~= $0 }), first != "#" else {
      return false
    }
    guard utf8.contains(where: " .".utf8.contains) else { return true }
    // An account in groups of four, or a code with a point.
    return utf8.contains(UInt8(ascii: " "))
      ? utf8.allSatisfy { $0.isDigit || $0 == 0x20 } : DecimalNumber(self) == nil
  }
}
