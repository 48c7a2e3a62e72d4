internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The one way to review, decide, approve or complete a claim. `table` has its checks.
///
/// - Source: docs/spec/35-claims.md, rule CL24.
struct ClaimGate {
  /// The step's plan or its refusal, with the warnings up to that point.
  struct Verdict {
    let plan: Result<Plan, any Error>
    let warnings: [StepWarning]
  }

  /// The rows of the table that this gate checks.
  var rows: [Row] = ClaimGate.table
  /// Whether a row that asks for an institution's due has it calculated.
  var calculatesDues: Bool = true
  private let session: Session
  private let step: ClaimStep
  private let decision: Decision
  private let isWholeMonth: Bool
  private var months: [ClaimFacts: MonthRow] = [:]
  private var bankStops: [String: BankWordCheck.Stop] = [:]
  private var dues: [String: DueCheck] = [:]
  private var bounds: [String: BillBound] = [:]
  private var settings: ChainSettings?
  /// By month: the years whose case tables its review looks at.
  private var withTables: [UInt32: Set<YearParty>] = [:]

  /// A gate for the claims of a whole month, whose rows the caller has read.
  /// - Parameter parties: The years whose case tables its review looks at.
  init(
    _ step: ClaimStep, _ decision: Decision, month monthRows: [MonthRow],
    withTables parties: Set<YearParty>, in session: Session
  ) async throws {
    self.session = session
    self.step = step
    self.decision = decision
    isWholeMonth = true
    session.ledger.lookAgain()
    for row in monthRows where row.calculated == nil { months[row.month.facts] = row }
    try await readBankStops(of: monthRows.compactMap(\.open))
    let due = monthRows.compactMap(\.open).filter { step.isDue(for: $1) }
    for (_, claim) in due { withTables[claim.facts.period] = parties }
    dues = try await DueCheck.all(
      of: due, isLast: step != .review, withTables: parties, by: decision.person, in: session)
    let bounded = due.filter { BillBound.limits($1) }.map { ($0, $1, dues[$0]?.months) }
    let found = try await session.ledger.each(of: bounded) { ledger, one in
      try await BillBound(for: one.1, named: one.0, months: one.2, on: ledger)
    }
    bounds = Dictionary(zip(bounded.map(\.0), found)) { $1 }
  }

  /// Whether the records give another amount than a whole month's calculated claim has.
  func isStale(_ name: String) -> Bool { dues[name]?.isStale ?? false }

  /// A gate for named claims. It reads their months in bulk.
  init(_ step: ClaimStep, _ decision: Decision, claims: Named<ClaimState>, in session: Session)
    async throws
  {
    self.session = session
    self.step = step
    self.decision = decision
    isWholeMonth = false
    session.ledger.lookAgain()
    let due = claims.filter { $1.facts.isMonthly && step != .complete && step.isDue(for: $1) }
    for (period, claims) in Dictionary(grouping: due, by: \.value.facts.periodMonth) {
      guard let first = period.firstDate else { continue }
      let parties = Dictionary(grouping: claims) { $1.facts.month(of: .pooled) }
        .map { WholeMonth.Party(month: $0, claims: $1.map(\.name)) }
      do {
        var month = WholeMonth(first, in: session)
        month.findsTwins = session.dryRun == nil
        let monthRows = try await month.rows(of: parties, isClaiming: false)
        for row in monthRows { months[row.month.facts] = row }
      } catch let fault as LedgerClientFault where fault.isNotPermitted {
        // The row `claim.month_unread` judges these claims.
      }
    }
    try await readBankStops(of: claims)
  }

  /// The first claim of a month has no earlier payment, and needs no request.
  private mutating func readBankStops(of claims: Named<ClaimState>) async throws {
    let names = claims.filter { _, claim in
      guard step != .complete, step.isDue(for: claim), claim.facts.invoices.isEmpty else {
        return false
      }
      let claimedFen = month(of: claim.facts)?.month.claimedFen ?? 0
      return !claim.facts.isMonthly || claimedFen != 0
    }.map(\.name)
    guard !names.isEmpty else { return }
    bankStops = try await BankWordCheck(in: session, by: decision.person).stops(among: names)
  }

