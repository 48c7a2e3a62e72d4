package import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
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
    /// Only of a checked application from another chain. Otherwise the reviewer types the payee.
    package var payee: (name: String, account: String)?
    /// Whether no SMS showed the patient that payee.
    package var isWithoutPatient: Bool = false
    package var calculation: AssessedClaim?
    /// The reason why there is no calculation.
    package var obstacle: LedgerClientFault?
  }

  /// An amount in the place of the calculated one needs a reason.
  package typealias Grant = (fen: Int64, reason: String?)

  private let intake: ApplicationIntake
  private let name: String

  package init(
    _ intake: ApplicationIntake, claim name: String, by person: String,
    stating stated: StatedFacts = StatedFacts()
  ) {
    var intake = intake
    (intake.person, intake.stated) = (person, stated)
    self.intake = intake
    self.name = name
  }

  private var session: Session { intake.session }
  private var ledger: RemoteLedger { intake.ledger }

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

  /// Fetches the invoices and vouchers that the chain lacks, and calculates without a claim.
  /// - Throws: `application.waiting` while another chain has not answered.
  package func calculate(_ application: Application) async throws -> Papers {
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
      guard invoice.postableFen > 0 else {
        throw LedgerClientFault.foreseen("invoice.posted_in_full", key, "0")
      }
    }
    var facts = try await RecordWait.refusing { try await intake.facts(of: invoices, summary) }
    facts.business = .scattered
    facts.date = session.today.number
    let use = try await open(invoices.map(\.asset))
    return try await papers(facts, in: summary.region, under: use).papers
  }

  /// Makes the claim, enters its payee, accepts and assesses it.
  /// - Parameter grant: The amount that the handler saw.
  package func submit(_ application: Application, granting grant: Grant) async throws {
    var (state, digest) = try await intake.claim(name)
    let isResumed = state != nil
    if !isResumed {
      let papers = try await calculate(application)
      _ = try papers.own(grant)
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
      if !state.facts.hasAssessment { _ = try await inspect(state).papers.own(grant) }
    }
    let own = grant.reason.map { (fen: grant.fen, reason: $0) }
    try await intake.finish(state, named: name, application, own: own)
  }

  /// Opens the papers of the recorded claim, and calculates it again.
  package func inspect() async throws -> Papers {
    try await inspect(ledger.existing(ClaimState.self, Claims.asset(name))).papers
  }

  /// Accepts the recorded claim if that is due, and assesses it by catalogue and policy.
  package func assess(granting grant: Grant, basedOn version: UInt32?) async throws {
    var claim = try await current(version)
    let (papers, work) = try await inspect(claim)
    let own = try papers.own(grant)
    guard var work else { return }
    let assets = [Claims.asset(name)] + claim.facts.invoices.map(InvoiceRelease.asset)
    try await ledger.letReviewersRead(assets, by: session.identity)
    if claim.status == .submitted {
      let decision = Decision(by: intake.person, basedOn: claim.head.version)
      try await session.submit(session.step("accept", with: assets[0], claim.head, decision))
      claim = try await current(nil)
    }
    work.decide(by: intake.person, basedOn: claim.head.version, own: own)
    try await session.submit(work.prepare(in: session).plan)
  }

  /// Confirms the payee that the reviewer read in the papers, and takes the first review.
  package func review(confirming payee: PayeeEntry?, reason: String?, basedOn version: UInt32?)
    async throws
  {
    var claim = try await current(version)
    guard claim.status == .assessed else {
      throw LedgerClientFault.foreseen("record.wrong_status", "status", claim.statusName)
    }
    if let payee {
      let decision = Decision(by: intake.person, basedOn: claim.head.version)
      // It refuses another payee than the claim's, also if that is confirmed already.
      let plan = try await session.namePayee(payee, decision, replaces: false).plan
      if claim.payee.confirmedBy.isEmpty {
        try await checkHolder(payee, of: claim)
        try await session.submit(plan)
      }
      claim = try await current(nil)
    }
    _ = try await session.check(claim, named: name, before: "review", by: intake.person)
    let decision = Decision(reason: reason, by: intake.person, basedOn: claim.head.version)
    try await session.submit(session.step("review", with: Claims.asset(name), claim.head, decision))
  }

  /// Refuses now a holder for whom the batch's review would miss a relation.
  private func checkHolder(_ payee: PayeeEntry, of claim: ClaimState) async throws {
    guard payee.relation == nil, !claim.facts.invoices.isEmpty,
      try await ledger.value(of: Claims.asset(name)).fact?.subjects?.namesOnlyPatient == true,
      try await !inspect(claim).papers.payers.allSatisfy({ $0.isSameName(as: payee.name) })
    else { return }
    throw Objection(
      "claim.no_relation: the holder is not the payer on the invoices of \(name): state the "
        + "relation, or return the claim")
  }

  private func current(_ version: UInt32?) async throws -> ClaimState {
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    guard version ?? claim.head.version == claim.head.version else {
      throw LedgerClientFault.foreseen("record.newer_version", "version", "\(claim.head.version)")
    }
    return claim
  }

  private func inspect(_ claim: ClaimState) async throws -> (papers: Papers, work: AssessClaim?) {
    let own = Claims.asset(name)
    let invoices = try await ledger.invoices(of: claim)
    func isReadable(_ head: RecordHead) -> Bool {
      !head.contents(readableBy: session.identity.member).isEmpty
    }
    let readable = (isReadable(claim.head) ? [own] : [])
    let files = invoices.allSatisfy { isReadable($0.head) } ? invoices.map(\.asset) : []
    var result: (papers: Papers, work: AssessClaim?) = (Papers(facts: claim.facts), nil)
    if files.isEmpty {
      result.papers.obstacle = .foreseen("record.not_reader", "member", session.identity.member)
    }
    guard !(readable + files).isEmpty else { return result }
    let use = try await open(readable + files, sealed: claim.head.contents)
    let content = readable.isEmpty ? [] : try await session.content(of: own, under: use)
    if !files.isEmpty {
      let region = Application.region(in: content) ?? String(name.prefix(6))
      result = try await papers(claim.facts, in: region, under: use)
    }
    guard let application = try await session.arrivedApplication(in: content, of: name),
      application.isOfPayers(result.papers.payerNumbers)
    else {
      return result
    }
    let payee = application.payee
    // After a correction, the papers have another account than the one that is paid.
    let entry = try PayeeEntry(claim: name, name: payee.name, account: payee.account)
    if (try? await session.namePayee(entry, Decision(), replaces: false)) != nil {
      result.papers.payee = (payee.name, payee.account)
      result.papers.isWithoutPatient = !application.isPayeeConfirmed
    }
    return result
  }

  private func papers(_ facts: ClaimFacts, in region: String, under use: AssetID) async throws
    -> (papers: Papers, work: AssessClaim?)
  {
    var papers = Papers(facts: facts)
    for asset in facts.invoices.map(InvoiceRelease.asset) {
      let (file, visit) = try await session.visit(asset, under: use, readBy: intake.release.parser)
      papers.insurance = papers.insurance ?? visit.insurance
      papers.payers.append(file.payer.name)
      papers.payerNumbers.append(file.payer.identifier)
    }
    do {
      var work = try await intake.assessing(name, facts, in: region, under: use)
      // Reviewers see the calculation with the handler's statements.
      if facts.hasAssessment, let value = try await ledger.value(of: Claims.asset(name)).fact,
        ClaimState(stored: value.value)?.awaitsAssessment == false
      {
        work.repeatStatements(of: value.calculation)
      }
      papers.calculation = try await work.calculate(facts, in: session)
      return (papers, work)
    } catch let fault as LedgerClientFault where fault.refusalCode != nil {
      papers.obstacle = fault
      return (papers, nil)
    }
  }

  private func open(_ records: [AssetID], sealed: [RecordContent] = []) async throws -> AssetID {
    try await session.open(papers: records, of: name, sealed: sealed, by: intake.person ?? "")
  }
}

