extension Projection {
  /// Returns the position of the tallies, and the history that was stored with it.
  package func tallyProgress() throws(ProjectionFault) -> (position: UInt64, history: String) {
    try progress(in: Tally.position)
  }

  /// Replaces the entries of records and stores the position to go on from, all or nothing.
  /// - Parameter change: Gives a record's entries from its earlier ones. Those have counted all
  ///   events before `counted`, which is beyond `start` if another desk shares the database.
  /// - Throws: `wentBack` if the stored position is before `start`; nothing is changed then.
  package func tally(
    _ records: [String], from start: UInt64, next: UInt64, history: String,
    change:
      @Sendable (_ record: String, _ before: [Tally.Entry], _ counted: UInt64)
      -> [Tally.Entry]
  ) throws(ProjectionFault) {
    guard next <= Int64.max else { throw .positionTooLarge }
    try writer.transaction { connection throws(ProjectionFault) in
      // An update, because its lock keeps other writers out.
      let stored = try connection.run("UPDATE \(Tally.position) SET next = next RETURNING next")
      let counted = UInt64(clamping: try stored.first?.integer(0) ?? 0)
      try connection.advance(Tally.position, from: start, to: next, history: history)
      guard counted < next else { return }
      for offset in stride(from: 0, to: records.count, by: Limits.rowsPerStatement) {
        try Tally.replace(records[offset...].prefix(Limits.rowsPerStatement), in: connection) {
          change($0, $1, counted)
        }
      }
    }
  }

  /// Deletes all entries and sums, and sets their position to 0. The notes stay.
  package func deleteTallies() throws(ProjectionFault) {
    try writer.transaction { connection throws(ProjectionFault) in
      try connection.rewind(Tally.position)
      for table in [Tally.entries, Tally.sums] {
        try connection.run(connection.dialect.emptying(table))
      }
    }
  }

  /// Keeps something that the log does not say, for the entry that a later event brings.
  package func note(_ note: String, under name: String) throws(ProjectionFault) {
    try writer.transaction { connection throws(ProjectionFault) in
      let values = [name, note].map(connection.dialect.fact).joined(separator: ",")
      try connection.run("INSERT INTO \(Tally.notes) VALUES (\(values)) ON CONFLICT DO NOTHING")
    }
  }

  /// Returns the notes that exist under these names.
  package func notes(under names: [String]) throws(ProjectionFault) -> [String: String] {
    guard !names.isEmpty else { return [:] }
    return try readers.transaction { connection throws(ProjectionFault) in
      let wanted = names.map(connection.dialect.fact).joined(separator: ",")
      var notes: [String: String] = [:]
      for row in try connection.run(
        "SELECT name, note FROM \(Tally.notes) WHERE name IN (\(wanted))")
      {
        notes[try row.text(0)] = try row.text(1)
      }
      return notes
    }
  }

  /// Asks several questions of one state of the tallies.
  /// - Throws: `searchTooCostly` after five seconds.
  package func tallies<Answer: Sendable>(
    _ ask: @Sendable (Tally.Reader) throws(ProjectionFault) -> Answer
  ) throws(ProjectionFault) -> Answer {
    let deadline = ContinuousClock.now + limits.searchTime
    return try readers.transaction { connection throws(ProjectionFault) in
      try ask(Tally.Reader(connection: connection, deadline: deadline))
    }
  }
}

extension Tally {
  /// Reads tallies within one transaction.
  package struct Reader {
    let connection: any Connection
    let deadline: ContinuousClock.Instant

    /// The sums of each value, the largest amount first. Only entries with groups have days.
    package func sums(_ scope: Scope, by split: Split, limit: Int = 100) throws(ProjectionFault)
      -> [Sum]
    {
      let totals = ["count", "fen", "seconds"].map { "CAST(sum(\($0)) AS BIGINT)" }
      let rows = try connection.run(
        """
        SELECT value, \(totals.joined(separator: ",")) FROM \(Tally.sums)
        WHERE split = \(split.stored) AND \(condition(scope))
        GROUP BY value HAVING sum(count) > 0 ORDER BY 3 DESC, 1 LIMIT \(limit)
        """, until: deadline)
      return try rows.map { row throws(ProjectionFault) in
        try Sum(
          value: row.text(0), count: row.integer(1), fen: row.integer(2), seconds: row.integer(3))
      }
    }

    /// The entries behind a sum, in the order of their times.
    /// - Parameter groups: The value that they have in a grouping, by its number.
    package func entries(
      _ scope: Scope, groups: [Int: String] = [:], timesMs: ClosedRange<Int64> = 0...Int64.max,
      oldestFirst: Bool, limit: Int
    ) throws(ProjectionFault) -> [Entry] {
      let inGroups = groups.map { " AND group\($0) = \(connection.dialect.fact($1))" }.joined()
      var found: [Entry] = []
      // One measure at a time, which an index has in order.
      for measure in scope.measures {
        var one = scope
        one.measures = [measure]
        let rows = try connection.run(
          """
          SELECT \(entryColumns) FROM \(Tally.entries) WHERE \(condition(one))\(inGroups)
            AND time BETWEEN \(timesMs.lowerBound) AND \(timesMs.upperBound)
          ORDER BY time \(oldestFirst ? "ASC" : "DESC"), record, name LIMIT \(limit)
          """, until: deadline)
        for row in rows { found.append(try Entry(row)) }
      }
      found.sort { oldestFirst ? $0.timeMs < $1.timeMs : $0.timeMs > $1.timeMs }
      return Array(found.prefix(limit))
    }

    private func condition(_ scope: Scope) -> String {
      let fact = connection.dialect.fact
      return "month = \(scope.month)"
        + " AND measure IN (\(scope.measures.map(fact).joined(separator: ",")))"
        + (scope.unit.map { " AND unit = \(fact($0))" } ?? "")
    }
  }
}
