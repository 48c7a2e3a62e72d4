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

// A claim with invoices: its visits, their eligible amounts, and the patient's entitlement.

extension AssessClaim {
  /// The ledger's records of the patient, and of the claims that this one corrects.
  struct History {
    var books: PatientBooks
    var patient: Digest?
    /// The patient's tags under other index keys.
    var otherTags: [Digest] = []
    var replacements: Replacements = Replacements()
    /// The claim that is corrected under a policy; `nil` for a first calculation.
    var root: String?
    /// The earlier results for the invoices.
    var knownBills: [ClaimBill] = []
    /// The newest calculation of the corrected claim and its corrections.
    var earlier: ClaimCalculation = ClaimCalculation()

    var isCorrection: Bool { root != nil }
  }

  /// Calculates a claim from its invoices, in the steps that `AssessClaim` lists.
  func calculateVisits(_ facts: ClaimFacts, in session: Session) async throws -> AssessedClaim {
    guard typedFen != nil || !policies.isEmpty else {
      if let withoutPolicy { throw withoutPolicy }
      throw Objection.usage("give the granted amount with --policy or --granted")
    }
    var history = try await history(of: facts, in: session)
    // A correction calculates all invoices of the corrected claim again. Its own come first.
    let further = history.knownBills.map(\.invoice).filter { !facts.invoices.contains($0) }
    var papers = try await BilledInvoices(
      facts.invoices + further,
      settledBy: facts.settlements + history.knownBills.map(\.settlement).filter { !$0.isEmpty },
      for: "claim/\(claim)", opens: !isRepeated, in: session)
    try check(facts, against: papers.bills.prefix(facts.invoices.count).map(\.invoice))
    var result = AssessedClaim()
    try await describeVisits(&papers, facts, history, into: &result, in: session)
    try await findEligibleAmounts(&papers, facts, history, into: &result, in: session)
    for bill in papers.bills {
      guard let stated = papers.statedEligible(of: bill), stated.isSettled,
        stated.fen < bill.stored.eligibleFen
      else { continue }
      result.openFacts.append(
        OpenFact(OpenFact.aboveSettlement, bill.stored.invoice, "\(Fen(rawValue: stated.fen))"))
    }
    result.calculation.bills = papers.bills.map(\.stored)
    if !policies.isEmpty {
      try await applyPolicies(to: &papers, facts, &history, into: &result, in: session)
    }
    // Nothing stops a correction that only brings money back.
    let isMakeUp = facts.business == .makeUp
    let isTypedMakeUp = isMakeUp && typedFen ?? 0 > 0
    let paysOut = !history.isCorrection || result.calculatedFen > 0 || isTypedMakeUp
    if paysOut {
      if let fault = result.missingAdmission { throw fault }
      let used = result.calculation.catalogues
      let fact = try await otherCatalogue(of: papers, dividedBy: used, in: session)
      result.openFacts += [fact].compactMap(\.self)
    } else {
      result.openFacts.removeAll(where: \.doubtsRow)
    }
    try await closeFacts(of: &result, history, in: session)
    let ownRooms = Array(papers.counted.prefix(facts.invoices.count))
    if let typedFen {
      try await distribute(typed: typedFen, on: ownRooms, facts, into: &result, in: session)
    }
    let coveredFen = result.calculation.bills.map(\.granted.fen).sum
    if !isRepeated, !ownRooms.isEmpty { try ownRooms.check(granted: coveredFen) }
    if result.calculation.hasLayers {
      // Under 含先行自付, the class B that a grant needs beyond the eligible part is eligible (CL3).
      let beyondEligibleFen = coveredFen - result.assessment.eligibleFen
      let movedFen = max(0, min(result.assessment.classBFen, beyondEligibleFen))
      result.assessment.classBFen -= movedFen
      result.assessment.eligibleFen += movedFen
    }
    // Reviewers must be able to open each paper invoice (`hasTyped`), and each invoice of a
    // correction: no counter or flow has let them read those.
    result.forReviewers =
      papers.bills.map(\.invoice).filter { $0.hasTyped || isMakeUp }.map(\.asset)
      + history.replacements.forReviewers
    let ofOtherPayers = try await session.ofOtherPayers(
      among: opens ? facts.invoices : [], in: papers, than: history.patient)
    for invoice in ofOtherPayers {
      result.notes.append(LedgerClientFault(BenefitCause.otherPayer, "invoice", invoice))
      result.forReviewers.append(Invoices.asset(invoice))
    }
    result.doubts = history.replacements.doubts(billed: papers.bills.map(\.stored))
    result.setOffs = history.replacements.debts.within(coveredFen)
    result.assessment.grantedFen = coveredFen - result.setOffs.fen
    result.regions = result.calculation.regions(making: result.assessment.grantedFen)
    result.notes = papers.notes + result.notes
    return result
  }

