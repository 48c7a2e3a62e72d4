internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

/// The claims of a batch that go without their institution's deductions (PT9). A month's claim is
/// right by itself, and a clearing was right at its approval, so only a batch's review sees this.
struct Overpayments: Sendable {
  private static let namedMax: Int = 20

  /// The claims that the last review refuses.
  private var refused: Set<String> = []
  /// The months that are advanced by item, while their plan gives no due.
  private var advanced: Set<String> = []
  /// Why the member could not calculate some of the refused claims.
  private var obstacle: Objection?
  private let claims: [String: ClaimState]

  /// - Parameter outward: The claims of the payments that go out.
  init(among outward: [String: ClaimState], by person: String?, in session: Session) async throws {
    claims = outward.filter { $1.facts.rowKey != nil && !$1.facts.institution.isEmpty }
    guard !claims.isEmpty else { return }
    let isKeeper = try await session.member().isKeeper
    let byYear = Dictionary(grouping: claims.values.map(\.facts), by: \.party.year)
    for (year, facts) in byYear.sorted(by: { $0.key < $1.key }) {
      guard let period = MonthOrYear("\(year)") else { continue }
      let cleared = Set(facts.filter { $0.business == .clearing }.map(\.party))
      let tables = try await WholeMonth(period, in: session).caseTables()
      let withTables = tables.map(\.value.facts.party)
      let adjusted = Set(withTables).intersection(facts.map(\.party)).subtracting(cleared)
      guard !adjusted.isEmpty || !cleared.isEmpty else { continue }
      guard isKeeper else {
        for party in adjusted.union(cleared) { add(party, .failure(DueCheck.needsKey)) }
        continue
      }
      var books = try await CaseBooks(of: year, by: person, in: session)
      for (group, allSettlements) in [(adjusted, false), (cleared, true)] {
        for parties in group.sorted().chunks(of: CaseBooks.partiesAtOnce) {
          let years = try await books.years(of: parties, allSettlements: allSettlements)
          for (party, read) in zip(parties, years) { add(party, read) }
        }
      }
    }
  }

  init(in batch: WholeBatch, by person: String?, in session: Session) async throws {
    let payments = batch.ordered.map(\.state.facts).filter { !$0.institution.isEmpty }
    let names = payments.flatMap(\.claims)
    let claims = try await session.visible(names.map(Claims.asset)).values.compactMap { value in
      ClaimState(stored: value.value).map { (value.asset.key, $0) }
    }
    try await self.init(among: Dictionary(claims) { $1 }, by: person, in: session)
  }

  func contains(_ claim: String) -> Bool { refused.contains(claim) || advanced.contains(claim) }

  /// Refuses a batch's last review.
  func check() throws {
    if let obstacle { throw obstacle }
    let payments = Set(refused.compactMap { claims[$0]?.payment }).sorted().prefix(Self.namedMax)
    guard !payments.isEmpty else { return }
    throw LedgerClientFault(CaseCause.unadjusted, "payments", payments.joined(separator: " "))
  }

  private mutating func add(_ party: YearParty, _ read: CaseBooks.Year) {
    let partyClaims = claims.filter { $1.facts.party == party }
    guard case .success(let year) = read else {
      if case .failure(let objection) = read { obstacle = obstacle ?? objection }
      return refused.formUnion(partyClaims.keys)
    }
    for (name, claim) in partyClaims {
      let fundClaims = partyClaims.values.filter { $0.facts.fund == claim.facts.fund }
      let isUnfounded = year.stop != nil && !claim.facts.isMonthly && claim.grantedFen > 0
      if isUnfounded || year.balance(of: claim.facts.fund, after: fundClaims) < 0 {
        refused.insert(name)
      } else if year.stop != nil {
        advanced.insert(name)
      }
    }
  }
}

extension InstitutionYear {
  /// The money that a fund still owes once these of its claims are paid; negative if they pay too
  /// much. A clearing among them needs a year of which all settlements were read.
  fileprivate func balance(of fund: RecordFund, after paid: [ClaimState]) -> Int64 {
    let isClearing = paid.contains { $0.facts.business == .clearing }
    let nextClaimFen: Int64 =
      if stop != nil { 0 } else if isClearing { clearingFen } else { adjustment(of: fund).total }
    let others = claims.map(\.value).filter { $0.facts.rowKey != nil && $0.facts.fund == fund }
    let approvedFen = others.filter { $0.status == .approved }.map(\.grantedFen).sum
    // An adjustment that is not collected yet is still owed, and a clearing takes every debt for
    // repaid. Another payment's surplus does not count: it may have passed this check already.
    let payments = Set(paid.map(\.payment))
    let inOtherPayments = others.filter { $0.status == .paying && !payments.contains($0.payment) }
    let owed = Dictionary(grouping: inOtherPayments, by: \.payment).values.filter { paymentClaims in
      isClearing || paymentClaims.contains(where: \.facts.isAdjustment)
    }
    return nextClaimFen + approvedFen + owed.map { min(0, $0.map(\.grantedFen).sum) }.sum
  }
}
