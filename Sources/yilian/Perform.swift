internal import LedgerClient
internal import LedgerModel
internal import Wording

/// Submits one call and says what became of it; a refusal is exit code 1, unless the ledger has the
/// same from before: who repeats a command after a lost answer is done.
/// - Parameter repeats: Whether a refusal says so by its value.
func perform(
  _ call: PreparedCall, by identity: Identity, on ledger: RemoteLedger, done: Words, json: Bool,
  repeats: (ReceiptOutcome) -> Bool = { _ in false }
) async throws {
  let receipts = try await ledger.submit([call.call], attachments: call.attachments, by: identity)
  guard let receipt = receipts.first else { throw Failure.refused("the node gave no receipt") }
  var outcome = ReceiptOutcome(receipt)
  if repeats(outcome) { (outcome.done, outcome.already) = (true, true) }
  if json { try Terminal.json(outcome) }
  guard outcome.done else { throw Failure.refused(outcome.sentence) }
  if !json {
    Terminal.print(
      outcome.already
        ? "on the ledger already, proven at height \(receipt.height): \(done)"
        : "\(done) at height \(receipt.height), transaction \(receipt.transactionID), proven")
  }
}

/// Submits one call.
/// - Returns: Its receipt.
/// - Throws: `Failure` if the call is refused.
func submit(
  _ call: PreparedCall, by identity: Identity, on ledger: RemoteLedger
) async throws -> Receipt {
  let receipts = try await ledger.submit([call.call], attachments: call.attachments, by: identity)
  guard let receipt = receipts.first else { throw Failure.refused("the node gave no receipt") }
  let outcome = ReceiptOutcome(receipt)
  guard outcome.done else { throw Failure.refused(outcome.sentence) }
  return receipt
}
