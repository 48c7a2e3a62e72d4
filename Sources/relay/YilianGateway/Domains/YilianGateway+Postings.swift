internal import BuiltinContracts
package import GatewayKit
internal import LedgerModel
internal import Wire

extension YilianGateway {
  /// All that a call of a foreign contract needs beside its document.
  package func facts(of document: GatewayDocument) async throws(GatewayFault) -> SourceFacts {
    let sent = try await sent([document])[0]
    var facts = SourceFacts(unit: sent?.packet.organisation, outcome: try sent.end)
    guard document.heading.messageType == "invoice.post",
      let post = try? InvoiceRemotePost(strict: document.body, limit: Limits.valueBytes),
      let invoice = try await nodes.invoice(
        InvoiceContract.asset(code: post.code, number: post.number))
    else { return facts }
    facts.limitFen = invoice.postingLimitFen
    do throws(Refusal) { try invoice.checkStillFits(post.postingID, of: post.unit) } catch {
      facts.outcome = facts.outcome ?? .refused(GatewayCode(error.code.name) ?? .withdrawn)
    }
    return facts
  }
}
