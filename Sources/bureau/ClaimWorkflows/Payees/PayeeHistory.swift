package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The right by which somebody else than the patient holds the account (代领). The second person
/// states it, and the reason of the confirmation keeps it.
package enum PayeeRelation: String, CaseIterable, Sendable {
  /// The patient named this holder and account, with a code by SMS.
  case proxy
  /// These show their originals to the second person. A carer acts for a patient who cannot.
  case guardian, heir, carer

  /// The beginning of the confirmation's reason.
  var statement: String { "holder: \(rawValue)." }
}

extension Session {
  /// The newest approved months of an institution, among which its last paid one is looked for.
  private static let monthsBack: Int = 4

  /// The refusal of a confirmation after which a batch's review would miss a relation. Only a
  /// reviewer is sure to open the same papers as that review.
  func missingRelation(
    of entry: PayeeEntry, _ claim: ClaimState, by person: String?,
    _ parser: InvoiceParser = InvoiceParser()
  ) async throws -> Words? {
    let asset = Claims.asset(entry.claim)
    guard entry.relation == nil, claim.payee.confirmedBy.isEmpty, claim.facts.institution.isEmpty,
      !claim.facts.records.isEmpty, try await member().roles.contains(AccountContract.reviewer),
      try await ledger.value(of: asset).fact?.subjects?.namesOnlyPatient == true
    else { return nil }
    let readable = try await visible([asset] + claim.facts.records).values.filter {
      Records.head(of: $0.value)?.contents(readableBy: identity.member).isEmpty == false
    }.map(\.asset)
    guard readable.contains(where: { $0 != asset }) else { return nil }
    for records in readable.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(
        papers: records, of: entry.claim, sealed: claim.head.contents, by: person ?? identity.member
      )
      for record in records where record != asset {
        guard let name = try await patientName(in: record, under: use, parser),
          !name.isSameName(as: entry.name)
        else { continue }
        return "claim.no_relation: the holder is not the payer on the invoices of \(entry.claim): "
          + "state the relation, or return the claim"
      }
    }
    return nil
  }

  private func patientName(in record: AssetID, under use: AssetID, _ parser: InvoiceParser)
    async throws -> String?
  {
    guard record.namespace == InvoiceContract.name else {
      let file = try await content(of: record, under: use)
      return (try? FileReader().read(ByteSource(file)))?.content.personName
    }
    let files = try await ledger.invoiceFiles(
      of: record, under: use, by: identity, timeMs: clock.nowMs())
    let payer = await onThread { try? files.invoice(readBy: parser).payer }
    return payer?.type == .person ? payer?.name : nil
  }

  /// The claims whose payee was last paid to another account. A member without the index key finds
  /// none.
  package func withChangedAccount(
    _ rows: [(payee: Payee, payment: ProvenValue)], _ claims: [String: ClaimState]
  ) async throws -> Set<String> {
    guard try await member().isKeeper else { return [] }
    var lastPaid = try await lastPaidMonths(before: claims)
    let names = rows.map { FundPaymentState(stored: $0.payment.value)?.facts.claims.first ?? "" }
    let withoutMonth = zip(names, rows).filter { name, _ in lastPaid[name] == nil }
    let earlier = try await lastPaidClaims(
      before: withoutMonth.map { _, row in row.payment }, claims)
    let states = try await values(ClaimState.self, of: earlier.compactMap(\.self))
    for case ((let name, _), let asset?) in zip(withoutMonth, earlier) {
      lastPaid[name] = states[asset].map { (asset.key, $0) }
    }
    guard !lastPaid.isEmpty else { return [] }
    let indexes = try await ledger.blindIndexes(for: identity)
    return Set(
      zip(names, rows.map(\.payee)).filter { name, row in
        guard let (key, paid) = lastPaid[name], paid.hasPayee else { return false }
        return paid.details(key, row.name, row.account, indexes, ledger.suite) == nil
      }.map(\.0))
  }

  /// For each institution's claim its last paid month, found without a request for each payee.
  private func lastPaidMonths(before claims: [String: ClaimState]) async throws
    -> [String: (String, ClaimState)]
  {
    let yearAssets = claims.filter { !$1.facts.institution.isEmpty }.mapValues(\.facts.years)
    let years = try await values(ClaimYear.self, of: yearAssets.values.flatMap(\.self))
    let earlier = yearAssets.mapValues { assets in
      assets.flatMap { years[$0]?.approved ?? [] }.suffix(Self.monthsBack)
        .map { Claims.asset($0.claim) }
    }
    let months = try await values(ClaimState.self, of: earlier.values.flatMap(\.self))
    return earlier.compactMapValues { assets in
      assets.compactMap { asset in months[asset].map { (asset.key, $0) } }
        .last { $1.status == .paid }
    }
  }

  /// For each payment a claim of the payment that it evens out, or else of its payee's last paid
  /// one in that year or the year before.
  private func lastPaidClaims(before payments: [ProvenValue], _ claims: [String: ClaimState])
    async throws -> [AssetID?]
  {
    let facts = payments.map { FundPaymentState(stored: $0.value)?.facts ?? FundPayment() }
    let lists = zip(payments, facts).map { value, facts in
      [facts.day.year, facts.day.year - 1].map { year in
        value.subjects?.subjects.first.map {
          Records.list(of: Payments.name, tag: $0.tag.octets, year: year)
        } ?? Payments.list(of: "institution", facts.institution, "\(year)")
      }
    }
    let totals = try await values(RecordTotals.self, of: lists.flatMap(\.self))
    let inBatch = Dictionary(lists.map { ($0[0], UInt64(1)) }, uniquingKeysWith: +)
    return try await each(of: Array(zip(facts, lists))) { session, payment in
      let (facts, lists) = payment
      let evened = facts.claims.compactMap { claims[$0]?.facts.basisPayment }
      var last = try await session.visible(evened).values.first
      for list in lists where last == nil {
        let hasOtherPayments = (totals[list]?.records ?? 0) > (inBatch[list] ?? 0)
        guard hasOtherPayments else { continue }
        last = try await session.ledger.records(of: Payments.name, in: [list]).records.last {
          FundPaymentState(stored: $0.value).map { $0.status == .paid && $0.facts.amountFen > 0 }
            ?? false
        }
      }
      return FundPaymentState(stored: last?.value)?.facts.claims.first.map(Claims.asset)
    }
  }
}

