package import BuiltinContracts
internal import Cryptography
internal import LedgerClient
package import LedgerModel
package import LightVerifier
internal import Wire

extension Session {
  private static let feedback = "posting.feedback"

  /// Tells finance the member's postings of an invoice (入账反馈). A document has all postings in
  /// force, so a newer one makes up for any before it.
  /// - Parameter document: Writes the postings as the document's bytes.
  package func feedBack(
    postingsOf invoice: ProvenValue, over channel: String, to recipient: String,
    as document: ([InvoicePosting]) -> [UInt8]
  ) async throws {
    var crossing = Crossing(over: channel, to: recipient)
    crossing.timeoutSeconds = .max
    crossing.fitsChannel = true
    crossing.purpose = "入账反馈"
    let postings = try ledger.invoiceState(invoice.value).postings
      .filter { $0.member == identity.member && $0.chain.isEmpty }
    let plan = try await self.document(
      document(postings), Self.feedback, key: keyPrefix + invoice.asset.key,
      version: invoice.leaf.sequence, over: crossing)
    if let plan { try await submit(plan) }
  }

  /// The invoice of a feedback that was not delivered in time: it is sent again.
  package func lostInvoice(_ value: ProvenValue) -> AssetID? {
    guard let sent = try? RelaySentPacket(strict: value.value, limit: Limits.valueBytes),
      sent.state == .compensated, sent.outcome.failure == .timedOut,
      sent.packet.messageType == Self.feedback, sent.packet.sender == identity.member,
      let document = try? RelayDocument(strict: sent.packet.body.octets, limit: Limits.valueBytes),
      document.key.hasPrefix(keyPrefix)
    else { return nil }
    return AssetID(named: "\(InvoiceContract.name)/\(document.key.trimmingPrefix(keyPrefix))")
  }

  /// Each member has documents of its own, and keys are short.
  private var keyPrefix: String {
    let name = ledger.genesis.chainID.bytes + Array(identity.member.utf8)
    return "\(ledger.suite.hash(name.span).hex.prefix(8)):"
  }
}
