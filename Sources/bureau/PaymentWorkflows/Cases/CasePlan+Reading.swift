internal import BuiltinContracts
internal import ClaimWorkflows
internal import Documents

// Reads a plan's documents: a workbook, or a CSV for each sheet. Columns tell the sheets apart
// (PT1).

extension CasePlan {
  private typealias Column = CaseColumn

  /// The sheets of a plan, in the order of `CaseColumn.sheets`.
  private enum Sheet: Int {
    case terms, institutions, groups, examples

    init(of table: HeadedTable) {
      if table.has(Column.total) {
        self = .examples
      } else if table.has(Column.group) {
        self = .groups
      } else {
        self = table.isTerms ? .terms : .institutions
      }
    }

    var title: String { Column.sheets[rawValue].title }
    var columns: [FormColumn] { Column.sheets[rawValue].columns }
  }

  private static let rowsMax: Int = 100_000
  private static let allColumns: [TableColumn] = Column.sheets.flatMap(\.columns).map(\.column)
    .reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  /// Two of these make a table the sheet 参数.
  private static let marks: Set<TableColumn> = [
    Column.value, Column.advance, Column.extra, Column.weighs, Column.decimals,
  ]

  /// Reads and checks all rows and worked examples.
  /// - Returns: `nil` if no document has the sheet 参数: the publication is a plan of another kind.
  /// - Parameter isNew: Also refuses what a stored plan may have: a table that is left out, and a
  ///   figure that may be a percentage or a multiple.
  init?(documents: [[UInt8]], isNew: Bool = true) throws(DocumentFault) {
    do throws(DocumentFault) {
      try self.init(reading: documents, isNew: isNew)
    } catch  where error.remedy.contains("--cells") {
      // Every reader of the published file must count the same cells, so no option chooses them.
      throw error.with(remedy: "Show the hidden rows and columns, or delete them.")
    }
  }

  private init?(reading documents: [[UInt8]], isNew: Bool) throws(DocumentFault) {
    let sources = documents.map { ByteSource($0, choices: TableChoices()) }
    guard sources.contains(where: { Self.has(2, of: Self.marks, in: $0) }) else { return nil }
    var tables: [HeadedTable] = []
    var notes: [Note] = []
    for (number, source) in zip(1..., sources) {
      if isNew {
        try HeadedTable.checkNoneLeftOut(
          in: source, columns: Self.allColumns, file: "file \(number)")
      }
      let found = try HeadedTable.all(in: source, columns: Self.allColumns) { _ in true }
      tables += found.tables
      notes += found.notes
    }
    var sheets: [Sheet: [HeadedRow]] = [:]
    for table in tables {
      let sheet = Sheet(of: table)
      sheets[sheet, default: []] += try Self.rows(of: table, sheet.columns, noting: &notes)
    }
    for sheet in [Sheet.terms, .institutions, .groups] where sheets[sheet, default: []].isEmpty {
      throw DocumentFault(
        code: "document.value_missing", place: sheet.title, value: "nothing",
        description: "The plan has no row of the sheet \(sheet.title).",
        remedy: "Fill in that sheet, or give its CSV as a further file.")
    }
    for row in [Sheet.terms, .institutions, .groups].flatMap({ sheets[$0] ?? [] }) where isNew {
      try row.checkPercentages()
    }
    let termRows = sheets[.terms, default: []]
    if let second = termRows.dropFirst().first {
      throw second.refusal(of: Column.insurance, remedy: "Keep one row: a plan has one insurance.")
    }
    terms = try Terms(termRows[0])
    institutions = try Self.institutions(in: sheets[.institutions, default: []])
    groups = try Self.groups(in: sheets[.groups, default: []], terms, institutions)
    termCells = try Column.terms.map { column throws(DocumentFault) in
      try termRows[0].shown(column) ?? ""
    }
    let examples = sheets[.examples, default: []]
    for example in examples { try check(example) }
    let verdict = Note(
      place: FormColumn.exampleSheet, value: "",
      meaning: examples.isEmpty
        ? "there is no worked example, so no formula is tested"
        : "all \(examples.count) worked examples are right to the fen")
    self.notes = [verdict] + notes
  }

  static func hasGroups(_ document: [UInt8]) -> Bool {
    has(2, of: [Column.group, Column.base], in: ByteSource(document))
  }

  /// Only the headings count here. Reading the plan then names any fault.
  private static func has(_ count: Int, of columns: Set<TableColumn>, in source: ByteSource) -> Bool
  {
    var isFound = false
    _ = try? HeadedTable.all(in: source, columns: allColumns) { present in
      isFound = isFound || present.intersection(columns).count >= count
      return false
    }
    return isFound
  }

