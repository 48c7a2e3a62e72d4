package import LedgerModel

/// Events with their positions in the log, in order.
package typealias LogEvents = [(position: UInt64, event: AssetEvent)]

/// A follower's request for its next events.
package struct PageRequest: Sendable {
  /// The follower's name, by which a source knows which pages are still needed.
  package let follower: String
  /// Where the page begins, with the newest mark that the follower has confirmed.
  package let place: LogPlace
  /// The calls that the follower has room for. A source may end a page sooner or later.
  package let calls: Int
  package let concerns: @Sendable (AssetEvent) -> Bool

  package init(
    for follower: String, from place: LogPlace, calls: Int,
    where concerns: @escaping @Sendable (AssetEvent) -> Bool
  ) {
    self.follower = follower
    self.place = place
    self.calls = calls
    self.concerns = concerns
  }
}

/// A part of the log. Its mark is proven; that no event is missing is the node's word.
package struct EventPage: Sendable {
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
  /// At the end of the log a source either waits, or gives a page that ends where it begins.
  func page(_ request: PageRequest) async throws -> EventPage
  /// The newest mark, which covers a log of this length.
  func mark(covering size: UInt64) async throws -> LogMark
  /// Compares a stored place with the chain, as `LogPlace.confirmed(by:)` does.
  func confirm(_ place: LogPlace) async throws -> (place: LogPlace, newest: LogMark, wentBack: Bool)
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

extension AssetEvent {
  /// Details can be large, and followers read proven values instead.
  package var withoutDetails: AssetEvent {
    AssetEvent(
      asset: asset, sequence: sequence, previous: previous, previousPosition: previousPosition,
      operation: operation, valueDigest: valueDigest, actor: actor, transactionID: transactionID,
      callIndex: callIndex, height: height, timeMs: timeMs, details: [], origin: origin)
  }
}
