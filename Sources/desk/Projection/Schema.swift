/// The declared tables, with names that are safe in SQL.
/// - Source: docs/spec/32-projections.md, rules PR1 and PR2.
struct Schema {
  /// Raising it empties every projection, as a change to what is stored requires.
  private static let version = 2

  let tables: [Projection.Table]

  init(_ tables: [Projection.Table]) throws(ProjectionFault) {
    try Self.check(tables.map(\.name))
    for table in tables { try Self.check(["key", "position"] + table.columns.map(\.name)) }
    self.tables = tables.sorted { $0.name < $1.name }
  }

  /// The name of a schema of PostgreSQL, as a statement writes it.
  static func quoted(_ name: String) -> String { "\"\(name.replacing("\"", with: "\"\""))\"" }

  func table(_ name: String) throws(ProjectionFault) -> Projection.Table {
    guard let table = tables.first(where: { $0.name == name }) else { throw .unfit(name: name) }
    return table
  }

  /// Creates the tables, in place of earlier ones that were declared differently.
  func install(source: String, in connection: any Connection) throws(ProjectionFault) {
    let dialect = connection.dialect
    let (bytes, integer) = (dialect.bytesType, dialect.integerType)
    try connection.run(
      """
      CREATE TABLE IF NOT EXISTS projection
      (source \(bytes) PRIMARY KEY, layout \(bytes), tables \(bytes), next \(integer))
      """)
    try connection.run(
      "CREATE TABLE IF NOT EXISTS histories (name \(bytes) PRIMARY KEY, history \(bytes))")
    if let stored = try connection.run("SELECT source, layout, tables FROM projection").first {
      guard try stored.text(0) == source else { throw .otherSource }
      if try stored.text(1) == layout { return }
      try drop(stored.text(2).split(separator: " ").map(String.init), in: connection)
    }
    for table in tables {
      for statement in table.rowSchema(dialect) + table.textSchema(dialect) {
        try connection.run(statement)
      }
    }
    let values = [source, layout, tables.map(\.name).joined(separator: " ")]
      .map { dialect.literal($0.utf8) }
    try connection.run("INSERT INTO projection VALUES (\(values.joined(separator: ",")), 0)")
  }

  /// The declarations as one text, in which their order does not show.
  private var layout: String {
    tables.reduce("\(Self.version)") { layout, table in
      let columns = table.columns.map { "\($0.name):\($0.isInteger)" }.sorted()
      return "\(layout) \(table.name)(\(columns.joined(separator: ",")))"
    }
  }

  private func drop(_ earlier: [String], in connection: any Connection) throws(ProjectionFault) {
    try Self.check(earlier)
    for table in earlier.map({ Projection.Table(name: $0, columns: []) }) {
      for part in [table.rows, table.segments, table.texts, table.grams, table.indexed] {
        try connection.run("DROP TABLE IF EXISTS \(part)")
      }
    }
    try connection.run("DELETE FROM projection")
    try connection.run("DELETE FROM histories")
  }

  private static func check(_ identifiers: [String]) throws(ProjectionFault) {
    // SQLite ignores case even between quotes.
    var seen: Set<String> = []
    for name in identifiers {
      guard name.first?.isLetter == true, name.utf8.count <= Limits.nameBytes,
        name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "_-.".contains($0)) }),
        seen.insert(name.lowercased()).inserted
      else { throw .unfit(name: name) }
    }
  }
}

extension Projection.Table {
  var rows: String { identifier("rows") }
  var segments: String { identifier("segments") }
  var texts: String { identifier("texts") }
  var grams: String { identifier("grams") }
  var indexed: String { identifier("indexed") }

  /// The quoted name of one of the database's objects for this table.
  func identifier(_ part: String) -> String { "\"\(name)_\(part)\"" }
}

extension Projection.Column {
  var identifier: String { "\"\(name)\"" }
}
