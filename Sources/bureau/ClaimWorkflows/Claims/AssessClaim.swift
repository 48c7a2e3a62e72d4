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
  /// Each visit's way to its grant; empty without a policy.
  package var visits: [ExplainedVisit] = []
  /// The things that handler and reviewers should look at.
  package var notes: [LedgerClientFault] = []
  /// The figures by invoice that the ledger keeps, so that reviewers can calculate them again.
  var calculation: ClaimCalculation = ClaimCalculation()
  /// The fen that are posted on each invoice, or come back from it.
  var shares: [Int64] = []
  /// The grant by the regions in which the patients are enrolled.
  var regions: [ClaimRegion] = []
  /// Whether the amount depends on the patient's other visits of the year.
  var isYearly: Bool = false
  /// The invoices that its reviewers must be able to open.
  var forReviewers: [AssetID] = []
  /// The records that stop the claim until the handler gives a reason.
  package var doubts: [TreatmentDoubt] = []
  /// The facts that stop the claim until the handler gives a reason.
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
  /// The money that the policies' funds have paid already: at the hospital, or by other claims.
  package var pooledFen: Int64 { visits.map(\.paidFen).sum }
  /// The grant before debts are set off.
  var coveredFen: Int64 { assessment.grantedFen + setOffs.fen }
}

/// Says what the agency grants for a claim (核定).
///
/// A patient's amount comes about in these steps. `prepare` runs them all, and `calculateVisits`
/// runs steps 2 to 6.
///
/// 1. `choosing` fills in the catalogues and policies in force, unless the handler named some.
/// 2. `describeVisits` gives each invoice its day and kind of care, and checks the entitlement.
/// 3. `findEligibleAmounts` deducts what is above a price limit, the patient's share of class B,
///    and what is not covered. The rest of the costs is *eligible*.
/// 4. `applyPolicies` has `VisitGrants` calculate what each visit is due, less what the funds have
///    paid for it already, within the room that its invoices have left.
/// 5. `distribute(typed:)` puts the handler's amount in the place of that result, if there is one.
///    The amount so far is *covered*: the bills' `granted` and the postings add up to it. It has
///    nothing to do with `uncoveredFen`, the costs that step 3 deducts.
/// 6. The debts of earlier claims for the same treatments are set off. The rest is *granted*.
/// 7. `assignBudgetItems` says which funds pay the grant.
///
/// Reviews (`Session.recalculate`) and corrections (`ClaimCorrection`) use the same calculation.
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
  /// Whether `policies` has those in force, and not a person's choice.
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

  /// Whether a stored calculation is made again.
  var isRepeated: Bool { stored != nil }

  package init(_ claim: String) { self.claim = claim }

  /// Calculates the claim, and builds the call that records its assessment.
  package func prepare(in session: Session) async throws -> (plan: Plan, result: AssessedClaim) {
    let state = try await session.ledger.existing(ClaimState.self, Claims.asset(claim))
    let chosen = try await choosing(for: state.facts, in: session)
    let (assessing, result) = try await chosen.withFallbacks { attempt in
      let result = try await attempt.calculate(state.facts, in: session)
      // This refusal makes `withFallbacks` try again, without the catalogues that were chosen.
      if attempt.choosesCatalogues, let typedFen, typedFen > result.assessment.eligibleFen {
        throw LedgerClientFault.foreseen("claim.sums_differ", "grantedFen", "\(typedFen)")
      }
      return (attempt, result)
    }
    return try await assessing.prepare(result, for: state, in: session)
  }

  /// Refuses open facts and doubts that the handler has not answered, and builds the call.
  private func prepare(_ calculated: AssessedClaim, for state: ClaimState, in session: Session)
    async throws -> (plan: Plan, result: AssessedClaim)
  {
    var result = calculated
    try check(result.openFacts)
    try await assignBudgetItems(&result, state.facts, in: session)
    let distinct = try result.doubts.check(
      distinct: distinct, typed: typedFen == nil ? nil : decision.reason)
    var reason = try await session.reason(
      distinct, after: decision.reason, covering: result.doubts, in: claim)
    reason = try await session.reason(self.distinct, after: reason, forTwinsOf: state.facts)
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
      $0.assessment = result.assessment
      $0.setOffs = result.setOffs
      $0.reason = reason
      // Earlier rules keep no calculation, so reviewers find the policy here.
      if typedFen == nil, !result.policy.isEmpty, $0.reason.isEmpty || !keepsVisits {
        $0.reason = result.reason(after: $0.reason)
      }
      guard keepsVisits else { return }
      if !result.calculation.bills.isEmpty {
        $0.calculation =
          settings.has(.cityPolicies) ? result.calculation : result.calculation.underThirdRules
      }
      $0.sharesFen = result.shares
      $0.regions = result.regions
      $0.yearly = result.isYearly
    }
    plan.forReviewers = state.forReviewers(beside: result.forReviewers)
    return (plan, result)
  }

  /// Calculates the grant. The claim need not exist yet.
  package func calculate(_ facts: ClaimFacts, in session: Session) async throws -> AssessedClaim {
    // A RECOVERY under a policy is calculated from the invoices of the claim that it corrects.
    let isCalculatedRecovery = !policies.isEmpty && facts.business == .recovery
    guard !facts.invoices.isEmpty || isCalculatedRecovery else {
      return try await withoutInvoices(facts, in: session)
    }
    return try await calculateVisits(facts, in: session)
  }

  /// A claim without invoices gets the typed amount, or else what it asks. A month of a cleared
  /// year gets only what the clearing leaves. An institution's debts are set off against its month.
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
      let entries = try await session.updateDebts(of: [facts.debtor], before: facts.period)
      result.setOffs = entries[facts.debtor]?.setOffs(in: facts.period, due: fen) ?? []
    }
    result.assessment.grantedFen = fen - result.setOffs.fen
    guard try await session.ledger.standing().settings.has(.benefits) else { return result }
    var state = ClaimState()
    state.facts = facts
    state.setOffs = result.setOffs
    state.facts.assessment = result.assessment
    result.regions = try await session.regions(of: state, named: claim) ?? []
    return result
  }

  /// Refuses an institution's correction that names another fund than the claim that it corrects.
  private func checkFund(of facts: ClaimFacts, in session: Session) async throws {
    guard !facts.institution.isEmpty, !facts.corrects.isEmpty,
      let value = try await session.visible([Claims.asset(facts.corrects)]).values.first,
      let fund = ClaimState(stored: value.value)?.facts.fund, fund != facts.fund
    else { return }
    throw Objection(
      "\(facts.corrects) is of the fund \(fund.label): return this claim, and give it that 所属基金")
  }

  /// The parts of a total by the handler's figures: all that they do not deduct is eligible.
  func typedParts(of totalFen: Int64) -> ClaimAssessment {
    var parts = ClaimAssessment()
    if case .figures(let overLimit, let classB, let uncovered) = costs {
      parts.overLimitFen = overLimit
      parts.classBFen = classB
      parts.uncoveredFen = uncovered
    }
    parts.eligibleFen = totalFen - parts.overLimitFen - parts.classBFen - parts.uncoveredFen
    return parts
  }
}

extension AssessedClaim {
  static let reasonPrefix: String = "policy "

  /// The policies' names after the handler's reason, as far as there is room.
  fileprivate func reason(after handlerReason: String) -> String {
    let combined = (handlerReason.isEmpty ? "" : handlerReason + "; ") + Self.reasonPrefix + policy
    return combined.utf8.count <= Records.Limit.reasonBytes ? combined : handlerReason
  }
}
