internal import BuiltinContracts
package import ChainWorkflows
package import Documents
internal import LedgerModel
package import Wording

/// The table form of a kind of record: each row is one record.
package struct RecordTable: Sendable {
  /// The import's values for cells that a row leaves out.
  package struct Defaults: Sendable {
    /// The organisation of the member who owns the records.
    package let organisation: String
    package let region: String?
  }

  /// The tables of one file, with the notes about the sheets beside them.
  package struct File: Sendable {
    package let tables: [HeadedTable]
    let notes: [Note]
  }

  /// The table's name on forms, such as 申报.
  package let title: String
  package let columns: [FormColumn]
  /// Columns that the template lacks, and whose values can refuse a row.
  package let checks: [TableColumn]
  /// The columns by which a table is known to be of this kind: at least one of each set.
  package let marks: [Set<TableColumn>]
  /// Says what is assumed for the columns that a table lacks.
  package let assumptions: @Sendable (HeadedTable, Defaults) -> [Words]
  package let record: @Sendable (HeadedRow, Defaults) throws(DocumentFault) -> NewRecord

  package init(
    title: String, columns: [FormColumn], checks: [TableColumn], marks: [Set<TableColumn>],
    assumptions: @escaping @Sendable (HeadedTable, Defaults) -> [Words],
    record: @escaping @Sendable (HeadedRow, Defaults) throws(DocumentFault) -> NewRecord
  ) {
    self.title = title
    self.columns = columns
    self.checks = checks
    self.marks = marks
    self.assumptions = assumptions
    self.record = record
  }

  package var sought: SoughtTable {
    SoughtTable(columns + checks.map { FormColumn(column: $0, guidance: "") })
  }

  /// - Returns: `nil` for a file of another kind.
  /// - Throws: For a table that lacks a needed column, or has two for one value.
  package func file(_ source: ByteSource) throws(DocumentFault) -> File? {
    let all = columns.map(\.column) + checks
    var (tables, notes) = try HeadedTable.all(in: source, columns: all) { present in
      marks.allSatisfy { !$0.isDisjoint(with: present) }
    }
    for index in tables.indices {
      tables[index].summed = columns.filter { $0.content == .yuan }.map(\.column)
    }
    for table in tables {
      try table.need(columns.filter(\.isNeeded).map(\.column))
      try table.needAtMostOne(of: all)
      try table.checkLookalikes()
    }
    return tables.isEmpty ? nil : File(tables: tables, notes: notes)
  }

  /// Reads all rows once, so that a broken table is refused before any row is recorded.
  func survey(_ file: File, _ defaults: Defaults, rowsMax: Int) throws -> TableReading {
    var count = 0
    var notes = file.notes
    for table in file.tables {
      var rows = try table.rows()
      while try rows.next() != nil { count += 1 }
      notes += table.notes + rows.notes
    }
    guard count > 0 else { throw FileFault(reason: "the table has no row below its headings") }
    guard count <= rowsMax else {
      throw FileFault(
        reason: "the table has \(count) rows, and \(rowsMax) are taken at once: divide it")
    }
    return TableReading(
      count: count, notes: notes, assumed: file.tables.flatMap { assumptions($0, defaults) })
  }

  /// Makes each row's record as `RecordImport` does, and submits none.
  package func read(_ source: ByteSource, _ options: TableReading.Options) throws -> TableReading {
    guard let file = try file(source) else {
      throw try sought.lack(in: source) ?? DocumentFault.unknownFile(places: [])
    }
    let defaults = Defaults(organisation: options.organisation, region: options.region)
    var reading = try survey(file, defaults, rowsMax: options.rowsMax)
    let shownColumns = sought.columns
    var entries: Set<String> = []
    var shown: [[String]] = []
    for table in file.tables {
      var rows = try table.rows()
      while let row = try rows.next() {
        let new = try record(row, defaults)
        try new.check(named: new.persons.first?.identifier.uppercased() ?? "", after: &entries)
        if shown.count < TableReading.shownRowsMax {
          shown.append(try shownColumns.map { try row.shown($0) ?? "" })
        }
      }
    }
    reading.rows = shown
    return reading
  }
}

/// A table that is checked against the ledger, and refused whole if a row is faulty.
package struct WholeTable: Sendable {
  package typealias Reading =
    @Sendable (Session, _ person: String, _ progress: @escaping (Words) -> Void) async throws -> (
      records: [NewRecord], notes: [Words]
    )

  package let notes: [Note]
  let records: Reading

  package init(notes: [Note], records: @escaping Reading) {
    self.notes = notes
    self.records = records
  }
}

extension HeadedRow {
  /// The value of an enumeration, by its name on forms or in the schema.
  package func choice(_ column: TableColumn, in enumeration: String) throws(DocumentFault) -> Int? {
    let choices = Schema.fields(of: enumeration).map { ([$0.label, $0.name], $0.number) }
    return try choice(column, of: choices)
  }

  /// A region code from its column, or else the import's.
  package func region(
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
  package static func labels(of enumeration: String) -> String {
    fields(of: enumeration).map(\.label).joined(separator: "、")
  }
}

/// For kinds whose files are lines of JSON and their table form.
package struct LinesAndTables: RecordReading {
  /// The region code of rows that have none.
  package var region: String?

  package init() {}

  package func records(in content: FileContent) -> [NewRecord]? { nil }
}
