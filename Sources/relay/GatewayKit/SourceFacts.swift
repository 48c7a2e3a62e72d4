/// The present knowledge of a chain about a document that it has sent.
package struct SourceFacts: Sendable {
  /// Of a posting: the amount that all postings of its invoice may reach.
  package var limitFen: Int64?
  /// Of a lock or its end: the sender's organisation.
  package var unit: String?
  /// Why the chain would no longer send it.
  package var refusal: GatewayCode?

  package init(limitFen: Int64? = nil, unit: String? = nil, refusal: GatewayCode? = nil) {
    self.limitFen = limitFen
    self.unit = unit
    self.refusal = refusal
  }
}
