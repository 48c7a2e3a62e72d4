internal import Foundation
internal import HTTPServer
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Synchronization
internal import Workflows

/// Jobs that wait for a person or for another try. Each is a file, written before its follower
/// passes it, so none is lost in a crash.
final class TodoList: Sendable {
  struct Todo: Codable, Sendable {
    struct Failure: Codable, Hashable, Sendable {
      let status: Int
      let code: String
      let field: String
      let value: String
      let remedy: String
    }

    let job: Job
    let sinceMs: UInt64
    /// Why the last try failed; `nil` if the job is for a person to decide.
    let failure: Failure?
  }

  private struct Entry {
    var todo: Todo
    var pause = TodoList.pauses.lowerBound
    var review = ContinuousClock.now + TodoList.pauses.lowerBound
  }

  /// Of one rule, so that a flood of one kind leaves room for the others.
  static let jobsMax = 1_000
  private static let pauses = Duration.seconds(2)...Duration.seconds(600)

  private let folder: URL
  private let nowMs: @Sendable () -> UInt64
  private let entries: Mutex<[String: Entry]>

  /// Reads the folder. Blocks.
  init(folder: URL, nowMs: @escaping @Sendable () -> UInt64) {
    (self.folder, self.nowMs) = (folder, nowMs)
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    let todos = names.compactMap { name in
      (try? Files.decode(Todo.self, from: folder.appending(path: name)))
        .flatMap { $0.job.id == name ? (name, Entry(todo: $0)) : nil }
    }
    entries = Mutex(Dictionary(uniqueKeysWithValues: todos))
  }

  /// The oldest first.
  var all: [Todo] {
    entries.withLock { $0.map { (id: $0, todo: $1.todo) } }
      .sorted { ($0.todo.sinceMs, $0.id) < ($1.todo.sinceMs, $1.id) }.map(\.todo)
  }

  subscript(id: String) -> Todo? { entries.withLock { $0[id]?.todo } }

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
  func add(_ job: Job, _ problem: Problem?) async throws -> Bool {
    let id = job.id
    let (known, count) = entries.withLock { entries in
      (entries[id]?.todo, entries.values.count { $0.todo.job.rule == job.rule })
    }
    guard known != nil || count < Self.jobsMax else { return false }
    let failure = problem.map {
      Todo.Failure(
        status: $0.status, code: $0.code, field: $0.field, value: $0.value, remedy: $0.remedy)
    }
    guard known == nil || known?.failure != failure else { return true }
    let todo = Todo(job: job, sinceMs: known?.sinceMs ?? nowMs(), failure: failure)
    try await blocking(on: .home) { [folder] in
      try Files.replace(key: Array(try JSONEncoder().encode(todo)), at: folder.appending(path: id))
    }
    entries.withLock { $0[id, default: Entry(todo: todo)].todo = todo }
    return true
  }

  func remove(_ job: Job) async throws {
    let id = job.id
    guard entries.withLock({ $0.removeValue(forKey: id) }) != nil else { return }
    try await blocking(on: .home) { [folder] in
      try FileManager.default.removeItem(at: folder.appending(path: id))
    }
  }

  /// The jobs whose review is due. Each waits twice as long for its next one.
  func takeReviews(of rule: Rule) -> [Job] {
    let now = ContinuousClock.now
    return entries.withLock { entries in
      entries.filter { $1.review <= now && $1.todo.job.rule == rule.name }.map { id, entry in
        let pause = min(entry.pause * 2, Self.pauses.upperBound)
        entries[id] = Entry(todo: entry.todo, pause: pause, review: now + pause)
        return entry.todo.job
      }
    }
  }

  func reviewAllSoon() { entries.withLock { $0 = $0.mapValues { Entry(todo: $0.todo) } } }
}

extension Job {
  /// The same for equal jobs. It names no person, so it may stand in an address.
  fileprivate var id: String {
    let parts: JSON = [.text(rule), .texts(records), .object(details.mapValues(JSON.text))]
    return String(
      DeskOperator.digest(of: String(decoding: parts.encoded, as: UTF8.self)).prefix(32))
  }

  fileprivate func isShown(to user: DeskOperator) -> Bool {
    Rule.of(self).map { user.has(.only($0.role)) } == true
      && assets.allSatisfy { user.has(Kind.of($0)?.roles ?? []) }
  }
}

extension TodoList.Todo {
  fileprivate static let schema = JSON.shape([
    "id": .string, "rule": .choice(Rule.all.map(\.name)), "sinceMs": .whole, "retried": .boolean,
    "records": .array(.shape(["kind": .string, "key": .string])), "details": .shape([:]),
    "problem": .problem,
  ])

  fileprivate var json: JSON {
    let records = job.assets.map { asset -> JSON in
      ["kind": .text(Kind.of(asset)?.name ?? asset.namespace), "key": .text(asset.key)]
    }
    var json: JSON = [
      "id": .text(job.id), "rule": .text(job.rule), "sinceMs": .number(sinceMs),
      "records": .list(records), "details": .object(job.details.mapValues(JSON.text)),
      "retried": .flag(failure != nil && Rule.of(job)?.retries == true),
    ]
    json["problem"] = failure.map {
      Problem($0.code, status: $0.status, field: $0.field, value: $0.value, remedy: $0.remedy).json
    }
    return json
  }
}

extension Desk {
  static let todoRoutes = [
    Route(
      method: "GET", path: "/v1/todos", name: "todos",
      summary: "The to-do entries of this desk user, the oldest first. Not proven.",
      answer: .shape(["todos": .array(TodoList.Todo.schema)])
    ) { desk, call in
      let shown = desk.todos.all.filter { $0.job.isShown(to: call.user) }
      return WebResponse(["todos": .list(shown.map(\.json))])
    },
    decision("perform", "Performs a to-do entry, or retries it.") { $0.insist ?? $0.perform },
    decision("decline", "Drops it from the list. A use is denied.") { $0.decline ?? { _, _ in } },
  ]

  private static func decision(
    _ name: String, _ summary: String,
    _ act: @escaping @Sendable (Rule) -> @Sendable (Desk, Job) async throws -> Void
  ) -> Route {
    Route(
      method: "POST", path: "/v1/todos/{key}/\(name)", name: "\(name)Todo", summary: summary,
      roles: [Set(Rule.all.map(\.role.rawValue)).sorted()], answer: .shape(["already": .boolean])
    ) { desk, call in
      guard let job = desk.todos[call.key]?.job, job.isShown(to: call.user), let rule = Rule.of(job)
      else {
        throw Problem(
          "desk.no_todo", status: 404, field: "key", value: call.key,
          remedy: "nothing waits for you under this id: read the list again")
      }
      let isDue = try await desk.isDue(job, by: rule)
      desk.logger.info(
        "decides",
        metadata: [
          "operator": "\(call.user.name)", "to": "\(name)", "rule": "\(job.rule)",
          "for": "\(job.records)",
        ])
      if isDue { try await act(rule)(desk, job) }
      try await desk.todos.remove(job)
      return WebResponse(["already": .flag(!isDue)])
    }
  }
}

extension Problem {
  static let todosFull = Problem(
    "desk.todos_full", status: 503, field: "todos", value: "\(TodoList.jobsMax)",
    remedy: "decide on pending entries in the workbench")
}
