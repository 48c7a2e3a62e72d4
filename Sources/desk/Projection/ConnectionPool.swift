import Synchronization

/// The connections to a database, each opened when needed and lent for one transaction. Each sort
/// of access has a share of its own, so that no sort waits for another.
final class ConnectionPool: Sendable {
  /// Unchecked, because no thread uses a connection while it is here.
  private struct Idle: @unchecked Sendable {
    let connection: any Connection
    let access: Access
    let since: ContinuousClock.Instant
  }

  private struct Shared {
    weak var pool: ConnectionPool?
  }

  private static let shared: Mutex<[Projection.Database: Shared]> = Mutex([:])

  let database: Projection.Database
  private let idleTime: Duration?
  private let shares: [Turns] = Access.allCases.map { Turns($0.connections) }
  /// A connection that was lent in an earlier generation is closed when it comes back.
  private let state: Mutex<(idle: [Idle], generation: Int)> = Mutex(([], 0))

  /// - Parameter idleTime: A connection that was unused so long is closed when another comes back.
  init(_ database: Projection.Database, idleTime: Duration?) {
    (self.database, self.idleTime) = (database, idleTime)
  }

  /// The process's one pool for a database of PostgreSQL. A file gets a new pool, because its path
  /// may name another file by now.
  static func of(_ database: Projection.Database) -> ConnectionPool {
    guard database.dialect == .postgreSQL else { return ConnectionPool(database, idleTime: nil) }
    return shared.withLock { shared in
      if let pool = shared[database]?.pool { return pool }
      let pool = ConnectionPool(database, idleTime: Limits.idleTime)
      shared = shared.filter { $0.value.pool != nil }
      shared[database] = Shared(pool: pool)
      return pool
    }
  }

  /// Lends a connection, and rolls its transaction back if `body` throws.
  /// - Throws: `silent` if the share has no free connection by the deadline.
  func lend<Answer>(
    for access: Access, until deadline: ContinuousClock.Instant,
    _ body: (any Connection) throws(ProjectionFault) -> Answer
  ) throws(ProjectionFault) -> Answer {
    try shares[access.rawValue].begin(until: deadline)
    defer { shares[access.rawValue].end() }
    let (kept, generation): (Idle?, Int) = state.withLock { state in
      // The one that was used last, so that the others can become idle.
      let index = state.idle.lastIndex { $0.access == access }
      return (index.map { state.idle.remove(at: $0) }, state.generation)
    }
    let connection = if let kept { kept.connection } else { try connect(for: access) }
    do {
      let answer = try body(connection)
      keep(connection, for: access, of: generation)
      return answer
    } catch {
      if error.needsNewConnection || error == .silent {
        reconnect()
      } else if (try? connection.run("ROLLBACK")) != nil {
        keep(connection, for: access, of: generation)
      }
      throw error
    }
  }

  /// Replaces all connections. New ones may lead to another server: the primary after a failover.
  func reconnect() {
    guard database.dialect == .postgreSQL else { return }
    state.withLock { $0 = ([], $0.generation + 1) }
  }

  private func keep(_ connection: any Connection, for access: Access, of generation: Int) {
    let idle = Idle(connection: connection, access: access, since: .now)
    state.withLock { state in
      if let idleTime { state.idle.removeAll { $0.since + idleTime <= idle.since } }
      if state.generation == generation { state.idle.append(idle) }
    }
  }

  private func connect(for access: Access) throws(ProjectionFault) -> any Connection {
    switch database {
    case .sqlite(let path): try SQLiteConnection(path: path, isDurable: access == .writingState)
    case .postgreSQL(let connection): try PostgreSQLConnection(connection)
    }
  }
}
