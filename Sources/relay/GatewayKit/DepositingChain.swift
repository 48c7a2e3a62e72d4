package import Wire

/// The side of this project's chain, as the gateway to a foreign chain needs it.
package protocol DepositingChain: Sendable {
  /// The channel's terms as they are now, proven.
  func terms() async throws(GatewayFault) -> WireChannelRecord
  /// Asks the chain that sent a document.
  func facts(of document: GatewayDocument) async throws(GatewayFault) -> SourceFacts
  /// Deposits evidence for its recipient alone, unless that was done.
  /// - Returns: The packets that hold its parts.
  func keep(_ evidence: [UInt8], for recipient: String) async throws(GatewayFault) -> [UInt64]
  /// The document that had used the business key of a refused one.
  func rival(of id: DocumentID) async throws(GatewayFault) -> RivalDocument?
  /// The keys of the next few invoices that are stored with their whole evidence.
  /// - Returns: With the last packet that was looked at; `nil` if none follows.
  func storedInvoices(after sequence: UInt64) async throws(GatewayFault) -> (
    keys: [String], last: UInt64
  )?
}

/// The first of two documents with one business key.
package struct RivalDocument: Sendable {
  package let key: String
  /// Whether both packets have the same public parts.
  package let agrees: Bool

  package init(key: String, agrees: Bool) {
    self.key = key
    self.agrees = agrees
  }
}
