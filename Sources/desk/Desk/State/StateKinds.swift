internal import Foundation
internal import Projection

extension StateKind {
  static let operators: StateKind = StateKind("operators")
  static let staffChanges: StateKind = StateKind("staff-changes")
  static let logins: StateKind = StateKind("logins")
  static let attempts: StateKind = StateKind("attempts")
  static let todos: StateKind = StateKind("todos")
  static let positions: StateKind = StateKind("positions")
  static let rules: StateKind = StateKind("rules")
  static let bankProfiles: StateKind = StateKind("bank-profiles")
  static let imports: StateKind = StateKind("imports")
  static let importRows: StateKind = StateKind("import-rows")
  static let stopMarks: StateKind = StateKind("stop-marks")
  /// The work that a restore has left to be done.
  static let restored: StateKind = StateKind("restored")

  // No backup has the following kinds.
  static let sessions: StateKind = StateKind("sessions")
  /// Rows that are written only so that a standby confirms them.
  static let signals: StateKind = StateKind("signals")
  static let own: StateKind = StateKind("own")
  static let desks: StateKind = StateKind("desks")
  /// One row for each home, as `StateCopy` explains.
  static let marks: StateKind = StateKind("marks")

  /// These describe one database and the desks that use it. No copy has them.
  static let ofDatabase: [StateKind] = [.own, .desks, .marks]
  static let ofRights: [StateKind] = [.operators, .bankProfiles, .rules]

  static func stops(in month: Int64) -> StateKind { StateKind("stops-\(month)") }
}

extension StateRow {
  /// Whether a backup has it.
  var isCopied: Bool { !isAmong(StateKind.ofDatabase + [.sessions, .signals]) }

  func isAmong(_ kinds: [StateKind]) -> Bool { kinds.contains { $0.name == kind } }

  func decoded<Value: Decodable>() throws -> Value {
    try JSONDecoder().decode(Value.self, from: Data(value.utf8))
  }
}

extension StateRows {
  func value<Value: Decodable>(_ kind: StateKind, _ name: String) throws -> Value? {
    try row(kind, name)?.decoded()
  }

  func values<Value: Decodable>(_ kind: StateKind) throws -> [Value] {
    try all(kind).map { try $0.decoded() }
  }

  func store(_ value: some Encodable, _ kind: StateKind, _ name: String) throws {
    try set(kind, name, to: String(decoding: try JSONEncoder().encode(value), as: UTF8.self))
  }
}
