// A row has one value in a column, but any number of labels. They have their own tables and their
// own position in the log, so that a stored projection gains them without being rebuilt.
// Rules: docs/spec/32-projections.md, PR15.
enum Labels {
  static let table: String = "labels"
  fileprivate static let position: String = "labelled"

  static func install(in connection: any Connection) throws(ProjectionFault) {
    let bytes = connection.dialect.bytesType
    try connection.run(
      "CREATE TABLE IF NOT EXISTS \(position) (next \(connection.dialect.integerType))")
    guard try connection.run("SELECT next FROM \(position)").isEmpty else { return }
    try connection.run("INSERT INTO \(position) VALUES (0)")
    try connection.run(
      "CREATE TABLE \(table) (label \(bytes), key \(bytes), PRIMARY KEY (label, key))")
    try connection.run("CREATE INDEX labels_by_key ON \(table) (key)")
  }

  /// Selects the keys that have one of some labels.
  static func keys(having labels: [String], _ dialect: Dialect) -> String {
    let values = ([""] + labels).map { dialect.literal($0.utf8) }.joined(separator: ",")
    return "SELECT key FROM \(table) WHERE label IN (\(values))"
  }
}

extension Projection {
  /// Replaces the labels of some keys, and stores the position to go on from, all or nothing.
  /// - Throws: `wentBack` if the stored position is before `start`.
  package func label(
    _ labels: [(key: String, labels: [String])], from start: UInt64, next: UInt64, history: String
  ) throws(ProjectionFault) {
    guard next <= Int64.max else { throw .positionTooLarge }
    try writer.transaction { connection throws(ProjectionFault) in
      let dialect = connection.dialect
      try connection.advance(Labels.position, from: start, to: next, history: history)
      for offset in stride(from: 0, to: labels.count, by: Limits.rowsPerStatement) {
        let part = labels[offset...].prefix(Limits.rowsPerStatement)
        let keys = part.map { dialect.literal($0.key.utf8) }
        let rows = zip(keys, part).flatMap { key, entry in
          entry.labels.map { "(\(dialect.literal($0.utf8)),\(key))" }
        }
        try connection.run(
          "DELETE FROM \(Labels.table) WHERE key IN (\(keys.joined(separator: ",")))")
        guard !rows.isEmpty else { continue }
        try connection.run(
          "INSERT INTO \(Labels.table) VALUES \(rows.joined(separator: ",")) ON CONFLICT DO NOTHING"
        )
      }
    }
  }

  package func labelProgress() throws(ProjectionFault) -> (position: UInt64, history: String) {
    try progress(in: Labels.position)
  }

  /// Deletes all labels, and sets their position to 0.
  package func deleteLabels() throws(ProjectionFault) {
    try writer.transaction { connection throws(ProjectionFault) in
      try connection.rewind(Labels.position)
      try connection.run(connection.dialect.emptying(Labels.table))
    }
  }
}
