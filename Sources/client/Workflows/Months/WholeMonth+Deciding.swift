internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

extension WholeMonth {
  /// A reviewer's decision.
  package enum Step: String, CaseIterable, Sendable {
    case review, approve, `return`, refuse
  }

  /// Takes one step with each claim that waits for it. A refused claim holds up no other.
  ///
  /// Unless institutions are named, `return` takes only the claims whose settlements have changed.
  /// - Parameters:
  ///   - despiteDifferences: Approves also the claims of months with a pair that differs, and those
  ///     that might repeat a RECOVERY.
  ///   - totalFen: The amount that the reviewer saw waiting. Another one refuses all.
  package func decide(
    _ step: Step, _ decision: Decision, despiteDifferences: Bool, totalFen: Int64?
  ) async throws -> MonthReport {
    guard step != .refuse || !institutions.isEmpty else {
      throw Objection.usage("name the institutions whose claims are refused")
    }
    try await session.member(as: AccountContract.reviewer)
    let rows = try await report().rows
    let waiting = rows.filter { waits($0, for: step) }
    let fen = waiting.reduce(0) { $0 &+ $1.fen }
    if let totalFen, totalFen != fen {
      throw Objection(
        "\(waiting.count) claims for \(Fen(rawValue: fen)) yuan wait for this step, not for "
          + "\(Fen(rawValue: totalFen)): look at the month again")
    }
    let isChecked = try await session.checksShares(before: step.rawValue)
    var decided: [MonthRow] = []
    for var batch in rows.chunks(of: Self.claimsAtOnce) {
      try await submit(&batch) { row in
        guard waits(row, for: step), let (name, claim) = row.open else { return nil }
        try row.check(step, withShares: isChecked, despiteDifferences: despiteDifferences)
        return (name, session.step(step.rawValue, with: Claims.asset(name), claim.head, decision))
      }
      // An approved claim changes the month's sums.
      for place in batch.indices where step == .approve && batch[place].isChanged {
        batch[place].countApproval(of: rows[decided.count + place])
      }
      decided += batch
      progress("\(decided.count) of \(rows.count) decided")
    }
    return MonthReport(period, decided)
  }

  private func waits(_ row: MonthRow, for step: Step) -> Bool {
    guard let status = row.open?.value.status, status != .submitted else { return false }
    return switch step {
    case .review: status == .assessed
    case .approve: status == .reviewed
    case .return: row.isStale || !institutions.isEmpty
    case .refuse: true
    }
  }
}

extension MonthRow {
  fileprivate func check(_ step: WholeMonth.Step, withShares: Bool, despiteDifferences: Bool) throws
  {
    if isStale, step == .review || step == .approve { throw staleness }
    if withShares, let reason = unknownShares { throw Objection(reason) }
    guard step == .approve else { return }
    if let reason = unclaimedDebt { throw Objection(reason) }
    if !despiteDifferences, let reason = repeatedRecovery ?? otherSum { throw Objection(reason) }
    guard pairs.differ == 0 || despiteDifferences else {
      throw Objection(
        "\(pairs.differ) settlements differ from their invoices: settle that, or approve despite "
          + "differences")
    }
  }

  fileprivate mutating func countApproval(of before: MonthRow) {
    month.claimedFen &+= before.open?.value.facts.askedFen ?? 0
  }
}

extension Session {
  /// Warns a reviewer of the pairs that differ in a claim's month.
  /// - Throws: Before an approval, if an invoice's own chain does not know a fund's share in it.
  ///   Before any review, if the claim would pay a treatment again, or a wrong amount.
  /// - Returns: The first call of an approval, if the amount depends on the patient's year.
  @discardableResult
  func check(_ claim: ClaimState, named name: String, before step: String, by person: String?)
    async throws -> Plan?
  {
    let year = try await checkVisits(of: claim, named: name, before: step, by: person)
    if let reason = try await objections(to: step, with: [(name, claim)]).first ?? nil {
      throw Objection(reason)
    }
    return year
  }

  /// The same for the months of many claims.
  /// - Returns: For each claim, why the step must wait; `nil` if it need not.
  func objections(to step: String, with named: [(String, ClaimState?)]) async throws -> [Words?] {
    let status = ClaimState.Status(before: step)
    let claims = named.map { $1?.status == status ? $1 : nil }
    let due = claims.map {
      $0.flatMap { $0.facts.isMonthly ? $0.facts.month(of: $0.facts.fund) : nil }
    }
    var reasons: [ClaimFacts: Words] = [:]
    for (period, months) in Dictionary(grouping: due.compactMap(\.self), by: \.period) {
      guard let first = CalendarDate(number: period * 100 + 1) else { continue }
      let own = Dictionary(grouping: zip(due, named.map(\.0))) { $0.0?.month(of: .pooled) }
      let parties = Set(months.map { $0.month(of: .pooled) }).map {
        WholeMonth.Party(month: $0, claims: own[$0]?.map(\.1) ?? [])
      }
      let isChecked = try await checksShares(before: step)
      for row in try await rows(of: parties, first, isNeeded: isChecked) {
        for finding in row.findings where finding.verdict != .notCompared && !row.isFurther {
          notify("warning: settlement \(finding.settlement): \(finding.reason)")
        }
        guard isChecked else { continue }
        let last = step == "review" ? nil : row.repeatedRecovery ?? row.otherSum
        reasons[row.month.facts] = row.unknownShares ?? row.unclaimedDebt ?? last
      }
    }
    var found = due.map { $0.flatMap { reasons[$0] } }
    for case (let place, let claim?) in claims.enumerated() {
      if let reason = try await objection(toRecovery: claim.facts) { found[place] = reason }
      if let reason = try await objection(toPeriodOf: claim.facts) { found[place] = reason }
      guard found[place] == nil else { continue }
      found[place] = try await objection(toRegionsOf: claim, named: named[place].0)
    }
    return found
  }

  /// Only monthly claims take a month's debt back, so a RECOVERY would repeat them. One with a
  /// basis of its own asks other money back.
  private func objection(toRecovery facts: ClaimFacts) async throws -> Words? {
    guard facts.business == .recovery, !facts.institution.isEmpty, facts.basis.isEmpty,
      let value = try await visible([Claims.asset(facts.corrects)]).values.first,
      let month = ClaimState(stored: value.value)?.facts, month.business == .month,
      try await ledger.wasOverclaimed(month)
    else { return nil }
    return
      "claim.month_owed: monthly claims take back the ended settlements of \(facts.corrects): "
      + "refuse this RECOVERY, or give it a basis if it is for other money"
  }

  /// No contract makes this check. So under the safeguard `staff` both reviewers do.
  fileprivate func checksShares(before step: String) async throws -> Bool {
    guard step == "review" else { return ClaimState.Status(before: step) != nil }
    return try await ledger.standing().settings.safeguards.contains(.staff)
  }

  /// - Parameter isNeeded: A reviewer who may not read the lists is refused, if the chain's rules
  ///   reserve shares. Else there are no rows for such a reviewer.
  private func rows(of parties: [WholeMonth.Party], _ first: CalendarDate, isNeeded: Bool)
    async throws -> [MonthRow]
  {
    do {
      return try await WholeMonth(first, in: self).rows(of: parties, comparingAgain: false)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      if isNeeded, try await ledger.hasReservations() { try await keeper() }
      notify("warning: the month's settlements are not compared: this member may not read them")
      return []
    }
  }
}
