internal import BuiltinContracts
internal import ChainWorkflows
package import Documents
internal import RecordWorkflows

/// The table in which a province says what its own codes mean.
package struct MeaningTable {
  private static let list: TableColumn = TableColumn("代码类别", "list")
  private static let code: TableColumn = TableColumn("代码", "code")
  private static let meaning: TableColumn = TableColumn("含义", "meaning")
  /// All terms begin on one day, so that a corrected meaning replaces the wrong one.
  private static let firstDay: LedgerDay = .first(of: 2000)
  private static let rowsMax: Int = 2_000

  package static let columns: [FormColumn] = [
    FormColumn(
      column: list, isNeeded: true,
      guidance: OwnCode.List.allCases.map(\.label).joined(separator: "、")),
    FormColumn(column: code, isNeeded: true, guidance: "照导入提示填写，保留开头的 0"),
    FormColumn(
      column: meaning, isNeeded: true,
      guidance: OwnCode.List.allCases.map {
        "\($0.label)：\($0.meanings.map(\.label).joined(separator: "、"))"
      }.joined(separator: "；")),
  ]

  private(set) var items: [PublicationItem] = []
  private(set) var notes: [Note]

  /// - Returns: `nil` for a file without these headings.
  init?(_ source: ByteSource) throws(DocumentFault) {
    let all = Self.columns.map(\.column)
    guard SoughtTable.first(of: [SoughtTable(Self.columns)], in: source) != nil else { return nil }
    let found = try HeadedTable.all(in: source, columns: all) { $0 == Set(all) }
    guard !found.tables.isEmpty else { return nil }
    notes = found.notes
    for table in found.tables {
      try table.needAtMostOne(of: all)
      try table.checkAllRead(except: ["序号", "名称", "备注", "说明"])
      var rows = try table.rows()
      while let row = try rows.next() { try add(row) }
      notes += table.notes + rows.notes
    }
  }

  private mutating func add(_ row: HeadedRow) throws(DocumentFault) {
    let lists = OwnCode.List.allCases.map { (names: [$0.label, $0.rawValue], value: $0) }
    let list = try row.need(Self.list, row.choice(Self.list, of: lists))
    let code = try row.need(Self.code, row.code(Self.code))
    let meanings = list.meanings.map { (names: [$0.label, $0.name], value: $0.name) }
    var item = PublicationItem()
    item.code = OwnCode(list, code, of: "").key
    item.term.fromDate = Self.firstDay.number
    item.term.mapping.code = try row.need(Self.meaning, row.choice(Self.meaning, of: meanings))
    guard items.count < Self.rowsMax, !items.contains(where: { $0.code == item.code }) else {
      throw row.unknown(code, in: Self.code, accepted: "each code once, in at most 2,000 rows")
    }
    items.append(item)
  }
}
