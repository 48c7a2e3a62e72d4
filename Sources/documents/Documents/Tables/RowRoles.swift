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

  /// Parts of what stands before a signature without a colon.
  private static let signers: [String] = [
    "制表", "填表", "经办人", "审核", "复核", "审批", "出纳", "会计", "负责人", "盖章", "签字", "领导",
  ]

  /// The columns of amounts, with the name of each.
  let amounts: [(column: Int, label: String)]
  let keys: [Int]
  /// The columns in which a row equals one that it repeats.
  let repeated: [Int]
  private let read: Set<Int>
  private let firstColumn: Int
  /// The column 序号.
  private let serial: Int?
  /// The columns whose values are words, and decide money.
  private let grades: [Int]
  private let headingRows: [[String]]

  init(_ headings: Headings, _ form: TableForm) {
    let columns = headings.columns
    amounts = columns.filter { $0.usage.measure == .yuan }.compactMap { column in
      headings[column].first.map { ($0, column.label) }
    }
    keys = columns.filter(\.usage.isKey).flatMap { headings[$0] }.sorted()
    let lines = columns.filter { $0.usage.role == .lineAmount }.flatMap { headings[$0] }
    let whole = amounts.map(\.column).filter { !lines.contains($0) }
    repeated = (lines.isEmpty ? [0] : []) + keys + whole
    read = Set(columns.flatMap { headings[$0] })
    firstColumn = headings.texts.firstIndex { !$0.isEmpty } ?? 0
    serial = headings.texts.firstIndex { Heading($0).key == "序号" }
    grades = columns.filter { $0.usage.measure == .grade }.flatMap { headings[$0] }
    headingRows = form.headingRows.map { $0.texts() }
  }

  func role(of row: TableRow) -> Role {
    let isSummed = !keys.isEmpty && !amounts.isEmpty && row.has("计") && hasSumWord(row)
    if !isSummed, keys.first == 0, row[0]?.isIdentifier == true { return .values }
    guard let first = row.texts(most: 1).first else { return .nothing }
    let hasKey = keys.contains { row[$0]?.isIdentifier == true || row.flaws[$0] == .error }
    let isPlain = first.utf8.first?.isDigit == true || !row.isSum && !isLabel(first, of: row)
    if hasKey, isPlain, !isSummed { return .values }
    let texts = row.texts()
    let isHeading = headingRows.contains {
      $0 == texts || texts.count > 1 && texts.allSatisfy($0.contains)
    }
    if isHeading || !headingRows.isEmpty && row.hasColumnNumbers { return .nothing }
    if row.isSum || isSummed || !keys.isEmpty && !hasKey, let label = SumLabel(texts) {
      return .sum(label)
    }
    var cells: [Cell] = (0..<row.count).compactMap { column in
      row[column].flatMap { $0.isMarkOfNothing ? nil : (column, $0) }
    }
    if isNumberedNote(cells) { return .remark }
    if let first = cells.first, first.text.isCount, !isKeyOrAmount(first.column) {
      cells.removeFirst()
    }
    cells.removeAll { isAmount($0.column) && DecimalNumber($0.text) == .zero }
    guard !cells.isEmpty else { return .nothing }
    return isLabel(cells[0].text, of: row) ? role(ofLabelled: cells) : role(ofRest: cells)
  }

  /// A row of values may begin with a remark, or with a number such as 琼财：1号.
  private func role(ofLabelled cells: [Cell]) -> Role {
    guard cells[0].column != serial else { return .remark }
    let free = zip(cells.dropFirst(), cells).compactMap { cell, before in
      before.text.last.map("：:".contains) == true ? nil : cell
    }
    let hasKey = free.contains {
      keys.contains($0.column) && $0.text.hasDigit && WrittenDate($0.text) == nil
    }
    let hasAmount = free.contains { isAmount($0.column) && DecimalNumber($0.text) != nil }
    // An entry of a catalogue needs no amount.
    let isEntry =
      amounts.isEmpty || free.contains { $0.column == keys.first && $0.text.isIdentifier }
    return hasKey && (hasAmount || isEntry) || keys.isEmpty && hasAmount ? .values : .remark
  }

  private func role(ofRest cells: [Cell]) -> Role {
    let words = cells.filter { !isAmount($0.column) || DecimalNumber($0.text) == nil }
    if words.count < cells.count {
      let labels = words.filter { !$0.text.replacing("笔", with: "").isCount }
      guard !keys.isEmpty, labels.count < 2, words.count < 3 else { return .values }
      guard let label = labels.first else { return .sum(nil) }
      guard !label.text.hasDigit else { return .values }
      // A word in the place of a number, or in a column that is not read, is no value.
      if keys.contains(label.column) || label.column == serial || !read.contains(label.column) {
        return .sum(SumLabel(subject: label.text))
      }
      return label.column == firstColumn ? .sum(nil) : .values
    }
    let text = cells[0].text
    if text.hasPrefix("#") { return text.last.map("!?A".contains) == true ? .values : .remark }
    guard cells.count == 1 else {
      let hasValue = cells.contains {
        $0.text.hasDigit || $0.text.utf8.count == $0.text.count || grades.contains($0.column)
      }
      return hasValue || keys.isEmpty ? .values : .remark
    }
    // A code alone is a row whose values were lost, or one of a list.
    let isCode =
      CodeText.read(text) != nil || CodeText.isShortened(text) || text.withoutRegion != text
    let isDay = !keys.contains(cells[0].column) && WrittenDate(text) != nil
    return isCode && !isDay && text.contains { $0.isLetter || $0.isNumber } ? .values : .remark
  }

  /// Such as `1, 本表一式两份。`
  private func isNumberedNote(_ cells: [Cell]) -> Bool {
    guard cells.count == 2, cells[0].text.isCount, case let text = cells[1].text,
      text.first?.isASCII == false, !isAmount(cells[0].column)
    else { return false }
    return text.hasSuffix("。") || text.count > (amounts.isEmpty ? 12 : 6) && !text.hasSuffix("号")
  }

  /// Whether a cell that is read is a word for a sum, and nothing else.
  private func hasSumWord(_ row: TableRow) -> Bool {
    read.contains { ["合计", "总计", "小计", "本页小计", "本页合计"].contains(row[$0]?.filter(\.isLetter)) }
  }

  /// Whether a row's first text is that of a signature, a fact about the table or an example.
  private func isLabel(_ text: String, of row: TableRow) -> Bool {
    guard text.utf8.first.map({ $0 >= 0x80 }) == true else { return false }
    if text.isLabel
      || text.count <= 8 && !text.hasDigit && Self.signers.contains(where: { text.contains($0) })
    {
      return true
    }
    let isForNumber = (keys + [serial].compactMap(\.self)).contains { row[$0] == text }
    return isForNumber && !text.hasDigit && text.last.map("号数人员例".contains) == true
  }

  private func isAmount(_ column: Int) -> Bool { amounts.contains { $0.column == column } }

  private func isKeyOrAmount(_ column: Int) -> Bool { keys.contains(column) || isAmount(column) }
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
