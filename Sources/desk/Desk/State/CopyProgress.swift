internal import Foundation
internal import Projection

/// The role of a `desk.db` that is not the state itself.
enum CopyRole: String {
  /// It has every change, because no other home uses the database.
  case exact
  /// It may lack the newest changes of another home.
  case stale
  /// It comes from a backup or another folder, and has not met the database since.
  case restored
}

/// How far `desk.db` has followed the database.
struct CopyProgress: Codable, Sendable {
  /// The name of this home's mark.
  var name: String = UUID().uuidString
  /// The number of that mark; absent until the home has joined the database.
  var mark: Int64?
  /// The file has all rows before it.
  var cursor: StateCursor = StateCursor(before: 0)
}

// In the file.
extension StateRows {
  func copyRole() throws -> CopyRole? {
    try row(.own, "copy").flatMap { CopyRole(rawValue: $0.value) }
  }

  func store(_ role: CopyRole) throws { try set(.own, "copy", to: role.rawValue) }

  /// Forgets the database that the file has followed.
  /// - Parameter role: `nil` makes the file the state itself.
  func beginCopy(as role: CopyRole?) throws {
    try remove(.own, "progress")
    if let role { try store(role) } else { try remove(.own, "copy") }
  }

  func progress() throws -> CopyProgress { try value(.own, "progress") ?? CopyProgress() }

  func changeProgress(_ change: (inout CopyProgress) -> Void) throws {
    var progress = try progress()
    change(&progress)
    try store(progress, .own, "progress")
  }
}
