internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import Wording

/// Calculates the visits of the sheet 算例 in their order, as claims are calculated.
struct WorkedExamples {
  private typealias Column = PolicyColumn

  /// The visits that add up: those of one person under one insurance in one year.
  private struct YearKey: Hashable {
    let person: String
    let insurance: String
    /// The year; 0 for visits without a day.
    let year: UInt32
  }

  private static let visitsMax: Int = 1_024
  private static let visitsOfYearMax: Int = 32

  private(set) var terms: [PolicyTable.Term]
  private(set) var count: Int = 0
  private var earlierVisits: [YearKey: [OtherVisit]] = [:]
  /// Whether each person's visits have days.
  private var hasDays: [String: Bool] = [:]

  init(of terms: [PolicyTable.Term]) { self.terms = terms }

  /// Refuses a visit whose amounts the table misses, and marks the rows that it reaches.
  mutating func check(_ cells: HeadedRow) throws(DocumentFault) {
    let (index, day) = try term(for: cells)
    let term = terms[index]
    let table = terms[index].table
    let visit = try Self.visit(in: cells, on: day, under: table)
    // Visits without a day have a year of their own, since a preview lacks the first day.
    let year = try cells.text(Column.day) == nil ? 0 : day.year
    let person = try cells.text(Column.person) ?? cells.place
    let key = YearKey(person: person, insurance: term.insurance, year: year)
    let hasDay = year > 0
    if let hadDay = hasDays.updateValue(hasDay, forKey: person), hadDay != hasDay {
      let place = cells.place(of: Column.day)
      throw DocumentFault(
        code: "document.value_missing", place: place, value: "",
        description: "\(place): only some visits of this person have a day.",
        remedy: "Fill in the 就诊日期 of all visits of one 人员, or of none.")
    }
    count += 1
    guard count <= Self.visitsMax, earlierVisits[key, default: []].count < Self.visitsOfYearMax
    else {
      throw DocumentFault(
        code: "table.unknown_value", place: cells.place, value: "\(count)",
        description: "\(cells.place) is one example too many.",
        remedy:
          "Keep at most \(Self.visitsMax) examples, and \(Self.visitsOfYearMax) of a person's year."
      )
    }
    let steps: [BenefitStep]
    do { steps = try table.steps(for: visit, beside: earlierVisits[key] ?? []) } catch {
      throw Self.fault(error, in: cells)
    }
    for (layer, column) in zip(BenefitLayer.allCases, Column.dues) {
      try Self.compare(column, of: cells, with: steps.first { $0.row.layer == layer }, of: term)
    }
    for step in steps where step.base.fen > step.deductedFen {
      terms[index].rows[step.rowNumber - 1].isReached = true
    }
    var paid = OtherVisit(visit, paidBy: steps)
    paid.table = table
    earlierVisits[key, default: []].append(paid)
  }

  /// The term that holds for an example, and the example's day.
  ///
  /// Rows without 开始日期 also hold for earlier days, since an example may be older than its policy.
  private func term(for cells: HeadedRow) throws(DocumentFault) -> (index: Int, day: LedgerDay) {
    let all = Set(terms.map(\.insurance)).sorted()
    let named = try cells.insurance(Column.insurance)
    let insurance = try cells.need(Column.insurance, named ?? (all.count == 1 ? all[0] : nil))
    let ofInsurance = terms.indices.filter { terms[$0].insurance == insurance }
      .sorted { terms[$0].firstDay < terms[$1].firstDay }
    guard let earliest = ofInsurance.first else {
      throw cells.unknown(insurance, in: Column.insurance, accepted: all.joined(separator: ", "))
    }
    let undated = ofInsurance.first { !terms[$0].rows.allSatisfy(\.isDated) }
    let day =
      try cells.date(Column.day).map { LedgerDay($0) } ?? terms[undated ?? earliest].firstDay
    guard let index = ofInsurance.last(where: { terms[$0].firstDay <= day }) ?? undated else {
      throw cells.refusal(of: Column.day, remedy: "Write a day from the table's first 开始日期 on.")
    }
    return (index, day)
  }

  /// An example's visit. Its eligible amount is the total less 全自费 and 先行自付.
  private static func visit(in cells: HeadedRow, on day: LedgerDay, under table: BenefitTable)
    throws(DocumentFault) -> BenefitVisit
  {
    var conditions = VisitConditions()
    let kinds = try cells.kindsOfCare(Column.care)
    guard kinds.count < 2 else {
      throw cells.refusal(of: Column.care, remedy: "Write one kind of care for each visit.")
    }
    conditions.care = kinds.first ?? .unstated
    conditions.groups = try cells.list(Column.group)
    conditions.grades = try cells.list(Column.grade)
    let (place, reach) = try cells.placeOfCare()
    conditions.place = place == .anywhere ? nil : place
    conditions.reach = place == .local ? .province : reach == .unlimited ? nil : reach
    _ = try cells.need(Column.total, cells.text(Column.total))
    let classB = try fen(Column.classB, cells)
    let eligible = try fen(Column.total, cells) - fen(Column.uncovered, cells) - classB
    guard eligible >= 0 else {
      throw cells.refusal(of: Column.total, remedy: "Write the whole bill, with 全自费 and 先行自付.")
    }
    var visit = BenefitVisit(table.spell(conditions), day: day.number, eligibleFen: eligible)
    visit.classBFen = classB
    return visit
  }

  private static func fen(_ column: TableColumn, _ cells: HeadedRow) throws(DocumentFault) -> Int64
  {
    let all = try cells.figures(column)
    guard all.count < 2 else { throw cells.refusal(of: column, remedy: "Write one amount.") }
    return try cells.bounded(all.first?.rawValue ?? 0, in: column)
  }

  private static func compare(
    _ column: TableColumn, of cells: HeadedRow, with step: BenefitStep?, of term: PolicyTable.Term
  ) throws(DocumentFault) {
    let expected = Fen(rawValue: try fen(column, cells))
    let place = cells.place(of: column)
    guard expected.rawValue != step?.dueFen ?? 0 else { return }
    guard let step else {
      throw missed(
        at: place, "\(expected)",
        description: "\(place) expects \(expected), but no row of this fund matches the visit.")
    }
    let row = term.rows[step.rowNumber - 1].cells.place
    let due = Fen(rawValue: step.dueFen)
    let base = Fen(rawValue: step.base.fen)
    let deducted = Fen(rawValue: step.deductedFen)
    throw missed(
      at: place, "\(expected)",
      description: "\(place) expects \(expected), but \(row) gives \(due) (base \(base), "
        + "deductible \(deducted)).")
  }

  private static func fault(_ gap: BenefitGap, in cells: HeadedRow) -> DocumentFault {
    let columns: [BenefitGap: TableColumn] = [
      .care: Column.care, .grade: Column.grade, .place: Column.place,
    ]
    guard let column = columns[gap] else {
      return missed(
        at: cells.place, "", description: "No row of 统筹 can calculate the visit in \(cells.place).")
    }
    let place = cells.place(of: column)
    return DocumentFault(
      code: "document.value_missing", place: place, value: (try? cells.text(column)) ?? "",
      description: "The table's rows depend on the \(column.label), which \(place) leaves open.",
      remedy: "State it in full, such as 住院, 三级 or 省内 异地备案.")
  }

  private static func missed(at place: String, _ value: String, description: String)
    -> DocumentFault
  {
    DocumentFault(
      code: "table.example_differs", place: place, value: value, description: description,
      remedy: "Compare the row and the example with the policy's text, and correct the wrong one. "
        + "Visits add up only under the same 人员.")
  }
}
