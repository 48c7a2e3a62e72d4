package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// One treatment is paid once, also if it has two invoices. Only the sealed files name the visit,
// so the handler's client compares them, and each reviewer's does so again.

/// The relation of a claim's invoices to the patient's other records.
package struct Replacements: Sendable {
  /// The debts of earlier claims for the same treatments, which this claim sets off.
  var debts: [ClaimSetOff] = []
  /// For each invoice, the reversed one of an earlier claim that it replaces.
  var invoices: [String: String] = [:]
  var otherTags: [Digest] = []
  /// The invoices whose files each reviewer needs for the same comparison.
  var forReviewers: [AssetID] = []
  /// The compared invoices whose files this member cannot open.
  var closed: [InvoiceState] = []
  /// Whether the member could find the patient's records.
  var isKeeper: Bool = false
  /// The claim's own calculation, once it is assessed.
  var bills: [ClaimBill] = []
  /// The patient's claims.
  package var claims: Named<ClaimState> = []
  /// The own invoices and the patient's claims, with the links by which they were compared.
  package var linked: [ProvenValue] = []
  fileprivate var pairs: [TreatmentPair] = []
  fileprivate var settlements: [TreatmentDoubt] = []

  package init() {}

  /// The unknown verdicts, given the days of care in the claim's calculation.
  func doubts(billed bills: [ClaimBill]) -> [TreatmentDoubt] {
    pairs.compactMap { pair -> TreatmentDoubt? in
      let own = pair.own.invoice
      let other = pair.other.invoice
      var pair = pair
      pair.own.bill = bills.first { $0.invoice == own.asset.key }
      pair.other.bill = pair.other.bill ?? bills.first { $0.invoice == other.asset.key }
      guard pair.verdict == .unknown else { return nil }
      return TreatmentDoubt(
        invoice: own.asset.key, rival: other.asset, isOfPaper: own.hasTyped || other.hasTyped,
        closed: pair.closed)
    } + settlements
  }
}

