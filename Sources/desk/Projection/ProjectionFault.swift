/// Why a projection cannot do what was asked. No case carries any part of a connection string.
public enum ProjectionFault: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file of SQLite cannot be created or opened.
  case cannotOpen(path: String)
  /// PostgreSQL does not answer, or refuses the login.
  case unreachable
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

  /// The fault in words for people.
  public var description: String {
    switch self {
    case .cannotOpen(let path): "the projection \(path) cannot be opened: check folder and rights"
    case .unreachable: "no connection to PostgreSQL: check server, database, user and password"
    case .otherSource: "the projection belongs to another chain or member: use another database"
    case .unfit(let name): "'\(name)' does not fit the tables of the projection"
    case .positionTooLarge: "the log position is too large for the projection"
    case .searchTooCostly: "the search takes too long: use a few precise conditions"
    case .failed(let message): "the database of the projection failed: \(message)"
    }
  }
}
