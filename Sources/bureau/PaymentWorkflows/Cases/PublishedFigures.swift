internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

/// The figures in a publication's documents as payments would use them, for its approver: those of
/// a plan, of a point's value, or of a table of rights.
package struct PublishedFigures: Encodable, Sendable {
  package struct Sheet: Encodable, Sendable {
    fileprivate static let rowsMax: Int = 10_000

    let title: String
    let headings: [String]
    let rows: [[String]]
    /// The number of all its rows.
    let count: Int
  }

  /// The way from a plan's budget to a point's value (PT3).
  package struct Calculation: Encodable, Sendable {
    /// The part of the budget for the months that count.
    let plannedFen: Int64
    /// The hospitals' part of a surplus, or the fund's part of an excess, in 0.01 %.
    let shareBp: UInt32
    let fundFen: Int64
  }

  /// The publication's version. It is read before the documents, and names them.
  package let version: UInt32
  package private(set) var sheets: [Sheet] = []
  package private(set) var value: PlanValue?
  package private(set) var calculation: Calculation?

  /// The figures that wait for approval, or else those in force.
  package init(of name: String, on ledger: RemoteLedger) async throws {
    let asset = Publications.asset(name)
    let state = try await ledger.existing(PublicationState.self, asset)
    version = state.head.version
    let draft = state.draft
    guard [.plan, .rule].contains(draft.facts.sort), state.lackedContents.isEmpty else { return }
    let documents = try await ledger.documents(of: asset, draft.head)
    if draft.facts.sort == .rule {
      sheets = try documents.prefix(1).compactMap(Sheet.init(rights:))
    } else if let value = PlanValue(documents: documents) {
      self.value = value
      calculation = try await Calculation(of: value, on: ledger)
    } else {
      sheets = try CasePlan(documents: documents, isNew: false)?.sheets ?? []
    }
  }
}

extension PublishedFigures.Calculation {
  fileprivate init?(of value: PlanValue, on ledger: RemoteLedger) async throws {
    guard value.plan.isRecordName else { return nil }
    let asset = Publications.asset(value.plan)
    let months = LedgerMonth(value.through).ordinal
    guard let head = try await ledger.record(asset).record?.head,
      let plan = try await CasePlan(documents: ledger.documents(of: asset, head), isNew: false),
      let budget = plan.terms.budget, let planned = plan.planned(months: months)?.rounded,
      let fund = plan.fund(months: months, pooledFen: value.pooledFen)?.rounded
    else { return nil }
    plannedFen = planned
    shareBp = planned >= value.pooledFen ? budget.keptBp : budget.sharedBp
    fundFen = fund
  }
}

extension PublishedFigures.Sheet {
  /// A column without any value is left out.
  fileprivate init(
    _ title: String, _ columns: [TableColumn], _ cells: [[String]], count: Int? = nil
  ) {
    let used = columns.indices.filter { place in cells.contains { !$0[place].isEmpty } }
    self.title = title
    headings = used.map { columns[$0].label }
    rows = cells.prefix(Self.rowsMax).map { row in used.map { row[$0] } }
    self.count = count ?? cells.count
  }

  /// - Returns: `nil` for a rule of another kind.
  fileprivate init?(rights document: [UInt8]) throws {
    let source = ByteSource(document, choices: TableChoices())
    guard (try? RightsTable(source)) != nil,
      let table = try TablePreview(source, RightsTable.sought, rowsMax: Self.rowsMax)
    else { return nil }
    self.init("事项权限表", RightsTable.sought.columns.map(\.column), table.rows, count: table.count)
  }
}

extension CasePlan {
  fileprivate var sheets: [PublishedFigures.Sheet] {
    typealias Column = CaseColumn
    func text(_ figure: Figure?) -> String { figure.map { "\($0)" } ?? "" }
    let hospitals = institutions.sorted { $0.key < $1.key }.map { code, own in
      let assessed = own.assessedFen == 0 ? "" : "\(Fen(rawValue: own.assessedFen))"
      return [code, own.grade ?? "", text(own.coefficient), assessed, own.reason ?? ""]
    }
    let rows = groups.sorted { $0.key < $1.key }.flatMap { code, rows in
      rows.map { group in
        let isByDay = group.base != nil && group.mean == nil
        return [
          code, group.base.map { "\($0)" } ?? CaseTable.byItem, text(group.mean),
          isByDay ? "是" : "", group.institution ?? "", group.grade ?? "", text(group.coefficient),
          text(group.low), text(group.high),
        ]
      }
    }
    return [
      PublishedFigures.Sheet(Column.sheets[0].title, Column.terms.map(\.column), [termCells]),
      PublishedFigures.Sheet(
        Column.sheets[1].title,
        [Column.institution, Column.grade, Column.coefficient, Column.assessed, Column.reason],
        hospitals),
      PublishedFigures.Sheet(
        Column.sheets[2].title,
        [
          Column.group, Column.base, Column.mean, Column.byDay, Column.institution, Column.grade,
          Column.coefficient, Column.low, Column.high,
        ], rows),
    ]
  }
}
