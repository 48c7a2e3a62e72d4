import Synchronization

/// A fixed number of connections, each opened when needed and lent for one transaction.
final class ConnectionPool: Sendable {
  private final class Slot: Sendable {
    let connection = Mutex<(any Connection)?>(nil)
    let isRetired: Atomic<Bool> = Atomic(false)
  }

  private let database: Projection.Database
  private let writes: Bool
  private let slots: [Slot]
  /// How many callers use or wait for each slot.
  private let callers: Mutex<[Int]>
  /// The schema of PostgreSQL that has the tables, if it is not the connection's own.
  private let schema: String?
  /// Whether a commit of SQLite waits for the disk.
  private let isDurable: Bool

  init(
    _ database: Projection.Database, writes: Bool, schema: String? = nil, isDurable: Bool = false
  ) {
    (self.schema, self.isDurable) = (schema, isDurable)
    self.database = database
    self.writes = writes
    slots = (0..<(writes ? 1 : Limits.readers)).map { _ in Slot() }
    callers = Mutex(slots.map { _ in 0 })
  }

  /// Runs `body` in a transaction, and once more if an earlier connection turns out to be lost.
  /// The first run may have been committed, so repeating `body` must do no harm.
  func transaction<Answer: Sendable>(
    onlyReads: Bool = false, _ body: @Sendable (any Connection) throws(ProjectionFault) -> Answer
  ) throws(ProjectionFault) -> Answer {
    let slot = callers.withLock { callers in
      let leastBusy = callers.indices.min { callers[$0] < callers[$1] } ?? 0
      callers[leastBusy] += 1
      return leastBusy
    }
    defer { callers.withLock { $0[slot] -= 1 } }
    return try slots[slot].connection.withLock { kept throws(ProjectionFault) in
      if slots[slot].isRetired.exchange(false, ordering: .relaxed) { kept = nil }
      while true {
        let isNew = kept == nil
        do throws(ProjectionFault) {
          let connection = if let kept { kept } else { try connect() }
          kept = connection
          try connection.begin(writes: writes && !onlyReads)
          if let schema { try connection.run("SET LOCAL search_path TO \(schema)") }
          let answer = try body(connection)
          try connection.run("COMMIT")
          return answer
        } catch {
          // A new connection may lead to another server: the primary after a failover.
          let isLost = error == .unreachable || error == .readOnly
          if isLost || error == .silent || (try? kept?.run("ROLLBACK")) == nil { kept = nil }
          if isNew || !isLost { throw error }
        }
      }
    }
  }

  /// Replaces each connection before its next transaction. Does not block.
  func reconnect() {
    for slot in slots { slot.isRetired.store(true, ordering: .relaxed) }
  }

  private func connect() throws(ProjectionFault) -> sending any Connection {
    switch database {
    case .sqlite(let path): try SQLiteConnection(path: path, isDurable: isDurable)
    case .postgreSQL(let connection): try PostgreSQLConnection(connection)
    }
  }
}
