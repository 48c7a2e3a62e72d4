package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
package import Wording

/// The result of calculating a statement again (ST6).
package struct StatementCheck: Encodable, Sendable {
  package enum Verdict: String, Encodable, CaseIterable, Sendable {
    case agree = "AGREE"
    case differ = "DIFFER"
    /// No calculation made it.
    case typed = "TYPED"
    /// The member may not read its inputs.
    case unreadable = "UNREADABLE"
  }

  package let verdict: Verdict
  package let text: Words
}

/// The result that a kind of derivation gives for a statement.
enum Recalculated: Sendable {
  /// The lines that it must have.
  case lines([StatementLine])
  /// Something other than its lines is wrong.
  case differs(Words)
  case unreadable
}

extension Session {
  /// Calculates a derived statement again from its inputs, as they were when it was issued.
  /// - Throws: If a member with the index key cannot open it.
  package func check(statement name: String, by person: String?) async throws -> StatementCheck {
    let state = try await ledger.existing(StatementState.self, Statements.asset(name))
    guard try await isCalculated(name, state) else {
      let text: Words =
        state.isCaseTable
        ? "\(name) has imported rows: compare them with your own, by 'statement show'"
        : "\(name) is typed: nothing calculates it again"
      return StatementCheck(verdict: .typed, text: text)
    }
    switch try await recalculate(name, state, by: person) {
    case .unreadable:
      return StatementCheck(
        verdict: .unreadable,
        text: "\(name) was not calculated again: \(identity.member) may not read its inputs")
    case .differs(let words): return StatementCheck(verdict: .differ, text: "\(name): \(words)")
    case .lines(let lines):
      guard let words = state.facts.lines.difference(fromCalculated: lines) else {
        return StatementCheck(verdict: .agree, text: "\(name) follows from its inputs")
      }
      return StatementCheck(verdict: .differ, text: "\(name): \(words)")
    }
  }

  private func isCalculated(_ name: String, _ state: StatementState) async throws -> Bool {
    guard state.isOfYear(named: name) else {
      return state.isDerived || state.isOfSeries(named: name)
    }
    return try await ledger.hasFunds()
  }

  private func recalculate(_ name: String, _ state: StatementState, by person: String?)
    async throws -> Recalculated
  {
    if state.isOfYear(named: name) {
      return try await recalculate(year: state.facts.party, by: person)
    }
    guard state.isDerived else {
      return .differs("it is typed, and has a name that only 'statement report' gives" as Words)
    }
    let isKeeper = try await member().isKeeper
    guard isKeeper || !state.head.contents(readableBy: identity.member).isEmpty,
      let statement = try await open(derived: [(name, state)], by: person).first
    else { return .unreadable }
    // A later height would take in events that the next statement counts too.
    let issued = try await ledger.events(of: Statements.asset(name), since: 0)
      .last { ["issue", "update"].contains($0.operation) }
    if let issued, statement.upTo.has(issued, on: ledger) {
      return .differs("it names the height \(statement.upTo.height), which came after it" as Words)
    }
    do {
      switch statement.kind {
      case .fundMonth:
        return isKeeper ? try await recalculate(fundMonth: statement, by: person) : .unreadable
      case .aidList: return isKeeper ? try await recalculate(aidList: statement) : .unreadable
      }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return .unreadable
    }
  }

