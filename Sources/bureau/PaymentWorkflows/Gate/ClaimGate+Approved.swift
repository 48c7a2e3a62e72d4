internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows

extension ClaimGate {
  /// These rows concern the claim's own reviewer, or books that its approval has changed.
  private static let rowsBeforeApproval: Set<String> = [
    "record.same_member", "claim.other_regions", "claim.due_changed", "claim.typed_clearing",
    "claim.due_noted", "claim.settled_twice", "claim.prepayment",
  ]

  /// Takes approved claims through the checks of the last review once more. Nothing overrides a
  /// difference here, because that takes a claim's own review.
  /// - Returns: The refusals, by claim.
  static func refusals(
    ofApproved claims: Named<ClaimState>, by person: String?, in session: Session
  )
    async throws -> [String: any Error]
  {
    let reviewed = claims.map { name, claim in
      var claim = claim
      claim.status = .reviewed
      return (name: name, value: claim)
    }
    var gate = try await ClaimGate(.approve, Decision(by: person), claims: reviewed, in: session)
    gate.rows.removeAll { rowsBeforeApproval.contains($0.cause) }
    gate.calculatesDues = false
    var refusals: [String: any Error] = [:]
    for (name, claim) in reviewed {
      guard case .failure(let refusal) = try await gate.verdict(on: claim, named: name).plan
      else { continue }
      refusals[name] = refusal
    }
    return refusals
  }
}
