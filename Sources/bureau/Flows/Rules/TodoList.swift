package import Clocks
internal import Synchronization

/// Jobs that wait for a person or for another try. Each is stored before its follower
/// passes it, so none is lost in a crash.
package final class TodoList: Sendable {
  private struct Entry {
    var todo: Todo
    /// The last review, by the steady clock.
    var reviewedMs: UInt64
    var pauseMs: UInt64 = TodoList.pausesMs.lowerBound
  }

  /// The most jobs of one rule, so that a flood of one kind leaves room for the others.
  static let jobsMax = 1_000
  private static let pausesMs: ClosedRange<UInt64> = 2_000...600_000

  private let store: any FlowStore
  private let clock: ProgramClock
  private let entries: Mutex<[String: Entry]>
  /// While the store is read again, the ids of the entries that have changed since.
  private let changedMeanwhile: Mutex<Set<String>?> = Mutex(nil)

  /// Reads the store. Blocks.
  package init(_ store: any FlowStore, clock: ProgramClock) {
    self.store = store
    self.clock = clock
    let stored = store.todos().map { ($0.job.id, Entry(todo: $0, reviewedMs: clock.steadyMs())) }
    entries = Mutex(Dictionary(stored) { first, _ in first })
  }

  /// Takes the store's to-dos after another desk has changed them. A change that is made here
  /// during the read is newer than its answer, and stays. One read runs at a time.
  package func reread(with read: () throws -> [Todo]) rethrows {
    changedMeanwhile.withLock { $0 = [] }
    defer { changedMeanwhile.withLock { $0 = nil } }
    let stored = try read()
    let now = clock.steadyMs()
    entries.withLock { entries in
      let known = entries
      entries = [:]
      for todo in stored {
        entries[todo.job.id] = known[todo.job.id] ?? Entry(todo: todo, reviewedMs: now)
        entries[todo.job.id]?.todo = todo
      }
      for id in changedMeanwhile.withLock({ $0 }) ?? [] { entries[id] = known[id] }
    }
  }

  /// Follows a change that the store has taken.
  private func change(_ id: String, by edit: (inout [String: Entry]) -> Void) {
    entries.withLock { entries in
      edit(&entries)
      changedMeanwhile.withLock { _ = $0?.insert(id) }
    }
  }

  /// The oldest first.
  package var all: [Todo] {
    entries.withLock { $0.map { (id: $0, todo: $1.todo) } }
      .sorted { ($0.todo.sinceMs, $0.id) < ($1.todo.sinceMs, $1.id) }.map(\.todo)
  }

  package subscript(id: String) -> Todo? { entries.withLock { $0[id]?.todo } }

  /// Whether the member who asked for a new job has a quarter of the rule's room already.
  func exceedsShare(_ job: Job) -> Bool {
    guard let asker = job.details[Job.asker], self[job.id] == nil else { return false }
    return entries.withLock { entries in
      entries.values.count {
        ($0.todo.job.rule, $0.todo.job.details[Job.asker]) == (job.rule, asker)
      }
    } >= Self.jobsMax / 4
  }

  /// Adds a job, or notes why it failed again.
  /// - Returns: Whether there was room for it.
  func add(_ job: Job, _ failure: Obstacle?) async throws -> Bool {
    let id = job.id
    let (known, count) = entries.withLock { entries in
      (entries[id]?.todo, entries.values.count { $0.todo.job.rule == job.rule })
    }
    guard known != nil || count < Self.jobsMax else { return false }
    guard known == nil || known?.failure != failure else { return true }
    let todo = Todo(job: job, sinceMs: known?.sinceMs ?? clock.nowMs(), failure: failure)
    try await store.store(todo)
    let new = Entry(todo: todo, reviewedMs: clock.steadyMs())
    change(id) { $0[id, default: new].todo = todo }
    return true
  }

  func remove(_ job: Job) async throws {
    let id = job.id
    guard self[id] != nil else { return }
    try await store.removeTodo(of: job)
    change(id) { $0[id] = nil }
  }

  /// The names of the rules that have a job whose review is due.
  package var rulesToReview: Set<String> {
    let now = clock.steadyMs()
    return entries.withLock { entries in
      Set(entries.values.filter { $0.reviewedMs + $0.pauseMs <= now }.map(\.todo.job.rule))
    }
  }

  /// The jobs whose review is due, the oldest first. Each waits twice as long for its next one.
  func takeReviews(of rule: Rule) -> [Job] {
    let now = clock.steadyMs()
    return entries.withLock { entries in
      entries.filter { $1.reviewedMs + $1.pauseMs <= now && $1.todo.job.rule == rule.name }
        .sorted { ($0.value.todo.sinceMs, $0.key) < ($1.value.todo.sinceMs, $1.key) }
        .map { id, entry in
          let pauseMs = min(entry.pauseMs * 2, Self.pausesMs.upperBound)
          entries[id] = Entry(todo: entry.todo, reviewedMs: now, pauseMs: pauseMs)
          return entry.todo.job
        }
    }
  }

  package func reviewAllSoon() {
    let now = clock.steadyMs()
    entries.withLock { $0 = $0.mapValues { Entry(todo: $0.todo, reviewedMs: now) } }
  }
}

extension Obstacle {
  static let todosFull = Obstacle(
    "desk.todos_full", status: 503, field: "todos", value: "\(TodoList.jobsMax)",
    remedy: "decide on pending entries in the workbench")
}
