/// A kind of state. Its name has only letters, digits and dashes.
package struct StateKind: Hashable, Sendable {
  package let name: String

  package init(_ name: String) {
    self.name = name.filter { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
  }
}

package struct StateRow: Codable, Hashable, Sendable {
  private enum CodingKeys: CodingKey {
    case kind, name, value, timeMs
  }

  package var kind: String
  package var name: String
  /// Empty for a row that was withdrawn, and that no older copy may bring back.
  package var value: String
  /// The time of its last change, by the database's clock.
  package var timeMs: Int64
  /// The number of the transaction that stored it.
  package var change: Int64 = 0

  package init(_ kind: StateKind, _ name: String, _ value: String, timeMs: Int64) {
    (self.kind, self.name, self.value, self.timeMs) = (kind.name, name, value, timeMs)
  }
}

/// One owner's rows within a transaction.
package final class StateRows {
  let connection: any Connection
  /// The owner, as a literal of SQL.
  let owner: String
  private let hasCopies: Bool
  private var drawn: Int64?
  /// The rows that were set or withdrawn.
  package private(set) var changes: [StateRow] = []

  init(_ connection: any Connection, owner: String, hasCopies: Bool) {
    (self.connection, self.hasCopies) = (connection, hasCopies)
    self.owner = connection.dialect.literal(owner.utf8)
  }

  /// This transaction's number, drawn at the first call. It is higher than all in the database, and
  /// follows the clock, so that a database that has gone back does not count the lost ones again.
  @discardableResult
  package func number(above floor: Int64 = 0) throws -> Int64 {
    let number = try drawn ?? max(nowMs(), max(lastChange(), floor) + 1)
    drawn = number
    return number
  }

  package func lastChange() throws -> Int64 {
    try connection.run(
      "SELECT change FROM desk_state WHERE owner = \(owner) ORDER BY change DESC LIMIT 1"
    ).first?.integer(0) ?? 0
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
    try select("\(of(kind)) AND length(value) > 0 ORDER BY name")
  }

  /// The rows of small kinds, the withdrawn ones included.
  package func withWithdrawn(_ kinds: [StateKind]) throws -> [StateRow] {
    try select("owner = \(owner) AND kind IN \(list(kinds))")
  }

  package func count(_ kind: StateKind) throws -> Int {
    let query = "SELECT count(*) FROM desk_state WHERE \(of(kind)) AND length(value) > 0"
    return Int(try connection.run(query)[0].integer(0))
  }

  /// A text that changes with each change of these kinds.
  package func revision(of kinds: [StateKind]) throws -> String {
    let row = try connection.run(
      """
      SELECT count(*), CAST(coalesce(sum(time), 0) AS BIGINT) FROM desk_state
      WHERE owner = \(owner) AND kind IN \(list(kinds))
      """)[0]
    return "\(try row.integer(0)) \(try row.integer(1))"
  }

  package func set(_ kind: StateKind, _ name: String, to value: String) throws {
    let change = try number()
    let stored = try connection.run(
      """
      INSERT INTO desk_state
      VALUES (\(owner), '\(kind.name)', \(literal(name)), \(literal(value)), \(now), \(change))
      \(Self.replacing)
        CASE WHEN excluded.time > desk_state.time THEN excluded.time ELSE desk_state.time + 1 END
      RETURNING time
      """)
    var row = StateRow(kind, name, value, timeMs: try stored[0].integer(0))
    row.change = change
    changes.append(row)
  }

  /// Removes a row so that `merge` does not bring it back.
  package func withdraw(_ kind: StateKind, _ name: String) throws { try set(kind, name, to: "") }

  /// A database that has copies withdraws the row instead, so that they learn of it.
  package func remove(_ kind: StateKind, _ name: String) throws {
    if !hasCopies {
      try connection.run("DELETE FROM desk_state WHERE \(of(kind)) AND name = \(literal(name))")
    } else if try row(kind, name) != nil {
      try withdraw(kind, name)
    }
  }

  /// Withdraws the rows of a small kind. `changes` does not list them.
  package func withdrawAll(_ kind: StateKind) throws {
    try connection.run(
      """
      UPDATE desk_state SET value = \(literal("")), change = \(try number()),
        time = CASE WHEN \(now) > time THEN \(now) ELSE time + 1 END
      WHERE \(of(kind)) AND length(value) > 0
      """)
  }

  /// Takes each row, unless a newer one is here. A copy keeps the rows' numbers.
  /// - Returns: The kinds of the rows that it took.
  @discardableResult
  package func merge(_ rows: [StateRow]) throws -> Set<StateKind> {
    guard !rows.isEmpty else { return [] }
    let change = hasCopies ? try number() : nil
    // One statement of PostgreSQL cannot change a row twice.
    let named = rows.map { ("'\(StateKind($0.kind).name)', \(literal($0.name))", $0) }
    let values = Dictionary(named) { $0.timeMs < $1.timeMs ? $1 : $0 }.map { key, row in
      "(\(owner), \(key), \(literal(row.value)), \(row.timeMs), \(change ?? row.change))"
    }
    var taken: Set<StateKind> = []
    for start in stride(from: 0, to: values.count, by: Limits.rowsPerStatement) {
      let kinds = try connection.run(
        """
        INSERT INTO desk_state
        VALUES \(values[start...].prefix(Limits.rowsPerStatement).joined(separator: ","))
        \(Self.replacing) excluded.time WHERE excluded.time > desk_state.time RETURNING kind
        """)
      taken.formUnion(try kinds.map { StateKind(try $0.text(0)) })
    }
    return taken
  }

  /// The new time follows.
  private static let replacing: String = """
    ON CONFLICT (owner, kind, name)
    DO UPDATE SET value = excluded.value, change = excluded.change, time =
    """

  var now: String { connection.dialect.nowMs }

  func literal(_ text: String) -> String { connection.dialect.literal(text.utf8) }

  func list(_ kinds: [StateKind]) -> String {
    "(\(kinds.map { "'\($0.name)'" }.joined(separator: ",")))"
  }

  func of(_ kind: StateKind) -> String { "owner = \(owner) AND kind = '\(kind.name)'" }

  func select(_ condition: String) throws -> [StateRow] {
    let query = "SELECT kind, name, value, time, change FROM desk_state WHERE \(condition)"
    return try connection.run(query).map {
      var row = try StateRow(StateKind($0.text(0)), $0.text(1), $0.text(2), timeMs: $0.integer(3))
      row.change = try $0.integer(4)
      return row
    }
  }
}

extension Dialect {
  /// The expression for the milliseconds since 1970.
  var nowMs: String {
    self == .sqlite
      ? "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)"
      : "CAST(extract(epoch FROM clock_timestamp()) * 1000 AS BIGINT)"
  }
}
