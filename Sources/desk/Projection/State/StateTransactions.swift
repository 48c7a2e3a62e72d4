import Glibc

/// The transactions of one owner's state. Each write is committed at most once.
///
/// On PostgreSQL a write stores a receipt beside its changes. If the answer to its commit is lost,
/// the next run looks for that receipt. It does so under the owner's lock, so the earlier run has
/// ended by then. `pg_xact_status` would not do: after a failover or a crash, the id of a lost
/// transaction is given to another one.
/// - Source: docs/spec/32-projections.md, rule PR13.
struct StateTransactions: Sendable {
  private static let retryMicroseconds: UInt32 = 250_000

  private let readers: Transactions
  private let writers: Transactions
  private let lock: Int64
  /// Names this writer's one row of receipts.
  private let writer: Int64 = .random(in: 0 ... .max)
  /// Writers queue here, where they hold no connection and overwrite no receipt that is in doubt.
  private let turns: Turns = Turns(1)

  /// - Parameter install: Creates the tables, while no other process does. It may run twice.
  init(
    _ database: Projection.Database, owner: String,
    install: (any Connection) throws(ProjectionFault) -> Void
  ) throws(ProjectionFault) {
    let pool = ConnectionPool.of(database)
    readers = Transactions(pool: pool, access: .readingState)
    writers = Transactions(pool: pool, access: .writingState)
    lock = owner.utf8.reduce(0) { $0 &* 31 &+ Int64($1) } & .max
    // With the longer bounds of a projection's writer: an upgrade may index all rows.
    let installer = isFile ? writers : Transactions(pool: pool, access: .projecting)
    try installer.transaction { connection throws(ProjectionFault) in
      try connection.lock(StateStore.installLock)
      try install(connection)
      guard connection.dialect == .postgreSQL else { return }
      try connection.run(
        """
        CREATE TABLE IF NOT EXISTS desk_receipts
          (writer BIGINT PRIMARY KEY, receipt BIGINT, time TIMESTAMPTZ);
        DELETE FROM desk_receipts WHERE time < now() - INTERVAL '7 days'
        """)
    }
  }

  /// Reads from one state of the database. On PostgreSQL it waits for no writer.
  func read<Answer>(_ body: (any Connection) throws(ProjectionFault) -> Answer)
    throws(ProjectionFault) -> Answer
  {
    guard isFile else { return try readers.transaction(body) }
    // A file keeps its one connection: opening another would create a file that has gone.
    try turns.begin(until: .now + Access.readingState.waitingTime)
    defer { turns.end() }
    return try writers.transaction(onlyReads: true, body)
  }

  /// Changes all or nothing, while no other process writes for this owner. `body` runs again only
  /// if its earlier run was not committed.
  /// - Returns: The answer of the run that was committed.
  /// - Throws: `outcomeUnknown` if a run may have been committed. After any other fault none was.
  func write<Answer>(_ body: (any Connection) throws(ProjectionFault) -> Answer)
    throws(ProjectionFault) -> Answer
  {
    var deadline = ContinuousClock.now + Access.writingState.waitingTime
    try turns.begin(until: deadline)
    defer { turns.end() }
    if isFile { return try writers.transaction(body) }
    let receipt = Int64.random(in: 0 ... .max)
    var (inDoubt, hasTriedCommit): (Answer?, Bool) = (nil, false)
    while true {
      do throws(ProjectionFault) {
        return try writers.transaction(until: deadline) { connection throws(ProjectionFault) in
          try connection.lock(lock)
          if let inDoubt, try finds(receipt, in: connection) { return inDoubt }
          inDoubt = nil
          let answer = try body(connection)
          guard try stores(receipt, in: connection) else { return answer }
          if !hasTriedCommit { deadline = .now + Limits.inquiryTime }
          (inDoubt, hasTriedCommit) = (.some(answer), true)
          return answer
        }
      } catch {
        guard inDoubt != nil else { throw error }
        guard .now < deadline else { throw .outcomeUnknown }
        usleep(Self.retryMicroseconds)
      }
    }
  }

  private var isFile: Bool { writers.pool.database.dialect == .sqlite }

  /// - Returns: `false` if the transaction has changed nothing, and so needs no receipt.
  private func stores(_ receipt: Int64, in connection: any Connection) throws(ProjectionFault)
    -> Bool
  {
    try !connection.run(
      """
      INSERT INTO desk_receipts
      SELECT \(writer), \(receipt), now() WHERE txid_current_if_assigned() IS NOT NULL
      ON CONFLICT (writer) DO UPDATE SET receipt = excluded.receipt, time = excluded.time
      RETURNING writer
      """
    ).isEmpty
  }

  /// An update, so that a lagging replica cannot answer, and the commit waits for synchronous ones.
  private func finds(_ receipt: Int64, in connection: any Connection) throws(ProjectionFault)
    -> Bool
  {
    try !connection.run(
      """
      UPDATE desk_receipts SET time = now() WHERE writer = \(writer) AND receipt = \(receipt)
      RETURNING writer
      """
    ).isEmpty
  }
}
