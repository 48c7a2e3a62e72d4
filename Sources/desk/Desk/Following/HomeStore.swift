internal import Cryptography
internal import Flows
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Workflows

/// The folders `positions` and `todos` of a desk's home.
struct HomeStore: FlowStore {
  let home: URL
  /// The first chain's id, which its successors keep.
  let lineage: Digest

  func place(of follower: String) async -> LogPlace {
    await ThreadLane.home.run(LogCursor(file: position(follower)).read)
  }

  func store(_ place: LogPlace, of follower: String) async throws {
    try await blocking(on: .home) { try LogCursor(file: position(follower)).write(place) }
  }

  /// A file under another name than its job's id is one that a crash left half written.
  func todos() -> [Todo] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: todoFolder.path)) ?? []
    return names.compactMap { name in
      let todo = try? Files.decode(Todo.self, from: todoFolder.appending(path: name))
      return todo?.job.id == name ? todo : nil
    }
  }

  func store(_ todo: Todo) async throws {
    try await blocking(on: .home) {
      try Files.replace(
        key: Array(try JSONEncoder().encode(todo)), at: todoFolder.appending(path: todo.job.id))
    }
  }

  func removeTodo(of job: Job) async throws {
    try await blocking(on: .home) {
      try FileManager.default.removeItem(at: todoFolder.appending(path: job.id))
    }
  }

  func history() -> LogHistory? { try? Files.decode(LogHistory.self, from: position("log")) }

  func store(_ history: LogHistory) async throws {
    try await blocking(on: .home) { try Files.encode(history, to: position("log")) }
  }

  private var todoFolder: URL { home.resolving("todos") }

  private func position(_ name: String) -> URL {
    home.resolving("positions/\(name)-\(lineage.hex.prefix(8))")
  }
}
