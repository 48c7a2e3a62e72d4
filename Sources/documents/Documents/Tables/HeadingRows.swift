/// The rows that name a table's columns: groups, names, and below them units or numbers.
struct HeadingRows {
  /// Most rows above and below the one with the most names.
  private static let reach: Int = 2
  /// Most rows that are tried and look like values.
  private static let triesMax: Int = 10

  let range: Range<Int>
  /// The row with the most names.
  let main: Int
  /// For each column, such as `收款方 › 账号`.
  let texts: [String]

  /// Finds the rows with the most known names: a title may have two, and no row of values has.
  static func find(in rows: [TableRow], namesMin: Int, isName: (String) -> Bool) -> HeadingRows? {
    var best: HeadingRows?
    var most = (namesMin, 0)
    var tries = 0
    for place in rows.indices where tries < triesMax {
      let texts = rows[place].texts()
      if texts.count > 2 && !texts[0].isLabel || best != nil { tries += 1 }
      let own = texts.count(where: isName)
      guard own > 0 else { continue }
      let found = HeadingRows(around: place, in: rows, isName: isName)
      let names = found.range.count == 1 ? own : found.texts.count(where: isName)
      if (names, own) > most { (best, most) = (found, (names, own)) }
    }
    return best
  }

  /// The first of the widest rows of words, for a table whose headings are all unknown.
  static func widest(in rows: [TableRow], columns: Int) -> HeadingRows? {
    let counts = rows.map { row in
      row.texts().contains(where: \.isValue) ? 0 : row.texts().count
    }
    guard let most = counts.max(), most * 2 > columns, let place = counts.firstIndex(of: most)
    else {
      return nil
    }
    return HeadingRows(around: place, in: rows) { _ in false }
  }

  private init(around main: Int, in rows: [TableRow], isName: (String) -> Bool) {
    func isWords(_ row: TableRow) -> Bool { row.texts().allSatisfy { !$0.isValue || isName($0) } }
    var (first, last) = (main, main)
    while first > max(0, main - Self.reach), isWords(rows[first - 1]),
      rows[first - 1].hasGroups(above: rows[first], isName: isName)
    {
      first -= 1
    }
    while last < min(rows.count - 1, main + Self.reach), isWords(rows[last]),
      isWords(rows[last + 1]), rows[last + 1].continues(rows[last], isName: isName)
    {
      last += 1
    }
    var texts = Self.texts(of: rows[first...last])
    while last < min(rows.count - 1, main + 2 * Self.reach) {
      let below = rows[last + 1]
      if below.hasUnits(below: rows[last]) {
        for column in texts.indices {
          if let unit = below[column], unit != rows[last][column] { texts[column] += "(\(unit))" }
        }
      } else if !below.hasColumnNumbers {
        break
      }
      last += 1
    }
    self.range = first..<(last + 1)
    self.main = main
    self.texts = texts
  }

  /// A group stands above its own column and those to its right, up to the next text.
  private static func texts(of rows: ArraySlice<TableRow>) -> [String] {
    let count = min(rows.map(\.count).max() ?? 0, TableForm.columnsMax)
    var groups: [String?] = rows.map { _ in nil }
    return (0..<count).map { column in
      var cells = rows.map { $0[column] }
      guard let first = cells.firstIndex(where: { $0 != nil }) else {
        groups = cells
        return ""
      }
      cells.replaceSubrange(..<first, with: groups[..<first])
      let last = cells.lastIndex { $0 != nil } ?? first
      groups = cells.map { $0 == cells[last] ? nil : $0 }
      var steps: [String] = []
      for case let text? in cells where text != steps.last { steps.append(text) }
      return steps.joined(separator: Heading.step)
    }
  }
}

extension TableRow {
  /// Whether the text of a column also stands above the next one of a lower row.
  private func spans(_ column: Int, above lower: TableRow) -> Bool {
    let isShared = column > 0 && self[column - 1] == self[column]
    return isShared || [nil, self[column]].contains(self[column + 1]) && lower[column + 1] != nil
  }

  /// Whether it has groups, and is no title.
  fileprivate func hasGroups(above lower: TableRow, isName: (String) -> Bool) -> Bool {
    let filled = (0..<count).filter { self[$0] != nil }
    guard !texts().contains(where: \.isLabel), !lower.isEmpty else { return false }
    let standsAlone = filled.contains { [nil, self[$0]].contains(lower[$0]) }
    guard filled.count == 1, let text = self[filled[0]] else {
      return standsAlone || filled.allSatisfy { spans($0, above: lower) }
    }
    let name = text.replacing("信息", with: "")
    return standsAlone ? isName(text) : name.count <= 4 && ColumnNames.isOther(name)
  }

  /// Whether it has names below the groups of an upper row, and no values below its names.
  fileprivate func continues(_ upper: TableRow, isName: (String) -> Bool) -> Bool {
    let own = (0..<count).filter { self[$0] != nil && self[$0] != upper[$0] }
    func isBelowGroup(_ column: Int) -> Bool {
      guard let group = upper[column], let text = self[column] else { return true }
      return upper.spans(column, above: self) || isName(text) || isName(group + Heading.step + text)
    }
    return own.contains(where: isBelowGroup)
      && own.allSatisfy { isBelowGroup($0) || !isName(upper[$0] ?? "") }
      && own.allSatisfy { self[$0]?.isLabel == false }
  }

  /// Whether it has only units and instructions, such as `（元）` or 必填.
  fileprivate func hasUnits(below upper: TableRow) -> Bool {
    (0..<count).filter { self[$0] != upper[$0] }.compactMap { self[$0] }.allSatisfy { text in
      let word = Heading(text).key.replacing("单位", with: "")
      guard !text.isValue else { return false }
      return word.isEmpty && text.contains(where: "%％".contains) || Heading.isUnit(word)
        || word.count <= 4 && Heading.isInstruction(word)
    }
  }

  /// Whether it numbers the columns, as in `栏次, 1, 2, 3=1+2`.
  var hasColumnNumbers: Bool {
    let all = texts()
    let numbers = all.drop { !$0.contains(where: \.isNumber) && CodeText.read($0) == nil }
    let isLettered =
      all.count > 2 && all.dropLast(numbers.count).allSatisfy { "甲乙丙丁戊己庚辛".contains($0) }
    guard
      isLettered
        ? all.starts(with: ["甲", "乙"]) || numbers.count > 2
        : numbers.count > 2 && numbers.count * 2 > all.count
    else { return false }
    return zip(numbers, 1...).allSatisfy { text, number in
      let own = text.withoutWideLetters.prefix { $0 != "=" }.filter { !"()".contains($0) }
      return Int(own) ?? (own.count == 1 ? own.first?.wholeNumberValue : nil) == number
    }
  }
}

extension String {
  /// Whether it is a number, a day or a code, and so no heading.
  var isValue: Bool {
    guard withoutWideLetters.utf8.contains(where: \.isDigit) else { return false }
    let key = Heading(self).key.utf8
    return key.first?.isDigit == true || key.count(where: \.isDigit) > 1
      || !key.isEmpty && key.allSatisfy { $0 < 0x80 }
  }

  /// Whether it begins with a label, as `制表人：` does.
  var isLabel: Bool { first?.isASCII == false && prefix(10).contains(where: "：:".contains) }
}
