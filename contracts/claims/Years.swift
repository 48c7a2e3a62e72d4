public import LedgerModel
internal import Wire

// CL8, CL9. What an institution claims: each month what its settlements make (月结), and at last
// what is due for the year (清算).

extension ClaimContract {
  static let years = "claim.year"

  /// What an institution has claimed of one year.
  public static func year(_ year: UInt32, of institution: String, insurance: String) -> AssetID {
    AssetID(namespace: years, key: "\(institution):\(insurance):\(year)")
  }

  /// The list of an institution's claims for one year.
  public static func list(_ year: UInt32, of institution: String, insurance: String) -> AssetID {
    AssetID(namespace: "\(name).institution", key: "\(institution):\(insurance):\(year)")
  }

  @Sendable static func yearAssets(
    _ call: ClaimSubmit, _ claim: ClaimState, _ state: AssetLookup
  ) -> [AssetID] { claim.facts.yearAssets }
}

extension Method {
  /// CL8. `submit` and `update` leave out of a month the settlements that are held back.
  var leavingOutHeld: Method {
    loading(in: 2, ClaimSubmit.self, touches: { call in call.facts.heldBack })
  }

  /// CL8. So does `approve`.
  var approvingWithoutHeld: Method {
    loading(
      in: 2, RecordStep.self,
      derives: { call, state in
        let claim = ClaimContract.claims.record(in: state(ClaimContract.asset(call.record)))
        return claim?.facts.heldBack ?? []
      })
  }
}

extension ClaimYear {
  /// What approved MONTH claims have asked for of a month.
  /// - Parameter month: As yyyymm.
  public func claimed(in month: UInt32) -> Int64 {
    claimedFen.dropFirst(Self.place(of: month)).first ?? 0
  }

  mutating func claim(_ fen: Int64, of facts: ClaimFacts) throws(Refusal) {
    guard facts.isMonthly else { return }
    if claimedFen.isEmpty { claimedFen = Array(repeating: 0, count: 12) }
    try claimedFen[Self.place(of: facts.period)].add(fen, of: facts.year)
  }

  fileprivate func checkNotCleared() throws(Refusal) {
    guard let clearing = clearings.last else { return }
    throw Refusal(ClaimContract.cleared, field: "facts.period", value: clearing)
  }

  private static func place(of month: UInt32) -> Int { max(0, Int(month % 100) - 1) }
}

extension ClaimFacts {
  /// Where the claims of its institution, fund and year are added up.
  package var year: AssetID {
    let side = business != .between ? "" : isAtHome ? ":home" : ":care"
    return AssetID(namespace: ClaimContract.years, key: pooledYear.key + fund.keyEnding + side)
  }

  fileprivate var pooledYear: AssetID {
    ClaimContract.year(period / 100, of: institution, insurance: insurance)
  }

  /// Whether it asks what lists of settlements make.
  package var isMonthly: Bool { business == .month || business == .between }

  fileprivate var mayPayVisitors: Bool { business == .month || !corrects.isEmpty }

  /// Whether the patients' province makes this BETWEEN claim, and so pays.
  package var isAtHome: Bool { institution == careRegion }

  /// Whether it is a month that the fund pays: an institution's, or a province of care's.
  package var paysMonth: Bool { business == .month || business == .between && isAtHome }

  /// The province that makes a BETWEEN claim.
  package var ownRegion: String { isAtHome ? homeRegion : careRegion }

  /// The lists of its settlements.
  package var days: [AssetID] {
    switch business {
    case .month: SettlementContract.lists(of: institution, insurance: insurance, in: period)
    case .between:
      [
        SettlementContract.between(
          care: careRegion, home: homeRegion, insurance: insurance, in: period)
      ]
    default: []
    }
  }

  package var heldBack: [AssetID] {
    business == .month
      ? [SettlementContract.held(of: institution, insurance: insurance, in: period)] : []
  }

  var yearAssets: [AssetID] { institution.isEmpty ? [] : ([year, pooledYear] + days).distinct }
}

extension RecordFund {
  /// The end of the keys of its assets. Those of the pooled fund have none.
  var keyEnding: String { self == .pooled ? "" : ":\(self)" }

  func check(_ field: String) throws(Refusal) {
    guard case .UNRECOGNIZED(let number) = self else { return }
    throw Refusal(Records.malformed, field: field, value: "\(number)")
  }
}

extension Holding {
  /// CL9. The part of a grant that is for the own insured of its own month; `nil` if no line says.
  fileprivate var ownFen: Int64? {
    guard facts.mayPayVisitors, !claim.regions.isEmpty else { return nil }
    return claim.regions.filter { $0.period == 0 && $0.code.province == name.province }
      .reduce(0) { $0 + $1.fen }
  }

  /// Whether a cleared year takes it: it moves visitors' money, or takes a month's debt back.
  fileprivate var passesClearing: Bool {
    guard let ownFen else { return facts.business == .clearing }
    return ownFen == 0 || ownFen < 0 && facts.business == .month
  }

