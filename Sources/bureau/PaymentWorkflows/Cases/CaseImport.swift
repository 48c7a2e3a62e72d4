internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import Wire
internal import Wording

/// The options of `statement import`, which reads lines of JSON and case tables.
package struct CaseReading: RecordReading {
  /// The region code of settlements and rules that have none, and of the statements' names.
  package var region: String?
  /// The last day for an answer, as people wrote it.
  package var due: String?
  /// The fund of the findings that name none, as people wrote it.
  package var fund: String?

  package init() {}

  package func records(in content: FileContent) -> [NewRecord]? { nil }

  package func wholeTable(in source: ByteSource) throws(DocumentFault) -> WholeTable? {
    let known = fund.flatMap { try? RecordFund(typed: $0) }
    if let fund, known == nil {
      let labels = RecordFund.allCases.map(\.label).joined(separator: ", ")
      throw DocumentFault(
        code: "table.unknown_value", place: "--fund", value: fund,
        description: "--fund has “\(fund)”, which is not understood.", remedy: "Write \(labels).")
    }
    guard let rows = try CaseRows(source, fund: known) else { return nil }
    return WholeTable(notes: rows.notes) { session, person, progress in
      var run = CaseImport(reading: self, session: session, person: person, progress: progress)
      return try await run.records(of: rows)
    }
  }
}

/// Checks a table's rows against the ledger, and makes a statement for each institution, insurance
/// and month (PT4). A faulty row refuses the whole table.
private struct CaseImport {
  private typealias Column = CaseColumn

  /// The rows of one statement make at most 2 MiB, and a statement has 256 lines.
  private static let partBytes: Int = SealedContent.bytesMax - (64 << 10)
  private static let settlementsMax: Int = 32
  private static let notesMax: Int = 100
  static let daysToAnswer: Int = 10

  let reading: CaseReading
  let session: Session
  let person: String
  let progress: (Words) -> Void
  /// The checked rows, by their month.
  private var tables: [ClaimFacts: CaseTable] = [:]
  /// The plans that were read, by year.
  private var plans: [UInt32: PublishedPlans] = [:]
  /// The rules' names, by their spelling in the table.
  private var rules: [String: String] = [:]
  /// The settlements and findings that earlier rows have.
  private var seenSettlements: Set<String> = []
  private var seenFindings: Set<CaseTable.Finding.Key> = []
  private var stays: StayChecks = StayChecks()
  private var splitNotes: [Words] = []
  private var leftOut: [Words] = []
  /// The settlements with a finding above the fund's share, and those whose rows are replaced.
  private var excessive: [String] = []
  private var replaced: [String] = []

  init(reading: CaseReading, session: Session, person: String, progress: @escaping (Words) -> Void)
  {
    self.reading = reading
    self.session = session
    self.person = person
    self.progress = progress
  }

  private var ledger: RemoteLedger { session.ledger }

  mutating func records(of table: CaseRows) async throws -> (records: [NewRecord], notes: [Words]) {
    let agency = try await session.requireKeeper().organisation
    let standing = try await ledger.require(.benefits)
    let dueMs = try session.answerTime(by: reading.due)
    var done = 0
    for rows in table.rows.chunks(of: WholeMonth.settlementsAtOnce) {
      let names = try rows.map { try $0.settlementNames(in: reading.region) }
      let found = try await Dictionary(
        ledger.settlements(named: Array(names.joined())).map { ($0.name, $0) }
      ) { $1 }
      for (row, names) in zip(rows, names) {
        let settlements = try Self.settlements(names, among: found, in: row, of: agency, standing)
        try await add(row, settlements, of: table)
      }
      try await stays.checkDays(by: person, in: session)
      done += rows.count
      progress("\(done) of \(table.rows.count) rows are checked")
    }
    let more: Words = "\(leftOut.count) rows are left out in all"
    var notes = leftOut.prefix(Self.notesMax) + (leftOut.count > Self.notesMax ? [more] : [])
    guard !tables.isEmpty else { throw FileFault(reason: "no row counts: \(notes.first ?? "")") }
    let records = try await statements(dueMs: dueMs, of: agency, standing)
    notes += splitNotes
    if !excessive.isEmpty {
      notes.append(
        "warning: \(excessive.count) findings are above the fund's share of their settlement, and "
          + "take at most what that fund owes: \(InstitutionYear.some(of: excessive))")
    }
    if !replaced.isEmpty {
      notes.append(
        "warning: \(replaced.count) rows replace other rows: "
          + "\(InstitutionYear.some(of: replaced)). If this table is out of date, run 'statement "
          + "withdraw' for its new statements")
    }
    return (records, Array(notes))
  }