  /// Each column of a plan may decide money, so none stays unread.
  private static func rows(
    of table: HeadedTable, _ formColumns: [FormColumn], noting notes: inout [Note]
  )
    throws(DocumentFault) -> [HeadedRow]
  {
    do throws(DocumentFault) {
      try table.need(formColumns.filter(\.isNeeded).map(\.column))
      try table.needAtMostOne(of: allColumns)
      try table.checkAllRead(except: Column.remarks)
    } catch {
      // Every reader of the published file must find the same columns, so no option names them.
      throw DocumentFault(
        code: error.code, place: error.place, value: error.value, description: error.description,
        remedy: "Give each column its heading from 'yilian publication template plan', or the "
          + "heading 备注 if it decides nothing.")
    }
    let strays = allColumns.filter { column in
      table.has(column) && !formColumns.contains { $0.column == column }
    }
    var rows = try table.rows()
    var all: [HeadedRow] = []
    while let row = try rows.next() {
      for column in strays where try row.text(column) != nil {
        throw row.refusal(of: column, remedy: "Move this column to its sheet in the template.")
      }
      guard all.count < rowsMax else {
        throw row.refusal(
          of: formColumns[0].column, remedy: "Write at most \(rowsMax) rows in a sheet.")
      }
      all.append(row)
    }
    notes += table.notes + rows.notes
    return all
  }

  private static func institutions(in rows: [HeadedRow]) throws(DocumentFault)
    -> [String: Institution]
  {
    var all: [String: Institution] = [:]
    for row in rows {
      let code = try row.need(Column.institution, row.code(Column.institution))
      let fen = try row.amount(Column.assessed)?.rawValue ?? 0
      guard fen.magnitude <= Records.Limit.amountFen else {
        throw row.refusal(of: Column.assessed, remedy: "Write the amount in yuan.")
      }
      let reason = try row.text(Column.reason)
      let institution = try Institution(
        grade: row.text(Column.grade),
        coefficient: row.need(Column.coefficient, row.coefficient()), assessedFen: fen,
        reason: fen == 0 ? nil : row.need(Column.reason, reason))
      guard all.updateValue(institution, forKey: code) == nil else {
        throw row.refusal(of: Column.institution, remedy: "Keep one row for each institution.")
      }
    }
    return all
  }

  private static func groups(in rows: [HeadedRow], _ terms: Terms, _ listed: [String: Institution])
    throws(DocumentFault) -> [String: [Group]]
  {
    var all: [String: [Group]] = [:]
    let grades = Set(listed.values.compactMap(\.grade))
    for row in rows {
      let code = try row.groupCode()
      let group = try Group(row, value: terms.value)
      if group.isMeanAssumed, row.mentions("床日"), try row.isYes(Column.byDay) == nil {
        throw row.refusal(
          of: Column.group,
          remedy: "The row speaks of 床日: add the column 按床日, and write 是 or 否 in it.")
      }
      guard code != CaseTable.byItem else {
        throw row.refusal(of: Column.group, remedy: "Leave it out: such stays get no points.")
      }
      if let institution = group.institution, listed[institution] == nil {
        throw row.refusal(of: Column.institution, remedy: "Write an institution of the sheet 机构.")
      }
      if let grade = group.grade, !grades.contains(grade) {
        throw row.refusal(of: Column.grade, remedy: "Write a grade as the sheet 机构 spells it.")
      }
      try row.checkLimits(low: group.low ?? terms.low, high: group.high ?? terms.high)
      let isHidden = all[code, default: []].contains { earlier in
        let grade = group.grade ?? group.institution.flatMap { listed[$0]?.grade }
        let coversInstitution =
          earlier.institution == nil || earlier.institution == group.institution
        let coversGrade = earlier.grade == nil || earlier.grade == grade
        return coversInstitution && coversGrade
      }
      guard !isHidden else {
        throw row.refusal(
          of: Column.group,
          remedy: "An earlier row takes all its stays: move this row above that one, or drop it.")
      }
      all[code, default: []].append(group)
    }
    return all
  }

  /// Refuses a worked example that the plan misses.
  private func check(_ example: HeadedRow) throws(DocumentFault) {
    let institution = try example.need(Column.institution, example.code(Column.institution))
    let total = try example.fen(Column.total)
    let pooled = try example.fen(Column.pooled)
    let expected = try example.fen(Column.due)
    guard 0...Records.Limit.amountFen ~= total, 0...total ~= pooled else {
      throw example.refusal(of: Column.pooled, remedy: "Write a part of the stay's 医疗费总额.")
    }
    let value = try example.figure(Column.value, atMost: Terms.valueMax) ?? terms.value
    guard let points = try weigh(example.stay(), at: institution, totalFen: total)?.points,
      let due = Self.dueFen(points, at: value, othersFen: total - pooled)
    else {
      throw example.refusal(
        of: Column.group,
        remedy:
          "In the sheet 算例, write a group that the plan has for this institution, with 床日 if "
          + "it needs them."
      )
    }
    let stated = try example.figure(Column.expectedPoints, atMost: .max) ?? points
    guard stated != points || due != expected else { return }
    let column = stated == points ? Column.due : Column.expectedPoints
    let place = example.place(of: column)
    let text = try example.text(column) ?? ""
    throw DocumentFault(
      code: "table.example_differs", place: place, value: text,
      description: "\(place) expects \(text), but the plan gives \(points) points and "
        + "\(Fen(rawValue: due)) yuan.",
      remedy: "Compare the plan and the example with the regulation, and correct the wrong one.")
  }
}

