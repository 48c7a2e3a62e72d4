package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
package import LedgerModel
internal import RecordWorkflows
internal import Wire

// A settlement that ends after its month was approved leaves a debt, which the institution's next
// month sets off. A province's month is claimed again instead.

/// An institution or another province, as it owes one fund of an insurance.
package struct Debtor: Hashable, Sendable {
  /// The facts that name its months, without a period.
  package let facts: ClaimFacts

  var institution: String { facts.institution }
  package var isProvince: Bool { facts.business == .between }
  package var asset: AssetID { facts.debtEntry }

  package func month(_ period: UInt32) -> ClaimFacts { facts.month(of: facts.fund, in: period) }

  /// Whether an organisation speaks for the agency that claims its months.
  /// - Returns: `nil` if no register names that agency.
  package func isOf(_ agency: String, _ registers: Registers) -> Bool? {
    let payer =
      isProvince
      ? registers.register(Claims.name, for: "\(facts.ownRegion):")
      : registers.register("agency", for: institution)
    return payer.map { $0.chain.isEmpty && registers.speaks(agency, for: $0.organisation) }
  }
}

extension Debtor {
  init?(_ asset: AssetID) {
    let parts = asset.key.split(separator: ":").map(String.init)
    guard parts.count > 1, let ownRegion = parts.last else { return nil }
    let party = parts[0]
    let insurance = parts[1]
    let months = RecordFund.allCases.map { ClaimFacts(month: 0, of: party, insurance, $0) }
    let candidates = months.flatMap {
      [$0, $0.between(care: party, home: ownRegion), $0.between(care: ownRegion, home: party)]
    }
    guard let facts = candidates.first(where: { $0.debtEntry == asset }) else { return nil }
    self.facts = facts
  }
}

extension ClaimFacts {
  package var debtor: Debtor { Debtor(facts: month(of: fund, in: 0)) }
}

extension InstitutionMonth {
  package var debtor: Debtor { facts.debtor }
}

extension RemoteLedger {
  /// Claimed months before a claim's own in which debts of older rules are looked for.
  private static let monthsBack: Int = 3
  /// Past years in which a province's debts of older rules are looked for.
  private static let yearsBack: UInt32 = 5

  /// The ledger's entries of those debtors that have one.
  package func entries(of debtors: [Debtor]) async throws -> [Debtor: ClaimDebtor] {
    guard !debtors.isEmpty, try await standing().settings.has(.debts) else { return [:] }
    let values = try await bytes(of: debtors.map(\.asset))
    return Dictionary(zip(debtors, values)) { $1 }.compactMapValues(ClaimDebtor.init(stored:))
  }

  /// The months for which institutions may owe: the sums of now, and the debt that the ledger has.
  /// - Parameter period: Also the claimed months up to this one's year, if the ledger may lack
  ///   their debts.
  package func months(owedBy debtors: [Debtor], before period: UInt32? = nil) async throws
    -> [(month: InstitutionMonth, notedFen: Int64)]
  {
    let entries = try await entries(of: debtors)
    var earlier: [Debtor: [UInt32]] = [:]
    if let period {
      earlier = try await claimedMonths(
        of: debtors.filter { !genesis.settings.keepsDebts(of: $0.facts) }, before: period)
    }
    let wanted = debtors.flatMap { debtor in
      Set((entries[debtor]?.months.map(\.period) ?? []) + earlier[debtor, default: []]).sorted()
        .map(debtor.month)
    }
    var all: [InstitutionMonth] = []
    for part in wanted.chunks(of: Plan.claimsAtOnce) { all += try await months(part) }
    return all.map { month in
      (month, entries[month.debtor]?.months.first { $0.period == month.period }?.fen ?? 0)
    }
  }

  /// Whether settlements ended after a month's approval, also if their money is back already.
  package func wasOverclaimed(_ facts: ClaimFacts) async throws -> Bool {
    let month = try await InstitutionMonth(facts, in: self)
    let asked = try await grantedClaims(of: facts.debtor, in: [facts.period])
      .reduce(0) { $0 + max(0, $1.value.facts.askedFen) }
    return month.unclaimedFen < 0 || month.claimedFen < asked
  }

  package func grantedClaims(of debtor: Debtor, in periods: [UInt32]) async throws
    -> Named<ClaimState>
  {
    let years = Set(periods.map { LedgerMonth($0).year }).sorted()
    return try await grantedClaims(of: debtor, inYears: years).filter {
      $1.facts.isMonthly && periods.contains($1.facts.period)
    }
  }

