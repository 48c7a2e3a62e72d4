internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
package import LedgerModel
package import LightVerifier
internal import Wire

extension Session {
  /// Tells finance the member's postings of an invoice (入账反馈). A document has all postings in
  /// force, so a newer one makes up for any before it.
  package func feedBack(
    postingsOf invoice: ProvenValue, over channel: String, to recipient: String
  ) async throws {
    var crossing = Crossing(over: channel, to: recipient)
    crossing.timeoutSeconds = .max
    crossing.fitsChannel = true
    crossing.purpose = "入账反馈"
    let postings = try ledger.invoiceState(invoice.value).postings
      .filter { $0.member == identity.member && $0.chain.isEmpty }
      // The invoice's origin may yet refuse one that is under way.
      .filter { !$0.hasPassage || $0.passage.ending }
    let body = Feedback.OfInvoice(invoice.asset.key, by: identity.member, postings)
    let plan = try await document(
      body.sortedJSON(), Feedback.messageType, key: keyPrefix + invoice.asset.key,
      version: invoice.leaf.sequence, over: crossing)
    if let plan { try await submit(plan) }
  }

  /// The invoice of a sent packet that is the member's acknowledged posting or its revocation.
  package func postedInvoice(_ value: ProvenValue) -> AssetID? {
    guard let sent = try? RelaySentPacket(strict: value.value, limit: Limits.valueBytes),
      sent.state == .acknowledged, sent.packet.sender == identity.member
    else { return nil }
    let body = sent.packet.body.octets
    let invoice: (any AboutInvoice)? =
      switch sent.packet.messageType {
      case "invoice.post": try? InvoiceRemotePost(strict: body, limit: Limits.valueBytes)
      case "invoice.unpost": try? InvoiceRemoteUnpost(strict: body, limit: Limits.valueBytes)
      default: nil
      }
    return invoice.map { InvoiceContract.asset(code: $0.code, number: $0.number) }
  }

  /// The invoice of a feedback that was not delivered in time: it is sent again.
  package func lostInvoice(_ value: ProvenValue) -> AssetID? {
    guard let sent = try? RelaySentPacket(strict: value.value, limit: Limits.valueBytes),
      sent.state == .compensated, sent.outcome.failure == .timedOut,
      sent.packet.messageType == Feedback.messageType, sent.packet.sender == identity.member,
      let document = try? RelayDocument(strict: sent.packet.body.octets, limit: Limits.valueBytes),
      document.key.hasPrefix(keyPrefix)
    else { return nil }
    return AssetID(named: "\(InvoiceContract.name)/\(document.key.trimmingPrefix(keyPrefix))")
  }

  /// The start of the member's document keys: a hash of chain and member, since keys are short.
  private var keyPrefix: String {
    let name = ledger.genesis.lineageID.bytes + Array(identity.member.utf8)
    return "\(ledger.suite.hash(name.span).hex.prefix(8)):"
  }
}
