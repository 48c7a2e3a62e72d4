internal import LedgerModel
internal import Wire

// CL13, CL14. The last reviewer decides before anything is posted. A handler posts the amount, and
// completes the approval in that reviewer's name.

extension ClaimContract {
  /// Invoices that a claim remembers of its decisions, so that their postings can be revoked.
  private static let decidedInvoicesMax: Int = 4 * Limit.records

  static let notDecided: Refusal.Code = Refusal.Code(
    "claim.not_decided", "a reviewer in good standing must decide on the claim as it is now")
  static let nothingGranted: Refusal.Code = Refusal.Code(
    "claim.nothing_granted", "each invoice needs at least one fen: refuse the claim, or return it")

  /// CL13. The reviewer passes every check of `approve` but that of the postings.
  static let decide: Method = Method(
    "decide", roles: [AccountContract.reviewer], arguments: RecordStep.self,
    transition: Transition(from: ["reviewed"], to: "reviewed", needsAnother: true),
    touches: { call in [asset(call.record)] }, derives: approvalAssets,
    perform: { (call, scope) throws(Refusal) in
      if let known = scope.value(of: asset(call.record), as: ClaimState.self),
        known.isDecided || known.isGranted, known.decision.reviewer == scope.caller.id,
        known.decision.version == call.version
      {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      var (asset, claim) = try scope.reviewedClaim(call)
      guard claim.facts.invoices.isEmpty || claim.coveredFen >= claim.postedInvoices.count else {
        throw Refusal(
          nothingGranted, field: "assessment.granted_fen",
          value: "\(claim.grantedFen) for \(claim.facts.invoices.count) invoices")
      }
      let former = claim.decision.invoices.filter { !claim.facts.invoices.contains($0) }
      claim.decision.reviewer = scope.caller.id
      claim.decision.operator = call.operator
      claim.decision.version = call.version
      claim.decision.timeMs = scope.timeMs
      claim.decision.invoices = (former + claim.facts.invoices).suffix(decidedInvoicesMax)
      var trial = scope
      try trial.hold(Holding(name: call.record, claim: claim.approved()), needsPostings: false)
      let persons = claim.head.persons.of(RecordPerson.steps)
      try scope.check(call.operator, isNoneOf: persons, sameStaff)
      try scope.checkSecond(call.operator, afterWorkers: claim.knownWorkers)
      try scope.write(claim, of: claims, at: asset, "decide", details: call)
    }
  ).since(2)

  /// CL14. The decision takes effect, with all checks of `approve`.
  static let complete: Method = Method(
    "complete", roles: [AccountContract.handler], arguments: RecordStep.self,
    transition: Transition(from: ["reviewed"], to: "approved", needsAnother: false),
    touches: { call in [asset(call.record)] }, derives: approvalAssets,
    perform: { (call, scope) throws(Refusal) in
      if let known = scope.value(of: asset(call.record), as: ClaimState.self), known.isGranted,
        known.hasDecision, known.decision.version == call.version
      {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      let (asset, decided) = try scope.reviewedClaim(call)
      guard decided.isDecided else {
        throw Refusal(notDecided, field: "version", value: "\(call.version)")
      }
      let reviewer = try scope.member(decided.decision.reviewer, field: "decision.reviewer")
      guard reviewer.roles.contains(AccountContract.reviewer), !reviewer.isSuspended,
        !scope.standing.roster.isSuspended(reviewer.organisation)
      else { throw Refusal(notDecided, field: "decision.reviewer", value: reviewer.id) }
      var claim = try decided.approved()
      scope.add(decided.decision.operator, to: &claim.head.persons, for: RecordPerson.steps)
      try approve(call, &claim, &scope)
      try scope.write(claim, of: claims, at: asset, "complete", details: call)
    }
  ).since(2)

  @Sendable private static func approvalAssets(_ call: RecordStep, _ state: AssetLookup)
    -> [AssetID]
  {
    let known = state(asset(call.record))
    guard let claim = claims.record(in: known) else { return [] }
    return claims.lists(of: known) + heldAssets(call, claim, state) + claim.facts.heldBack
      + (claim.hasDecision ? [Member.asset(claim.decision.reviewer)] : [])
  }

  /// CL15. The id of a claim's posting on an invoice. Another chain takes each id once.
  /// - Parameter round: From 1: one more than the claim's postings that were revoked there.
  package static func postingID(of claim: String, round: Int) -> String {
    round == 1 ? claim : "\(claim)..\(round)"
  }

  /// The name of the claim to which a posting's id belongs.
  package static func claim(ofPosting id: String) -> String {
    let digits = id.utf8.reversed().prefix { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }.count
    let rest = id.utf8.dropLast(digits)
    guard digits > 0, rest.suffix(2).elementsEqual("..".utf8) else { return id }
    return String(decoding: rest.dropLast(2), as: UTF8.self)
  }
}

extension ClaimState {
  /// Whether the last reviewer has decided on this version, and the approval is not complete.
  package var isDecided: Bool {
    status == .reviewed && hasDecision && decision.version == head.version
  }

  /// The claim as `approve` by the reviewer who decided would leave its head, status and workers.
  fileprivate func approved() throws(Refusal) -> ClaimState {
    guard !head.hands.contains(decision.reviewer) else {
      throw Refusal(Records.sameMember, field: "member", value: decision.reviewer)
    }
    var claim = self
    claim.workers = knownWorkers
    try claim.workers.admit(decision.reviewer, decision.operator, .reviews)
    claim.status = .approved
    claim.head.pass(through: decision.reviewer)
    return claim
  }
}

extension CallScope {
  fileprivate func reviewedClaim(_ call: RecordStep) throws(Refusal) -> (AssetID, ClaimState) {
    try call.checkReason()
    return try claim(call, in: [.reviewed])
  }

  /// CL15. Whether a posting is one of the claim with this name.
  func isPosting(_ posting: InvoicePosting, of claim: String) -> Bool {
    posting.postingID == claim
      || rules > 1 && ClaimContract.claim(ofPosting: posting.postingID) == claim
  }
}
