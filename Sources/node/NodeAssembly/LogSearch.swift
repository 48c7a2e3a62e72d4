internal import LedgerModel
internal import LedgerStore
internal import Wire

/// A search of the log for whole events. It goes in steps, so that it holds no worker for long.
///
/// - Source: docs/spec/14-api.md, "Searching the log"
struct LogSearch: Sendable {
  private static let readsPerStep: Int = 64

  private(set) var page: WireLogPage
  private let filter: EventFilter
  private let end: UInt64
  private let limit: Int
  private var bytes: Int = 0

  init(
    _ request: WireLogPageRequest, before end: UInt64, in ledger: Ledger, at anchor: Ledger.Anchor
  ) {
    page = ledger.emptyPage(request, at: anchor)
    (filter, limit) = (EventFilter(request.namespaces), Int(request.limit))
    self.end = min(end, anchor.proven.header.executed.logSize)
  }

  var isDone: Bool {
    page.next >= end || page.events.count >= limit || bytes >= LedgerService.batchBytes
  }

  mutating func step(in ledger: Ledger, for reader: Reader, _ gaps: LogGaps) throws(LedgerFault) {
    let namespaces = filter.namespaces.filter(reader.maySeeSome)
    var sieve = EventSieve(namespaces, for: reader)
    var bytesRead = 0
    for _ in 0..<Self.readsPerStep where !isDone && bytesRead < Ledger.scanMax.bytes {
      let start = gaps.skip(page.next..<end, for: namespaces)
      let positions = start..<min(start + Ledger.recordsAtOnce, end)
      var absent = namespaces
      page.next = start
      for record in try ledger.records(positions) where !isDone {
        defer { page.next += 1 }
        bytesRead += record.bytes.count
        guard let event = sieve.event(in: record) else { continue }
        absent.remove(event.asset.namespace)
        // The reader's right comes first, so that no timing tells of the keys of hidden assets.
        guard try sieve.shows(event.asset), filter.takes(event.asset) else { continue }
        page.events.append(WireFeedItem(event: record.bytes, at: page.next))
        bytes += record.bytes.count
      }
      gaps.note(start..<page.next, without: absent)
    }
  }
}
