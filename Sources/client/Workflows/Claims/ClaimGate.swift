internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

/// The one way to review, decide, approve or complete a claim. `table` has its checks.
///
/// - Source: docs/spec/35-claims.md, rule CL24.
struct ClaimGate {
  /// One check of the table.
  struct Row: Sendable {
    /// An overridable refusal is a warning in the first review, and despite differences.
    enum Effect { case refuses, overridable, warns }
    /// A dry run opens no file. It skips a check that needs files, and makes a check that uses
    /// them on the ledger's values alone. It names both. `tables` needs case tables.
    enum Files { case unused, used, needed, tables }
    typealias Check = @Sendable (inout Candidate) async throws -> [(any GateFinding)?]

    let cause: String
    /// The rule's number in docs/spec.
    let rule: String
    let steps: [ClaimStep]
    let effect: Effect
    /// Outside this condition the row only warns.
    let condition: (@Sendable (Terms) -> Bool)?
    let files: Files
    /// Gives the findings. A refusal that it throws stops the claim, whatever the effect.
    let check: Check

    init(
      _ cause: String, _ rule: String, at steps: [ClaimStep], _ effect: Effect,
      when condition: (@Sendable (Terms) -> Bool)? = nil, files: Files = .unused,
      check: @escaping Check
    ) {
      (self.cause, self.rule, self.steps, self.effect) = (cause, rule, steps, effect)
      (self.condition, self.files, self.check) = (condition, files, check)
    }
  }

  /// The circumstances on which a row's effect may depend.
  struct Terms {
    let step: ClaimStep
    let isWholeMonth: Bool
    let settings: ChainSettings
  }

  /// A claim on its way through the table.
  struct Candidate {
    let session: Session
    let step: ClaimStep
    let person: String?
    let name: String
    let claim: ClaimState
    let isWholeMonth: Bool
    /// The month of a monthly claim, if the member may read its lists.
    let month: MonthRow?
    /// The stop of a claim without invoices by a later word of the bank.
    let bankStop: LedgerClientFault?
    /// The handler's reasons that the row `claim.same_visit` found.
    var reasons: [LedgerClientFault] = []
    /// The patient's records, if that row has read them.
    var compared: Replacements = Replacements()
    /// The result of the row `claim.year_changed`, for the rows after it.
    var recalculation: Recalculation = Recalculation()
    /// The result of the row `claim.due_changed`. A whole month's gate calculates it in bulk.
    var due: DueCheck?
    fileprivate var settings: ChainSettings?

    /// Reads the chain's settings once for all claims of the gate, and only if a row needs them.
    mutating func terms() async throws -> Terms {
      let known = if let settings { settings } else { try await session.ledger.standing().settings }
      settings = known
      return Terms(step: step, isWholeMonth: isWholeMonth, settings: known)
    }
  }

  /// The step's plan or its refusal, with the warnings up to that point.
  struct Verdict {
    let plan: Result<Plan, any Error>
    let warnings: [StepWarning]
  }

  /// The checks that this gate makes.
  var rows: [Row] = ClaimGate.table
  private let session: Session
  private let step: ClaimStep
  private let decision: Decision
  private let isWholeMonth: Bool
  private var months: [ClaimFacts: MonthRow] = [:]
  private var bankStops: [String: BankWordCheck.Stop] = [:]
  private var dues: [String: DueCheck] = [:]
  private var settings: ChainSettings?

  /// A gate for the claims of a whole month, whose rows the caller has read.
  init(_ step: ClaimStep, _ decision: Decision, month rows: [MonthRow], in session: Session)
    async throws
  {
    (self.session, self.step, self.decision, isWholeMonth) = (session, step, decision, true)
    for row in rows where row.calculated == nil { months[row.month.facts] = row }
    try await readBankStops(of: rows.compactMap(\.open))
    dues = try await DueCheck.all(
      of: rows.compactMap(\.open).filter { step.isDue(for: $1) }, isLast: step != .review,
      by: decision.person, in: session)
  }

  /// Whether the records give another amount than a whole month's calculated claim has.
  func isStale(_ name: String) -> Bool { dues[name]?.isStale ?? false }

