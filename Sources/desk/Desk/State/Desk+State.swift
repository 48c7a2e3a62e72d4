internal import Flows
internal import LedgerClient
internal import Logging
internal import Projection
internal import Workflows

extension Desk {
  /// Takes over each second what the administrator or a standby has changed, until it is cancelled.
  func followState() async {
    var revisions: [String: String] = [:]
    var hasFailed = false
    repeat {
      do {
        try await DeskState.reading { [logins] in try logins.reread() }
        for post in allPosts where state.isShared {
          let member = post.identity.member
          revisions[member] = try await post.takeOver(since: revisions[member])
        }
        hasFailed = false
      } catch {
        if !hasFailed, !Task.isCancelled {
          logger.warning("reading the desk's state failed", metadata: ["reason": "\(error)"])
        }
        hasFailed = true
      }
    } while (try? await Task.sleep(for: .seconds(1))) != nil
  }

  /// Forgets what is too old.
  func tendState() async {
    try? await blocking { [state] in try state.prune() }
  }

  /// - Returns: The revision of the rules and to-dos that the post now has.
  private func takeOver(since known: String?) async throws -> String {
    try await DeskState.reading { [self] in
      let revision = try state.store.read { try $0.revision(of: [.todos, .rules]) }
      guard revision != known else { return revision }
      try todos.reread { try state.store.read { try $0.values(.todos) } }
      let shared: Rules? = try state.store.read { try $0.value(.rules, "all") }
      if let shared, shared != rules.current { try rules.change([:]) }
      return revision
    }
  }
}
