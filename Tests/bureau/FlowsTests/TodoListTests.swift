import Clocks
import LedgerModel
import Testing

@testable import Flows
@testable import MemoryNation

@Suite("To-do list") struct TodoListTests {
  @Test("A member who floods a desk with uses gets a quarter of the room, and others keep theirs")
  func share() async throws {
    let list = TodoList(MemoryHome(SharedTime()), clock: .system)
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
