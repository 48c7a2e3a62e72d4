internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import Wording

/// A policy as clerks write it: one row for each layer and set of conditions.
package struct PolicyTable: Sendable {
  private typealias Column = PolicyColumn

  /// The rows of one insurance from one day on.
  struct Term: Sendable {
    let insurance: String
    let firstDay: LedgerDay
    var rows: [TypedRow] = []

    var table: BenefitTable { BenefitTable(rows.map(\.row)) }
  }

  /// The range of the national codes of insurances.
  static let insurances: [String] = (300..<600).map(String.init)
  private static let rowsMax: Int = 16 * PublicationContract.Limit.rows

  private(set) var terms: [Term] = []
  /// Says how the file was read, and what each row pays in an example.
  private(set) var notes: [Note] = []
  private(set) var count: Int = 0
  private var shares: WrittenShares = WrittenShares()

  /// The rows as they were understood, each with its cells in the order of `columns`.
  var rows: [[String]] {
    terms.flatMap { term in
      term.rows.map {
        $0.row.cells(insurance: term.insurance, from: $0.isDated ? term.firstDay : nil)
      }
    }
  }

  /// Reads and checks all rows and worked examples, so that a faulty table changes nothing.
  /// - Returns: `nil` for a file that is no such table.
  init?(_ source: ByteSource, from day: CalendarDate) throws(DocumentFault) {
    do { guard try readRows(source, from: day) else { return nil } } catch {
      throw error.advisingOnPolicy
    }
    guard count > 0 else { return }
    let visits = terms.map { RowVisits($0.table) }
    for (term, visits) in zip(terms, visits) { try term.checkOrder(visits) }
    let examples = try checkExamples(source)
    for row in terms.flatMap(\.rows) { try row.checkUnits() }
    // A page folds all but the first notes.
    let verdict = Note(
      place: FormColumn.exampleSheet, value: "",
      meaning: examples > 0
        ? "all \(examples) worked examples are right to the fen"
        : "there is no worked example, so no row is tested")
    let untested = terms.flatMap(\.rows).filter { examples > 0 && !$0.isReached }
      .map { $0.note(meaning: "no worked example (算例) reaches this row") }
    notes = [verdict] + untested + namesNotes + shorterTermsNotes + periodNotes + notes
    notes += zip(terms, visits).flatMap { $0.notes($1) }
  }

  /// Takes the rows of another file, unless they would replace some of these.
  mutating func add(_ other: PolicyTable, of file: String) throws {
    for term in other.terms {
      guard
        let existing = terms.first(where: {
          $0.insurance == term.insurance && $0.firstDay == term.firstDay
        })
      else {
        terms.append(term)
        continue
      }
      guard existing.table == term.table else {
        throw Objection(
          "\(file) and an earlier file both have rows of insurance \(term.insurance) from "
            + "\(term.firstDay.number): put them into one table")
      }
    }
    count += other.count
  }

  /// Refuses a term that has no row for the pooled fund.
  func checkFunds() throws {
    for term in terms where !term.hasPooledRow {
      let place = Words(finished: term.rows.first?.cells.place(of: Column.insurance) ?? "")
      throw Objection(
        "table.no_pooled_row: insurance \(term.insurance) has no row for 统筹 (\(place)): add one "
          + "with the same 险种 and 开始日期, as a later 开始日期 replaces all rows of its insurance")
    }
  }

  private static func hasExamples(_ sheet: String?) -> Bool {
    sheet?.contains(FormColumn.exampleSheet) == true
  }

  /// - Returns: Whether the file has such a table.
  private mutating func readRows(_ source: ByteSource, from day: CalendarDate) throws(DocumentFault)
    -> Bool
  {
    let found: (tables: [HeadedTable], notes: [Note])
    do {
      found = try HeadedTable.all(
        in: source, columns: Self.columns.map(\.column), sheets: { !Self.hasExamples($0) },
        where: {
          $0.contains(Column.fund) && !$0.isDisjoint(with: [Column.ratio, Column.deductible])
        })
    } catch {
      guard error.code == "payment.other_unit" || error.code.hasPrefix("table.") else {
        return false
      }
      throw error
    }
    notes = found.notes
    for table in found.tables {
      var rows = try table.rows(with: Self.columns)
      while let row = try rows.next() { try add(row, from: day) }
      notes += table.notes + rows.notes
    }
    return !found.tables.isEmpty
  }

  private mutating func add(_ cells: HeadedRow, from day: CalendarDate) throws(DocumentFault) {
    let row = try TypedRow(cells, shares: &shares)
    let insurance = try cells.need(Column.insurance, cells.insurance(Column.insurance))
    guard insurance.wholeMatch(of: /[0-9]{1,8}/) != nil else {
      throw cells.unknown(insurance, in: Column.insurance, accepted: "a code such as 310")
    }
    let firstDay = LedgerDay(try cells.date(Column.first) ?? day)
    let index =
      terms.firstIndex { $0.insurance == insurance && $0.firstDay == firstDay } ?? terms.count
    if index == terms.count {
      terms.append(Term(insurance: insurance, firstDay: firstDay))
      if let note = cells.note(onInsurance: Column.insurance) { notes.append(note) }
    }
    guard terms[index].rows.count < PublicationContract.Limit.rows, count < Self.rowsMax else {
      throw cells.refusal(
        of: Column.insurance,
        remedy: "Write at most \(PublicationContract.Limit.rows) rows for one insurance, and "
          + "\(Self.rowsMax) in one file.")
    }
    terms[index].rows.append(row)
    count += 1
  }

  /// - Returns: The number of worked examples.
  private mutating func checkExamples(_ source: ByteSource) throws(DocumentFault) -> Int {
    // The user's names of columns are meant for the rows.
    var plain = source
    plain.choices = TableChoices(cells: source.choices.cells)
    let found = try HeadedTable.all(
      in: plain, columns: Self.exampleColumns.map(\.column), sheets: Self.hasExamples
    ) { _ in true }
    if let unread = found.notes.first(where: { !notes.contains($0) }) {
      throw DocumentFault(
        code: "document.value_missing", place: unread.place, value: "",
        description: "\(unread.place) lacks the headings of worked examples.",
        remedy: "Copy the headings from the template's sheet 算例, or give this sheet another name.")
    }
    var examples = WorkedExamples(of: terms)
    for table in found.tables {
      var rows = try table.rows(with: Self.exampleColumns)
      while let row = try rows.next() { try examples.check(row) }
      notes += table.notes + rows.notes
    }
    terms = examples.terms
    return examples.count
  }

  /// Notes on terms with fewer rows than the one before: a clerk who dates only the changed row
  /// ends all the others.
  private var shorterTermsNotes: [Note] {
    terms.compactMap { term in
      let earlier = terms.filter { $0.insurance == term.insurance && $0.firstDay < term.firstDay }
      guard let before = earlier.max(by: { $0.firstDay < $1.firstDay }),
        before.rows.count > term.rows.count
      else { return nil }
      return term.rows.first(where: \.isDated)?.note(
        meaning: "its 开始日期 ends all \(before.rows.count) earlier rows of this insurance: repeat "
          + "those that still hold, with the same date")
    }
  }

  /// Notes that a period's limit holds for each kind of care by itself. For every other figure, a
  /// row adds its kinds of care up.
  private var periodNotes: [Note] {
    let periods: [PublicationRow.Period] = [.day, .month, .quarter]
    return terms.flatMap(\.rows).filter {
      periods.contains($0.row.period) && $0.row.care.count != 1
    }
    .map {
      Note(
        place: $0.cells.place(of: Column.periodCap), value: "",
        meaning: "each kind of care has this limit for itself")
    }
  }

  /// One note for each of a city's own words, which match nobody until accounts have them.
  private var namesNotes: [Note] {
    var seen = Set(String.usualGroups + [""])
    return terms.flatMap(\.rows).flatMap { typed -> [Note] in
      let grade = HospitalGrade(typed.row.grade) == nil ? typed.row.grade : ""
      let words = [
        (Column.grade, grade), (Column.group, typed.row.groups.joined(separator: " + ")),
      ]
      return words.filter { _, word in seen.insert(word.plainWord).inserted }.map { column, word in
        Note(
          place: typed.cells.place(of: column), value: word,
          meaning: "matches only accounts that have a status entry for each of these words")
      }
    }
  }
}

