import Foundation
import HTTPServer
import NetworkLayout
import Testing

@testable import Desk

@Suite("Sessions") struct SessionTests {
  private var sessions = Sessions()
  private let password: String

  init() throws {
    let home = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    defer { try? FileManager.default.removeItem(at: home) }
    password = try DeskOperator.add("A7", roles: [], isProgram: false, home: home)
    sessions.allow(DeskOperator.all(home: home))
    try logIn("first", atMs: 0)
  }

  private mutating func logIn(_ token: String, atMs now: UInt64) throws {
    try sessions.logIn("A7", password: password, token: token, atMs: now)
  }

  private mutating func status(_ token: String = "first", minute: UInt64, isActivity: Bool = true)
    -> Int
  {
    do {
      _ = try sessions.admit(token, isActivity: isActivity, atMs: minute * 60_000)
      return 200
    } catch {
      return error.status
    }
  }

  @Test("A page that only watches the network does not keep its session")
  mutating func idle() {
    let statuses = [status(minute: 14), status(minute: 28, isActivity: false), status(minute: 29)]
    #expect(statuses == [200, 200, 401])
  }

  @Test("A session ends after twelve hours, however busy it is")
  mutating func life() {
    let last = (0..<1_000).filter { status(minute: $0) == 200 }.last
    #expect(last == 719)
  }

  @Test("A seventeenth login ends the session that was used longest ago")
  mutating func many() throws {
    for number in 1...16 { try logIn("\(number)", atMs: UInt64(number)) }
    let statuses = [status(minute: 1), status("1", minute: 1), status("16", minute: 1)]
    #expect(statuses == [401, 200, 200])
  }

  @Test("Who asks too often waits, and is let in again later")
  mutating func rate() {
    let statuses = (0...500).map { _ in status(minute: 1) } + [status(minute: 2)]
    #expect(statuses.suffix(3) == [200, 429, 200])
  }

  @Test("An upload or a stream goes on while its sender is at the limit, and ends with the login")
  mutating func admittedRequest() throws {
    let statuses = (0...500).map { _ in status(minute: 1) }
    #expect(statuses.last == 429)
    #expect(try sessions.user(behind: "first", atMs: 60_000).name == "A7")
    sessions.logOut("first")
    let ended = sessions
    #expect(throws: Problem.self) { try ended.user(behind: "first", atMs: 60_000) }
  }
}
