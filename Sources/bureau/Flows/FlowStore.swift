package import LedgerClient

/// All that a member's flows keep across a restart: places, to-dos and the log's history.
package protocol FlowStore: PlaceStore {
  /// Read once, at the start. It may block.
  func todos() -> [Todo]
  /// Replaces the to-do of the same job. It is durable when this returns.
  func store(_ todo: Todo) async throws
  func removeTodo(of job: Job) async throws

  /// Read once, at the start. It may block.
  func history() -> LogHistory?
  func store(_ history: LogHistory) async throws
}

/// The log as a member has seen it.
package struct LogHistory: Codable, Sendable {
  /// The end of the log, and its marks.
  let position: UInt64
  let history: String
  let restores: [Restore]
}

/// A restore of the chain, as a desk has noticed it.
package struct Restore: Codable, Hashable, Sendable {
  /// Records before this position are the same as before.
  package let kept: UInt64
  /// How long the desk had seen the log. It has told of no position beyond.
  package let formerSize: UInt64
}
