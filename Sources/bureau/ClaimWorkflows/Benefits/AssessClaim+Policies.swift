internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// The policies' grant for a claim's visits, at their place in the patient's year.

extension AssessClaim {
  /// Reads all that the policies' tables ask for: the patient's year, the institutions' licences
  /// and the invoices' rooms. `VisitGrants` then calculates, and its outcome goes into the result.
  func applyPolicies(
    to papers: inout BilledInvoices, _ facts: ClaimFacts, _ history: inout History,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    var published = try await Policies(policies, at: policyVersions, on: session.ledger)
    try checkPolicies(fit: facts.insurance)
    try await offerPolicies(published, for: &papers, history, on: session.ledger)
    if !isRepeated { try checkDischarges(of: papers.bills, under: published) }
    let tables = papers.bills.flatMap { bill in
      bill.policies.compactMap { published[$0, on: bill.stored.careDate]?.table }
    }
    let hasSchemes = tables.contains { !$0.isSingle }
    if hasSchemes, let invoice = papers.withUnknownFunds {
      throw LedgerClientFault(BenefitCause.yearOpen, "record", "\(Invoices.asset(invoice))")
    }
    let asksSettlements = history.books.isKnown && tables.contains(where: \.asksSettlements)
    if tables.contains(where: \.isYearly) || asksSettlements || history.isCorrection {
      try await readYear(of: papers, into: &history, isDetailed: hasSchemes, in: session)
      if hasSchemes, opens, !isRepeated {
        try await history.books.inspect(
          withNewest: tables.flatMap(\.rows).contains { !$0.groups.isEmpty },
          for: "claim/\(claim)", in: session)
      }
    }
    var institutions = papers.bills.map(\.invoice.facts.institution)
    let isGranted = history.isCorrection || history.books.leavesOutGrantedClaim
    if isGranted || tables.contains(where: \.needsFourthRules) {
      let visits = history.books.year.visits.filter { $0.insurance == facts.insurance }
      institutions += visits.map(\.institution)
      try await published.add(policiesOf: visits.flatMap(\.lines), on: session.ledger)
    }
    let asksGrades = tables.flatMap(\.rows).contains { !$0.grade.isEmpty }
    let units = try await session.standings(ofUnits: asksGrades ? institutions : [])
    let grants = VisitGrants(
      claim: claim, insurance: facts.insurance, root: history.root, books: history.books,
      facts: VisitFacts(standings: history.books.standings, units: units, policies: published),
      grade: result.calculation.grade, isRepeated: isRepeated)
    setRooms(of: &papers, facts, history)
    let outcome = try grants.calculate(papers.bills)
    try checkParts(outcome, result, papers)
    result.visits = outcome.visits
    result.calculatedFen = outcome.fen
    result.calculation.bills = outcome.bills
    result.calculation.policies = outcome.policies
    result.isYearly = outcome.isYearly || history.isCorrection
    result.lists = history.books.lists
    result.calculation.yearFen = result.lists.fen
    if !result.calculation.grade.isEmpty {
      let cause = outcome.usesGrade ? BenefitCause.statedFact : BenefitCause.unusedOption
      result.notes.append(LedgerClientFault(cause, "grade", result.calculation.grade))
    }
    result.notes += outcome.notes
    result.openFacts += grants.openFacts(of: papers.bills, outcome)
    if typedFen == nil { result.openFacts += outcome.doubtfulWords }
    if let typedFen, typedFen > max(0, outcome.fen) {
      let yuan = "\(Fen(rawValue: outcome.fen))"
      result.openFacts.append(OpenFact(OpenFact.abovePolicy, "calculated", yuan))
    }
    if result.calculation.catalogues.isEmpty, !history.isCorrection, typedFen == nil {
      let yuan = "\(Fen(rawValue: result.assessment.eligibleFen))"
      result.notes.append(LedgerClientFault(BenefitCause.undivided, "eligible", yuan))
    }
    guard typedFen == nil else { return }
    let corrected = history.books.year.claims.first { $0.name == facts.corrects }?.state
    let isProbe = claim == facts.corrects + Self.probeEnding
    try result.assignShares(
      outcome.fen, of: facts, corrected: corrected, isRepeated: isRepeated || isProbe)
  }

  /// The end of the name of a claim that is only calculated, to learn a correction's amount.
  static let probeEnding: String = "-C"

  /// Refuses a policy of another insurance. The year is kept by the claim's insurance, so that
  /// policy's rows would escape their caps.
  private func checkPolicies(fit insurance: String) throws {
    for policy in policies {
      guard let code = policy.firstMatch(of: /\/([0-9]{3})$/)?.1, !insurance.hasPrefix(code) else {
        continue
      }
      throw LedgerClientFault(BenefitCause.otherPolicy, policy, insurance)
    }
  }

  /// The day of issue stands for a missing discharge only in the year and rows of the admission.
  private func checkDischarges(of bills: [VisitGrants.Bill], under published: Policies) throws {
    for bill in bills where bill.stored.source == .issue && bill.stored.admissionDate > 0 {
      let admitted = bill.stored.admissionDate
      let issued = bill.stored.careDate
      guard LedgerDay(admitted).year == LedgerDay(issued).year,
        bill.policies.allSatisfy({
          published[$0, on: admitted]?.table == published[$0, on: issued]?.table
        })
      else { throw LedgerClientFault(BenefitCause.noDay, bill.stored.invoice, admitted.dayWords) }
    }
  }

