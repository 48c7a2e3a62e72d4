import Flows
import Foundation
import LedgerClient
import Synchronization

/// A program's home. It keeps what files would, and outlives a crash.
final class MemoryHome: FlowStore {
  private struct Files {
    var places: [String: LogPlace] = [:]
    var todos: [Job: Data] = [:]
    var history: LogHistory?
  }

  private struct Crashed: Error {}

  private let time: SharedTime
  private let files = Mutex(Files())
  private let writable = Atomic(true)

  init(_ time: SharedTime) { self.time = time }

  /// `false` from a crash until the next start.
  var isWritable: Bool {
    get { writable.load(ordering: .relaxed) }
    set { writable.store(newValue, ordering: .relaxed) }
  }

  func losePlaces(but kept: String) {
    files.withLock { $0.places = $0.places.filter { $0.key == kept } }
  }

  func loseTodos() { files.withLock { $0.todos = [:] } }

  func place(of follower: String) -> LogPlace {
    let place = files.withLock { $0.places[follower] } ?? LogPlace()
    return LogPlace(position: place.position, history: place.history)
  }

  func store(_ place: LogPlace, of follower: String) throws {
    try write { $0.places[follower] = place }
  }

  func todos() -> [Todo] {
    files.withLock { $0.todos.values }.compactMap { try? JSONDecoder().decode(Todo.self, from: $0) }
  }

  func store(_ todo: Todo) throws {
    // To-dos of the same age would be ordered by ids that differ from run to run.
    time.pass(ms: 1)
    let bytes = try JSONEncoder().encode(todo)
    try write { $0.todos[todo.job] = bytes }
  }

  func removeTodo(of job: Job) throws { try write { $0.todos[job] = nil } }
  func history() -> LogHistory? { files.withLock { $0.history } }
  func store(_ history: LogHistory) throws { try write { $0.history = history } }

  private func write(_ change: (inout Files) -> Void) throws {
    guard isWritable else { throw Crashed() }
    files.withLock { change(&$0) }
  }
}
