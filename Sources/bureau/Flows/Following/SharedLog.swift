package import LedgerClient

/// The log source that all followers of a desk's member share for one run of its `LogWatch`. After
/// the run has ended, each of its methods throws `RunEnded`.
package struct SharedLog: LogSource {
  package let member: MemberLog
  private let watch: LogWatch
  private let run: Int

  package init(_ watch: LogWatch, member: MemberLog) {
    self.watch = watch
    self.member = member
    run = watch.run
  }

  package var hasEnded: Bool { watch.run != run || member.hasEnded }

  package func page(_ request: PageRequest) async throws -> EventPage {
    let page = try await member.page(request)
    return EventPage(page.events, next: page.next, mark: try await mark(covering: page.next))
  }

  /// The watch has stored the mark, so that it notices the loss of all that followers have used.
  package func mark(covering size: UInt64) async throws -> LogMark {
    let mark = try await watch.mark(covering: size)
    guard !hasEnded else { throw RunEnded() }
    return mark
  }

  package func confirm(_ place: LogPlace) async throws
    -> (place: LogPlace, newest: LogMark, wentBack: Bool)
  {
    let found = try await member.confirm(place)
    _ = try await mark(covering: found.newest.logSize)
    return found
  }
}
