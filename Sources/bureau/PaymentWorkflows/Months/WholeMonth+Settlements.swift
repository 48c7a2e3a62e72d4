internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

extension WholeMonth {
  /// Counts the settlements of each party's pooled row: by their invoices, funds and regions.
  /// - Parameters:
  ///   - supplies: Adds the funds that settlements lack.
  ///   - seen: Told each batch of pairs with their rows' places. It names those that it changed.
  /// - Returns: The places of the rows whose sums may have changed.
  func readSettlements(
    of parties: [Party], into rows: inout [MonthRow], _ settings: ChainSettings, supplies: Bool,
    seen: ([SettlementPairing], [Int], [LikelyPair]) async throws -> [Int]
  ) async throws -> Set<Int> {
    let (places, hasFunds) = (Self.places(of: rows), settings.has(.benefits))
    var (known, moved) = (Set<String>(), Set<Int>())
    func read(_ names: [String]) async throws {
      for names in names.filter({ known.insert($0).inserted }).chunks(of: Self.settlementsAtOnce) {
        let all = try await ledger.settlements(named: Array(names))
        let placed = all.flatMap { settlement in
          settlement.state.facts.months.filter(settlement.belongs).compactMap { month in
            places[month].map { (settlement, place: $0) }
          }
        }
        for (settlement, place) in placed { rows[place].count(settlement, dividing: hasFunds) }
        let counted = placed.filter { $0.counts(in: rows[$1].month.facts) }
        let bare = counted.filter { settlement, place in
          supplies && settlement.mayChangeFunds
            && (!rows[place].month.isClaimedWithoutFunds || fund != nil)
        }
        let supplied = try await session.supply(bare.map(\.0))
        moved.formUnion(bare.filter { supplied.contains($0.0.name) }.map(\.place))
        // A settlement that is left out holds up only its institution's month.
        let compared = Dictionary(
          grouping: placed.filter { !rows[$1].isBetween || $0.state.isInClearing }, by: \.0.name
        ).mapValues { $0.map(\.place) }
        let (pairs, likely) = try await pair(
          all.filter { compared[$0.name] != nil }, at: compared, settings, into: &rows)
        try await moved.formUnion(
          seen(pairs, pairs.compactMap { compared[$0.name]?.first }, likely))
      }
    }
    try await read(parties.flatMap(\.settlements))
    // The proven lists count the settlements, and name those that the log did not.
    let short = rows.filter { $0.readCount < $0.month.count }
    try await read(ledger.listed(in: short.flatMap { $0.month.days.map(\.list) }))
    return moved
  }

  /// - Returns: The pairs of the chain's own settlements.
  private func pair(
    _ settlements: [KeptSettlement], at places: [String: [Int]], _ settings: ChainSettings,
    into rows: inout [MonthRow]
  ) async throws -> (pairs: [SettlementPairing], likely: [LikelyPair]) {
    let (reserves, releasesAny) = (settings.rulesVersion > 1, settings.has(.originReservations))
    let pairs = try await ledger.pairs(
      of: settlements.filter { !$0.state.head.hasOrigin }.map { ($0.name, $0.state) })
    let copies = try await self.pairs(ofCopies: settlements.filter(\.state.head.hasOrigin))
    let alone = pairs.filter { reserves && $0.invoice == nil }
    let likely = try await ledger.likelyPairs(
      of: alone.map { ($0.name, $0.settlement) }, doubtsNames: releasesAny)
    var doubts = try await ledger.recordedTwice(among: reserves ? pairs : [])
    try await doubts.merge(session.reimbursedBefore(among: pairs + copies, settlements)) { $1 }
    for pair in likely { doubts[pair.name] = pair.words }
    for pair in pairs + copies {
      let isOwn = !pair.settlement.head.hasOrigin
      for place in places[pair.name] ?? [] {
        if isOwn || pair.invoice != nil { rows[place].add(pair, reserves: reserves && isOwn) }
        if let doubt = doubts[pair.name] ?? pair.reversal { rows[place].doubt = doubt }
      }
    }
    return (pairs, likely)
  }

  /// The copies whose bills this chain knows, or whose patients have claimed an ended invoice.
  /// The province of care has compared the others.
  ///
  /// No link ties a copy to its bill. So a claimed invoice that may be of its treatment, and has no
  /// room for its share, comes before the invoice that it names.
  private func pairs(ofCopies copies: [KeptSettlement]) async throws -> [SettlementPairing] {
    let days = copies.flatMap { copy in
      let tag = copy.closed.subjects.first { $0.part == .person }?.tag.octets
      return [copy.state.facts.date, session.today.number].map { (tag: tag, day: $0) }
    }
    let claimed = try await ledger.records(ClaimState.self, of: Claims.name, near: days)
      .chunks(of: 2).map { $0.joined().flatMap(\.value.facts.invoices) }
    let named = copies.map(\.state.facts.invoice).map {
      $0.isEmpty ? [] : [$0, InvoiceContract.tenDigitSpelling(of: $0)]
    }
    let invoices = try await Dictionary(
      uniqueKeysWithValues: ledger.read(
        InvoiceState.self, (claimed + named).joined().map(Invoices.asset)))
    return copies.indices.compactMap { index in
      var copy = SettlementPairing(name: copies[index].name, settlement: copies[index].state)
      let paid = claimed[index].compactMap { invoices[$0] }.first {
        $0.lacksRoom(for: copy.settlement)
          && ($0.names(copy.name) || Treatment($0).compare(with: copy.settlement) != .different)
      }
      copy.invoice = paid ?? named[index].compactMap { invoices[$0] }.first { !$0.isAnnulled }
      let mayOwe = claimed[index].contains { invoices[$0]?.counts == false }
      return copy.invoice != nil || mayOwe ? copy : nil
    }
  }
}

extension MonthRow {
  fileprivate mutating func count(_ settlement: KeptSettlement, dividing: Bool) {
    let counts = settlement.counts(in: month.facts)
    if counts || !isBetween { readCount += 1 }
    if !isBetween, institutionName.isEmpty {
      institutionName = settlement.state.facts.institutionName
    }
    guard counts else {
      let held: Words =
        settlement.state.isHeld ? "it is held back" : "the province of care holds it back"
      return leaveOut(settlement, explaining: settlement.state.wait(named: settlement.name) ?? held)
    }
    for fund in RecordFund.allCases where settlement.fen(of: fund) != 0 {
      settled[fund, default: RegionSums()].add(settlement, fund)
    }
    if dividing, !month.isClaimedWithoutFunds, !settlement.knowsFunds {
      undividedFen &+= settlement.state.facts.otherFen
    }
    if isBetween, listed.count < Self.listedMax { listed.append(settlement.name) }
  }
}
