package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// Each reviewer's client, and the flow that completes an approval, calculates a claim again (CL21).

extension AssessClaim {
  /// The assessment that gave a stored calculation. It opens no invoice.
  package init(repeating stored: ClaimCalculation, of claim: String) {
    self.init(claim)
    self.stored = stored
    opens = false
    policies = Set(stored.policies.map(\.name)).sorted()
    care = stored.care
    grade = stored.grade
    if !stored.catalogues.isEmpty { costs = .catalogues(stored.catalogues, codes: stored.codes) }
  }
}

/// The result of calculating a claim again.
package struct Recalculation {
  /// The first call of an approval, if the amount depends on the patient's year.
  package var year: Plan?
  package var notes: [LedgerClientFault] = []
  /// The facts that the handler's reason does not cover.
  package var openFacts: [OpenFact] = []
  package var stored: ClaimCalculation = ClaimCalculation()
}

extension ClaimState {
  /// Whether its amount follows from invoices: its own, or those of the claim that it corrects.
  package var hasVisits: Bool { !facts.invoices.isEmpty || yearly }
}

extension Session {
  /// Refuses a claim whose calculation gives another amount today. An amount that the handler
  /// typed is not compared: the reviewer gets only its notes and open facts.
  /// - Parameter opens: Also opens the invoices that the member may read.
  package func recalculate(_ claim: ClaimState, named name: String, opens: Bool, by person: String?)
    async throws -> Recalculation
  {
    guard claim.hasVisits, let value = try await ledger.value(of: Claims.asset(name)).fact else {
      return Recalculation()
    }
    guard value.closed != nil else {
      // Without the index key nobody can tell who the patient is.
      try await requireKeeper()
      return Recalculation()
    }
    let stored = value.calculation
    guard !stored.bills.isEmpty else {
      return try await checkUncalculated(
        claim, named: name, opens, by: person)
    }
    var assessing = AssessClaim(repeating: stored, of: name)
    if stored.typed || assessing.policies.isEmpty { assessing.typedFen = claim.coveredFen }
    if opens { try await letOpen(&assessing, claim, stored, by: person) }
    let result = try await calculateAgain(assessing, claim.facts)
    var recalculation = Recalculation(
      notes: result.notes, openFacts: result.openFacts, stored: stored)
    guard assessing.typedFen == nil else { return recalculation }
    try result.check(against: claim, stored)
    if result.isUnopened { try await BackdatedClaims(among: [value], in: self).checkCatalogues() }
    if claim.yearly || result.isYearly {
      recalculation.year = ClaimMethods.checkYear { $0.lists = result.lists }
    }
    return recalculation
  }

  /// The steps of a claim at its place in the patient's year. A granted claim has the versions of
  /// the policies that granted it, and a note if it is due another amount today.
  /// - Returns: `nil` if it has no calculation, or the member may not see that.
  package func explain(claim name: String) async throws -> AssessedClaim? {
    guard let value = try await ledger.value(of: Claims.asset(name)).fact,
      let claim = ClaimState(own: value.value), case let stored = value.calculation,
      !stored.policies.isEmpty, claim.isGranted || [.assessed, .reviewed].contains(claim.status)
    else { return nil }
    var assessing = AssessClaim(repeating: stored, of: name)
    if stored.typed { assessing.typedFen = claim.coveredFen }
    guard claim.isGranted else {
      var result = try await assessing.calculate(claim.facts, in: self)
      if result.coveredFen != claim.coveredFen { result.notes.append(result.change(of: claim)) }
      result.notes += result.openFacts.map(\.fault)
      return result
    }
    var today: AssessedClaim?
    do { today = try await assessing.calculate(claim.facts, in: self) } catch
      where error.stopsCalculation
    {
      notify("warning: \(name) is not compared: \("\(error)")")
    }
    assessing.policyVersions = stored.policies
    var result =
      if let today, today.calculation.policies == stored.policies { today } else {
        try await assessing.calculate(claim.facts, in: self)
      }
    let fen = try await difference(of: claim, named: name, calculatedFen: today?.coveredFen)
    if fen != 0 {
      result.notes.append(
        LedgerClientFault(BenefitCause.differs, "difference", "\(Fen(rawValue: fen))"))
    }
    return result
  }

