internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
package import Documents
package import RecordWorkflows
internal import Wording

/// Every table that a command imports. A preview calls the import's own reader, and has no checks.
package enum TableKind: String, CaseIterable, Sendable {
  case claim, account, payees, answer, catalogue, policy, paper, settlements
  case claimPayees, monthPayees, claimList, codes, groups, findings, plan, moves, rights, distinct

  package var sought: SoughtTable {
    switch self {
    case .claim: ClaimTable.form.sought
    case .account: EnrolmentTable.form.sought
    case .moves: MoveTable.sought
    case .rights: RightsTable.sought
    case .distinct: DistinctTable.sought
    case .payees: PayeeTable.sought
    case .answer: .bankAnswer
    case .catalogue: .catalogue
    case .policy: SoughtTable(PolicyTable.columns)
    case .codes: SoughtTable(MeaningTable.columns)
    case .paper: SoughtTable(PaperInvoice.columns)
    case .settlements: .settlements
    case .claimPayees: PayeeTable.soughtHolders
    case .monthPayees: WholeMonth.soughtPayees
    case .plan: SoughtTable(CaseColumn.terms)
    case .groups: SoughtTable(CaseColumn.stays)
    case .findings: SoughtTable(CaseColumn.findings)
    case .claimList:
      SoughtTable([ClaimTable.number, ClaimTable.region], needing: [ClaimTable.number])
    }
  }

  /// Runs the import up to its first question to the ledger.
  /// - Throws: The import's refusal of the file, or of its first faulty row.
  package func read(_ source: ByteSource, named name: String, _ options: TableReading.Options)
    throws -> TableReading
  {
    var reading = TableReading()
    let noted = { (note: Note) in reading.notes.append(note) }
    let choices = source.choices
    switch self {
    case .claim: return try ClaimTable.form.read(source, options)
    case .account: return try EnrolmentTable.form.read(source, options)
    case .moves: reading.notes = try MoveTable(source, rowsMax: options.rowsMax).notes
    case .rights: reading.notes = try RightsTable(source).notes
    case .distinct: reading.notes = try DistinctTable(source).notes
    case .catalogue: return try ItemsFile(source, named: name, as: [.catalogue], options).reading
    case .policy: return try ItemsFile(source, named: name, as: [.policy], options).reading
    case .codes:
      return try ItemsFile(source, named: name, as: [.codes, .catalogue], options).reading
    case .payees:
      let table = try PayeeTable(source.document(), for: .draft, choices: choices)
      try table.checkNames()
      return TableReading(notes: table.notes)
    case .answer:
      let count = try PaymentBatch(answer: source, named: name, noted: noted).payments.count
      reading.count = count
    case .paper:
      _ = try PaperInvoice.all(
        in: source.document(), today: options.today, choices: choices, noted: noted)
    case .settlements:
      let file = try FileReader().read(source)
      guard case .settlements(let table) = file.content else {
        throw Objection("\(name) is a \(Words(finished: file.content.kind.words))")
      }
      let stated = try StatedSettlements([table], reversed: [:], ended: [])
      return TableReading(notes: file.headings + file.notes + stated.notes)
    case .claimPayees:
      _ = try PayeeEntry.all(
        in: source.document(), region: options.region, choices: choices, noted: noted)
    case .monthPayees: _ = try WholeMonth.payees(in: source, noted: noted)
    case .plan:
      guard let plan = try CasePlan(documents: [source.document()]) else {
        throw try sought.lack(in: source) ?? DocumentFault.unknownFile(places: [])
      }
      return TableReading(count: plan.groups.count, notes: plan.notes, rows: [plan.termCells])
    case .groups, .findings:
      guard let table = try CaseRows(source) else {
        throw try sought.lack(in: source) ?? DocumentFault.unknownFile(places: [])
      }
      return TableReading(count: table.rows.count, notes: table.notes)
    case .claimList: _ = try Claims.names(in: source.document(), choices: choices, noted: noted)
    }
    return reading
  }
}
