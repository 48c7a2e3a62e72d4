// Texts come from sealed contents, which take far longer to open than facts take to read. So the
// texts of each table have their own position in the log.
extension Projection {
  /// Makes a row searchable by the first MiB of a text, in place of its earlier text.
  ///
  /// The row may be applied later, and the text stays when the row changes.
  /// - Parameter version: Names what the text was made from.
  public func index(text: String, table: String, key: String, version: String = "")
    throws(ProjectionFault)
  {
    let table = try schema.table(table)
    // Before the transaction: a long text takes seconds.
    let statements = table.upsert(
      FullText(text), key: key, version: version, writer.pool.database.dialect)
    try writer.transaction { connection throws(ProjectionFault) in
      for statement in statements { try connection.run(statement) }
    }
  }

  /// Returns the versions of the texts that these keys have.
  public func textVersions(_ table: String, keys: [String]) throws(ProjectionFault)
    -> [String: String]
  {
    let table = try schema.table(table)
    guard !keys.isEmpty else { return [:] }
    return try readers.transaction { connection throws(ProjectionFault) in
      try table.versions(of: keys, in: connection)
    }
  }

  /// Returns where to resume reading the log for the texts of a table; 0 at first.
  public func textPosition(_ table: String) throws(ProjectionFault) -> UInt64 {
    let table = try schema.table(table)
    return try readers.transaction { connection throws(ProjectionFault) in
      let rows = try connection.run("SELECT next FROM \(table.indexed)")
      return UInt64(clamping: try rows.first?.integer(0) ?? 0)
    }
  }

  /// Stores where to resume reading the log for the texts of a table.
  /// - Parameter versions: Those of the texts that were stored since `start`, by key.
  /// - Throws: `wentBack` if the stored position is before `start`, or one of the texts is missing.
  public func setTextPosition(
    _ table: String, from start: UInt64 = 0, to next: UInt64, history: String = "",
    after versions: [String: String] = [:]
  ) throws(ProjectionFault) {
    guard next <= Int64.max else { throw .positionTooLarge }
    let table = try schema.table(table)
    try writer.transaction { connection throws(ProjectionFault) in
      try connection.advance(table.indexed, from: start, to: next, history: history)
      guard !versions.isEmpty else { return }
      let stored = try table.versions(of: Array(versions.keys), in: connection)
      guard stored == versions else { throw .wentBack }
    }
  }

  /// Deletes all texts of a table, and sets their position to 0. The rows stay.
  public func deleteTexts(_ table: String) throws(ProjectionFault) {
    let table = try schema.table(table)
    try writer.transaction { connection throws(ProjectionFault) in
      try connection.rewind(table.indexed)
      // Emptying locks a table against every reader, also against a backup.
      guard try !connection.run("SELECT key FROM \(table.texts) LIMIT 1").isEmpty else { return }
      try connection.run(connection.dialect.emptying(table.texts))
      if connection.dialect == .sqlite { try connection.run("DELETE FROM \(table.grams)") }
    }
  }
}

extension Projection.Table {
  fileprivate func versions(of keys: [String], in connection: any Connection)
    throws(ProjectionFault) -> [String: String]
  {
    let dialect = connection.dialect
    let wanted = keys.map { dialect.indexed(dialect.literal($0.utf8)) }.joined(separator: ",")
    var versions: [String: String] = [:]
    for row in try connection.run(
      "SELECT key, version FROM \(texts) WHERE \(dialect.indexed("key")) IN (\(wanted))")
    {
      versions[try row.text(0)] = try row.text(1)
    }
    return versions
  }
}
