package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// Issues statements from figures that the caller gives, and checks the day for their answer.

extension CalendarDate {
  /// A day as `yyyymmdd` or `yyyy-mm-dd`.
  package init?(written text: String) {
    guard text.wholeMatch(of: #/[0-9]{8}|[0-9]{4}-[0-9]{2}-[0-9]{2}/#) != nil,
      let number = UInt32(text.filter { $0 != "-" })
    else { return nil }
    self.init(number: number)
  }
}

extension Statements: RewritingFacts {
  /// A line of JSON may give the last day for an answer as `dueDate`, in the place of `dueMs`.
  static func rewrite(_ facts: inout [String: Any]) throws(RecordFault) {
    guard let given = facts.removeValue(forKey: "dueDate") else { return }
    guard facts["dueMs"] == nil, facts["due_ms"] == nil else {
      throw RecordFault(reason: "'dueDate' stands beside 'dueMs': keep one")
    }
    guard let day = CalendarDate(written: given as? String ?? shownJSON(given)) else {
      throw RecordFault(reason: "'dueDate' is \(shownJSON(given)): give the day as yyyymmdd")
    }
    facts["dueMs"] = "\(day.endMs)"
  }
}

extension Session {
  /// Issues statements together (下发). A statement that the ledger has with the same facts is left
  /// out.
  /// - Parameters:
  ///   - statements: Their facts; without a date, that of today or of the known statement.
  ///   - updates: Replaces the figures of disputed statements.
  /// - Returns: If the ledger has them all, the call of the first, which it takes for a repetition.
  package func issue(
    _ statements: [(name: String, facts: StatementFacts)], updates: Bool, by person: String
  ) async throws -> Plan {
    var plans: [(plan: Plan, isKnown: Bool)] = []
    let prepared = try await ledger.each(of: statements) { ledger, statement in
      var call = StatementIssue()
      call.draft.name = statement.name
      call.draft.operator = person
      call.facts = statement.facts
      let stored = try await ledger.record(Statements.asset(statement.name)).record
      try await call.nameArchives(on: ledger)
      return (call, stored as? StatementState)
    }
    for (var call, stored) in prepared {
      let name = call.draft.name
      let known = stored?.isAnnulled == true ? nil : stored
      if call.facts.date == 0 { call.facts.date = known?.facts.date ?? today.number }
      let isSame = known?.facts == call.facts
      let isUpdate = updates && known != nil && (!isSame || known?.status == .disputed)
      if isUpdate, known?.isDerived == true {
        throw Objection("\(name) is derived, so it takes no typed figures: calculate it again")
      }
      if isUpdate { call.draft.version = known?.head.version ?? 0 }
      if !isSame, !isUpdate, known == nil { try check(due: call.facts) }
      plans.append(
        (Plan(Statements.name, isUpdate ? "update" : "issue", call), isSame && !isUpdate))
    }
    let due = plans.filter { !$0.isKnown }.map(\.plan)
    guard let first = due.first ?? plans.first?.plan else {
      throw Objection("there is no statement")
    }
    return due.dropFirst().reduce(first, +)
  }

  /// Refuses a due date that the contract would refuse. People gave a day, so this refusal names
  /// the day; the contract would name milliseconds.
  func check(due facts: StatementFacts) throws {
    guard facts.sort != .ledger else { return }
    let now = clock.nowMs()
    let limit = StatementContract.Limit.answerMs
    guard facts.dueMs < now + limit.lowerBound || facts.dueMs > now + limit.upperBound else {
      return
    }
    let day = facts.dueMs == 0 ? "none" : "\(CalendarDate(atMs: facts.dueMs))"
    throw LedgerClientFault.foreseen("statement.due", "due", day)
  }
}
