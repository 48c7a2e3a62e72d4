import Cryptography
import LedgerModel
import Synchronization
import Testing

@testable import LedgerClient

/// A log with an event at each position, read ten at a time.
private final class Log: Sendable {
  let reads = Mutex<[UInt64]>([])

  func read(from position: UInt64) -> PageCache.Page {
    reads.withLock { $0.append(position) }
    let events = (position..<position + 10).map { position in
      let event = AssetEvent(
        asset: AssetID(namespace: "note", key: "\(position)"), sequence: 0, previous: .zero,
        previousPosition: 0, operation: "put", valueDigest: .zero, actor: "a", transactionID: .zero,
        callIndex: 0, height: 1, timeMs: 1, details: [])
      return (position: position, event: event)
    }
    return (events, position + 10)
  }
}

@Suite("The pages of a member") struct PageCacheTests {
  private let log = Log()

  private func follow(_ feed: PageCache, as name: String, _ range: Range<UInt64>) async throws {
    var (position, seen) = (range.lowerBound, [UInt64]())
    while position < range.upperBound {
      let page = try await feed.page(from: position, for: name)
      seen += page.events.map(\.position)
      position = page.next
    }
    #expect(seen == Array(range.lowerBound..<position))
  }

  @Test("Three followers get every event, and the node is asked for each page once")
  func shared() async throws {
    let feed = PageCache { [log] in log.read(from: $0) }
    try await follow(feed, as: "a", 0..<10)
    try await follow(feed, as: "b", 0..<10)
    try await follow(feed, as: "c", 5..<10)
    try await withThrowingTaskGroup { tasks in
      for name in ["a", "b", "c"] { tasks.addTask { try await follow(feed, as: name, 10..<500) } }
      try await tasks.waitForAll()
    }
    #expect(log.reads.withLock { $0 } == Array(stride(from: 0, to: 500, by: 10)))
  }

  @Test("A follower that runs ahead pushes out no page that a slow one needs next")
  func bounded() async throws {
    let feed = PageCache(pagesMax: 4) { [log] in log.read(from: $0) }
    try await follow(feed, as: "slow", 0..<10)
    try await follow(feed, as: "fast", 0..<100)
    log.reads.withLock { $0 = [] }
    try await follow(feed, as: "slow", 10..<60)
    #expect(log.reads.withLock { $0 } == [30, 40, 50])
  }

  @Test("When the follower that reads is cancelled, another one reads in its place")
  func cancelled() async throws {
    let (begun, signal) = AsyncStream<Void>.makeStream()
    let feed = PageCache { [log] position in
      let page = log.read(from: position)
      guard log.reads.withLock({ $0.count }) == 1 else { return page }
      signal.finish()
      try await Task.sleep(for: .seconds(3_600))
      return page
    }
    let first = Task { try await feed.page(from: 0, for: "a").next }
    for await _ in begun {}
    async let second = feed.page(from: 0, for: "b").next
    await Task.yield()
    first.cancel()
    #expect(try await second == 10)
  }
}
