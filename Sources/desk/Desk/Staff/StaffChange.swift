internal import HTTPServer
internal import NetworkLayout
internal import Projection

/// A manager's change of one person's login. One that gives power over money or over staff waits
/// for a second manager.
struct StaffChange: Codable, Hashable, Sendable {
  /// The roles of the chain and of the desk that one manager alone does not give or take over.
  private static let guarded: Set<String> = [
    "handler", "reviewer", "treasurer", "bank", "reimburser", "settler", "issuer", "registrar",
    "publisher", "governor", DeskOperator.Role.manager.rawValue,
  ]

  /// Each manager learns one half, so that neither can log in as the person.
  struct Password: Codable, Hashable, Sendable {
    let digest: String
    let secondHalf: String

    static func draw() -> (firstHalf: String, kept: Password) {
      var user = DeskOperator(staff: "")
      let whole = user.drawSecret()
      let first = whole.prefix(whole.count / 2 + 1)
      return (
        String(first),
        Password(digest: user.digest, secondHalf: String(whole.dropFirst(first.count)))
      )
    }
  }

  let login: String
  let fullName: String?
  let staff: String
  let posts: [String]?
  let roles: [String]
  /// A new password, unless the person keeps theirs.
  let password: Password?
  /// The manager who made it, as `DeskOperator.person` of a numbered operator.
  let by: String
  let timeMs: UInt64

  /// Names it in a confirmation, so that no manager confirms a change that replaced the one shown.
  var id: String {
    let parts = [login, fullName ?? "", staff, "\(posts ?? [])", "\(roles)", by, "\(timeMs)"]
    return String(DeskOperator.digest(of: "\(parts) \(password?.digest ?? "")").prefix(16))
  }

  static func isGuarded(_ roles: [String]) -> Bool { !guarded.isDisjoint(with: roles) }

  func needsSecondManager(replacing former: DeskOperator?) -> Bool {
    Self.isGuarded(roles + (former?.roles ?? []))
  }

  /// Whether a login is that of the person who made it. Logins that ever had the same staff number
  /// are one person's, so no new number makes a second manager.
  func isBy(_ login: String, among all: [DeskOperator]) -> Bool {
    let number = String(by.drop { $0 != ":" }.dropFirst()).lowercased()
    let own = all.map(\.allNumbers).filter { $0.contains(number) }.joined()
    return all.contains { $0.name == login && !$0.allNumbers.isDisjoint(with: own) }
  }

  func apply(in rows: StateRows) throws {
    let former: DeskOperator? = try rows.value(.operators, login)
    var user = (former ?? DeskOperator(staff: login)).with(roles: roles)
    user.fullName = fullName
    user.posts = posts
    // A number that was assigned while the change waited stays.
    let number = former?.staff ?? staff
    try rows.store(user.with(digest: password?.digest ?? user.digest).with(staff: number))
    try rows.withdraw(.staffChanges, login)
  }
}

extension StateRows {
  /// Also those who have left, by name.
  func operators() throws -> [DeskOperator] { try values(.operators) }

  func staffChanges() throws -> [StaffChange] { try values(.staffChanges) }

  func store(_ user: DeskOperator) throws { try store(user, .operators, user.name) }
}
