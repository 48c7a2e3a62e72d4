internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The reviewers' steps: review, approve, return or refuse a month's claims.

extension WholeMonth {
  /// A reviewer's decision.
  package enum Step: String, CaseIterable, Sendable {
    case review, approve, `return`, refuse
  }

  /// Takes one step with each claim that waits for it. A refused claim holds up no other.
  ///
  /// Unless institutions are named, `return` takes only the claims whose settlements have changed.
  /// - Parameters:
  ///   - despiteDifferences: Overrides the gate's refusals that allow it.
  ///   - totalFen: The amount that the reviewer saw waiting. Another one refuses all. A review and
  ///     an approval need it, unless the reviewer is asked.
  package func decide(
    _ step: Step, _ decision: Decision, despiteDifferences: Bool, totalFen: Int64?
  ) async throws -> MonthReport {
    guard step != .refuse || !institutions.isEmpty else {
      throw Objection.usage("name the institutions whose claims are refused")
    }
    try await session.member(as: AccountContract.reviewer)
    let isReview = ClaimStep(rawValue: step.rawValue) != nil
    var month = self
    month.findsTwins = isReview
    var rows = try await month.report().rows
    if step == .return { try await markStale(&rows, by: decision.person) }
    var decision = decision
    decision.despiteDifferences = despiteDifferences
    decision.institutions = institutions
    decision.totalFen = totalFen
    if totalFen != nil || isReview {
      decision = try await checkTotal(of: rows, for: step, decision)
    }
    // A province's month waits for the claims of its debts, which this step may approve.
    let owingProvinces = rows.indices.filter {
      step == .approve && rows[$0].isBetween && rows[$0].unclaimedDebt != nil
    }
    // An adjustment waits for the claim of its month, so it comes last.
    let calculated = rows.indices.filter { rows[$0].calculated != nil }
    let plain = rows.indices.filter { !owingProvinces.contains($0) && rows[$0].calculated == nil }
    let hasMonths = isReview && plain.contains { waits(rows[$0], for: step) }
    let withTables = try await hasMonths ? auditedYears() : []
    var done = 0
    for turn in [plain, owingProvinces, calculated] {
      for indices in turn.chunks(of: Plan.claimsAtOnce) {
        var batch = indices.map { rows[$0] }
        if turn == owingProvinces { try await readDebts(into: &batch) }
        try await take(step, decision, with: &batch, withTables)
        for (index, row) in zip(indices, batch) { rows[index] = row }
        done += batch.count
        progress("\(done) of \(rows.count) decided")
      }
    }
    let warnings = Dictionary(grouping: rows.flatMap(\.warnings)) { "\($0.text)" }
    for (text, all) in warnings.sorted(by: { $0.key < $1.key }) {
      session.notify("warning for \(all.count) claims: \(text)")
    }
    return MonthReport(shownPeriod, rows)
  }

  /// Checks the reviewer's total against the claims that wait. A repeated command still has its
  /// first total, so the claims that this member has decided since may count too.
  private func checkTotal(of rows: [MonthRow], for step: Step, _ decision: Decision) async throws
    -> Decision
  {
    let waiting = rows.filter { waits($0, for: step) }
    let decided = rows.filter { row in
      guard let claim = row.claim?.value, claim.head.hands.last == session.identity.member else {
        return false
      }
      return ClaimStep(rawValue: step.rawValue)?.isTaken(with: claim) ?? false
    }
    let waitingFen = waiting.map(\.fen).sum
    let decidedFen = decided.map(\.fen).sum
    var decision = decision
    // A negative part would let more pass than the total says.
    if decidedFen > 0, decision.totalFen == waitingFen &+ decidedFen {
      decision.totalFen = waitingFen
    }
    let claims = waiting.map { row in ("\(row.institution) \(row.claimName ?? "")", row.fen) }
    return try await session.checkTotal(of: claims, for: step.rawValue, decision)
  }

  /// Asks the gate about each waiting claim of a batch, and submits the step for those that pass.
  /// - Parameter withTables: The years whose case tables the review looks at.
  private func take(
    _ step: Step, _ decision: Decision, with batch: inout [MonthRow], _ withTables: Set<YearParty>
  ) async throws {
    let before = batch
    var gate: ClaimGate?
    if let gated = ClaimStep(rawValue: step.rawValue) {
      gate = try await ClaimGate(
        gated, decision, month: before, withTables: withTables, in: session)
    }
    var verdicts: [String: ClaimGate.Verdict] = [:]
    for (index, row) in batch.enumerated() where waits(row, for: step) {
      guard let (name, claim) = row.open else { continue }
      verdicts[name] = try await gate?.verdict(on: claim, named: name)
      batch[index].warnings = verdicts[name]?.warnings ?? []
      if let gate { batch[index].calculated?.isStale = gate.isStale(name) }
    }
    let passing = batch.compactMap(\.open).filter { (try? verdicts[$0.name]?.plan.get()) != nil }
    try await confirmBases(of: passing, decision)
    try await submit(&batch) { row in
      guard waits(row, for: step), let (name, claim) = row.open else { return nil }
      if let verdict = verdicts[name] { return (name, try verdict.plan.get()) }
      return (name, session.step(step.rawValue, with: Claims.asset(name), claim.head, decision))
    }
    // An approved claim changes the month's sums.
    for index in batch.indices where step == .approve && batch[index].isChanged {
      batch[index].countApproval(of: before[index])
    }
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
  fileprivate mutating func countApproval(of before: MonthRow) {
    month.claimedFen &+= before.open?.value.facts.askedFen ?? 0
  }
}
