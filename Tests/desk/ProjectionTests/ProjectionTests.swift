import Foundation
import Testing

@testable import Projection

private let engines = TestDatabase.Engine.allCases
private let invoices = Projection.Table(
  name: "invoice",
  columns: [.init(name: "order", isInteger: true), .init(name: "from", isInteger: false)])

@Suite(.serialized) struct ProjectionTests {
  @Test("Searches agree with a naive twin, and a rebuild has equal rows", arguments: engines)
  func twin(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      func build(batchRows: Int) throws -> [[Projection.Value]] {
        let projection = try database.open(
          Limits(rowsPerSegment: 100, commonValueRows: 12, commonTextRows: 25))
        var twin = NaiveProjection()
        var dice = Dice(state: 1)
        let rows = dice.rows()
        twin.apply(rows)
        for start in stride(from: 0, to: rows.count, by: batchRows) {
          try projection.apply(Array(rows[start...].prefix(batchRows)), next: 0)
        }
        for _ in 0..<400 {
          let (key, text) = ("\(dice.below(420))", dice.text(shorterThan: 24))
          twin.texts[key] = text
          try projection.index(text: text, table: "invoice", key: key)
        }
        for _ in 0..<300 {
          let filters = (0..<dice.below(4)).map { _ in dice.filter() }
          let text = dice.text(shorterThan: 4)
          let (before, limit) = (UInt64(dice.below(1_500)), dice.below(60))
          let hits = try projection.search(
            "invoice", filters: filters, text: text, before: before, limit: limit)
          try #require(hits == twin.search(filters, text: text, before: before, limit: limit))
        }
        return try database.transactions(.searching).transaction {
          connection throws(ProjectionFault) in
          try connection.run(#"SELECT key, position, "order", "from" FROM invoice_rows ORDER BY 1"#)
        }
      }
      let first = try build(batchRows: 37)
      try database.delete()
      try database.create()
      #expect(try build(batchRows: 600) == first)
    }
  }

