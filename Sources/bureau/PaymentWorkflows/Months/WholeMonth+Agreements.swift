internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

extension WholeMonth {
  /// Marks the claimed settlements of days on which their institution had no agreement (定点协议).
  /// An institution whose account has never had one is not marked: the ledger does not know.
  func markAgreements(in rows: inout [MonthRow]) async throws {
    let counting = rows.indices.filter { rows[$0].countsPairs && !rows[$0].isBetween }
    let units = try await session.standings(ofUnits: counting.map { rows[$0].institution })
    var rowIndices: [ClaimFacts: Int] = [:]
    // The lists of the days without an agreement. A list's key ends with its day.
    var lists: [AssetID] = []
    for index in counting {
      guard let unit = units[rows[index].institution], unit.knows(.agreement) else { continue }
      rowIndices[rows[index].month.facts.month(of: .pooled)] = index
      lists += rows[index].month.days.map(\.list).filter {
        unit.entries(.agreement, on: UInt32($0.key.suffix(8)) ?? 0).isEmpty
      }
    }
    guard !lists.isEmpty else { return }
    for names in try await ledger.listed(in: lists).chunks(of: Self.settlementsAtOnce) {
      for settlement in try await ledger.settlements(named: names) {
        let facts = settlement.state.facts
        guard let index = rowIndices[facts.month], settlement.counts(in: facts.month),
          units[facts.institution]?.entries(.agreement, on: facts.date).isEmpty == true
        else { continue }
        rows[index].mark(
          outsideAgreement: MonthRow.Finding(
            verdict: .outsideAgreement, settlement: settlement.name, invoice: "",
            pooledFen: facts.pooledFen,
            reason: "in the claim: its institution had no agreement on \(facts.date)"))
      }
    }
  }
}
