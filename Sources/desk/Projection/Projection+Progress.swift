// A database can lose its newest transactions, and a ledger its newest blocks. So each position
// is advanced only from where its writer believes it to be, and has the ledger's history beside it.
extension Projection {
  /// Returns the position of the rows, or of a table's texts, and the history that was stored with
  /// it. The history is empty if none was stored.
  package func progress(ofTexts table: String? = nil) throws(ProjectionFault)
    -> (position: UInt64, history: String)
  {
    let holder = if let table { try schema.table(table).indexed } else { "projection" }
    return try progress(in: holder)
  }

  /// The position that a table of one row holds, with its history.
  func progress(in holder: String) throws(ProjectionFault) -> (position: UInt64, history: String) {
    try readers.transaction { connection throws(ProjectionFault) in
      let name = connection.dialect.literal(holder.utf8)
      let rows = try connection.run(
        "SELECT next, (SELECT history FROM histories WHERE name = \(name)) FROM \(holder)")
      guard let row = rows.first else { return (0, "") }
      return (UInt64(clamping: try row.integer(0)), try row.text(1))
    }
  }

  /// Deletes all rows, and sets their position to 0. The texts stay.
  package func deleteRows() throws(ProjectionFault) {
    try writer.transaction { connection throws(ProjectionFault) in
      try connection.rewind("projection")
      for table in schema.tables {
        try connection.run(connection.dialect.emptying(table.rows))
        try connection.run("DELETE FROM \(table.segments)")
        try connection.run("INSERT INTO \(table.segments) VALUES (0, 0)")
      }
    }
  }

  /// Lets later searches use new connections, which may lead to another server. Does not block.
  package func reconnect() { readers.pool.reconnect() }
}

extension Connection {
  /// Raises the position that a table of one row holds, and locks that row.
  func advance(_ holder: String, from start: UInt64, to next: UInt64, history: String)
    throws(ProjectionFault)
  {
    let rows = try run(
      """
      UPDATE \(holder) SET next = CASE WHEN next < \(next) THEN \(next) ELSE next END
      WHERE next >= \(Int64(clamping: start)) RETURNING next
      """)
    guard let stored = try rows.first?.integer(0) else { throw .wentBack }
    // Another desk that shares the database may be ahead, and its history with it.
    guard stored == next, !history.isEmpty else { return }
    try run(
      """
      INSERT INTO histories
      VALUES (\(dialect.literal(holder.utf8)), \(dialect.literal(history.utf8)))
      ON CONFLICT (name) DO UPDATE SET history = excluded.history
      """)
  }

  /// Sets that position to 0, without a history.
  func rewind(_ holder: String) throws(ProjectionFault) {
    try run("UPDATE \(holder) SET next = 0")
    try run("DELETE FROM histories WHERE name = \(dialect.literal(holder.utf8))")
  }
}
