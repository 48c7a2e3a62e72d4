internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

/// The claims of a batch that go to an institution whose running account they would leave negative
/// (PT9). A month's claim is right by itself, and a clearing was right at its approval, so only a
/// batch's review sees this.
struct Overpayments: Sendable {
  private static let namedMax: Int = 20

  /// The claims that the last review refuses.
  private var refused: Set<String> = []
  /// The months that are advanced by item, while their plan gives no due.
  private var advanced: Set<String> = []
  /// Why the member could not calculate some of the refused claims.
  private var obstacle: Objection?
  /// The amounts that the refused claims' institutions would owe.
  private var owedFen: [Debtor: Int64] = [:]
  /// Their claims that take money back, and are not in this batch's outward payments.
  private var owing: [Debtor: [String]] = [:]
  private let claims: [String: ClaimState]

  /// - Parameter outward: The claims of the payments that go out.
  init(among outward: [String: ClaimState], by person: String?, in session: Session) async throws {
    claims = outward.filter { _, claim in
      !claim.facts.institution.isEmpty && (claim.isInAccount || claim.facts.business == .prepayment)
    }
    guard !claims.isEmpty else { return }
    let accounts = try await RunningAccounts(
      paying: claims.values.map(\.facts), by: person, in: session)
    owedFen = accounts.balances(after: Array(claims.values)).filter { $1 < 0 }.mapValues { -$0 }
    for (name, claim) in accounts.claims where claim.takesMoneyBack && outward[name] == nil {
      owing[claim.facts.debtor, default: []].append(name)
    }
    let unread = Dictionary(
      accounts.unread.sorted { $0.key < $1.key }.map { ($0.month.debtor, $1) }
    ) { $1 }
    for (name, claim) in claims.sorted(by: { $0.key < $1.key }) {
      let facts = claim.facts
      let cause = unread[facts.party.month.debtor]
      let isStopped = accounts.stopped.contains(facts.party) && facts.rowKey != nil
      let isUnfounded = isStopped && !facts.isMonthly && claim.grantedFen > 0
      obstacle = obstacle ?? cause
      if cause != nil || isUnfounded || owedFen[facts.debtor] != nil {
        refused.insert(name)
      } else if isStopped {
        advanced.insert(name)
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
    let payments = refused.compactMap { claims[$0] }.map { claim in
      guard let fen = owedFen[claim.facts.debtor] else { return claim.payment }
      let parts = ["\(Fen(rawValue: -fen))"] + owing[claim.facts.debtor, default: []].sorted()
      return "\(claim.payment) (\(parts.joined(separator: " ")))"
    }
    guard !payments.isEmpty else { return }
    let named = Set(payments).sorted().prefix(Self.namedMax)
    throw LedgerClientFault(CaseCause.unadjusted, "payments", named.joined(separator: " "))
  }
}