  /// The row's settlements, which are of one stay at an institution that the agency pays.
  private static func settlements(
    _ names: [String], among found: [String: KeptSettlement], in row: HeadedRow, of agency: String,
    _ standing: Standing
  ) throws(DocumentFault) -> [KeptSettlement] {
    let all = names.compactMap { found[$0] }.filter { !$0.state.isAnnulled }
    guard let first = all.first, all.count == names.count else {
      let name = names.first { found[$0]?.state.isAnnulled ?? true } ?? ""
      throw row.refusal(
        of: Column.settlement,
        remedy: "Import the settlement \(name) first, or correct its number or --place.")
    }
    let month = first.state.facts.month
    let code = first.state.facts.institution
    guard all.allSatisfy({ !$0.state.head.hasOrigin }),
      month.debtor.isOf(agency, standing.registers) == true
    else {
      throw row.refusal(
        of: Column.settlement,
        remedy: "Leave it out: \(agency) does not pay the institution \(code).")
    }
    guard standing.registers.register("institution", for: code)?.chain.isEmpty == true else {
      throw row.refusal(
        of: Column.settlement,
        remedy:
          "No organisation answers for \(code): the governors decide that with 'yilian governance "
          + "propose ID --give institution \(code) ORGANISATION'.")
    }
    if let stated = try row.code(Column.institution), stated != code {
      throw row.refusal(
        of: Column.settlement,
        remedy: "Correct the row: this is a settlement of \(code), not of \(stated).")
    }
    // Tags of two index keys cannot be compared.
    let tags = all.compactMap { $0.closed.subjects.first { $0.part == .person }?.tag }
    guard all.count <= settlementsMax, Set(tags).count == Set(tags.map(\.first)).count,
      all.allSatisfy({
        $0.state.facts.month.party == month.party
          && $0.state.facts.isOfVisitor == first.state.facts.isOfVisitor
      })
    else {
      throw row.refusal(
        of: Column.settlement,
        remedy:
          "Name at most \(settlementsMax) settlements of one patient, institution, insurance "
          + "and year."
      )
    }
    return all
  }

  private mutating func add(_ row: HeadedRow, _ settlements: [KeptSettlement], of table: CaseRows)
    async throws
  {
    let isFinding = table.isOfFindings
    guard let last = settlements.max(by: { $0.state.facts.date < $1.state.facts.date }) else {
      return
    }
    let month = last.state.facts.month
    let names = settlements.map(\.name)
    let place = Words(finished: row.place)
    guard !last.state.facts.isOfVisitor else {
      return leftOut.append(
        isFinding
          ? "\(place) is left out: \(last.name) is another province's patient, so refund it and "
            + "settle it again"
          : "\(place) is left out: \(last.name) is another province's patient, and is paid by item")
    }
    if let ended = settlements.first(where: { !$0.state.isInForce }) {
      return leftOut.append("\(place) is left out: the settlement \(ended.name) has ended")
    }
    if isFinding {
      let typed = try row.finding(in: reading.region, of: table.fund)
      let rule = try await rule(typed.rule, in: row, beside: last.name)
      let finding = CaseTable.Finding(
        settlement: typed.settlement, rule: rule, fund: typed.fund, fen: typed.fen, line: typed.line
      )
      guard seenFindings.insert(finding.key).inserted else {
        throw row.refusal(
          of: Column.settlement,
          remedy: "An earlier row has this rule and fund: add the two up, or give each its 明细流水号.")
      }
      if finding.fen > finding.knownFund.map(last.fen(of:)) ?? 0 { excessive.append(last.name) }
      tables[month, default: CaseTable()].findings.append(finding)
    } else {
      var stay = try row.stay()
      stay.settlements = names.sorted()
      guard names.allSatisfy({ seenSettlements.insert($0).inserted }) else {
        throw row.refusal(
          of: Column.settlement, remedy: "An earlier row has this settlement: keep one.")
      }
      let total = settlements.map(\.state.facts.totalFen).sum
      let matches = try await plans(having: stay, totalFen: total, in: month.party, row)
      for plan in matches.map(\.name) where tables[month]?.plans.contains(plan) != true {
        tables[month, default: CaseTable()].plans.append(plan)
      }
      let isByDay = matches.first?.plan.paysByDay(stay, at: month.institution) ?? false
      try stays.add(stay, of: settlements, in: row, isByDay: isByDay)
      tables[month, default: CaseTable()].stays.append(stay)
    }
  }