  /// A gate for named claims. It reads their months in bulk.
  init(_ step: ClaimStep, _ decision: Decision, claims: Named<ClaimState>, in session: Session)
    async throws
  {
    (self.session, self.step, self.decision, isWholeMonth) = (session, step, decision, false)
    let due = claims.filter { $1.facts.isMonthly && step != .complete && step.isDue(for: $1) }
    for (period, claims) in Dictionary(grouping: due, by: \.value.facts.period) {
      guard let first = CalendarDate(number: period * 100 + 1) else { continue }
      let parties = Dictionary(grouping: claims) { $1.facts.month(of: .pooled) }
        .map { WholeMonth.Party(month: $0, claims: $1.map(\.name)) }
      do {
        let rows = try await WholeMonth(first, in: session).rows(of: parties, comparingAgain: false)
        for row in rows { months[row.month.facts] = row }
      } catch let fault as LedgerClientFault where fault.isNotPermitted {
        // The row `claim.month_unread` judges these claims.
      }
    }
    try await readBankStops(of: claims)
  }

  /// The first claim of a month has no earlier payment, and needs no request.
  private mutating func readBankStops(of claims: Named<ClaimState>) async throws {
    let names = claims.filter { _, claim in
      step != .complete && step.isDue(for: claim) && claim.facts.invoices.isEmpty
        && (!claim.facts.isMonthly || month(of: claim.facts)?.month.claimedFen ?? 0 != 0)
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
    var candidate = Candidate(
      session: session, step: step, person: decision.person, name: name, claim: claim,
      isWholeMonth: isWholeMonth, month: month(of: claim.facts), bankStop: bankStops[name]?.refusal,
      due: dues[name], settings: settings)
    defer { settings = candidate.settings }
    var (warnings, skipped) = ([StepWarning](), [String]())
    do {
      for row in rows where row.steps.contains(step) && step.isDue(for: claim) {
        let opens =
          row.files == .tables
          ? claim.facts.needsDueCheck : row.files != .unused && step != .complete && claim.hasVisits
        if session.dryRun != nil, opens {
          skipped.append(row.cause)
          if row.files != .used { continue }
        }
        for case let finding? in try await row.check(&candidate) {
          var binds = step != .review || row.effect != .overridable
          if binds, let condition = row.condition { binds = try await condition(candidate.terms()) }
          warnings.append(try warning(of: finding, row.cause, binds ? row.effect : .warns))
        }
      }
    } catch  where error.stopsCalculation {
      return Verdict(plan: .failure(error), warnings: warnings)
    }
    var plan = call(with: claim, named: name, isTaken: isRepeatable && step.isTaken(with: claim))
    if let year = candidate.recalculation.year, ClaimStep.approvals.contains(step.rawValue) {
      plan = year + plan
      plan.renew = { [step, decision, session] in
        try await Self.plan(step, with: claim, named: name, decision, in: session)
      }
    }
    (plan.warnings, plan.skipped) = (warnings, skipped)
    return Verdict(plan: .success(plan), warnings: warnings)
  }

  /// - Throws: The finding, if it refuses the claim.
  private func warning(of finding: any GateFinding, _ cause: String, _ effect: Row.Effect) throws
    -> StepWarning
  {
    let fault = finding as? LedgerClientFault
    guard effect == .warns || effect == .overridable && decision.despiteDifferences else {
      if let fault { throw fault }
      throw Objection(finding.text, cause: cause)
    }
    return StepWarning(
      cause: fault?.refusalCode ?? cause, text: finding.text, overridden: effect == .overridable)
  }

  private func call(with claim: ClaimState, named name: String, isTaken: Bool) -> Plan {
    var head = claim.head
    // Repeating a decision after the approval is the same call.
    if step == .decide, claim.isGranted { head.version = claim.decision.version }
    return session.step(step.rawValue, with: Claims.asset(name), head, decision, isTaken: isTaken)
  }
}

/// A check's finding: a sentence, or a refusal with a code of its own.
protocol GateFinding: Sendable {
  var text: Words { get }
}

extension Words: GateFinding {
  var text: Words { self }
}

extension LedgerClientFault: GateFinding {
  var text: Words {
    guard case .refused(let code, let field, let value, let remedy) = self else { return "\(self)" }
    return .refusal(code, field, value, remedy)
  }
}
