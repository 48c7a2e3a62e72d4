internal import BuiltinContracts
package import GatewayKit
internal import LedgerModel
internal import Wire

extension YilianGateway {
  /// The amount that all postings of a posting's invoice may reach; `nil` for other documents.
  package func limitFen(of document: GatewayDocument) async throws(GatewayFault) -> Int64? {
    guard document.heading.messageType == "invoice.post",
      let post = try? InvoiceRemotePost(strict: document.body, limit: Limits.valueBytes)
    else { return nil }
    let asset = InvoiceContract.asset(code: post.code, number: post.number)
    return try await nodes.invoice(asset)?.postingLimitFen
  }
}
