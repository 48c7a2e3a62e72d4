internal import BuiltinContracts
package import GatewayKit
internal import LedgerModel
internal import Wire

extension YilianGateway {
  /// The facts that a foreign contract needs beside a lock or a posting.
  package func facts(of document: GatewayDocument) async throws(GatewayFault) -> SourceFacts {
    switch document.heading.messageType {
    case "invoice.lock", "invoice.unlock":
      guard let sequence = packets.sequence(of: document.id) else { return SourceFacts() }
      let sent = try await nodes.values(of: [RelayContract.sent(channel, sequence)])
      return SourceFacts(unit: try sent.message(0, RelaySentPacket.self)?.packet.organisation)
    case "invoice.post":
      guard let post = try? InvoiceRemotePost(strict: document.body, limit: Limits.valueBytes),
        let invoice = try await nodes.invoice(
          InvoiceContract.asset(code: post.code, number: post.number))
      else { return SourceFacts() }
      var facts = SourceFacts(limitFen: invoice.postingLimitFen)
      do throws(Refusal) { try invoice.checkStillFits(post.postingID, of: post.unit) } catch {
        facts.refusal = GatewayCode(error.code.name)
      }
      return facts
    default: return SourceFacts()
    }
  }
}
