internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

// A typed amount is divided among funds and invoices, as a calculated one is (CL26).

extension AssessClaim {
  /// The handler's items, in which a fund may have its Chinese name. If they name only 大病 and 救助,
  /// the rest of the amount is pooled.
  func statedItems(of facts: ClaimFacts, making fen: Int64) -> [StatementLine] {
    guard facts.institution.isEmpty else { return items.map { StatementLine($0, fen: $1) } }
    let layers = items.map { item, _ in BenefitLayer.allCases.first { $0.labels.contains(item) } }
    var lines: [StatementLine] = []
    for ((item, fen), layer) in zip(items, layers) {
      let name = layer.map { $0 == .pooled ? "\(facts.business)" : "\($0.fund)" } ?? item
      // Two layers of one fund share its line. A layer that is named twice is not added up.
      if layer != nil, layers.count(where: { $0 == layer }) == 1,
        let index = lines.firstIndex(where: { $0.item == name })
      {
        lines[index] = StatementLine(name, fen: [lines[index], StatementLine(name, fen: fen)].fen)
      } else {
        lines.append(StatementLine(name, fen: fen))
      }
    }
    let pooledFen = fen - lines.fen
    guard lines.funds?.pooledFen == 0, pooledFen != 0, pooledFen.signum() == fen.signum() else {
      return lines
    }
    return [StatementLine("\(facts.business)", fen: pooledFen)] + lines
  }

  /// Gives the assessment its budget items: the handler's, or else one for each fund that pays.
  func assignBudgetItems(_ result: inout AssessedClaim, _ facts: ClaimFacts, in session: Session)
    async throws
  {
    var claim = ClaimState()
    result.assessment.items = statedItems(of: facts, making: result.coveredFen)
    // These items have divided the typed amount, from which debts are still to be taken.
    if typedFen == result.assessment.items.fen, result.assessment.items.funds != nil,
      !result.setOffs.isEmpty, facts.institution.isEmpty
    {
      result.assessment.items = []
    }
    claim.facts = facts
    claim.setOffs = result.setOffs
    claim.facts.assessment = result.assessment
    let funds = ClaimFunds(claim: claim, calculation: result.calculation, session: session)
    if result.assessment.items.isEmpty {
      result.assessment.items =
        try await funds.moved()?.items(of: facts.business, covering: result.calculation.granted)
        ?? []
    } else if result.assessment.items.fen == claim.grantedFen,
      let mismatch = try await funds.mismatch()
    {
      guard mismatch.isTolerated else { throw mismatch.fault }
      result.notes.append(mismatch.fault)
    }
  }

  /// Puts a typed amount on the claim's own invoices, fund by fund.
  ///
  /// Each invoice first gets what the policies make it due, as far as the amount reaches. The
  /// excess is divided in proportion to the room that the invoices have left, or else evenly.
  func distribute(
    typed fen: Int64, on invoices: [InvoiceRoom], _ facts: ClaimFacts,
    into result: inout AssessedClaim, in session: Session
  ) async throws {
    var bills = invoices.compactMap { room in
      result.calculation.bills.first { $0.invoice == room.invoice.asset.key }
    }
    let rooms = invoices.map { $0.fen(for: [claim]) }
    let dues = zip(bills, rooms).map { bill, room in
      bill.granted.prefix(policies.isEmpty ? 0 : room)
    }
    let due = dues.reduce(ClaimAmounts(), +)
    let funds = try await funds(typed: fen, due: due, facts, result, in: session)
    let byFund = funds.within(due).parts.enumerated().map { fund, part in
      part.filling(dues.map { $0.parts[fund] })
    }
    let byBill = bills.indices.map { bill in ClaimAmounts(byFund.map { $0[bill] }) }
    var excess = funds - funds.within(due)
    let roomsLeft = zip(rooms, byBill).map { room, part in room - part.fen }
    let extras =
      excess.fen.apportioned(by: roomsLeft) ?? excess.fen.apportioned(by: roomsLeft.map { _ in 1 })
    for (index, extra) in (extras ?? []).enumerated() {
      let taken = excess.prefix(extra).making(extra)
      bills[index].granted = byBill[index] + taken
      bills[index].limited = false
      excess = excess - taken
    }
    result.calculation.bills = bills
    result.calculation.typed = true
    let shares = bills.map(\.granted.fen)
    let fitsRooms = zip(shares, rooms).allSatisfy(<=)
    result.shares = fen == 0 || (due.fen > 0 && fitsRooms) ? shares : []
    let namesFunds =
      stored.map { $0.bills.isEmpty || !$0.policies.isEmpty || !facts.assessment.items.isEmpty }
      ?? (!policies.isEmpty || !items.isEmpty)
    if !namesFunds, fen > 0, facts.corrects.isEmpty, bills.map(\.care).contains(.inpatient) {
      result.notes.append(
        LedgerClientFault(ClaimFunds.allPooled, "granted", "\(Fen(rawValue: fen))"))
    }
    guard !policies.isEmpty, result.calculatedFen != fen else { return }
    let yuan = "\(Fen(rawValue: result.calculatedFen))"
    result.notes.append(LedgerClientFault(BenefitCause.typed, "calculated", yuan))
  }

  /// The funds that pay a typed amount. The first of these decides: the stored calculation, the
  /// handler's items, the policies' dues, the corrected claim's proportions. Otherwise it is
  /// pooled.
  private func funds(
    typed fen: Int64, due: ClaimAmounts, _ facts: ClaimFacts, _ result: AssessedClaim,
    in session: Session
  ) async throws -> ClaimAmounts {
    if let stored { return stored.granted.making(fen) }
    let lines = statedItems(of: facts, making: fen)
    if let stated = lines.funds?.making(fen) {
      guard stated.parts.allSatisfy({ $0 >= 0 }) else {
        throw LedgerClientFault.foreseen(
          "claim.sums_differ", "assessment.items", "\(lines.fen), \(fen) are granted")
      }
      return stated
    }
    if lines.contains(where: { ["\(facts.business)", "pooled"].contains($0.item) }) {
      return ClaimAmounts([fen])
    }
    guard !policies.isEmpty else {
      return try await (session.funds(ofClaim: facts.corrects) ?? ClaimAmounts()).scaled(to: fen)
    }
    // More than is due comes from the first funds whose yearly caps leave room.
    let steps = result.visits.flatMap(\.steps)
    let rooms = ClaimAmounts.funds.map { fund -> Int64 in
      guard let step = steps.last(where: { $0.fund == "\(fund)" }) else { return 0 }
      return step.capFen == 0 ? fen : step.capFen - step.usedFen - step.dueFen
    }
    return (due.prefix(fen) + ClaimAmounts(rooms).prefix(fen - due.fen)).making(fen)
  }
}