  /// Reads the patient's entries. For a correction under a policy it also reads the patient's
  /// years, and the results of the corrected claim.
  private func history(of facts: ClaimFacts, in session: Session) async throws -> History {
    let ledger = session.ledger
    let anchors =
      [Claims.asset(claim)] + facts.invoices.prefix(1).map(Invoices.asset)
      + (facts.corrects.isEmpty ? [] : [Claims.asset(facts.corrects)])
    let values = try await session.visible(anchors.filter { AssetID(named: "\($0)") != nil }).values
    var replacements = Replacements()
    if !isRepeated {
      replacements = try await session.replacements(
        by: facts, named: claim, by: decision.person, isAssessing: true)
    }
    let tags = Set(values.flatMap(\.patientTags) + replacements.otherTags).sorted {
      $0.hex < $1.hex
    }
    var history = History(books: try await PatientBooks(of: tags, on: ledger))
    history.patient = values.first?.patient
    history.otherTags = tags.filter { $0 != values.first?.patient }
    history.replacements = replacements
    history.knownBills = stored?.bills ?? []
    guard !policies.isEmpty, !facts.corrects.isEmpty else { return history }
    try await session.requireKeeper()
    try await history.books.readYears(
      from: session.firstYear(ofFamily: facts.corrects), in: session)
    history.books.leaveOut(claim)
    let year = history.books.year
    let root = year.root(of: facts.corrects)
    let lines = year.lines(of: root).map(\.bill)
    guard let first = year.family(of: root).first, first.state.facts.insurance == facts.insurance
    else { throw LedgerClientFault.foreseen("claim.no_basis", "facts.corrects", facts.corrects) }
    history.root = root
    let ownBills = history.knownBills.filter { facts.invoices.contains($0.invoice) }
    let familyBills = lines.map { line in stored?.bills.first { $0.invoice == line.invoice } ?? line
    }
    history.knownBills =
      ownBills + familyBills.filter { !isRepeated || !facts.invoices.contains($0.invoice) }
    history.earlier =
      year.family(of: root).last { !$0.calculation.bills.isEmpty }?.calculation ?? .init()
    if history.earlier.catalogues.isEmpty, case let name = first.state.facts.assessment.catalogue,
      !name.isEmpty
    {
      history.earlier.catalogues = [name]
    }
    return history
  }

  /// Refuses a total above the invoices' sum: it would make more eligible than they bill (M12).
  private func check(_ facts: ClaimFacts, against invoices: [InvoiceState]) throws {
    let billed = invoices.map(\.facts.amountFen).sum
    guard !invoices.isEmpty, facts.totalFen > billed else { return }
    throw LedgerClientFault.refused(
      code: "claim.sums_differ", field: "facts.total_fen",
      value: "\(facts.totalFen), the invoices make \(billed)",
      remedy: "the total is above the invoices' sum: return the claim, and correct its 费用总额")
  }

  /// The catalogues that divide the costs: the assessment's, or else those of the corrected claim.
  private func catalogues(_ history: History) -> (names: [String], codes: [String])? {
    switch costs {
    case .catalogues(let names, let codes): (names, codes)
    case .figures: nil
    case .whole:
      history.earlier.catalogues.isEmpty ? nil : (history.earlier.catalogues, history.earlier.codes)
    }
  }