extension Session {
  /// The treatments whose invoices a claim's invoices replace, or may repeat.
  /// - Parameter isAssessing: Also compares with claims that await their first review.
  /// - Throws: `claim.same_visit` if other money is granted for one of these treatments, and the
  ///   refusal of a patient who is barred under another index key.
  func replacements(by facts: ClaimFacts, named name: String, by person: String?, isAssessing: Bool)
    async throws
    -> Replacements
  {
    let records = try await PersonRecords(
      around: facts.invoices, for: "claim/\(name)", by: person, in: self)
    if let invoice = records.invoiceUnderOtherKey {
      throw LedgerClientFault.refused(
        code: "claim.other_person", field: "invoice", value: invoice,
        remedy: "it is linked under another index key than the claim's first invoice, so the "
          + "ledger cannot compare their persons: claim it separately")
    }
    try await records.checkNotPaid(except: name)
    try await checkNotBarred(records.otherTags, inClaim: name)
    let family = [name, facts.corrects].filter { !$0.isEmpty }
    try records.checkNotCounted(except: family)
    try records.checkNotExchanged(except: facts.corrects)
    var comparison = Replacements()
    comparison.claims = records.claims
    comparison.linked = records.linked
    comparison.otherTags = records.otherTags
    comparison.isKeeper = !records.own.isEmpty
    comparison.bills = records.bills[name] ?? []
    comparison.settlements = try await records.likeSettlements()
    // If two rival claims are reviewed at once, neither is approved.
    let openStatuses: [ClaimState.Status] = isAssessing ? [.assessed, .reviewed] : [.reviewed]
    func claims(on invoice: InvoiceState) -> Named<ClaimState> {
      records.claims.filter { other, claim in
        guard other != name, claim.facts.invoices.contains(invoice.asset.key) else { return false }
        return claim.hasMoney || (invoice.counts && openStatuses.contains(claim.status))
      }
    }
    func isFamily(_ other: String, _ claim: ClaimState) -> Bool {
      family.contains(other) || family.contains(claim.facts.corrects)
    }
    func rivals(on invoice: InvoiceState) -> Named<ClaimState> {
      claims(on: invoice).filter { !invoice.counts || !isFamily($0, $1) }
    }
    // The other invoice has postings beyond the patient's claims, or this claim names it too.
    func isUsedOtherwise(_ own: InvoiceState, _ other: InvoiceState) -> Bool {
      let postedByClaimsFen = records.claims.reduce(0) { $0 + other.postedFen(for: $1.name) }
      let isNamedTwice =
        facts.invoices.contains(other.asset.key)
        && !(other.counts && (claims(on: own) + claims(on: other)).contains { isFamily($0, $1) })
      return own.mayReplace(other) && (other.anyPostedFen > postedByClaimsFen || isNamedTwice)
    }
    // First, choose the pairs of invoices that matter, and how closely each is compared.
    comparison.pairs = try await records.pairs { own, other in
      if other.isExchanged(for: own) { return nil }
      if isUsedOtherwise(own, other) || !rivals(on: other).isEmpty { return .visit }
      let isClaimed =
        other.anyPostedFen > 0 || facts.invoices.contains(other.asset.key)
        || !claims(on: other).isEmpty
      // A paper's e-invoice may still be claimed in a province that never sees the paper.
      return isClaimed || other.isSettled(unlike: own) || own.hasTyped ? .bill : nil
    }
    // Second, note the files that the reviewers need to repeat the comparison.
    var compared = records.namingInvoices
    for (index, pair) in comparison.pairs.enumerated() {
      let own = pair.own.invoice
      let other = pair.other.invoice
      let claims = claims(on: other)
      comparison.pairs[index].other.bill = claims.flatMap { records.bills[$0.name] ?? [] }
        .first { $0.invoice == other.asset.key }
      guard Treatment(own).needsFiles(for: other, by: pair.scope) else { continue }
      // The reviewers of an open claim compare the other way round.
      let isOpen = claims.contains { openStatuses.contains($1.status) }
      compared += pair.needsFiles || isOpen ? [own, other] : [own]
    }
    comparison.forReviewers = (compared.isEmpty ? [] : records.own + compared).map(\.asset)
    comparison.closed =
      comparison.pairs.flatMap(\.closed)
      + records.namingInvoices.filter { $0.head.contents(readableBy: identity.member).isEmpty }
    // Third, settle each pair of one visit. A rival claim's posting on the replaced invoice is set
    // off, up to that claim's open debt. Money that cannot be set off refuses this claim.
    var setOffFen: [String: Int64] = [:]
    var debtors: [String] = []
    var seen: Set<AssetID> = []
    let same = comparison.pairs.filter { $0.verdict == .same }.map {
      ($0.own.invoice, $0.other.invoice)
    }
    for (own, other) in same {
      // An e-invoice shows the postings of its paper, whose own pair sets them off (I40).
      let showsPaper = same.contains { _, paper in
        other.isExchanged(for: paper) && paper.hasBill && other.postings.isEmpty
          && other.anyPostedFen == paper.postedFen
      }
      if showsPaper, !other.counts { continue }
      guard !isUsedOtherwise(own, other) else { throw Self.sameVisit(own, as: other.asset) }
      guard seen.insert(other.asset).inserted else { continue }
      for (rival, claim) in rivals(on: other) where claim.hasMoney || claim.status == .reviewed {
        if !other.counts {
          comparison.invoices[own.asset.key] = comparison.invoices[own.asset.key] ?? other.asset.key
          guard claim.postedInvoices.contains(other.asset.key) else { continue }
        }
        let posted = other.postedFen(for: rival)
        if posted > 0, claim.recovery.paidFen >= max(posted, claim.debt.lapsedFen) { continue }
        guard !claim.awaitsRecovery else {
          throw LedgerClientFault.refused(
            code: "claim.same_visit", field: own.asset.key, value: "\(Claims.asset(rival))",
            remedy: "a RECOVERY of the named claim is approved: wait for its money, or end it with "
              + "'claim annulReview', so that this claim sets the debt off")
        }
        guard claim.canBeSetOff(on: other), claim.facts.insurance == facts.insurance else {
          throw Self.sameVisit(own, as: Claims.asset(rival))
        }
        if setOffFen[rival] == nil { debtors.append(rival) }
        setOffFen[rival] = min(claim.openToSetOffFen, setOffFen[rival, default: 0] + posted)
      }
    }
    comparison.debts = debtors.map { claim in
      var debt = ClaimSetOff()
      debt.claim = claim
      debt.fen = setOffFen[claim] ?? 0
      return debt
    }.filter { $0.fen > 0 }
    return comparison
  }