  package func grantedClaims(of debtor: Debtor, inYears years: [UInt32]) async throws -> Named<
    ClaimState
  > {
    try await claims(of: [debtor], inYears: years).filter {
      $1.isGranted && $1.facts.debtor == debtor
    }
  }

  /// This chain's claims for the institutions and insurances of some debtors.
  package func claims(of debtors: [Debtor], inYears years: [UInt32]) async throws -> Named<
    ClaimState
  > {
    var seen: Set<AssetID> = []
    let lists = debtors.map(\.facts).flatMap { facts in
      years.map { ClaimContract.list($0, of: facts.institution, insurance: facts.insurance) }
    }.filter { seen.insert($0).inserted }
    return try await read(ClaimState.self, listed(in: lists).map(Claims.asset))
      .filter { !$1.head.hasOrigin }
  }

  /// The granted claims by which this chain pays provinces, if its list of debts may lack them.
  package func unlistedClaims(of provinces: [Debtor], upTo year: UInt32) async throws -> Named<
    ClaimState
  > {
    guard !genesis.settings.has(.oneMonth) else { return [] }
    return try await claims(of: provinces, inYears: Array(year - min(year, Self.yearsBack)...year))
      .filter { $1.isGranted && $1.facts.business == .between && $1.facts.paysMonth }
  }

  /// The claimed months, of years that are not cleared, in which a debt may lie that the ledger
  /// has not noted.
  private func claimedMonths(of debtors: [Debtor], before period: UInt32) async throws
    -> [Debtor: [UInt32]]
  {
    let lastYear = LedgerMonth(period).year
    let januaries = debtors.filter { $0.isProvince || $0.facts.fund == .pooled }.flatMap { debtor in
      let firstYear = lastYear - min(lastYear, debtor.isProvince ? Self.yearsBack : 1)
      return (firstYear...lastYear).map { debtor.month(LedgerMonth.january(of: $0).number) }
    }
    var periods: [Debtor: [UInt32]] = [:]
    for (january, value) in zip(januaries, try await bytes(of: januaries.map(\.year))) {
      guard let year = ClaimYear(stored: value), year.clearings.isEmpty else { continue }
      let debtor = january.debtor
      let claimed = LedgerMonth.all(of: january.periodMonth.year).map(\.number)
        .filter { year.claimed(in: $0) != 0 }
      let all = periods[debtor, default: []] + claimed
      periods[debtor] = debtor.isProvince ? all : all.filter { $0 < period }.suffix(Self.monthsBack)
    }
    return periods
  }
}

extension ChainSettings {
  /// Whether the ledger keeps the debts of such a month.
  func keepsDebts(of month: ClaimFacts) -> Bool {
    month.paysMonth && has(month.business == .month ? .debts : .oneMonth)
  }
}

extension Session {
  /// Has the ledger update the debts of institutions: a month may have been settled again.
  /// - Returns: Their entries. None for a member who may not read them: the approval checks.
  package func updateDebts(of debtors: [Debtor], before period: UInt32? = nil) async throws
    -> [Debtor: ClaimDebtor]
  {
    guard debtors.contains(where: \.facts.paysMonth) else { return [:] }
    let settings = try await ledger.standing().settings
    let debtors = debtors.filter { settings.keepsDebts(of: $0.facts) }
    do {
      let months = try await ledger.months(owedBy: debtors, before: period)
      guard !months.isEmpty else { return [:] }
      try await updateDebts(in: months.filter { $0.month.excessFen != $0.notedFen }.map(\.month))
      return try await ledger.entries(of: debtors)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return [:]
    }
  }

  /// Has the ledger note these months' debts. A refused call leaves the debt as it was noted.
  func updateDebts(in months: [InstitutionMonth], leavingOut late: [ClaimLeftOut] = []) async throws
  {
    for part in months.chunks(of: Plan.claimsAtOnce) {
      let calls = part.flatMap { month in
        ClaimMethods.checkDebt {
          $0.institution = month.institution
          $0.insurance = month.insurance
          $0.period = month.period
          $0.fund = month.facts.fund
          $0.homeRegion = month.facts.homeRegion
          $0.leftOut = late
        }.calls
      }
      _ = try await ledger.submit(calls, by: identity)
    }
  }
}

extension ClaimAssess {
  /// Grants an amount, less what a month sets off.
  package mutating func grant(_ fen: Int64, of facts: ClaimFacts, owing entry: ClaimDebtor?) {
    if facts.business == .month { setOffs = entry?.setOffs(in: facts.period, due: fen) ?? [] }
    assessment.grantedFen = fen - setOffs.fen
  }
}