  /// Reads the papers, and checks the patient's entitlement on each day of each stay.
  private func describeVisits(
    _ papers: inout BilledInvoices, _ facts: ClaimFacts, _ history: History,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    if opens {
      let isNeeded = if case .catalogues = costs { !isRepeated } else { false }
      try await papers.open(
        by: { [use, claim, decision] invoices in
          if let use { return use }
          return try await session.open(invoices, for: "claim/\(claim)", by: decision.person)
        }, parser, isNeeded: isNeeded)
      if !papers.isOpen, !policies.isEmpty {
        try checkClosed(papers, history)
        result.notes.append(
          LedgerClientFault(BenefitCause.notOpened, "member", session.identity.member))
      }
    }
    let statedCare = care == .unstated ? history.earlier.care : care
    try await papers.describe(
      known: history.knownBills,
      stated: .init(care: statedCare, isNew: !isRepeated && care != .unstated, day: careDate),
      supplies: !isRepeated && !policies.isEmpty)
    let entitlement = Entitlement(
      standings: history.books.standings, insurance: facts.insurance, region: claim.placeOfRecord)
    try papers.applyAdmissions(stated: admissionDate, recorded: admissions)
    for index in papers.bills.indices {
      var bill = papers.bills[index].stored
      if !papers.isOpen, bill.admissionDate == 0 {
        bill.admissionDate = try await entitlement.admission(
          of: bill, statedIn: answering(history), session)
      }
      if opens, bill.admissionDate == 0, papers.needsAdmission(papers.bills[index]),
        let change = entitlement.change(inYearBefore: bill)
      {
        let fault = LedgerClientFault(BenefitCause.noAdmission, bill.invoice, change)
        if !history.isCorrection { throw fault }
        result.missingAdmission = fault
      }
      let day = entitlement.day(of: bill)
      bill.region = entitlement.home(on: day) ?? claim.placeOfRecord
      papers.bills[index].stored = bill
      papers.bills[index].entitledDay = day
      papers.bills[index].homeRegion =
        entitlement.home(on: day) ?? choice?.region ?? claim.placeOfRecord
      result.openFacts += entitlement.openFacts(of: bill)
      if let old = history.replacements.invoices[bill.invoice] {
        papers.bills[index].stored.replaces = old
      }
      guard facts.isDated(from: bill.careDate, to: session.today.number) || facts.date == 0 else {
        throw LedgerClientFault(ClaimContract.otherDate, "facts.date", "\(facts.date)")
      }
    }
    // A correction takes back what the patient was not entitled to.
    let newBills = papers.bills.map(\.stored).filter { bill in
      !history.isCorrection || history.books.year.line(of: bill.invoice) == nil
    }
    result.notes += try await entitlement.check(newBills, on: session.ledger)
    var calculation = ClaimCalculation()
    calculation.tags = history.otherTags.map(\.bytes.data)
    calculation.care = statedCare
    calculation.grade = grade.isEmpty ? history.earlier.grade : grade
    let paying = Standings.basicInsurance(of: facts.insurance)
    calculation.insurance =
      papers.insurances.first { Standings.basicInsurance(of: $0) != paying }
      ?? (papers.isOpen ? nil : stored?.insurance) ?? ""
    result.calculation = calculation
    guard !calculation.insurance.isEmpty else { return }
    if result.notes.contains(where: { $0.refusalCode == BenefitCause.twoEnrolments.name }) {
      result.openFacts.append(OpenFact(OpenFact.otherEnrolment, "insurance", calculation.insurance))
    } else {
      result.notes.append(
        LedgerClientFault(BenefitCause.otherInsurance, "insurance", calculation.insurance))
    }
  }

