internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import LightVerifier
internal import Merkle
internal import Wire

// AU5, AU6. A period is proven by consecutive log records that reach beyond both of its ends.

/// A record of the operation log with its inclusion proof checked.
struct ProvenLogRecord {
  let fact: AuditEntry.Fact
  /// Commits to all records before it; its size is the record's position.
  let frontier: LogFrontier
}

extension Evidence {
  /// Verifies a bundle that proves one log record.
  mutating func logRecord(_ bundle: WireProofBundle) throws(AuditFault) -> ProvenLogRecord {
    let verified = try add(bundle)
    let fact: AuditEntry.Fact
    switch verified.facts.first {
    case .event(let event, _): fact = .event(event)
    case .receipt(let receipt, _): fact = .receipt(receipt)
    default: throw .malformed(field: "log.last")
    }
    let proof = bundle.items[0].log
    let inclusion = InclusionProof(
      leafIndex: proof.position, treeSize: verified.header.executed.logSize,
      path: proof.path.compactMap { Digest($0.octets) })
    return ProvenLogRecord(fact: fact, frontier: LogFrontier(before: inclusion))
  }

  /// The header that a proof begins with.
  func header(_ proof: WireHeaderProof) throws(AuditFault) -> BlockHeader {
    // The verifier refuses an empty list.
    try proving { () throws(ProofFault) in try verifier.verify(proof.headers)[0] }
  }

  /// Every record of a segment, if the segment covers the scope's period.
  mutating func entries(
    of segment: AuditSegment, covering scope: AuditScope
  ) throws(AuditFault) -> [AuditEntry] {
    let (first, facts) = try facts(of: segment)
    // Receipts have a height but no time.
    var times: [UInt64: UInt64] = [:]
    for case .event(let event) in facts where event.height > 0 {
      times[event.height] = event.timeMs
    }
    for bytes in segment.headers {
      let header = try header(WireHeaderProof(part: bytes.octets, counts: .headerProof))
      times[header.height] = header.timeMs
    }
    var entries: [AuditEntry] = []
    for (position, fact) in zip(first..., facts) {
      // All records of a predecessor have height 0. A receipt is dated by the event before it.
      if case .event(let event) = fact, event.height == 0 { times[0] = event.timeMs }
      guard let time = times[fact.height] else { throw .missingTime(height: fact.height) }
      entries.append(AuditEntry(position: position, timeMs: time, fact: fact))
    }
    guard let oldest = entries.first, let newest = entries.last,
      oldest.position == 0 || scope.isBeforePeriod(oldest.timeMs),
      newest.position == logSize - 1 || scope.isAfterPeriod(newest.timeMs)
    else { throw .periodNotCovered }
    return entries
  }

  /// The records of a segment and the position of the first, if the log has exactly these there.
  mutating func facts(
    of segment: AuditSegment
  ) throws(AuditFault) -> (first: UInt64, facts: [AuditEntry.Fact]) {
    let last = try logRecord(WireProofBundle(part: segment.last.octets, counts: .bundle))
    let (end, count) = (last.frontier.size, UInt64(segment.records.count))
    let peaks = segment.peaks.compactMap { Digest($0.octets) }
    guard count <= end, end < logSize, peaks.count == segment.peaks.count,
      var frontier = LogFrontier(size: end - count, peaks: peaks)
    else { throw .brokenLog }
    let suite = suite
    var facts: [AuditEntry.Fact] = []
    for data in segment.records {
      guard let kind = data.first,
        let record = LogRecord(kind: kind, bytes: data.dropFirst().octets),
        let fact = try? AuditEntry.Fact(record)
      else { throw .brokenLog }
      frontier.append(record.leafHash(suite), suite: suite)
      facts.append(fact)
    }
    guard frontier == last.frontier else { throw .brokenLog }
    return (end - count, facts + [last.fact])
  }
}

extension AuditEntry.Fact {
  fileprivate init(_ record: LogRecord) throws(ModelFault) {
    switch record {
    case .event(let bytes): self = .event(try AssetEvent(decoding: bytes))
    case .receipt(let bytes): self = .receipt(try Receipt(decoding: bytes))
    }
  }

  var height: UInt64 {
    switch self {
    case .event(let event): event.height
    case .receipt(let receipt): receipt.height
    }
  }
}
