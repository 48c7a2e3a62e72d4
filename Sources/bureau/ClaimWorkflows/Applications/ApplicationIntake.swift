package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Takes an application that has arrived to an assessed claim. Each step follows from the claim's
/// state, so it resumes wherever it was stopped.
package struct ApplicationIntake: Sendable {
  /// Lists the chain's catalogues and policies. It may name more: each is read from the ledger.
  package typealias Listing = @Sendable () async throws -> [AssetID]

  package let release: InvoiceRelease
  /// The way on which vouchers are asked for.
  let hub: Crossing?
  let publications: Listing
  /// The handler at the counter; `nil` for a flow.
  package var person: String?
  package var stated: StatedFacts = StatedFacts()

  package init(_ release: InvoiceRelease, hub: Crossing?, publications: @escaping Listing) {
    self.release = release
    self.hub = hub
    self.publications = publications
  }

  package var session: Session { release.session }
  package var ledger: RemoteLedger { session.ledger }

  /// Whether an application may need work. It opens nothing.
  package func isOpen(_ arrival: Arrival) async throws -> Bool {
    guard try await !session.hasDeclined(arrival) else { return false }
    let document = arrival.packet.document
    guard document.version == 1 else { return true }
    // Most documents have the application's number as their key.
    let province = try await session.member().region.code.prefix(2) + "0000"
    let claim = try await claim(arrival.sender.claim(for: document.key, in: String(province))).state
    return claim.map { $0.facts.application != document.key || $0.awaitsIntake } ?? true
  }

  /// - Throws: The cause that stops the application; its sender is told.
  package func take(_ arrival: Arrival) async throws {
    try await session.answering(arrival) {
      let json = try await session.content(of: arrival)
      let application = try Application(json: json)
      let name = arrival.sender.claim(for: application.number, in: application.summary.province)
      var (state, digest) = try await claim(name)
      if state == nil {
        try await submit(application, json, as: name, arrival)
        (state, digest) = try await claim(name)
      }
      guard let state, digest == application.digest.bytes || digest.isEmpty && !state.awaitsIntake
      else { throw LedgerClientFault(ApplicationCause.numberTaken, "number", application.number) }
      try await finish(state, named: name, application)
    }
  }

  /// Takes a claim from its submission to its assessment.
  /// - Parameter own: A handler's amount in the place of the calculated one, and the reason.
  package func finish(
    _ state: ClaimState, named name: String, _ application: Application,
    own: (fen: Int64, reason: String)? = nil
  ) async throws {
    guard try awaits(application, state, named: name) else { return }
    if state.status == .submitted { try await accept(state, named: name, application) }
    let summary = application.summary
    let use = try await session.open(summary.invoices.map(Invoices.asset), for: summary)
    var assessing = try await assessing(name, state.facts, in: summary.region, under: use)
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    guard try awaits(application, claim, named: name) else { return }
    assessing.decide(by: person, basedOn: claim.head.version, own: own)
    try await session.submit(assessing.prepare(in: session).plan)
  }

  /// Whether a claim awaits its intake. An application speaks only for its own invoices, and a
  /// flow enters its payee only into the claim that the flow has just made (CL11).
  /// - Throws: `application.changed` for any other claim.
  private func awaits(_ application: Application, _ claim: ClaimState, named name: String) throws
    -> Bool
  {
    guard claim.awaitsIntake else { return false }
    let isNew = claim.head.version == 1 && claim.head.hands == [session.identity.member]
    let isUntouched = isNew && claim.workers.allSatisfy(\.staff.isEmpty)
    let flowMayContinue = claim.facts.business == .remote && (claim.hasPayee || isUntouched)
    guard claim.facts.invoices == application.summary.invoices, person != nil || flowMayContinue
    else { throw LedgerClientFault(ApplicationCause.changed, "claim", name) }
    return true
  }

  /// A claim, and the digest of the application from which it was made.
  package func claim(_ name: String) async throws -> (state: ClaimState?, digest: [UInt8]) {
    guard AssetID(named: "\(Claims.name)/\(name)") != nil else { return (nil, []) }
    let (state, answer) = try await ledger.message(ClaimState.self, of: Claims.asset(name))
    return (state, answer.fact?.subjects?.elements.octets ?? [])
  }

  private func submit(
    _ application: Application, _ json: [UInt8], as name: String, _ arrival: Arrival
  ) async throws {
    let summary = application.summary
    let member = try await session.member()
    let registers = try await ledger.standing().registers
    guard let register = registers.register(Claims.name, for: name), register.chain.isEmpty,
      registers.speaks(member.organisation, for: register.organisation)
    else { throw LedgerClientFault(ApplicationCause.otherRegion, "region", summary.region) }
    try await ledger.verifyCheck(
      of: summary, sentAtMs: arrival.packet.sentMs, madeOn: arrival.sender.chain)
    let invoices = try await release.obtain(summary.invoices, for: summary, arrival)
    var facts = try await facts(of: invoices, summary)
    facts.business = .remote
    facts.date = CalendarDate(atMs: arrival.packet.sentMs).number
    facts.application = arrival.packet.document.key
    try await submit(application, json, as: name, facts)
  }

  /// The facts of a claim for these invoices, but for its business and its day.
  ///
  /// The claim asks for the invoices' total, less what the funds paid of each at the hospital. That
  /// is the invoice's `fundFen`, or the pooled fund's part in its settlements if that is larger.
  package func facts(of invoices: [InvoiceState], _ summary: ApplicationSummary) async throws
    -> ClaimFacts
  {
    var facts = ClaimFacts()
    facts.agency = try await session.member().organisation
    facts.insurance = summary.insurance
    facts.invoices = summary.invoices
    facts.settlements = try await settlements(of: invoices, summary)
    facts.totalFen = invoices.reduce(0) { $0 + $1.facts.amountFen }
    let rooms = try await session.countingFunds(invoices, settledBy: facts.settlements)
    facts.askedFen = facts.totalFen
    for (invoice, room) in zip(invoices, rooms) {
      facts.askedFen -= max(invoice.fundFen, room.pooledFen)
    }
    return facts
  }

  package func submit(
    _ application: Application, _ json: [UInt8], as name: String, _ facts: ClaimFacts
  )
    async throws
  {
    let member = try await session.member()
    var call = ClaimSubmit()
    call.draft.name = name
    call.draft.operator = person ?? ""
    var unlinked = UnlinkedRecord(
      name, ClaimState.with { $0.facts = facts }, of: application.applicant.identityNumber)
    unlinked.isOfApplication = true
    call.draft.subjects = try await ledger.subjects(of: unlinked, by: session.identity)
    call.draft.subjects.elements = application.digest.bytes.data
    call.facts = facts
    let content = PlainContent(schema: Claims.contentSchema ?? SealedContent.furtherFile, json)
    let prepared = try ledger.prepare(
      "submit", of: Claims.name, call, sealing: [content], owner: member, by: session.identity)
    do { try await session.submit(Plan(prepared)) } catch let fault as LedgerClientFault
      where fault.refusalCode == "record.conflict"
    {
      // A second desk was quicker. The caller compares that claim with the application.
    }
  }

  /// Enters the payee and lets the reviewers in first, so that an accepted claim has both.
  private func accept(_ claim: ClaimState, named name: String, _ application: Application)
    async throws
  {
    if !claim.hasPayee {
      let decision = Decision(by: person, basedOn: claim.head.version)
      var entry = try application.payee.entry(for: name)
      entry.relation = stated.relation
      do {
        try await session.submit(session.namePayee(entry, decision, replaces: false).plan)
      } catch let fault as LedgerClientFault where fault.refusalCode == "record.newer_version" {
        // A second desk may have entered the payee first.
        guard try await self.claim(name).state?.hasPayee == true else { throw fault }
      }
    }
    let papers = [Claims.asset(name)] + claim.facts.invoices.map(Invoices.asset)
    try await ledger.letReviewersRead(papers, by: session.identity)
    let now = try await ledger.existing(ClaimState.self, Claims.asset(name))
    guard now.status == .submitted, try awaits(application, now, named: name) else { return }
    let decision = Decision(by: person)
    try await session.submit(session.step("accept", with: Claims.asset(name), now.head, decision))
  }

  /// The assessment of a claim by the catalogue and the policy that apply to its invoices.
  package func assessing(_ name: String, _ facts: ClaimFacts, in region: String, under use: AssetID)
    async throws -> AssessClaim
  {
    let choice = try await PublicationChoice(among: publications(), in: region, on: ledger)
    let invoices = try await ledger.invoices(of: .with { $0.facts = facts })
    var assessing = AssessClaim(name)
    assessing.costs = stated.deductions ?? .whole
    assessing.policies = stated.policy.map { [$0] } ?? []
    assessing.choose(by: choice, for: invoices, of: facts)
    // Nobody has looked at the papers' own figures, so they do not stand in for a catalogue.
    if case .whole = assessing.costs {
      assessing.costs = .catalogues([], codes: [])
      assessing.choosesCatalogues = true
      assessing.withoutPolicy = LedgerClientFault(
        ApplicationCause.noCatalogue, "catalogue", facts.insurance)
    }
    if stated.deductions != nil {
      let eligibleFen = assessing.typedParts(of: facts.totalFen).eligibleFen
      guard eligibleFen >= 0 else {
        throw LedgerClientFault.foreseen(
          "claim.sums_differ", "uncoveredFen",
          "\(facts.totalFen - eligibleFen), the total is \(facts.totalFen)")
      }
    }
    assessing.parser = release.parser
    assessing.use = use
    assessing.items = stated.items
    // A correction also opens the corrected claim's invoices, which this use does not cover.
    if !facts.corrects.isEmpty {
      assessing.use = nil
      assessing.decision = Decision(by: person)
    }
    assessing.careDate = stated.careDate
    assessing.admissionDate = stated.admissionDate
    assessing.care = stated.care
    assessing.grade = stated.grade
    assessing.distinct = stated.distinct
    return assessing
  }
}

