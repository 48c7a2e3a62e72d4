internal import Logging
internal import Projection
internal import Workflows

extension Desk {
  private static let copying: ThreadLane = ThreadLane("copy", threads: 1)
  private static let copyInterval: Duration = .milliseconds(500)

  /// Keeps `desk.db` of each post up with PostgreSQL, until it is cancelled.
  func keepCopies() async {
    let copies = allPosts.compactMap { post in post.state.copy.map { (post: post, copy: $0) } }
    var failing: Set<Int> = []
    var unheld: Set<Int> = []
    while !copies.isEmpty, !Task.isCancelled {
      var hasMore = false
      for (index, (post, copy)) in copies.enumerated() {
        if let loss = copy.takeLoss() {
          post.logger.warning(
            "the database went back, and was repaired from desk.db",
            metadata: ["locked": "\(loss == .uncertain)"])
          // Texts that were deleted may be back.
          for post in allPosts { post.rules.applyAgain() }
          // The posts share the database, and what one of them misses the others may miss too.
          if loss == .uncertain { unheld.formUnion(copies.indices.filter { $0 != index }) }
        }
        do {
          if unheld.contains(index) {
            try await post.state.write { try $0.holdAfterRestore() }
            unheld.remove(index)
          }
          if try await blocking(on: Self.copying, { try copy.follow() }) { hasMore = true }
          failing.remove(index)
        } catch {
          guard failing.insert(index).inserted, !Task.isCancelled else { continue }
          post.logger.warning("copying the desk's state failed", metadata: ["reason": "\(error)"])
        }
      }
      if !hasMore { try? await Task.sleep(for: Self.copyInterval) }
    }
  }
}
