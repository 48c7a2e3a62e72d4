/// Transactions on one owner's state. Calls block and may come from any thread.
package protocol StateAccess: Sendable {
  /// Reads from one state of the database.
  func read<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value

  /// Changes all or nothing, while no other process changes this owner's rows. `body` runs again
  /// only if its earlier run was not committed.
  /// - Throws: `ProjectionFault.outcomeUnknown` if the change may have been committed.
  @discardableResult
  func write<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value
}

/// Named texts that no log can rebuild, in the table `desk_state` of SQLite or PostgreSQL. A write
/// is on the disk when it returns, and on each synchronous replica.
/// - Source: docs/spec/32-projections.md, "The desk's own state".
package final class StateStore: StateAccess {
  /// Two processes cannot both create a table.
  static let installLock: Int64 = 0x79_696c_6961_6e00

  private let owner: String
  private let transactions: StateTransactions
  private let hasCopies: Bool

  /// - Parameters:
  ///   - owner: Tells these rows from others in the same database.
  ///   - hasCopies: Whether other stores follow this one's changes.
  package init(_ database: Projection.Database, owner: String, hasCopies: Bool = false)
    throws(ProjectionFault)
  {
    (self.owner, self.hasCopies) = (owner, hasCopies)
    transactions = try StateTransactions(database, owner: owner, install: Self.install)
  }

  package func read<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value
  {
    try transaction(onlyReads: true, body)
  }

  @discardableResult
  package func write<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value
  {
    try transaction(onlyReads: false, body)
  }

  /// Creates the table, or adds the column that earlier releases lack.
  private static func install(in connection: any Connection) throws(ProjectionFault) {
    let dialect = connection.dialect
    let (bytes, integer) = (dialect.bytesType, dialect.integerType)
    let column =
      dialect == .sqlite
      ? "pragma_table_info('desk_state') WHERE name"
      : "pg_attribute WHERE attrelid = to_regclass('desk_state') AND attname"
    guard try connection.run("SELECT 1 FROM \(column) = 'change'").isEmpty else { return }
    try connection.run(
      """
      CREATE TABLE IF NOT EXISTS desk_state (owner \(bytes), kind TEXT, name \(bytes),
        value \(bytes), time \(integer), PRIMARY KEY (owner, kind, name))
      """)
    try connection.run("ALTER TABLE desk_state ADD COLUMN change \(integer) DEFAULT 0")
    try connection.run("CREATE INDEX desk_changes ON desk_state (owner, change, kind, name)")
    guard dialect == .postgreSQL else { return }
    // The copies then also get the rows that a desk of an earlier release adds.
    try connection.run("ALTER TABLE desk_state ALTER change SET DEFAULT \(dialect.nowMs)")
  }

  private func transaction<Value: Sendable>(
    onlyReads: Bool, _ body: @Sendable (StateRows) throws -> Value
  ) throws -> Value {
    var thrown: (any Error)?
    func run(_ connection: any Connection) throws(ProjectionFault) -> Value {
      do { return try body(StateRows(connection, owner: owner, hasCopies: hasCopies)) } catch {
        if let fault = error as? ProjectionFault { throw fault }
        thrown = error
        throw .failed("rolled back")
      }
    }
    do { return try onlyReads ? transactions.read(run) : transactions.write(run) } catch {
      throw thrown ?? error
    }
  }
}