  /// The amount that a correction would move, if the calculation has changed. A calculation alone
  /// knows neither debts nor earlier corrections.
  private func difference(of claim: ClaimState, named name: String, calculatedFen: Int64?)
    async throws -> Int64
  {
    let fen = calculatedFen.map { $0 - claim.coveredFen } ?? 0
    guard fen != 0 else { return 0 }
    guard claim.status == .paid, claim.facts.corrects.isEmpty else {
      return claim.debt.causes.isEmpty ? fen : 0
    }
    do {
      var correction = try await ClaimCorrection(of: name, in: self)
      correction.assessing.opens = false
      return try await correction.preview().differenceFen
    } catch  where error.stopsCalculation {
      notify("warning: \(name) is not compared: \("\(error)")")
      return 0
    }
  }

  /// The approved claims that their patients' years now give less, or no amount. Only those are
  /// calculated again whose lists have got more than their own grant since the assessment.
  package func dueLess(among values: [ProvenValue]) async throws -> Set<String> {
    var names: Set<String> = []
    for part in values.chunks(of: Plan.claimsAtOnce) {
      let claims = part.compactMap {
        value -> (value: ProvenValue, claim: ClaimState, lists: [ClaimCheckYear.List])? in
        guard let claim = ClaimState(own: value.value), claim.yearly, claim.grantedFen > 0,
          !value.calculation.typed, let day = value.calculation.bills.map(\.careDay).min()
        else { return nil }
        let lists = PatientBooks.lists(of: value.patientTags, from: day.year, to: today)
        return (value, claim, lists)
      }
      let totals = try await Dictionary(
        visible(claims.flatMap(\.lists).map(\.asset)).values.map { ($0.asset, $0.value) }
      ) { first, _ in first }
      for (value, claim, var lists) in claims {
        for index in lists.indices {
          lists[index].totals = RecordTotals(stored: totals[lists[index].asset]) ?? RecordTotals()
        }
        guard lists.fen != value.calculation.yearFen &+ claim.grantedFen else { continue }
        let assessing = AssessClaim(repeating: value.calculation, of: value.asset.key)
        do {
          let dueFen = try await assessing.calculate(claim.facts, in: self).coveredFen
          if dueFen < claim.coveredFen { names.insert(assessing.claim) }
        } catch  where error.stopsCalculation {
          names.insert(assessing.claim)
        }
      }
    }
    return names
  }

  /// Repeats a calculation. A typed amount goes on without a policy that gives no amount any more.
  private func calculateAgain(_ assessing: AssessClaim, _ facts: ClaimFacts) async throws
    -> AssessedClaim
  {
    do { return try await assessing.calculate(facts, in: self) } catch {
      guard error.stopsCalculation, assessing.typedFen != nil, !assessing.policies.isEmpty else {
        throw error
      }
      var plain = assessing
      plain.policies = []
      plain.costs = .whole
      return try await plain.calculate(facts, in: self)
    }
  }

  /// Lets a repeated calculation open the invoices. A reviewer who looked at the claim's page has
  /// this reading already.
  func letOpen(
    _ assessing: inout AssessClaim, _ claim: ClaimState, _ stored: ClaimCalculation,
    by person: String?
  ) async throws {
    let names = claim.facts.invoices + stored.bills.map(\.invoice)
    let invoices = try await ledger.read(InvoiceState.self, names.map(Invoices.asset))
    assessing.opens = true
    guard invoices.count < AuthorisationContract.Limit.records,
      invoices.allSatisfy({ !$1.head.contents(readableBy: identity.member).isEmpty })
    else {
      assessing.decision = Decision(by: person)
      return
    }
    let claimPapers =
      claim.head.contents(readableBy: identity.member).isEmpty
      ? [] : [Claims.asset(assessing.claim)]
    assessing.use = try await open(
      papers: claimPapers + invoices.map(\.value.asset), of: assessing.claim,
      sealed: claim.head.contents,
      by: person ?? identity.member)
  }

