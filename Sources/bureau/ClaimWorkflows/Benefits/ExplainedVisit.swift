/// A visit's way from its eligible amount to its grant.
package struct ExplainedVisit: Encodable, Sendable {
  package let invoices: [String]
  package let careDate: UInt32
  /// Where that day comes from: discharge, visit, settlement or issue.
  package let source: String
  package let care: String
  package let policy: String
  package let eligibleFen: Int64
  package let steps: [ExplainedStep]
  /// The code of the reason why nothing is due; `nil` if the patient is entitled.
  package let obstacle: String?
  /// The money that the policy's funds have paid already: at the hospital, or by other claims.
  package let paidFen: Int64
  /// The part of the rest for which the invoices have no room.
  package let cutFen: Int64
  /// The amount that the corrected claim and its earlier corrections hold.
  package let earlierFen: Int64
  package let grantedFen: Int64
}
