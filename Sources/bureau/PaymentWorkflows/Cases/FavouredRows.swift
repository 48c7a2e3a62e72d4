internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// Finds the final rows that have lapsed or were replaced in the institution's favour. Two parties
/// made such a row final, and a clerk's step ends it (PT10).
struct FavouredRows {
  private struct Change {
    let fund: RecordFund
    let words: Words
    /// The tables and settlements whose steps brought it about.
    let records: [AssetID]
  }

  private static let namedMax: Int = 20

  private let year: InstitutionYear
  /// By ended settlement: those that may have taken its place.
  private let successors: [String: [String]]
  /// The successors that are settled in the next year.
  private let carried: Set<AssetID>
  /// The years whose rows may have taken the place of this year's.
  private var years: [InstitutionYear] = []
  private var stays: [String: PaidStay] = [:]

  init(in year: InstitutionYear, on ledger: RemoteLedger) async throws {
    self.year = year
    let ended = year.named.values.filter { !$0.state.isInForce }.sorted { $0.name < $1.name }
    let found = try await ledger.successors(of: ended)
    successors = found.mapValues { Set($0.map(\.name)).sorted() }
    let later = found.values.joined().filter { $1.facts.day.year == year.party.year + 1 }
    carried = Set(later.map { Settlements.asset($0.name) })
    add(year)
  }

  /// Whether the next year's rows are needed.
  var crossesNewYear: Bool { !carried.isEmpty }

  mutating func add(_ year: InstitutionYear) {
    years.append(year)
    for stay in year.stays {
      for name in stay.settlements { stays[name] = stay }
    }
  }

  /// By fund: the changes that no approval has passed.
  /// - Parameter forNextYear: Takes only the changes that favour a settlement of the next year,
  ///   whose approvals then count too.
  func unanswered(forNextYear: Bool, _ steps: inout DecidingSteps) async throws
    -> [RecordFund: [Words]]
  {
    var words: [RecordFund: [Words]] = [:]
    for change in changes where !forNextYear || !carried.isDisjoint(with: change.records) {
      var approval = EventMoment()
      for year in forNextYear ? years : [year] {
        let last = try await steps.lastApproval(in: year, of: change.fund, isCalculated: false)
        approval = max(approval, last)
      }
      guard try await steps.last(of: change.records) > approval else { continue }
      words[change.fund, default: []].append(change.words)
    }
    return words.mapValues { Array($0.prefix(Self.namedMax)) }
  }

  private var changes: [Change] {
    var seen: Set<String> = []
    let ofGroups = year.rows.allStays.compactMap(change(ofGroup:in:))
    let ofFindings = year.rows.allFindings.compactMap(change(ofFinding:in:))
    return (ofGroups + ofFindings).filter { seen.insert("\($0.fund) \($0.records)").inserted }
  }

  private func change(ofGroup row: CaseTable.Stay, in table: String) -> Change? {
    var row = row
    let ended = row.settlements.filter { year.named[$0]?.state.isInForce == false }
    // The newest row of a 就诊ID groups its whole stay.
    if ended.isEmpty, row.visit != nil, let stay = stays[row.settlements[0]],
      stay.weighing?.formula != .days, Set(stay.settlements).isSuperset(of: row.settlements)
    {
      row.settlements = stay.settlements
    }
    let kept = row.settlements.compactMap { year.named[$0] }
    let isReplaced = row.settlements.contains { year.rows.table(grouping: $0) != table }
    guard kept.count == row.settlements.count, isReplaced || !ended.isEmpty,
      let before = year.isByItem(row) ? PaidStay(kept, row: row) : year.price(row, kept)
    else { return nil }
    let names = row.settlements.flatMap { name in
      guard ended.contains(name) else { return [name] }
      return successors[name, default: []].filter { !wasGrouped($0, before: table) }
    }
    var seen: Set<[String]> = []
    let now = names.compactMap { stays[$0] }.filter { seen.insert($0.settlements).inserted }
    let points = Figure.sum(now.compactMap(\.weighing?.points)) ?? .zero
    // A stay that is settled again with other costs, and keeps its points, has lost nothing.
    let keepsPoints = before.weighing.map { points != .zero && points <= $0.points } ?? false
    let tables = years.flatMap { names.compactMap($0.rows.table(grouping:)) }.filter { $0 != table }
    guard !names.isEmpty, now.map(\.gainFen).sum > before.gainFen, !keepsPoints, !areUpheld(tables)
    else { return nil }
    let name = row.settlements[0]
    let words: Words =
      ended.isEmpty
      ? "\(name) has lost its group \(row.group) of \(table) for one that gives more"
      : "the group \(row.group) of \(name) has lapsed, and \(InstitutionYear.some(of: names)) may "
        + "have replaced that settlement with more: import its group"
    return Change(fund: .pooled, words: words, records: records([table] + tables, ended, names))
  }

