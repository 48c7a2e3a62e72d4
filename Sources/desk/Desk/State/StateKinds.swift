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

  // These describe one database and the desks that use it. No copy has them.
  static let own: StateKind = StateKind("own")
  static let sessions: StateKind = StateKind("sessions")
  static let desks: StateKind = StateKind("desks")

  static func stops(in month: Int64) -> StateKind { StateKind("stops-\(month)") }
}

extension StateRow {
  var isCopied: Bool { ![StateKind.own, .sessions, .desks].contains(StateKind(kind)) }

  var isOfRights: Bool { [StateKind.operators, .bankProfiles].contains(StateKind(kind)) }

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
