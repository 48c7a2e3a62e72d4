internal import LedgerClient
internal import LedgerModel
internal import Merkle

// Finds a period in the log. Times never fall along the log, and each one that is used is proven.
extension Evidence {
  /// The records that one round of the search asks for.
  private static let probesAtOnce: UInt64 = 16

  /// AU5. From the record before the period to the one after it.
  mutating func positions(ofPeriod scope: AuditScope, in source: any AuditSource) async throws
    -> ClosedRange<UInt64>
  {
    let start = try await firstPosition(in: source) { !scope.isBeforePeriod($0) }
    let first = try await dated(atOrBefore: max(start, 1) - 1, in: source).position
    let end = try await firstPosition(in: source, where: scope.isAfterPeriod)
    let last = min(end, logSize - 1)
    guard first <= last else { throw AuditFault.brokenLog }
    return first...last
  }

  mutating func logRecord(at position: UInt64, in source: any AuditSource) async throws
    -> ProvenLogRecord
  {
    let record = try logRecord(await source.proveLogRecord(at: position))
    guard record.frontier.size == position else { throw AuditFault.brokenLog }
    return record
  }

  /// The position from which on the times of all records meet a condition; the log's size if the
  /// newest does not.
  ///
  /// Records that no node holds count as too early. The record before a period is proven later.
  private mutating func firstPosition(in source: any AuditSource, where holds: (UInt64) -> Bool)
    async throws -> UInt64
  {
    var low: UInt64 = 0
    var high = logSize
    while low < high {
      let step = (high - low - 1) / Self.probesAtOnce + 1
      let probes = Array(stride(from: high - 1, through: low, by: -Int(step)))
      let known = try await times(at: probes, in: source)
      for probe in probes {
        var timeMs = known[probe]
        if timeMs == nil { timeMs = try await unlessLost { try await time(at: probe, in: source) } }
        guard let timeMs, holds(timeMs) else {
          low = probe + 1
          break
        }
        high = probe
      }
    }
    return high
  }

  /// The times that two round trips give, by position.
  private mutating func times(at positions: [UInt64], in source: any AuditSource) async throws
    -> [UInt64: UInt64]
  {
    var times: [UInt64: UInt64] = [:]
    var receipts: [(position: UInt64, height: UInt64)] = []
    for bundle in try await source.proveHeldLogRecords(at: positions) {
      let record = try logRecord(bundle)
      switch record.fact {
      case .event(let event): times[record.frontier.size] = event.timeMs
      case .receipt(let receipt):
        if receipt.height > 0 { receipts.append((record.frontier.size, receipt.height)) }
      }
    }
    let proofs = try await unlessLost { try await source.proveHeaders(at: receipts.map(\.height)) }
    for (receipt, proof) in zip(receipts, proofs ?? []) {
      times[receipt.position] = try header(proof).timeMs
    }
    return times
  }

  private mutating func time(at position: UInt64, in source: any AuditSource) async throws -> UInt64
  {
    switch try await dated(atOrBefore: position, in: source).fact {
    case .event(let event): event.timeMs
    case .receipt(let receipt):
      try header(await source.proveHeaders(at: [receipt.height])[0]).timeMs
    }
  }

  /// The record at a position; for a predecessor's receipt, which has no header, the event before.
  private mutating func dated(atOrBefore position: UInt64, in source: any AuditSource) async throws
    -> (position: UInt64, fact: AuditEntry.Fact)
  {
    var position = position
    while true {
      let fact = try await logRecord(at: position, in: source).fact
      guard case .receipt(let receipt) = fact, receipt.height == 0, position > receipt.callIndex
      else { return (position, fact) }
      position -= UInt64(receipt.callIndex) + 1
    }
  }
}
