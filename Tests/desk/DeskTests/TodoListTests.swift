import Foundation
import LedgerModel
import Testing

@testable import Desk

@Suite("To-do list") struct TodoListTests {
  @Test("A member who floods a desk with uses gets a quarter of the room, and others keep theirs")
  func share() async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let list = TodoList(folder: folder) { 0 }
    func use(_ number: Int, by member: String) -> Job {
      Job(.answerUses, [], details: ["use": "\(number)", Job.asker: member])
    }
    var count = 0
    while !list.exceedsShare(use(count, by: "rival")) {
      try #require(try await list.add(use(count, by: "rival"), nil))
      count += 1
    }
    #expect(count == TodoList.jobsMax / 4)
    #expect(!list.exceedsShare(use(0, by: "rival")) && !list.exceedsShare(use(0, by: "insurer")))
  }
}
