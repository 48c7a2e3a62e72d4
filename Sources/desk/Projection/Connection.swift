/// A connection to a database, used by one thread at a time.
protocol Connection: AnyObject {
  var dialect: Dialect { get }

  /// Starts a transaction; one that only reads sees a single state throughout.
  /// - Parameters:
  ///   - pause: How long a server waits for this client before it ends the session.
  ///   - schema: The quoted schema of PostgreSQL, if it is not the connection's own.
  func begin(_ access: Access, pause: Duration, schema: String?) throws(ProjectionFault)

  /// Runs one statement and returns its rows.
  /// - Throws: `searchTooCostly` if it still runs at the deadline.
  func run(_ statement: String, until deadline: ContinuousClock.Instant?)
    throws(ProjectionFault) -> [[Projection.Value]]
}

extension Connection {
  @discardableResult
  func run(_ statement: String) throws(ProjectionFault) -> [[Projection.Value]] {
    try run(statement, until: nil)
  }

  /// Keeps other writers that ask for the same number out, until the transaction ends. SQLite has
  /// only one writer.
  func lock(_ number: Int64) throws(ProjectionFault) {
    if dialect == .postgreSQL { try run("SELECT pg_advisory_xact_lock(\(number))") }
  }
}

extension [Projection.Value] {
  /// Reads a selected column that the schema declares as an integer.
  func integer(_ column: Int) throws(ProjectionFault) -> Int64 {
    guard case .integer(let integer) = self[column] else { throw .unfit(name: "\(column)") }
    return integer
  }

  /// Reads a selected column that the schema declares as bytes.
  func text(_ column: Int) throws(ProjectionFault) -> String {
    guard case .text(let text) = self[column] else { throw .unfit(name: "\(column)") }
    return text
  }
}
