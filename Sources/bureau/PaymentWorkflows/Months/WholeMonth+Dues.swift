internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

extension WholeMonth {
  /// Finds the rows whose claims do not simply ask and get the unclaimed sum: those of a cleared
  /// year, and those whose money has moved from one region to another.
  func readDues(into rows: inout [MonthRow], in province: String) async throws {
    let hasFunds = try await ledger.hasFunds()
    rows = try await ledger.each(of: rows) { ledger, row in
      var row = row
      let facts = row.month.facts
      let granted = row.claims.map(\.value).filter(\.isGranted)
      if hasFunds, row.unclaimedFen == 0, !granted.isEmpty, !row.isBetween,
        let settled = row.settled[facts.fund]?.seen(from: province),
        !settled.less(granted, in: facts).isEmpty
      {
        row.hasMoved = try await !ledger.due(in: row.month, province).isEmpty
      }
      guard row.month.clearing != nil, row.needsClaim else { return row }
      do {
        row.clearedFen = try await ledger.dueFen(in: row.month, province)
      } catch let fault as LedgerClientFault where fault.refusalCode != nil {
        row.refusal = "\(fault)"
      }
      return row
    }
  }
}
