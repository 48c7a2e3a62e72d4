internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// The two forms of a claim's last review: approval, and a decision that waits for the postings.

extension Session {
  /// Approves a reviewed claim (终审). A reviewer who may post also posts this chain's invoices, in
  /// the same transaction.
  package func approve(claim name: String, _ decision: Decision) async throws -> Plan {
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    var plan = try await ClaimGate.plan(
      .approve, with: claim, named: name, decision, isRepeatable: true, in: self)
    guard claim.status == .reviewed, try await member().roles.contains(InvoiceContract.reimburser)
    else { return plan }
    for share in try await unposted(claim, named: name) where !share.invoice.head.hasOrigin {
      let posting = try await post(share, of: name, over: nil)
      plan.calls.insert(contentsOf: posting.calls, at: plan.calls.count - 1)
    }
    plan.renewal = Plan.Renewal(code: Plan.staleCode) { try await approve(claim: name, decision) }
    return plan
  }

  /// Decides that a reviewed claim is approved once it is posted (终审决定). Repeating it after
  /// the approval is the same call.
  package func decide(claim name: String, _ decision: Decision) async throws -> Plan {
    try await ledger.require(.payeeChecks)
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    return try await ClaimGate.plan(.decide, with: claim, named: name, decision, in: self)
  }
}
