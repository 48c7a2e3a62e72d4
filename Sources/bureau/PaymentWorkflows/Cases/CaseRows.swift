internal import BuiltinContracts
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import RecordWorkflows

/// The rows of a grouper's or an audit's table, before the ledger is asked.
struct CaseRows: Sendable {
  private typealias Column = CaseColumn

  private static let rowsMax: Int = 500_000

  let isOfFindings: Bool
  let fund: RecordFund?
  private(set) var rows: [HeadedRow] = []
  private(set) var notes: [Note] = []

  /// - Returns: `nil` for a file of another kind.
  /// - Parameter fund: The fund of the findings that name none.
  init?(_ source: ByteSource, fund: RecordFund? = .pooled) throws(DocumentFault) {
    self.fund = fund
    let marks: Set = [Column.group, Column.deduction, Column.rule]
    let all = (Column.stays + Column.findings).map(\.column)
      .reduce(into: [TableColumn]()) { if !$0.contains($1) { $0.append($1) } }
    let found = try HeadedTable.all(in: source, columns: all) { !$0.isDisjoint(with: marks) }
    guard let first = found.tables.first else { return nil }
    isOfFindings = first.has(Column.deduction) || !first.has(Column.group)
    let formColumns = isOfFindings ? Column.findings : Column.stays
    notes = found.notes
    for var table in found.tables {
      table.summed = [Column.deduction]
      try table.need(formColumns.filter(\.isNeeded).map(\.column))
      try table.needAtMostOne(of: formColumns.map(\.column))
      try table.checkLookalikes()
      try table.checkRead(headingsWith: isOfFindings ? Column.ofFindings : Column.ofGroups)
      var cursor = try table.rows()
      while let row = try cursor.next() {
        try add(row)
      }
      notes += table.notes + cursor.notes
    }
    guard !rows.isEmpty else {
      throw DocumentFault(
        code: "document.value_missing", place: "table", value: "nothing",
        description: "The table has no row below its headings.", remedy: "Fill in its rows.")
    }
  }

  private mutating func add(_ row: HeadedRow) throws(DocumentFault) {
    guard rows.count < Self.rowsMax else {
      throw row.refusal(of: Column.settlement, remedy: "Give at most \(Self.rowsMax) rows at once.")
    }
    _ = try row.settlementNames(in: "000000")
    if isOfFindings {
      _ = try row.finding(in: "000000", of: fund)
    } else {
      _ = try row.stay()
    }
    rows.append(row)
  }
}

extension HeadedRow {
  func settlementNames(in region: String?) throws(DocumentFault) -> [String] {
    let column = CaseColumn.settlement
    _ = try need(column, name(column))
    let words = try list(column)
    // A single number may be in wide digits.
    let numbers = words.count == 1 ? [(try? code(column)) ?? words[0]] : words
    return try numbers.map { number throws(DocumentFault) in
      guard !number.isRecordName else { return number }
      guard let region, case let name = "\(region):\(RecordNumber.of(number))", name.isRecordName
      else {
        throw refusal(of: column, remedy: "Write REGION:NUMBER, or give six digits with --place.")
      }
      return name
    }
  }

  /// The row's finding, with its rule as it is written.
  func finding(in region: String?, of fund: RecordFund?) throws(DocumentFault) -> CaseTable.Finding
  {
    typealias Column = CaseColumn
    let names = try settlementNames(in: region)
    guard names.count == 1 else {
      throw refusal(of: Column.settlement, remedy: "Write one settlement for each finding.")
    }
    let fen = try need(Column.deduction, amount(Column.deduction)).rawValue
    guard 0...Records.Limit.amountFen ~= fen else {
      throw refusal(of: Column.deduction, remedy: "Write the deduction without a sign, or 0.")
    }
    let funds = RecordFund.allCases.map { ([$0.label, $0.label + "基金", "\($0)"], "\($0)") }
    guard let payer = try choice(Column.fund, of: funds) ?? fund.map({ "\($0)" }) else {
      throw DocumentFault(
        code: "document.value_missing", place: place, value: "nothing",
        description: "The table has no 基金 at \(place).",
        remedy: "Fill in the column 基金, or name the fund of all such rows with --fund.")
    }
    return try CaseTable.Finding(
      settlement: names[0], rule: need(Column.rule, name(Column.rule)), fund: payer, fen: fen,
      line: name(Column.line))
  }
}
