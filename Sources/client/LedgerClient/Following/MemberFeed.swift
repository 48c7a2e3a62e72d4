internal import LedgerModel
internal import LightVerifier
internal import Synchronization

/// One member's part of a process's feed: its pages and its values. Members see different events
/// and values, so they share none of either.
package final class MemberFeed: Sendable {
  package let feed: LogFeed
  /// The events that any of the member's followers needs.
  let namespaces: Set<String>
  let memory: ValueMemory
  package let asker: Asker
  private let newest: Mutex<MemberLog?> = Mutex(nil)

  package init(of asker: Asker, in feed: LogFeed, namespaces: Set<String>) {
    (self.feed, self.asker, self.namespaces) = (feed, asker, namespaces)
    memory = ValueMemory(.feed(feed))
  }

  /// The log of the feed's present run.
  package var log: MemberLog {
    let run = feed.run
    return newest.withLock { log in
      if let log, log.run >= run { return log }
      let new = MemberLog(feed, run: run) { [feed, asker, namespaces] position in
        let node = feed.ledger.connection
        do {
          return try await feed.page(from: position, in: namespaces, for: asker, run: run)
        } catch let fault as LedgerClientFault where !fault.isOfCaller && !Task.isCancelled {
          feed.ledger.leave(node)
          throw fault
        }
      }
      log = new
      return new
    }
  }

  func asking(_ node: NodeConnection) -> NodeConnection {
    node.asked(by: asker, on: feed.ledger.genesis)
  }

  func keep(_ page: NodePage, from position: UInt64, in run: Int) {
    let log = log
    if log.run == run { log.pages.keep((page.events, page.next), from: position) }
  }
}

/// A member's log within one run. After the run has ended, each method throws `RunEnded`.
package struct MemberLog: LogSource {
  package let run: Int
  fileprivate let pages: PageCache
  private let feed: LogFeed

  fileprivate init(
    _ feed: LogFeed, run: Int, read: @escaping @Sendable (UInt64) async throws -> PageCache.Page
  ) {
    (self.feed, self.run, pages) = (feed, run, PageCache(read: read))
  }

  package var hasEnded: Bool { feed.run != run }

  /// Keeps no more pages for a follower.
  package func forget(_ follower: String) { pages.forget(follower) }

  /// Returns when the log has a record at this position, the run has ended, or no node answers.
  package func wait(for position: UInt64, atMost time: Duration? = nil) async {
    await feed.wakeUp.sleep(atMost: time) { feed.hasNews(beyond: position, in: run) }
  }

  package func page(_ request: PageRequest) async throws -> EventPage {
    let end = try await mark(covering: 0)
    guard request.position < end.logSize else {
      return EventPage([], next: request.position, mark: end)
    }
    let (events, next) = try await pages.page(from: request.position, for: request.follower)
    let own = events.filter { request.concerns($0.event) }
    return EventPage(
      own, next: next, mark: next > end.logSize ? try await mark(covering: next) : end)
  }

  package func mark(covering size: UInt64) async throws -> LogMark {
    guard !hasEnded else { throw RunEnded() }
    let end = try await feed.end(covering: size)
    guard end.run == run else { throw RunEnded() }
    return end.mark
  }

  package func confirm(_ place: LogPlace) async throws
    -> (place: LogPlace, newest: LogMark, wentBack: Bool)
  {
    try await feed.confirm(place, in: run)
  }
}

extension LogFeed {
  /// A page before the end of the log, from a node whose log has that end.
  fileprivate func page(
    from position: UInt64, in namespaces: Set<String>, for asker: Asker, run: Int
  ) async throws -> PageCache.Page {
    let end = try await end()
    guard end.run == run else { throw RunEnded() }
    let found = try await ledger.withNodes { () async throws(LedgerClientFault) -> NodePage in
      let page = try await ledger.page(
        from: position, in: namespaces, knowing: end.header,
        at: ledger.connection.asked(by: asker, on: ledger.genesis))
      if page.continuesKnown { return page }
      throw .notProven(.tooOld(wanted: end.header.height, proven: page.header.height))
    }
    return (found.events.filter { $0.position < end.logSize }, min(found.next, end.logSize))
  }
}
