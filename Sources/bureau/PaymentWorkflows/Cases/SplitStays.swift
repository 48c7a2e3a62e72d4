internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// Ties the rows of a stay that has settlements in two years (PT4).
///
/// Each year is calculated from its own tables. So the row that comes second carries a copy of the
/// other year's rows, and earns only the points that its settlements add to those.
struct SplitStays {
  private typealias Row = CaseTable.Stay

  /// The import's rows that have a 就诊ID. Those of a tied year carry their copies.
  private var imported: [YearParty: [Row]]
  private var tied: Set<YearParty> = []
  /// The settlements of those rows, and of the other years' rows, that are in force.
  private var inForce: [String: KeptSettlement] = [:]
  private var continued: [String] = []

  init(of tables: [ClaimFacts: CaseTable]) {
    let sorted = tables.sorted { $0.key.period < $1.key.period }
    imported = Dictionary(grouping: sorted, by: \.key.party).mapValues {
      $0.flatMap(\.value.stays).filter { $0.visit != nil }
    }
  }

  var notes: [Words] {
    guard !continued.isEmpty else { return [] }
    let note: Words =
      "\(continued.count) stays have rows in another year too, and earn their points once: "
      + "\(InstitutionYear.some(of: continued))"
    return [note]
  }

  /// Gives an institution's rows of one year their copies. Years come in their order.
  /// - Parameter byDay: The settlements that are paid by the day.
  mutating func tie(
    _ tables: inout [ClaimFacts: CaseTable], of party: YearParty, byDay: Set<String>,
    by person: String?, in session: Session
  ) async throws {
    let own = tables.values.flatMap(\.stays).filter { $0.visit != nil }
    guard !own.isEmpty, session.dryRun == nil else { return }
    let visits = Set(own.compactMap(\.visit))
    var others: [Row] = []
    for year in [party.year - 1, party.year + 1] where year <= session.thisYear {
      let other = YearParty(institution: party.institution, insurance: party.insurance, year: year)
      others += try await rows(of: other, visits: visits, by: person, in: session)
    }
    let byVisit = Dictionary(grouping: others, by: \.visit)
    let concerned = others + others.flatMap(\.copies) + own.filter { byVisit[$0.visit] != nil }
    for settlement in try await session.ledger.settlements(named: concerned.flatMap(\.settlements))
    where settlement.state.isInForce {
      inForce[settlement.name] = settlement
    }
    for month in tables.keys.sorted(by: { $0.period < $1.period }) {
      let rows = try tables[month, default: CaseTable()].stays.map { row in
        guard let others = byVisit[row.visit] else { return row }
        return try tie(row, to: others, isByDay: !byDay.isDisjoint(with: row.settlements))
      }
      tables[month]?.stays = rows
    }
    imported[party] = tables.sorted { $0.key.period < $1.key.period }.flatMap(\.value.stays)
    tied.insert(party)
  }

  /// Another year's rows of these visits, as they will stand after the import.
  private func rows(
    of party: YearParty, visits: Set<String>, by person: String?, in session: Session
  )
    async throws -> [Row]
  {
    let tables = try await session.ledger.statements(
      to: party.institution, about: party.year, today: session.today
    ).filter { _, table in
      table.isCaseTable && table.facts.sort == .list && table.facts.party == party
        && (table.isAgreed || table.isPending)
    }
    let stored = try await NewestRows(tables, session.open(tables: tables, by: person)).stays
      .filter { $0.visit.map(visits.contains) ?? false }
    // A year that is not tied yet comes second, unless the ledger has its stay already.
    let known = tied.contains(party) ? visits : Set(stored.compactMap(\.visit))
    var fresh = imported[party, default: []].filter { $0.visit.map(known.contains) ?? false }
    for index in fresh.indices where !tied.contains(party) {
      fresh[index].others = stored.first { $0.visit == fresh[index].visit }?.others
    }
    let replaced = Set(fresh.flatMap(\.settlements))
    return stored.filter { replaced.isDisjoint(with: $0.settlements) } + fresh
  }

  private mutating func tie(_ row: Row, to rows: [Row], isByDay: Bool) throws -> Row {
    let others = rows.filter { isInForce($0) && hasOnePatient($0, row) }
    let importedNames = Set(imported.values.joined().flatMap(\.settlements))
    let isFirst = !isByDay && others.flatMap(\.copies).contains(where: isInForce)
    for other in others {
      let isLeft = importedNames.isDisjoint(with: other.settlements)
      let isOutdated = isFirst && isLeft && !others.flatMap(\.copies).contains(row)
      guard other.group != row.group || isOutdated else { continue }
      throw FileFault(
        reason: "\(row.settlements[0]) and \(other.settlements[0]) are one stay over New Year: "
          + "import the rows of both in one table, with the same group")
    }
    guard !others.isEmpty, !isFirst, row.group != CaseTable.byItem else { return row }
    var row = row
    row.others = others.map(\.withoutCopies)
    continued += row.settlements
    return row
  }

  private func isInForce(_ row: Row) -> Bool { row.settlements.allSatisfy { inForce[$0] != nil } }

  /// A hospital may number its visits anew each year. Tags of two index keys cannot be compared.
  private func hasOnePatient(_ first: Row, _ second: Row) -> Bool {
    let tags = [first, second].compactMap { inForce[$0.settlements[0]]?.patient }
    return Set(tags).count < 2 || tags[0].first != tags[1].first
  }
}
