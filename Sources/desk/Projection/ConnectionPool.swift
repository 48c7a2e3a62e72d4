import Synchronization

/// A fixed number of connections, each opened when needed and lent for one transaction.
final class ConnectionPool: Sendable {
  private final class Slot: Sendable {
    let connection = Mutex<(any Connection)?>(nil)
  }

  private let database: Projection.Database
  private let writes: Bool
  private let slots: [Slot]
  /// How many callers use or wait for each slot.
  private let callers: Mutex<[Int]>

  init(_ database: Projection.Database, writes: Bool) {
    self.database = database
    self.writes = writes
    slots = (0..<(writes ? 1 : Limits.readers)).map { _ in Slot() }
    callers = Mutex(slots.map { _ in 0 })
  }

  /// Runs `body` in a transaction, and once more if an earlier connection turns out to be lost.
  /// The first run may have been committed, so repeating `body` must do no harm.
  func transaction<Answer: Sendable>(
    _ body: @Sendable (any Connection) throws(ProjectionFault) -> Answer
  ) throws(ProjectionFault) -> Answer {
    let slot = callers.withLock { callers in
      let leastBusy = callers.indices.min { callers[$0] < callers[$1] } ?? 0
      callers[leastBusy] += 1
      return leastBusy
    }
    defer { callers.withLock { $0[slot] -= 1 } }
    return try slots[slot].connection.withLock { kept throws(ProjectionFault) in
      while true {
        let isNew = kept == nil
        do throws(ProjectionFault) {
          let connection = if let kept { kept } else { try connect() }
          kept = connection
          try connection.run(connection.dialect.begin(writes: writes))
          let answer = try body(connection)
          try connection.run("COMMIT")
          return answer
        } catch {
          if (try? kept?.run("ROLLBACK")) == nil || error == .unreachable { kept = nil }
          if isNew || error != .unreachable { throw error }
        }
      }
    }
  }

  private func connect() throws(ProjectionFault) -> sending any Connection {
    switch database {
    case .sqlite(let path): try SQLiteConnection(path: path)
    case .postgreSQL(let connection): try PostgreSQLConnection(connection)
    }
  }
}
