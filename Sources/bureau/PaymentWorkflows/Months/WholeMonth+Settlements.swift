internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// Reads a month's settlements, and pairs each with its invoice (票实核对).

extension WholeMonth {
  /// Counts the settlements of each party's pooled row: by their invoices, funds and regions.
  /// - Parameters:
  ///   - supplies: Adds the funds that settlements lack.
  ///   - compare: Gets each batch of pairs with their rows' indices. It returns the indices of the
  ///     rows that it changed.
  /// - Returns: The indices of the rows whose sums may have changed.
  func readSettlements(
    of parties: [Party], into rows: inout [MonthRow], _ settings: ChainSettings, supplies: Bool,
    compare: ([SettlementPairing], [Int], [LikelyPair]) async throws -> [Int]
  ) async throws -> Set<Int> {
    let rowIndices = Self.rowIndices(of: rows)
    let hasFunds = settings.has(.benefits)
    var readNames: Set<String> = []
    var changed: Set<Int> = []
    func read(_ names: [String]) async throws {
      let unread = names.filter { readNames.insert($0).inserted }
      for names in unread.chunks(of: Self.settlementsAtOnce) {
        let all = try await ledger.settlements(named: Array(names))
        let placed = all.flatMap { settlement in
          settlement.state.facts.months.filter(settlement.belongs).compactMap { month in
            rowIndices[month].map { (settlement: settlement, index: $0) }
          }
        }
        for (settlement, index) in placed { rows[index].count(settlement, dividing: hasFunds) }
        let counted = placed.filter { $0.settlement.counts(in: rows[$0.index].month.facts) }
        if findsTwins { try await addTwins(of: counted, to: &rows) }
        let lackingFunds = counted.filter { settlement, index in
          supplies && settlement.mayChangeFunds
            && (!rows[index].month.isClaimedWithoutFunds || fund != nil)
        }
        let supplied = try await session.supply(lackingFunds.map(\.settlement))
        changed.formUnion(
          lackingFunds.filter { supplied.contains($0.settlement.name) }.map(\.index))
        // A settlement that is left out holds up only its institution's month.
        let compared = Dictionary(
          grouping: placed.filter { !rows[$0.index].isBetween || $0.settlement.state.isInClearing },
          by: \.settlement.name
        ).mapValues { $0.map(\.index) }
        let (pairs, likely) = try await pair(
          all.filter { compared[$0.name] != nil }, at: compared, settings, into: &rows)
        try await changed.formUnion(
          compare(pairs, pairs.compactMap { compared[$0.name]?.first }, likely))
      }
    }
    try await read(parties.flatMap(\.settlements))
    // The proven lists count the settlements, and name those that the log did not.
    let incomplete = rows.filter { $0.readCount < $0.month.count }
    try await read(ledger.listed(in: incomplete.flatMap { $0.month.days.map(\.list) }))
    return changed
  }

  /// Adds each settlement's pair to its rows, with any doubt that its share might be paid twice.
  /// - Returns: The pairs of the chain's own settlements.
  private func pair(
    _ settlements: [KeptSettlement], at rowIndices: [String: [Int]], _ settings: ChainSettings,
    into rows: inout [MonthRow]
  ) async throws -> (pairs: [SettlementPairing], likely: [LikelyPair]) {
    let reserves = settings.has(.reservations)
    let releasesAny = settings.has(.originReservations)
    let pairs = try await ledger.pairs(
      of: settlements.filter { !$0.state.head.hasOrigin }.map { ($0.name, $0.state) })
    let copies = try await self.pairs(ofCopies: settlements.filter(\.state.head.hasOrigin))
    let withoutInvoice = pairs.filter { reserves && $0.invoice == nil }
    let likely = try await ledger.likelyPairs(
      of: withoutInvoice.map { ($0.name, $0.settlement) }, includesMissingInvoices: releasesAny)
    var doubts = try await ledger.recordedTwice(among: reserves ? pairs : [])
    try await doubts.merge(session.reimbursedBefore(among: pairs + copies, settlements)) { $1 }
    for pair in likely { doubts[pair.name] = pair.words }
    for pair in pairs + copies {
      let isOwn = !pair.settlement.head.hasOrigin
      for index in rowIndices[pair.name] ?? [] {
        if isOwn || pair.invoice != nil { rows[index].add(pair, reserves: reserves && isOwn) }
        if let doubt = doubts[pair.name] ?? pair.reversal { rows[index].doubt = doubt }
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
  /// Adds a settlement's shares to the row's sums, or notes why the month leaves it out.
  /// - Parameter dividing: The chain's rules divide a settlement's money by fund.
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
