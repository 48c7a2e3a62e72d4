internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

extension WholeMonth {
  /// Submits, accepts and assesses the monthly claim of each row that has something to claim.
  /// A refused row holds up no other. Adjustments follow the months, and a year gets its clearings.
  /// - Parameter place: The region code of the claims' names.
  package func claim(in place: String, _ decision: Decision) async throws -> MonthReport {
    let agency = try await handler(of: place)
    guard !isYear else { return try await clearYear(in: place, of: agency, decision) }
    try await session.keeper()
    let parties = try await partiesWithTables(of: agency)
    var month = self
    (month.isOfInstitutions, month.adjusted) = (true, Set(parties.map(\.institution)))
    let report = try await month.makeClaims(in: place, of: agency, decision)
    return try await MonthReport(
      period, report.rows + adjust(parties, in: place, of: agency, decision))
  }

  func makeClaims(in place: String, of agency: String, _ decision: Decision) async throws
    -> MonthReport
  {
    try await report(comparingAgain: true) { rows in
      for (place, row) in rows.enumerated() where row.cleared != nil {
        rows[place].month = try await session.leaveOut(row.cleared, of: row.month)
        guard rows[place].month.leftOut == row.month.leftOut, row.open == nil else { continue }
        if case (let reason, false)? = row.neverPaid { rows[place].refusal = reason }
      }
      var seen: Set<Debtor> = []
      let debtors = rows.map(\.month.debtor).filter { seen.insert($0).inserted }
      let debts = try await session.checkDebts(of: debtors, before: period)
      for place in rows.indices where !rows[place].isBetween {
        rows[place].debts = debts[rows[place].month.debtor]
      }
      try await readDues(into: &rows, in: place.province)
      try await submit(&rows) { try draft(for: $0, in: place, of: agency) }
      try await submit(&rows) { row in
        guard let (name, claim) = row.open, claim.status == .submitted else { return nil }
        return (name, session.step("accept", with: Claims.asset(name), claim.head, decision))
      }
      try await readRegions(into: &rows)
      try await submit(&rows) { row in
        guard let (name, claim) = row.open, claim.status == .accepted else { return nil }
        let plan = ClaimMethods.assess {
          decision.fill(&$0, name, claim.head)
          $0.grant(row.dueFen(of: claim), of: claim.facts, owing: row.debts)
          $0.regions = row.regions ?? []
          if row.holdsShares { $0.assessment.version = CareWait.holdingVersion }
        }
        return (name, plan)
      }
    }
  }

  /// Submits one call for some rows under one signature, and reads their claims again.
  /// - Parameter step: A row's call. Its `Objection` is the row's refusal.
  func submit(
    _ rows: inout [MonthRow], step: (MonthRow) throws -> (claim: String, plan: Plan)?
  ) async throws {
    var steps: [(place: Int, claim: String, plan: Plan)] = []
    for place in rows.indices where rows[place].refusal == nil {
      do {
        if let (claim, plan) = try step(rows[place]) { steps.append((place, claim, plan)) }
      } catch let objection as Objection {
        rows[place].refusal = objection.reason
      } catch let fault as LedgerClientFault where fault.refusalCode != nil {
        rows[place].refusal = fault.text
      }
    }
    guard !steps.isEmpty else { return }
    var outcomes: [ReceiptOutcome] = []
    for part in steps.chunks(of: Plan.claimsAtOnce) {
      let receipts = try await ledger.submit(part.flatMap(\.plan.calls), by: session.identity)
      outcomes += receipts.map(ReceiptOutcome.init)
    }
    for (step, outcome) in zip(steps, outcomes) {
      if !outcome.done { rows[step.place].refusal = outcome.sentence }
      if outcome.done, !outcome.already { rows[step.place].isChanged = true }
    }
    try await read(claims: steps.map(\.claim), into: &rows)
  }

