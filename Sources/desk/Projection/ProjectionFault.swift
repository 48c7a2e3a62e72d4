/// Why a projection cannot do what was asked. No case carries a password.
public enum ProjectionFault: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file of SQLite cannot be created or opened.
  case cannotOpen(path: String)
  /// The file of SQLite is not a sound database.
  case damaged(path: String)
  /// There is no connection to PostgreSQL, or the connection string is malformed.
  case unreachable
  /// PostgreSQL was reached, but the login failed for this reason.
  case refused(String)
  /// libpq cannot read the connection string.
  case malformed
  /// The database has not answered in time.
  case silent
  /// Another session of PostgreSQL has held a lock for too long.
  case locked
  /// A change may or may not have been committed.
  case outcomeUnknown
  /// PostgreSQL takes no writes, as a standby does.
  case readOnly
  /// The database lacks what was written to it, as after a failover.
  case wentBack
  /// The database holds the projection of another chain or member.
  case otherSource
  /// A table or column is undeclared or badly named, or a filter has the wrong type for it.
  case unfit(name: String)
  /// A position is too large for the databases.
  case positionTooLarge
  /// A search has too many conditions, or ran out of time.
  case searchTooCostly
  /// The database refused a statement, with this message.
  case failed(String)

  /// Whether another connection may succeed, which may lead to another server.
  var needsNewConnection: Bool { self == .unreachable || self == .readOnly }

  /// The fault in words for people.
  public var description: String {
    switch self {
    case .cannotOpen(let path): "the projection \(path) cannot be opened: check folder and rights"
    case .unreachable: "no connection to PostgreSQL: check server, database, user and password"
    case .damaged(let path) where path.hasSuffix("desk.db"):
      "\(path) is damaged, and the ledger cannot rebuild it: keep the file, and restart the desk, "
        + "which names the remedy"
    case .damaged(let path):
      "the projection \(path) is damaged: stop the desk, delete this file and its -wal and -shm "
        + "files, and start the desk, which rebuilds it from the ledger"
    case .refused(let reason):
      "the login at PostgreSQL failed: \(reason): check postgresql in desk.json"
    case .malformed:
      "postgresql in desk.json is malformed: write pairs such as host=db password='a b'"
    case .silent: "the database of the projection does not answer in time: check its server"
    case .locked:
      "another session holds a lock in PostgreSQL: see pg_stat_activity, and check the replicas"
    case .outcomeUnknown:
      "the database has not confirmed the change, and may have stored it: check the result when "
        + "the database answers again"
    case .readOnly:
      "PostgreSQL is read-only: promote a replica, or name the primary with "
        + "target_session_attrs=read-write"
    case .wentBack: "the database has lost its newest rows: wait until the desk has written them"
    case .otherSource:
      "the database has the projection of another chain or member: check key, genesis and "
        + "postgresql in desk.json. Keep the database, which may hold the state of a desk"
    case .unfit(let name): "'\(name)' does not fit the tables of the projection"
    case .positionTooLarge: "the log position is too large for the projection"
    case .searchTooCostly: "the search takes too long: use a few precise conditions"
    case .failed(let message): "the database of the projection failed: \(message)"
    }
  }
}
