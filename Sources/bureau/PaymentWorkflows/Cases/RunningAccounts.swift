internal import BuiltinContracts
package import ChainWorkflows
package import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// One running account for each institution, insurance and fund, across its years (PT9).
///
/// An account has the claims that are approved and not paid, and what each year's next adjustment
/// or clearing would grant. It leaves out a month's own debt, which the next month sets off.
struct RunningAccounts: Sendable {
  /// The claims of the accounts, by name.
  private(set) var claims: [String: ClaimState] = [:]
  /// The amounts that no claim has asked for yet, by year.
  private(set) var unclaimedFen: [Debtor: [UInt32: Int64]] = [:]
  /// The years whose plans give no due.
  private(set) var stopped: Set<YearParty> = []
  /// The years that the member cannot calculate, with the cause.
  private(set) var unread: [YearParty: Objection] = [:]
  /// The newest calculated statement of each year.
  private var newest: [YearParty: String] = [:]

  /// Reads the accounts that can be negative: those with case tables, a clearing, a RECOVERY or a
  /// debt.
  /// - Parameters:
  ///   - paying: The claims that a batch pays out; `nil` to read all accounts of the agency.
  init(paying: [ClaimFacts]?, by person: String?, in session: Session) async throws {
    let ledger = session.ledger
    let member = try await session.member()
    let registers = try await ledger.standing().registers
    let paid = paying.map { Set($0.map(\.debtor.payer)) }
    let isWanted = { (party: YearParty) in
      let debtor = party.month.debtor
      return paid?.contains(debtor) ?? (debtor.isOf(member.organisation, registers) == true)
    }
    let statements = try await ledger.calculatedStatements(
      to: paid.map { Set($0.map(\.facts.institution)) }
    )
    .filter { isWanted($1.facts.party) }
    for (name, statement) in statements { newest[statement.facts.party] = name }
    let clearings = Set((paying ?? []).filter { $0.basisRecord == .clearing }.map(\.party))
    let parties = Set(newest.keys).union(clearings)
    guard member.isKeeper else {
      for party in parties { unread[party] = DueCheck.needsKey }
      return
    }
    let owing = try await ledger.owingClaims(among: ledger.debtList()).filter {
      !$1.facts.institution.isEmpty && $1.facts.business != .between && isWanted($1.facts.party)
    }
    let recoveries = try await ledger.openRecoveries(of: paid, upTo: session.thisYear)
    let years = parties.union((owing + recoveries).map(\.value.facts.party).filter(isWanted))
    let concerned = Set(years.map(\.month.debtor))
    let paidYears = (paying ?? []).filter { concerned.contains($0.debtor.payer) }.map(\.party)
    for (year, parties) in Dictionary(grouping: years.union(paidYears), by: \.year) {
      let all = try await ledger.claims(of: parties.sorted().map(\.month.debtor), inYears: [year])
      claims.merge(all.filter(\.value.isGranted).map { ($0, $1) }) { $1 }
    }
    claims.merge(owing.map { ($0, $1) }) { $1 }
    try await calculate(
      parties, clearing: clearings, statements, isLook: paying == nil, by: person, in: session)
  }

  /// Calculates each year that is not cleared, or has changed since its clearing.
  private mutating func calculate(
    _ parties: Set<YearParty>, clearing: Set<YearParty>, _ statements: Named<StatementState>,
    isLook: Bool, by person: String?, in session: Session
  ) async throws {
    let withTables = Set(statements.filter(\.value.isCaseTable).map(\.value.facts.party))
    let sorted = parties.sorted()
    let values = try await session.ledger.bytes(of: sorted.map(\.month.year))
    let lastClearings = Dictionary(
      zip(sorted, values.map { ClaimYear(stored: $0)?.clearings.last })
    ) { $1 }
    .compactMapValues(\.self)
    let calculated = lastClearings.filter { CaseRecord(naming: $1) == .clearing }
    let whole = try await session.reopened(among: calculated, statements).union(clearing)
    let adjusted = withTables.subtracting(calculated.keys).subtracting(whole)
    for year in Set(whole.union(adjusted).map(\.year)).sorted() {
      var books = try await CaseBooks(of: year, by: person, in: session)
      books.isLook = isLook
      for (group, allSettlements) in [(adjusted, false), (whole, true)] {
        for part in group.filter({ $0.year == year }).sorted().chunks(of: CaseBooks.partiesAtOnce) {
          let years = try await books.years(of: part, allSettlements: allSettlements)
          for (party, read) in zip(part, years) {
            add(read, of: party, isWhole: allSettlements, isPaid: clearing.contains(party))
          }
        }
      }
    }
  }

  /// - Parameter isPaid: The batch pays its clearing, which takes every debt for repaid.
  private mutating func add(
    _ read: CaseBooks.Year, of party: YearParty, isWhole: Bool, isPaid: Bool
  ) {
    guard case .success(let year) = read else {
      if case .failure(let objection) = read { unread[party] = objection }
      return
    }
    guard year.stop == nil else {
      stopped.insert(party)
      return
    }
    for fund in year.adjustedFunds {
      var fen = year.adjustment(of: fund).total
      if fund == .pooled, isWhole {
        fen = year.clearingFen + (isPaid ? 0 : year.months.map(\.excessFen).sum)
      }
      unclaimedFen[party.month.month(of: fund).debtor, default: [:]][party.year] = fen
    }
  }

