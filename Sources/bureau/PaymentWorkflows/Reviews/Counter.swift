package import BuiltinContracts
package import ChainWorkflows
package import ClaimWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A handler's and a reviewer's work on one claim with invoices, with the applicant's papers at
/// hand (窗口受理). Repeating an operation that was stopped resumes it.
package struct Counter: Sendable {
  /// The papers of a claim, and its calculation by today's catalogue and policy.
  package struct Papers: Sendable {
    package var facts: ClaimFacts
    /// The payers as the invoices' own files name them.
    package var payers: [String] = []
    var payerNumbers: [String?] = []
    /// The basic insurance that the invoices state, if any does.
    package var insurance: String?
    /// The payee of a checked application from another chain. Otherwise the reviewer types it.
    package var payee: (name: String, account: String)?
    package var calculation: AssessedClaim?
    /// The reason why there is no calculation, or why the calculated claim is stopped.
    package var obstacle: LedgerClientFault?
    /// The applicant, if the claim can be corrected.
    package var applicant: (name: String, identityNumber: String, region: String)?
    /// The holder's relation to the patient, as it was stated last.
    package var relation: PayeeRelation?
    /// Whether the ledger says that the handler typed the amount.
    package var isTyped: Bool = false
    /// The request that calculates and assesses the claim; `nil` if the invoices cannot be opened.
    var assessor: AssessClaim?
  }

  /// The amount that a handler grants. One that differs from the calculation needs a reason.
  package typealias Grant = (fen: Int64, reason: String?)

  let intake: ApplicationIntake
  let name: String

  package init(
    _ intake: ApplicationIntake, claim name: String, by person: String,
    stating stated: StatedFacts = StatedFacts()
  ) {
    var intake = intake
    intake.person = person
    intake.stated = stated
    self.intake = intake
    self.name = name
  }

  var session: Session { intake.session }
  var ledger: RemoteLedger { intake.ledger }

  /// Has the provider check an applicant, which lets other chains release the invoices.
  package func check(_ order: ApplicationOrder, at provider: IdentityProvider) async throws
    -> ApplicationCheck?
  {
    guard let evidence = order.evidence else { return nil }
    var application = order.application
    application.check = try await session.checkApplicant(
      evidence, of: application.digest, at: provider)
    try await ledger.verifyCheck(of: application.summary, sentAtMs: session.clock.nowMs())
    return application.check
  }

  /// The name and the insurance on those of the invoices that are here, and are this person's.
  package func payer(of names: [String], identityNumber: String) async throws -> (
    name: String?, insurance: String?
  ) {
    let indexes = try await ledger.blindIndexes(for: session.identity)
    let payersInvoices = try await session.visible(names.map(Invoices.asset)).values.filter {
      $0.subjects?.names(identityNumber, under: indexes) == true
        && Records.head(of: $0.value)?.contents(readableBy: session.identity.member).isEmpty
          == false
    }.map(\.asset)
    guard let first = payersInvoices.first else { return (nil, nil) }
    let (file, visit) = try await session.visit(
      first, under: open(payersInvoices), readBy: intake.release.parser)
    let isFullName = file.payer.type == .person && !file.payer.name.contains(where: \.isMask)
    return (isFullName ? file.payer.name : nil, visit.insurance)
  }

  /// Fetches the invoices and vouchers that the chain lacks, and calculates without a claim.
  /// - Throws: `application.waiting` while another chain has not answered.
  package func calculate(_ application: Application) async throws -> Papers {
    try await calculate(application, keeping: nil)
  }

  /// - Parameter earlier: The facts of the claim that is corrected.
  func calculate(_ application: Application, keeping earlier: ClaimFacts?) async throws -> Papers {
    let summary = application.summary
    if summary.check != nil {
      try await ledger.verifyCheck(of: summary, sentAtMs: session.clock.nowMs())
    }
    let invoices = try await RecordWait.refusing {
      try await intake.release.obtain(summary.invoices, for: summary, nil)
    }
    for invoice in invoices {
      let key = invoice.asset.key
      if let other = try await session.claims(naming: key).first(where: { $0 != name }) {
        throw LedgerClientFault.foreseen("claim.in_claim", key, other)
      }
      guard InvoiceRoom(invoice).fen(for: [name]) > 0 else {
        throw LedgerClientFault.foreseen("invoice.posted_in_full", key, "0")
      }
    }
    var facts = try await RecordWait.refusing { try await intake.facts(of: invoices, summary) }
    facts.business = earlier?.business ?? .scattered
    facts.date = earlier?.date ?? session.today.number
    if let earlier {
      facts.agency = earlier.agency
      facts.application = earlier.application
      facts.basis = earlier.basis
      facts.corrects = earlier.corrects
      facts.period = earlier.period
    }
    let use = try await open(invoices.map(\.asset))
    return try await papers(facts, in: summary.region, under: use)
  }

  /// Makes the claim, enters its payee, accepts and assesses it.
  /// - Parameter grant: The amount that the handler saw.
  package func submit(_ application: Application, granting grant: Grant) async throws {
    var (state, digest) = try await intake.claim(name)
    let isResumed = state != nil
    if !isResumed {
      guard intake.stated.relation != .proxy || application.isPayeeConfirmed else {
        throw Self.noProxy
      }
      let papers = try await calculate(application)
      _ = try await typedAmount(grant, by: papers)
      try await intake.submit(application, application.jsonWithoutPayee(), as: name, papers.facts)
      (state, digest) = try await intake.claim(name)
    }
    guard let state, digest == application.digest.bytes else {
      throw LedgerClientFault(ApplicationCause.numberTaken, "number", application.number)
    }
    if isResumed {
      guard !state.facts.hasAssessment || state.grantedFen == grant.fen else {
        throw LedgerClientFault(ApplicationCause.otherAmount, "grantedFen", "\(state.grantedFen)")
      }
      guard ![.refused, .withdrawn].contains(state.status) else {
        throw LedgerClientFault.foreseen("record.wrong_status", "status", state.statusName)
      }
      if !state.facts.hasAssessment { _ = try await typedAmount(grant, by: inspect(state)) }
    }
    let typed = grant.reason.map { (fen: grant.fen, reason: $0) }
    try await intake.finish(state, named: name, application, own: typed)
  }

  /// Opens the papers of the recorded claim, and calculates it again.
  package func inspect() async throws -> Papers {
    try await inspect(ledger.existing(ClaimState.self, Claims.asset(name)))
  }

  /// Accepts the recorded claim if that is due, and assesses it by catalogue and policy.
  package func assess(granting grant: Grant, basedOn version: UInt32?) async throws {
    var claim = try await current(version)
    let papers = try await inspect(claim)
    let typed = try await typedAmount(grant, by: papers)
    guard var assessor = papers.assessor else { return }
    let assets = [Claims.asset(name)] + claim.facts.invoices.map(Invoices.asset)
    try await ledger.letReviewersRead(assets, by: session.identity)
    if claim.status == .submitted {
      let decision = Decision(by: intake.person, basedOn: claim.head.version)
      try await session.submit(session.step("accept", with: assets[0], claim.head, decision))
      claim = try await current(nil)
    }
    assessor.decide(by: intake.person, basedOn: claim.head.version, own: typed)
    try await session.submit(assessor.prepare(in: session).plan)
  }

  /// Confirms the payee that the reviewer read in the papers, and takes the first review.
  @discardableResult
  package func review(confirming payee: PayeeEntry?, reason: String?, basedOn version: UInt32?)
    async throws -> [StepWarning]
  {
    var claim = try await current(version)
    guard claim.status == .assessed else {
      throw LedgerClientFault.foreseen("record.wrong_status", "status", claim.statusName)
    }
    var decision = Decision(reason: reason, by: intake.person, basedOn: version)
    try session.requireVersion(for: ClaimStep.review.rawValue, with: Claims.asset(name), decision)
    if let payee {
      let typing = Decision(by: intake.person, basedOn: claim.head.version)
      // It refuses another payee than the claim's, also if that is confirmed already.
      let plan = try await session.namePayee(
        payee, typing, replaces: false, parser: intake.release.parser
      ).plan
      if claim.payee.confirmedBy.isEmpty { try await session.submit(plan) }
      // The reviewer's own typing may give the claim a new version, and nothing else may.
      let seen = claim
      claim = try await current(nil)
      guard claim.facts == seen.facts,
        !seen.hasPayee || claim.payee.commitment == seen.payee.commitment
      else {
        throw LedgerClientFault.foreseen("record.newer_version", "version", "\(claim.head.version)")
      }
      if version != nil { decision.basedOn = claim.head.version }
    }
    let plan = try await ClaimGate.plan(.review, with: claim, named: name, decision, in: session)
    try await session.submit(plan)
    return plan.warnings
  }

  static var noProxy: LedgerClientFault {
    .refused(
      code: "claim.no_proxy", field: "relation", value: PayeeRelation.proxy.rawValue,
      remedy: "the patient must name a proxy's account with a code by SMS, for these very invoices")
  }

  /// The handler's own amount; `nil` for the calculated one.
  ///
  /// An amount with a reason may reach the least of the invoices' room, the requested amount and
  /// the eligible costs. An amount without a reason must equal the calculated grant.
  /// - Throws: If another amount than the calculated one has no reason, or is too high.
  func typedAmount(_ grant: Grant, by papers: Papers) async throws -> (fen: Int64, reason: String)?
  {
    var result = papers.calculation
    let tooHigh = LedgerClientFault.foreseen("claim.sums_differ", "grantedFen", "\(grant.fen)")
    if grant.reason != nil, papers.assessor != nil {
      let invoices = try await ledger.invoices(of: .with { $0.facts = papers.facts })
      let roomFen = invoices.map { InvoiceRoom($0).fen(for: [name]) }.sum
      guard 0...max(0, min(roomFen, papers.facts.askedFen)) ~= grant.fen else { throw tooHigh }
    }
    if result == nil, var assessor = papers.assessor, let reason = grant.reason {
      assessor.decide(by: intake.person, basedOn: 0, own: (grant.fen, reason))
      result = try await assessor.withFallbacks {
        try await $0.calculate(papers.facts, in: session)
      }
    }
    try result?.doubts.check(distinct: intake.stated.distinct, typed: grant.reason)
    guard let assessment = result?.assessment else {
      throw papers.obstacle ?? LedgerClientFault(ApplicationCause.malformed, "invoices", "0")
    }
    guard let reason = grant.reason else {
      if let fact = result?.openFacts.first { throw fact.fault }
      guard grant.fen == assessment.grantedFen else {
        throw LedgerClientFault(
          ApplicationCause.otherAmount, "grantedFen", "\(assessment.grantedFen)")
      }
      return nil
    }
    guard 0...max(0, assessment.eligibleFen) ~= grant.fen else {
      throw tooHigh
    }
    return (grant.fen, reason)
  }

  /// The recorded claim. It must still have the version, if one is given.
  private func current(_ version: UInt32?) async throws -> ClaimState {
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    guard version ?? claim.head.version == claim.head.version else {
      throw LedgerClientFault.foreseen("record.newer_version", "version", "\(claim.head.version)")
    }
    return claim
  }

  private func inspect(_ claim: ClaimState) async throws -> Papers {
    let asset = Claims.asset(name)
    let invoices = try await ledger.invoices(of: claim)
    func isReadable(_ head: RecordHead) -> Bool {
      !head.contents(readableBy: session.identity.member).isEmpty
    }
    let readable = (isReadable(claim.head) ? [asset] : [])
    let files = invoices.allSatisfy { isReadable($0.head) } ? invoices.map(\.asset) : []
    var papers = Papers(facts: claim.facts)
    if files.isEmpty {
      papers.obstacle = .foreseen("record.not_reader", "member", session.identity.member)
    }
    guard !(readable + files).isEmpty else { return papers }
    let use = try await open(readable + files, sealed: claim.head.contents)
    let content = readable.isEmpty ? [] : try await session.content(of: asset, under: use)
    let region = Application.region(in: content) ?? String(name.prefix(6))
    if !files.isEmpty { papers = try await self.papers(claim.facts, in: region, under: use) }
    if papers.calculation != nil, papers.obstacle != nil, !claim.awaitsAssessment {
      try await showReasons(of: claim, in: &papers)
    }
    if claim.hasPayee { papers.relation = try await ledger.lastRelation(ofPayeeOf: name) }
    let applicant = Application.applicant(in: content)
    if claim.status == .submitted, let name = applicant?.name ?? papers.payers.first,
      let number = applicant?.identityNumber ?? papers.payerNumbers.first ?? nil
    {
      papers.applicant = (name, number, region)
    }
    guard let application = try await session.arrivedApplication(in: content, of: name),
      application.isOfPayers(papers.payerNumbers)
    else { return papers }
    let payee = application.payee
    // After a correction, the papers have another account than the one that is paid.
    let indexes = try await ledger.blindIndexes(for: session.identity)
    let entry = try payee.entry(for: name)
    if !claim.hasPayee
      || claim.details(name, entry.name, entry.account, indexes, ledger.suite) != nil
    {
      papers.payee = (payee.name, payee.account)
    }
    return papers
  }

  /// Replaces the doubt about an assessed claim by the verdict that its review gets.
  private func showReasons(of claim: ClaimState, in papers: inout Papers) async throws {
    papers.obstacle = nil
    guard [.assessed, .reviewed].contains(claim.status) else { return }
    do {
      let (reasons, _) = try await session.checkTreatments(
        of: claim, named: name, by: intake.person)
      papers.calculation?.notes += reasons
      guard let facts = papers.calculation?.openFacts, !facts.isEmpty else { return }
      let stated = try await StatedReasons(in: [name], session)
      papers.calculation?.notes += facts.flatMap { fact in
        stated.reason(for: fact).map([fact].notes) ?? [fact.fault]
      }
    } catch let fault as LedgerClientFault where fault.refusalCode != nil {
      papers.obstacle = fault
    }
  }

  private func papers(_ facts: ClaimFacts, in region: String, under use: AssetID) async throws
    -> Papers
  {
    var papers = Papers(facts: facts)
    for asset in facts.invoices.map(Invoices.asset) {
      let (file, visit) = try await session.visit(asset, under: use, readBy: intake.release.parser)
      papers.insurance = papers.insurance ?? visit.insurance
      papers.payers.append(file.payer.name)
      papers.payerNumbers.append(file.payer.identifier)
    }
    do {
      var assessor = try await intake.assessing(name, facts, in: region, under: use)
      // Reviewers see the calculation with the handler's statements.
      if facts.hasAssessment, let value = try await ledger.value(of: Claims.asset(name)).fact,
        ClaimState(stored: value.value)?.awaitsAssessment == false
      {
        assessor.repeatStatements(of: value.calculation)
        papers.isTyped = value.calculation.typed
      }
      papers.assessor = assessor
      papers.calculation = try await assessor.calculate(facts, in: session)
      papers.obstacle =
        papers.calculation?.openFacts.first?.fault ?? papers.calculation?.doubts.first?.fault
    } catch let fault as LedgerClientFault where fault.refusalCode != nil {
      papers.obstacle = fault
    }
    return papers
  }

  func open(_ records: [AssetID], sealed: [RecordContent] = []) async throws -> AssetID {
    try await session.open(papers: records, of: name, sealed: sealed, by: intake.person ?? "")
  }
}

extension ClaimState {
  fileprivate var awaitsAssessment: Bool { [.submitted, .accepted].contains(status) }
}

extension AssessClaim {
  /// Takes over what the handler stated for a recorded calculation, so that it can be repeated.
  fileprivate mutating func repeatStatements(of calculation: ClaimCalculation) {
    care = calculation.care
    grade = calculation.grade
    careDate = calculation.bills.first { $0.source == .handler }?.careDate ?? 0
    for bill in calculation.bills { admissions[bill.invoice] = bill.admissionDate }
    // A policy that the handler chose among equals is still one of those in force.
    let chosen = calculation.policies.map(\.name).filter(policies.contains)
    let depths = Set(chosen.map(\.regionDepth))
    policies.removeAll { depths.contains($0.regionDepth) && !chosen.contains($0) }
  }
}
