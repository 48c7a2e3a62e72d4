internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// The claims of a batch whose policies, catalogues or codes have had a backdated approval since
/// the day of their application (P9). The batch's last review calculates them again.
struct BackdatedClaims {
  private static let namedMax: Int = 20

  private let session: Session
  private var claims: [(name: String, state: ClaimState, stored: ClaimCalculation)] = []
  /// The time of each such publication's newest backdated approval.
  private var changedMs: [String: UInt64] = [:]

  init(of batch: WholeBatch, in session: Session) async throws {
    let names = batch.ordered.map(\.state.facts).filter(\.institution.isEmpty).flatMap(\.claims)
    try await self.init(among: session.visible(names.map(Claims.asset)).values, in: session)
  }

  init(among values: [ProvenValue], in session: Session) async throws {
    self.session = session
    let granted = values.compactMap { value in ClaimState(own: value.value).map { (value, $0) } }
      .filter { $1.hasVisits && $1.grantedFen > 0 }
    if granted.contains(where: { $0.0.closed == nil }),
      try await session.ledger.standing().settings.safeguards.contains(.authors)
    {
      try await session.keeper()
    }
    let names = Set(granted.flatMap(\.0.calculation.publications)).sorted()
    let backdated = try await session.ledger
      .read(PublicationState.self, names.map(Publications.asset)).filter { $1.backdatedMs > 0 }
    for (value, claim) in granted where !backdated.isEmpty {
      let stored = value.calculation
      let own = backdated.filter {
        stored.publications.contains($0)
          && claim.facts.date <= CalendarDate(atMs: $1.backdatedMs).number
      }
      for (name, publication) in own { changedMs[name] = publication.backdatedMs }
      if !own.isEmpty { claims.append((value.asset.key, claim, stored)) }
    }
  }

  /// Refuses claims that are due less, or have no amount any more. One that is due more is paid,
  /// and then corrected.
  func checkAmounts(by person: String?) async throws {
    var stopped: [String] = []
    for (name, claim, stored) in claims where stopped.count < Self.namedMax {
      var work = AssessClaim(repeating: stored, of: name)
      if (stored.catalogues + stored.codes).contains(where: changedMs.keys.contains) {
        try await session.letOpen(&work, claim, stored, by: person)
      }
      do {
        let result = try await work.calculate(claim.facts, in: session)
        if let closed = result.notes.first(where: { $0.refusalCode == BenefitCause.notOpened.name })
        {
          throw closed
        }
        guard result.coveredFen < claim.coveredFen else { continue }
        stopped.append(
          "\(name) (\(Fen(rawValue: claim.coveredFen)) → \(Fen(rawValue: result.coveredFen)))")
      } catch  where error.stopsCalculation {
        stopped.append("\(name) (\(error))")
      }
    }
    guard !stopped.isEmpty else { return }
    throw LedgerClientFault(BenefitCause.dueLess, "claims", stopped.joined(separator: " "))
  }

  /// Refuses a batch whose last review could not know of a change. A treasurer opens no invoices.
  func checkReview(of batch: String) async throws {
    guard let newest = changedMs.max(by: { ($0.value, $0.key) < ($1.value, $1.key) }) else {
      return
    }
    let review = try await session.ledger.events(of: Funds.asset(batch), since: 0)
      .last { $0.operation == "approve" }
    guard review?.timeMs ?? 0 <= newest.value else { return }
    throw LedgerClientFault(BenefitCause.olderReview, "publication", newest.key)
  }
}

extension ClaimCalculation {
  /// The publications from which the amount follows; none for a typed one.
  fileprivate var publications: [String] {
    typed ? [] : policies.map { String($0.name.prefix { $0 != "/" }) } + catalogues + codes
  }
}
