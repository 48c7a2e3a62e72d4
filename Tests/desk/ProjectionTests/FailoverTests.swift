import Foundation
import Testing

@testable import Projection

private let engines = TestDatabase.Engine.allCases

private func open(_ location: Projection.Database) throws -> Projection {
  try Projection(location, source: "hospital", tables: [.init(name: "invoice", columns: [])])
}

private func row(_ key: String, at position: UInt64) -> Projection.Row {
  .init(table: "invoice", key: key, position: position, values: [:])
}

private func keys(_ projection: Projection) throws -> [String] {
  try projection.search("invoice", filters: [], text: nil, before: nil, limit: 9).map(\.key)
}

/// Runs statements on a connection of their own.
@discardableResult
private func run(_ database: TestDatabase, _ statement: String) throws -> [[Projection.Value]] {
  try database.transactions(.projecting).transaction {
    connection throws(ProjectionFault) in try connection.run(statement)
  }
}

@Suite(.serialized) struct FailoverTests {
  @Test("A batch that would leave a gap changes nothing", arguments: engines)
  func gap(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try open(database.location)
      try projection.apply([row("a", at: 1)], from: 0, next: 4, history: "first")
      #expect(throws: ProjectionFault.wentBack) {
        try projection.apply([row("c", at: 8)], from: 7, next: 9, history: "gap")
      }
      try projection.apply([row("a", at: 1)], from: 0, next: 2, history: "a slower desk")
      #expect(try projection.progress() == (4, "first") && keys(projection) == ["a"])

      try projection.deleteRows()
      #expect(try projection.progress() == (0, "") && keys(projection).isEmpty)
      try projection.apply([row("b", at: 1)], from: 0, next: 2)
      #expect(try keys(projection) == ["b"])
    }
  }

  @Test("The position of texts passes neither a gap nor a lost text", arguments: engines)
  func texts(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try open(database.location)
      try projection.index(text: "门诊", table: "invoice", key: "a", version: "1")
      #expect(throws: ProjectionFault.wentBack) {
        try projection.setTextPosition("invoice", from: 3, to: 5)
      }
      #expect(throws: ProjectionFault.wentBack) {
        try projection.setTextPosition("invoice", to: 5, after: ["a": "1", "b": "1"])
      }
      #expect(try projection.progress(ofTexts: "invoice") == (0, ""))
      try projection.setTextPosition("invoice", to: 5, history: "h", after: ["a": "1"])
      #expect(try projection.progress(ofTexts: "invoice") == (5, "h"))
    }
  }

  @Test("A database without histories keeps its rows and position", arguments: engines)
  func older(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      try open(database.location).apply([row("a", at: 1)], next: 2)
      try run(database, "DROP TABLE histories")
      let projection = try open(database.location)
      #expect(try projection.progress() == (2, "") && keys(projection) == ["a"])
    }
  }

  @Test("A damaged file is named")
  func damaged() throws {
    try TestDatabase.with(.sqlite) { database in
      let path = "\(database.folder)/rows"
      try Data(repeating: 7, count: 5_000).write(to: URL(filePath: path))
      #expect(throws: ProjectionFault.damaged(path: path)) { try open(database.location) }
    }
  }

  @Test("Settings end with their transaction")
  func settings() throws {
    try TestDatabase.with(.postgreSQL) { database in
      guard case .postgreSQL(let text) = database.location else { return }
      let connection = try PostgreSQLConnection(text)
      try connection.begin(.searching, pause: Limits.pause, schema: nil)
      #expect(try connection.run("SHOW enable_seqscan") == [[.text("off")]])
      try connection.run("COMMIT")
      #expect(try connection.run("SHOW enable_seqscan") == [[.text("on")]])
      #expect(try connection.run("SHOW statement_timeout") == [[.text("0")]])
    }
  }

  @Test("A connection that has turned read-only is replaced")
  func demoted() throws {
    try TestDatabase.with(.postgreSQL) { database in
      let projection = try open(database.location)
      try projection.writer.transaction { connection throws(ProjectionFault) in
        _ = try connection.run("SET default_transaction_read_only = on")
      }
      try projection.apply([row("a", at: 1)], next: 2)
      #expect(try keys(projection) == ["a"])
    }
  }

  @Test("A suspended server is given up after the deadline")
  func suspended() throws {
    try TestDatabase.with(.postgreSQL) { database in
      guard case .postgreSQL(let text) = database.location else { return }
      let connection = try PostgreSQLConnection(text)
      let rows = try connection.run("SELECT pg_backend_pid()::BIGINT")
      let process = pid_t(try #require(rows.first).integer(0))
      kill(process, SIGSTOP)
      defer { kill(process, SIGCONT) }
      #expect(throws: ProjectionFault.silent) {
        try connection.run("SELECT 1", until: .now + .milliseconds(20))
      }
    }
  }

  @Test("A refused login has the server's reason")
  func reasons() throws {
    try TestDatabase.with(.postgreSQL) { database in
      guard case .postgreSQL(let text) = database.location else { return }
      for (mistake, reason) in [
        ("user=nobody", #"role "nobody""#), ("dbname=nothing", #"database "nothing""#),
      ] {
        #expect(throws: ProjectionFault.refused("FATAL:  \(reason) does not exist")) {
          try open(.postgreSQL(connection: "\(text) password=secret \(mistake)"))
        }
      }
    }
  }

  @Test("Replicas without their primary refuse no login")
  func onlyReplicas() throws {
    let parsed = try #require(ConnectionString("host=db1,db2 target_session_attrs=read-write"))
    let message = """
      connection to server at "db1", port 5432 failed: Connection refused
      \tIs the server running on that host and accepting TCP/IP connections?
      connection to server at "db2", port 5432 failed: session is read-only
      """
    #expect(parsed.fault(ofLogin: message) == .readOnly)
  }

  @Test("A message that may quote a part of the password is dropped")
  func strayCharacter() throws {
    let parsed = try #require(ConnectionString("postgres://a:se@cret@db/b"))
    let message = #"could not translate host name "cret@db" to address: Name or service not known"#
    #expect(parsed.fault(ofLogin: message) == .unreachable)
  }

  @Test("Only a remote server whose sslmode is not verify-full counts as unverified")
  func verification() {
    let texts = [
      "host=db.example sslmode=prefer", "host=localhost,db.example sslmode=require",
      "host=localhost hostaddr=192.0.2.1 sslmode=disable",
      "host=db.example,localhost hostaddr=,127.0.0.1 sslmode=verify-ca",
      "postgres://db.example/a?sslmode=verify-full", "host=127.0.0.1 sslmode=disable",
      "host=/run/postgresql sslmode=disable", "host=db.example",
    ]
    let found = texts.map { ConnectionString($0)?.unverifiedHosts }
    let remote = ["db.example"]
    #expect(found == [remote, remote, ["192.0.2.1"], remote, [], [], [], []])
  }

  @Test("A remote server without an sslmode gets verify-full")
  func impliedMode() {
    let remote = ["host=db.example", "postgres://db.example/a", "host=localhost,db.example"]
    let others = ["", "host=127.0.0.1", "host=/run/postgresql", "host=db.example sslmode=disable"]
    #expect(remote.allSatisfy { ConnectionString($0)?.impliedMode == "verify-full" })
    #expect(others.allSatisfy { ConnectionString($0)?.impliedMode == nil })
  }
}