extension ClaimState {
  fileprivate var awaitsAssessment: Bool { [.submitted, .accepted].contains(status) }
}

extension AssessClaim {
  fileprivate mutating func repeatStatements(of calculation: ClaimCalculation) {
    (care, grade) = (calculation.care, calculation.grade)
    // A policy that the handler chose among equals is still one of those in force.
    let chosen = calculation.policies.map(\.name).filter(policies.contains)
    let depths = Set(chosen.map(\.regionDepth))
    policies.removeAll { depths.contains($0.regionDepth) && !chosen.contains($0) }
  }
}

extension Counter.Papers {
  /// The handler's own amount; `nil` for the calculated one.
  /// - Throws: If there is no calculation, or another amount has no reason.
  fileprivate func own(_ grant: Counter.Grant) throws -> (fen: Int64, reason: String)? {
    guard let assessment = calculation?.assessment else {
      throw obstacle ?? LedgerClientFault(ApplicationCause.malformed, "invoices", "0")
    }
    guard let reason = grant.reason else {
      guard grant.fen == assessment.grantedFen else {
        throw LedgerClientFault(
          ApplicationCause.otherAmount, "grantedFen", "\(assessment.grantedFen)")
      }
      return nil
    }
    guard 0...max(0, min(assessment.eligibleFen, facts.askedFen)) ~= grant.fen else {
      throw LedgerClientFault.foreseen("claim.sums_differ", "grantedFen", "\(grant.fen)")
    }
    return (grant.fen, reason)
  }
}

