import Foundation
import Testing

@testable import Projection

extension TestDatabase {
  /// Transactions on connections of their own, as another process has them.
  func transactions(_ access: Access, idleTime: Duration? = nil) -> Transactions {
    Transactions(pool: ConnectionPool(location, idleTime: idleTime), access: access)
  }
}

extension Transactions {
  fileprivate func session() throws(ProjectionFault) -> Int64 {
    try transaction { connection throws(ProjectionFault) in
      try connection.run("SELECT pg_backend_pid()::BIGINT")[0].integer(0)
    }
  }

  /// Runs `body` while so many transactions are open.
  fileprivate func holding(_ count: Int, _ body: () throws -> Void) throws {
    guard count > 0 else { return try body() }
    try transaction { _ in Result { try holding(count - 1, body) } }.get()
  }
}

@Suite(.serialized) struct PoolTests {
  @Test("Posts share their connections, and a full share holds up no other")
  func shares() throws {
    try TestDatabase.with(.postgreSQL) { database in
      let posts = try ["a", "b"].map {
        try Projection(database.location, source: $0, tables: [], inSchema: $0)
      }
      let state = try StateTransactions(database.location, owner: "a") { _ in }
      #expect(try posts[0].readers.session() == posts[1].readers.session())
      try posts[0].readers.holding(Access.searching.connections) {
        #expect(throws: ProjectionFault.silent) {
          try posts[1].readers.transaction(until: .now) { _ in }
        }
        try posts[1].apply([], next: 7)
        let read = try state.write { _ throws(ProjectionFault) in try state.read { _ in "read" } }
        #expect(read == "read")
      }
      #expect(try posts.map { try $0.position() } == [0, 7])
      #expect(2 * Access.allCases.map(\.connections).reduce(0, +) <= 40)
    }
  }

  @Test("An idle connection is closed, and one in use stays")
  func idle() throws {
    try TestDatabase.with(.postgreSQL) { database in
      let readers = database.transactions(.searching, idleTime: .zero)
      let first = try readers.session()
      #expect(try readers.session() == first)
      _ = try Transactions(pool: readers.pool, access: .projecting).session()
      #expect(try readers.session() != first)
    }
  }

  @Test("A writer leaves the queue of a lock by itself, and gets the lock of a lost writer")
  func locks() throws {
    try TestDatabase.with(.postgreSQL) { database in
      guard case .postgreSQL(let text) = database.location else { return }
      let (lost, queued) = (try PostgreSQLConnection(text), try PostgreSQLConnection(text))
      for connection in [lost, queued] {
        try connection.begin(.projecting, pause: .seconds(60), schema: nil)
      }
      try lost.lock(1)
      #expect(throws: ProjectionFault.locked) { try queued.lock(1) }
      try lost.run("ROLLBACK")
      try lost.begin(.projecting, pause: .seconds(3), schema: nil)
      try lost.lock(1)
      try database.transactions(.projecting).transaction { connection throws(ProjectionFault) in
        try connection.lock(1)
      }
      #expect(throws: ProjectionFault.unreachable) { try lost.run("COMMIT") }
    }
  }

  @Test("A writer that was ended for its pause gets a longer one")
  func slow() throws {
    try TestDatabase.with(.postgreSQL) { database in
      var isFirst = true
      let pause = try database.transactions(.projecting).transaction {
        connection throws(ProjectionFault) in
        if isFirst { Thread.sleep(forTimeInterval: Limits.pause / .seconds(1) + 1) }
        isFirst = false
        return try connection.run("SHOW idle_in_transaction_session_timeout")
      }
      #expect(pause == [[.text("30s")]])
    }
  }
}