  /// Confirms or upholds a statement. A derived one must follow from its inputs, and then needs no
  /// version: the member has calculated its figures.
  fileprivate func agree(
    _ step: String, with name: String, _ state: StatementState, _ decision: Decision
  ) async throws -> Plan {
    var plan = self.step(step, with: Statements.asset(name), state.head, decision)
    // The contract refuses these, so nothing is opened for them.
    guard Statements.contract.method(step)?.transition?.from.contains(state.statusName) == true
    else { return plan }
    let isCalculated = try await isCalculated(name, state)
    if !isCalculated { try requireVersion(for: step, with: Statements.asset(name), decision) }
    if state.isCaseTable, state.head.contents(readableBy: identity.member).isEmpty {
      throw Objection(
        "record.not_reader: \(identity.member) cannot read the rows of \(name), and so does not "
          + "vouch for them: ask a reader, or have \(state.head.owner) run 'statement add-reader'")
    }
    if isCalculated || state.isCaseTable || state.facts.sort == .grouping, step == "confirm" {
      try await checkIsNotIssuer(of: name, state.head, decision.person ?? "")
    }
    guard dryRun != .writesNothing || !isCalculated else {
      plan.skipped = [Statements.otherFigures]
      return plan
    }
    let check = try await check(statement: name, by: decision.person)
    switch check.verdict {
    case .agree:
      plan.approval = nil
      return plan
    case .differ:
      throw Objection(
        "statement.other_figures: \(check.text): dispute it, and let its issuer issue it again")
    case .unreadable where step == "uphold":
      throw Objection("\(check.text): let a reviewer with the index key uphold it")
    case .typed, .unreadable:
      if asks(about: decision) { show(state, named: name) }
      notify("note: \(check.text)")
      let cause = check.verdict == .typed ? "statement.typed" : "statement.not_calculated"
      plan.warnings = [StepWarning(cause: cause, text: check.text, overridden: false)]
      return plan
    }
  }

  private func show(_ statement: StatementState, named name: String) {
    let facts = statement.facts
    notify("\(name), version \(statement.head.version): for \(facts.recipient), \(facts.period)")
    for line in facts.lines {
      notify("'\(line.item)' is \(line.count) for \(Fen(rawValue: line.fen)) yuan")
    }
  }

  /// An organisation may be its own recipient, and the contract then lets any member confirm.
  func checkIsNotIssuer(of name: String, _ head: RecordHead, _ person: String) async throws {
    let standing = try await ledger.standing()
    let organisation = try await member().organisation
    let issuers = head.persons.filter {
      standing.registers.speaks(organisation, for: $0.organisation)
    }
    let number = RecordPerson.staff(person)
    guard !head.hands.contains(identity.member),
      number == nil || !issuers.contains(where: { RecordPerson.staff($0.staff) == number })
    else {
      throw Objection("statement.same_person: who issued \(name) does not confirm it: ask another")
    }
    guard number != nil || issuers.isEmpty else {
      throw Objection(
        "statement.same_person: a colleague issued \(name): confirm it with your staff number")
    }
  }
}

extension Statements {
  fileprivate static let otherFigures: String = "statement.other_figures"

  package static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan? {
    guard let state = record as? StatementState else { return nil }
    if step == "withdraw", state.facts.sort == .list, state.isDerived,
      state.head.owner == session.identity.member
    {
      // A list that went to the wrong recipient must not stay open to it.
      return state.head.readers.map { session.removeReader($0.member, from: asset(name)) }
        .reduce(session.step(step, with: asset(name), state.head, decision), +)
    }
    guard ["confirm", "uphold"].contains(step) else { return nil }
    var decision = decision
    // A list of archives that has only ever had one version cannot be another than the one seen.
    if state.facts.sort == .handOver, state.head.version == 1, !session.asks(about: decision) {
      decision.isChecked = true
    }
    return try await session.agree(step, with: name, state, decision)
  }
}

extension [StatementLine] {
  /// The first item in which these lines differ from calculated lines; `nil` if they are the same.
  func difference(fromCalculated lines: [StatementLine]) -> Words? {
    for item in (self + lines).map(\.item) {
      let stated = filter { $0.item == item }
      let calculated = lines.filter { $0.item == item }
      guard (stated.fen, stated.counted) != (calculated.fen, calculated.counted) else { continue }
      return "'\(item)' is \(stated.counted) for \(Fen(rawValue: stated.fen)) yuan; the ledger "
        + "gives \(calculated.counted) for \(Fen(rawValue: calculated.fen))"
    }
    return nil
  }
}
