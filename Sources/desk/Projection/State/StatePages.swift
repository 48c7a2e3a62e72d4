/// A place among the rows, in the order of their changes.
package struct StateCursor: Codable, Sendable {
  /// All rows with a lower number lie before it.
  package let change: Int64
  fileprivate var kind: String = ""
  fileprivate var name: String = ""

  package init(before change: Int64) { self.change = change }
}

/// As many rows as one short transaction handles, the withdrawn ones included.
package struct StatePage: Sendable {
  fileprivate static let rowsMax: Int = 256
  /// A longer row, which may have a megabyte, ends its page.
  fileprivate static let bytesMax: Int64 = 128 << 10

  package let rows: [StateRow]
  /// Absent on the last page.
  package let next: StateCursor?
}

extension StateRows {
  package func hasChanges(after cursor: StateCursor, apartFrom kinds: [StateKind]) throws -> Bool {
    let condition = "kind NOT IN \(list(kinds)) AND \(following(cursor))"
    return try !connection.run("SELECT 1 FROM desk_state WHERE \(condition) LIMIT 1").isEmpty
  }

  package func page(after cursor: StateCursor) throws -> StatePage {
    let lengths = try connection.run(
      """
      SELECT CAST(length(value) AS BIGINT) FROM desk_state
      WHERE \(following(cursor)) LIMIT \(StatePage.rowsMax + 1)
      """)
    var (count, bytes): (Int, Int64) = (0, 0)
    for length in lengths.prefix(StatePage.rowsMax) where bytes < StatePage.bytesMax {
      (count, bytes) = (count + 1, bytes + (try length.integer(0)))
    }
    let rows = try select("\(following(cursor)) LIMIT \(count)")
    guard count < lengths.count, let last = rows.last else {
      return StatePage(rows: rows, next: nil)
    }
    var next = StateCursor(before: last.change)
    (next.kind, next.name) = (last.kind, last.name)
    return StatePage(rows: rows, next: next)
  }

  private func following(_ cursor: StateCursor) -> String {
    """
    owner = \(owner) AND (change, kind, name) >
      (\(cursor.change), '\(StateKind(cursor.kind).name)', \(literal(cursor.name)))
    ORDER BY change, kind, name
    """
  }
}

// Work that grows with the state. Each page has a transaction of its own.
extension StateAccess {
  /// Gives the rows from a number on. A row that changes meanwhile comes again, so the newest rows
  /// of all names are one state of the database. No transaction is open while `take` runs.
  package func forEachPage(from change: Int64 = 0, _ take: ([StateRow]) throws -> Void) throws {
    var next: StateCursor? = StateCursor(before: change)
    while let cursor = next {
      let page = try read { try $0.page(after: cursor) }
      try take(page.rows)
      next = page.next
    }
  }

  /// Deletes old rows without a trace: each copy prunes its own.
  package func prune(_ kind: StateKind, olderThanMs age: UInt64, onlyWithdrawn: Bool = false) throws
  {
    var next: String? = ""
    while let after = next {
      next = try write { rows in
        let rest = "FROM desk_state WHERE \(rows.of(kind)) AND name > \(rows.literal(after))"
        let last = try rows.connection.run(
          "SELECT name \(rest) ORDER BY name LIMIT 1 OFFSET \(StatePage.rowsMax - 1)"
        ).first?.text(0)
        let end = last.map { "AND name <= \(rows.literal($0))" } ?? ""
        let withdrawn = onlyWithdrawn ? "AND length(value) = 0" : ""
        try rows.connection.run(
          "DELETE \(rest) \(end) \(withdrawn) AND time < \(rows.now) - \(age)")
        return last
      }
    }
  }
}
