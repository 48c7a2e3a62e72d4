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
  func applyPolicies(
    to papers: inout BilledInvoices, _ facts: ClaimFacts, _ setting: inout Setting,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    var read = try await Policies(policies, at: policyVersions, on: session.ledger)
    try checkPolicies(fit: facts.insurance)
    try await chooseAmong(read, for: &papers, setting, on: session.ledger)
    if stored == nil { try checkDischarges(of: papers.bills, under: read) }
    let tables = papers.bills.flatMap { bill in
      bill.policies.compactMap { read[$0, on: bill.stored.careDate]?.table }
    }
    let hasSchemes = tables.contains { !$0.isSingle }
    if hasSchemes, let invoice = papers.withUnknownFunds {
      throw LedgerClientFault(BenefitCause.yearOpen, "record", "\(Invoices.asset(invoice))")
    }
    let asksSettlements = setting.books.isKnown && tables.contains(where: \.asksSettlements)
    if tables.contains(where: \.isYearly) || asksSettlements || setting.root != nil {
      try await readYear(of: papers, into: &setting, isDetailed: hasSchemes, in: session)
      if hasSchemes, opens, stored == nil {
        try await setting.books.inspect(
          withNewest: tables.flatMap(\.rows).contains { !$0.groups.isEmpty },
          for: "claim/\(claim)", in: session)
      }
    }
    var institutions = papers.bills.map(\.invoice.facts.institution)
    let isGranted = setting.root != nil || setting.books.newPlace != .last
    if isGranted || tables.contains(where: \.needsFourthRules) {
      let visits = setting.books.year.visits.filter { $0.insurance == facts.insurance }
      institutions += visits.map(\.institution)
      try await read.add(thoseOf: visits.flatMap(\.lines), on: session.ledger)
    }
    let graded = tables.flatMap(\.rows).contains { !$0.grade.isEmpty }
    let units = try await session.standings(ofUnits: graded ? institutions : [])
    let grants = VisitGrants(
      claim: claim, insurance: facts.insurance, root: setting.root, books: setting.books,
      facts: VisitFacts(standings: setting.books.standings, units: units, policies: read),
      grade: result.calculation.grade, isRepeated: stored != nil)
    setRooms(of: &papers, facts, setting)
    let outcome = try grants.divide(papers.bills)
    try checkParts(outcome, result, papers)
    (result.visits, result.calculatedFen) = (outcome.visits, outcome.fen)
    (result.calculation.bills, result.calculation.policies) = (outcome.bills, outcome.policies)
    result.isYearly = outcome.isYearly || setting.root != nil
    result.lists = setting.books.lists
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
    if result.calculation.catalogues.isEmpty, setting.root == nil, typedFen == nil {
      let yuan = "\(Fen(rawValue: result.assessment.eligibleFen))"
      result.notes.append(LedgerClientFault(BenefitCause.undivided, "eligible", yuan))
    }
    guard typedFen == nil else { return }
    try result.place(
      outcome.fen, of: facts,
      corrected: setting.books.year.claims.first {
        $0.name == facts.corrects
      }?.state, isRepeated: stored != nil || claim == facts.corrects + Self.probeEnding)
  }

  /// The end of the name of a claim that is only calculated, to learn a correction's amount.
  static let probeEnding: String = "-C"

  /// The year is kept by the claim's insurance, so another one's rows would escape their caps.
  private func checkPolicies(fit insurance: String) throws {
    for policy in policies {
      guard let code = policy.firstMatch(of: /\/([0-9]{3})$/)?.1, !insurance.hasPrefix(code) else {
        continue
      }
      throw LedgerClientFault(BenefitCause.otherPolicy, policy, insurance)
    }
  }

  /// The day of issue stands for a missing discharge only in the year and rows of the admission.
  private func checkDischarges(of bills: [VisitGrants.Bill], under read: Policies) throws {
    for bill in bills where bill.stored.source == .issue && bill.stored.admissionDate > 0 {
      let (first, last) = (bill.stored.admissionDate, bill.stored.careDate)
      guard first / 10_000 == last / 10_000,
        bill.policies.allSatisfy({ read[$0, on: first]?.table == read[$0, on: last]?.table })
      else { throw LedgerClientFault(BenefitCause.noDay, bill.stored.invoice, first.dayWords) }
    }
  }

  private func chooseAmong(
    _ read: Policies, for papers: inout BilledInvoices, _ setting: Setting, on ledger: RemoteLedger
  ) async throws {
    for place in papers.bills.indices {
      let bill = papers.bills[place].stored
      // Each visit keeps the policy that it had, as long as that is among those named.
      let before =
        stored.flatMap { $0.policies.dropFirst(max(1, Int(bill.policy)) - 1).first?.name }
        ?? setting.books.year.line(of: bill.invoice)?.policy ?? ""
      let isKept = !choosesPolicies && policies.contains(before)
      papers.bills[place].policies = isKept ? [before] : policies
      papers.bills[place].isPolicyNamed = !choosesPolicies
      if !choosesPolicies, policies.count == 1, read[policies[0], on: bill.careDate] == nil,
        let day = CalendarDate(number: bill.careDate)
      {
        throw try await ledger.absence(of: policies[0], on: day)
      }
    }
  }

  /// - Parameter isDetailed: The policy may need the settlements' kinds of care and funds.
  private func readYear(
    of papers: BilledInvoices, into setting: inout Setting, isDetailed: Bool, in session: Session
  ) async throws {
    guard setting.books.isKnown else {
      try await session.keeper()
      throw LedgerClientFault.foreseen("record.no_subject", "record", claim)
    }
    let first = (papers.bills.map(\.stored.careDate).min() ?? 0) / 10_000
    let from = setting.books.lists.map(\.year).min()
    if first < from ?? .max { try await setting.books.readYears(from: first, in: session) }
    if stored == nil,
      try await setting.books.supply(
        isDetailed: isDetailed, besides: papers.bills.map(\.stored), for: "claim/\(claim)",
        in: session)
    {
      try await setting.books.readYears(from: min(first, from ?? first), in: session)
    }
    setting.books.leaveOut(claim)
  }

  private func setRooms(of papers: inout BilledInvoices, _ facts: ClaimFacts, _ setting: Setting) {
    let family = setting.root.map { setting.books.year.family(of: $0).map(\.name) } ?? []
    for (place, room) in papers.counted.enumerated() {
      let bill = papers.bills[place].stored
      guard stored == nil else {
        let line = setting.root == nil ? nil : setting.books.year.line(of: bill.invoice)
        let own = stored?.bills.first { $0.invoice == bill.invoice }
        let held = (line?.bill.granted.fen ?? 0) + (own?.granted.fen ?? 0)
        // The posting that limited the assessment may have been revoked since.
        let free = setting.root == nil ? papers.certainRoomFen(at: place, for: claim) : 0
        papers.bills[place].roomFen = own?.limited == true ? max(held, free) : nil
        continue
      }
      papers.bills[place].roomFen = room.fen(for: Set(family + [claim]))
    }
  }

  /// Typed deductions are divided among the invoices by their amounts, which may not decide money.
  private func checkParts(
    _ outcome: VisitGrants.Outcome, _ result: AssessedClaim, _ papers: BilledInvoices
  ) throws {
    guard case .figures = costs, stored == nil, typedFen == nil,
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
  fileprivate mutating func place(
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
      let back = calculation.bills.map { ClaimAmounts() - $0.granted }
      for (place, part) in corrected.recoverableFen.filling(back.map(\.fen)).enumerated() {
        calculation.bills[place].granted = ClaimAmounts() - back[place].prefix(part)
      }
    }
    let back = min(-fen, corrected.recoverableFen)
    let parts = back.filling(corrected.facts.invoices.map { -added(to: $0) })
    if parts.sum == back { shares = parts.map(-) }
  }
}

extension ClaimState {
  /// The most that a further RECOVERY can ask back of it.
  var recoverableFen: Int64 { max(0, coveredFen - recovery.approvedFen - debt.setOffFen) }
}
