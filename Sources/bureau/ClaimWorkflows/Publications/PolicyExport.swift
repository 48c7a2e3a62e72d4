internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

// A policy's rows as the cells from which an import makes the same rows.

extension RemoteLedger {
  /// The rows of a policy's tables, as texts in the order of `PolicyTable.columns`.
  /// - Parameter insurances: Codes beside the national ones. No list names a publication's codes.
  package func policyRows(of publication: String, insurances: [String] = []) async throws
    -> [[String]]
  {
    _ = try await existingRecord(Publications.asset(publication))
    let all = Set(PolicyTable.insurances + insurances).sorted()
    return try await codes(all, of: publication).approved.compactMap(\.self).flatMap { item in
      item.terms.flatMap { term in
        term.scheme.rows.map { $0.cells(insurance: item.code, from: LedgerDay(term.fromDate)) }
      }
    }
  }
}

extension PublicationRow {
  private typealias Column = PolicyColumn

  /// The row's cells other than its conditions.
  var figureCells: [(column: TableColumn, text: String)] {
    func yuan(_ fen: Int64) -> String { "\(Fen(rawValue: fen))" }
    func limit(_ fen: Int64) -> String { fen > 0 ? yuan(fen) : "" }
    let deductibles = [benefit.deductibleFen] + laterDeductiblesFen
    let base =
      (withClassB ? [Column.withClassB] : [])
      + (withoutDeductible ? [Column.withoutDeductible] : [])
    var cells: [(column: TableColumn, text: String)] = [
      (Column.measure, yearly ? "年度" : yearlyBands ? "年度分段" : "每次"),
      (Column.deductible, deductibles.map(yuan).joined(separator: " ")),
      (Column.again, hasAgain ? yuan(again.deductibleFen) : ""),
      (Column.cap, limit(benefit.capFen)), (Column.ratio, benefit.tiers.first?.percent ?? ""),
    ]
    for (band, tier) in zip(Column.bands, benefit.tiers.dropFirst()) {
      cells += [(band.above, yuan(tier.aboveFen)), (band.ratio, tier.percent)]
    }
    let further: [(column: TableColumn, text: String)] = [
      (Column.deductibleCap, limit(deductibleCapFen)),
      (Column.deductibleCare, deductibleCare.cell), (Column.capCare, capCare.cell),
      (Column.periodCap, periodCapFen > 0 ? "\(period.label) \(yuan(periodCapFen))" : ""),
      (Column.base, base.joined(separator: " ")),
      (Column.firstShare, firstSelfPaidBp > 0 ? firstSelfPaidBp.percent : ""),
    ]
    return cells + further
  }

  /// All cells of the row, in the order of `PolicyTable.columns`.
  /// - Parameter firstDay: The row's 开始日期; `nil` leaves that cell empty.
  func cells(insurance: String, from firstDay: LedgerDay?) -> [String] {
    var cells: [TableColumn: String] = [
      Column.fund: layer.label, Column.insurance: insurance, Column.care: care.cell,
      Column.grade: grade, Column.group: groups.joined(separator: " "),
      Column.place: placeWords.joined(separator: " "),
      Column.first: firstDay?.date?.description ?? "",
    ]
    for (column, text) in figureCells { cells[column] = text }
    return PolicyTable.columns.map { cells[$0.column] ?? "" }
  }
}

extension [RecordCare] {
  fileprivate var cell: String { map(\.label).joined(separator: " ") }
}
