import Cryptography
import Foundation
import LedgerClient
import NetworkLayout
import Projection
import TestSupport
import Testing
import Workflows

@testable import Desk
@testable import Flows

/// The code of 0.3.0 wrote the fixture.
@Suite final class HomeStoreTests {
  private struct Killed: Error {}

  private let fixture = Checkout.fixtures.appending(path: "homes/0.3.0")
  private let home = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
  private let lineage: Digest

  init() throws {
    lineage = try #require(Digest(hex: String(repeating: "a1cdb460", count: 8)))
    try FileManager.default.copyItem(at: fixture, to: home)
  }

  deinit { try? FileManager.default.removeItem(at: home) }

  private func open() throws -> DeskState {
    try DeskState(
      home: home, DeskConfiguration(genesis: "", key: "", passphrase: "", nodes: [], port: 1))
  }

  private func rows(of state: DeskState) throws -> [StateRow] {
    var all: [StateRow] = []
    try state.store.forEachPage { all += $0.filter(\.isCopied) }
    return all
  }

  @Test("A stored to-do of each rule is read, and written again with the same name and fields")
  func todos() async throws {
    let state = try open()
    let stored = try HomeStore(state, lineage: lineage)
    let rules = Set(stored.todos().map(\.job.rule))
    #expect(rules.count == 18 && rules.isSubset(of: Desk.ruleNames))
    for todo in stored.todos() {
      try await stored.removeTodo(of: todo.job)
      try await stored.store(todo)
      let row = try #require(try await state.read { try $0.row(.todos, todo.job.id) })
      let file = JSON.read(try Data(contentsOf: fixture.appending(path: "todos/\(todo.job.id)")))
      #expect(file != nil && file == JSON.read(Array(row.value.utf8)))
    }
  }

  @Test("A stored place and the log's history are read")
  func places() async throws {
    let stored = try HomeStore(open(), lineage: lineage)
    let place = try await stored.place(of: "postings")
    #expect(place.position > 0 && place.marks.last?.logSize == place.position)
    #expect(stored.history()?.position == place.position)
  }

  @Test(
    "A migration that is killed before or after a commit ends with the same rows",
    arguments: 1...3, [false, true])
  func killedMidway(commit: Int, isAfter: Bool) throws {
    func prepare() throws {
      try FileManager.default.removeItem(at: home)
      try FileManager.default.copyItem(at: fixture, to: home)
      try DeskOperator(staff: "A7").with(roles: ["clerk"]).write(home: home)
    }
    try prepare()
    let whole = try rows(of: open())
    try prepare()
    do {
      let file = try StateStore(.sqlite(path: home.appending(path: "desk.db").path), owner: "")
      var count = 0
      #expect(throws: Killed.self) {
        try ReleasedFiles(home: home).move { rows in
          count += 1
          if count < commit || isAfter { try file.write { try $0.merge(rows) } }
          if count == commit { throw Killed() }
        }
      }
    }
    #expect(try whole.count > 18 && rows(of: open()) == whole)
    #expect(!FileManager.default.fileExists(atPath: home.appending(path: "todos").path))
  }

  @Test("A file of an earlier release brings back no operator who was removed or changed")
  func filesReplaceNothing() throws {
    let users = ["A7", "B2"].map { DeskOperator(staff: $0).with(roles: ["treasurer"]) }
    for user in users { try user.write(home: home) }
    try open().store.write { rows in
      try rows.withdraw(.operators, "A7")
      try rows.store(users[1].with(roles: []))
    }
    for user in users { try user.write(home: home) }
    #expect(try open().store.read { try $0.operators().map(\.roles) } == [[]])
  }
}