  private func month(of facts: ClaimFacts) -> MonthRow? {
    facts.isMonthly ? months[facts.month(of: facts.fund)] : nil
  }

  /// Takes one claim through the table, and shows its warnings.
  /// - Throws: The first refusal.
  static func plan(
    _ step: ClaimStep, with claim: ClaimState, named name: String, _ decision: Decision,
    isRepeatable: Bool = false, in session: Session
  ) async throws -> Plan {
    if step.isDue(for: claim) {
      try session.requireVersion(for: step.rawValue, with: Claims.asset(name), decision)
    }
    if step != .complete { session.show(claim, named: name, decision) }
    var gate = try await ClaimGate(step, decision, claims: [(name, claim)], in: session)
    let verdict = try await gate.verdict(on: claim, named: name, isRepeatable: isRepeatable)
    for warning in verdict.warnings { session.notify("warning: \(warning.text)") }
    return try verdict.plan.get()
  }

  /// - Parameter isRepeatable: A step that is taken already becomes the same call again.
  /// - Throws: Only if the ledger cannot be read.
  mutating func verdict(on claim: ClaimState, named name: String, isRepeatable: Bool = false)
    async throws -> Verdict
  {
    var plan = call(with: claim, named: name, isTaken: isRepeatable && step.isTaken(with: claim))
    // The contract refuses a step that is not due, or has it already.
    guard step.isDue(for: claim) else { return Verdict(plan: .success(plan), warnings: []) }
    var candidate = Candidate(
      session: session, step: step, person: decision.person, name: name, claim: claim,
      isWholeMonth: isWholeMonth, month: month(of: claim.facts), bankStop: bankStops[name]?.refusal,
      calculatesDue: calculatesDues && session.dryRun == nil,
      known: Candidate.Known(
        settings: settings, withTables: withTables, dueCheck: dues[name], bound: bounds[name]))
    defer {
      settings = candidate.known.settings
      withTables = candidate.known.withTables
    }
    var warnings: [StepWarning] = []
    var skipped: [String] = []
    do {
      for row in rows where row.steps.contains(step) {
        if session.dryRun != nil, row.files.areOpened(for: claim, at: step) {
          skipped.append(row.cause)
          if row.files != .used { continue }
        }
        for case let finding? in try await row.check(&candidate) {
          warnings.append(try warning(of: finding, in: row, about: claim.facts.institution))
        }
      }
      if step.isApproval, let yearCheck = try await candidate.recalculation().year {
        plan = yearCheck + plan
        plan.renewal = Plan.Renewal(code: Plan.staleCode) { [step, decision, session] in
          try await Self.plan(step, with: claim, named: name, decision, in: session)
        }
      }
    } catch  where error.stopsCalculation {
      return Verdict(plan: .failure(error), warnings: warnings)
    }
    plan.warnings = warnings
    plan.skipped = skipped
    return Verdict(plan: .success(plan), warnings: warnings)
  }

  /// - Throws: The finding, if it refuses the claim.
  private func warning(of finding: any GateFinding, in row: Row, about institution: String) throws
    -> StepWarning
  {
    let refuses = row.effect.refuses(step, isWholeMonth: isWholeMonth)
    let isOverridden = refuses && row.effect.isOverridden(by: decision, for: institution)
    guard !refuses || isOverridden else {
      guard row.effect == .overridableByName else { throw finding.refusal(cause: row.cause) }
      throw Objection(
        "\(finding.text). If that is right, approve with --despite-differences, --institution "
          + "\(institution) and a --reason", cause: row.cause)
    }
    let cause = (finding as? LedgerClientFault)?.refusalCode ?? row.cause
    return StepWarning(cause: cause, text: finding.text, overridden: isOverridden)
  }

  private func call(with claim: ClaimState, named name: String, isTaken: Bool) -> Plan {
    var head = claim.head
    // Repeating a decision after the approval is the same call.
    if step == .decide, claim.isGranted { head.version = claim.decision.version }
    return session.step(step.rawValue, with: Claims.asset(name), head, decision, isTaken: isTaken)
  }
}