  /// Refuses a closed invoice that no calculation has read, or whose day of issue stood for its
  /// day of care. A typed amount rests on neither.
  private func checkClosed(_ papers: BilledInvoices, _ history: History) throws {
    for bill in papers.bills where typedFen == nil && !papers.isOpen(bill) {
      let invoice = bill.invoice.asset.key
      let known = history.knownBills.first { $0.invoice == invoice }
      let isReviewed = isRepeated && !history.isCorrection
      guard known == nil || (isReviewed && known?.source == .issue) else { continue }
      throw LedgerClientFault(BenefitCause.notOpened, "invoice", invoice)
    }
  }

  /// Gives each bill its eligible amount, and the assessment the parts of the claim's own invoices.
  /// Catalogues divide open files line by line. Otherwise the figures or the papers decide.
  private func findEligibleAmounts(
    _ papers: inout BilledInvoices, _ facts: ClaimFacts, _ history: History,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    let own = 0..<facts.invoices.count
    if let (names, codes) = catalogues(history) {
      if papers.isOpen {
        let isNamed = !choosesCatalogues && !isRepeated && !history.isCorrection
        var catalogues = try await Catalogues(
          names, codes: codes, isNamed: isNamed, on: session.ledger)
        catalogues.isAutomatic = choosesCatalogues
        try await catalogues.divide(&papers, own: own, into: &result)
        guard choosesCatalogues, !result.isListed else { return }
        let day = papers.bills.map(\.stored.careDate).min() ?? 0
        throw LedgerClientFault(ApplicationCause.noCatalogue, "catalogue", day.dayWords)
      }
      result.calculation.catalogues = names
      result.calculation.codes = codes
    }
    try await apportionCosts(&papers, facts, history, into: &result, in: session)
  }

  /// Finds the eligible amounts without reading the invoices' lines.
  ///
  /// The handler's figures, or else the exclusions that the papers state, give the parts of the
  /// total. Those are divided among the bills in proportion. A bill that has an earlier result
  /// keeps it, unless figures replace it.
  private func apportionCosts(
    _ papers: inout BilledInvoices, _ facts: ClaimFacts, _ history: History,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    let own = 0..<facts.invoices.count
    let known = Set(history.knownBills.map(\.invoice))
    let hasFigures = if case .figures = costs { true } else { false }
    let new = own.filter { !known.contains(papers.bills[$0].stored.invoice) }
    let undivided = hasFigures && (!history.isCorrection || new.isEmpty) ? Array(own) : new
    if !undivided.isEmpty, !result.calculation.catalogues.isEmpty {
      throw LedgerClientFault(BenefitCause.notOpened, "member", session.identity.member)
    }
    // `amounts`, `eligible` and `classB` have one element for each undivided bill.
    let amounts = undivided.map { max(1, papers.bills[$0].invoice.facts.amountFen) }
    var parts = typedParts(of: undivided.count == own.count ? facts.totalFen : amounts.sum)
    var eligible = zip(undivided, amounts).map { index, amountFen in
      papers.statedEligible(of: papers.bills[index])?.fen ?? amountFen
    }
    let excluded = zip(amounts, eligible).map { amountFen, eligibleFen in amountFen - eligibleFen }
    var classB = zip(undivided, excluded).map { index, excludedFen in
      min(excludedFen, papers.bills[index].settlement?.classBFen ?? 0)
    }
    // Without figures the papers divide the costs, unless a typed amount goes beyond them.
    if !hasFigures, typedFen ?? 0 <= eligible.sum,
      case let excludedFen = parts.eligibleFen - eligible.sum, excludedFen > 0
    {
      parts.eligibleFen = eligible.sum
      parts.classBFen = min(excludedFen, classB.sum)
      parts.uncoveredFen = excludedFen - parts.classBFen
    }
    if parts.eligibleFen > eligible.sum { eligible = amounts }
    eligible = parts.eligibleFen.apportioned(by: eligible) ?? eligible
    classB = parts.classBFen.apportioned(by: classB.sum > 0 ? classB : amounts) ?? classB
    let typed =
      hasFigures || undivided.isEmpty
      ? [] : try await linesWithHandlersDeductions(history, in: session)
    for (position, index) in undivided.enumerated() {
      let kept = try papers.keptDeductions(at: index, of: typed)
      papers.bills[index].stored.eligibleFen = kept?.eligibleFen ?? eligible[position]
      papers.bills[index].stored.classBFen = kept?.classBFen ?? classB[position]
      if !hasFigures, typedFen == nil, kept == nil, let settlement = papers.bills[index].settlement
      {
        papers.bills[index].hasOpenClassB =
          settlement.classBFen == nil && eligible[position] < amounts[position]
      }
    }
    // Where earlier results count, the parts of the total are added up from the bills.
    if undivided.count < own.count || (history.isCorrection && !hasFigures) {
      parts.eligibleFen = min(facts.totalFen, own.map { papers.bills[$0].stored.eligibleFen }.sum)
      if !hasFigures {
        let classBFen = own.map { papers.bills[$0].stored.classBFen }.sum
        parts.classBFen = min(classBFen, facts.totalFen - parts.eligibleFen)
      }
      parts.uncoveredFen = facts.totalFen - parts.eligibleFen - parts.overLimitFen - parts.classBFen
    }
    result.assessment = parts
  }

