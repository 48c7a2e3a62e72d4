internal import LedgerModel

/// C24: a person applies for reimbursement of what was paid elsewhere.
enum ReimbursementApplication: DocumentKind { static let name = "reimbursement.apply" }

/// C28: each step of a claim, for the chain on which the person applied.
enum ClaimStatus: ForwardedKind {
  static let name = "claim.status"
  static let records = ClaimContract.claims

  /// What a province pays at home is no matter of another chain.
  static func carries(_ claim: ClaimState) -> Bool { claim.facts.business == .remote }

  static func check(_ facts: ClaimFacts) throws(Refusal) {
    try facts.check()
    if facts.hasAssessment { try facts.assessment.check(of: facts) }
  }
}

/// Each step of a claim between provinces, for the other province.
enum ClaimBetween: ForwardedKind {
  static let name: String = "claim.between"
  static let since: UInt64 = RuleChange.benefits.since
  static let records: RecordKind<ClaimState> = ClaimContract.claims

  static func carries(_ claim: ClaimState) -> Bool { claim.facts.business == .between }
  static func check(_ facts: ClaimFacts) throws(Refusal) { try ClaimStatus.check(facts) }
  static func place(of claim: ClaimState, named name: String) -> String { claim.facts.institution }
}
