internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

extension Session {
  /// Has the ledger compare these settlements with their invoices again.
  package func compareAgain(_ pairs: [SettlementPairing]) async throws {
    // Pairs that agreed come first, so that they keep their numbers.
    let sorted = pairs.filter(\.isLinked) + pairs.filter { !$0.isLinked }
    try await reserve(sorted.map { ($0.name, $0.invoice?.facts.asset.key ?? "") })
  }
}

extension SettlementPairing {
  package var isLinked: Bool { !settlement.invoice.isEmpty }
}
