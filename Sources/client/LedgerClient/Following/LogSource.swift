package import LedgerModel

/// Events with their positions in the log, in order.
package typealias LogEvents = [(position: UInt64, event: AssetEvent)]

/// A follower's request for its next events.
package struct PageRequest: Sendable {
  /// The follower's name, by which a source knows which pages are still needed.
  package let follower: String
  package let position: UInt64
  package let concerns: @Sendable (AssetEvent) -> Bool

  package init(
    for follower: String, from position: UInt64,
    where concerns: @escaping @Sendable (AssetEvent) -> Bool
  ) {
    self.follower = follower
    self.position = position
    self.concerns = concerns
  }
}

/// A part of the log. Its mark is proven; that no event is missing is the node's word.
package struct EventPage: Sendable {
  /// Events that a node is asked for at once. A page ends between two calls, so it may have more.
  package static let eventsMax: Int = 1_024

  /// The events that concern the follower, without their details.
  package let events: LogEvents
  /// The position of the next page.
  package let next: UInt64
  /// A state of the log that has the whole page.
  package let mark: LogMark

  package init(_ events: LogEvents, next: UInt64, mark: LogMark) {
    self.events = events
    self.next = next
    self.mark = mark
  }
}

/// A chain's log as one member sees it. Followers and lanes read the log in no other way, so a
/// source can read each page, and prove each header, once for all of them.
package protocol LogSource: Sendable {
  /// At the end of the log, the page ends where it begins.
  func page(_ request: PageRequest) async throws -> EventPage
  /// The newest mark, which covers a log of this length.
  func mark(covering size: UInt64) async throws -> LogMark
  /// Compares a stored place with the chain, as `LogPlace.confirmed(by:)` does.
  func confirm(_ place: LogPlace) async throws -> (place: LogPlace, newest: LogMark, wentBack: Bool)
}

/// The log is no longer known to be the one that a follower has read. It must confirm its place.
package struct RunEnded: Error {
  package init() {}
}

/// Keeps the places of followers across restarts.
package protocol PlaceStore: Sendable {
  /// The log's beginning if none is stored, since followers can repeat their work.
  func place(of follower: String) async throws -> LogPlace
  func store(_ place: LogPlace, of follower: String) async throws
}

/// The result of one step of a follower. Its caller owns the loop, and all waiting between steps.
package enum StepResult: Hashable, Sendable {
  /// More may be due at once.
  case worked
  /// Nothing is due now.
  case idle
  /// The next step should wait for this time of the steady clock.
  case notBefore(ms: UInt64)
}
