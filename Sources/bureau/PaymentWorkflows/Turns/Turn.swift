internal import BuiltinContracts
package import LedgerModel
internal import RecordWorkflows
internal import Wire

/// One viewer's steps with a record, as far as its contract's declaration does not tell them.
package struct Turn: Sendable {
  /// An entry that a claim needs before a batch takes it.
  package enum Need: String, CaseIterable, Sendable { case entry, confirmation, basis }

  /// The viewer's next piece of work: a step, or a workflow of several.
  package internal(set) var due: String?
  package internal(set) var needs: [Need] = []
  /// Whether a step makes sense now, where the record's status does not tell.
  package internal(set) var fits: [String: Bool] = [:]
  /// Steps that are for somebody else, although the viewer has their role.
  package internal(set) var barred: Set<String> = []

  /// - Parameter operations: Those of the record's events, if they were read.
  package init(of asset: AssetID, _ value: [UInt8], after operations: [String], for viewer: Viewer)
  {
    switch asset.namespace {
    case Claims.name: ClaimState(stored: value).map { note($0, viewer) }
    case Funds.name: FundState(stored: value).map { note($0, viewer) }
    case Statements.name: StatementState(stored: value).map { note($0, asset.key, viewer) }
    case Publications.asset("").namespace: PublicationState(stored: value).map { note($0, viewer) }
    case Settlements.name: SettlementState(stored: value).map { note($0, viewer) }
    case Accounts.name: AccountState(stored: value).map { note($0) }
    case InvoiceContract.name: InvoiceState(stored: value).map { note($0, operations, viewer) }
    case AuthorisationContract.name: AuthorisationState(stored: value).map { note($0, viewer) }
    default: break
    }
  }

  mutating func bar(_ steps: String..., unless isAllowed: Bool) {
    if !isAllowed { barred.formUnion(steps) }
  }
}

extension Turn {
  private mutating func note(_ invoice: InvoiceState, _ operations: [String], _ viewer: Viewer) {
    func isOurs(_ unit: String, _ chain: [UInt8]) -> Bool {
      unit == viewer.member.organisation && chain.isEmpty
    }
    let isHeld = invoice.hold.expiresMs > viewer.timeMs
    let hasPosted = invoice.postings.contains { isOurs($0.unit, $0.chain.octets) }
    let payerStep = operations.last { ["matchPayer", "confirmPayer"].contains($0) }
    fits = [
      "lock": !invoice.hasEnded && !isHeld,
      "unlock": isHeld && isOurs(invoice.hold.unit, invoice.hold.chain.octets),
      "post": invoice.openFen > 0, "unpost": hasPosted, "reportPayment": hasPosted,
      "confirmPayer": payerStep == "matchPayer" && viewer.roles.contains("keeper"),
    ]
  }

  private mutating func note(_ settlement: SettlementState, _ viewer: Viewer) {
    let pair = settlement.pair
    fits = [
      "reserve": !pair.differing.isEmpty, "decide": settlement.hasPair,
      "confirmDecision": !pair.proposer.isEmpty,
    ]
    bar("confirmDecision", unless: pair.proposer != viewer.member.id)
  }

  private mutating func note(_ account: AccountState) {
    // These hold at once, and only the trail shows their confirmation.
    let confirmedLater: [AccountStanding.Kind] = [.aid, .filing, .licence]
    let waits = (account.standings + account.changes).contains {
      $0.status == .proposed || confirmedLater.contains($0.kind)
    }
    fits = ["endTag": !account.tags.isEmpty, "adoptFiling": false, "confirmStanding": waits]
  }

  /// A person answers on the consent page, and a custodian by its reviewers' steps.
  private mutating func note(_ consent: AuthorisationState, _ viewer: Viewer) {
    let facts = consent.facts
    let organisation = viewer.member.organisation
    let isAsked = consent.status == .requested && facts.expiresMs > viewer.timeMs
    let hasActed = ([consent.by] + consent.approvers).contains(viewer.member.id)
    let reviews =
      isAsked && facts.custodian == organisation && !hasActed
      && viewer.roles.contains(AccountContract.reviewer)
    let registers =
      isAsked && facts.custodian.isEmpty && ["", organisation].contains(consent.registrar)
      && [AccountContract.registrar, "keeper"].allSatisfy(viewer.roles.contains)
    let step = consent.approvers.count < facts.levels ? "approve" : "accept"
    fits = ["refuse": reviews]
    for name in ["approve", "accept"] { fits[name] = reviews && name == step }
    due = reviews ? step : registers ? "askPerson" : nil
  }

  private mutating func note(_ publication: PublicationState, _ viewer: Viewer) {
    let isPublisher = viewer.works(as: PublicationContract.publisher)
    let mayReview = isPublisher || viewer.works(as: AccountContract.reviewer)
    let waits = publication.hasProposal || publication.status == .proposed
    let approves = publication.hasProposal ? mayReview : isPublisher
    fits = ["approve": waits, "discard": publication.hasProposal]
    bar("approve", unless: approves && !viewer.hasHandled(publication.head))
    if waits, !barred.contains("approve"), !publication.head.hasOrigin { due = "approve" }
  }

  /// Its recipient answers a statement, and its issuer takes the other steps.
  private mutating func note(_ statement: StatementState, _ name: String, _ viewer: Viewer) {
    let isIssuer = viewer.speaks(for: name, of: Statements.name)
    let hasHandled = viewer.hasHandled(statement.head)
    // A case table that only its issuer has confirmed would be final, and count for nothing.
    let answers =
      viewer.speaks(for: statement.facts.recipient) && !(statement.isCaseTable && hasHandled)
    let reviews = viewer.works(as: AccountContract.reviewer) && !hasHandled
    let isLate = statement.status == .issued && viewer.timeMs >= statement.facts.dueMs
    fits = ["uphold": statement.status == .disputed || isLate]
    bar("confirm", "dispute", unless: answers)
    bar("uphold", "withdraw", unless: isIssuer)
    guard !statement.head.hasOrigin else { return }
    if statement.status == .issued, answers, reviews || !isIssuer {
      due = "confirm"
    } else if fits["uphold"] == true, isIssuer, reviews {
      due = "uphold"
    }
  }
}
