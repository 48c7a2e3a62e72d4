package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

extension Settlements {
  /// Has the caller confirm the end of a settlement whose invoice a unit reimbursed without a
  /// claim: the ledger keeps no debt of such a posting, and gives that unit no to-do.
  package static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan? {
    guard ["void", "revoke", "refund"].contains(step), decision.basedOn == nil,
      let settlement = record as? SettlementState, settlement.isInForce,
      !settlement.invoice.isEmpty, try await session.ledger.standing().settings.has(.lateFacts),
      let value = try await session.visible([Invoices.asset(settlement.invoice)]).values
        .first,
      let invoice = InvoiceState(stored: value.value), invoice.counts,
      // A claim's posting has its name, with the region code.
      let posting = invoice.postings.first(where: { !$0.postingID.contains(":") })
    else { return nil }
    throw Objection(
      "settlement.posted: \(posting.unit) has reimbursed a part of its invoice: tell that unit, "
        + "and run 'settlement \(step) \(name) --based-on \(settlement.head.version)'")
  }
}