  /// The money that each fund still owes once a batch has paid these claims; negative if they pay
  /// too much.
  func balances(after paid: [ClaimState]) -> [Debtor: Int64] {
    let open = Dictionary(grouping: claims.values, by: \.facts.debtor)
    let payments = Set(paid.map(\.payment))
    return Dictionary(grouping: paid, by: \.facts.debtor).reduce(into: [:]) { balances, entry in
      let (debtor, paid) = entry
      let ownYears = Set(paid.map(\.facts.party.year))
      // Another year's surplus has had no review, so it covers nothing.
      let unclaimed = unclaimedFen[debtor, default: [:]].map {
        ownYears.contains($0) ? $1 : min(0, $1)
      }
      let own = open[debtor, default: []]
      let approved = own.filter { $0.status == .approved && $0.isInAccount }
      // Nor does another payment's surplus: it may have passed this check already.
      let underWay = own.filter { $0.status == .paying && !payments.contains($0.payment) }
      let owed = Dictionary(grouping: underWay.filter(\.isInAccount), by: \.payment).values
        .map { min(0, $0.map(\.openFen).sum) }
      let paidTwice = own.filter { $0.status == .paid }.map { min($0.paidTwiceFen, $0.owedFen) }
      balances[debtor] = unclaimed.sum + approved.map(\.openFen).sum + owed.sum - paidTwice.sum
    }
  }

  /// Each year's negative balance, without the claims that the ledger lists as debts of their own.
  /// A claim in a batch counts only with the others of its payment.
  var debts: [Debt] {
    let open = claims.filter {
      [.approved, .paying].contains($1.status) && $1.isInAccount && $1.owedFen == 0
    }.sorted { $0.key < $1.key }
    let payments = Dictionary(grouping: open.filter { $1.status == .paying }, by: \.value.payment)
    let collected = payments.values.filter { $0.map(\.value.openFen).sum < 0 }
    let approved = Dictionary(grouping: open.filter { $1.status == .approved }) {
      $1.facts.party.month.month(of: $1.facts.fund)
    }
    let calculated = unclaimedFen.flatMap { debtor, years in
      years.keys.map { debtor.month(LedgerMonth.december(of: $0).number) }
    }
    let ofYears = Set(calculated).union(approved.keys).compactMap { december in
      let fen = unclaimedFen[december.debtor]?[december.party.year] ?? 0
      return debt(of: december, approved[december] ?? [], unclaimedFen: fen)
    }
    let ofPayments = collected.compactMap { debt(of: $0[0].value.facts, $0, unclaimedFen: 0) }
    return (ofYears + ofPayments).sorted {
      ($0.institution, $0.insurance, $0.fund ?? "", $0.period, $0.fen)
        < ($1.institution, $1.insurance, $1.fund ?? "", $1.period, $1.fen)
    }
  }

  private func debt(
    of month: ClaimFacts, _ claims: [(key: String, value: ClaimState)], unclaimedFen: Int64
  ) -> Debt? {
    let fen = claims.map(\.value.openFen).sum + unclaimedFen
    guard fen < 0 else { return nil }
    let owing = claims.filter { $1.grantedFen < 0 }
    let statement = unclaimedFen < 0 ? newest[month.party].map(Statements.asset) : nil
    let causes = owing.map { Claims.asset($0.key) } + [statement].compactMap(\.self)
    let period = unclaimedFen < 0 ? month.period : owing.first?.value.facts.period ?? month.period
    return Debt(balanceOf: month.debtor, in: period, fen: -fen, causes: causes.map { "\($0)" })
  }
}

extension Debtor {
  /// The same institution and insurance in the pooled fund.
  fileprivate var payer: Debtor { facts.month(of: .pooled).debtor }
}

extension ClaimState {
  /// Whether it is an institution's month, clearing, RECOVERY or adjustment, or corrects the last.
  /// A RECOVERY of a second payment is left out: that payment's claims have the debt.
  var isInAccount: Bool {
    let takesBack =
      facts.business == .recovery && !facts.institution.isEmpty && facts.basisPayment == nil
    return facts.business == .month || facts.business == .clearing || facts.isAdjustment
      || takesBack || CaseRecord(naming: facts.corrects) == .adjustment
  }

  /// Whether it asks for money of the account that has not come.
  var takesMoneyBack: Bool { isInAccount && [.approved, .paying].contains(status) && openFen < 0 }

  /// Its grant, without the debt that the fund has given up.
  fileprivate var openFen: Int64 { grantedFen + (grantedFen < 0 ? debt.writtenOffFen : 0) }
}

extension Session {
  /// All open debts to the member's organisation. It opens the case tables of the years that are
  /// not cleared, or have changed since, to find the institutions' negative balances.
  package func allDebts(by person: String?) async throws -> [Debt] {
    let listed = try await debts()
    let accounts = try await RunningAccounts(paying: nil, by: person, in: self)
    for (party, objection) in accounts.unread.sorted(by: { $0.key < $1.key }) {
      notify("warning: \(party.institution) may owe more for \(party.year): \(objection.reason)")
    }
    return listed + accounts.debts
  }
}
