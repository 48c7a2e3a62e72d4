import CPostgreSQL
import Glibc

/// The one owner of a connection of libpq.
final class PostgreSQLConnection: Connection {
  private static let bigintType: Oid = 20
  private static let binaryFormat: Int32 = 1
  private static let cancelledState = "57014"
  /// These end the wait for a host that has vanished. The connection string can override them.
  private static let defaults = [
    ("connect_timeout", "5"), ("tcp_user_timeout", "10000"), ("keepalives_idle", "5"),
    ("keepalives_interval", "1"), ("application_name", "yilian"),
  ]

  let dialect = Dialect.postgreSQL
  private let handle: OpaquePointer?

  init(_ connection: String) throws(ProjectionFault) {
    let options = Self.defaults + [("dbname", connection)]
    let keys = options.map { UnsafePointer<CChar>(strdup($0.0)) }
    let values = options.map { UnsafePointer<CChar>(strdup($0.1)) }
    defer { for copy in keys + values { free(UnsafeMutablePointer(mutating: copy)) } }
    handle = PQconnectdbParams(keys + [nil], values + [nil], 1)
    // The message of libpq is dropped: it quotes a malformed string, password included.
    guard PQstatus(handle) == CONNECTION_OK else { throw .unreachable }
    PQsetNoticeProcessor(handle, { _, _ in }, nil)
    // Searches are short and have an index, whatever the statistics of a growing table say.
    for setting in ["enable_seqscan=off", "jit=off", "max_parallel_workers_per_gather=0"] {
      try run("SET \(setting)")
    }
  }

  deinit { PQfinish(handle) }

  func run(_ statement: String, until deadline: ContinuousClock.Instant?)
    throws(ProjectionFault) -> [[Projection.Value]]
  {
    if let deadline {
      let milliseconds = Int((deadline - .now) / .milliseconds(1))
      try run("SET LOCAL statement_timeout = \(max(1, milliseconds))")
    }
    let result = PQexecParams(handle, statement, 0, nil, nil, nil, nil, Self.binaryFormat)
    defer { PQclear(result) }
    guard [PGRES_COMMAND_OK, PGRES_TUPLES_OK].contains(PQresultStatus(result)) else {
      throw fault(of: result)
    }
    return (0..<PQntuples(result)).map { row in
      (0..<PQnfields(result)).map { column in
        let bytes = UnsafeRawBufferPointer(
          start: PQgetvalue(result, row, column), count: Int(PQgetlength(result, row, column)))
        return PQftype(result, column) == Self.bigintType && bytes.count == 8
          ? .integer(Int64(bigEndian: bytes.loadUnaligned(as: Int64.self)))
          : .text(String(decoding: bytes, as: UTF8.self))
      }
    }
  }

  private func fault(of result: OpaquePointer?) -> ProjectionFault {
    func field(_ code: Unicode.Scalar) -> String? {
      PQresultErrorField(result, Int32(code.value)).map { String(cString: $0) }
    }
    guard PQstatus(handle) == CONNECTION_OK, let state = field("C"), let message = field("M")
    else { return .unreachable }
    return state == Self.cancelledState ? .searchTooCostly : .failed(message)
  }
}
