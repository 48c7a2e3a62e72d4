package import BuiltinContracts
internal import ChainWorkflows
internal import RecordWorkflows

/// A step that brings a claim nearer to its payment. Each passes the `ClaimGate`.
package enum ClaimStep: String, CaseIterable, Sendable {
  case review, decide, approve, complete

  /// The operations by which a claim's trail shows its approval.
  package static let approvals: Set<String> = [approve.rawValue, complete.rawValue]
  /// The steps that reviewers take.
  package static let reviews: [ClaimStep] = [.review, .decide, .approve]
  /// The two forms of the last review.
  package static let lastReviews: [ClaimStep] = [.decide, .approve]

  /// Whether the step leaves the claim approved.
  package var isApproval: Bool { self == .approve || self == .complete }

  /// Whether the claim waits for this step. The contract refuses any other step, or has it already.
  package func isDue(for claim: ClaimState) -> Bool {
    switch self {
    case .review: claim.status == .assessed
    case .decide, .approve: claim.status == .reviewed
    case .complete: claim.isDecided
    }
  }

  /// Whether the claim has the status that this step gives.
  package func isTaken(with claim: ClaimState) -> Bool {
    let isPaidWithoutPayment = claim.status == .paid && claim.payment.isEmpty
    return claim.statusName == Claims.contract.method(rawValue)?.newStatus
      || (self == .approve && isPaidWithoutPayment)
  }
}
