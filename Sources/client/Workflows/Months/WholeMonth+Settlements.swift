internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording

extension WholeMonth {
  /// Counts the settlements of each party's pooled row: by their invoices, funds and regions.
  /// - Parameters:
  ///   - supplies: Adds the funds that settlements lack.
  ///   - seen: Told each batch of pairs with their rows' places. It names those that it changed.
  /// - Returns: The places of the rows whose sums may have changed.
  func readSettlements(
    of parties: [Party], into rows: inout [MonthRow], supplies: Bool,
    seen: ([SettlementPairing], [Int], [LikelyPair]) async throws -> [Int]
  ) async throws -> Set<Int> {
    let (places, hasFunds) = (Self.places(of: rows), try await ledger.hasFunds())
    var (known, moved) = (Set<String>(), Set<Int>())
    func read(_ names: [String]) async throws {
      for names in names.filter({ known.insert($0).inserted }).chunks(of: Self.settlementsAtOnce) {
        let all = try await ledger.settlements(named: Array(names))
        let counted = all.flatMap { settlement in
          settlement.state.facts.months.compactMap { month in
            settlement.counts(in: month) ? places[month].map { (settlement, place: $0) } : nil
          }
        }
        for (settlement, place) in counted { rows[place].count(settlement, dividing: hasFunds) }
        let bare = counted.filter { settlement, place in
          supplies && !settlement.knowsFunds
            && (!rows[place].month.isClaimedWithoutFunds || fund != nil)
        }
        let supplied = try await session.supply(bare.map(\.0))
        moved.formUnion(bare.filter { supplied.contains($0.0.name) }.map(\.place))
        let own = all.map { (name: $0.name, value: $0.state) }.filter {
          $1.isInForce && !$1.head.hasOrigin && places[$1.facts.month] != nil
        }
        let (pairs, likely) = try await pair(own, at: places, into: &rows)
        try await moved.formUnion(seen(pairs, own.compactMap { places[$1.facts.month] }, likely))
      }
    }
    try await read(parties.flatMap(\.settlements))
    // The proven lists count the settlements, and name those that the log did not.
    let short = rows.filter {
      $0.isBetween || $0.pairs.agree + $0.pairs.differ + $0.pairs.notCompared < $0.month.count
    }
    try await read(ledger.listed(in: short.flatMap { $0.month.days.map(\.list) }))
    return moved
  }

  private func pair(
    _ settlements: Named<SettlementState>, at places: [ClaimFacts: Int], into rows: inout [MonthRow]
  ) async throws -> (pairs: [SettlementPairing], likely: [LikelyPair]) {
    let reserves = try await ledger.hasReservations()
    let releasesAny = try await ledger.standing().settings.has(.originReservations)
    let pairs = try await ledger.pairs(of: settlements)
    let alone = pairs.filter { reserves && $0.invoice == nil }
    let likely = try await ledger.likelyPairs(
      of: alone.map { ($0.name, $0.settlement) }, doubtsNames: releasesAny)
    var doubts = try await ledger.recordedTwice(among: reserves ? pairs : [])
    try await doubts.merge(session.reimbursedBefore(among: pairs)) { $1 }
    for pair in likely { doubts[pair.name] = pair.words }
    for pair in pairs {
      guard let place = places[pair.settlement.facts.month] else { continue }
      rows[place].add(pair, reserves: reserves)
      if let doubt = doubts[pair.name] ?? pair.reversal { rows[place].doubt = doubt }
    }
    return (pairs, likely)
  }
}

extension SettlementFacts {
  /// The pooled months that may count it.
  fileprivate var months: [ClaimFacts] {
    guard isOfVisitor else { return [month] }
    return [month]
      + ClaimFacts.sides(care: carePlace, home: enrolmentPlace, insurance, in: date / 100)
  }
}

extension MonthRow {
  /// The settlements that a month between provinces names.
  private static let listedMax: Int = 1_000

  fileprivate mutating func count(_ settlement: KeptSettlement, dividing: Bool) {
    for fund in RecordFund.allCases where settlement.fen(of: fund) != 0 {
      settled[fund, default: RegionSums()].add(settlement, fund)
    }
    if dividing, !month.isClaimedWithoutFunds, !settlement.knowsFunds {
      undividedFen &+= settlement.state.facts.otherFen
    }
    if isBetween, listed.count < Self.listedMax { listed.append(settlement.name) }
  }
}