/// The facts that a handler states where the papers and the ledger leave them open.
package struct StatedFacts: Sendable {
  package var care: RecordCare = .unstated
  package var grade: String = ""
  /// The day of care as yyyymmdd, for an invoice on which it is unreadable; 0 for none.
  package var careDate: UInt32 = 0
  /// The day of admission as yyyymmdd, for a stay whose invoice does not state it; 0 for none.
  package var admissionDate: UInt32 = 0
  /// The reason why bills that nothing tells apart are different ones.
  package var distinct: String = ""
  /// One of several policies that fit equally, as PLACE:NUMBER/CODE.
  package var policy: String?
  /// Typed figures in the place of the catalogues.
  package var deductions: AssessClaim.Costs?
  /// The parts of 大病 and 救助 in a typed amount.
  package var items: [(item: String, fen: Int64)] = []
  /// The holder's relation to the patient. The second person checks it.
  package var relation: PayeeRelation?

  package init() {}
}

extension AssessClaim {
  /// - Parameter own: The handler's amount in the place of the calculated one, and the reason.
  package mutating func decide(
    by person: String?, basedOn version: UInt32, own: (fen: Int64, reason: String)?
  ) {
    typedFen = own?.fen
    decision = Decision(reason: own?.reason, by: person, basedOn: version)
  }
}

extension ClaimState {
  /// Whether the claim is on its first way to an assessment. A claim that a reviewer returned has
  /// no hands, and is a person's work from then on.
  fileprivate var awaitsIntake: Bool {
    [.submitted, .accepted].contains(status) && !facts.hasAssessment && !head.hands.isEmpty
  }
}