  /// Checks a claim of earlier rules, or one whose assessment a program gave as it is.
  private func checkUncalculated(
    _ claim: ClaimState, named name: String, _ opens: Bool, by person: String?
  ) async throws -> Recalculation {
    let parts = claim.facts.assessment
    var assessing = AssessClaim(name)
    assessing.costs = .figures(
      overLimitFen: parts.overLimitFen, classBFen: parts.classBFen, uncoveredFen: parts.uncoveredFen
    )
    assessing.stored = ClaimCalculation()
    assessing.decision = Decision(by: person)
    let policies = try await policies(inReasonOf: name)
    let isCapped = try await Policies(policies, on: ledger).isYearly
    assessing.opens = opens
    assessing.wasCalculated = !policies.isEmpty
    assessing.policies = isCapped ? policies : []
    assessing.typedFen = claim.coveredFen
    let result: AssessedClaim
    do { result = try await calculateAgain(assessing, claim.facts) } catch let fault
      as LedgerClientFault
    {
      // Without the files, the day of issue stands in for the day of care.
      let causes = [BenefitCause.notEnrolled.name, BenefitCause.suspended.name]
      guard !opens, causes.contains(fault.refusalCode ?? "") else { throw fault }
      return Recalculation(notes: [fault])
    }
    let isCut = result.visits.flatMap(\.steps).contains { $0.dueFen < $0.bandedFen }
    guard isCut, result.calculatedFen < claim.coveredFen else {
      let notes = result.notes.filter { $0.refusalCode != BenefitCause.typed.name }
      return Recalculation(notes: notes, openFacts: result.openFacts)
    }
    var lower = result
    lower.assessment.grantedFen = result.calculatedFen
    throw lower.change(of: claim)
  }

  /// The policies that the reason of an assessment without a calculation names.
  private func policies(inReasonOf name: String) async throws -> [String] {
    let reason = try await ledger.reason(ofAssessment: name)
    guard let start = reason.ranges(of: AssessedClaim.reasonPrefix).last?.upperBound else {
      return []
    }
    let names = reason[start...].split(separator: " ").map(String.init)
    guard names.allSatisfy({ $0.wholeMatch(of: /[0-9]{6}:[\w.-]+\/[\w.-]+/) != nil }) else {
      return []
    }
    let assets = names.map { Publications.asset(String($0.prefix { $0 != "/" })) }
    return try await ledger.bytes(of: assets).contains(nil) ? [] : names
  }
}

extension Error {
  /// Whether a calculation lacks a fact or its policy, and did not merely fail to read the ledger.
  package var stopsCalculation: Bool {
    self is Objection || (self as? LedgerClientFault)?.refusalCode != nil
  }
}

extension AssessedClaim {
  fileprivate func change(of claim: ClaimState) -> LedgerClientFault {
    LedgerClientFault(
      BenefitCause.yearChanged, "grantedFen",
      "\(Fen(rawValue: claim.coveredFen)) → \(Fen(rawValue: assessment.grantedFen))")
  }

  /// Refuses a result unless the ledger has the same money for each invoice and fund, and the same
  /// base for later visits.
  fileprivate func check(against claim: ClaimState, _ stored: ClaimCalculation) throws {
    func figures(_ calculation: ClaimCalculation) -> [String: [Int64]] {
      let all = calculation.bills.map { bill -> (String, [Int64]) in
        let base = [bill.eligibleFen, Int64(bill.careDay.year)]
        let layers = [bill.deductedFen, bill.dueFen, [bill.classBFen, Int64(bill.careDate)]]
        return (bill.invoice, bill.granted.parts + base + (stored.hasLayers ? layers : []).joined())
      }
      return Dictionary(all) { first, _ in first }
    }
    let eligible = stored.bills.filter { claim.facts.invoices.contains($0.invoice) }.map(
      \.eligibleFen)
    guard coveredFen == claim.coveredFen, figures(calculation) == figures(stored),
      max(eligible.sum, coveredFen) == claim.facts.assessment.eligibleFen
        || !claim.facts.corrects.isEmpty
    else { throw change(of: claim) }
    guard calculation.regions(making: claim.grantedFen) == claim.regions else {
      throw LedgerClientFault(BenefitCause.otherRegions, "regions", "\(claim.regions.count)")
    }
  }
}
