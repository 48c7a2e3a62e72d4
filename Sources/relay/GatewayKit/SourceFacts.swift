/// The present knowledge of a chain about a document that it has sent.
package struct SourceFacts: Sendable {
  /// The amount that all postings of a posting's invoice may reach; `nil` for other documents.
  package var limitFen: Int64?
  /// The sender's organisation.
  package var unit: String?
  /// If the chain would no longer send it: a refusal, or the outcome that its packet has already.
  package var outcome: GatewayOutcome?

  package init(limitFen: Int64? = nil, unit: String? = nil, outcome: GatewayOutcome? = nil) {
    self.limitFen = limitFen
    self.unit = unit
    self.outcome = outcome
  }
}
