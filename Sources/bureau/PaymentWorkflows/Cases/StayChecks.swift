internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// The checks of the rows that need more than one row: the rows of one 就诊ID, bed days
/// beside the stay's own papers, and repeated findings (PT4).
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
  private(set) var paidByDay: Set<String> = []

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
    guard session.dryRun == nil else {
      if !byDay.isEmpty { session.notify("a dry run opens no paper, and so compares no bed days") }
      return
    }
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

  /// Refuses a finding that the ledger has already, once with and once without its fee line.
  static func checkRepeats(in table: CaseTable, of known: NewestRows) throws {
    let keys = Set(table.findings.map(\.key))
    let earlier = Dictionary(
      grouping: known.findings.filter { $0.fen > 0 && !keys.contains($0.key) }, by: \.settlement)
    for finding in table.findings where known.finding(finding.key)?.row != finding {
      let isRepeated = earlier[finding.settlement, default: []].contains {
        $0.rule == finding.rule && $0.fund == finding.fund && $0.fen == finding.fen
          && ($0.line == nil) != (finding.line == nil)
      }
      guard isRepeated else { continue }
      throw FileFault(
        reason: "\(finding.settlement) has this finding already, and only one of the two has a "
          + "明细流水号: leave the row out. If they are two, add the earlier row to the table")
    }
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
