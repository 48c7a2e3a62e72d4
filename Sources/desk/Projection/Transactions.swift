/// Runs transactions of one sort on the pool's connections, and repeats those that were cut off.
/// - Source: docs/spec/32-projections.md, rules PR9 and PR12.
struct Transactions: Sendable {
  let pool: ConnectionPool
  let access: Access
  /// The quoted schema of PostgreSQL that has the tables, if it is not the connection's own.
  var schema: String?

  /// Runs `body` in a transaction. It runs again while it meets a lock, and once more if the
  /// connection was lost. That run may have been committed, so repeating `body` must do no harm.
  /// - Parameter onlyReads: Lets a writer's connection read, without the writer's locks.
  func transaction<Answer>(
    onlyReads: Bool = false, until deadline: ContinuousClock.Instant? = nil,
    _ body: (any Connection) throws(ProjectionFault) -> Answer
  ) throws(ProjectionFault) -> Answer {
    let deadline = deadline ?? .now + access.waitingTime
    var (wasLost, wasSlow, wasLocked) = (false, false, false)
    while true {
      let pause = access.pause(wasSlow: wasSlow)
      var began: ContinuousClock.Instant?
      do throws(ProjectionFault) {
        return try pool.lend(for: access, until: deadline) { connection throws(ProjectionFault) in
          began = .now
          try connection.begin(onlyReads ? .readingState : access, pause: pause, schema: schema)
          if wasLocked { try connection.run(PostgreSQLConnection.endingStalledSessions) }
          let answer = try body(connection)
          try connection.run("COMMIT")
          return answer
        }
      } catch {
        guard let began else { throw error }
        let isSlow = error == .unreachable && .now >= began + pause
        if error == .locked, .now < deadline {
          wasLocked = true
        } else if isSlow {
          guard !wasSlow else { throw .silent }
          wasSlow = true
        } else {
          guard error.needsNewConnection, !wasLost else { throw error }
          wasLost = true
        }
      }
    }
  }
}
