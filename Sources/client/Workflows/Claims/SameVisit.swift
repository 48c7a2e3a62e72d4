internal import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

// One treatment is paid once, also if it has two invoices. Only the sealed files name the visit,
// so the handler's client compares them, and each reviewer's does so again.

/// A person's invoices and claims around the time of some invoices, proven to be complete.
struct PersonRecords {
  /// Years of claims that are read.
  private static let yearsMax: UInt32 = 30

  private(set) var own: [InvoiceState] = []
  private(set) var others: [InvoiceState] = []
  private(set) var claims: Named<ClaimState> = []
  private(set) var tags: [Digest] = []
  /// The person's tags under other index keys than that of the own invoices.
  private(set) var otherTags: [Digest] = []
  /// The visits of the claims that were calculated, by claim.
  private(set) var bills: [String: [ClaimBill]] = [:]
  /// An own invoice that is linked under another index key than the first one.
  private(set) var underOtherKey: String?
  /// The own invoice whose file names the person, if the chain has several index keys.
  private(set) var naming: [InvoiceState] = []
  private let session: Session
  private let purpose: String
  private let person: String?

  /// A member without the index key finds nothing.
  init(around names: [String], for purpose: String, by person: String?, in session: Session)
    async throws
  {
    (self.session, self.purpose, self.person) = (session, purpose, person)
    let ledger = session.ledger
    guard !names.isEmpty, try await !session.member().wrappedIndexKey.isEmpty else { return }
    let values = try await ledger.allValues(of: names.map(InvoiceRelease.asset)).compactMap(\.self)
    own = values.compactMap { InvoiceState(stored: $0.value) }
    tags = values.flatMap { $0.subjects?.subjects ?? [] }.compactMap { Digest($0.tag.octets) }
    underOtherKey =
      values.first { value in
        value.subjects?.subjects.contains { $0.tag.first != tags.first?.bytes.first } ?? false
      }?.asset.key
    let indexes = try await ledger.blindIndexes(for: session.identity)
    if indexes.count > 1 { naming = own.prefix(1).filter(\.hasFile) }
    if let file = try await files(of: naming).values.first,
      let payer = try? file.invoice(readBy: InvoiceParser()).payer.identifier
    {
      otherTags = indexes.map { $0.person(payer) }.filter { !tags.contains($0) }
      tags += otherTags
    }
    let issued = own.map { $0.facts.issueDate / 10_000 }
    let last = max(session.today.number / 10_000, issued.max() ?? 0)
    let first = max(last - Self.yearsMax, max(1, issued.min() ?? last) - 1)
    for value in try await ledger.records(
      of: [InvoiceContract.name, Claims.name], in: first...last,
      concerning: Set(tags).sorted { $0.hex < $1.hex })
    {
      if value.asset.namespace == Claims.name {
        if let claim = ClaimState(own: value.value) { claims.append((value.asset.key, claim)) }
        bills[value.asset.key] = value.calculation.bills
      } else if !names.contains(value.asset.key), let invoice = InvoiceState(stored: value.value) {
        others.append(invoice)
      }
    }
  }

  /// Each own invoice beside the person's other ones, first those whose files name one visit. Only
  /// the files that can change a verdict are opened.
  /// - Parameter scope: `nil` for a pair that does not matter.
  func pairs(by scope: (_ own: InvoiceState, _ other: InvoiceState) -> Treatment.Scope?)
    async throws -> [TreatmentPair]
  {
    var pairs = own.enumerated().flatMap { index, invoice in
      (others + own.prefix(index)).compactMap { other in
        scope(invoice, other).map {
          TreatmentPair(own: Treatment(invoice), other: Treatment(other), scope: $0)
        }
      }
    }
    // The own file's first day rules earlier invoices out, so their files stay closed.
    for side in [\TreatmentPair.own, \.other] {
      let visits = try await visits(
        of: pairs.filter(\.needsFiles).map { $0[keyPath: side].invoice })
      for index in pairs.indices {
        let asset = pairs[index][keyPath: side].invoice.asset
        pairs[index][keyPath: side].visit = visits[asset]
      }
    }
    return pairs.filter(\.isCertain) + pairs.filter { !$0.isCertain }
  }

