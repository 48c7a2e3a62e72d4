internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// A person's invoices and claims around the time of some invoices, proven to be complete.
package struct PersonRecords {
  /// The limit on how many years back records are read.
  private static let yearsMax: UInt32 = 30

  /// The own invoices: those around which the records were read.
  private(set) var own: [InvoiceState] = []
  /// The person's other invoices.
  private(set) var others: [InvoiceState] = []
  private(set) var claims: Named<ClaimState> = []
  private(set) var tags: [Digest] = []
  /// The own invoices and the person's claims, with their links as they were read.
  private(set) var linked: [ProvenValue] = []
  /// The person's tags under other index keys than that of the own invoices.
  private(set) var otherTags: [Digest] = []
  /// The visits of the claims that were calculated, by claim.
  private(set) var bills: [String: [ClaimBill]] = [:]
  /// An own invoice that is linked under another index key than the first one.
  private(set) var invoiceUnderOtherKey: String?
  /// The own invoice whose file names the person, if the chain has several index keys.
  private(set) var namingInvoices: [InvoiceState] = []
  private let session: Session
  private let purpose: String
  private let person: String?

  /// A member without the index key finds nothing.
  package init(around names: [String], for purpose: String, by person: String?, in session: Session)
    async throws
  {
    self.session = session
    self.purpose = purpose
    self.person = person
    let ledger = session.ledger
    guard !names.isEmpty, try await session.member().isKeeper else { return }
    let values = try await ledger.allValues(of: names.map(Invoices.asset)).compactMap(\.self)
    own = values.compactMap { InvoiceState(stored: $0.value) }
    linked = values
    tags = values.flatMap { $0.subjects?.subjects ?? [] }.compactMap { Digest($0.tag.octets) }
    invoiceUnderOtherKey =
      values.first { value in
        value.subjects?.subjects.contains { $0.tag.first != tags.first?.bytes.first } ?? false
      }?.asset.key
    let indexes = try await ledger.blindIndexes(for: session.identity)
    if indexes.count > 1 { namingInvoices = own.prefix(1).filter(\.hasFile) }
    if let file = try await files(of: namingInvoices).values.first,
      let payer = try? file.invoice(readBy: InvoiceParser()).payer.identifier
    {
      otherTags = indexes.map { $0.person(payer) }.filter { !tags.contains($0) }
      tags += otherTags
    }
    let issueYears = own.map(\.facts.issueDay.year)
    let lastYear = max(session.thisYear, issueYears.max() ?? 0)
    let yearBeforeIssue = max(1, issueYears.min() ?? lastYear) - 1
    let firstYear = max(lastYear - Self.yearsMax, yearBeforeIssue)
    for value in try await ledger.records(
      of: [InvoiceContract.name, Claims.name], in: firstYear...lastYear,
      concerning: Set(tags).sorted { $0.hex < $1.hex })
    {
      if value.asset.namespace == Claims.name {
        if let claim = ClaimState(own: value.value) { claims.append((value.asset.key, claim)) }
        bills[value.asset.key] = value.calculation.bills
        linked.append(value)
      } else if !names.contains(value.asset.key), let invoice = InvoiceState(stored: value.value) {
        others.append(invoice)
      }
    }
    // A copy that has replaced a claimed printout is in no list until it is linked again, and
    // one member links it. It stays the patient's unless the link has made that claim a debt (I32).
    let unlisted = Set(claims.filter(\.value.isGranted).flatMap(\.value.facts.invoices))
      .subtracting(names + others.map(\.asset.key))
    guard !unlisted.isEmpty else { return }
    for value in try await session.visible(unlisted.sorted().map(Invoices.asset)).values {
      guard let invoice = InvoiceState(stored: value.value) else { continue }
      let isOwed = invoice.postings.contains { $0.owed || $0.transfer == .overpaid }
      if let patient = value.patient, isOwed || tags.contains(patient) { continue }
      others.append(invoice)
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

  /// The settlements that may be of one visit with an own invoice that has none. An e-invoice is
  /// compared with a settlement's invoice instead, unless that one is hidden.
  func likeSettlements() async throws -> [TreatmentDoubt] {
    let unsettled = own.filter { $0.hasTyped ? !$0.hasLink : $0.lacksSettlement }
    let tags = Set(tags).sorted { $0.hex < $1.hex }
    guard !unsettled.isEmpty, !tags.isEmpty else { return [] }
    let lists = try await session.ledger.records(
      SettlementState.self, of: Settlements.name,
      near: unsettled.flatMap { invoice in tags.map { ($0.bytes, invoice.facts.issueDate) } })
    var doubts: [TreatmentDoubt] = []
    for (invoice, lists) in zip(unsettled, lists.chunks(of: tags.count)) {
      for (name, settlement) in lists.joined()
      where settlement.isInForce && Treatment(invoice).compare(with: settlement) != .different {
        // The calculation deducts an equal settlement that has no invoice.
        let isNear = settlement.facts.totalFen != invoice.facts.amountFen
        let isUncounted = isNear && settlement.paidInvoice.isEmpty
        if !invoice.hasTyped, !isUncounted, try await !isHidden(settlement.paidInvoice) { continue }
        doubts.append(
          TreatmentDoubt(
            invoice: invoice.asset.key, rival: Settlements.asset(name), isOfPaper: invoice.hasTyped)
        )
      }
    }
    return doubts
  }

  /// Whether this chain has an invoice that is not linked to the person.
  private func isHidden(_ invoice: String) async throws -> Bool {
    let assets = [invoice, InvoiceContract.tenDigitSpelling(of: invoice)].map(Invoices.asset)
    guard !invoice.isEmpty, !(own + others).contains(where: { assets.contains($0.asset) }) else {
      return false
    }
    return try await session.ledger.read(InvoiceState.self, assets).contains { $1.counts }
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
  package func checkNotPaid(except name: String) async throws {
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

  /// Refuses an invoice that another granted claim has counted. An invoice that was granted nothing
  /// has no posting, and has used up deductible nevertheless.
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
    let identity = session.identity
    let readable = invoices.filter { !$0.head.contents(readableBy: identity.member).isEmpty }
    let assets = Set(readable.filter { !$0.isAnnulled }.map(\.asset)).sorted { $0.key < $1.key }
    var files: [AssetID: InvoiceFiles] = [:]
    for part in assets.chunks(of: ClaimContract.Limit.records) {
      let use = try await session.openForToday(part, for: purpose, by: person)
      try await session.invoiceFiles(of: part, under: use) { files[$0] = $1 }
    }
    return files
  }
}
