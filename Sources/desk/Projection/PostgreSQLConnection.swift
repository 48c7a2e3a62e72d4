import CPostgreSQL
import Glibc

/// The one owner of a connection of libpq.
final class PostgreSQLConnection: Connection {
  /// Ends the sessions of desks that have stopped taking an answer. No timeout of the server does
  /// that on a Unix socket, as behind a pooler.
  static let endingStalledSessions: String = """
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE usename = current_user AND datname = current_database() AND wait_event = 'ClientWrite'
      AND query LIKE '\(mark)%' AND query_start < now() - INTERVAL '\(Limits.pause.milliseconds) ms'
    """

  /// Begins each statement, and tells it from those of other programs, such as `pg_dump`.
  private static let mark: String = "/* yilian */ "
  private static let bigintType: Oid = 20
  private static let bytesType: Oid = 17
  private static let cancelledState = "57014"
  private static let readOnlyState: String = "25006"
  private static let lockedState: String = "55P03"
  /// Searches are short and have an index, whatever the statistics of a growing table say.
  private static let planning: [String] = [
    "enable_seqscan=off", "jit=off", "max_parallel_workers_per_gather=0",
  ]
  /// These end the wait for a host that has vanished. The connection string can override them.
  private static let defaults = [
    ("connect_timeout", "5"), ("tcp_user_timeout", "10000"), ("keepalives_idle", "5"),
    ("keepalives_interval", "1"), ("application_name", "yilian"),
  ]

  let dialect = Dialect.postgreSQL
  private let handle: OpaquePointer?
  /// How long a statement without a deadline may take in this transaction.
  private var patience: Duration = Access.searching.statementTime

  init(_ connection: String) throws(ProjectionFault) {
    let parsed = ConnectionString(connection)
    var parameters = Self.defaults + [("dbname", connection)]
    if let mode = parsed?.impliedMode { parameters.append(("sslmode", mode)) }
    handle = ConnectionString.withParameters(parameters) { PQconnectdbParams($0, $1, 1) }
    guard PQstatus(handle) == CONNECTION_OK, PQsetnonblocking(handle, 1) == 0 else {
      let message = String(cString: PQerrorMessage(handle))
      throw parsed?.fault(ofLogin: message) ?? .malformed
    }
    PQsetNoticeProcessor(handle, { _, _ in }, nil)
  }

  deinit { PQfinish(handle) }

  func begin(_ access: Access, pause: Duration, schema: String?) throws(ProjectionFault) {
    patience = access.statementTime
    var settings = Self.planning + [Self.timeout(patience)]
    // For a client that stops sending, and for one that stops receiving.
    for name in ["idle_in_transaction_session_timeout", "tcp_user_timeout"] {
      settings.append("\(name)=\(pause.milliseconds)")
    }
    if access.writes { settings.append("lock_timeout=\(Limits.lockTime.milliseconds)") }
    if access == .writingState { settings.append("synchronous_commit=on") }
    if let schema { settings.append("search_path=\(schema)") }
    // Whatever the server's default, a writer must see what was committed while it waited.
    let level = access.writes ? "READ COMMITTED" : "REPEATABLE READ READ ONLY"
    // Local to the transaction: a pooler lends the server's connection to others afterwards.
    try send("BEGIN ISOLATION LEVEL \(level)" + settings.map { "; SET LOCAL \($0)" }.joined())
    _ = try answer(until: nil)
  }

  func run(_ statement: String, until deadline: ContinuousClock.Instant?)
    throws(ProjectionFault) -> [[Projection.Value]]
  {
    if let deadline {
      try send("SET LOCAL \(Self.timeout(deadline - .now))")
      _ = try answer(until: deadline)
    }
    try send(statement)
    return try answer(until: deadline)
  }

  private static func timeout(_ time: Duration) -> String {
    "statement_timeout=\(time.milliseconds)"
  }

  /// Sends one message. Between the several messages of the extended protocol, the server would
  /// wait for a lost client without any timeout.
  private func send(_ statement: String) throws(ProjectionFault) {
    guard PQsendQuery(handle, Self.mark + statement) == 1 else { throw .unreachable }
  }

  /// The rows of what was sent. A stuck server does not keep its `statement_timeout`, so the wait
  /// has its own end.
  private func answer(until deadline: ContinuousClock.Instant?)
    throws(ProjectionFault) -> [[Projection.Value]]
  {
    let end = (deadline ?? .now + patience) + Limits.grace
    while PQflush(handle) == 1 { try wait(for: POLLIN | POLLOUT, until: end) }
    var rows: [[Projection.Value]] = []
    var failure: ProjectionFault?
    while true {
      while PQisBusy(handle) == 1 { try wait(for: POLLIN, until: end) }
      guard let result = PQgetResult(handle) else { break }
      defer { PQclear(result) }
      if [PGRES_COMMAND_OK, PGRES_TUPLES_OK].contains(PQresultStatus(result)) {
        rows = try Self.rows(of: result)
      } else {
        failure = failure ?? fault(of: result, isSearch: deadline != nil)
      }
    }
    guard PQstatus(handle) == CONNECTION_OK else { throw .unreachable }
    if let failure { throw failure }
    return rows
  }

  /// Waits for the socket, and reads what has arrived.
  private func wait(for events: Int32, until end: ContinuousClock.Instant) throws(ProjectionFault) {
    let milliseconds = Int32(clamping: Int((end - .now) / .milliseconds(1)))
    var socket = pollfd(fd: PQsocket(handle), events: Int16(events), revents: 0)
    guard socket.fd >= 0 else { throw .unreachable }
    guard poll(&socket, 1, max(0, milliseconds)) != 0 else { throw .silent }
    guard PQconsumeInput(handle) == 1 else { throw .unreachable }
  }

  private static func rows(of result: OpaquePointer) throws(ProjectionFault) -> [[Projection.Value]]
  {
    try (0..<PQntuples(result)).map { row throws(ProjectionFault) in
      try (0..<PQnfields(result)).map { column throws(ProjectionFault) in
        try value(PQgetvalue(result, row, column), of: PQftype(result, column))
      }
    }
  }

  /// `NULL` is read as an empty text.
  private static func value(_ text: UnsafePointer<CChar>, of type: Oid) throws(ProjectionFault)
    -> Projection.Value
  {
    if type == bigintType, text.pointee != 0 { return .integer(Int64(strtoll(text, nil, 10))) }
    guard type == bytesType else { return .text(String(cString: text)) }
    var count = 0
    guard let bytes = PQunescapeBytea(text, &count) else { throw .failed("out of memory") }
    defer { PQfreemem(bytes) }
    return .text(String(decoding: UnsafeBufferPointer(start: bytes, count: count), as: UTF8.self))
  }

  private func fault(of result: OpaquePointer?, isSearch: Bool) -> ProjectionFault {
    func field(_ code: Unicode.Scalar) -> String? {
      PQresultErrorField(result, Int32(code.value)).map { String(cString: $0) }
    }
    guard let state = field("C"), let message = field("M") else { return .unreachable }
    return switch state {
    case Self.cancelledState: isSearch ? .searchTooCostly : .silent
    case Self.readOnlyState: .readOnly
    case Self.lockedState: .locked
    default: .failed(message)
    }
  }
}
