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
    amended(
      in: 2, ClaimSubmit.self, touches: { call in call.facts.heldBack },
      perform: { (_, scope, former) throws(Refusal) in try former(&scope) })
  }

  /// CL8. So does `approve`.
  var approvingWithoutHeld: Method {
    amended(
      in: 2, RecordStep.self,
      derives: { call, state in
        let claim = ClaimContract.claims.record(in: state(ClaimContract.asset(call.record)))
        return claim?.facts.heldBack ?? []
      },
      perform: { (_, scope, former) throws(Refusal) in try former(&scope) })
  }
}

extension ClaimYear {
  /// What approved MONTH claims have asked for of a month.
  /// - Parameter month: As yyyymm.
  public func claimed(in month: UInt32) -> Int64 {
    claimedFen.dropFirst(Self.place(of: month)).first ?? 0
  }

  mutating func claim(_ fen: Int64, of facts: ClaimFacts) throws(Refusal) {
    guard facts.business == .month else { return }
    if claimedFen.isEmpty { claimedFen = Array(repeating: 0, count: 12) }
    try claimedFen[Self.place(of: facts.period)].add(fen, of: facts.year)
  }

  private static func place(of month: UInt32) -> Int { max(0, Int(month % 100) - 1) }
}

extension ClaimFacts {
  var year: AssetID {
    ClaimContract.year(period / 100, of: institution, insurance: insurance)
  }

  fileprivate var days: [AssetID] {
    business == .month
      ? SettlementContract.lists(of: institution, insurance: insurance, in: period) : []
  }

  var heldBack: [AssetID] {
    business == .month
      ? [SettlementContract.held(of: institution, insurance: insurance, in: period)] : []
  }

  var yearAssets: [AssetID] { institution.isEmpty ? [] : [year] + days }
}

extension CallScope {
  /// The institution's year, if it can take this claim now.
  func openYear(for facts: ClaimFacts) throws(Refusal) -> ClaimYear {
    try checkRegister(Standing.agency, facts.institution, field: "facts.institution")
    let year = value(of: facts.year, as: ClaimYear.self) ?? ClaimYear()
    if facts.business != .clearing, let clearing = year.clearings.last {
      throw Refusal(ClaimContract.cleared, field: "facts.period", value: clearing)
    }
    guard facts.business == .month else { return year }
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
    let held = rules > 1 ? settled("pooledFen", in: month.heldBack).fen : 0
    return settled("pooledFen", in: month.days).fen - held - Int128(year.claimed(in: month.period))
  }

  mutating func enterYear(_ held: Holding) throws(Refusal) {
    let facts = held.facts
    guard !facts.institution.isEmpty else { return }
    var year = try openYear(for: facts)
    try year.claim(facts.askedFen, of: facts)
    if facts.business == .clearing {
      try checkClears(held, in: year)
      year.clearings.append(held.name)
    }
    try append(to: facts.year, "claim", value: year, details: RecordListed(held.name))
  }

  /// CL9. A clearing counts on all claims before it, so only the newest one can end.
  mutating func leaveYear(_ held: Holding) throws(Refusal) {
    let facts = held.facts
    guard !facts.institution.isEmpty, var year = value(of: facts.year, as: ClaimYear.self) else {
      return
    }
    if let clearing = year.clearings.popLast(), clearing != held.name {
      throw Refusal(ClaimContract.cleared, field: "facts.period", value: clearing)
    }
    try year.claim(-facts.askedFen, of: facts)
    try append(to: facts.year, "unclaim", value: year, details: RecordListed(held.name))
  }

  /// CL9. With a clearing the year's claims make what its statement says is due.
  private func checkClears(_ held: Holding, in year: ClaimYear) throws(Refusal) {
    let facts = held.facts
    let due = try record(facts.ground?.name ?? "", of: StatementContract.statements).1.facts.lines
    let list = ClaimContract.list(
      facts.period / 100, of: facts.institution, insurance: facts.insurance)
    let granted = value(of: list, as: RecordTotals.self)?.fen.last ?? 0
    let rest = Int128(due.fen) - Int128(granted) - Int128(year.setOffFen)
    guard Int128(held.claim.grantedFen) == rest else {
      throw Refusal(
        ClaimContract.ledgerDiffers, field: "assessment.granted_fen",
        value: "\(held.claim.grantedFen), \(rest) are left of \(due.fen)")
    }
  }
}
