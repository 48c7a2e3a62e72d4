import CSQLite
import Glibc

/// The one owner of a connection of SQLite.
final class SQLiteConnection: Connection {
  /// The length of the write-ahead log at which it is emptied: 128 MiB.
  private static let logPagesMax: Int32 = 32_768
  private static let stepsBetweenClockChecks: Int32 = 1_000
  /// Longer than a search may take, so that the writer outwaits it when emptying the log.
  private static let lockWaitMilliseconds: Int32 = 10_000

  let dialect = Dialect.sqlite
  private let path: String
  private let handle: OpaquePointer
  private var deadline: ContinuousClock.Instant?

  init(path: String, isDurable: Bool = false) throws(ProjectionFault) {
    self.path = path
    handle = try Self.openPrivately(path)
    sqlite3_busy_timeout(handle, Self.lockWaitMilliseconds)
    sqlite3_progress_handler(
      handle, Self.stepsBetweenClockChecks,
      { owner in
        guard let owner else { return 0 }
        let deadline = Unmanaged<SQLiteConnection>.fromOpaque(owner).takeUnretainedValue().deadline
        return deadline.map { $0 <= .now } == true ? 1 : 0
      }, Unmanaged.passUnretained(self).toOpaque())
    // The default checkpoint never waits, so overlapping searches would let the log grow for ever.
    sqlite3_wal_hook(
      handle,
      { _, handle, name, pages in
        if pages >= SQLiteConnection.logPagesMax {
          sqlite3_wal_checkpoint_v2(handle, name, SQLITE_CHECKPOINT_RESTART, nil, nil)
        }
        return SQLITE_OK
      }, nil)
    for setting in ["journal_mode=WAL", "synchronous=NORMAL", "cache_size=-32768", "temp_store=2"] {
      try run("PRAGMA \(setting)")
    }
    guard isDurable else { return }
    // The second setting replaces the hook above: no search holds such a log open.
    for setting in ["synchronous=FULL", "wal_autocheckpoint=1000", "secure_delete=ON"] {
      try run("PRAGMA \(setting)")
    }
  }

  deinit { sqlite3_close_v2(handle) }

  func begin(_ access: Access, pause: Duration, schema: String?) throws(ProjectionFault) {
    try run(access.writes ? "BEGIN IMMEDIATE" : "BEGIN")
  }

  func run(_ statement: String, until deadline: ContinuousClock.Instant?)
    throws(ProjectionFault) -> [[Projection.Value]]
  {
    self.deadline = deadline
    var prepared: OpaquePointer?
    defer { sqlite3_finalize(prepared) }
    guard sqlite3_prepare_v2(handle, statement, -1, &prepared, nil) == SQLITE_OK else {
      throw lastFault
    }
    var rows: [[Projection.Value]] = []
    while true {
      switch sqlite3_step(prepared) {
      case SQLITE_ROW: rows.append(Self.row(of: prepared))
      case SQLITE_DONE: return rows
      default: throw lastFault
      }
    }
  }

  private var lastFault: ProjectionFault {
    switch sqlite3_errcode(handle) {
    case SQLITE_INTERRUPT: .searchTooCostly
    case SQLITE_CORRUPT, SQLITE_NOTADB: .damaged(path: path)
    default: .failed(String(cString: sqlite3_errmsg(handle)))
    }
  }

  private static func row(of prepared: OpaquePointer?) -> [Projection.Value] {
    (0..<sqlite3_column_count(prepared)).map { column in
      if sqlite3_column_type(prepared, column) == SQLITE_INTEGER {
        return .integer(sqlite3_column_int64(prepared, column))
      }
      let bytes = UnsafeRawBufferPointer(
        start: sqlite3_column_blob(prepared, column),
        count: Int(sqlite3_column_bytes(prepared, column)))
      return .text(String(decoding: bytes, as: UTF8.self))
    }
  }

  /// Opens a file with mode 0600, which SQLite passes on to the files beside it.
  private static func openPrivately(_ path: String) throws(ProjectionFault) -> OpaquePointer {
    // Exclusive, because closing a file that is in use would drop the locks of other connections.
    let created = open(path, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0o600)
    if created >= 0 { close(created) }
    var handle: OpaquePointer?
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG, chmod(path, 0o600) == 0,
      sqlite3_open_v2(path, &handle, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nil) == SQLITE_OK,
      let opened = handle
    else {
      sqlite3_close_v2(handle)
      throw .cannotOpen(path: path)
    }
    return opened
  }
}