  private mutating func plans(
    having stay: CaseTable.Stay, totalFen: Int64, in party: YearParty, _ row: HeadedRow
  ) async throws -> [PublishedPlan] {
    guard stay.group != CaseTable.byItem else { return [] }
    if plans[party.year] == nil {
      plans[party.year] = try await PublishedPlans(of: party.year, on: ledger)
    }
    let listing = plans[party.year]?.listing(party.institution, party.insurance) ?? []
    let matches = listing.filter { $0.plan.group(stay.group, at: party.institution) != nil }
    guard let plan = matches.first?.plan else {
      throw row.refusal(
        of: Column.group,
        remedy: listing.isEmpty
          ? "Publish and approve a plan of \(party.year) for insurance \(party.insurance) that "
            + "lists \(party.institution)."
          : "Write a group of \(listing.map(\.name).joined(separator: ", ")), or "
            + "\(CaseTable.byItem).")
    }
    if plan.paysByItem(stay.group, at: party.institution) { return matches }
    if plan.paysByDay(stay, at: party.institution) { _ = try row.need(Column.days, stay.days) }
    guard plan.weigh(stay, at: party.institution, totalFen: totalFen) != nil else {
      throw row.refusal(of: Column.group, remedy: "Check the group: it gives too many points.")
    }
    return matches
  }

  /// The name of an approved rule. A bare number is the import's region's, or else its province's.
  /// Any other text is the rule's title.
  private mutating func rule(_ text: String, in row: HeadedRow, beside settlement: String)
    async throws -> String
  {
    if let known = rules[text] { return known }
    let region = reading.region ?? settlement.placeOfRecord
    let names =
      text.isRecordName
      ? [text] : [region, region.province].map { "\($0):\(RecordNumber.of(text))" }
    var found = try await ledger.rules(among: names.filter(\.isRecordName)).prefix(1).map(\.name)
    if found.isEmpty {
      found = try await ledger.rules(among: ledger.approvedPublications().sorted()).filter {
        $1.facts.title == text && $0.placeOfRecord.regionContains(region)
      }.map(\.name)
    }
    guard let name = found.first else {
      throw row.refusal(
        of: Column.rule, remedy: "Name a publication of the sort rule that has been approved.")
    }
    guard found.count == 1 else {
      throw row.refusal(
        of: Column.rule,
        remedy: "Write its number: \(found.joined(separator: ", ")) have this title.")
    }
    rules[text] = name
    return name
  }