  /// Gives each bill the policies among which its visit chooses.
  private func offerPolicies(
    _ published: Policies, for papers: inout BilledInvoices, _ history: History,
    on ledger: RemoteLedger
  ) async throws {
    for index in papers.bills.indices {
      let bill = papers.bills[index].stored
      // Each visit keeps the policy that it had, as long as that is among those named.
      let earlierPolicy =
        stored.flatMap { $0.policies.dropFirst(max(1, Int(bill.policy)) - 1).first?.name }
        ?? history.books.year.line(of: bill.invoice)?.policy ?? ""
      let isKept = !choosesPolicies && policies.contains(earlierPolicy)
      papers.bills[index].policies = isKept ? [earlierPolicy] : policies
      papers.bills[index].isPolicyNamed = !choosesPolicies
      if !choosesPolicies, policies.count == 1, published[policies[0], on: bill.careDate] == nil,
        let day = CalendarDate(number: bill.careDate)
      {
        throw try await ledger.absence(of: policies[0], on: day)
      }
    }
  }

  /// Reads the patient's settlements and claims from the first year of care on, without this claim.
  /// - Parameter isDetailed: The policy may need the settlements' kinds of care and funds.
  private func readYear(
    of papers: BilledInvoices, into history: inout History, isDetailed: Bool, in session: Session
  ) async throws {
    guard history.books.isKnown else {
      try await session.requireKeeper()
      throw LedgerClientFault.foreseen("record.no_subject", "record", claim)
    }
    let firstYear = papers.bills.map(\.stored.careDay.year).min() ?? 0
    let firstYearRead = history.books.lists.map(\.year).min()
    if firstYear < firstYearRead ?? .max {
      try await history.books.readYears(from: firstYear, in: session)
    }
    if !isRepeated,
      try await history.books.supply(
        isDetailed: isDetailed, besides: papers.bills.map(\.stored), for: "claim/\(claim)",
        in: session)
    {
      try await history.books.readYears(
        from: min(firstYear, firstYearRead ?? firstYear), in: session)
    }
    history.books.leaveOut(claim)
  }

  /// Gives each bill the most that the claim and its corrections can hold of its invoice.
  ///
  /// A review ignores postings that were made since the assessment. So there only a bill whose room
  /// limited the assessment has a limit: its recorded amount, unless more room is certain now.
  private func setRooms(of papers: inout BilledInvoices, _ facts: ClaimFacts, _ history: History) {
    let family = history.root.map { history.books.year.family(of: $0).map(\.name) } ?? []
    for (index, room) in papers.counted.enumerated() {
      let bill = papers.bills[index].stored
      guard !isRepeated else {
        let line = history.isCorrection ? history.books.year.line(of: bill.invoice) : nil
        let recorded = stored?.bills.first { $0.invoice == bill.invoice }
        let held = (line?.bill.granted.fen ?? 0) + (recorded?.granted.fen ?? 0)
        // The posting that limited the assessment may have been revoked since.
        let certainFen = history.isCorrection ? 0 : papers.certainRoomFen(at: index, for: claim)
        papers.bills[index].roomFen = recorded?.limited == true ? max(held, certainFen) : nil
        continue
      }
      papers.bills[index].roomFen = room.fen(for: Set(family + [claim]))
    }
  }

  /// Refuses typed deductions for visits that are paid on different terms. The deductions are
  /// divided among the invoices by their amounts, and that guess must not decide money.
  private func checkParts(
    _ outcome: VisitGrants.Outcome, _ result: AssessedClaim, _ papers: BilledInvoices
  ) throws {
    guard case .figures = costs, !isRepeated, typedFen == nil,
      outcome.bills.map(\.eligibleFen).sum != papers.bills.map(\.invoice.facts.amountFen).sum
    else { return }
    let terms = Set(outcome.visits.map { $0.steps.map { "\($0.conditions) \($0.bands)" } })
    let isPlain = outcome.visits.flatMap(\.steps).allSatisfy(\.terms.isEmpty)
    if (isPlain ? terms.count : outcome.visits.count) > 1 {
      throw LedgerClientFault(BenefitCause.noParts, "claim", claim)
    }
  }
}

extension AssessedClaim {
  /// Says on which invoices the net amount is posted, or from which it comes back.
  /// - Parameter isRepeated: An amount of the wrong sign is only compared.
  fileprivate mutating func assignShares(
    _ fen: Int64, of facts: ClaimFacts, corrected: ClaimState?, isRepeated: Bool
  ) throws {
    func added(to invoice: String) -> Int64 {
      calculation.bills.first { $0.invoice == invoice }?.granted.fen ?? 0
    }
    guard facts.business == .recovery, let corrected else {
      guard fen >= 0 || isRepeated else {
        throw LedgerClientFault(BenefitCause.noMakeUp, "facts.corrects", "\(Fen(rawValue: -fen))")
      }
      shares = fen.filling(facts.invoices.map(added))
      guard shares.sum == fen || isRepeated else {
        throw Objection(
          "the difference falls on other invoices of \(facts.corrects): run 'yilian claim correct'")
      }
      return
    }
    // The rest comes back by a further RECOVERY, of another claim of the family.
    if -fen > corrected.recoverableFen {
      let overpaid = calculation.bills.map(\.granted.negated)
      for (index, part) in corrected.recoverableFen.filling(overpaid.map(\.fen)).enumerated() {
        calculation.bills[index].granted = overpaid[index].prefix(part).negated
      }
    }
    let recoveredFen = min(-fen, corrected.recoverableFen)
    let parts = recoveredFen.filling(corrected.facts.invoices.map { -added(to: $0) })
    if parts.sum == recoveredFen { shares = parts.map(-) }
  }
}

extension ClaimState {
  /// The most that a further RECOVERY can ask back of it.
  var recoverableFen: Int64 { max(0, coveredFen - recovery.approvedFen - debt.setOffFen) }
}
