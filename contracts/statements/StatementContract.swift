internal import LedgerModel
internal import Wire

/// Statements (对账单): figures that one organisation reports, and another confirms or disputes.
///
/// Rules ST1 to ST5 are in docs/spec/34-statements.md; README.md lists methods, roles and codes.
public enum StatementContract {
  /// What calls name.
  public static let name = "statement"

  /// Bounds of a statement.
  public enum Limit {
    public static let lines = 256
    /// Milliseconds in which the recipient can answer: at least three days, at most a year.
    public static let answerMs: ClosedRange<UInt64> = 3 * 86_400_000...366 * 86_400_000
  }

  private static let handler = AccountContract.handler
  private static let recipient = Taker<StatementState>.party { $0.facts.recipient }

  static let statements = RecordKind<StatementState>(
    name: name, date: { $0.facts.date },
    isInForce: { $0.status != .withdrawn && $0.status != .annulled }, sums: [],
    parties: [PartyList(name: "recipient") { ($0.facts.recipient, "\($0.facts.date)") }])

  public static let contract = Contract(
    name,
    methods: [
      statements.put(
        StatementIssue.self, named: "issue", by: handler, to: .issued, besides: ledgerLists,
        effect: issue, check: check),
      statements.step("confirm", by: recipient, [.issued], to: .confirmed),
      statements.step("dispute", by: recipient, [.issued], to: .disputed, effect: dispute),
      statements.update(
        StatementIssue.self, by: handler, in: [.disputed], to: .issued, besides: ledgerLists,
        effect: issue,
        check: check),
      statements.step(
        "uphold", by: .role(AccountContract.reviewer), [.issued, .disputed], to: .upheld,
        needsAnother: true, effect: uphold),
      statements.step("withdraw", by: .role(handler), [.issued, .disputed], to: .withdrawn),
      statements.annul(effect: annul),
    ] + statements.common,
    codes: [sumsDiffer, unknownRecipient, due, noReason, notDue], assets: statements.assets,
    registers: [(name, handler), (Standing.agency, handler)])

  static let sumsDiffer = Refusal.Code(
    "statement.sums_differ", "the named line does not follow from the others: correct the figures")
  static let unknownRecipient = Refusal.Code(
    "statement.unknown_recipient",
    "name an organisation, or an institution for which a register names one")
  static let due = Refusal.Code(
    "statement.due", "give the recipient at least three days to answer, and at most a year")
  static let noReason = Refusal.Code(
    "statement.no_reason", "give the reason for disputing the statement")
  static let notDue = Refusal.Code(
    "statement.not_due", "the recipient can answer until the named time: wait for that")

  @Sendable private static func check(_ facts: StatementFacts) throws(Refusal) { try facts.check() }

  @Sendable private static func ledgerLists(
    _ call: StatementIssue, _ statement: StatementState, _ state: AssetLookup
  ) -> [AssetID] { statement.facts.sort == .ledger ? statement.facts.settlementLists : [] }

  /// ST2, ST3. Somebody can answer, and has the time. The lists answer a LEDGER at once.
  @Sendable private static func issue(
    _ call: StatementIssue, _ statement: inout StatementState, _ scope: inout CallScope
  ) throws(Refusal) {
    let facts = statement.facts
    guard facts.sort != .ledger else {
      // Others would learn an institution's sums by trying.
      try scope.checkRegister(Standing.agency, facts.recipient, field: "facts.recipient")
      statement.differing = scope.differences(of: facts)
      statement.status = statement.differing.isEmpty ? .confirmed : .disputed
      return
    }
    let institution = scope.standing.registers.register(Standing.institution, for: facts.recipient)
    guard scope.standing.roster.contains(facts.recipient) || institution?.chain.isEmpty == true
    else { throw Refusal(unknownRecipient, field: "facts.recipient", value: facts.recipient) }
    guard facts.dueMs > scope.timeMs, Limit.answerMs ~= facts.dueMs - scope.timeMs else {
      throw Refusal(
        due, field: "facts.due_ms", value: "\(facts.dueMs), the block has \(scope.timeMs)")
    }
    statement.differing = []
  }

  @Sendable private static func dispute(
    _ call: RecordStep, _ statement: inout StatementState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard !call.reason.isEmpty else { throw Refusal(noReason, field: "reason", value: "none") }
  }

  /// ST4. The issuer's reviewer has the last word, once the recipient had its own.
  @Sendable private static func uphold(
    _ call: RecordStep, _ statement: inout StatementState, _ scope: inout CallScope
  ) throws(Refusal) {
    let isDisputed = try scope.record(call.record, of: statements).1.status == .disputed
    guard isDisputed || scope.timeMs >= statement.facts.dueMs else {
      throw Refusal(notDue, field: "facts.due_ms", value: "\(statement.facts.dueMs)")
    }
  }

  /// ST5.
  @Sendable private static func annul(
    _ call: RecordAnnul, _ statement: inout StatementState, _ scope: inout CallScope
  ) throws(Refusal) {
    if let claim = statement.claims.first {
      throw Refusal(Records.inUse, field: "claim", value: claim)
    }
    guard statement.transferred == 0 else {
      throw Refusal(Records.inUse, field: "archives", value: "\(statement.transferred)")
    }
  }
}

extension StatementState.Status: RecordStatus {}
extension StatementState: Recorded {
  /// Whether the figures are agreed or upheld: nothing changes them any more.
  public var isFinal: Bool { status == .confirmed || status == .upheld }
}
extension StatementIssue: Recording {}

extension StatementFacts {
  fileprivate var settlementLists: [AssetID] {
    SettlementContract.lists(of: recipient, insurance: insurance, in: period)
  }
}

extension CallScope {
  /// ST3. The headings of a LEDGER whose amount or count is not that of the lists.
  fileprivate func differences(of facts: StatementFacts) -> [String] {
    facts.lines.headings.filter { heading in
      let (stated, listed) = (facts.lines[heading], settled(heading, in: facts.settlementLists))
      return Int128(stated.fen) != listed.fen || Int128(stated.count) != listed.count
    }
  }
}
