internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
package import Wording

/// Confirms or moves the entries of many accounts. A refused row holds up no other, and repeating
/// an operation resumes it.
package struct EntryTables: Sendable {
  package enum Outcome: String, Encodable, CaseIterable, Sendable {
    case proposed, moved, confirmed
    /// A move that another member or unit must complete.
    case waiting
    /// The ledger had the row's result before.
    case known
    case refused
  }

  package struct Row: Encodable, Sendable {
    /// The row of the table; empty without a table.
    package let place: String
    /// Left out where the row is refused before its step.
    package var account: String?
    package var outcome: Outcome
    package var fault: FileFault?
  }

  package struct Report: Encodable, Sendable {
    package var rows: [Row] = []
    /// The table's columns, and what was left out.
    package var notes: [Words] = []
  }

  /// A row with the call that gives it its outcome, unless none is due.
  typealias Step = (row: Row, plan: Plan?)

  static let otherEntry: Refusal.Code = Refusal.Code(
    "account.other_entry",
    "the entry that waits is not this row's, or none waits: compare the row with 'account show'")
  /// Accounts that are read at once, and whose calls have one signature.
  static let rowsAtOnce: Int = 512

  /// Limits the steps to a station's persons.
  package var permit: Permit?
  /// Whether the calls are only tried.
  package var rehearses: Bool = false
  package var rowsMax: Int = .max

  let session: Session
  private let person: String?

  /// - Parameter person: The operator.
  package init(in session: Session, by person: String?) {
    self.session = session
    self.person = person
  }

  /// Confirms the entries of an import's table that wait as their rows have them.
  /// - Parameter region: The region code of rows that have none.
  package func confirm(_ source: ByteSource, region: String?, reason: String) async throws -> Report
  {
    let form = EnrolmentTable.form
    let defaults = RecordTable.Defaults(organisation: "", region: region)
    guard let file = try form.file(source) else {
      throw try form.sought.lack(in: source) ?? DocumentFault.unknownFile(places: [])
    }
    var report = Report(
      notes: try form.survey(file, defaults, rowsMax: rowsMax).notes.map(Words.init(note:)))
    var tableRows: [HeadedRow] = []
    for table in file.tables {
      var rows = try table.rows()
      while let row = try rows.next() { tableRows.append(row) }
    }
    report.rows = try await take(tableRows, at: \.place) { session, row in
      let record = try form.record(row, defaults)
      guard let owner = record.persons.first?.owner,
        let entry = record.entry?.value as? AccountStanding
      else {
        return []
      }
      return [try await confirm(entry, of: owner, at: row.place, reason, in: session)]
    }
    return report
  }

  private func confirm(
    _ entry: AccountStanding, of owner: AccountOwner, at place: String, _ reason: String,
    in session: Session
  ) async throws -> Step {
    let name = try await session.account(of: owner)
    let account = try await session.accounts(named: [name]).first ?? AccountState()
    try permit?.check(.confirm((entry.kind, entry.number)), in: account)
    let newest = (account.changes + account.standings).first {
      $0.kind == entry.kind && $0.number == entry.number
    }
    guard let newest, entry.isSet(as: newest) else {
      throw FileFault(Self.otherEntry, "number", entry.number)
    }
    if entry.kind == .station, try await !session.isConfirmed(newest, in: Accounts.asset(name)) {
      do {
        let plan = try await session.confirmation(of: newest, in: Accounts.asset(name), by: person)
        return (Row(place: place, account: name, outcome: .confirmed), plan)
      } catch LedgerClientFault.refused(let code, let field, let value, let remedy) {
        throw FileFault(
          code: code, place: field, value: "\(value)", remedy: Words(finished: remedy))
      }
    }
    guard newest.status == .proposed || entry.kind.choosesRow else {
      return (Row(place: place, account: name, outcome: .known), nil)
    }
    try owner.checkNumber()
    try Session.checkNoPayee((entry.kind, entry.number))
    // The row says what its confirmer saw, so the step needs no version.
    let plan = AccountMethods.confirmStanding {
      $0 = AccountStandingStep((entry.kind, entry.number), of: name, reason: reason)
    }
    return (Row(place: place, account: name, outcome: .confirmed), plan)
  }

  /// Finds the steps of each item, and submits them.
  func take<Item: Sendable>(
    _ items: [Item], at place: @escaping @Sendable (Item) -> String,
    steps: @escaping @Sendable (Session, Item) async throws -> [Step]
  ) async throws -> [Row] {
    var rows: [Row] = []
    for part in items.chunks(of: Self.rowsAtOnce) {
      let stepsByItem = try await session.each(of: part) { session, item -> [Step] in
        let fault: FileFault
        do { return try await steps(session, item) } catch let error as FileFault {
          fault = error
        } catch let error as DocumentFault {
          fault = FileFault(error)
        } catch let error as Objection where error.kind != .unreachable {
          fault = FileFault(reason: error.reason)
        }
        return [(Row(place: place(item), outcome: .refused, fault: fault), nil)]
      }
      rows += try await submit(stepsByItem.flatMap(\.self))
    }
    return rows
  }

  private func submit(_ steps: [Step]) async throws -> [Row] {
    let staff = try await session.ledger.lateOperator(person)
    let calls = steps.flatMap { $0.plan?.calls ?? [] }.map { $0.naming(staff) }
    var refusals = try await refusals(of: calls)[...]
    return steps.map { row, plan in
      let count = plan?.calls.count ?? 0
      defer { refusals = refusals.dropFirst(count) }
      guard let refused = refusals.prefix(count).compactMap(\.self).first else { return row }
      return Row(
        place: row.place, account: row.account, outcome: .refused, fault: FileFault(refused))
    }
  }

  private func refusals(of calls: [Transaction.Call]) async throws -> [Receipt.Refused?] {
    guard !calls.isEmpty else { return [] }
    return try await RecordSubmitter<Accounts>(
      session.ledger, as: session.identity, owner: nil, person: person ?? "", updates: false,
      rehearsalMs: rehearses ? session.clock.nowMs() : nil
    ).refusals(of: calls, [])
  }
}