  /// Makes a statement of each part of each month's table. If the ledger has a part's rows already,
  /// the statement that has them takes its place.
  private mutating func statements(dueMs: UInt64, of agency: String, _ standing: Standing)
    async throws -> [NewRecord]
  {
    var records: [NewRecord] = []
    let byParty = Dictionary(grouping: tables, by: \.key.party)
    var split = SplitStays(of: tables)
    defer { splitNotes = split.notes }
    for parties in byParty.keys.sorted().chunks(of: CaseBooks.partiesAtOnce) {
      let today = session.today
      let issued = try await ledger.each(of: parties) {
        try await $0.statements(to: $1.institution, about: $1.year, today: today)
      }
      let sort: StatementFacts.Sort = tables.values.first?.stays.isEmpty == true ? .finding : .list
      let counting = zip(parties, issued).map { party, statements in
        statements.filter {
          $1.isCaseTable && $1.facts.sort == sort && $1.facts.party == party
            && ($1.isAgreed || $1.status == .issued)
        }
      }
      let opened =
        try await session.dryRun == nil
        ? session.open(tables: Array(counting.joined()), by: person.isEmpty ? nil : person) : [:]
      for (index, party) in parties.enumerated() {
        let known = NewestRows(counting[index], opened)
        var taken = Set(issued[index].map(\.name))
        try await stays.compare(with: known, of: party, on: ledger)
        var own = Dictionary(uniqueKeysWithValues: byParty[party, default: []].map { ($0, $1) })
          .mapValues(known.keepingVisits)
        try await split.tie(
          &own, of: party, byDay: stays.paidByDay, by: person.isEmpty ? nil : person, in: session)
        for (month, table) in own.sorted(by: { $0.key.period < $1.key.period }) {
          try StayChecks.checkRepeats(in: table, of: known)
          for part in try Self.parts(of: table) {
            var call = StatementIssue()
            let earlier = known.statement(having: part)
            replaced += known.replaced(by: part)
            call.facts.sort = sort
            call.facts.lines = part.lines
            call.facts.dueMs = dueMs
            call.facts.recipient = month.institution
            call.facts.insurance = month.insurance
            call.facts.date = today.number
            call.facts.period = month.period
            let region = reading.region ?? part.settlements.first?.placeOfRecord ?? ""
            call.draft.name = (sort == .list ? CaseRecord.groups : .findings).name(
              for: month, in: region, beside: taken, on: ledger)
            guard
              standing.registers.isPayer(
                of: month.institution, for: call.draft.name, of: Statements.name)
            else {
              throw FileFault(
                reason:
                  "\(agency) issues no statements of region \(region): give its own with --place")
            }
            if let earlier {
              call.draft.name = earlier.name
              call.facts = earlier.value.facts
            }
            taken.insert(call.draft.name)
            var record = NewRecord(call: call)
            record.contents = [PlainContent(schema: CaseTable.schema, try part.sortedJSON())]
            record.hasDerivedContents = earlier != nil
            records.append(record)
          }
        }
      }
    }
    return records
  }

  /// Halves a table until each part fits into one statement.
  private static func parts(of table: CaseTable) throws -> [CaseTable] {
    guard
      try table.sortedJSON().count > partBytes || table.lines.count > StatementContract.Limit.lines
    else { return [table] }
    var first = table
    var second = table
    let findings = table.findings.sorted { $0.rule < $1.rule }
    let half = (table.stays.count + findings.count) / 2
    first.stays = Array(table.stays.prefix(half))
    first.findings = Array(findings.prefix(half))
    second.stays = Array(table.stays.dropFirst(half))
    second.findings = Array(findings.dropFirst(half))
    return try half == 0 ? [table] : parts(of: first) + parts(of: second)
  }
}

extension RemoteLedger {
  fileprivate func rules(among names: [String]) async throws -> Named<PublicationState> {
    try await read(PublicationState.self, names.map(Publications.asset))
      .filter { $1.facts.sort == .rule && $1.status == .inForce }
  }
}

extension Session {
  /// The end of the last day for an answer to a calculated statement.
  func answerTime(by day: String?) throws -> UInt64 {
    guard let day else {
      return CalendarDate(daysSince1970: today.daysSince1970 + CaseImport.daysToAnswer).endMs
    }
    guard let date = CalendarDate(written: day),
      3...365 ~= date.daysSince1970 - today.daysSince1970
    else {
      throw Objection.usage(
        "the last day for an answer is '\(day)': give one in 3 to 365 days, as yyyymmdd")
    }
    return date.endMs
  }
}
