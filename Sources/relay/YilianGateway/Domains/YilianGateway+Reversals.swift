internal import BuiltinContracts
internal import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import Wire

// Before version 3, a contract reads a status without a red number as the end of a reversal.

extension YilianGateway {
  /// The outcome of a status that is kept from such a chain.
  static let keptReversed: GatewayOutcome = .refused(
    GatewayCode("invoice.red_flushed") ?? .conflict)

  /// The first so many documents, of which none can end a reversal by leaving it out.
  /// - Returns: None if the first would.
  func keepingReversals(_ documents: [GatewayDocument], over terms: WireChannelRecord)
    async throws(GatewayFault) -> [GatewayDocument]
  {
    guard documents.contains(where: { $0.updatedInvoice != nil }),
      try await !nodes.settings().has(.groundConditions)
    else { return documents }
    var reversing: Set<AssetID> = []
    for (index, document) in documents.enumerated() {
      if let blue = document.reversedInvoice { reversing.insert(blue) }
      guard let invoice = document.updatedInvoice else { continue }
      let bytes = packets.packet(of: document, over: terms).told.octets
      let told = (try? InvoiceUse(strict: bytes, limit: Limits.valueBytes)) ?? InvoiceUse()
      guard !reversing.contains(invoice),
        try await nodes.invoice(invoice)?
          .losesReversal(by: told, policy: document.heading.policy) != true
      else { return Array(documents.prefix(index)) }
      if !told.redNumber.isEmpty { reversing.insert(invoice) }
    }
    return documents
  }
}

extension GatewayDocument {
  /// A further share tells the invoice's use too.
  fileprivate var updatedInvoice: AssetID? {
    if heading.messageType == "invoice.share",
      let share = try? InvoiceShare(strict: body, limit: Limits.valueBytes), share.again > 0,
      [share.facts.code, share.facts.number].allSatisfy({ Records.isNumber($0) })
    {
      return InvoiceContract.asset(code: share.facts.code, number: share.facts.number)
    }
    guard heading.messageType == "invoice.status",
      let status = try? InvoiceUpdate(strict: body, limit: Limits.valueBytes),
      [status.code, status.number].allSatisfy({ Records.isNumber($0) })
    else { return nil }
    return InvoiceContract.asset(code: status.code, number: status.number)
  }

  fileprivate var reversedInvoice: AssetID? {
    guard heading.messageType == "invoice.share",
      let share = try? InvoiceShare(strict: body, limit: Limits.valueBytes),
      !share.blueNumber.isEmpty
    else { return nil }
    return InvoiceContract.asset(code: share.blueCode, number: share.blueNumber)
  }
}
