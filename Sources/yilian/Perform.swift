internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wording
internal import Workflows

/// Submits one call and says what became of it; a refusal is exit code 1, unless the ledger has the
/// same from before: who repeats a command after a lost answer is done.
/// - Parameters:
///   - before: The asset whose trail has the first of such calls, with its arguments as details.
///   - repeats: Whether a refusal says so by its value.
func perform(
  _ call: PreparedCall, by identity: Identity, on ledger: RemoteLedger, done: Words, json: Bool,
  before asset: AssetID? = nil, repeats: (ReceiptOutcome) -> Bool = { _ in false }
) async throws {
  let receipts = try await ledger.submit([call.call], attachments: call.attachments, by: identity)
  guard let receipt = receipts.first else { throw Failure.refused("the node gave no receipt") }
  var outcome = ReceiptOutcome(receipt)
  if repeats(outcome) { (outcome.done, outcome.already) = (true, true) }
  if outcome.already, let asset,
    let first = try await ledger.receipt(ofEarlier: call.call, by: identity, in: asset)
  {
    outcome = ReceiptOutcome(first)
    outcome.already = true
    guard !json else { return try Terminal.json(outcome) }
    return Terminal.print(
      "on the ledger already: \(done) at height \(first.height), transaction "
        + "\(first.transactionID), proven")
  }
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

/// Whether a call is submitted or only tried, and how its outcome is shown.
struct CallOptions: ParsableArguments {
  @Flag(help: "Only check whether the contract would accept it: nothing is submitted (预演).")
  var rehearse = false
  @Flag(help: "One JSON document on standard output.")
  var json = false

  private struct Rehearsed: Encodable {
    var accepted: Bool
    var code: String?
    var field: String?
    var value: String?
  }

  func run(
    _ call: PreparedCall, by identity: Identity, on ledger: RemoteLedger, done: Words,
    before asset: AssetID? = nil, repeats: (ReceiptOutcome) -> Bool = { _ in false }
  ) async throws {
    guard rehearse else {
      return try await perform(
        call, by: identity, on: ledger, done: done, json: json, before: asset, repeats: repeats)
    }
    try await check([call.call], by: identity, on: ledger)
  }

  /// Tries calls one after the other, up to the first that would be refused.
  func check(_ calls: [Transaction.Call], by identity: Identity, on ledger: RemoteLedger)
    async throws
  {
    var rehearsal = try await Rehearsal(on: ledger, as: identity.member, timeMs: nowMs())
    var refused: Receipt.Refused?
    for call in calls where refused == nil {
      refused = try await rehearsal.run(call).flatMap { $0.isDoneAlready ? nil : $0 }
    }
    if json {
      try Terminal.json(
        Rehearsed(
          accepted: refused == nil, code: refused?.code, field: refused?.field,
          value: refused?.value))
    }
    if let refused { throw LedgerClientFault(refused) }
    if !json { Terminal.print("the contract would accept it; nothing was submitted") }
  }
}

extension RemoteLedger {
  /// The receipt of the member's earlier call with the same arguments; `nil` if no node holds one.
  fileprivate func receipt(
    ofEarlier call: Transaction.Call, by identity: Identity, in asset: AssetID
  ) async throws -> Receipt? {
    let event = try await trail(of: asset).fact?.events.last {
      $0.operation == call.method && $0.details == call.arguments && $0.actor == identity.member
    }
    guard let event else { return nil }
    return try? await receipts(of: event.transactionID).first { $0.callIndex == event.callIndex }
  }
}
