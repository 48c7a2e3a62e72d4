internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Workflows

extension Rule {
  /// Tells finance what the member has posted of an invoice (入账反馈). A document has all its
  /// postings in force, so a newer one makes up for any before it.
  static let feedback = Rule(
    name: "feedback", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { desk, _ in desk.rules.current.feedback != nil },
    perform: { desk, job in
      guard let recipient = desk.rules.current.feedback else { return }
      for invoice in try await desk.visible(job.assets).values {
        try await desk.tell(recipient, of: invoice)
      }
    })
}

extension Desk {
  /// Follows the member's postings, and feedback that was not delivered.
  var feedingBack: Follower {
    let sent = Packets.sent.namespace
    return follower("feedback", of: [InvoiceContract.name, sent]) { [self] events in
      let posted = events.filter {
        ["post", "unpost"].contains($0.event.operation) && $0.event.actor == identity.member
      }
      let packets = try await visible(events.assets.filter { $0.namespace == sent }).values
      for invoice in posted.assets + packets.compactMap(lostInvoice)
      where invoice.namespace == InvoiceContract.name {
        try await follow(Job(.feedback, [invoice]))
      }
    }
  }

  private static let feedback = "posting.feedback"

  fileprivate func tell(
    _ recipient: DeskConfiguration.Recipient, of invoice: ProvenValue
  ) async throws {
    let way = try await ledger.way(over: recipient.channel)
    let longest = try await ledger.terms(recipient.channel).terms?.maxTimeoutMs ?? 0
    let document = RelayDocument.with {
      ($0.key, $0.version) = ("\(keyPrefix)\(invoice.asset.key)", invoice.leaf.sequence)
    }
    let packet = RelayPacket.with {
      ($0.messageType, $0.body) = (Self.feedback, document.encoded.data)
      ($0.channel, $0.recipient, $0.timeoutMs) = (
        recipient.channel, recipient.member, nowMs() + longest / 2
      )
      ($0.schema, $0.schemaVersion, $0.policy, $0.purpose) = (1, 1, "default", "入账反馈")
    }
    guard try await !ledger.isSent(packet) else { return }
    let postings = try ledger.invoiceState(invoice.value).postings
      .filter { $0.member == identity.member && $0.chain.isEmpty }
      .map { JSON($0.encoded[...], as: InvoicePosting.protoMessageName) }
    let content: JSON = [
      "invoice": .text(invoice.asset.key), "member": .text(identity.member),
      "postings": .list(postings),
    ]
    try await ledger.submitOne(
      ledger.prepareSend(packet, content: content.encoded, over: way, by: identity), by: identity)
  }

  /// Each member has documents of its own, and keys are short.
  private var keyPrefix: String {
    let name = ledger.genesis.chainID.bytes + Array(identity.member.utf8)
    return "\(ledger.suite.hash(name.span).hex.prefix(8)):"
  }

  /// The invoice of a feedback that was not delivered in time: it is sent again.
  private func lostInvoice(_ value: ProvenValue) -> AssetID? {
    guard let sent = try? RelaySentPacket(strict: value.value, limit: Limits.valueBytes),
      sent.state == .compensated, sent.outcome.failure == .timedOut,
      sent.packet.messageType == Self.feedback, sent.packet.sender == identity.member,
      let document = try? RelayDocument(strict: sent.packet.body.octets, limit: Limits.valueBytes),
      document.key.hasPrefix(keyPrefix)
    else { return nil }
    return AssetID(named: "\(InvoiceContract.name)/\(document.key.trimmingPrefix(keyPrefix))")
  }
}
