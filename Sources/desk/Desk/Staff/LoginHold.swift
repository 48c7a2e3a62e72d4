internal import NetworkLayout
internal import Projection

/// The lock on the logins of a restored desk. A copy cannot know which rights were withdrawn after
/// it, so its logins wait until two managers have confirmed the list.
struct LoginHold: Codable, Sendable {
  /// The rights of a locked manager: see the list, shorten it and confirm it.
  private static let reviewing: Set<String> = [
    "logIn", "logOut", "describe", "network", "staff", "dismiss", "confirmStaff",
  ]

  /// The digests of the copy's secrets. A secret that the administrator has drawn since is free.
  let locked: Set<String>
  /// The first manager's login, and the list that it has confirmed.
  var confirmedBy: String?
  var confirmedList: String?

  func admits(_ user: DeskOperator, to route: String) -> Bool {
    !locked.contains(user.digest) || user.isManager && Self.reviewing.contains(route)
  }

  /// Names a list, so that no confirmation counts for a list that was changed since.
  static func id(of all: [DeskOperator]) -> String {
    let lines = all.map { "\($0.name) \($0.roles) \($0.posts ?? []) \($0.digest)\($0.unit ?? "")" }
    return String(DeskOperator.digest(of: "\(lines)").prefix(16))
  }
}

extension DeskOperator {
  var isManager: Bool { !isProgram && roles.contains(Role.manager.rawValue) }
}

extension StateRows {
  func loginHold() throws -> LoginHold? { try value(.restored, "logins") }

  func store(_ hold: LoginHold) throws { try store(hold, .restored, "logins") }

  func releaseLogins() throws { try withdraw(.restored, "logins") }

  /// Whether the batches that were ordered at a restore are still to be made to-dos.
  func holdsOrders() throws -> Bool { try row(.restored, "orders") != nil }

  func releaseOrders() throws { try withdraw(.restored, "orders") }

  /// Locks the logins, and drops sessions and waiting changes of staff: they may have ended since.
  func holdAfterRestore() throws {
    try withdrawAll(.sessions)
    try set(.restored, "orders", to: "yes")
    for change in try staffChanges() { try withdraw(.staffChanges, change.login) }
    let locked = Set(try operators().map(\.digest))
    if !locked.isEmpty { try store(LoginHold(locked: locked)) }
  }
}
