internal import BuiltinContracts
internal import ForeignChains
internal import Foundation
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

  /// A file that `yilian packet verify` checks offline. It holds the foreign record in the clear.
  /// - Parameter withOtherRecords: Lets the owner save evidence that holds other records too.
  public func saved(_ proof: ForeignProof, withOtherRecords: Bool = false, by identity: Identity)
    async throws(LedgerClientFault) -> [UInt8]
  {
    let packet = proof.packet
    var parts = proof.parts
    let isOwner = packet.recipient == identity.member
    if withOtherRecords, isOwner {
      parts.whole = (proof.whole?.bytes ?? []).data
      return parts.encoded
    }
    let share =
      packet.messageType == ForeignRecord.invoiceType
      ? try? InvoiceShare(serializedBytes: packet.body) : nil
    guard !proof.holdsOthers, !proof.isExcerpt || share != nil else {
      throw .refused(
        code: ForeignFault(.otherRecords, "").code, field: "packet",
        value: "\(packet.channel):\(packet.sequence)",
        remedy: "its evidence holds other records, so only its owner can save it, with "
          + "--with-other-records")
    }
    guard let share, proof.isExcerpt, isOwner, proof.grade.basis != .author else {
      return parts.encoded
    }
    // The owner's first opening comes before its confirmation.
    let invoice = InvoiceContract.asset(code: share.facts.code, number: share.facts.number)
    let now = try await values(of: [invoice, Member.asset(packet.recipient)])
    guard now.values.compactMap(\.self).confirmer(of: packet) != nil else {
      throw .refused(InvoiceContract.notVerified, field: "invoice", value: invoice.key)
    }
    parts.confirmation = now.bundle.withoutClosedParts(suite).encoded.data
    return parts.encoded
  }
}

extension [ProvenValue] {
  /// The organisation of a packet's recipient, if these values show that it has confirmed the
  /// evidence of the invoice that the packet brought.
  func confirmer(of packet: RelayPacket) -> String? {
    guard let owner = first(where: { $0.asset == Member.asset(packet.recipient) }),
      let member = try? WireMemberRecord(strict: owner.value, limit: Limits.valueBytes)
    else { return nil }
    let isConfirmed = contains { value in
      guard value.asset.namespace == InvoiceContract.name,
        let invoice = try? InvoiceState(strict: value.value, limit: Limits.valueBytes)
      else { return false }
      return invoice.head.origin.channel == packet.channel && invoice.hasEvidence
        && invoice.evidence.sequence == packet.sequence
        && !invoice.needsVerifying(by: member.organisation)
    }
    return isConfirmed ? member.organisation : nil
  }
}
