// Rows are grouped into segments: runs of positions, each named by its start. The index of every
// column begins with the segment. New rows therefore touch few pages however large the table is,
// and a search for a range has at most one segment to sort.
extension Projection.Table {
  /// The statements that create the rows with their indexes and segments.
  func rowSchema(_ dialect: Dialect) -> [String] {
    let (bytes, integer) = (dialect.bytesType, dialect.integerType)
    let facts = columns.map { ", \($0.identifier) \($0.isInteger ? integer : bytes)" }
    let indexes = columns.enumerated().map { number, column in
      """
      CREATE INDEX \(identifier("by\(number)")) ON \(rows) (_segment, \(column.identifier))
      WHERE \(column.identifier) IS NOT NULL
      """
    }
    return [
      """
      CREATE TABLE \(rows)
      (position \(integer) PRIMARY KEY, _segment \(integer), key \(bytes)\(facts.joined()))
      """,
      "CREATE UNIQUE INDEX \(identifier("keys")) ON \(rows) (\(dialect.indexed("key")))",
      "CREATE TABLE \(segments) (start \(integer) PRIMARY KEY, written \(integer))",
      "INSERT INTO \(segments) VALUES (0, 0)",
    ] + indexes
  }

  /// Stores those rows that are newer than the stored ones with their keys.
  func write(_ batch: [Projection.Row], limits: Limits, in connection: any Connection)
    throws(ProjectionFault)
  {
    // Keys are told apart by their bytes: `String` equates different spellings of a character.
    let newest = Dictionary(batch.map { (Array($0.key.utf8), $0) }) {
      $1.position > $0.position ? $1 : $0
    }.values.sorted { $0.position < $1.position }
    var starts: [Int64] = []
    for row in try connection.run("SELECT start FROM \(segments) ORDER BY start DESC") {
      starts.append(try row.integer(0))
    }
    for offset in stride(from: 0, to: newest.count, by: Limits.rowsPerStatement) {
      let part = newest[offset...].prefix(Limits.rowsPerStatement)
      try connection.run(upsert(part, segmentStarts: starts, connection.dialect))
    }
    let written = try connection.run(
      """
      UPDATE \(segments) SET written = written + \(newest.count)
      WHERE start = \(starts.first ?? 0) RETURNING written
      """)
    guard try written.first?.integer(0) ?? 0 >= limits.rowsPerSegment else { return }
    try connection.run(
      """
      INSERT INTO \(segments) VALUES ((SELECT max(position) FROM \(rows)) + 1, 0)
      ON CONFLICT DO NOTHING
      """)
  }

  private func upsert(
    _ batch: ArraySlice<Projection.Row>, segmentStarts: [Int64], _ dialect: Dialect
  ) -> String {
    let tuples = batch.map { row in
      let segment = segmentStarts.first { $0 <= row.position } ?? 0
      let facts = columns.map { "," + (dialect.literal(row.values[$0.name], for: $0) ?? "NULL") }
      return "(\(dialect.literal(row.key.utf8)),\(row.position),\(segment)\(facts.joined()))"
    }
    let changing = ["position", "_segment"] + columns.map(\.identifier)
    return """
      INSERT INTO \(rows) (key, \(changing.joined(separator: ",")))
      VALUES \(tuples.joined(separator: ","))
      ON CONFLICT (\(dialect.indexed("key")))
      DO UPDATE SET \(changing.map { "\($0) = excluded.\($0)" }.joined(separator: ","))
      WHERE excluded.position > \(rows).position
      """
  }
}
