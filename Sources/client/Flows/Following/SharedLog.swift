package import LedgerClient

/// The log source that all followers of a member share for one run of its `LogWatch`. After the
/// run has ended, each of its methods throws `LogWatch.RunEnded`.
package struct SharedLog: LogSource {
  private let watch: LogWatch
  private let run: Int
  private let feed: Feed

  /// - Parameter read: Reads the events from a position on that any of the followers needs.
  package init(_ watch: LogWatch, read: @escaping @Sendable (UInt64) async throws -> Feed.Page) {
    self.watch = watch
    run = watch.run
    feed = Feed { [run] position in
      let page = try await read(position)
      // A page of another history is never kept.
      _ = try await watch.mark(covering: page.next, in: run)
      return page
    }
  }

  package var hasEnded: Bool { watch.run != run }

  /// Keeps no more pages for a follower.
  package func forget(_ follower: String) { feed.forget(follower) }

  package func page(_ request: PageRequest) async throws -> EventPage {
    let (events, next) = try await feed.page(from: request.place.position, for: request.follower)
    let own = events.filter { request.concerns($0.event) }
    return EventPage(own, next: next, mark: try await mark(covering: next))
  }

  package func mark(covering size: UInt64) async throws -> LogMark {
    try await watch.mark(covering: size, in: run)
  }

  package func confirm(_ place: LogPlace) async throws
    -> (place: LogPlace, newest: LogMark, wentBack: Bool)
  {
    let found = try await place.confirmed(by: watch.ledger)
    // The chain that has just answered must be the one of this run.
    try await watch.look()
    _ = try await mark(covering: 0)
    return found
  }
}