  /// Whether an own invoice is, or may be, of one visit with one of these.
  func mayRepeat(_ invoices: [String]) async throws -> Bool {
    try await pairs { invoices.contains($1.asset.key) ? .visit : nil }
      .contains { $0.verdict != .different }
  }

  /// The settlements that may be of one visit with an own paper that has none.
  func settlementsLikePapers() async throws -> [TreatmentDoubt] {
    var doubts: [TreatmentDoubt] = []
    for paper in own where paper.hasTyped && !paper.hasLink {
      let lists = try await session.ledger.records(
        SettlementState.self, of: Settlements.name,
        near: Set(tags).sorted { $0.hex < $1.hex }.map { ($0.bytes, paper.facts.issueDate) })
      for (name, settlement) in lists.joined()
      where settlement.isInForce && Treatment(paper).compare(with: settlement) != .different {
        doubts.append(
          TreatmentDoubt(invoice: paper.asset.key, rival: Settlements.asset(name), isOfPaper: true))
      }
    }
    return doubts
  }

  /// Refuses a paper that was given for an e-invoice (换开).
  /// - Parameter corrected: This claim keeps a paper whose origin counts both numbers together.
  func checkNotExchanged(except corrected: String) throws {
    let papers = own.filter { !$0.hasBill || $0.postedFen(for: corrected) == 0 }
    for other in others + own where papers.contains(where: other.isExchanged) {
      throw LedgerClientFault(InvoiceContract.notPaper, "invoice", other.asset.key)
    }
  }

  /// Refuses an invoice for which the bank paid a claim that had ended.
  func checkNotPaid(except name: String) async throws {
    for (other, claim) in claims where other != name && claim.isPaidWithoutGrant {
      guard let invoice = own.first(where: { claim.facts.invoices.contains($0.asset.key) }),
        try await session.ledger.checked(claim: other)?.isPaidWithoutGrant == true
      else { continue }
      throw LedgerClientFault.refused(
        code: "claim.in_claim", field: invoice.asset.key, value: other,
        remedy: "the bank paid the named claim after all: refuse this one, or recover that "
          + "payment first")
    }
  }

  /// An invoice that was granted nothing has no posting, and has used up deductible nevertheless.
  func checkNotCounted(except family: [String]) throws {
    for (other, claim) in claims where claim.isGranted && claim.status != .recovered {
      guard !family.contains(other), !family.contains(claim.facts.corrects),
        let invoice = own.map(\.asset.key).first(where: {
          claim.facts.invoices.contains($0) && !claim.postedInvoices.contains($0)
        })
      else { continue }
      throw LedgerClientFault.foreseen("claim.in_claim", invoice, other)
    }
  }

  private func visits(of invoices: [InvoiceState]) async throws -> [AssetID: InvoiceVisit] {
    let files = try await files(of: invoices)
    guard !files.isEmpty else { return [:] }
    return await onThread { files.mapValues { InvoiceVisit(of: $0.original) } }
  }

  /// The files that the member may open. One person's looks on one day are one reading.
  private func files(of invoices: [InvoiceState]) async throws -> [AssetID: InvoiceFiles] {
    let (ledger, identity) = (session.ledger, session.identity)
    let readable = invoices.filter { !$0.head.contents(readableBy: identity.member).isEmpty }
    let assets = Set(readable.filter { !$0.isAnnulled }.map(\.asset)).sorted { $0.key < $1.key }
    var files: [AssetID: InvoiceFiles] = [:]
    for part in assets.chunks(of: ClaimContract.Limit.records) {
      let reader = person ?? identity.member
      // The blinding is secret, so no stranger can use the name up beforehand.
      let secret = try await ledger.blindIndex(for: identity).payeeBlinding(ofClaim: purpose).hex
      let lines = [identity.member, reader, secret, "\(session.today.number)"] + part.map(\.key)
      let use = try await ledger.open(
        part, because: AuthorisationReason(purpose, by: reader),
        named: String(Digest(ofLines: lines).hex.prefix(32)), by: identity)
      for asset in part {
        files[asset] = try await ledger.invoiceFiles(
          of: asset, under: use, by: identity, timeMs: session.clock.nowMs())
      }
    }
    return files
  }
}

