package import BuiltinContracts
package import ChainWorkflows
package import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

extension ClaimAssess: StepArguments {}

/// An assessment with the figures that lead to it.
package struct AssessedClaim: Sendable {
  package var assessment: ClaimAssessment = ClaimAssessment()
  package var lines: [DividedLine] = []
  /// Debts that the claim ends: it is granted so much less.
  package var setOffs: [ClaimSetOff] = []
  /// None without a policy.
  package var visits: [ExplainedVisit] = []
  /// The things that handler and reviewers should look at.
  package var notes: [LedgerClientFault] = []
  var calculation: ClaimCalculation = ClaimCalculation()
  var shares: [Int64] = []
  var regions: [ClaimRegion] = []
  var isYearly: Bool = false
  /// The invoices that its reviewers must be able to open.
  var forReviewers: [AssetID] = []
  /// The records that stop it until the handler gives a reason.
  package var doubts: [TreatmentDoubt] = []
  /// The facts that do so too.
  package var openFacts: [OpenFact] = []
  /// The refusal of a correction's stay without a day of admission, should more be due.
  var missingAdmission: LedgerClientFault?
  /// Whether a catalogue lists any of its codes.
  var isListed: Bool = false
  /// The patient's lists as they were read.
  var lists: [ClaimCheckYear.List] = []
  /// The policies' amount, also of a correction whose sign is not the claim's.
  var calculatedFen: Int64 = 0

  package var policy: String {
    var seen: Set<String> = []
    return calculation.policies.map(\.name).filter { seen.insert($0).inserted }.joined(
      separator: " ")
  }
  /// The insurance that the papers state, if it is not the claim's.
  package var otherInsurance: String? {
    calculation.insurance.isEmpty ? nil : calculation.insurance
  }
  package var deductibleFen: Int64 { visits.compactMap(\.steps.first?.deductedFen).sum }
  /// The policies' payment for the eligible part.
  package var benefitFen: Int64 { visits.flatMap(\.steps).map(\.dueFen).sum }
  /// The funds' payment at the hospital.
  package var pooledFen: Int64 { visits.map(\.paidFen).sum }
  var coveredFen: Int64 { assessment.grantedFen + setOffs.fen }
}