  /// CL9. The parts of the grant that are not the pooled money of the province's own insured, each
  /// with the year that it belongs to.
  fileprivate var outside: [(year: AssetID, fen: Int64)] {
    guard facts.fund == .pooled else { return [(facts.pooledYear, claim.grantedFen)] }
    guard facts.mayPayVisitors else { return [] }
    return claim.regions.filter { $0.code.province != name.province }.map { line in
      var month = facts
      if line.period != 0 { month.period = line.period }
      return (month.pooledYear, line.fen)
    }
  }
}

extension CallScope {
  /// The institution's year, if it can take this claim now.
  func openYear(for facts: ClaimFacts) throws(Refusal) -> ClaimYear {
    if facts.business != .between {
      try checkRegister(Standing.agency, facts.institution, field: "facts.institution")
    }
    let year = value(of: facts.year, as: ClaimYear.self) ?? ClaimYear()
    // Only its assessment tells whether a claim's money is for visitors.
    if facts.business != .clearing, !facts.mayPayVisitors || !has(.benefits) {
      try year.checkNotCleared()
    }
    guard facts.isMonthly else { return year }
    let open = unclaimed(facts, in: year)
    guard Int128(facts.askedFen) == open else {
      throw Refusal(
        ClaimContract.ledgerDiffers, field: "facts.asked_fen",
        value: "\(facts.askedFen), \(open) are not claimed")
    }
    return year
  }

  /// CL8. What was revoked after the month was claimed makes this negative.
  func unclaimed(_ month: ClaimFacts, in year: ClaimYear) -> Int128 {
    func sum(_ lists: [AssetID]) -> Int128 {
      lists.reduce(0) { $0 + month.fund.fen(in: value(of: $1, as: RecordTotals.self)?.fen ?? []) }
    }
    let settled = sum(month.days) - (rules > 1 ? sum(month.heldBack) : 0)
    let leftOut = year.leftOut(of: month.period).reduce(0) { $0 + Int128($1.fen) }
    return (month.paysMonth ? settled - leftOut : -settled) - Int128(year.claimed(in: month.period))
  }

  mutating func enterYear(_ held: Holding) throws(Refusal) {
    let facts = held.facts
    guard !facts.institution.isEmpty else { return }
    var year = try openYear(for: facts)
    if !held.passesClearing { try year.checkNotCleared() }
    if has(.benefits), facts.business == .month, year.claimed(in: facts.period) == 0,
      !year.withFunds.contains(facts.period)
    {
      year.withFunds.append(facts.period)
    }
    try year.claim(facts.askedFen, of: facts)
    if facts.business == .clearing {
      try checkClears(held, in: year)
      year.clearings.append(held.name)
    }
    try append(to: facts.year, "claim", value: year, details: RecordListed(held.name))
    try keepOutside(held, sign: 1)
  }

  private mutating func keepOutside(_ held: Holding, sign: Int64) throws(Refusal) {
    let outside = held.outside
    for asset in outside.map(\.year).distinct {
      var year = value(of: asset, as: ClaimYear.self) ?? ClaimYear()
      for part in outside where part.year == asset {
        try year.outsideFen.add(sign * part.fen, of: asset)
      }
      try append(to: asset, "outside", value: year, details: RecordListed(held.name))
    }
  }

  /// CL9. A clearing counts on all claims before it, so only the newest one can end.
  mutating func leaveYear(_ held: Holding) throws(Refusal) {
    let facts = held.facts
    guard !facts.institution.isEmpty, var year = value(of: facts.year, as: ClaimYear.self) else {
      return
    }
    if year.clearings.last == held.name {
      year.clearings.removeLast()
      if year.clearings.isEmpty { year.leftOut = [] }
    } else if held.ownFen != 0 || !held.claim.setOffs.isEmpty {
      try year.checkNotCleared()
    }
    try year.claim(-facts.askedFen, of: facts)
    try append(to: facts.year, "unclaim", value: year, details: RecordListed(held.name))
    try keepOutside(held, sign: -1)
  }

  /// CL9. With a clearing the year's claims make what its statement says is due.
  private func checkClears(_ held: Holding, in year: ClaimYear) throws(Refusal) {
    let facts = held.facts
    let due = try record(facts.ground?.name ?? "", of: StatementContract.statements).1.facts.lines
    let list = ClaimContract.list(
      facts.period / 100, of: facts.institution, insurance: facts.insurance)
    let granted = value(of: list, as: RecordTotals.self)?.fen.last ?? 0
    let rest = Int128(due.fen) - Int128(granted) - Int128(year.setOffFen) + Int128(year.outsideFen)
    guard Int128(held.claim.grantedFen) == rest else {
      throw Refusal(
        ClaimContract.ledgerDiffers, field: "assessment.granted_fen",
        value: "\(held.claim.grantedFen), \(rest) are left of \(due.fen)")
    }
  }
}
