internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

// Calls that take effect together or not at all.

extension RemoteLedger {
  /// - Returns: The receipt of the last call.
  /// - Throws: The refusal that undid the others.
  func submit(together calls: [Transaction.Call], by identity: Identity) async throws -> Receipt {
    let receipts = try await submit(calls, allOrNothing: true, by: identity)
    for case .refused(let refused) in receipts.map(\.outcome)
    where refused.code != Refusal.Code.rolledBack.name {
      throw LedgerClientFault(refused)
    }
    guard let last = receipts.last else { throw Failure.refused("the node gave no receipt") }
    return last
  }
}

extension CallOptions {
  /// Submits or rehearses calls, and shows the outcome of the last.
  func run(
    together calls: [Transaction.Call], by identity: Identity, on ledger: RemoteLedger, done: Words
  ) async throws {
    guard calls.count != 1 else {
      let call = PreparedCall(call: calls[0], attachments: [])
      return try await run(call, by: identity, on: ledger, done: done)
    }
    guard !rehearse else { return try await check(calls, by: identity, on: ledger) }
    let receipt = try await ledger.submit(together: calls, by: identity)
    guard !json else { return try Terminal.json(ReceiptOutcome(receipt)) }
    Terminal.print(
      "\(done) at height \(receipt.height), transaction \(receipt.transactionID), proven")
  }
}
