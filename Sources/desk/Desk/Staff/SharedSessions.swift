internal import NetworkLayout
internal import Projection
internal import Synchronization
internal import Workflows

// With PostgreSQL a session is a row too, so that a person stays logged in at a standby.
extension Logins {
  private struct Shared: Codable {
    /// The digest of the password.
    let digest: String
    let beganMs: Int64
  }

  /// A row's time says when the session was used last. It is renewed at most so often.
  private static let renewalMs: Int64 = 10_000

  private static let renewals: ThreadLane = ThreadLane("sessions", threads: 1)
  private static let endings: ThreadLane = ThreadLane("logouts", threads: 2)

  /// Notes a login. A full disk or a lost database must keep nobody out.
  /// - Throws: The fault of a database that is read but not written: it would deny the session.
  func noteLogin(of user: DeskOperator, token: String, atMs time: UInt64) async throws {
    guard isCurrent else { return }
    do {
      try await state.write { [isShared = state.isShared] rows in
        try rows.set(.logins, user.name, to: "\(time)")
        guard isShared else { return }
        let session = Shared(digest: user.digest, beganMs: try rows.nowMs())
        try rows.store(session, .sessions, DeskOperator.digest(of: token))
      }
    } catch {
      let fault = error as? ProjectionFault
      let isUnwritten = [.readOnly, .silent, .locked, .outcomeUnknown].contains(fault)
      if state.isShared, isCurrent, isUnwritten { throw error }
    }
  }

  func logOut(_ token: String) async throws {
    sessions.withLock { $0.logOut(token) }
    guard state.isShared else { return }
    try await state.write { try $0.remove(.sessions, DeskOperator.digest(of: token)) }
    try? await Self.endings.run(within: .seconds(5)) { [state] in try state.copy?.awaitStandby() }
  }

  /// Takes over what the database knows of a person's token.
  func lookUp(_ token: String, isActivity: Bool) async {
    guard state.isShared, isCurrent, !token.isEmpty,
      sessions.withLock({ !$0.isProgram(token) && !$0.isLent(token) })
    else { return }
    let name = DeskOperator.digest(of: token)
    guard let (row, now) = try? await state.read({ (try $0.row(.sessions, name), try $0.nowMs()) })
    else { return }
    guard let row, let session: Shared = try? row.decoded(),
      now < row.timeMs + Int64(Sessions.idleMs), now < session.beganMs + Int64(Sessions.lifeMs)
    else { return sessions.withLock { $0.logOut(token) } }
    sessions.withLock { $0.resume(token, of: session.digest, atMs: steadyMs) }
    guard isActivity, now > row.timeMs + Self.renewalMs else { return }
    // A request that only reads does not wait long for a database that cannot commit.
    try? await Self.renewals.run(within: .seconds(1)) { [state] in
      try state.store.write { rows in
        if try rows.row(.sessions, name) != nil { try rows.set(.sessions, name, to: row.value) }
      }
    }
  }
}
