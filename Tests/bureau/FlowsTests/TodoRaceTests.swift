import Clocks
import Dispatch
import LedgerModel
import NetworkLayout
import Testing

@testable import Flows
@testable import MemoryNation

@Suite("To-dos that change at the same time") struct TodoRaceTests {
  private let home = MemoryHome(SharedTime())
  private let jobs = ["1", "2", "3"].map { Job(.answerUses, [], details: ["use": $0]) }

  /// Lets the list read its store, and makes the change before the answer of that read arrives.
  private func reread(_ list: TodoList, overtakenBy change: () async throws -> Void) async throws {
    let (steps, step) = AsyncStream<Void>.makeStream()
    let changed = DispatchSemaphore(value: 0)
    DispatchQueue.global().async { [home] in
      list.reread {
        let stored = home.todos()
        step.yield()
        changed.wait()
        return stored
      }
      step.finish()
    }
    for await _ in steps {
      defer { changed.signal() }
      try await change()
    }
  }

  @Test("A read of the shared store undoes no change that overtook it, and brings a standby's")
  func overtakenRead() async throws {
    let list = TodoList(home, clock: .system)
    let (decided, added, ofStandby) = (jobs[0], jobs[1], jobs[2])
    try #require(try await list.add(decided, nil))
    try home.store(Todo(job: ofStandby, sinceMs: 1, failure: nil))

    try await reread(list) {
      try await list.remove(decided)
      try #require(try await list.add(added, nil))
    }
    #expect(list.all.map(\.job) == [ofStandby, added])

    try home.removeTodo(of: added)
    list.reread { home.todos() }
    #expect(list.all.map(\.job) == [ofStandby])
  }

  @Test("A to-do that the store could not drop stays on the list")
  func failedRemoval() async throws {
    let list = TodoList(home, clock: .system)
    try #require(try await list.add(jobs[0], nil))
    home.isWritable = false
    await #expect(throws: (any Error).self) { try await list.remove(jobs[0]) }
    #expect(list.all.map(\.job) == [jobs[0]])
  }

  @Test("A to-do that is declined during a review is neither tried nor listed again", .judged)
  func declinedDuringReview() async throws {
    let nation = try await Nation()
    var context = nation.desk("finance/finance").context
    let tried = Shared<[Job]>([])
    let failing = Rule(
      name: "failing", role: .clerk, retries: true, isAutomatic: { _ in true },
      isDue: { _, _ in true },
      perform: { context, job in
        tried.value.append(job)
        for todo in context.todos.all { try await context.decide(.decline, on: todo.job) }
        throw Obstacle.todosFull
      })
    context.furtherRules = [failing]
    let waiting = ["1", "2"].map { Job(failing, [], details: ["number": $0]) }
    for job in waiting { try #require(try await context.todos.add(job, .todosFull)) }

    nation.time.pass(ms: 2_000)
    await context.reviewTodos(of: failing)
    #expect(tried.value == [waiting[0]])
    #expect(context.todos.all.isEmpty)
  }
}
