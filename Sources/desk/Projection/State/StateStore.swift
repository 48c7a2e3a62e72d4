import Synchronization

/// Named texts that no log can rebuild, in the table `desk_state` of SQLite or PostgreSQL. A write
/// is on the disk when it returns, and on each synchronous replica.
///
/// Calls block and may come from any thread. They take turns on one connection.
/// - Source: docs/spec/32-projections.md, "The desk's own state".
package final class StateStore: Sendable {
  /// Two processes cannot both create a table.
  static let installLock: Int64 = 0x79_696c_6961_6e00

  private let owner: String
  private let pool: ConnectionPool
  private let mirror: Mirror?

  /// A store that gets each committed change too, but for those of some kinds.
  package typealias Mirror = (store: StateStore, without: Set<StateKind>)

  /// - Parameter owner: Tells these rows from others in the same database.
  package init(_ database: Projection.Database, owner: String, mirror: Mirror? = nil)
    throws(ProjectionFault)
  {
    (self.owner, self.mirror) = (owner, mirror)
    pool = ConnectionPool(database, writes: true, isDurable: true)
    try pool.transaction { connection throws(ProjectionFault) in
      let (bytes, integer) = (connection.dialect.bytesType, connection.dialect.integerType)
      try connection.lock(Self.installLock)
      try connection.run(
        """
        CREATE TABLE IF NOT EXISTS desk_state (owner \(bytes), kind TEXT, name \(bytes),
          value \(bytes), time \(integer), PRIMARY KEY (owner, kind, name))
        """)
    }
  }

  /// Reads from one state of the database.
  package func read<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value
  {
    try transaction(onlyReads: true, body)
  }

  /// Changes all or nothing, while no other process changes this owner's rows. `body` runs again if
  /// the connection was lost, maybe after its first run was committed.
  @discardableResult
  package func write<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value
  {
    let (value, changes) = try transaction(onlyReads: false) { (try body($0), $0.changes) }
    guard let (store, without) = mirror else { return value }
    let copied = changes.filter { !without.contains(StateKind($0.row.kind)) }
    guard !copied.isEmpty else { return value }
    try store.write { rows in
      for (row, isRemoved) in copied {
        try isRemoved ? rows.remove(StateKind(row.kind), row.name) : rows.merge([row])
      }
    }
    return value
  }

  private func transaction<Value: Sendable>(
    onlyReads: Bool, _ body: @Sendable (StateRows) throws -> Value
  ) throws -> Value {
    let thrown = Mutex<(any Error)?>(nil)
    do {
      return try pool.transaction(onlyReads: onlyReads) { connection throws(ProjectionFault) in
        if !onlyReads, connection.dialect == .postgreSQL {
          try connection.run("SET LOCAL synchronous_commit TO on")
          try connection.lock(owner.utf8.reduce(0) { $0 &* 31 &+ Int64($1) } & .max)
        }
        do { return try body(StateRows(connection, owner: owner)) } catch {
          if let fault = error as? ProjectionFault { throw fault }
          thrown.withLock { $0 = error }
          throw .failed("rolled back")
        }
      }
    } catch {
      throw thrown.withLock { $0 } ?? error
    }
  }
}
