internal import ChainWorkflows
package import Documents
internal import LedgerClient
internal import Wording

/// Persons who move between communities, as their clerks list them. A faulty cell refuses all.
package struct MoveTable: Sendable {
  /// A move from one unit to another.
  struct Move: Sendable {
    /// The row of the table; empty without one.
    var place: String = ""
    /// Normalised codes of units.
    let sender: String
    let receiver: String
    /// The first day at the receiver; `nil` for the day of the proposal.
    let from: LedgerDay?
  }

  /// A table has one row for each person and sending unit. Both are normalised.
  private struct RowKey: Hashable {
    let person: String
    let sender: String
  }

  private static let person: TableColumn = TableColumn("身份证号", "person")
  private static let sender: TableColumn = TableColumn("转出单位", "转出社区", "sender")
  private static let receiver: TableColumn = TableColumn("转入单位", "转入社区", "receiver")
  private static let day: TableColumn = TableColumn("转移日期", "date")
  package static let sought: SoughtTable = SoughtTable(
    [person, sender, receiver, day], needing: [person, sender, receiver])

  private(set) var moves: [(person: String, move: Move)] = []
  package let notes: [Note]

  package init(_ source: ByteSource, rowsMax: Int) throws {
    let units = [Self.sender, Self.receiver]
    guard let table = try HeadedTable.one(in: source, with: Self.person, beside: units + [Self.day])
    else {
      if let fault = try Self.sought.lack(in: source) { throw fault }
      throw Objection.usage("the file is no table with the columns 身份证号, 转出单位 and 转入单位")
    }
    try table.need(units)
    var rows = try table.rows()
    var seen: Set<RowKey> = []
    while let row = try rows.next() {
      let person = try row.need(Self.person, row.code(Self.person))
      let codes = try units.map { try BlindIndex.normalised(row.need($0, row.code($0))) }
      let move = try Move(
        place: row.place, sender: codes[0], receiver: codes[1],
        from: row.date(Self.day).map { LedgerDay($0) })
      guard move.sender != move.receiver else {
        throw row.unknown(
          move.receiver, in: Self.receiver, accepted: "another unit than the sender")
      }
      let key = RowKey(person: BlindIndex.normalised(person), sender: move.sender)
      guard seen.insert(key).inserted else {
        throw row.unknown(person, in: Self.person, accepted: "one row for each person")
      }
      guard moves.count < rowsMax else {
        throw Objection.usage("the table has more than \(rowsMax) rows: divide it")
      }
      moves.append((person, move))
    }
    guard !moves.isEmpty else { throw Objection.usage("the table has no row below its headings") }
    notes = table.notes + rows.notes
  }
}