  private func change(ofFinding row: CaseTable.Finding, in table: String) -> Change? {
    guard let settlement = year.named[row.settlement], let fund = row.knownFund,
      let newest = year.rows.finding(row.key)
    else { return nil }
    let yuan = Fen(rawValue: row.fen)
    guard !settlement.state.isInForce else {
      guard newest.row.fen < row.fen, !areUpheld([newest.table]) else { return nil }
      let words: Words =
        "the finding of \(yuan) yuan on \(row.settlement) in \(table) was replaced by one of "
        + "\(Fen(rawValue: newest.row.fen))"
      return Change(
        fund: fund, words: words, records: records([table, newest.table], [], [row.settlement]))
    }
    let names = successors[row.settlement] ?? []
    let later = years.flatMap(\.rows.findings).filter {
      names.contains($0.settlement) && $0.fund == row.fund
    }
    let tables = years.flatMap { year in later.compactMap { year.rows.finding($0.key)?.table } }
    let ownFen = year.rows.findings.filter {
      $0.settlement == row.settlement && $0.fund == row.fund
    }
    .map(\.fen).sum
    guard !names.isEmpty, later.map(\.fen).sum < max(row.fen, ownFen), !areUpheld(tables) else {
      return nil
    }
    let words: Words =
      "the finding of \(yuan) yuan on \(row.settlement) has lapsed, and "
      + "\(InstitutionYear.some(of: names)) may have replaced that settlement: import a "
      + "finding for it"
    return Change(
      fund: fund, words: words, records: records([table] + tables, [row.settlement], names))
  }

  /// Whether a settlement's row is older than a table. It then replaced none of that table's rows,
  /// which rather repeated it.
  private func wasGrouped(_ settlement: String, before table: String) -> Bool {
    let own = year.rows.table(grouping: settlement)
    return year.statements.prefix { $0.name != table }.contains { $0.name == own }
  }

  /// Whether a reviewer has decided on these tables.
  private func areUpheld(_ tables: [String]) -> Bool {
    !tables.isEmpty
      && tables.allSatisfy { name in
        years.flatMap(\.statements).contains { $0.name == name && $0.value.status == .upheld }
      }
  }

  private func records(_ tables: [String], _ ended: [String], _ inForce: [String]) -> [AssetID] {
    tables.map(Statements.asset) + (ended + inForce).map(Settlements.asset)
  }
}

extension RemoteLedger {
  /// For each ended settlement, those in force that may be its treatment again: its patient's at
  /// the institution, from its day of care on and with at least half its total. A total within a
  /// yuan counts on any near day, and on the same day under any patient.
  fileprivate func successors(of ended: [KeptSettlement]) async throws -> [String: Named<
    SettlementState
  >] {
    guard !ended.isEmpty else { return [:] }
    let ofPatients = try await records(
      SettlementState.self, of: Settlements.name,
      near: ended.map { ($0.patient, $0.state.facts.date) })
    let ofDays = try await each(of: ended) { ledger, old in
      let facts = old.state.facts
      let list = Settlements.list(
        of: "institution", facts.institution, facts.insurance, "\(facts.date)")
      // Only a settlement that came after it can take its place.
      let names = try await ledger.listed(in: [list]).drop { $0 != old.name }
      return try await ledger.read(SettlementState.self, names.map(Settlements.asset))
    }
    var successors: [String: Named<SettlementState>] = [:]
    for (index, old) in ended.enumerated() {
      let facts = old.state.facts
      let ofPatient = ofPatients[index].filter { _, new in
        let isLater = new.facts.date >= old.careDate && new.facts.totalFen * 2 >= facts.totalFen
        let isAlike = abs(new.facts.totalFen - facts.totalFen) < Treatment.roundingFen
        return new.facts.institution == facts.institution && (isLater || isAlike)
      }
      let ofDay = ofDays[index].filter {
        abs($1.facts.totalFen - facts.totalFen) < Treatment.roundingFen
      }
      successors[old.name] = (ofPatient + ofDay).filter(\.value.isInForce)
    }
    return successors
  }
}
