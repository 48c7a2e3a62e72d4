package import BuiltinContracts
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

extension ClaimAssess: StepArguments {}

/// An assessment with the figures that lead to it. Those of the policy are 0 without one.
package struct ClaimCalculation: Sendable {
  package var assessment: ClaimAssessment = ClaimAssessment()
  package var lines: [DividedLine] = []
  /// Debts that the claim ends: it is granted so much less.
  package var setOffs: [ClaimSetOff] = []
  package var policy: String = ""
  package var deductibleFen: Int64 = 0
  /// The policy's payment for the eligible part.
  package var benefitFen: Int64 = 0
  /// The pooled fund's payment at the hospital.
  package var pooledFen: Int64 = 0
}

/// Says what the agency grants for a claim (核定).
package struct AssessClaim: Sendable {
  /// The source of the part of the costs that is eligible.
  package enum Costs: Sendable {
    /// The claim's invoices are opened and divided. `codes` translates the institution's own codes.
    case catalogue(String, codes: String?, InvoiceParser)
    case figures(overLimitFen: Int64, classBFen: Int64, uncoveredFen: Int64)
    /// Nothing is deducted.
    case whole
  }

  package enum Grant: Sendable {
    /// The benefit, less what the pooled fund paid, and at most what is left of the invoices.
    case policy(String)
    case amount(fen: Int64)
    /// Only for a claim without invoices.
    case asRequested
  }

  let claim: String
  package var costs = Costs.whole
  package var grant = Grant.asRequested
  /// Parts of the grant, by item of the budget.
  package var items: [(item: String, fen: Int64)] = []
  package var decision = Decision()
  /// The use under which the member has opened the invoices already.
  var use: AssetID?

  package init(_ claim: String) { self.claim = claim }

  package func prepare(in session: Session) async throws -> (
    plan: Plan, assessment: ClaimAssessment
  ) {
    let state = try await session.ledger.existing(ClaimState.self, Claims.asset(claim))
    let result = try await calculate(state, in: session)
    let assessment = result.assessment
    session.show(result.setOffs)
    let plan = ClaimMethods.assess {
      decision.fill(&$0, claim, state.head)
      $0.assessment = assessment
      $0.setOffs = result.setOffs
    }
    return (plan, assessment)
  }

  /// - Parameter state: Only its facts count, so the claim need not exist yet.
  func calculate(_ state: ClaimState, in session: Session) async throws -> ClaimCalculation {
    let recorded = try await session.ledger.invoices(of: state)
    var invoices = try await session.countingFunds(
      recorded, settledBy: state.facts.settlements, openingFor: "claim/\(claim)")
    var result = ClaimCalculation()
    var assessment = ClaimAssessment()
    switch costs {
    case .catalogue(let catalogue, let codes, let parser):
      (assessment, result.lines) = try await divide(
        &invoices, by: catalogue, codes, parser, in: session)
    case .figures(let overLimit, let classB, let uncovered):
      assessment.overLimitFen = overLimit
      assessment.classBFen = classB
      assessment.uncoveredFen = uncovered
      assessment.eligibleFen = state.facts.totalFen - overLimit - classB - uncovered
    case .whole: assessment.eligibleFen = invoices.isEmpty ? 0 : state.facts.totalFen
    }
    assessment.items = items.map { StatementLine($0, fen: $1) }
    result.assessment = assessment
    if assessment.catalogue.isEmpty {
      try await session.countFundsInFiles(of: &invoices) { try await open($0, in: session) }
    }
    let fen = try await granted(state, &result, invoices, on: session.ledger)
    try invoices.check(granted: fen, recorded: recorded)
    result.setOffs = try await setOffs(of: state.facts, due: fen, in: session)
    result.assessment.grantedFen = fen - result.setOffs.fen
    return result
  }

  private func setOffs(of facts: ClaimFacts, due: Int64, in session: Session) async throws
    -> [ClaimSetOff]
  {
    guard facts.business == .month else {
      return try await session.debts(replacedBy: facts, named: claim, by: decision.person)
        .within(due)
    }
    let entries = try await session.checkDebts(of: [facts.debtor], before: facts.period)
    return entries[facts.debtor]?.setOffs(in: facts.period, due: due) ?? []
  }

  private func open(_ invoices: [AssetID], in session: Session) async throws -> AssetID {
    if let use { return use }
    return try await session.open(invoices, for: "claim/\(claim)", by: decision.person)
  }

  /// Divides the sealed files, not copies that somebody brings.
  private func divide(
    _ invoices: inout [InvoiceState], by catalogue: String, _ codes: String?,
    _ parser: InvoiceParser,
    in session: Session
  ) async throws -> (ClaimAssessment, [DividedLine]) {
    guard !invoices.isEmpty else { throw Objection.usage("\(claim) names no invoices") }
    let ledger = session.ledger
    var assessment = ClaimAssessment()
    assessment.catalogue = catalogue
    // First: the contract refuses the assessment if the catalogue has changed since.
    assessment.version = try await ledger.existingRecord(Publications.asset(catalogue)).record.head
      .version
    let use = try await open(invoices.map(\.asset), in: session)
    var sum = Deduction()
    var lines: [DividedLine] = []
    for (place, invoice) in invoices.enumerated() {
      let file = try await session.invoice(invoice.asset, under: use, readBy: parser)
      invoices[place] = invoice.counting(fundsOf: file)
      let divided = try await ledger.divide(file, by: catalogue, codes: codes)
      sum = sum + divided.sum
      lines += divided.lines
    }
    assessment.overLimitFen = sum.overLimitFen
    assessment.classBFen = sum.firstSelfPaidFen
    assessment.uncoveredFen = sum.uncoveredFen
    assessment.eligibleFen = sum.eligibleFen
    return (assessment, lines)
  }

  private func granted(
    _ state: ClaimState, _ result: inout ClaimCalculation, _ invoices: [InvoiceState],
    on ledger: RemoteLedger
  ) async throws -> Int64 {
    let firstDay = invoices.map(\.facts.issueDate).min().flatMap(CalendarDate.init(number:))
    switch grant {
    case .amount(let fen): return fen
    case .asRequested:
      guard firstDay == nil else {
        throw Objection.usage("give the granted amount with --policy or --granted")
      }
      return state.facts.askedFen
    case .policy(let policy):
      guard let firstDay else { throw Objection.usage("\(claim) names no invoices") }
      let benefit = try await ledger.benefit(policy, on: firstDay)
      let eligible = result.assessment.eligibleFen
      result.policy = policy
      result.deductibleFen = min(benefit.deductibleFen, eligible)
      result.benefitFen = benefit.paid(of: eligible)
      result.pooledFen = invoices.reduce(0) { $0 + $1.pooledFen }
      let left = invoices.reduce(0) { $0 + $1.postableFen + $1.postedFen(for: claim) }
      return max(0, min(result.benefitFen - result.pooledFen, left, invoices.unfundedFen))
    }
  }
}
