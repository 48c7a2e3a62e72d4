internal import BuiltinContracts
package import Documents
package import LedgerModel
internal import Wording

/// The table form of a kind of record: each row is one record.
package struct RecordTable: Sendable {
  /// The import's values for cells that a row leaves out.
  package struct Defaults: Sendable {
    /// The member who owns the records.
    package let owner: Member
    package let region: String?
  }

  /// The tables of one file, with the notes about the sheets beside them.
  package struct File: Sendable {
    package let tables: [HeadedTable]
    let notes: [Note]

    /// Reads all rows once, so that a broken table is refused before any row is recorded.
    package func survey() throws(DocumentFault) -> (rows: Int, notes: [Note]) {
      var count = 0
      var notes = notes
      for table in tables {
        notes += table.notes
        var rows = try table.rows()
        while try rows.next() != nil { count += 1 }
        notes += rows.notes
      }
      return (count, notes)
    }
  }

  /// The table's name on forms, such as 申报.
  package let title: String
  package let columns: [FormColumn]
  /// Columns that the template lacks, and whose values can refuse a row.
  let checks: [TableColumn]
  /// The columns by which a table is known to be of this kind: at least one of each set.
  let marks: [Set<TableColumn>]
  /// Says what is assumed for the columns that a table lacks.
  let assumptions: @Sendable (HeadedTable, Defaults) -> [Words]
  let record: @Sendable (HeadedRow, Defaults) throws(DocumentFault) -> NewRecord

  package var sought: SoughtTable {
    var table = SoughtTable(columns + checks.map { FormColumn(column: $0, guidance: "") })
    table.summed = columns.filter { $0.content == .yuan }.map(\.column)
    return table
  }

  /// - Returns: `nil` for a file of another kind.
  /// - Throws: For a table that lacks a needed column, or has two for one value.
  package func file(_ source: ByteSource) throws(DocumentFault) -> File? {
    let all = columns.map(\.column) + checks
    var (tables, notes) = try HeadedTable.all(in: source, columns: all) { present in
      marks.allSatisfy { !$0.isDisjoint(with: present) }
    }
    for place in tables.indices { tables[place].summed = sought.summed }
    for table in tables {
      try table.need(columns.filter(\.isNeeded).map(\.column))
      try table.needAtMostOne(of: all)
      try table.checkLookalikes()
    }
    return tables.isEmpty ? nil : File(tables: tables, notes: notes)
  }
}

extension HeadedRow {
  /// The value of an enumeration, by its name on forms or in the schema.
  func choice(_ column: TableColumn, in enumeration: String) throws(DocumentFault) -> Int? {
    let choices = Schema.fields(of: enumeration).map { ([$0.label, $0.name], $0.number) }
    return try choice(column, of: choices)
  }

  /// A region code from its column, or else the import's.
  func region(
    _ column: TableColumn, _ defaults: RecordTable.Defaults
  ) throws(DocumentFault) -> String? {
    guard let text = try text(column) else { return defaults.region }
    guard let code = try? code(column), code.utf8.count == 6, UInt32(code) != nil else {
      throw unknown(text, in: column, accepted: "the region code of six digits")
    }
    return code
  }
}

extension Schema {
  /// The Chinese names of an enumeration's values, for a template's guidance.
  static func labels(of enumeration: String) -> String {
    fields(of: enumeration).map(\.label).joined(separator: "、")
  }
}

/// For kinds whose files are lines of JSON and their table form.
package struct LinesAndTables: RecordReading {
  /// The region code of rows that have none.
  package var region: String?

  package init() {}

  package func records(in content: FileContent, beside folder: FileFolder) -> [NewRecord]? { nil }
}
