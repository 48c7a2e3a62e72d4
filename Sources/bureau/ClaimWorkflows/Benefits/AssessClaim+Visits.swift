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
  /// The patient, and the claims that this one corrects.
  struct Setting {
    var books: PatientBooks
    var patient: Digest?
    var otherTags: [Digest] = []
    var replacements: Replacements = Replacements()
    var root: String?
    /// The earlier results for the invoices, and the publications by which they came about.
    var known: [ClaimBill] = []
    var earlier: ClaimCalculation = ClaimCalculation()
  }

  func calculateVisits(_ facts: ClaimFacts, in session: Session) async throws -> AssessedClaim {
    guard typedFen != nil || !policies.isEmpty else {
      if let withoutPolicy { throw withoutPolicy }
      throw Objection.usage("give the granted amount with --policy or --granted")
    }
    var setting = try await setting(of: facts, in: session)
    let further = setting.known.map(\.invoice).filter { !facts.invoices.contains($0) }
    var papers = try await BilledInvoices(
      facts.invoices + further,
      settledBy: facts.settlements + setting.known.map(\.settlement).filter { !$0.isEmpty },
      for: "claim/\(claim)", opens: stored == nil, in: session)
    try check(facts, against: papers.bills.prefix(facts.invoices.count).map(\.invoice))
    var result = AssessedClaim()
    try await describe(&papers, facts, setting, into: &result, in: session)
    try await divide(&papers, facts, setting, into: &result, in: session)
    for bill in papers.bills {
      guard let stated = papers.statedEligible(of: bill), stated.isSettled,
        stated.fen < bill.stored.eligibleFen
      else { continue }
      result.openFacts.append(
        OpenFact(OpenFact.aboveSettlement, bill.stored.invoice, "\(Fen(rawValue: stated.fen))"))
    }
    result.calculation.bills = papers.bills.map(\.stored)
    if !policies.isEmpty {
      try await applyPolicies(to: &papers, facts, &setting, into: &result, in: session)
    }
    // Nothing stops a correction that only brings money back.
    let paysOut = setting.root == nil || result.calculatedFen > 0
    if paysOut {
      if let fault = result.missingAdmission { throw fault }
      let used = result.calculation.catalogues
      let fact = try await otherCatalogue(of: papers, dividedBy: used, in: session)
      result.openFacts += [fact].compactMap(\.self)
    } else {
      result.openFacts.removeAll(where: \.doubtsRow)
    }
    try await closeFacts(of: &result, setting, in: session)
    let own = Array(papers.counted.prefix(facts.invoices.count))
    if let typedFen { try await type(typedFen, on: own, facts, into: &result, in: session) }
    let fen = result.calculation.bills.map(\.granted.fen).sum
    if stored == nil, !own.isEmpty { try own.check(granted: fen) }
    if result.calculation.hasLayers {
      // CL3. Under 含先行自付, the class B that a grant needs beyond the eligible part is eligible.
      let above = max(0, min(result.assessment.classBFen, fen - result.assessment.eligibleFen))
      result.assessment.classBFen -= above
      result.assessment.eligibleFen += above
    }
    // No counter or flow lets reviewers read a correction's invoices.
    let isMakeUp = facts.business == .makeUp
    result.forReviewers =
      papers.bills.map(\.invoice).filter { $0.hasTyped || isMakeUp }.map(\.asset)
      + setting.replacements.forReviewers
    let others = try await session.ofOtherPayers(
      among: opens ? facts.invoices : [], in: papers, than: setting.patient)
    for invoice in others {
      result.notes.append(LedgerClientFault(BenefitCause.otherPayer, "invoice", invoice))
      result.forReviewers.append(Invoices.asset(invoice))
    }
    result.doubts = setting.replacements.doubts(billed: papers.bills.map(\.stored))
    result.setOffs = setting.replacements.debts.within(fen)
    result.assessment.grantedFen = fen - result.setOffs.fen
    result.regions = result.calculation.regions(making: result.assessment.grantedFen)
    result.notes = papers.notes + result.notes
    return result
  }

  private func setting(of facts: ClaimFacts, in session: Session) async throws -> Setting {
    let ledger = session.ledger
    let anchors =
      [Claims.asset(claim)] + facts.invoices.prefix(1).map(Invoices.asset)
      + (facts.corrects.isEmpty ? [] : [Claims.asset(facts.corrects)])
    let values = try await session.visible(anchors.filter { AssetID(named: "\($0)") != nil }).values
    var replacements = Replacements()
    if stored == nil {
      replacements = try await session.replacements(
        by: facts, named: claim, by: decision.person, isAssessing: true)
    }
    let tags = Set(values.flatMap(\.patientTags) + replacements.otherTags).sorted {
      $0.hex < $1.hex
    }
    var setting = Setting(books: try await PatientBooks(of: tags, on: ledger))
    setting.patient = values.first?.patient
    setting.otherTags = tags.filter { $0 != values.first?.patient }
    (setting.replacements, setting.known) = (replacements, stored?.bills ?? [])
    guard !policies.isEmpty, !facts.corrects.isEmpty else { return setting }
    try await session.keeper()
    try await setting.books.readYears(
      from: session.firstYear(ofFamily: facts.corrects), in: session)
    setting.books.leaveOut(claim)
    let year = setting.books.year
    let root = year.root(of: facts.corrects)
    let lines = year.lines(of: root).map(\.bill)
    guard let first = year.family(of: root).first, first.state.facts.insurance == facts.insurance
    else { throw LedgerClientFault.foreseen("claim.no_basis", "facts.corrects", facts.corrects) }
    setting.root = root
    setting.known =
      setting.known.filter { facts.invoices.contains($0.invoice) }
      + lines.map { line in
        stored?.bills.first { $0.invoice == line.invoice } ?? line
      }.filter { line in stored == nil || !facts.invoices.contains(line.invoice) }
    setting.earlier =
      year.family(of: root).last { !$0.calculation.bills.isEmpty }?.calculation ?? .init()
    if setting.earlier.catalogues.isEmpty, case let name = first.state.facts.assessment.catalogue,
      !name.isEmpty
    {
      setting.earlier.catalogues = [name]
    }
    return setting
  }

  /// M12. A typed total above the invoices would make more eligible than they bill.
  private func check(_ facts: ClaimFacts, against invoices: [InvoiceState]) throws {
    let billed = invoices.map(\.facts.amountFen).sum
    guard !invoices.isEmpty, facts.totalFen > billed else { return }
    throw LedgerClientFault.refused(
      code: "claim.sums_differ", field: "facts.total_fen",
      value: "\(facts.totalFen), the invoices make \(billed)",
      remedy: "the total is above the invoices' sum: return the claim, and correct its 费用总额")
  }

  private func catalogues(_ setting: Setting) -> (names: [String], codes: [String])? {
    switch costs {
    case .catalogues(let names, let codes): (names, codes)
    case .figures: nil
    case .whole:
      setting.earlier.catalogues.isEmpty ? nil : (setting.earlier.catalogues, setting.earlier.codes)
    }
  }

  /// Reads the papers, and checks the patient's entitlement on each day of each stay.
  private func describe(
    _ papers: inout BilledInvoices, _ facts: ClaimFacts, _ setting: Setting,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    if opens {
      let isNeeded = if case .catalogues = costs { stored == nil } else { false }
      try await papers.open(
        by: { [use, claim, decision] invoices in
          if let use { return use }
          return try await session.open(invoices, for: "claim/\(claim)", by: decision.person)
        }, parser, isNeeded: isNeeded)
      if !papers.isOpen, !policies.isEmpty {
        try checkClosed(papers, setting)
        result.notes.append(
          LedgerClientFault(BenefitCause.notOpened, "member", session.identity.member))
      }
    }
    let stated = care == .unstated ? setting.earlier.care : care
    try await papers.describe(
      known: setting.known,
      stated: .init(care: stated, isNew: stored == nil && care != .unstated, day: careDate),
      supplies: stored == nil && !policies.isEmpty)
    let right = Entitlement(
      standings: setting.books.standings, insurance: facts.insurance, region: claim.placeOfRecord)
    try papers.applyAdmissions(stated: admissionDate, recorded: admissions)
    for place in papers.bills.indices {
      var bill = papers.bills[place].stored
      if !papers.isOpen, bill.admissionDate == 0 {
        bill.admissionDate = try await right.admission(
          of: bill, statedIn: answering(setting), session)
      }
      if opens, bill.admissionDate == 0, papers.needsAdmission(papers.bills[place]),
        let change = right.change(inYearBefore: bill)
      {
        let fault = LedgerClientFault(BenefitCause.noAdmission, bill.invoice, change)
        if setting.root == nil { throw fault }
        result.missingAdmission = fault
      }
      let day = right.day(of: bill)
      bill.region = right.home(on: day) ?? claim.placeOfRecord
      (papers.bills[place].stored, papers.bills[place].entitledDay) = (bill, day)
      papers.bills[place].homeRegion = right.home(on: day) ?? choice?.region ?? claim.placeOfRecord
      result.openFacts += right.openFacts(of: bill)
      if let old = setting.replacements.invoices[bill.invoice] {
        papers.bills[place].stored.replaces = old
      }
      guard facts.isDated(from: bill.careDate, to: session.today.number) || facts.date == 0 else {
        throw LedgerClientFault(ClaimContract.otherDate, "facts.date", "\(facts.date)")
      }
    }
    // A correction takes back what the patient was not entitled to.
    let new = papers.bills.map(\.stored).filter { bill in
      setting.root == nil || setting.books.year.line(of: bill.invoice) == nil
    }
    result.notes += try await right.check(new, on: session.ledger)
    var calculation = ClaimCalculation()
    calculation.tags = setting.otherTags.map(\.bytes.data)
    (calculation.care, calculation.grade) = (stated, grade.isEmpty ? setting.earlier.grade : grade)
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
  private func checkClosed(_ papers: BilledInvoices, _ setting: Setting) throws {
    for bill in papers.bills where typedFen == nil && !papers.isOpen(bill) {
      let invoice = bill.invoice.asset.key
      let known = setting.known.first { $0.invoice == invoice }
      let isReviewed = stored != nil && setting.root == nil
      guard known == nil || isReviewed && known?.source == .issue else { continue }
      throw LedgerClientFault(BenefitCause.notOpened, "invoice", invoice)
    }
  }

  /// Gives each bill its eligible amount, and the assessment the parts of the claim's own invoices.
  private func divide(
    _ papers: inout BilledInvoices, _ facts: ClaimFacts, _ setting: Setting,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    let own = 0..<facts.invoices.count
    if let (names, codes) = catalogues(setting) {
      if papers.isOpen {
        let isNamed = !choosesCatalogues && stored == nil && setting.root == nil
        var catalogues = try await Catalogues(
          names, codes: codes, isNamed: isNamed, on: session.ledger)
        catalogues.isChosen = choosesCatalogues
        try await catalogues.divide(&papers, own: own, into: &result)
        guard choosesCatalogues, !result.isListed else { return }
        let day = papers.bills.map(\.stored.careDate).min() ?? 0
        throw LedgerClientFault(ApplicationCause.noCatalogue, "catalogue", day.dayWords)
      }
      (result.calculation.catalogues, result.calculation.codes) = (names, codes)
    }
    let known = Set(setting.known.map(\.invoice))
    let hasFigures = if case .figures = costs { true } else { false }
    let new = own.filter { !known.contains(papers.bills[$0].stored.invoice) }
    let open = hasFigures && (setting.root == nil || new.isEmpty) ? Array(own) : new
    if !open.isEmpty, !result.calculation.catalogues.isEmpty {
      throw LedgerClientFault(BenefitCause.notOpened, "member", session.identity.member)
    }
    let amounts = open.map { max(1, papers.bills[$0].invoice.facts.amountFen) }
    var parts = typedParts(of: open.count == own.count ? facts.totalFen : amounts.sum)
    var eligible = zip(open, amounts).map { papers.statedEligible(of: papers.bills[$0])?.fen ?? $1 }
    var classB = zip(open, zip(amounts, eligible)).map {
      min($1.0 - $1.1, papers.bills[$0].settlement?.classBFen ?? 0)
    }
    // Without figures the papers divide the costs, unless a typed amount goes beyond them.
    if !hasFigures, typedFen ?? 0 <= eligible.sum,
      case let outside = parts.eligibleFen - eligible.sum, outside > 0
    {
      (parts.eligibleFen, parts.classBFen) = (eligible.sum, min(outside, classB.sum))
      parts.uncoveredFen = outside - parts.classBFen
    }
    if parts.eligibleFen > eligible.sum { eligible = amounts }
    eligible = parts.eligibleFen.apportioned(by: eligible) ?? eligible
    classB = parts.classBFen.apportioned(by: classB.sum > 0 ? classB : amounts) ?? classB
    let typed = hasFigures || open.isEmpty ? [] : try await typedLines(setting, in: session)
    for (index, place) in open.enumerated() {
      let kept = try papers.keptDeductions(at: place, of: typed)
      papers.bills[place].stored.eligibleFen = kept?.eligibleFen ?? eligible[index]
      papers.bills[place].stored.classBFen = kept?.classBFen ?? classB[index]
      if !hasFigures, typedFen == nil, kept == nil, let own = papers.bills[place].settlement {
        papers.bills[place].hasOpenClassB = own.classBFen == nil && eligible[index] < amounts[index]
      }
    }
    if open.count < own.count || setting.root != nil && !hasFigures {
      parts.eligibleFen = min(facts.totalFen, own.map { papers.bills[$0].stored.eligibleFen }.sum)
      if !hasFigures {
        let fen = own.map { papers.bills[$0].stored.classBFen }.sum
        parts.classBFen = min(fen, facts.totalFen - parts.eligibleFen)
      }
      parts.uncoveredFen = facts.totalFen - parts.eligibleFen - parts.overLimitFen - parts.classBFen
    }
    result.assessment = parts
  }

  /// The corrected claim's lines, if it has deductions that its papers do not state.
  private func typedLines(_ setting: Setting, in session: Session) async throws -> [PersonYear.Line]
  {
    let lines = setting.books.year.visits.flatMap(\.lines).filter { $0.root == setting.root }
    let cut = lines.filter { $0.bill.eligibleFen < $0.invoice.facts.amountFen }.map(\.bill)
    guard !cut.isEmpty else { return [] }
    guard opens else { return lines }
    let purpose = "claim/\(claim)"
    var old = try await BilledInvoices(
      cut.map(\.invoice), settledBy: [], for: purpose, opens: false, in: session)
    try await old.open(
      by: { [decision] in try await session.open($0, for: purpose, by: decision.person) }, parser,
      isNeeded: false)
    return old.bills.map { old.statedEligible(of: $0)?.fen } == cut.map(\.eligibleFen) ? [] : lines
  }
}

extension BilledInvoices {
  /// Typed deductions go on only to a reissued invoice of the same amount that excludes no more.
  /// - Returns: `nil` if the corrected claim had none.
  fileprivate func keptDeductions(at place: Int, of lines: [PersonYear.Line]) throws -> ClaimBill? {
    guard !lines.isEmpty else { return nil }
    let bill = bills[place]
    guard let old = lines.first(where: { $0.bill.invoice == bill.stored.replaces }),
      old.invoice.facts.amountFen == bill.invoice.facts.amountFen,
      old.bill.eligibleFen <= statedEligible(of: bill)?.fen ?? .max
    else { throw LedgerClientFault(BenefitCause.noDeductions, "invoice", bill.stored.invoice) }
    return old.bill
  }
}

extension ClaimCalculation {
  /// Whether its table needs version 4 of the rules.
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
    return max(1, (days.min() ?? 0) / 10_000) - 1
  }
}