  @Test("Many values are looked up at once, and a common one crowds out none", arguments: engines)
  func manyValues(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try database.open(Limits(rowsPerSegment: 2))
      for (position, from) in zip(UInt64(0)..., ["a", "b", "c", "b", "b", "b"]) {
        try projection.apply([row("\(position)", at: position, ["from": .text(from)])], next: 0)
      }
      let found = try projection.keys("invoice", where: "from", isAmong: ["a", "b", "z"], limit: 2)
      #expect(found == ["a": ["0"], "b": ["5", "4"]])
    }
  }

  @Test("Rare and common labels find the same rows, and are replaced whole", arguments: engines)
  func labels(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try database.open(Limits(rowsPerSegment: 2, commonTextRows: 3))
      func keys(_ labels: [String]..., before: UInt64? = nil) throws -> [String] {
        try projection.search(
          "invoice", filters: [], text: nil, labels: labels, before: before, limit: 9
        ).map(\.key)
      }
      try projection.apply((0..<6).map { row("\($0)", at: $0) }, next: 6)
      let labels = (0..<5).map { (key: "\($0)", labels: $0 == 1 ? ["村'1", "all"] : ["all"]) }
      try projection.label(labels, from: 0, next: 6, history: "")
      #expect(try keys(["村'1"]) == ["1"])
      #expect(try keys(["all", "村'1"], before: 4) == ["3", "2", "1", "0"])
      #expect(try keys([]).isEmpty)
      #expect(try keys(["all"], ["村'1"]) == ["1"])
      #expect(try keys(["村'1"], ["other"]).isEmpty)
      try projection.label([(key: "1", labels: ["other"])], from: 6, next: 7, history: "")
      #expect(try keys(["村'1"]).isEmpty)
      #expect(try projection.labelProgress().position == 7)
      try projection.deleteLabels()
      #expect(try keys(["all", "other"]).isEmpty)
      #expect(try projection.labelProgress().position == 0)
    }
  }

  @Test("Texts keep their versions and position until they are deleted", arguments: engines)
  func deletedTexts(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try database.open()
      func hits(_ text: String?) throws -> Int {
        try projection.search("invoice", filters: [], text: text, before: nil, limit: 9).count
      }
      try projection.apply([row("a", at: 0, [:])], next: 1)
      try projection.index(text: "门诊", table: "invoice", key: "a", version: "1")
      try projection.index(text: "住院", table: "invoice", key: "a", version: "2")
      try projection.setTextPosition("invoice", to: 7)
      #expect(try projection.textVersions("invoice", keys: ["a", "b"]) == ["a": "2"])
      #expect(try projection.textPosition("invoice") == 7 && hits("住院") == 1)
      try projection.deleteTexts("invoice")
      #expect(try projection.textVersions("invoice", keys: ["a"]).isEmpty)
      #expect(try projection.textPosition("invoice") == 0 && hits("住院") == 0 && hits(nil) == 1)
    }
  }

  @Test("Hostile keys, values and texts are found again, as is a short name", arguments: engines)
  func hostile(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try database.open()
      var dice = Dice(state: 2)
      let long = (0..<2_000).map { _ in "\(dice.next())" }.joined()
      let texts = [
        "", "a\0b", "a", "'); DROP TABLE projection; --", "\\\"%*", "é", "e\u{301}", long,
      ]
      try projection.apply(zip(texts, 0...).map { row($0, at: $1, ["from": .text($0)]) }, next: 8)
      for text in texts {
        try projection.index(text: text, table: "invoice", key: text)
        let filter = Projection.Filter(column: "from", comparison: .equal, value: .text(text))
        #expect(try projection.keys([filter], text: text) == [text])
      }

      try projection.index(text: "患者张三做ＣＴ检查", table: "invoice", key: "z")
      let odd: [String: Projection.Value] = [
        "order": .integer(.min), "from": .integer(1), "\"": .text(""),
      ]
      try projection.apply([row("z", at: 8, odd)], next: 9)
      let least = Projection.Filter(column: "order", comparison: .equal, value: .integer(.min))
      #expect(try projection.keys([least], text: "张三 ct") == ["z"])
      #expect(throws: ProjectionFault.unfit(name: "\"")) {
        try projection.keys([.init(column: "\"", comparison: .equal, value: .text(""))])
      }
    }
  }

  @Test("Rows outlast a failed batch and another source, but not other tables", arguments: engines)
  func reopening(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let first = try database.open()
      try first.apply([row("a", at: 1)], next: 2)
      try first.index(text: "张三", table: "invoice", key: "a")
      let stray = Projection.Row(table: "stray", key: "c", position: 3, values: [:])
      #expect(throws: ProjectionFault.unfit(name: "stray")) {
        try first.apply([row("b", at: 2), stray], next: 4)
      }
      #expect(throws: ProjectionFault.positionTooLarge) { try first.apply([], next: .max) }
      try first.apply([], next: 1)
      #expect(throws: ProjectionFault.otherSource) {
        try Projection(database.location, source: "bank", tables: [])
      }
      #expect(try database.open().position() == 2)
      #expect(try database.open().keys() == ["a"])

      let changed = try Projection(
        database.location, source: "hospital", tables: [.init(name: "invoice", columns: [])])
      #expect(try changed.position() == 0)
      #expect(try changed.keys().isEmpty)
      try changed.apply([row("a", at: 1)], next: 2)
      #expect(try changed.keys(text: "张三").isEmpty)
    }
  }

  @Test("Searches neither wait for the writer nor run for ever", arguments: engines)
  func waiting(_ engine: TestDatabase.Engine) throws {
    try TestDatabase.with(engine) { database in
      let projection = try database.open()
      try projection.apply([row("a", at: 1)], next: 2)
      let pool = database.transactions(.projecting)
      try pool.transaction { connection throws(ProjectionFault) in
        try connection.run("DELETE FROM invoice_rows")
        DispatchQueue.concurrentPerform(iterations: 50) { _ in
          #expect((try? projection.keys()) == ["a"])
        }
      }

      let endless =
        "WITH RECURSIVE n AS (SELECT 1 UNION ALL SELECT 1 FROM n) SELECT count(*) FROM n"
      #expect(throws: ProjectionFault.searchTooCostly) {
        try pool.transaction { connection throws(ProjectionFault) in
          try connection.run(endless, until: .now + .milliseconds(20))
        }
      }
      #expect(throws: ProjectionFault.searchTooCostly) {
        try database.open(Limits(searchTime: .zero)).keys()
      }
    }
  }

  @Test("A projection carries on after PostgreSQL restarts")
  func restart() throws {
    try TestDatabase.with(.postgreSQL) { database in
      let projection = try database.open()
      try projection.apply([row("a", at: 1)], next: 2)
      #expect(try projection.position() == 2)
      try database.stopServer()
      #expect(throws: ProjectionFault.unreachable) { try projection.position() }
      try database.startServer()
      try projection.apply([row("b", at: 2)], next: 3)
      #expect(try projection.keys() == ["b", "a"])
    }
  }

  @Test("A fault does not quote a malformed connection string")
  func password() {
    #expect(throws: ProjectionFault.malformed) {
      try Projection(.postgreSQL(connection: "postgres://a:secret%zz@/b"), source: "", tables: [])
    }
  }

  @Test("Only their owner can read the files of SQLite")
  func modes() throws {
    try TestDatabase.with(.sqlite) { database in
      try withExtendedLifetime(database.open()) {
        for file in ["rows", "rows-wal", "rows-shm"] {
          let found = try FileManager.default.attributesOfItem(atPath: "\(database.folder)/\(file)")
          #expect(found[.posixPermissions] as? Int == 0o600)
        }
      }
    }
  }

  private func row(_ key: String, at position: UInt64, _ values: [String: Projection.Value] = [:])
    -> Projection.Row
  {
    .init(table: "invoice", key: key, position: position, values: values)
  }
}

extension TestDatabase {
  fileprivate func open(_ limits: Limits = Limits()) throws -> Projection {
    try Projection(location, source: "hospital", tables: [invoices], limits: limits)
  }
}

extension Projection {
  fileprivate func keys(_ filters: [Filter] = [], text: String? = nil) throws -> [String] {
    try search("invoice", filters: filters, text: text, before: nil, limit: .max).map(\.key)
  }
}
