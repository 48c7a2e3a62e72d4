internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire

// A settlement that ends after its month was approved leaves a debt, which the institution's next
// month sets off.

/// An institution, as it owes one fund of an insurance.
struct Debtor: Hashable, Sendable {
  let institution: String
  let insurance: String
  var fund: RecordFund = .pooled

  var asset: AssetID { ClaimContract.debtor(institution, insurance: insurance, fund: fund) }

  func month(_ period: UInt32) -> ClaimFacts {
    ClaimFacts(month: period, of: institution, insurance, fund)
  }
}

extension Debtor {
  init?(_ asset: AssetID) {
    let parts = asset.key.split(separator: ":").map(String.init)
    guard parts.count > 1 else { return nil }
    let all = RecordFund.allCases.map {
      Debtor(institution: parts[0], insurance: parts[1], fund: $0)
    }
    guard let debtor = all.first(where: { $0.asset == asset }) else { return nil }
    self = debtor
  }
}

extension ClaimFacts {
  var debtor: Debtor { Debtor(institution: institution, insurance: insurance, fund: fund) }
}

extension InstitutionMonth {
  var debtor: Debtor { facts.debtor }
}

extension RemoteLedger {
  /// Claimed months before a claim's own in which debts of older rules are looked for.
  private static let monthsBack: Int = 3

  /// The ledger's entries of those debtors that have one.
  func entries(of debtors: [Debtor]) async throws -> [Debtor: ClaimDebtor] {
    guard !debtors.isEmpty, try await standing().settings.has(.debts) else { return [:] }
    let values = try await bytes(of: debtors.map(\.asset))
    return Dictionary(zip(debtors, values)) { $1 }.compactMapValues(ClaimDebtor.init(stored:))
  }

  /// The months for which institutions may owe: the sums of now, and the debt that the ledger has.
  /// - Parameter period: Also the months before this one, if older rules may have left a debt.
  func months(owedBy debtors: [Debtor], before period: UInt32? = nil) async throws
    -> [(month: InstitutionMonth, notedFen: Int64)]
  {
    let entries = try await entries(of: debtors)
    var earlier: [Debtor: [UInt32]] = [:]
    if let period, !genesis.settings.has(.debts) {
      earlier = try await claimedMonths(of: debtors, before: period)
    }
    let wanted = debtors.flatMap { debtor in
      Set((entries[debtor]?.months.map(\.period) ?? []) + earlier[debtor, default: []]).sorted()
        .map(debtor.month)
    }
    var all: [InstitutionMonth] = []
    for part in wanted.chunks(of: WholeMonth.claimsAtOnce) { all += try await months(part) }
    return all.map { month in
      (month, entries[month.debtor]?.months.first { $0.period == month.period }?.fen ?? 0)
    }
  }

  /// An approved RECOVERY of a month whose debt a row's claim takes back. The ledger cannot tell
  /// whether it was for the same settlements, unless it has a basis of its own.
  func recovery(repeatedBy row: MonthRow) async throws -> String? {
    let (own, due) = (row.month.period, row.unclaimedFen)
    let owed = due < 0 ? [own] : row.debts?.setOffs(in: own, due: due).map(\.period) ?? []
    for (name, month) in try await grantedClaims(of: row.month.debtor, in: owed)
    where month.recovery.approvedFen > 0 {
      let names = try await events(of: Claims.asset(name), since: 0)
        .filter { $0.operation == "recovery" }
        .map { try RecordListed(strict: $0.details, limit: Limits.valueBytes).record }
      let claims = try await read(ClaimState.self, names.map(Claims.asset))
      if let open = claims.first(where: { $1.isGranted && $1.facts.basis.isEmpty }) {
        return open.name
      }
    }
    return nil
  }

  /// Whether settlements ended after a month's approval, also if their money is back already.
  func wasOverclaimed(_ facts: ClaimFacts) async throws -> Bool {
    let month = try await InstitutionMonth(facts, in: self)
    let asked = try await grantedClaims(of: facts.debtor, in: [facts.period])
      .reduce(0) { $0 + max(0, $1.value.facts.askedFen) }
    return month.unclaimedFen < 0 || month.claimedFen < asked
  }

  private func grantedClaims(of debtor: Debtor, in periods: [UInt32]) async throws
    -> Named<ClaimState>
  {
    try await grantedClaims(of: debtor, inYears: Set(periods.map { $0 / 100 }).sorted()).filter {
      $1.facts.business == .month && periods.contains($1.facts.period)
    }
  }

  func grantedClaims(of debtor: Debtor, inYears years: [UInt32]) async throws -> Named<ClaimState> {
    guard !years.isEmpty else { return [] }
    let lists = years.map {
      ClaimContract.list($0, of: debtor.institution, insurance: debtor.insurance)
    }
    return try await read(ClaimState.self, listed(in: lists).map(Claims.asset)).filter {
      $1.isGranted && $1.facts.debtor == debtor
    }
  }

  private func claimedMonths(of debtors: [Debtor], before period: UInt32) async throws
    -> [Debtor: [UInt32]]
  {
    var found: [Debtor: [UInt32]] = [:]
    for year in [max(1, period / 100) - 1, period / 100] {
      let pooled = debtors.filter { $0.fund == .pooled }
      let assets = pooled.map { $0.month(year * 100 + 1).year }
      for (debtor, value) in zip(pooled, try await bytes(of: assets)) {
        guard let claims = ClaimYear(stored: value), claims.clearings.isEmpty else { continue }
        found[debtor, default: []] += (year * 100 + 1...year * 100 + 12).filter {
          $0 < period && claims.claimed(in: $0) != 0
        }
      }
    }
    return found.mapValues { $0.suffix(Self.monthsBack) }
  }
}

extension Session {
  /// Has the ledger update the debts of institutions: a month may have been settled again.
  /// - Returns: Their entries. None for a member who may not read them: the approval checks.
  func checkDebts(of debtors: [Debtor], before period: UInt32? = nil) async throws
    -> [Debtor: ClaimDebtor]
  {
    guard !debtors.isEmpty, try await ledger.standing().settings.has(.debts) else { return [:] }
    do {
      let months = try await ledger.months(owedBy: debtors, before: period)
      guard !months.isEmpty else { return [:] }
      try await checkDebts(in: months.filter { max(0, -$0.unclaimedFen) != $1 }.map(\.month))
      return try await ledger.entries(of: debtors)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return [:]
    }
  }

  /// A refused call leaves the debt as it was noted.
  func checkDebts(in months: [InstitutionMonth]) async throws {
    for part in months.chunks(of: WholeMonth.claimsAtOnce) {
      let calls = part.flatMap { month in
        ClaimMethods.checkDebt {
          ($0.institution, $0.insurance) = (month.institution, month.insurance)
          ($0.period, $0.fund) = (month.period, month.facts.fund)
        }.calls
      }
      _ = try await ledger.submit(calls, by: identity)
    }
  }
}

extension ClaimAssess {
  /// Grants an amount, less what a month sets off.
  mutating func grant(_ fen: Int64, of facts: ClaimFacts, owing entry: ClaimDebtor?) {
    if facts.business == .month { setOffs = entry?.setOffs(in: facts.period, due: fen) ?? [] }
    assessment.grantedFen = fen - setOffs.fen
  }
}
