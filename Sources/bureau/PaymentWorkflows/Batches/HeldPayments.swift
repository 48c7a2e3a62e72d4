internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier

// The batches and postings that wait while the chain needs its upgrade. A step that records money
// which may have moved, or that only brings money back, never waits.

extension Session {
  /// Refuses the last review or the order of a batch that would pay something new.
  func requireUpgraded(toPay name: String) async throws {
    guard let refusal = try await ledger.standing().settings.upgradeRefusal else { return }
    let batch = try await WholeBatch(name, on: ledger)
    guard !batch.state.wasOrdered, !batch.ordered.isEmpty else { return }
    // The bank has such an order already, and the batch only puts it on record.
    guard try await comparison().missingOrder(like: batch.state, named: name) == nil else { return }
    throw refusal
  }
}
