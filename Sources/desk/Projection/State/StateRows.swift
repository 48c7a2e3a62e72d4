/// A kind of state. Its name has only letters, digits and dashes.
package struct StateKind: Hashable, Sendable {
  package let name: String

  package init(_ name: String) {
    self.name = name.filter { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
  }
}

package struct StateRow: Codable, Hashable, Sendable {
  package var kind: String
  package var name: String
  /// Empty for a row that was withdrawn, and that no older copy may bring back.
  package var value: String
  /// The time of its last change, by the database's clock.
  package var timeMs: Int64

  package init(_ kind: StateKind, _ name: String, _ value: String, timeMs: Int64) {
    (self.kind, self.name, self.value, self.timeMs) = (kind.name, name, value, timeMs)
  }
}

/// One owner's rows within a transaction.
package final class StateRows {
  private static let pageRows: Int = 16

  private let connection: any Connection
  private let owner: String
  /// The single rows that were set or removed.
  private(set) var changes: [(row: StateRow, isRemoved: Bool)] = []

  init(_ connection: any Connection, owner: String) {
    self.connection = connection
    self.owner = connection.dialect.literal(owner.utf8)
  }

  /// Milliseconds since 1970, by the database's clock.
  package func nowMs() throws -> Int64 {
    try connection.run("SELECT \(now)").first?.integer(0) ?? 0
  }

  package func row(_ kind: StateKind, _ name: String) throws -> StateRow? {
    try select("\(of(kind)) AND name = \(literal(name))").first { !$0.value.isEmpty }
  }

  /// In the order of their names.
  package func all(_ kind: StateKind) throws -> [StateRow] {
    try select("\(of(kind)) ORDER BY name").filter { !$0.value.isEmpty }
  }

  package func count(_ kind: StateKind) throws -> Int {
    Int(try connection.run("SELECT count(*) FROM desk_state WHERE \(of(kind))")[0].integer(0))
  }

  /// A text that changes with each change of these kinds.
  package func revision(of kinds: [StateKind]) throws -> String {
    let row = try connection.run(
      """
      SELECT count(*), CAST(coalesce(sum(time), 0) AS BIGINT) FROM desk_state
      WHERE owner = \(owner) AND kind IN (\(kinds.map { "'\($0.name)'" }.joined(separator: ",")))
      """)[0]
    return "\(try row.integer(0)) \(try row.integer(1))"
  }

  package func set(_ kind: StateKind, _ name: String, to value: String) throws {
    let stored = try connection.run(
      """
      INSERT INTO desk_state
      VALUES (\(owner), '\(kind.name)', \(literal(name)), \(literal(value)), \(now))
      ON CONFLICT (owner, kind, name) DO UPDATE SET value = excluded.value, time =
        CASE WHEN excluded.time > desk_state.time THEN excluded.time ELSE desk_state.time + 1 END
      RETURNING time
      """)
    changes.append((StateRow(kind, name, value, timeMs: try stored[0].integer(0)), false))
  }

  /// Removes a row so that `merge` does not bring it back.
  package func withdraw(_ kind: StateKind, _ name: String) throws { try set(kind, name, to: "") }

  package func remove(_ kind: StateKind, _ name: String) throws {
    try connection.run("DELETE FROM desk_state WHERE \(of(kind)) AND name = \(literal(name))")
    changes.append((StateRow(kind, name, "", timeMs: 0), true))
  }

  package func remove(_ kind: StateKind, olderThanMs age: UInt64) throws {
    try connection.run("DELETE FROM desk_state WHERE \(of(kind)) AND time < \(now) - \(age)")
  }

  /// Removes the rows of all other kinds.
  package func removeAll(but kept: StateKind) throws {
    try connection.run("DELETE FROM desk_state WHERE owner = \(owner) AND kind <> '\(kept.name)'")
  }

  /// Takes each row of a copy, unless a newer one is here.
  package func merge(_ rows: [StateRow]) throws {
    for row in rows {
      try connection.run(
        """
        INSERT INTO desk_state VALUES (\(owner), '\(StateKind(row.kind).name)',
          \(literal(row.name)), \(literal(row.value)), \(row.timeMs))
        ON CONFLICT (owner, kind, name) DO UPDATE SET value = excluded.value, time = excluded.time
        WHERE excluded.time > desk_state.time
        """)
    }
  }

  /// Gives all rows, also the withdrawn ones, a few at a time: a row may have a megabyte.
  package func forEachPage(_ take: ([StateRow]) throws -> Void) throws {
    var after = ""
    while true {
      let page = try select(
        "owner = \(owner) \(after) ORDER BY kind, name LIMIT \(Self.pageRows)")
      guard let last = page.last else { return }
      try take(page)
      after = "AND (kind, name) > ('\(StateKind(last.kind).name)', \(literal(last.name)))"
    }
  }

  private var now: String {
    connection.dialect == .sqlite
      ? "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)"
      : "CAST(extract(epoch FROM clock_timestamp()) * 1000 AS BIGINT)"
  }

  private func literal(_ text: String) -> String { connection.dialect.literal(text.utf8) }

  private func of(_ kind: StateKind) -> String { "owner = \(owner) AND kind = '\(kind.name)'" }

  private func select(_ condition: String) throws -> [StateRow] {
    try connection.run("SELECT kind, name, value, time FROM desk_state WHERE \(condition)").map {
      try StateRow(StateKind($0.text(0)), $0.text(1), $0.text(2), timeMs: $0.integer(3))
    }
  }
}