  /// Refuses a reviewer's step with a claim that would pay a treatment again.
  /// - Returns: The handler's reason beside each record that nothing tells apart.
  package func checkTreatments(of claim: ClaimState, named name: String, by person: String?)
    async throws
    -> (reasons: [LedgerClientFault], compared: Replacements)
  {
    let found = try await replacements(by: claim.facts, named: name, by: person, isAssessing: false)
    try checkSetOffs(of: claim, found.debts)
    return try await (reasons(for: found, in: name), found)
  }

  private func checkSetOffs(of claim: ClaimState, _ debts: [ClaimSetOff]) throws {
    for debt in debts.within(claim.coveredFen)
    where claim.setOffs.filter({ $0.claim == debt.claim }).fen < debt.fen {
      throw LedgerClientFault.refused(
        code: "claim.other_debt", field: "claim/\(debt.claim)", value: "\(Fen(rawValue: debt.fen))",
        remedy: "the named yuan are not set off: return the claim and assess it again. If they "
          + "are of another visit, the invoices' owner lets this member read both with 'invoice "
          + "authorise'")
    }
  }

  /// Refuses to release an invoice if another of its visit has money of which only their origin
  /// knows: another province's claim, or a share that the application does not name.
  func checkReplaced(by name: String, for summary: ApplicationSummary) async throws {
    func isPaidElsewhere(_ other: InvoiceState) -> Bool {
      other.postings.contains {
        $0.postingID.contains(":") && !$0.postingID.hasPrefix(summary.province.prefix(2))
      }
    }
    let records = try await PersonRecords(around: [name], for: "重复报销核查", by: nil, in: self)
    let pairs = try await records.pairs { own, other in
      let isHidden = own.lacksSettlement && other.hasUpload && !summary.names(other.upload)
      guard isHidden || isPaidElsewhere(other) else { return nil }
      return own.mayReplace(other) ? .visit : .bill
    }
    guard let first = pairs.first(where: { $0.verdict != .different })?.other.invoice else {
      return
    }
    throw RecordWait(
      isPaidElsewhere(first) ? ApplicationCause.paidElsewhere : ApplicationCause.settledInvoice,
      invoice: first.asset.key)
  }

  private static func sameVisit(_ invoice: InvoiceState, as other: AssetID) -> LedgerClientFault {
    .refused(
      code: "claim.same_visit", field: invoice.asset.key, value: "\(other)",
      remedy: "the named record is of the same visit. A reissued invoice needs the red one, and an "
        + "unpaid first claim must end by 'claim annulReview'. Else recover the first "
        + "reimbursement, or claim a further invoice by a MAKE_UP")
  }
}

extension InvoiceState {
  /// The postings as this chain or the origin has them, whichever sum is larger.
  fileprivate var anyPostedFen: Int64 { max(postedFen, postedAtOriginFen) }

  /// Whether the typed paper was given for this e-invoice (换开).
  func isExchanged(for typed: InvoiceState) -> Bool {
    hasPaper && typed.hasTyped && typed.asset != asset
      && typed.asset.key == InvoiceContract.tenDigitSpelling(of: "\(paper.code):\(paper.number)")
  }

  /// Whether it has a settlement, unless the other invoice states its own of another day.
  fileprivate func isSettled(unlike other: InvoiceState) -> Bool {
    let own = facts.settled
    let theirs = other.facts.settled
    let areTwoSettlements =
      [own, theirs].allSatisfy { !$0.id.isEmpty && $0.date != 0 } && own.id != theirs.id
      && own.date != theirs.date
    return (!lacksSettlement || hasCopyLink) && !areTwoSettlements
  }

  /// Whether it may be the other invoice issued again, and no further one of the same visit.
  fileprivate func mayReplace(_ other: InvoiceState) -> Bool {
    !other.counts || facts.amountFen == other.facts.amountFen
  }
}

extension ClaimState {
  fileprivate var hasMoney: Bool { (isGranted && status != .recovered) || isPaidWithoutGrant }

  /// Whether the ledger has the money on an invoice as a debt.
  fileprivate func canBeSetOff(on invoice: InvoiceState) -> Bool {
    status == .paid && paidTwiceFen == 0 && debt.lapsedFen > 0 && !invoice.counts
  }
}
