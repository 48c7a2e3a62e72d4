internal import HTTPServer
internal import NetworkLayout
internal import Workflows

/// The logins of the patients' page, and the attempts of all its visitors. Times are milliseconds
/// of a clock that is never set back.
struct Visitors {
  /// A login has a token for each. The second travels in an address, so it reads no records.
  enum Scope { case page, confirmation }

  /// A count of attempts in the present hour.
  enum Count: Hashable {
    case address(Int)
    case codesSent(phone: String)
    /// With the phone, so that a stranger who knows only the number locks nobody out. The provider
    /// accepts a code from the person's own phones only.
    case wrongCodes(number: String, phone: String)
  }

  static let idleMs: UInt64 = 10 * 60_000
  private static let hourMs: UInt64 = 3_600_000
  private static let loginsMax = (all: 10_000, person: 4)
  /// Requests of one login, which lasts an hour at most.
  private static let requestsMax = 1_000
  private static let countsMax = 200_000

  private struct Login {
    let patient: Patient
    let beganMs: UInt64
    var usedMs: UInt64
    var requests = 0

    func isLive(atMs now: UInt64) -> Bool {
      now < usedMs + idleMs && now < beganMs + hourMs && requests < requestsMax
    }
  }

  private let attemptsPerAddress: Int
  /// By the digests of their confirmation tokens.
  private var logins: [String: Login] = [:]
  private var hour: UInt64 = 0
  private var counts: [Count: Int] = [:]

  init(attemptsPerAddress: Int) { self.attemptsPerAddress = attemptsPerAddress }

  /// The page's token gives that of the confirmation, and not the other way round.
  static func confirmationToken(of token: String) -> String { DeskOperator.digest(of: token) }

  /// Counts an attempt before it is made, so that attempts at the same time cannot pass the limit.
  mutating func attempt(_ wanted: [Count], atMs now: UInt64) throws(Problem) {
    if now / Self.hourMs > hour { (hour, counts) = (now / Self.hourMs, [:]) }
    let hasRoom = counts.count < Self.countsMax || wanted.allSatisfy { counts[$0] != nil }
    guard hasRoom, wanted.allSatisfy({ counts[$0, default: 0] < limit(of: $0) }) else {
      throw .patient("too_many_attempts", 429, wait: Int(Self.hourMs - now % Self.hourMs) / 1_000)
    }
    for count in wanted { counts[count, default: 0] += 1 }
  }

  /// Takes back an attempt that was no wrong guess.
  mutating func forgive(_ count: Count) { counts[count] = counts[count].map { max(0, $0 - 1) } }

  mutating func logIn(_ patient: Patient, token: String, atMs now: UInt64) throws(Problem) {
    let own = logins.filter { $0.value.patient.number == patient.number }
    if own.count >= Self.loginsMax.person,
      let oldest = own.min(by: { $0.value.usedMs < $1.value.usedMs })
    {
      logins[oldest.key] = nil
    }
    guard logins.count < Self.loginsMax.all else { throw .patientBusy }
    logins[Self.key(token, .page)] = Login(patient: patient, beganMs: now, usedMs: now)
  }

  mutating func logOut(_ token: String) { logins[Self.key(token, .page)] = nil }

  mutating func admit(_ token: String, to scope: Scope, atMs now: UInt64) throws(Problem) -> Patient
  {
    let key = Self.key(token, scope)
    guard var login = logins[key], login.isLive(atMs: now) else {
      throw .patient("not_logged_in", 401)
    }
    (login.usedMs, login.requests) = (now, login.requests + 1)
    logins[key] = login
    return login.patient
  }

  /// Forgets the names and numbers of ended logins.
  mutating func expire(atMs now: UInt64) { logins = logins.filter { $0.value.isLive(atMs: now) } }

  private static func key(_ token: String, _ scope: Scope) -> String {
    DeskOperator.digest(of: scope == .page ? confirmationToken(of: token) : token)
  }

  private func limit(of count: Count) -> Int {
    switch count {
    case .address: attemptsPerAddress
    case .codesSent: 10
    case .wrongCodes: 5
    }
  }
}