/// The relation of a claim's invoices to the patient's other records.
struct Replacements: Sendable {
  var debts: [ClaimSetOff] = []
  /// For each invoice, the reversed one of an earlier claim that it replaces.
  var invoices: [String: String] = [:]
  var otherTags: [Digest] = []
  /// The invoices whose files each reviewer needs for the same comparison.
  var forReviewers: [AssetID] = []
  /// Those of them that this member cannot open.
  var closed: [InvoiceState] = []
  /// Whether the member could find the patient's records.
  var isKeeper: Bool = false
  /// The claim's own calculation, once it is assessed.
  var bills: [ClaimBill] = []
  /// The patient's claims.
  var claims: Named<ClaimState> = []
  fileprivate var pairs: [TreatmentPair] = []
  fileprivate var settlements: [TreatmentDoubt] = []

  /// The unknown verdicts, given the days of care in the claim's calculation.
  func doubts(billed bills: [ClaimBill]) -> [TreatmentDoubt] {
    pairs.compactMap { pair -> TreatmentDoubt? in
      let (own, other) = (pair.own.invoice, pair.other.invoice)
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
    if let invoice = records.underOtherKey {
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
    var found = Replacements()
    found.claims = records.claims
    (found.otherTags, found.isKeeper) = (records.otherTags, !records.own.isEmpty)
    (found.bills, found.settlements) = (
      records.bills[name] ?? [], try await records.settlementsLikePapers()
    )
    // If two rival claims are reviewed at once, neither is approved.
    let open: [ClaimState.Status] = isAssessing ? [.assessed, .reviewed] : [.reviewed]
    func claims(on invoice: InvoiceState) -> Named<ClaimState> {
      records.claims.filter {
        $0 != name && $1.facts.invoices.contains(invoice.asset.key)
          && ($1.hasMoney || invoice.counts && open.contains($1.status))
      }
    }
    func isFamily(_ other: String, _ claim: ClaimState) -> Bool {
      family.contains(other) || family.contains(claim.facts.corrects)
    }
    func rivals(on invoice: InvoiceState) -> Named<ClaimState> {
      claims(on: invoice).filter { !invoice.counts || !isFamily($0, $1) }
    }
    func isUsedOtherwise(_ own: InvoiceState, _ other: InvoiceState) -> Bool {
      let known = records.claims.reduce(0) { $0 + other.postedFen(for: $1.name) }
      let isNamedTwice =
        facts.invoices.contains(other.asset.key)
        && !(other.counts && (claims(on: own) + claims(on: other)).contains { isFamily($0, $1) })
      return own.mayReplace(other) && (other.anyPostedFen > known || isNamedTwice)
    }
    found.pairs = try await records.pairs { own, other in
      if other.isExchanged(for: own) { return nil }
      if isUsedOtherwise(own, other) || !rivals(on: other).isEmpty { return .visit }
      let isClaimed =
        other.anyPostedFen > 0 || facts.invoices.contains(other.asset.key)
        || !claims(on: other).isEmpty
      // A paper's e-invoice may still be claimed in a province that never sees the paper.
      return isClaimed || other.isSettled(unlike: own) || own.hasTyped ? .bill : nil
    }
    var compared = records.naming
    for (index, pair) in found.pairs.enumerated() {
      let (own, other) = (pair.own.invoice, pair.other.invoice)
      let claims = claims(on: other)
      found.pairs[index].other.bill = claims.flatMap { records.bills[$0.name] ?? [] }
        .first { $0.invoice == other.asset.key }
      guard Treatment(own).needsFiles(for: other, by: pair.scope) else { continue }
      // The reviewers of an open claim compare the other way round.
      let isOpen = claims.contains { open.contains($1.status) }
      compared += pair.needsFiles || isOpen ? [own, other] : [own]
    }
    found.forReviewers = (compared.isEmpty ? [] : records.own + compared).map(\.asset)
    found.closed =
      found.pairs.flatMap(\.closed)
      + records.naming.filter { $0.head.contents(readableBy: identity.member).isEmpty }
    var (debts, order, seen) = ([String: Int64](), [String](), Set<AssetID>())
    let same = found.pairs.filter { $0.verdict == .same }.map { ($0.own.invoice, $0.other.invoice) }
    for (own, other) in same {
      // I40. An e-invoice shows the postings of its paper, whose own pair sets them off.
      let showsPaper = same.contains { _, paper in
        other.isExchanged(for: paper) && paper.hasBill && other.postings.isEmpty
          && other.anyPostedFen == paper.postedFen
      }
      if showsPaper, !other.counts { continue }
      guard !isUsedOtherwise(own, other) else { throw Self.sameVisit(own, as: other.asset) }
      guard seen.insert(other.asset).inserted else { continue }
      for (rival, claim) in rivals(on: other) where claim.hasMoney || claim.status == .reviewed {
        if !other.counts {
          found.invoices[own.asset.key] = found.invoices[own.asset.key] ?? other.asset.key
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
        if debts[rival] == nil { order.append(rival) }
        debts[rival] = min(claim.openToSetOffFen, debts[rival, default: 0] + posted)
      }
    }
    found.debts = order.map { claim in
      var debt = ClaimSetOff()
      (debt.claim, debt.fen) = (claim, debts[claim] ?? 0)
      return debt
    }.filter { $0.fen > 0 }
    return found
  }

  /// Refuses a reviewer's step with a claim that would pay a treatment again.
  /// - Returns: The handler's reason beside each record that nothing tells apart.
  func checkTreatments(of claim: ClaimState, named name: String, by person: String?) async throws
    -> (reasons: [LedgerClientFault], patientClaims: Named<ClaimState>)
  {
    let found = try await replacements(by: claim.facts, named: name, by: person, isAssessing: false)
    try checkSetOffs(of: claim, found.debts)
    return try await (reasons(for: found, in: name), found.claims)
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
  fileprivate var anyPostedFen: Int64 { max(postedFen, postedAtOriginFen) }

  fileprivate func isExchanged(for typed: InvoiceState) -> Bool {
    hasPaper && typed.hasTyped && typed.asset != asset
      && typed.asset.key == InvoiceContract.tenDigitSpelling(of: "\(paper.code):\(paper.number)")
  }

  /// Whether it has a settlement, unless the other invoice states its own of another day.
  fileprivate func isSettled(unlike other: InvoiceState) -> Bool {
    let (own, theirs) = (facts.settled, other.facts.settled)
    let areTwo =
      [own, theirs].allSatisfy { !$0.id.isEmpty && $0.date != 0 } && own.id != theirs.id
      && own.date != theirs.date
    return (!lacksSettlement || hasCopyLink) && !areTwo
  }

  /// Whether it may be the other invoice issued again, and no further one of the same visit.
  fileprivate func mayReplace(_ other: InvoiceState) -> Bool {
    !other.counts || facts.amountFen == other.facts.amountFen
  }
}

extension ClaimState {
  fileprivate var hasMoney: Bool { isGranted && status != .recovered || isPaidWithoutGrant }

  /// Whether the ledger has the money on an invoice as a debt.
  fileprivate func canBeSetOff(on invoice: InvoiceState) -> Bool {
    status == .paid && paidTwiceFen == 0 && debt.lapsedFen > 0 && !invoice.counts
  }
}
