internal import HTTPServer
internal import NetworkLayout
internal import Workflows

/// Who is let in, and how often. Times are milliseconds of a clock that is never set back.
struct Sessions {
  static let idleMs: UInt64 = 15 * 60_000
  static let lifeMs: UInt64 = 12 * 3_600_000
  /// Of one operator; one more ends the oldest.
  static let sessionsMax = 16
  /// Requests in ten seconds.
  static let requestsMax = (person: 500, program: 20_000)
  private static let windowMs: UInt64 = 10_000

  private struct Session {
    /// Of the password: a new one ends the session.
    let digest: String
    let beganMs: UInt64
    var usedMs: UInt64
    /// Whether the tour of a trial began it, without the person's password.
    var isLent: Bool = false
  }

  /// By the digests of their secrets.
  private var users: [String: DeskOperator] = [:]
  /// By the digests of their tokens.
  private var sessions: [String: Session] = [:]
  private var window: (number: UInt64, counts: [String: Int]) = (0, [:])

  /// From now on only these are let in.
  mutating func allow(_ all: [DeskOperator]) {
    users = Dictionary(all.map { ($0.digest, $0) }) { first, _ in first }
    sessions = sessions.filter { users[$0.value.digest] != nil }
  }

  /// Lets a token stand for a person.
  @discardableResult
  mutating func logIn(
    _ name: String, password: String, token: String, atMs now: UInt64
  ) throws(Problem) -> DeskOperator {
    // A stranger behind the same proxy must lock nobody out, and 96 drawn bits are not guessed.
    guard let user = users[DeskOperator.digest(of: password)], user.name == name, !user.isProgram
    else { throw .notLoggedIn }
    try begin(for: user, token: token, atMs: now)
    return user
  }

  /// Lets a token stand for the person whose session the database has.
  mutating func resume(_ token: String, of digest: String, atMs now: UInt64) {
    guard let user = users[digest] else { return }
    guard sessions[DeskOperator.digest(of: token)] == nil else {
      sessions[DeskOperator.digest(of: token)] = Session(digest: digest, beganMs: now, usedMs: now)
      return
    }
    try? begin(for: user, token: token, atMs: now)
  }

  func isProgram(_ token: String) -> Bool {
    users[DeskOperator.digest(of: token)]?.isProgram == true
  }

  /// Lets a token stand for a person without the password, for the tour of a trial.
  mutating func lend(_ name: String, token: String, atMs now: UInt64) throws(Problem) {
    guard let user = users.values.first(where: { $0.name == name && !$0.isProgram }) else {
      throw .invalid("person", .text(name), remedy: "the tour needs this login: add it again")
    }
    try begin(for: user, token: token, atMs: now)
    sessions[DeskOperator.digest(of: token)]?.isLent = true
  }

  func isLent(_ token: String) -> Bool { sessions[DeskOperator.digest(of: token)]?.isLent == true }

  private mutating func begin(for user: DeskOperator, token: String, atMs now: UInt64)
    throws(Problem)
  {
    try count(user, atMs: now)
    let own = sessions.filter { $0.value.digest == user.digest }
    if own.count >= Self.sessionsMax,
      let oldest = own.min(by: { $0.value.usedMs < $1.value.usedMs })
    {
      sessions[oldest.key] = nil
    }
    sessions[DeskOperator.digest(of: token)] = Session(
      digest: user.digest, beganMs: now, usedMs: now)
  }

  mutating func logOut(_ token: String) { sessions[DeskOperator.digest(of: token)] = nil }

  func isOperator(_ name: String) -> Bool { users.values.contains { $0.name == name } }

  /// Whose token this is or was, for the log. It lets nobody in.
  func name(behind token: String) -> String? {
    let digest = DeskOperator.digest(of: token)
    return users[sessions[digest]?.digest ?? digest]?.name
  }

  /// The operator for whom a token stands. Each call counts as a request.
  /// - Parameter isActivity: False for what a page asks by itself, while nobody may sit there.
  mutating func admit(
    _ token: String, isActivity: Bool, atMs now: UInt64
  ) throws(Problem) -> DeskOperator {
    let user = try user(behind: token, atMs: now)
    try count(user, atMs: now)
    if isActivity { sessions[DeskOperator.digest(of: token)]?.usedMs = now }
    return user
  }

  /// The operator for whom a token still stands, during a request that was admitted and counted.
  func user(behind token: String, atMs now: UInt64) throws(Problem) -> DeskOperator {
    let digest = DeskOperator.digest(of: token)
    if let program = users[digest], program.isProgram { return program }
    guard let session = sessions[digest], let user = users[session.digest],
      now < session.usedMs + Self.idleMs, now < session.beganMs + Self.lifeMs
    else { throw .notLoggedIn }
    return user
  }

  private mutating func count(_ user: DeskOperator, atMs now: UInt64) throws(Problem) {
    let (who, most) = (
      user.name, user.isProgram ? Self.requestsMax.program : Self.requestsMax.person
    )
    if now / Self.windowMs > window.number { window = (now / Self.windowMs, [:]) }
    guard window.counts[who, default: 0] < most else { throw .busy }
    window.counts[who, default: 0] += 1
  }
}
