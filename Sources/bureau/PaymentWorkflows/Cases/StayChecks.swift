internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// The checks of a grouper's rows that need more than one row: the rows of one 就诊ID, and bed days
/// beside the stay's own papers (PT4).
struct StayChecks {
  /// The first row of an 就诊ID.
  private struct Visit {
    let row: HeadedRow
    let group: String
    let patient: [UInt8]?
  }

  private var visits: [YearParty: [String: Visit]] = [:]
  /// The rows that are paid by the day, and are not compared yet.
  private var byDay: [(row: HeadedRow, days: Int, settlements: [KeptSettlement])] = []
  /// The settlements of all such rows: each of them earns its own days.
  private var paidByDay: Set<String> = []
  /// The settlements whose stays have earned their points in another year.
  private var continued: [String] = []

  var notes: [Words] {
    guard !continued.isEmpty else { return [] }
    let note: Words =
      "\(continued.count) stays have earned their points in another year, so their rows get 0 as "
      + "核定点数: \(InstitutionYear.some(of: continued))"
    return [note]
  }

  mutating func add(
    _ stay: CaseTable.Stay, of settlements: [KeptSettlement], in row: HeadedRow, isByDay: Bool
  ) throws(DocumentFault) {
    if isByDay {
      byDay.append((row, stay.days ?? 0, settlements))
      paidByDay.formUnion(stay.settlements)
    }
    guard let number = stay.visit, let first = settlements.first else { return }
    let party = first.state.facts.month.party
    guard let earlier = visits[party]?[number] else {
      visits[party, default: [:]][number] = Visit(
        row: row, group: stay.group, patient: first.patient)
      return
    }
    try Self.check(first, isOf: earlier, in: row)
    guard earlier.group == stay.group else {
      throw row.refusal(
        of: CaseColumn.group,
        remedy: "Give all rows of one 就诊ID the same group: \(earlier.row.place) has "
          + "\(earlier.group).")
    }
  }

  /// Refuses a row with more bed days than its stay's papers state.
  mutating func checkDays(by person: String, in session: Session) async throws {
    defer { byDay = [] }
    guard session.dryRun == nil else { return }
    let papers = try await StayPapers(
      of: byDay.flatMap(\.settlements), by: person.isEmpty ? nil : person, in: session)
    for (row, days, settlements) in byDay {
      guard let stated = papers.days(of: settlements), days > stated else { continue }
      throw row.refusal(
        of: CaseColumn.days,
        remedy:
          "Write at most the \(stated) days that the stay's papers state. If those are wrong, "
          + "give the row its 核定点数.")
    }
  }

  /// Refuses an 就诊ID that an earlier table has for another patient.
  func compare(with known: NewestRows, of party: YearParty, on ledger: RemoteLedger) async throws {
    let earlier = known.stays.compactMap { stay in
      stay.visit.flatMap { visits[party]?[$0] }.map { (stay.settlements[0], $0) }
    }
    let visitsByName = Dictionary(earlier) { $1 }
    for settlement in try await ledger.settlements(named: earlier.map(\.0))
    where settlement.state.isInForce {
      guard let visit = visitsByName[settlement.name] else { continue }
      try Self.check(settlement, isOf: visit, in: visit.row)
    }
  }

  /// Those of an institution's 就诊ID that have a row with points in the year before or after.
  func visitsWithPoints(beside party: YearParty, by person: String, in session: Session)
    async throws -> Set<String>
  {
    guard let own = visits[party], session.dryRun == nil else { return [] }
    var numbers: Set<String> = []
    for year in [party.year - 1, party.year + 1] where year <= session.thisYear {
      let tables = try await session.ledger.statements(
        to: party.institution, about: year, today: session.today
      ).filter { _, table in
        table.isCaseTable && table.facts.sort == .list && table.facts.insurance == party.insurance
          && (table.isAgreed || table.isPending)
      }
      let opened = try await session.open(tables: tables, by: person.isEmpty ? nil : person)
      let rows = NewestRows(tables, opened).stays.filter {
        own[$0.visit ?? ""] != nil && $0.group != CaseTable.byItem && $0.points != .zero
      }
      let inForce = try await Set(
        session.ledger.settlements(named: rows.flatMap(\.settlements)).filter(\.state.isInForce)
          .map(\.name))
      numbers.formUnion(rows.filter { inForce.isSuperset(of: $0.settlements) }.compactMap(\.visit))
    }
    return numbers
  }

  /// The table, in which the stays that have earned their points in another year get none.
  mutating func countingOnce(_ table: CaseTable, after counted: Set<String>) -> CaseTable {
    var table = table
    for (index, stay) in table.stays.enumerated() {
      guard let visit = stay.visit, counted.contains(visit), stay.group != CaseTable.byItem,
        paidByDay.isDisjoint(with: stay.settlements)
      else { continue }
      table.stays[index].points = .zero
      continued += stay.settlements
    }
    return table
  }

  private static func check(_ settlement: KeptSettlement, isOf visit: Visit, in row: HeadedRow)
    throws(DocumentFault)
  {
    // Tags of two index keys cannot be compared.
    guard let own = settlement.patient, let other = visit.patient, own.first == other.first,
      own != other
    else { return }
    throw row.refusal(
      of: CaseColumn.visit,
      remedy: "Correct it: rows of two patients have this number, one of them for "
        + "\(settlement.name).")
  }
}