extension ClaimFacts {
  /// The institution's totals for the year before the claim's period, and for that period's year.
  /// The claim's own fund comes before the pooled fund, which has the most months.
  fileprivate var years: [AssetID] {
    (fund == .pooled ? [.pooled] : [fund, .pooled]).flatMap { fund in
      [periodMonth.twelveMonthsEarlier, periodMonth].map { month(of: fund, in: $0.number).year }
    }
  }
}

extension RemoteLedger {
  /// The version of a claim in its first payment, if it had one payee and took no step twice.
  static let plainVersion: UInt32 = 7

  /// The claims that had another payee before their present one.
  package func withChangedPayee(among claims: [String: ClaimState]) async throws -> Set<String> {
    try await withSeveralPayees(
      among: claims.filter { $1.hasPayee && $1.head.version > Self.plainVersion }.keys.sorted())
  }

  /// The named claims, of any version, whose trails show more than one payee.
  func withSeveralPayees(among names: [String]) async throws -> Set<String> {
    var changed: Set<String> = []
    for case let value? in try await allValues(of: names.map(ClaimContract.payee)) {
      // A payee's events are entries and openings. Only a claim with a second entry needs its
      // trail.
      let openings = Records.head(of: value.value)?.openings.map { UInt64($0.count) } ?? []
      guard value.leaf.sequence > openings.reduce(0, +) else { continue }
      let commitments = try await payeeSteps(of: value.asset.key).map(\.commitment)
      if Set(commitments).count > 1 { changed.insert(value.asset.key) }
    }
    return changed
  }

  /// The relation that the second person stated for a claim's present payee.
  package func relation(ofPayee claim: ClaimState, named name: String) async throws
    -> PayeeRelation?
  {
    claim.payee.confirmedBy.isEmpty ? nil : try await lastRelation(ofPayeeOf: name)
  }

  /// The relation in the newest entry or confirmation of a claim's payee.
  package func lastRelation(ofPayeeOf name: String) async throws -> PayeeRelation? {
    let reason = try await payeeSteps(of: name).last?.reason ?? ""
    return PayeeRelation.allCases.first { reason.hasPrefix($0.statement) }
  }

  /// The entries and confirmations of a claim's payees, the oldest first.
  func payeeSteps(of name: String) async throws -> [ClaimNamePayee] {
    let events = try await trail(of: Claims.asset(name)).fact?.events ?? []
    return events.filter { $0.operation == ClaimMethods.namePayee.name }
      .compactMap { try? ClaimNamePayee(strict: $0.details, limit: Limits.argumentBytes) }
  }
}
