import Foundation
import Projection
import Testing

/// An empty database in a temporary folder, with its own server if it needs one.
struct TestDatabase {
  enum Engine: CaseIterable { case sqlite, postgreSQL }

  let engine: Engine
  // Short, since the path of a socket has at most 107 bytes.
  let folder = "/tmp/yilian-projection-\(UUID())"

  var location: Projection.Database {
    engine == .sqlite
      ? .sqlite(path: "\(folder)/rows")
      : .postgreSQL(connection: "host=\(folder) port=5432 user=test dbname=postgres")
  }

  static func with(_ engine: Engine, _ body: (Self) throws -> Void) throws {
    let database = Self(engine: engine)
    defer { try? database.delete() }
    try database.create()
    try body(database)
  }

  func create() throws {
    if engine == .sqlite {
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    } else {
      try run("initdb", "--no-sync", "--no-locale", "-E", "UTF8", "-A", "trust", "-U", "test")
      try startServer()
    }
  }

  func delete() throws {
    if engine == .postgreSQL { try? stopServer() }
    try FileManager.default.removeItem(atPath: folder)
  }

  func startServer() throws {
    try run("pg_ctl", "start", "-l", "\(folder)/log", "-o", "-F -h '' -k \(folder)")
  }

  func stopServer() throws { try run("pg_ctl", "stop", "-m", "fast") }

  /// Runs a program of PostgreSQL. `Process` would wait for the server that `pg_ctl` leaves behind.
  private func run(_ program: String, _ arguments: String...) throws {
    let installed = "/usr/lib/postgresql"
    let version = try #require(FileManager.default.contentsOfDirectory(atPath: installed).max())
    // PostgreSQL refuses to run as root.
    let user = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"]
    let command =
      ["env", "-C", "/"] + (geteuid() == 0 ? user : [])
      + ["\(installed)/\(version)/bin/\(program)", "-D", folder] + arguments
    let copies = command.map { strdup($0) }
    defer { for copy in copies { free(copy) } }
    var actions = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0)
    // The server must not keep the sockets and locks of other tests.
    let files = try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")
    for file in files.compactMap({ Int32($0) }) where file > STDERR_FILENO {
      posix_spawn_file_actions_addclose(&actions, file)
    }
    var child: pid_t = 0
    try #require(posix_spawnp(&child, "env", &actions, nil, copies + [nil], [nil]) == 0)
    var status: Int32 = -1
    while waitpid(child, &status, 0) < 0, errno == EINTR { continue }
    try #require(status == 0, "\(command)")
  }
}
