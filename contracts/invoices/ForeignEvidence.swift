package import LedgerModel
internal import Wire

// I34. The contract cannot see a foreign chain's evidence, which is sealed. So each organisation
// checks it for itself, and says so before it posts.

extension InvoiceContract {
  /// Organisations that confirm one invoice: as many as can post on it.
  private static let confirmationsMax: Int = 256

  static let confirmEvidence: Method = Method(
    "confirmEvidence", arguments: InvoiceConfirmEvidence.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, invoice) = try scope.invoice(call.code, call.number)
      let caller = scope.caller
      // A reimburser may have read it under a consent, which the invoice does not show.
      guard
        caller.roles.contains(reimburser) || !invoice.head.contents(readableBy: caller.id).isEmpty
      else { throw Refusal(Records.notReader, field: "member", value: caller.id) }
      guard invoice.hasEvidence, invoice.evidence.sequence == call.sequence else {
        throw Refusal(Records.malformed, field: "sequence", value: "\(call.sequence)")
      }
      guard invoice.needsVerifying(by: caller.organisation) else {
        throw Refusal(Records.duplicate, field: "organisation", value: caller.organisation)
      }
      guard invoice.evidence.verifiedBy.count < confirmationsMax else {
        throw Refusal(.tooLarge, field: "verified_by", value: "\(confirmationsMax)")
      }
      invoice.evidence.verifiedBy.append(caller.organisation)
      try scope.append(to: asset, "confirmEvidence", value: invoice, details: call)
    }
  ).since(2)

  package static let notVerified: Refusal.Code = Refusal.Code(
    "invoice.not_verified",
    "it came from a foreign chain: a member of your organisation must open it, which checks its "
      + "evidence")
}

extension InvoiceState {
  /// Whether the organisation has yet to check the evidence of a foreign chain's invoice.
  package func needsVerifying(by organisation: String) -> Bool {
    hasEvidence && !evidence.verifiedBy.contains { $0.utf8.elementsEqual(organisation.utf8) }
  }

  /// Nobody has checked the file that this packet brings.
  mutating func expectEvidence(in packet: RelayPacket, _ scope: CallScope) {
    guard scope.rules > 1, (try? scope.terms(packet.channel))?.trustRoot.isEmpty == false else {
      return
    }
    evidence = InvoiceEvidence()
    evidence.sequence = packet.sequence
  }
}
