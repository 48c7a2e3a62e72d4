package import Foundation
package import NetworkLayout
internal import Projection

/// Changes of operators by the administrator of a desk's machine, also while the desk runs.
/// A desk and its standby notice within a second. All calls block.
package struct DeskAdministration {
  private let state: DeskState

  package init(home: URL) throws {
    try StateFile(home: home).checkForCommand()
    state = try DeskState(home: home, DeskConfiguration(home: home), forCommand: true)
  }

  package func operators() throws -> [DeskOperator] { try state.store.read { try $0.operators() } }

  /// Whether the logins are locked since a restore.
  package func isLocked() throws -> Bool { try state.store.read { try $0.loginHold() != nil } }

  /// Adds an operator, or gives one new roles and a new secret.
  /// - Parameter unit: An empty code unbinds the operator, and `nil` keeps the unit.
  /// - Returns: The secret, which is kept nowhere.
  package func add(
    _ name: String, roles: [String], isProgram: Bool, staff: String?, posts: [String]?,
    unit: String?
  ) throws -> String {
    try change { rows in
      let (user, secret) = try DeskOperator.made(
        name, roles: roles, isProgram: isProgram, staff: staff, posts: posts,
        replacing: rows.value(.operators, name))
      try rows.store(user.bound(to: unit))
      return secret
    }
  }

  package func remove(_ name: String) throws {
    try change { rows in
      guard try rows.row(.operators, name) != nil else {
        throw LayoutFault.unwritable(
          path: "operator \(name)", reason: "there is none: see 'yilian-desk operator list'")
      }
      try rows.withdraw(.operators, name)
      try rows.withdraw(.staffChanges, name)
    }
  }

  /// Unlocks the logins in the place of two managers.
  package func confirm() throws { try change { try $0.releaseLogins() } }

  private func change<Value: Sendable>(_ work: @Sendable (StateRows) throws -> Value) throws
    -> Value
  {
    defer { state.noteChangeOfRights() }
    return try state.store.write(work)
  }
}
