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

// The handler's step: makes the monthly claims, up to their assessment.

extension WholeMonth {
  /// Submits, accepts and assesses the monthly claim of each row that has something to claim.
  /// A refused row holds up no other. Adjustments follow the months, and a year gets its clearings.
  /// - Parameter region: The region code of the claims' names.
  package func claim(in region: String, _ decision: Decision) async throws -> MonthReport {
    let agency = try await handler(of: region)
    var report =
      try await isYear
      ? clearYear(in: region, of: agency, decision) : claimMonth(in: region, of: agency, decision)
    let notes = distinct.notes(beside: report.rows)
    for note in notes { session.notify("note: \(note)") }
    if !notes.isEmpty { report.notes = notes }
    return report
  }

  private func claimMonth(in region: String, of agency: String, _ decision: Decision) async throws
    -> MonthReport
  {
    try await session.requireKeeper()
    let parties = try await partiesWithTables(of: agency)
    var month = self
    month.isOfInstitutions = true
    month.adjusted = Set(parties.map(\.institution))
    let report = try await month.makeClaims(in: region, of: agency, decision)
    return try await MonthReport(
      period, report.rows + adjust(parties, in: region, of: agency, decision))
  }

  /// Finds what each row is due and owes, and then takes its claim through the three calls
  /// `submit`, `accept` and `assess`. Each call skips the claims that are past it.
  func makeClaims(in region: String, of agency: String, _ decision: Decision) async throws
    -> MonthReport
  {
    var month = self
    month.findsTwins = true
    return try await month.report(isClaiming: true) { rows in
      // In a cleared year, only a further clearing pays the own insured's late settlements.
      for (index, row) in rows.enumerated() where row.cleared != nil {
        rows[index].month = try await session.leaveOut(row.cleared, of: row.month)
        guard rows[index].month.lateEntries == row.month.lateEntries, row.open == nil else {
          continue
        }
        if case (let reason, false)? = row.neverPaid { rows[index].refusal = reason }
      }
      // The ledger brings the debts up to date, which the assessment sets off.
      var seen: Set<Debtor> = []
      let debtors = rows.map(\.month.debtor).filter { seen.insert($0).inserted }
      let debts = try await session.updateDebts(of: debtors, before: period)
      for index in rows.indices where !rows[index].isBetween {
        rows[index].debts = debts[rows[index].month.debtor]
      }
      try await readDues(into: &rows, in: region.province)
      try await answerTwins(in: &rows, decision)
      try await submit(&rows) { try draft(for: $0, in: region, of: agency) }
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
          $0.reason = row.reason ?? $0.reason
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
    var steps: [(index: Int, claim: String, plan: Plan)] = []
    for index in rows.indices where rows[index].refusal == nil {
      do {
        if let (claim, plan) = try step(rows[index]) { steps.append((index, claim, plan)) }
      } catch let objection as Objection {
        rows[index].refusal = objection.reason
      } catch let fault as LedgerClientFault where fault.refusalCode != nil {
        rows[index].refusal = fault.text
      }
    }
    guard !steps.isEmpty else { return }
    var outcomes: [ReceiptOutcome] = []
    for part in steps.chunks(of: Plan.claimsAtOnce) {
      let receipts = try await ledger.submit(part.flatMap(\.plan.calls), by: session.identity)
      outcomes += receipts.map(ReceiptOutcome.init)
    }
    for (step, outcome) in zip(steps, outcomes) {
      if !outcome.done { rows[step.index].refusal = outcome.sentence }
      if outcome.done, !outcome.already { rows[step.index].isChanged = true }
    }
    try await read(claims: steps.map(\.claim), into: &rows)
  }

  /// The member's organisation, once it is known that the member may make claims of a region.
  func handler(of region: String) async throws -> String {
    guard region.utf8.count == 6, region.allSatisfy({ "0123456789".contains($0) }) else {
      throw Objection.usage("the region code is '\(region)': give its six digits")
    }
    let member = try await session.member(as: AccountContract.handler)
    let registers = try await ledger.standing().registers
    guard let register = registers.register(Claims.name, for: "\(region):"), register.chain.isEmpty,
      registers.speaks(member.organisation, for: register.organisation)
    else {
      throw Objection("\(member.organisation) makes no claims of region \(region): give its own")
    }
    return member.organisation
  }

  /// The call that submits a row's claim, or gives a returned one the month's figures.
  private func draft(for row: MonthRow, in region: String, of agency: String) throws
    -> (claim: String, plan: Plan)?
  {
    guard let (name, claim) = row.open else {
      guard row.needsClaim else { return nil }
      // A further claim would ask again for what the reviewers refused. A province's month has no
      // other command.
      if let (name, claim) = row.claims.last, claim.status == .refused, !row.isBetween {
        throw Objection("\(name) was refused: to claim the month again, run 'claim month'")
      }
      let name = newName(for: row, in: region)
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

  private func newName(for row: MonthRow, in region: String) -> String {
    let taken = Set(row.claims.map(\.name))
    let facts = row.month.facts
    let names = (1...taken.count + 1).map {
      row.isBetween
        ? facts.clearingName($0, ledger.suite) : facts.name(in: region, "YJ", $0, ledger.suite)
    }
    return names.first { !taken.contains($0) } ?? ""
  }
}

extension String {
  /// Whether a whole month's steps give this name to a monthly claim.
  var namesWholeMonthsClaim: Bool {
    wholeMatch(of: /\d{6}:YJ(\.[A-Za-z]+)?-\d{6}-.+-\d{1,9}/) != nil
  }
}

extension ClaimFacts {
  /// `REGION:YJ-PERIOD-INSURANCE-INSTITUTION-N`, with a further fund's name after `YJ`. Two runs
  /// choose the same name, so the ledger takes only one of their claims.
  func name(in region: String, _ sort: String, _ number: Int, _ suite: some CryptoSuite)
    -> String
  {
    var party = "\(insurance)-\(institution)"
    // Long codes would not fit, and a hyphen in an insurance could make two rows' names equal.
    if party.utf8.count > 32 || insurance.contains("-") {
      let key = Array("\(insurance):\(institution)".utf8)
      party = String(suite.hash(key.span).hex.prefix(32))
    }
    return "\(region):\(sort)\(fund == .pooled ? "" : ".\(fund)")-\(period)-\(party)-\(number)"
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