extension PolicyTable.Term {
  fileprivate var hasPooledRow: Bool { rows.contains { $0.row.layer == .pooled } }

  /// Refuses a row that counts for no visit.
  fileprivate func checkOrder(_ visits: RowVisits) throws(DocumentFault) {
    for (index, typed) in rows.enumerated() {
      let place = typed.cells.place
      let words = typed.row.conditionWords
      if let earlier = visits.row(hiding: index) {
        throw DocumentFault(
          code: "table.hidden_row", place: place, value: words,
          description: "\(place) never counts: \(rows[earlier].cells.place) matches first.",
          remedy: "Put the row with more conditions above the other, or remove it. Bands stand in "
            + "one row, under 起点2 and 比例2.")
      }
      if typed.row.layer == .large, hasPooledRow, visits.visit(reaching: index) == nil {
        throw DocumentFault(
          code: "table.hidden_row", place: place, value: words,
          description: "\(place) never counts: 大额 pays only above the limit of 统筹.",
          remedy: "Give the row of 统筹 for these visits a 年度限额, or a last band of 0%.")
      }
    }
  }

  fileprivate func notes(_ visits: RowVisits) -> [Note] {
    rows.enumerated().map { index, typed -> Note in
      guard let (fen, step) = RowExample.first(by: index, among: visits) else {
        return typed.note(meaning: "pays nothing, because no row of 统筹 matches its visits")
      }
      let eligible = Fen(rawValue: fen)
      let due = Fen(rawValue: step.dueFen)
      let base = Fen(rawValue: step.base.fen)
      let deducted = Fen(rawValue: step.deductedFen)
      return typed.note(
        meaning: "of a first visit's \(eligible) eligible yuan, this row pays \(due) "
          + "(base \(base), deductible \(deducted))")
    }
  }
}