/// Says what the agency grants for a claim (核定).
package struct AssessClaim: Sendable {
  /// The source of the part of the costs that is eligible.
  package enum Costs: Sendable {
    /// The claim's invoices are opened and divided. `codes` translates the institution's own codes.
    case catalogues([String], codes: [String])
    case figures(overLimitFen: Int64, classBFen: Int64, uncoveredFen: Int64)
    /// The catalogues in force divide the invoices. Without any, only what the papers exclude is
    /// deducted. A correction keeps its claim's deductions.
    case whole
  }

  let claim: String
  package var costs: Costs = .whole
  package var parser: InvoiceParser = InvoiceParser()
  /// Each as PLACE:NUMBER/CODE. Of several, each visit takes the one that fits it. If none is
  /// named, those in force count.
  package var policies: [String] = []
  /// Replaces the policies' amount. A claim without invoices gets what it asks by default.
  package var typedFen: Int64?
  /// The handler's word on facts that the papers and the ledger lack.
  package var care: RecordCare = .unstated
  package var grade: String = ""
  /// As yyyymmdd, for an invoice whose day of care is unreadable; 0 for none.
  package var careDate: UInt32 = 0
  /// As yyyymmdd, for a stay whose invoice states no admission; 0 for none.
  package var admissionDate: UInt32 = 0
  /// The reason why bills that nothing tells apart are different ones.
  package var distinct: String = ""
  /// Parts of the grant, by item of the budget. The items `serious` and `aid` are those funds.
  package var items: [(item: String, fen: Int64)] = []
  package var decision: Decision = Decision()
  /// The publications in force, once they have filled in what the handler left out.
  var choice: PublicationChoice?
  /// Whether `costs` has all catalogues in force, and not a person's choice.
  var choosesCatalogues: Bool = false
  /// The same for `policies`.
  var choosesPolicies: Bool = false
  /// The days of admission of a recorded calculation, by invoice.
  package var admissions: [String: UInt32] = [:]
  /// Whether `typedFen` is a policy's amount, of an assessment that keeps no calculation.
  var wasCalculated: Bool = false
  /// The use under which the member has opened the invoices already.
  var use: AssetID?
  /// The calculation that is repeated; it changes nothing on the ledger.
  var stored: ClaimCalculation?
  /// The versions of policies that count in place of today's.
  var policyVersions: [ClaimCalculation.Policy] = []
  /// The refusal if there is neither a policy nor a typed amount.
  var withoutPolicy: LedgerClientFault?
  /// Whether invoices are opened.
  var opens: Bool = true

  package init(_ claim: String) { self.claim = claim }

  package func prepare(in session: Session) async throws -> (plan: Plan, result: AssessedClaim) {
    let state = try await session.ledger.existing(ClaimState.self, Claims.asset(claim))
    let (work, result) = try await choosing(for: state.facts, in: session).withFallbacks { work in
      let result = try await work.calculate(state.facts, in: session)
      if work.choosesCatalogues, let typedFen, typedFen > result.assessment.eligibleFen {
        throw LedgerClientFault.foreseen("claim.sums_differ", "grantedFen", "\(typedFen)")
      }
      return (work, result)
    }
    return try await work.prepare(result, for: state, in: session)
  }

  private func prepare(_ calculated: AssessedClaim, for state: ClaimState, in session: Session)
    async throws -> (plan: Plan, result: AssessedClaim)
  {
    var result = calculated
    try check(result.openFacts)
    try await book(&result, state.facts, in: session)
    let distinct = try result.doubts.check(
      distinct: distinct, typed: typedFen == nil ? nil : decision.reason)
    var reason = try await session.reason(
      distinct, after: decision.reason, covering: result.doubts, in: claim)
    if !result.openFacts.isEmpty {
      reason += try await StatedReasons(in: [], session).marks(for: result.openFacts, in: claim)
      result.notes += result.openFacts.notes(reason: decision.reason)
    }
    let settings = try await session.ledger.standing().settings
    let keepsVisits = settings.has(.benefits)
    session.show(result.setOffs)
    session.show(result.notes + result.doubts.notes(reason: distinct))
    var plan = ClaimMethods.assess {
      decision.fill(&$0, claim, state.head)
      ($0.assessment, $0.setOffs, $0.reason) = (result.assessment, result.setOffs, reason)
      // Earlier rules keep no calculation, so reviewers find the policy here.
      if typedFen == nil, !result.policy.isEmpty, $0.reason.isEmpty || !keepsVisits {
        $0.reason = result.reason(after: $0.reason)
      }
      guard keepsVisits else { return }
      if !result.calculation.bills.isEmpty {
        $0.calculation =
          settings.has(.cityPolicies) ? result.calculation : result.calculation.underThirdRules
      }
      ($0.sharesFen, $0.regions, $0.yearly) = (result.shares, result.regions, result.isYearly)
    }
    plan.forReviewers = state.forReviewers(beside: result.forReviewers)
    return (plan, result)
  }

  /// The claim need not exist yet.
  package func calculate(_ facts: ClaimFacts, in session: Session) async throws -> AssessedClaim {
    guard !facts.invoices.isEmpty || !policies.isEmpty && facts.business == .recovery else {
      return try await withoutInvoices(facts, in: session)
    }
    return try await calculateVisits(facts, in: session)
  }

  private func withoutInvoices(_ facts: ClaimFacts, in session: Session) async throws
    -> AssessedClaim
  {
    var result = AssessedClaim()
    if case .catalogues = costs { throw Objection.usage("\(claim) names no invoices") }
    guard policies.isEmpty else { throw Objection.usage("\(claim) names no invoices") }
    try await checkFund(of: facts, in: session)
    if case .figures = costs { result.assessment = typedParts(of: facts.totalFen) }
    let fen =
      if let typedFen { typedFen } else { try await session.ledger.dueFen(of: facts, named: claim) }
    if facts.business == .month {
      let entries = try await session.checkDebts(of: [facts.debtor], before: facts.period)
      result.setOffs = entries[facts.debtor]?.setOffs(in: facts.period, due: fen) ?? []
    }
    result.assessment.grantedFen = fen - result.setOffs.fen
    guard try await session.ledger.standing().settings.has(.benefits) else { return result }
    var state = ClaimState()
    (state.facts, state.setOffs) = (facts, result.setOffs)
    state.facts.assessment = result.assessment
    result.regions = try await session.regions(of: state, named: claim) ?? []
    return result
  }

  private func checkFund(of facts: ClaimFacts, in session: Session) async throws {
    guard !facts.institution.isEmpty, !facts.corrects.isEmpty,
      let value = try await session.visible([Claims.asset(facts.corrects)]).values.first,
      let fund = ClaimState(stored: value.value)?.facts.fund, fund != facts.fund
    else { return }
    throw Objection(
      "\(facts.corrects) is of the fund \(fund.label): return this claim, and give it that 所属基金")
  }

  /// The parts of a total by the handler's figures.
  func typedParts(of totalFen: Int64) -> ClaimAssessment {
    var parts = ClaimAssessment()
    if case .figures(let overLimit, let classB, let uncovered) = costs {
      (parts.overLimitFen, parts.classBFen, parts.uncoveredFen) = (overLimit, classB, uncovered)
    }
    parts.eligibleFen = totalFen - parts.overLimitFen - parts.classBFen - parts.uncoveredFen
    return parts
  }
}

extension AssessedClaim {
  static let reasonPrefix: String = "policy "

  /// The policies' names after the handler's reason, as far as there is room.
  fileprivate func reason(after own: String) -> String {
    let whole = (own.isEmpty ? "" : own + "; ") + Self.reasonPrefix + policy
    return whole.utf8.count <= Records.Limit.reasonBytes ? whole : own
  }
}
