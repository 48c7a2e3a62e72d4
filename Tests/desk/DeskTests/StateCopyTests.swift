import Foundation
import NetworkLayout
import Testing

@testable import Desk
@testable import Projection

/// SQLite stands in for the server, which goes back under open connections, as behind a pooler.
@Suite final class StateCopyTests {
  private let folder: URL = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
  private let server: StateStore
  private let first: DeskState

  init() throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    server = try StateStore(.sqlite(path: folder.path + "/server"), owner: "o", hasCopies: true)
    first = try DeskState(home: folder, server: server) {}
    try first.store.write { rows in
      for name in ["A7", "K4"] { try rows.store(DeskOperator(staff: name).with(roles: ["clerk"])) }
      for kind in [StateKind.sessions, .todos, .bankProfiles] { try rows.set(kind, "x", to: "old") }
    }
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  private func home(_ name: String) throws -> URL {
    let home = folder.appending(path: name)
    try FileManager.default.createDirectory(at: home, withIntermediateDirectories: true)
    return home
  }

  /// - Parameter running: A desk that follows the database while this one waits.
  private func open(_ name: String, beside running: DeskState? = nil) throws -> DeskState {
    try DeskState(home: home(name), server: server) { _ = try? running?.copy?.follow() }
  }

  private func sql(_ statements: String..., in store: StateStore? = nil) throws {
    try (store ?? server).write { for one in statements { try $0.connection.run(one) } }
  }

  private func dump() throws { try sql("CREATE TABLE dump AS SELECT * FROM desk_state") }

  private func goBack() throws {
    try sql("DELETE FROM desk_state", "INSERT INTO desk_state SELECT * FROM dump")
  }

  private func follow(_ states: DeskState...) throws {
    for state in states { while try state.copy?.follow() == true { continue } }
  }

  private func change(_ state: DeskState) throws {
    try state.store.write { rows in
      try rows.withdraw(.operators, "K4")
      for kind in [StateKind.sessions, .todos] { try rows.remove(kind, "x") }
      for kind in [StateKind.attempts, .rules, .bankProfiles] { try rows.set(kind, "x", to: "new") }
    }
  }

  private func hasChange(_ store: any StateAccess) throws -> Bool {
    try store.read { rows in
      let kinds: [StateKind] = [.sessions, .todos, .attempts, .rules, .bankProfiles]
      let values: [String] = try kinds.map { try rows.row($0, "x")?.value ?? "" }
      return try values == ["", "", "new", "new", "new"] && rows.operators().map(\.name) == ["A7"]
    }
  }

  private func isLocked() throws -> Bool {
    try server.read { try $0.loginHold() != nil && $0.holdsOrders() }
  }

  @Test(
    "A single desk's next use of the database undoes its loss, and locks nobody out",
    arguments: ["read", "write", "follow", "prune", "start"])
  func single(use: String) throws {
    try dump()
    try change(first)
    for _ in 1...2 {
      try goBack()
      #expect(try !hasChange(server))
      switch use {
      case "read": #expect(try hasChange(first.store))
      case "write": #expect(try first.store.write { try $0.row(.operators, "K4") } == nil)
      case "follow": try follow(first)
      case "prune": try first.prune()
      default: _ = try open(".")
      }
      #expect(try hasChange(server) && hasChange(first.local) && !isLocked())
    }
  }

  @Test("A running desk notices the loss of a command's change")
  func command() throws {
    try dump()
    try change(open("."))
    try goBack()
    #expect(try hasChange(first.store))
  }

  @Test("The other desk's later writes hide no loss")
  func overtaken() throws {
    let second = try open("second")
    try dump()
    try change(first)
    try goBack()
    for count in 1...5 { try second.store.write { try $0.set(.attempts, "y", to: "\(count)") } }
    #expect(try hasChange(first.store) && isLocked())
    try follow(first, second)
    #expect(try hasChange(second.local))
    #expect(try first.local.read { try $0.row(.attempts, "y")?.value } == "5")
  }

  @Test("The standby has a dead desk's last change of rights")
  func deadWriter() throws {
    let second = try open("second", beside: first)
    try dump()
    try change(second)
    second.noteChangeOfRights()
    try goBack()
    #expect(try hasChange(first.store) && isLocked())
    #expect(first.copy?.takeLoss() == .uncertain)
  }

