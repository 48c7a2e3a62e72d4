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
  /// The person's tags under other index keys than that of the own invoices.
  private(set) var otherTags: [Digest] = []
  /// The visits of the claims that were calculated, by claim.
  private(set) var bills: [String: [ClaimBill]] = [:]
  /// An own invoice that is linked under another index key than the first one.
  private(set) var underOtherKey: String?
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
    var tags = values.flatMap { $0.subjects?.subjects ?? [] }.compactMap { Digest($0.tag.octets) }
    underOtherKey =
      values.first { value in
        value.subjects?.subjects.contains { $0.tag.first != tags.first?.bytes.first } ?? false
      }?.asset.key
    let indexes = try await ledger.blindIndexes(for: session.identity)
    if indexes.count > 1, let file = try await files(of: Array(own.prefix(1))).values.first,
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

  /// Each own invoice with the further ones of its visit, first those whose files say so. Files are
  /// opened only if some invoice of the same institution `matters`.
  /// - Parameter isWary: Takes any later invoice for a replacement if a file cannot be opened.
  func twins(
    isWary: Bool = false, where matters: (_ own: InvoiceState, _ other: InvoiceState) -> Bool
  ) async throws -> [(own: InvoiceState, other: InvoiceState)] {
    var pairs = own.enumerated().flatMap { place, invoice in
      (others + own.prefix(place)).filter {
        $0.facts.institution == invoice.facts.institution && !$0.isRed && matters(invoice, $0)
      }.map { (own: invoice, other: $0) }
    }
    let ownVisits = try await visits(of: pairs.map(\.own))
    pairs.removeAll { $1.facts.issueDate < ownVisits[$0.asset]?.firstDay ?? 0 }
    let otherVisits = try await visits(of: pairs.map(\.other))
    func isCertain(_ pair: (own: InvoiceState, other: InvoiceState)) -> Bool {
      otherVisits[pair.other.asset].flatMap { ownVisits[pair.own.asset]?.isSame(as: $0) } ?? false
    }
    return (pairs.filter(isCertain) + pairs.filter { !isCertain($0) }).filter { own, other in
      let (one, two) = (own.facts, other.facts)
      if !other.counts, !one.settled.id.isEmpty, one.settled.id == two.settled.id { return true }
      let follows = !other.counts && one.issueDate >= two.issueDate
      let isEqual = one.amountFen == two.amountFen
      guard let visit = ownVisits[own.asset], let theirs = otherVisits[other.asset] else {
        return !other.counts && isEqual || isWary && follows
      }
      // A replacement may have a serial number of its own.
      if follows, visit.firstDay == theirs.firstDay, visit.firstDay != nil || isEqual {
        return true
      }
      // Files that do not tell are taken for an invoice and its replacement.
      return visit.isSame(as: theirs) ?? follows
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

  func granted(beside family: [String]) -> [(InvoiceState, ClaimBill, Bool)] {
    let counting = Dictionary(others.filter(\.counts).map { ($0.asset.key, $0) }) { $1 }
    return claims.filter { $1.isGranted && $1.status != .recovered }.flatMap { name, claim in
      let isFamily = family.contains(name) || family.contains(claim.facts.corrects)
      return bills[name, default: []].compactMap { bill in
        counting[bill.invoice].map { ($0, bill, isFamily) }
      }
    }
  }

  func assessed(in claim: String) -> [(InvoiceState, ClaimBill)] {
    own.compactMap { invoice in
      bills[claim]?.first { $0.invoice == invoice.asset.key }.map { (invoice, $0) }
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
  /// The record that may be of one visit with a typed invoice.
  var likePaper: LedgerClientFault?
  /// The patient's other invoices that have a calculated grant.
  var granted: [(invoice: InvoiceState, bill: ClaimBill, isFamily: Bool)] = []
  /// The claim's own, once it is assessed.
  var assessed: [(invoice: InvoiceState, bill: ClaimBill)] = []
}

extension Session {
  /// The treatments whose invoices a claim's invoices replace.
  /// - Throws: `claim.same_visit` if other money is granted for one of these treatments, and the
  ///   refusal of a patient who is barred under another index key.
  func replacements(by facts: ClaimFacts, named name: String, by person: String?) async throws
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
    var found = Replacements(otherTags: records.otherTags)
    found.likePaper = try await likePaper(among: records)
    (found.granted, found.assessed) = (records.granted(beside: family), records.assessed(in: name))
    func rivals(on invoice: InvoiceState) -> Named<ClaimState> {
      records.claims.filter { other, claim in
        guard other != name, claim.facts.invoices.contains(invoice.asset.key) else { return false }
        let hasMoney = claim.isGranted && claim.status != .recovered || claim.isPaidWithoutGrant
        guard invoice.counts else { return hasMoney }
        let isFamily = family.contains(other) || family.contains(claim.facts.corrects)
        // If two rival claims are reviewed at once, neither is approved.
        return !isFamily && (hasMoney || claim.status == .reviewed)
      }
    }
    func isUsedOtherwise(_ own: InvoiceState, _ other: InvoiceState) -> Bool {
      let known = records.claims.reduce(0) { $0 + other.postedFen(for: $1.name) }
      let isPosted = max(other.postedFen, other.postedAtOriginFen) > known
      return own.mayReplace(other) && (isPosted || facts.invoices.contains(other.asset.key))
    }
    var compared: Set<AssetID> = []
    let twins = try await records.twins { own, other in
      let matters = isUsedOtherwise(own, other) || !rivals(on: other).isEmpty
      if matters, !other.counts { compared.insert(other.asset) }
      return matters
    }
    // Without the files a reviewer takes every reversed invoice of equal amount for the same visit.
    if compared.count > min(1, twins.count) {
      let invoices = records.own + records.others.filter { compared.contains($0.asset) }
      try await ledger.letReviewersRead(invoices.map(\.asset), by: identity)
    }
    var (debts, order, seen) = ([String: Int64](), [String](), Set<AssetID>())
    for (own, other) in twins {
      guard !isUsedOtherwise(own, other) else { throw Self.sameVisit(own, as: other.asset) }
      guard seen.insert(other.asset).inserted else { continue }
      for (rival, claim) in rivals(on: other) {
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
  func checkTreatments(of claim: ClaimState, named name: String, by person: String?) async throws {
    let found = try await replacements(by: claim.facts, named: name, by: person)
    try checkSetOffs(of: claim, found.debts)
    guard let doubt = found.likePaper(of: found.assessed) else { return }
    let stored = try await ledger.value(of: Claims.asset(name)).fact?.calculation
    if let stored, !stored.typed, !stored.policies.isEmpty { throw doubt }
    show([doubt])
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
    let twins = try await records.twins { own, other in
      let isHidden = own.lacksSettlement && other.hasUpload && !summary.names(other.upload)
      return own.mayReplace(other) && (isHidden || isPaidElsewhere(other))
    }
    guard let first = twins.first?.other else { return }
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
  /// Whether it may be the other invoice issued again, and no further one of the same visit.
  fileprivate func mayReplace(_ other: InvoiceState) -> Bool {
    !other.counts || facts.amountFen == other.facts.amountFen
  }
}

extension ClaimState {
  /// Whether the ledger has the money on an invoice as a debt.
  fileprivate func canBeSetOff(on invoice: InvoiceState) -> Bool {
    status == .paid && paidTwiceFen == 0 && debt.lapsedFen > 0 && !invoice.counts
  }
}
