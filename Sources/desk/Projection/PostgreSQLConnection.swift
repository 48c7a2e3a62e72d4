import CPostgreSQL
import Glibc

/// The one owner of a connection of libpq.
final class PostgreSQLConnection: Connection {
  private static let bigintType: Oid = 20
  private static let binaryFormat: Int32 = 1
  private static let cancelledState = "57014"
  private static let readOnlyState: String = "25006"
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
  private var patience: Duration = Limits.statementTime.reading

  init(_ connection: String) throws(ProjectionFault) {
    let options = Self.defaults + [("dbname", connection)]
    let keys = options.map { UnsafePointer<CChar>(strdup($0.0)) }
    let values = options.map { UnsafePointer<CChar>(strdup($0.1)) }
    defer { for copy in keys + values { free(UnsafeMutablePointer(mutating: copy)) } }
    handle = PQconnectdbParams(keys + [nil], values + [nil], 1)
    guard PQstatus(handle) == CONNECTION_OK, PQsetnonblocking(handle, 1) == 0 else {
      let message = String(cString: PQerrorMessage(handle))
      throw ConnectionString(connection)?.fault(ofLogin: message) ?? .unreachable
    }
    PQsetNoticeProcessor(handle, { _, _ in }, nil)
  }

  deinit { PQfinish(handle) }

  func begin(writes: Bool) throws(ProjectionFault) {
    patience = writes ? Limits.statementTime.writing : Limits.statementTime.reading
    // Local to the transaction: a pooler lends the server's connection to others afterwards.
    let settings = (Self.planning + [Self.timeout(patience)]).map { "; SET LOCAL \($0)" }
    let begin = writes ? "BEGIN" : "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"
    guard PQsendQuery(handle, begin + settings.joined()) == 1 else { throw .unreachable }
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
    "statement_timeout=\(max(1, Int(time / .milliseconds(1))))"
  }

  private func send(_ statement: String) throws(ProjectionFault) {
    guard PQsendQueryParams(handle, statement, 0, nil, nil, nil, nil, Self.binaryFormat) == 1
    else { throw .unreachable }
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
        rows = Self.rows(of: result)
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

  private static func rows(of result: OpaquePointer) -> [[Projection.Value]] {
    (0..<PQntuples(result)).map { row in
      (0..<PQnfields(result)).map { column in
        let bytes = UnsafeRawBufferPointer(
          start: PQgetvalue(result, row, column), count: Int(PQgetlength(result, row, column)))
        return PQftype(result, column) == Self.bigintType && bytes.count == 8
          ? .integer(Int64(bigEndian: bytes.loadUnaligned(as: Int64.self)))
          : .text(String(decoding: bytes, as: UTF8.self))
      }
    }
  }

  private func fault(of result: OpaquePointer?, isSearch: Bool) -> ProjectionFault {
    func field(_ code: Unicode.Scalar) -> String? {
      PQresultErrorField(result, Int32(code.value)).map { String(cString: $0) }
    }
    guard let state = field("C"), let message = field("M") else { return .unreachable }
    return switch state {
    case Self.cancelledState: isSearch ? .searchTooCostly : .silent
    case Self.readOnlyState: .readOnly
    default: .failed(message)
    }
  }
}
