import Cryptography
import Foundation
import LedgerClient
import TestSupport
import Testing
import Workflows

@testable import Desk
@testable import Flows

/// The code of 0.3.0 wrote the fixture.
@Suite struct HomeStoreTests {
  private let stored: HomeStore

  init() throws {
    let lineage = try #require(Digest(hex: String(repeating: "a1cdb460", count: 8)))
    stored = HomeStore(home: Checkout.fixtures.appending(path: "homes/0.3.0"), lineage: lineage)
  }

  @Test("A stored to-do of each rule is read, and written again with the same name and fields")
  func todos() async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let rules = Set(stored.todos().map(\.job.rule))
    #expect(rules.count == 18 && rules.isSubset(of: Desk.ruleNames))
    for todo in stored.todos() {
      try await HomeStore(home: folder, lineage: stored.lineage).store(todo)
      let files = try [stored.home, folder].map {
        JSON.read(try Data(contentsOf: $0.appending(path: "todos/\(todo.job.id)")))
      }
      #expect(files[0] != nil && files[0] == files[1])
    }
  }

  @Test("A stored place and the log's history are read")
  func places() async throws {
    let place = await stored.place(of: "postings")
    #expect(place.position > 0 && place.marks.last?.logSize == place.position)
    #expect(stored.history()?.position == place.position)
  }
}