  /// The member's organisation, once it is known that the member may make claims of a region.
  func handler(of place: String) async throws -> String {
    guard place.utf8.count == 6, place.allSatisfy({ "0123456789".contains($0) }) else {
      throw Objection.usage("the region code is '\(place)': give its six digits")
    }
    let member = try await session.member(as: AccountContract.handler)
    let registers = try await ledger.standing().registers
    guard let register = registers.register(Claims.name, for: "\(place):"), register.chain.isEmpty,
      registers.speaks(member.organisation, for: register.organisation)
    else {
      throw Objection("\(member.organisation) makes no claims of region \(place): give its own")
    }
    return member.organisation
  }

  /// The call that submits a row's claim, or gives a returned one the month's figures.
  private func draft(for row: MonthRow, in place: String, of agency: String) throws
    -> (claim: String, plan: Plan)?
  {
    guard let (name, claim) = row.open else {
      guard row.needsClaim else { return nil }
      // A further claim would ask again for what the reviewers refused. A province's month has no
      // other command.
      if let (name, claim) = row.claims.last, claim.status == .refused, !row.isBetween {
        throw Objection("\(name) was refused: to claim the month again, run 'claim month'")
      }
      let name = newName(for: row, in: place)
      return (name, session.plan(claiming: row.month, as: name, of: agency, nil, updates: false))
    }
    let isUnassessed = [.submitted, .accepted].contains(claim.status)
    if isUnassessed, claim.facts.hasAssessment, claim.coveredFen != row.dueFen(of: claim) {
      throw Objection("\(name) was granted another amount than it asks: run 'claim assess' again")
    }
    guard row.isStale else { return nil }
    guard claim.status == .submitted else { throw row.staleness }
    guard row.needsClaim else {
      throw Objection("nothing is left to claim: run 'claim withdraw \(name)'")
    }
    return (name, session.plan(claiming: row.month, as: name, of: agency, claim, updates: true))
  }

  private func newName(for row: MonthRow, in place: String) -> String {
    let (taken, facts) = (Set(row.claims.map(\.name)), row.month.facts)
    let names = (1...taken.count + 1).map {
      row.isBetween
        ? facts.clearingName($0, ledger.suite) : facts.name(in: place, "YJ", $0, ledger.suite)
    }
    return names.first { !taken.contains($0) } ?? ""
  }
}

extension ClaimFacts {
  /// `PLACE:YJ-PERIOD-INSURANCE-INSTITUTION-N`, with a further fund's name after `YJ`. Two runs
  /// choose the same name, so the ledger takes only one of their claims.
  func name(in place: String, _ sort: String, _ number: Int, _ suite: some CryptoSuite)
    -> String
  {
    var party = "\(insurance)-\(institution)"
    // Long codes would not fit, and a hyphen in an insurance could make two rows' names equal.
    if party.utf8.count > 32 || insurance.contains("-") {
      let key = Array("\(insurance):\(institution)".utf8)
      party = String(suite.hash(key.span).hex.prefix(32))
    }
    return "\(place):\(sort)\(fund == .pooled ? "" : ".\(fund)")-\(period)-\(party)-\(number)"
  }

  /// The name of a claim between provinces: `QF` pays (清算付款), and `QS` collects (清算收款).
  func clearingName(_ number: Int, _ suite: some CryptoSuite) -> String {
    name(in: ownRegion, isAtHome ? "QF" : "QS", number, suite)
  }
}

extension MonthRow {
  /// Why a claim whose settlements have changed cannot go on.
  var staleness: Objection {
    guard open?.value.facts.askedFen != unclaimedFen else {
      if hasOtherRegions {
        return Objection(
          "claim.other_regions: its settlements are of other regions now: a reviewer returns it, "
            + "then claim the month again")
      }
      return Objection(
        "the institution's debts have changed: a reviewer returns it, then claim the month again")
    }
    return Objection(
      "it asks for \(Fen(rawValue: open?.value.facts.askedFen ?? 0)) yuan, and the settlements "
        + "make \(Fen(rawValue: unclaimedFen)): a reviewer returns it, then claim the month again")
  }
}
