internal import LedgerModel
internal import LightVerifier

/// A log source that asks a node for each page. It never waits, and ends a page between two calls.
package struct NodeLog: LogSource {
  private let ledger: @Sendable () -> RemoteLedger

  /// - Parameter ledger: Gives the node that is asked now.
  package init(_ ledger: @escaping @Sendable () -> RemoteLedger) {
    self.ledger = ledger
  }

  /// The page ends at the place's mark, or before it.
  package func page(_ request: PageRequest) async throws -> EventPage {
    let start = request.place.position
    let end = if let last = request.place.marks.last { last } else { try await mark(covering: 0) }
    guard start < end.logSize else { return EventPage([], next: start, mark: end) }
    let (events, next) = try await ledger().events(
      in: start..<end.logSize, calls: request.calls, where: request.concerns)
    return EventPage(events, next: next, mark: end)
  }

  package func mark(covering size: UInt64) async throws -> LogMark {
    let newest = try await confirm(LogPlace()).newest
    guard newest.logSize >= size else {
      throw LedgerClientFault.notProven(.tooOld(wanted: newest.height + 1, proven: newest.height))
    }
    return newest
  }

  package func confirm(_ place: LogPlace) async throws
    -> (place: LogPlace, newest: LogMark, wentBack: Bool)
  {
    try await place.confirmed(by: ledger())
  }
}