  /// The corrected claim's lines, if it has deductions that its papers do not state.
  private func linesWithHandlersDeductions(_ history: History, in session: Session) async throws
    -> [PersonYear.Line]
  {
    let lines = history.books.year.visits.flatMap(\.lines).filter { $0.root == history.root }
    let deducted = lines.filter { $0.bill.eligibleFen < $0.invoice.facts.amountFen }.map(\.bill)
    guard !deducted.isEmpty else { return [] }
    guard opens else { return lines }
    let purpose = "claim/\(claim)"
    var old = try await BilledInvoices(
      deducted.map(\.invoice), settledBy: [], for: purpose, opens: false, in: session)
    try await old.open(
      by: { [decision] in try await session.open($0, for: purpose, by: decision.person) }, parser,
      isNeeded: false)
    let stated = old.bills.map { old.statedEligible(of: $0)?.fen }
    return stated == deducted.map(\.eligibleFen) ? [] : lines
  }
}

extension BilledInvoices {
  /// Typed deductions go on only to a reissued invoice of the same amount that excludes no more.
  /// - Returns: `nil` if the corrected claim had none.
  fileprivate func keptDeductions(at index: Int, of lines: [PersonYear.Line]) throws -> ClaimBill? {
    guard !lines.isEmpty else { return nil }
    let bill = bills[index]
    guard let old = lines.first(where: { $0.bill.invoice == bill.stored.replaces }),
      old.invoice.facts.amountFen == bill.invoice.facts.amountFen,
      old.bill.eligibleFen <= statedEligible(of: bill)?.fen ?? .max
    else { throw LedgerClientFault(BenefitCause.noDeductions, "invoice", bill.stored.invoice) }
    return old.bill
  }
}

extension ClaimCalculation {
  /// Whether its bills keep their dues by layer, as under a table that needs version 4 of the
  /// rules.
  var hasLayers: Bool { bills.contains { !$0.dueFen.isEmpty } }
}

extension Session {
  /// No day of care of a claim or its corrections lies before this year.
  func firstYear(ofFamily name: String) async throws -> UInt32 {
    var value = try await ledger.value(of: Claims.asset(name)).fact
    if let root = ClaimState(stored: value?.value)?.facts.corrects, !root.isEmpty {
      value = try await ledger.value(of: Claims.asset(root)).fact
    }
    guard let value, let claim = ClaimState(own: value.value) else {
      throw LedgerClientFault.foreseen("record.not_found", Claims.name, name)
    }
    let days =
      try await ledger.invoices(of: claim).map(\.facts.issueDate) + [claim.facts.date]
      + value.calculation.bills.map(\.careDate)
    let earliest = LedgerDay(days.min() ?? 0)
    return max(1, earliest.year) - 1
  }
}
