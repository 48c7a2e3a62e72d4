internal import Cryptography
internal import Flows
internal import LedgerClient
internal import Projection

/// The positions and to-dos in a desk's state.
struct HomeStore: FlowStore {
  private let state: DeskState
  /// The first chain's id, which its successors keep.
  private let lineage: Digest
  private let first: (todos: [Todo], history: LogHistory?)

  /// Blocks.
  init(_ state: DeskState, lineage: Digest) throws {
    (self.state, self.lineage) = (state, lineage)
    first = try state.store.read { rows in
      let history = try rows.row(.positions, Self.name("log", lineage))
      return (try rows.values(.todos), try? history?.decoded())
    }
  }

  /// A row has the position, and from its second line on the history.
  func place(of follower: String) async throws -> LogPlace {
    let text = try await state.read { try $0.row(.positions, name(follower))?.value } ?? ""
    let position = text.prefix { $0 != "\n" }
    return LogPlace(
      position: UInt64(position) ?? 0, history: String(text.dropFirst(position.count + 1)))
  }

  func store(_ place: LogPlace, of follower: String) async throws {
    try await state.write {
      try $0.set(.positions, name(follower), to: "\(place.position)\n\(place.history)")
    }
  }

  func todos() -> [Todo] { first.todos }

  func store(_ todo: Todo) async throws {
    try await state.write { try $0.store(todo, .todos, todo.job.id) }
  }

  func removeTodo(of job: Job) async throws {
    try await state.write { try $0.remove(.todos, job.id) }
  }

  func history() -> LogHistory? { first.history }

  func store(_ history: LogHistory) async throws {
    try await state.write { try $0.store(history, .positions, name("log")) }
  }

  private func name(_ follower: String) -> String { Self.name(follower, lineage) }

  private static func name(_ follower: String, _ lineage: Digest) -> String {
    "\(follower)-\(lineage.hex.prefix(8))"
  }
}