extension Session {
  /// One person's looks at one claim on one day are one reading.
  /// - Parameter sealed: The claim's contents. A reading does not cover those of a later update.
  func open(papers records: [AssetID], of claim: String, sealed: [RecordContent], by person: String)
    async throws -> AssetID
  {
    // The blinding is secret, so no stranger can use the name up beforehand.
    let secret = try await ledger.blindIndex(for: identity).payeeBlinding(ofClaim: claim).hex
    let lines =
      [identity.member, person, secret, "\(today.number)"] + sealed.map(\.attachment.octets.hex)
    let use = Digest(ofLines: lines + records.map { "\($0)" }).hex.prefix(32)
    return try await ledger.open(
      records, because: AuthorisationReason("报销审核 \(claim)", by: person), named: String(use),
      by: identity)
  }

  fileprivate func visit(_ asset: AssetID, under use: AssetID, readBy parser: InvoiceParser)
    async throws -> (Invoice, InvoiceVisit)
  {
    let files = try await ledger.invoiceFiles(
      of: asset, under: use, by: identity, timeMs: clock.nowMs())
    return try await onThread {
      Result { (try files.invoice(readBy: parser), InvoiceVisit(of: files.original)) }
    }.get()
  }

  /// The claims of this chain that name an invoice and have not ended, by its person's lists.
  package func claims(naming invoice: String) async throws -> [String] {
    guard let value = try await ledger.value(of: InvoiceRelease.asset(invoice)).fact else {
      return []
    }
    let tags = (value.subjects?.subjects ?? []).compactMap { Digest($0.tag.octets) }
    let last = today.number / 10_000
    let first = min(
      last, max(last - 29, try ledger.invoiceState(value.value).facts.issueDate / 10_000))
    let listed = try await ledger.records(of: [Claims.name], in: first...last, concerning: tags)
    return listed.filter { value in
      guard let claim = BuiltinContracts.record(value.value, in: Claims.name) as? ClaimState
      else { return false }
      return claim.facts.invoices.contains(invoice)
        && ![.refused, .withdrawn, .annulled, .recovered].contains(claim.status)
    }.map(\.asset.key)
  }
}