  @Test("A failover that lost only a lease and a position locks nobody out")
  func nothingLost() throws {
    let second = try open("second")
    try follow(first, second)
    try dump()
    try first.store.write { rows in
      for kind in [StateKind.own, .positions] { try rows.set(kind, "lease", to: "7") }
    }
    try follow(first, second)
    try goBack()
    #expect(try second.store.read { try $0.row(.positions, "lease")?.value } == "7")
    #expect(try first.store.read { try $0.row(.sessions, "x") } != nil && !isLocked())
  }

  @Test("A restored home locks and ends sessions, unless a desk runs", arguments: [false, true])
  func restored(isRunning: Bool) throws {
    try DeskState.restore(home: home("restored")) { file in
      try server.forEachPage { page in _ = try file.write { try $0.merge(page.filter(\.isCopied)) }
      }
    }
    let restored = try open("restored", beside: isRunning ? first : nil)
    #expect(try isLocked() != isRunning)
    #expect(try restored.store.read { try $0.row(.sessions, "x") != nil } == isRunning)
    try restored.store.write { try $0.releaseLogins() }
    _ = try open("restored")
    #expect(try !isLocked())
  }

  @Test("An upgraded standby locks only if its file has newer rights", arguments: [false, true])
  func upgraded(isNewer: Bool) throws {
    try dump()
    try change(first)
    if isNewer { try goBack() }
    try first.local.write { try $0.beginCopy(as: .stale) }
    try sql("DROP INDEX desk_changes", "ALTER TABLE desk_state DROP change", in: first.local)
    try sql("DELETE FROM desk_state WHERE kind = 'marks'")
    #expect(try open(".").store.read { try $0.row(.operators, "K4") } == nil)
    #expect(try isLocked() == isNewer)
  }

  @Test("A restore's lock outlasts the move into a database that has state")
  func lockedFile() throws {
    let alone = try DeskState(home: home("alone"), server: nil)
    try alone.store.write { try $0.holdAfterRestore() }
    _ = try open("alone")
    #expect(try isLocked())
  }

  @Test("A clone that rewrites the shared mark hides no dismissal from the home's next start")
  func clone() throws {
    try dump()
    try change(first)
    try goBack()
    try sql("UPDATE desk_state SET change = change + 3600000 WHERE kind = 'marks'")
    #expect(try open(".").store.read { try $0.row(.operators, "K4") } == nil)
    #expect(try isLocked())
  }

  @Test("A change that the file cannot take is no refusal, and its loss locks")
  func fullDisk() throws {
    try dump()
    try sql(
      "CREATE TRIGGER stop BEFORE INSERT ON desk_state BEGIN SELECT RAISE(FAIL, 'full'); END",
      in: first.local)
    try change(first)
    try goBack()
    #expect(throws: ProjectionFault.self) { try self.hasChange(self.first.store) }
    try sql("DROP TRIGGER stop", in: first.local)
    #expect(try first.store.read { try $0.loginHold() != nil })
  }

  @Test("Rows are copied once and in bounded pages, and both databases are pruned")
  func pages() throws {
    let (copy, file) = (try #require(first.copy), first.local)
    func count(in store: StateStore) throws -> Int { try store.read { try $0.count(.attempts) } }
    try follow(first)
    try server.write { rows in
      let now = try rows.nowMs()
      try rows.merge((0..<600).map { StateRow(.attempts, "\($0)", "v", timeMs: $0 < 9 ? now : 0) })
    }
    #expect(try copy.follow() && count(in: file) <= 256)
    try follow(first)
    #expect(try count(in: file) == 600)
    #expect(try open(".").copy?.follow() == false)
    try first.prune()
    #expect(try [count(in: server), count(in: file)] == [9, 9])
  }

  @Test("A backup holds no transaction between pages, and gets a row that changes meanwhile")
  func backup() throws {
    let long = String(repeating: "x", count: 128 << 10)
    try server.write { for name in ["a", "b"] { try $0.set(.importRows, name, to: long) } }
    var pages: [[StateRow]] = []
    try first.store.forEachPage { page in
      if pages.isEmpty { try change(first) }
      pages.append(page)
    }
    #expect(pages.count == 3)
    #expect(pages.joined().filter { $0.isAmong([.bankProfiles]) }.map(\.value) == ["old", "new"])
  }
}
