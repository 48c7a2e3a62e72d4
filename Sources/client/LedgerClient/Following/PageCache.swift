internal import LedgerModel
internal import Synchronization

/// Pages of the log for all followers of one member. A node judges each event for each reader, so
/// the first follower that needs a page reads it, and the others get it from memory.
///
/// Nobody waits for a slow follower. If memory is full, the pages that are needed last are dropped.
final class PageCache: Sendable {
  typealias Page = (events: LogEvents, next: UInt64)

  private struct State {
    var pages: [(start: UInt64, events: LogEvents, next: UInt64)] = []
    /// Where each follower asked last.
    var positions: [String: UInt64] = [:]
    /// Positions that are being read, each with the followers that wait for it.
    var waiting: [UInt64: [AsyncStream<Never>.Continuation]] = [:]
  }

  private enum Turn {
    case take(Page)
    case read, wait
  }

  /// An event takes some 400 bytes.
  private static let eventsMax: Int = 32_768

  private let pagesMax: Int
  private let read: @Sendable (_ position: UInt64) async throws -> Page
  private let state = Mutex(State())

  init(pagesMax: Int = 128, read: @escaping @Sendable (UInt64) async throws -> Page) {
    (self.pagesMax, self.read) = (pagesMax, read)
  }

  /// The next events from a position on. The log must have a record there.
  func page(from position: UInt64, for follower: String) async throws -> Page {
    while true {
      try Task.checkCancellation()
      let (end, signal) = AsyncStream<Never>.makeStream()
      switch turn(at: position, of: follower, signal) {
      case .take(let page): return page
      case .wait: for await _ in end {}
      case .read:
        // After a failure the next follower reads, and meets its own.
        defer {
          for other in state.withLock({ $0.waiting.removeValue(forKey: position) }) ?? [] {
            other.finish()
          }
        }
        let page = try await read(position)
        keep(page, from: position)
        return page
      }
    }
  }

  /// Keeps no more pages for a follower.
  func forget(_ follower: String) { state.withLock { $0.positions[follower] = nil } }

  private func turn(
    at position: UInt64, of follower: String, _ signal: AsyncStream<Never>.Continuation
  ) -> Turn {
    state.withLock { state in
      state.positions[follower] = position
      // Small pages are joined, or a follower that rests after each would never catch up.
      var found: Page = ([], position)
      while found.events.count < EventPage.eventsMax,
        let page = state.pages.first(where: { ($0.start..<$0.next).contains(found.next) })
      {
        found = (found.events + page.events.filter { $0.position >= found.next }, page.next)
      }
      if found.next > position { return .take(found) }
      guard state.waiting[position] == nil else {
        state.waiting[position]?.append(signal)
        return .wait
      }
      state.waiting[position] = []
      return .read
    }
  }

  /// Takes a page, unless all followers have passed it.
  func keep(_ page: Page, from start: UInt64) {
    state.withLock { state in
      let positions = Array(state.positions.values)
      // How far the nearest follower has to go to each page; none comes back to one it has passed.
      let needed = (state.pages + [(start, page.events, page.next)]).compactMap { page in
        positions.filter { $0 < page.next }.max().map {
          (page: page, distance: page.start - min($0, page.start))
        }
      }
      var events = 0
      state.pages = needed.sorted { $0.distance < $1.distance }.prefix(pagesMax).map(\.page)
        .filter { page in
          defer { events += page.events.count }
          return events < Self.eventsMax
        }
    }
  }
}
