internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// Finding, opening and sharing case tables (PT4).

/// The moment at which a statement entered a list.
private struct IssueOrder: Comparable {
  let height: UInt64
  /// Orders the events of a chain's predecessor, which all have height 0.
  let timeMs: UInt64
  let index: Int

  static func < (left: Self, right: Self) -> Bool {
    (left.height, left.timeMs, left.index) < (right.height, right.timeMs, right.index)
  }
}

extension RemoteLedger {
  /// The most years after its own in which a year's statements are looked for.
  static let yearsLate: Int = 10

  /// The calculated statements to an institution about a year, in the order of their issue. The
  /// lists prove that none is missing.
  func statements(to institution: String, about year: UInt32, today: CalendarDate) async throws
    -> Named<StatementState>
  {
    guard let first = LedgerDay.first(of: year).date else { return [] }
    let lists = Statements.dailyLists(
      of: "recipient", institution, insurance: "", from: first,
      to: CalendarDate(daysSince1970: today.daysSince1970 + 1), atMost: 366 * Self.yearsLate)
    let present = try await zip(lists, bytes(of: lists)).filter { $1 != nil }.map(\.0)
    let trails = try await each(of: present) { try await $0.events(of: $1, since: 0) }
    var issued: [String: IssueOrder] = [:]
    for (index, event) in trails.joined().enumerated() {
      let name = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
      guard CaseRecord(naming: name) != nil else { continue }
      let order = IssueOrder(height: event.height, timeMs: event.timeMs, index: index)
      issued[name] = max(issued[name] ?? order, order)
    }
    let names = issued.sorted { $0.value < $1.value }.map(\.key)
    let registers = try await standing().registers
    return try await read(StatementState.self, names.map(Statements.asset)).filter {
      name, statement in
      statement.facts.recipient == institution && statement.facts.periodMonth.year == year
        && registers.isPayer(of: institution, for: name, of: Statements.name)
    }
  }
}

extension Session {
  /// Opens those case tables that are sealed to the member.
  /// - Returns: By name; `nil` for a content that is no table.
  /// - Parameter isLook: No step follows, so one person's looks on one day are one reading.
  func open(tables: Named<StatementState>, by person: String?, isLook: Bool = false) async throws
    -> [String: CaseTable?]
  {
    var opened: [String: CaseTable?] = [:]
    let readable = tables.filter { !$1.head.contents(readableBy: identity.member).isEmpty }
    for part in readable.chunks(of: AuthorisationContract.Limit.records) {
      let facts = Dictionary(part.map { ($0, $1.facts) }) { $1 }
      let records = part.map { Statements.asset($0.name) }
      let purpose = "病组与稽核核算"
      let use =
        try await isLook
        ? openForToday(records, for: purpose, by: person) : open(records, for: purpose, by: person)
      try await contents(of: records, under: use) { record, content in
        opened.updateValue(
          facts[record.key].flatMap { CaseTable(content, of: $0) }, forKey: record.key)
      }
    }
    return opened
  }
}

extension RemoteLedger {
  /// Lets the agency's handlers and reviewers, and the institution, read the member's case tables.
  func share(tables: Named<StatementState>, by identity: Identity) async throws {
    let owned = tables.filter {
      $1.isCaseTable && $1.head.owner == identity.member && ($1.isFinal || $1.isPending)
    }
    guard !owned.isEmpty else { return }
    let standing = try await standing()
    let agency = try await member(identity.member).organisation
    var staff = try await members(with: AccountContract.reviewer, for: agency, standing)
    staff += try await members(with: AccountContract.handler, for: agency, standing)
    let active = try await members().filter {
      !$0.isSuspended && !standing.roster.isSuspended($0.organisation)
    }
    try await addReaders(to: owned, by: identity) { table in
      let register = standing.registers.register("institution", for: table.facts.recipient)
      // An agency that answers for its institutions does so through its staff alone.
      let hospital = active.filter { member in
        guard let register, register.chain.isEmpty else { return false }
        return standing.registers.speaks(member.organisation, for: register.organisation)
          && !standing.registers.speaks(member.organisation, for: agency)
      }
      return hospital + staff
    }
  }
}
