internal import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire

/// The claims whose policies, catalogues or codes have changed for their days of care,
/// after their assessment (P9). A batch's last review calculates them again.
package struct BackdatedClaims {
  private struct Claim: Sendable {
    let name: String
    let state: ClaimState
    let stored: ClaimCalculation
    let assessedMs: UInt64
    /// The approvals and arrivals that concern it.
    var changes: [AssetEvent] = []

    /// A changed catalogue or code table. Only the invoices' lines tell whether the change matters.
    var changedCatalogue: String? {
      changes.map(\.asset.key).first(where: (stored.catalogues + stored.codes).contains)
    }
  }

  private static let namedMax: Int = 20

  private let session: Session
  private var claims: [Claim] = []

  package init(among values: [ProvenValue], in session: Session) async throws {
    self.session = session
    let granted = values.compactMap { value in
      ClaimState(own: value.value).map { (value: value, claim: $0) }
    }.filter { $0.claim.hasVisits && $0.claim.grantedFen > 0 }
    if granted.contains(where: { $0.value.closed == nil }) {
      try await session.requireKeeper()
    }
    let names = Set(granted.flatMap(\.value.calculation.publications)).sorted()
    let backdated = try await session.ledger
      .read(PublicationState.self, names.map(Publications.asset)).filter { $1.backdatedMs > 0 }
    guard !backdated.isEmpty else { return }
    let assessments = try await session.ledger.each(of: granted) { ledger, one -> AssetEvent? in
      // A handler may state a later day, but no claim is assessed before its own year (CL20).
      let publications = one.value.calculation.publications
      guard
        let newestMs = backdated.filter({ publications.contains($0.name) })
          .map(\.value.backdatedMs).max(),
        one.claim.facts.day.year <= CalendarDate(atMs: newestMs).year,
        let assessed = try await ledger.events(of: one.value.asset, since: 0)
          .last(where: { $0.operation == "assess" }), assessed.timeMs <= newestMs
      else { return nil }
      return assessed
    }
    var height = UInt64.max
    for case ((let value, let claim), let assessed?) in zip(granted, assessments) {
      let stored = value.calculation
      // An event of an earlier chain may have that chain's height.
      height = min(height, assessed.origin == nil ? assessed.height : 0)
      claims.append(
        Claim(name: value.asset.key, state: claim, stored: stored, assessedMs: assessed.timeMs))
    }
    guard !claims.isEmpty else { return }
    try await addChanges(of: backdated.map(\.name), since: height)
    claims.removeAll(where: \.changes.isEmpty)
  }

  private mutating func addChanges(of names: [String], since height: UInt64) async throws {
    let events = try await session.ledger.each(of: names) {
      try await $0.events(of: Publications.asset($1), since: height)
    }.flatMap(\.self)
    let days = try await session.ledger.each(of: events) { try await $0.firstDay(changedBy: $1) }
    for (event, day) in zip(events, days) {
      let name = event.asset.key
      for (index, claim) in claims.enumerated()
      where day != 0 && claim.assessedMs <= event.timeMs && claim.stored.publications.contains(name)
        && claim.stored.bills.contains(where: { day <= $0.careDate })
      {
        claims[index].changes.append(event)
      }
    }
  }

  /// Refuses a changed catalogue, for a claim's reviewer who cannot open the invoices.
  func checkCatalogues() throws {
    guard let name = claims.compactMap(\.changedCatalogue).first else { return }
    throw LedgerClientFault(BenefitCause.yearChanged, "catalogue", name)
  }

  /// Refuses claims that are due less, or have no amount any more. One that is due more is paid,
  /// and then corrected.
  package func checkAmounts(by person: String?) async throws {
    var stopped = try await session.each(of: claims.filter { $0.changedCatalogue == nil }) {
      try await Self.stop(of: $1, by: person, in: $0)
    }.compactMap(\.self)
    // Each of these opens its invoices under a ground of its own, which is a transaction.
    for claim in claims where claim.changedCatalogue != nil && stopped.count < Self.namedMax {
      if let stop = try await Self.stop(of: claim, by: person, in: session) { stopped.append(stop) }
    }
    guard !stopped.isEmpty else { return }
    let named = stopped.prefix(Self.namedMax).joined(separator: " ")
    throw LedgerClientFault(BenefitCause.dueLess, "claims", named)
  }

  /// Calculates a claim again.
  /// - Returns: The claim's name with the cause, if it must not be paid.
  private static func stop(of claim: Claim, by person: String?, in session: Session) async throws
    -> String?
  {
    var assessing = AssessClaim(repeating: claim.stored, of: claim.name)
    if claim.changedCatalogue != nil {
      try await session.letOpen(&assessing, claim.state, claim.stored, by: person)
    }
    let result: AssessedClaim
    do { result = try await assessing.calculate(claim.state.facts, in: session) } catch {
      guard error.stopsCalculation else { throw error }
      return "\(claim.name) (\(error))"
    }
    guard !result.isUnopened else {
      let invoices = claim.stored.bills.map(\.invoice).joined(separator: " ")
      throw LedgerClientFault(BenefitCause.notOpened, claim.name, invoices)
    }
    let old = claim.state.coveredFen
    let new = result.coveredFen
    return new < old ? "\(claim.name) (\(Fen(rawValue: old)) → \(Fen(rawValue: new)))" : nil
  }

  /// Refuses a batch whose last review could not know of a change. A treasurer opens no invoices.
  package func checkReview(of batch: String) async throws {
    guard let newest = claims.flatMap(\.changes).max(by: { $0.timeMs < $1.timeMs }) else {
      return
    }
    let review = try await session.ledger.events(of: Funds.asset(batch), since: 0)
      .last { $0.operation == "approve" }
    guard review?.timeMs ?? 0 <= newest.timeMs else { return }
    throw LedgerClientFault(BenefitCause.olderReview, "publication", newest.asset.key)
  }
}

extension AssessedClaim {
  /// Whether the member tried to open the invoices, and could not.
  var isUnopened: Bool { notes.contains { $0.refusalCode == BenefitCause.notOpened.name } }
}

extension ClaimCalculation {
  /// The publications from which the amount follows; none for a typed one.
  fileprivate var publications: [String] {
    typed ? [] : policies.map { String($0.name.prefix { $0 != "/" }) } + catalogues + codes
  }
}
