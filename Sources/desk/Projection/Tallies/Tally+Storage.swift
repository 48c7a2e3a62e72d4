// The tables of tallies stand beside the declared ones and have a position of their own. So an
// earlier database gets them without losing a row, or a text that took an opening to make.
extension Tally {
  static let entries: String = "tally_entries"
  static let sums: String = "tally_sums"
  static let notes: String = "tally_notes"
  static let position: String = "tally_position"

  private static let groupColumns: [String] = (0..<groupsMax).map { "group\($0)" }
  /// The columns that `Entry.init(_:)` reads. A group is `NULL` in an entry without groups.
  static let entryColumns: String =
    (["record", "name", "measure", "unit", "day", "time", "fen", "seconds", "grouped"]
    + groupColumns).joined(separator: ",")

  /// Creates the tables, unless they exist.
  static func install(in connection: any Connection) throws(ProjectionFault) {
    let (bytes, integer) = (connection.dialect.bytesType, connection.dialect.integerType)
    try connection.run("CREATE TABLE IF NOT EXISTS \(position) (next \(integer))")
    guard try connection.run("SELECT next FROM \(position)").isEmpty else { return }
    let statements = [
      "INSERT INTO \(position) VALUES (0)",
      "CREATE TABLE \(notes) (name \(bytes) PRIMARY KEY, note \(bytes))",
      """
      CREATE TABLE \(sums) (split \(integer), month \(integer), measure \(bytes), unit \(bytes),
        value \(bytes), count \(integer), fen \(integer), seconds \(integer),
        PRIMARY KEY (split, month, measure, unit, value))
      """,
      """
      CREATE TABLE \(entries) (month \(integer), record \(bytes), name \(bytes), measure \(bytes),
        unit \(bytes), day \(integer), time \(integer), fen \(integer), seconds \(integer),
        grouped \(integer)\(groupColumns.map { ", \($0) \(bytes)" }.joined()))
      """,
      "CREATE INDEX tally_by_record ON \(entries) (record)",
      "CREATE INDEX tally_by_time ON \(entries) (month, measure, time)",
    ]
    let indexes = groupColumns.map { group in
      """
      CREATE INDEX tally_by_\(group) ON \(entries) (month, measure, \(group), time)
      WHERE \(group) IS NOT NULL
      """
    }
    for statement in statements + indexes { try connection.run(statement) }
  }

  /// Replaces the entries of records, and changes the sums by the difference.
  static func replace(
    _ records: ArraySlice<String>, in connection: any Connection,
    by change: (_ record: String, _ before: [Entry]) -> [Entry]
  ) throws(ProjectionFault) {
    let dialect = connection.dialect
    let names = records.map(dialect.fact).joined(separator: ",")
    var before: [Entry] = []
    for row in try connection.run(
      "DELETE FROM \(entries) WHERE record IN (\(names)) RETURNING \(entryColumns)")
    {
      before.append(try Entry(row))
    }
    let byRecord = Dictionary(grouping: before, by: \.record)
    let after = records.flatMap { change($0, byRecord[$0] ?? []) }
    try insert(after.map { $0.tuple(dialect) }, in: connection) {
      "INSERT INTO \(entries) (month, \(entryColumns)) VALUES \($0)"
    }
    var changes: [String: SIMD3<Int64>] = [:]
    for (sign, entry) in before.map({ (Int64(-1), $0) }) + after.map({ (1, $0) }) {
      for key in entry.sumKeys(dialect) {
        changes[key, default: .zero] &+= sign &* SIMD3(1, entry.fen, entry.seconds)
      }
    }
    let tuples = changes.filter { $0.value != .zero }.map { "(\($0),\($1.x),\($1.y),\($1.z))" }
    let added = ["count", "fen", "seconds"].map { "\($0) = \(sums).\($0) + excluded.\($0)" }
    try insert(tuples.sorted(), in: connection) {
      """
      INSERT INTO \(sums) VALUES \($0) ON CONFLICT (split, month, measure, unit, value)
      DO UPDATE SET \(added.joined(separator: ","))
      """
    }
  }

  private static func insert(
    _ tuples: [String], in connection: any Connection, statement: (String) -> String
  ) throws(ProjectionFault) {
    for offset in stride(from: 0, to: tuples.count, by: Limits.rowsPerStatement) {
      let part = tuples[offset...].prefix(Limits.rowsPerStatement)
      try connection.run(statement(part.joined(separator: ",")))
    }
  }
}

extension Tally.Entry {
  init(_ row: [Projection.Value]) throws(ProjectionFault) {
    var groups: [String] = []
    for index in 0..<min(Int(clamping: try row.integer(8)), Tally.groupsMax) {
      groups.append(try row.text(9 + index))
    }
    try self.init(
      record: row.text(0), name: row.text(1), measure: row.text(2), unit: row.text(3),
      day: row.integer(4), timeMs: row.integer(5), fen: row.integer(6), seconds: row.integer(7),
      groups: groups)
  }

  fileprivate func tuple(_ dialect: Dialect) -> String {
    let texts = [record, name, measure, unit].map(dialect.fact)
    let numbers = [day, timeMs, fen, seconds, Int64(groups.count)].map { "\($0)" }
    let values = (0..<Tally.groupsMax).map { $0 < groups.count ? dialect.fact(groups[$0]) : "NULL" }
    return "(\(day / 100),\((texts + numbers + values).joined(separator: ",")))"
  }

  /// The primary keys of the sums that have this entry.
  fileprivate func sumKeys(_ dialect: Dialect) -> [String] {
    var splits: [(Tally.Split, String)] = [(.measure, measure)]
    if !groups.isEmpty { splits.append((.day, "\(day)")) }
    splits += groups.prefix(Tally.groupsMax).enumerated().map { (.group($0), $1) }
    let scope = "\(day / 100),\(dialect.fact(measure)),\(dialect.fact(unit))"
    return splits.map { "\($0.stored),\(scope),\(dialect.fact($1))" }
  }
}

extension Dialect {
  /// A text as tallies store it. It is cut between characters, so that it reads back the same.
  func fact(_ text: String) -> String {
    var kept = text.unicodeScalars[...]
    if text.utf8.count > Limits.valueBytes { kept = kept.prefix(Limits.valueBytes / 4) }
    return literal(String(kept).utf8)
  }
}