extension TypedRow {
  fileprivate func note(meaning: String) -> Note {
    Note(place: cells.place, value: row.conditionWords, meaning: meaning)
  }
}

extension HeadedTable {
  /// Refuses a table that lacks a needed column, or has one that is not read.
  fileprivate func rows(with columns: [FormColumn]) throws(DocumentFault) -> Rows {
    try need(columns.filter(\.isNeeded).map(\.column))
    try needAtMostOne(of: columns.map(\.column))
    try checkAllRead(except: PolicyColumn.remarks)
    return try rows()
  }
}

extension DocumentFault {
  /// The fault with a remedy for a policy. The reader of tables words its own for payment lists.
  fileprivate var advisingOnPolicy: DocumentFault {
    if code == "payment.other_unit" {
      return with(
        remedy: "Write yuan, or state 万 in each cell (10万) or heading (年度限额（万元）), and nowhere else."
      )
    }
    if code == "document.amount_malformed", place.hasSuffix(", " + PolicyColumn.deductible.label),
      !isOfRanges
    {
      return with(
        remedy: "Write yuan as 1800 or 1万. If the deductible falls with each visit, put only "
          + "spaces between the amounts: 800 400 0.")
    }
    if code == "table.merged_number" {
      return with(
        remedy: "Unmerge the cells, and write the limit in each row. If kinds of care share it, "
          + "name them under 限额合并.")
    }
    guard isOfRanges else { return self }
    return with(
      remedy: "Write no ranges, and one row of headings: the first band's ratio under 支付比例, and "
        + "each further band's start and ratio under 起点2 and 比例2, 起点3 and 比例3.")
  }

  /// A second row of headings repeats the merged ones, and leaves ratios under no heading.
  private var isOfRanges: Bool {
    if code == "table.unknown_value", value == PolicyColumn.fund.label { return true }
    if code == "table.unread_column", value.withoutWideLetters.hasSuffix("%") { return true }
    return code != "table.hidden_row"
      && ![PolicyColumn.group, PolicyColumn.first].contains { place.contains($0.label) }
      && value.prefix(400).contains(/\d[万元]*\s*[-~～—－至到]\s*\d|\d[万元]*以[上下内]/)
  }
}
