internal import Foundation
internal import LedgerModel
internal import Wire

/// AU6. Gives consecutive log records their times, one portion after the other.
struct Timeline {
  private var next: UInt64
  private(set) var oldest: AuditEntry?
  private(set) var newest: AuditEntry?

  init(from position: UInt64) { next = position }

  /// The blocks whose time only a header can tell: receipts have a height but no time.
  func undatedHeights(of facts: [AuditEntry.Fact]) -> [UInt64] {
    var dated = Set(times(of: facts).keys)
    return facts.map(\.height).filter { $0 > 0 && dated.insert($0).inserted }
  }

  mutating func entries(
    of facts: [AuditEntry.Fact], headers: [Data], by evidence: Evidence
  ) throws(AuditFault) -> [AuditEntry] {
    var times = times(of: facts)
    for bytes in headers {
      let header = try evidence.header(WireHeaderProof(part: bytes.octets, counts: .headerProof))
      times[header.height] = header.timeMs
    }
    var entries: [AuditEntry] = []
    for fact in facts {
      // All records of a predecessor have height 0. A receipt is dated by the event before it.
      if case .event(let event) = fact, event.height == 0 { times[0] = event.timeMs }
      guard let time = times[fact.height] else { throw .missingTime(height: fact.height) }
      entries.append(AuditEntry(position: next, timeMs: time, fact: fact))
      next += 1
    }
    oldest = oldest ?? entries.first
    newest = entries.last ?? newest
    return entries
  }

  /// Whether the records so far reach beyond both ends of a scope's period.
  func covers(_ scope: AuditScope, inLogOf size: UInt64) -> Bool {
    guard let oldest, let newest else { return false }
    return (oldest.position == 0 || scope.isBeforePeriod(oldest.timeMs))
      && (newest.position == size - 1 || scope.isAfterPeriod(newest.timeMs))
  }

  private func times(of facts: [AuditEntry.Fact]) -> [UInt64: UInt64] {
    var times: [UInt64: UInt64] = [:]
    // A block may reach from one portion into the next.
    if let newest { times[newest.fact.height] = newest.timeMs }
    for case .event(let event) in facts where event.height > 0 {
      times[event.height] = event.timeMs
    }
    return times
  }
}
