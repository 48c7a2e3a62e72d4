/// A sort of transaction, with its bounds.
/// - Source: docs/spec/32-projections.md, rule PR9.
enum Access: Int, CaseIterable {
  case searching, projecting, readingState, writingState

  var writes: Bool { self == .projecting || self == .writingState }

  /// Its share of a process's connections. PostgreSQL allows 100 in all by default.
  var connections: Int {
    switch self {
    case .searching: 8
    case .projecting: 1
    case .readingState: 3
    case .writingState: 4
    }
  }

  /// How long a transaction may wait for a connection and for locks.
  var waitingTime: Duration { self == .projecting ? .seconds(30) : .seconds(15) }

  /// How long a statement may take on PostgreSQL.
  var statementTime: Duration {
    switch self {
    case .searching, .readingState: .seconds(5)
    case .projecting: .seconds(30)
    case .writingState: .seconds(10)
    }
  }

  /// How long PostgreSQL waits for the client within a transaction, before it ends the session.
  /// - Parameter wasSlow: The client has overrun that time, and is still alive.
  func pause(wasSlow: Bool) -> Duration {
    wasSlow ? max(statementTime, Limits.pause * 2) : Limits.pause
  }
}
