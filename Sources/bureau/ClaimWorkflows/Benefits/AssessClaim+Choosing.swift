internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import SwiftProtobuf

// The publications in force count for every assessment, whichever front end makes it (CL25).

extension AssessClaim {
  /// Fills in the catalogues and the policies that the handler has not named.
  mutating func choose(
    by choice: PublicationChoice, for invoices: [InvoiceState], of facts: ClaimFacts
  ) {
    self.choice = choice
    if case .whole = costs, !choice.catalogues.isEmpty {
      let institutions = invoices.map(\.facts.institution)
      costs = .catalogues(choice.catalogues, codes: choice.codes(of: institutions))
      choosesCatalogues = true
    }
    guard policies.isEmpty else { return }
    policies = choice.policies(for: facts.insurance)
    choosesPolicies = true
    withoutPolicy = LedgerClientFault(ApplicationCause.noPolicy, "policy", facts.insurance)
  }

  /// The assessment with the publications in force, if its caller has not chosen yet. A correction
  /// keeps its claim's publications, and an amount that is typed for closed invoices needs none.
  func choosing(for facts: ClaimFacts, in session: Session) async throws -> AssessClaim {
    guard choice == nil, !facts.invoices.isEmpty, facts.corrects.isEmpty else { return self }
    let invoices = try await session.ledger.invoices(of: .with { $0.facts = facts })
    let closed = invoices.first { $0.head.contents(readableBy: session.identity.member).isEmpty }
    if closed != nil, typedFen != nil { return self }
    var assessing = self
    let choice = try await PublicationChoice(in: claim.placeOfRecord, on: session.ledger)
    try checkNothingMissing(in: choice)
    assessing.choose(by: choice, for: invoices, of: facts)
    if let closed, assessing.choosesCatalogues {
      throw LedgerClientFault(BenefitCause.notOpened, "invoice", closed.asset.key)
    }
    return assessing
  }

  /// Refuses a calculation that would leave out a publication which the handler has not named.
  private func checkNothingMissing(in choice: PublicationChoice) throws {
    guard typedFen == nil else { return }
    let namesCosts = if case .whole = costs { false } else { true }
    if choice.isPartial, policies.isEmpty || !namesCosts {
      throw LedgerClientFault(BenefitCause.lostPublications, "claim", claim)
    }
    if !namesCosts, choice.catalogues.isEmpty, let waiting = choice.waitingCatalogues.first {
      throw LedgerClientFault(BenefitCause.catalogueWaits, "catalogue", waiting)
    }
  }

  /// Does some work with the assessment. A typed amount goes on without the chosen policies or
  /// catalogues that stop its calculation.
  package func withFallbacks<Value>(_ work: (AssessClaim) async throws -> Value) async throws
    -> Value
  {
    guard typedFen != nil else { return try await work(self) }
    var attempts = [self]
    if choosesPolicies, !policies.isEmpty {
      var withoutPolicies = self
      withoutPolicies.policies = []
      attempts.append(withoutPolicies)
    }
    for var attempt in attempts where choosesCatalogues {
      attempt.costs = .whole
      attempt.choosesCatalogues = false
      attempts.append(attempt)
    }
    let last = attempts.removeLast()
    for attempt in attempts {
      do { return try await work(attempt) } catch  where error.stopsCalculation { continue }
    }
    return try await work(last)
  }

  /// The fact that the catalogues in force divide the bills in another way than this calculation.
  /// - Parameter used: The catalogues that have divided them.
  /// - Throws: If only a closed file could show that.
  func otherCatalogue(of papers: BilledInvoices, dividedBy used: [String], in session: Session)
    async throws -> OpenFact?
  {
    guard opens, !choosesCatalogues, let first = papers.bills.first else { return nil }
    let inForce =
      if let choice { choice } else {
        try await PublicationChoice(in: claim.placeOfRecord, on: session.ledger)
      }
    // Another province's catalogue counts because a person named it.
    guard !inForce.catalogues.isEmpty, used.allSatisfy(inForce.catalogues.contains) else {
      return nil
    }
    let codes = inForce.codes(of: papers.bills.map(\.invoice.facts.institution))
    var catalogues = try await Catalogues(
      inForce.catalogues, codes: codes, isNamed: false, on: session.ledger)
    catalogues.isAutomatic = true
    let isTyped = typedFen != nil && !wasCalculated
    var inForceFen: Int64 = 0
    var dividesAllBills = true
    for bill in papers.bills {
      if !papers.isOpen(bill), used.isEmpty, !isTyped, isRepeated, catalogues.hold(for: bill) {
        throw LedgerClientFault(BenefitCause.notOpened, "invoice", bill.stored.invoice)
      }
      guard let parts = try await catalogues.parts(of: bill, in: papers) else {
        inForceFen += bill.invoice.facts.amountFen
        dividesAllBills = false
        continue
      }
      // A policy may pay for the patient's share of class B.
      inForceFen += parts.eligibleFen + (isTyped ? parts.firstSelfPaidFen : 0)
    }
    let assessedFen = isTyped ? typedFen ?? 0 : papers.bills.map(\.stored.eligibleFen).sum
    // A catalogue that is left out makes its codes uncovered. Figures may deduct more on purpose.
    let lacksCodes = dividesAllBills && !used.isEmpty && !isTyped && assessedFen < inForceFen
    guard assessedFen > inForceFen || lacksCodes else { return nil }
    return OpenFact(OpenFact.otherCatalogue, first.stored.invoice, "\(Fen(rawValue: inForceFen))")
  }
}
