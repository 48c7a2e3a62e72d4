internal import BuiltinContracts
internal import ChainWorkflows
package import ClaimWorkflows
internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire

// A returned claim is corrected under its number (补正). Its patient and its sealed papers stay.
extension Counter {
  /// Calculates the claim as it would be with the application's invoices and insurance.
  package func calculate(correction application: Application) async throws -> Papers {
    let claim = try await corrected(by: application)
    return try await calculate(withSettlements(of: claim, application), keeping: claim.facts)
  }

  /// Updates the claim, enters its payee, accepts and assesses it.
  /// - Parameters:
  ///   - keepsPayee: Enters the former payee again, and not the application's.
  ///   - version: The one that the handler saw.
  package func correct(
    by application: Application, keepsPayee: Bool, granting grant: Grant, basedOn version: UInt32
  ) async throws {
    var claim = try await corrected(by: application)
    var application = try await withSettlements(of: claim, application)
    if keepsPayee { application.payee = try await formerPayee() }
    var entry = try application.payee.entry(for: name)
    entry.relation = intake.stated.relation
    let newerVersion = LedgerClientFault.foreseen(
      "record.newer_version", "version", "\(claim.head.version)")
    if claim.head.version == version {
      if entry.relation == .proxy {
        guard application.invoices.allSatisfy(claim.facts.invoices.contains) else {
          throw Self.noProxy
        }
        try await session.checkProxy(entry, by: intake.person)
      }
      let papers = try await calculate(application, keeping: claim.facts)
      _ = try await typedAmount(grant, by: papers)
      try await update(claim, to: papers.facts)
      claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    }
    // A repeated correction finds its own update.
    guard claim.head.hands.first == session.identity.member,
      claim.facts.invoices == application.invoices, claim.facts.insurance == application.insurance
    else { throw newerVersion }
    let indexes = try await ledger.blindIndexes(for: session.identity)
    let hasPayee = claim.details(name, entry.name, entry.account, indexes, ledger.suite) != nil
    guard !claim.facts.hasAssessment else {
      guard hasPayee, claim.grantedFen == grant.fen else { throw newerVersion }
      return
    }
    if claim.hasPayee, !hasPayee {
      let decision = Decision(by: intake.person, basedOn: claim.head.version)
      try await session.submit(session.namePayee(entry, decision, replaces: true).plan)
    }
    let typed = grant.reason.map { (fen: grant.fen, reason: $0) }
    try await intake.finish(claim, named: name, application, own: typed)
  }

  /// The claim, if the applicant is its patient.
  private func corrected(by application: Application) async throws -> ClaimState {
    let (claim, answer) = try await ledger.message(ClaimState.self, of: Claims.asset(name))
    guard let claim else { throw LedgerClientFault.foreseen("record.not_found", Claims.name, name) }
    let indexes = try await ledger.blindIndexes(for: session.identity)
    guard answer.fact?.subjects?.names(application.applicant.identityNumber, under: indexes) == true
    else { throw LedgerClientFault(ApplicationCause.otherPayer, "applicant.identityNumber", "") }
    return claim
  }

  /// The application with the claim's settlements added, except those whose invoices it drops.
  private func withSettlements(of claim: ClaimState, _ application: Application) async throws
    -> Application
  {
    var application = application
    let keepsAll = claim.facts.invoices.allSatisfy(application.invoices.contains)
    let known = try await ledger.read(
      SettlementState.self, claim.facts.settlements.map(Settlements.asset))
    for (name, settlement) in known where !application.settlements.contains(name) {
      guard keepsAll || application.invoices.contains(settlement.facts.invoice) else { continue }
      application.settlements.append(name)
    }
    return application
  }

  /// Only the member who entered a payee can open it, so no page shows it.
  private func formerPayee() async throws -> Application.Payee {
    let asset = ClaimContract.payee(of: name)
    let head = try await session.visible([asset]).values.first.flatMap {
      Records.head(of: $0.value)
    }
    guard let head, head.owner == session.identity.member else {
      throw LedgerClientFault.refused(
        code: "claim.no_payee", field: "payee", value: "",
        remedy: "this member has entered no payee of the claim: give holder and account")
    }
    let file = try await session.content(of: asset, under: open([asset], sealed: head.contents))
    let details = try ClaimPayeeDetails(strict: file, limit: Limits.valueBytes)
    return Application.Payee(
      name: details.name, account: details.account, bank: details.bank.isEmpty ? nil : details.bank,
      city: details.city.isEmpty ? nil : details.city)
  }

  /// An update replaces the contents, so they are sealed again.
  private func update(_ claim: ClaimState, to facts: ClaimFacts) async throws {
    let asset = Claims.asset(name)
    var contents: [PlainContent] = []
    if !claim.head.contents.isEmpty {
      let use = try await open([asset], sealed: claim.head.contents)
      let opened = try await ledger.contents(
        of: asset, under: use, by: session.identity, timeMs: session.clock.nowMs())
      contents = zip(claim.head.contents, opened.files).map {
        PlainContent(schema: $0.schema, $1.bytes)
      }
      // The contract itself keeps an application that came from another chain (CL11).
      if !facts.application.isEmpty, opened.value.subjects?.elements.isEmpty == false,
        try await ledger.standing().settings.has(.persons)
      {
        contents.removeFirst()
      }
    }
    var call = ClaimSubmit()
    call.draft.name = name
    call.draft.version = claim.head.version
    call.draft.operator = intake.person ?? ""
    call.facts = facts
    let prepared = try await ledger.prepare(
      "update", of: Claims.name, call, sealing: contents, owner: session.member(),
      by: session.identity)
    try await session.submit(Plan(prepared))
    // The counter's own post may have to correct it again.
    guard claim.head.owner != session.identity.member, !contents.isEmpty else { return }
    try await session.submit(session.addReader(claim.head.owner, to: asset))
  }
}