extension CasePlan.Terms {
  private typealias Column = CaseColumn

  fileprivate static let valueMax: Int32 = 1_000_000

  fileprivate init(_ row: HeadedRow) throws(DocumentFault) {
    var written = WrittenShares()
    func share(_ column: TableColumn) throws(DocumentFault) -> UInt32 {
      try row.need(column, row.share(column, like: &written))
    }
    insurance = try row.need(Column.insurance, row.insurance(Column.insurance))
    value = try row.need(Column.value, row.positive(Column.value, atMost: Self.valueMax))
    advanceBp = try share(Column.advance)
    extraBp = try share(Column.extra)
    low = try row.need(Column.low, row.figure(Column.low, atMost: 1))
    high = try row.need(Column.high, row.figure(Column.high, atMost: 1_000_000))
    try row.checkLimits(low: low, high: high)
    weighsOutliers = try row.need(Column.weighs, row.isYes(Column.weighs))
    decimals = try row.need(Column.decimals, row.whole(Column.decimals, in: 0...Figure.decimals))
    let amounts = try row.figures(Column.budget).map(\.rawValue)
    guard let fen = amounts.first else {
      for column in [Column.kept, Column.shared] where try row.text(column) != nil {
        throw row.refusal(of: column, remedy: "Fill in the 预算, or leave this cell empty.")
      }
      budget = nil
      return
    }
    guard amounts.count == 1, 1...Records.Limit.amountFen ~= fen else {
      throw row.refusal(of: Column.budget, remedy: "Write one amount above 0.")
    }
    budget = try CasePlan.Budget(
      fen: fen, keptBp: share(Column.kept), sharedBp: share(Column.shared))
  }
}

extension CasePlan.Group {
  private typealias Column = CaseColumn

  /// - Parameter value: The plan's own 点值.
  fileprivate init(_ row: HeadedRow, value: Figure) throws(DocumentFault) {
    let written = try row.text(Column.base)
    guard let written else {
      throw row.refusal(
        of: Column.base,
        remedy: "Write the group's points, or \(CaseTable.byItem) if it is paid by item.")
    }
    let isByItem = written.hasPrefix(CaseTable.byItem)
    base = isByItem ? nil : try row.figure(Column.base, atMost: 1_000_000)
    let stated = try row.positive(Column.mean, atMost: 100_000_000)
    let isByDay = try row.isYes(Column.byDay) ?? false
    guard !isByDay || stated == nil else {
      throw row.refusal(of: Column.mean, remedy: "Leave it empty for a group paid by the day.")
    }
    isMeanAssumed = stated == nil && !isByDay && !isByItem
    let standard = base.flatMap { Figure($0.exact * value.exact, decimals: Figure.decimals) }
    if isMeanAssumed, standard ?? .zero == .zero {
      throw row.refusal(
        of: Column.base,
        remedy: "Fill in the 次均费用, or write \(CaseTable.byItem) if it is paid by item.")
    }
    mean = isByDay || isByItem ? nil : stated ?? standard
    institution = try row.code(Column.institution)
    grade = try row.text(Column.grade)
    coefficient = try row.coefficient()
    low = try row.figure(Column.low, atMost: 1)
    high = try row.figure(Column.high, atMost: 1_000_000)
  }
}

extension HeadedTable {
  fileprivate var isTerms: Bool { has(CaseColumn.value) || has(CaseColumn.advance) }
}

extension HeadedRow {
  fileprivate func fen(_ column: TableColumn) throws(DocumentFault) -> Int64 {
    try need(column, amount(column)).rawValue
  }

  fileprivate func isYes(_ column: TableColumn) throws(DocumentFault) -> Bool? {
    try choice(
      column, of: [(["是", "yes", "true", "1"], true), (["否", "no", "false", "0"], false)])
  }

  /// A bound of 10 refuses a coefficient that was typed in percent.
  fileprivate func coefficient() throws(DocumentFault) -> Figure? {
    try positive(CaseColumn.coefficient, atMost: 10)
  }

  fileprivate func positive(_ column: TableColumn, atMost limit: Int32) throws(DocumentFault)
    -> Figure?
  {
    let figure = try figure(column, atMost: limit)
    guard figure != .zero else { throw refusal(of: column, remedy: "Write a number above 0.") }
    return figure
  }

  fileprivate func checkPercentages() throws(DocumentFault) {
    for column in CaseColumn.ratios {
      guard let text = try text(column), isUnclearPercent(text, in: column) else { continue }
      throw refusal(
        of: column, remedy: "Write the percentage with its sign, or take the % out of the heading.")
    }
  }

  fileprivate func checkLimits(low: Figure, high: Figure) throws(DocumentFault) {
    guard high < .one || high <= low else { return }
    throw refusal(of: CaseColumn.high, remedy: "Write a multiple from 1 on, above the 低倍率.")
  }
}
