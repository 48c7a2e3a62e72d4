internal import BuiltinContracts
internal import ChainWorkflows

/// The rows that count in an institution's case tables: each replaces the one with its key (PT4).
struct NewestRows: Sendable {
  private struct Position: Equatable {
    let table: Int
    let row: Int
  }

  private var statements: Named<StatementState> = []
  private var tables: [CaseTable] = []
  private var stayPositions: [String: Position] = [:]
  private var findingPositions: [CaseTable.Finding.Key: Position] = [:]

  /// - Parameter issued: The oldest first.
  init(_ issued: Named<StatementState>, _ opened: [String: CaseTable?]) {
    for statement in issued {
      guard case let table?? = opened[statement.name] else { continue }
      for (row, stay) in table.stays.enumerated() {
        for name in stay.settlements {
          stayPositions[name] = Position(table: tables.count, row: row)
        }
      }
      for (row, finding) in table.findings.enumerated() {
        findingPositions[finding.key] = Position(table: tables.count, row: row)
      }
      statements.append(statement)
      tables.append(table)
    }
  }

  /// A row lapses whole when one of its settlements has a newer one.
  var stays: [CaseTable.Stay] {
    tables.enumerated().flatMap { table, rows in
      rows.stays.enumerated().filter { row, stay in
        stay.settlements.allSatisfy { stayPositions[$0] == Position(table: table, row: row) }
      }.map(\.element)
    }
  }

  var findings: [CaseTable.Finding] {
    tables.enumerated().flatMap { table, rows in
      rows.findings.enumerated().filter { row, finding in
        findingPositions[finding.key] == Position(table: table, row: row)
      }.map(\.element)
    }
  }

  /// Each row of groups that any of the tables has, with the name of its table.
  var allStays: [(row: CaseTable.Stay, table: String)] {
    zip(tables, statements).flatMap { table, statement in table.stays.map { ($0, statement.name) } }
  }

  /// The same for findings.
  var allFindings: [(row: CaseTable.Finding, table: String)] {
    zip(tables, statements).flatMap { table, statement in
      table.findings.map { ($0, statement.name) }
    }
  }

  /// The newest table that groups a settlement.
  func table(grouping settlement: String) -> String? {
    stayPositions[settlement].map { statements[$0.table].name }
  }

  /// The newest finding with a key, and its table.
  func finding(_ key: CaseTable.Finding.Key) -> (row: CaseTable.Finding, table: String)? {
    findingPositions[key].map { (tables[$0.table].findings[$0.row], statements[$0.table].name) }
  }

  var settlements: Set<String> {
    Set(stayPositions.keys).union(findingPositions.keys.map(\.settlement))
  }
  /// The other years' settlements that the rows' copies name.
  var copied: [String] { Set(stays.flatMap(\.copies).flatMap(\.settlements)).sorted() }
  var plans: Set<String> { Set(tables.flatMap(\.plans)) }

  /// A table whose rows keep their earlier 就诊ID if they state none, so a regrouping splits no stay.
  func keepingVisits(in table: CaseTable) -> CaseTable {
    var table = table
    for (index, stay) in table.stays.enumerated() where stay.visit == nil {
      let earlier = stay.settlements.compactMap { stayPositions[$0] }
      table.stays[index].visit = earlier.compactMap { tables[$0.table].stays[$0.row].visit }.first
    }
    return table
  }

  /// The settlements whose rows a table would replace by others.
  func replaced(by table: CaseTable) -> [String] {
    let stays = table.stays.flatMap { stay in
      stay.settlements.filter { name in
        stayPositions[name].map { tables[$0.table].stays[$0.row] != stay } ?? false
      }
    }
    let findings = table.findings.filter { finding in
      findingPositions[finding.key].map { tables[$0.table].findings[$0.row] != finding } ?? false
    }
    return stays + findings.map(\.settlement)
  }

  /// The newest statement with any of a table's rows, if issuing the table would change nothing.
  func statement(having table: CaseTable) -> (name: String, value: StatementState)? {
    let stays = table.stays.map { stay -> Int? in
      let positions = stay.settlements.map { stayPositions[$0] }
      guard case let position?? = positions.first, positions.allSatisfy({ $0 == position }),
        tables[position.table].stays[position.row] == stay
      else { return nil }
      return position.table
    }
    let findings = table.findings.map { finding in
      findingPositions[finding.key].flatMap {
        tables[$0.table].findings[$0.row] == finding ? $0.table : nil
      }
    }
    guard case let all = stays + findings, !all.contains(nil) else { return nil }
    return all.compactMap(\.self).max().map { statements[$0] }
  }
}
