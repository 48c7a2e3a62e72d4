internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// A record as it was when a member opened it, and the packet whose evidence held.
struct CheckedEvidence: Sendable {
  let value: ProvenValue
  let sequence: UInt64

  init?(_ value: ProvenValue, _ proof: ForeignProof?) {
    guard let proof else { return nil }
    self.value = value
    sequence = proof.packet.sequence
  }
}

extension RemoteLedger {
  /// Records that the member's organisation has checked invoices of foreign chains (invoices.I34).
  /// If that fails, reading succeeds all the same, and the next reading records it.
  func confirm(_ checked: [CheckedEvidence], by identity: Identity) async {
    let invoices = checked.filter { $0.value.asset.namespace == InvoiceContract.name }
    guard !invoices.isEmpty, let organisation = try? await member(identity.member).organisation
    else { return }
    let calls = invoices.compactMap { checked -> Transaction.Call? in
      guard let invoice = try? invoiceState(checked.value.value),
        invoice.needsVerifying(by: organisation)
      else { return nil }
      var call = InvoiceConfirmEvidence()
      (call.code, call.number) = (invoice.facts.code, invoice.facts.number)
      call.sequence = checked.sequence
      return prepare("confirmEvidence", call).call
    }
    if !calls.isEmpty { _ = try? await submit(calls, by: identity) }
  }
}
