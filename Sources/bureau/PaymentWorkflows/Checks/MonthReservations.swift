internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// Brings the settlements of an institution's month up to date before a claim counts them.

extension Session {
  /// An institution's month as a claim counts it.
  /// - Parameter reserving: First makes the reservations that version 1 of the rules did not, and
  ///   has the settlements compared again that are held back.
  func month(_ facts: ClaimFacts, reserving: Bool) async throws -> InstitutionMonth {
    func read() async throws -> InstitutionMonth { try await InstitutionMonth(facts, in: ledger) }
    if facts.fund != .pooled { try await ledger.require(.benefits) }
    var month = try await read()
    if reserving, try await ledger.hasReservations() {
      let lists = ledger.mayHaveUnreserved ? month.days.map(\.list) : month.held.map { [$0.list] }
      for list in lists ?? [] { try await reserve(settlementsIn: list) }
      if lists != nil { month = try await read() }
    }
    if reserving, facts.fund != .pooled {
      let names = try await ledger.listed(in: month.days.map(\.list))
      for names in names.chunks(of: WholeMonth.settlementsAtOnce) {
        try await supply(ledger.settlements(named: Array(names)).filter(\.mayChangeFunds))
      }
      month = try await read()
    }
    if reserving, month.clearing != nil, try await member().isKeeper {
      month = try await leaveOut(ClearedMonth(month, on: ledger), of: month)
    }
    if let count = month.held?.totals.records, count > 0 {
      let yuan = Fen(rawValue: facts.fund.sums.map(month.heldFen).sum)
      notify("\(count) settlements with \(yuan) yuan are held back: 'statement check' names them")
    }
    return month
  }

  private func reserve(settlementsIn list: AssetID) async throws {
    let settlements = try await ledger.read(
      SettlementState.self, ledger.listed(in: [list]).map(Settlements.asset)
    ).filter { _, state in
      state.isInForce && (!state.hasPair || state.invoice.isEmpty || state.pair.awaitsOrigin)
    }
    try await compareAgain(ledger.pairs(of: settlements).filter(\.isComparedAgain))
  }
}

extension RemoteLedger {
  /// The settlements that another chain has recorded too, with the cause in words. Version 3 of
  /// the rules holds back the one that comes second.
  func recordedTwice(among pairs: [SettlementPairing]) async throws -> [String: Words] {
    let open = pairs.filter {
      let pair = $0.settlement.pair
      return !$0.settlement.isLeftOut && !pair.reservedAtOrigin && !pair.numberReserved
        && !pair.distinct && !pair.waived
    }
    guard !open.isEmpty,
      try await registers().registers.records.contains(where: {
        $0.kind == Settlements.name && !$0.chain.isEmpty
      })
    else { return [:] }
    let names = try await messages(
      SettlementNumber.self,
      of: open.map { SettlementContract.number(of: $0.name, at: $0.settlement.facts.institution) }
    ).map { $0?.copy ?? "" }
    let copies = Dictionary(
      uniqueKeysWithValues: try await read(
        SettlementState.self, names.filter { !$0.isEmpty }.map(Settlements.asset)))
    var causes: [String: Words] = [:]
    for (pair, name) in zip(open, names) {
      guard let copy = copies[name], copy.isInForce,
        copy.facts.totalFen == pair.settlement.facts.totalFen
      else { continue }
      causes[pair.name] =
        "another province has recorded settlement \(pair.name) as \(name): revoke one of the two"
    }
    return causes
  }
}

extension SettlementPairing {
  /// Whether a reservation may change the result of comparing the settlement with its invoice.
  var isComparedAgain: Bool {
    // A waiver of its channel may cover it.
    let mayBeWaived = settlement.pair.olderOrigin || invoice?.originReserves == false
    let mayBeLinked = !isLinked && (settlement.isHeld || invoice != nil)
    return !settlement.hasPair || mayBeLinked || (isUnknownAtOrigin && mayBeWaived)
      || countsDespiteReversal
  }
}
