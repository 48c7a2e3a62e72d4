internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Merkle
internal import Wire

/// AU5. Verifies a period: consecutive log records that reach beyond both of its ends.
///
/// It keeps only the log's frontier, so no record is proven before `finish` has returned.
struct PeriodCheck {
  private let segment: AuditSegment
  private let scope: AuditScope
  private let evidence: Evidence
  private let last: ProvenLogRecord
  private var frontier: LogFrontier
  private var timeline: Timeline
  private var seal: [UInt8] = []

  init(of body: AuditBody, by evidence: Evidence) throws(AuditFault) {
    var evidence = evidence
    segment = body.log
    scope = body.scope
    last = try evidence.logRecord(WireProofBundle(part: segment.last.octets, counts: .bundle))
    self.evidence = evidence
    let end = last.frontier.size
    let inBody = UInt64(segment.records.count)
    let peaks = segment.peaks.compactMap { Digest($0.octets) }
    guard end < evidence.logSize, inBody <= end, segment.earlier <= end - inBody,
      peaks.count == segment.peaks.count,
      let frontier = LogFrontier(size: end - inBody - segment.earlier, peaks: peaks)
    else { throw .brokenLog }
    self.frontier = frontier
    timeline = Timeline(from: frontier.size)
  }

  /// - Returns: The portion's entries that the scope asks for.
  mutating func take(_ portion: AuditPortion) throws(AuditFault) -> [AuditEntry] {
    seal = portion.seal(after: seal, evidence.suite)
    let facts = try append(portion.records)
    guard !facts.isEmpty, frontier.size <= last.frontier.size else { throw .brokenLog }
    return try timeline.entries(of: facts, headers: portion.headers, by: evidence)
      .filter(scope.includes)
  }

  /// - Returns: The same of the records in the body.
  mutating func finish() throws(AuditFault) -> [AuditEntry] {
    let facts = try append(segment.records) + [last.fact]
    guard frontier == last.frontier, seal == segment.seal.octets else { throw .brokenLog }
    let entries = try timeline.entries(of: facts, headers: segment.headers, by: evidence)
    guard timeline.covers(scope, inLogOf: evidence.logSize) else { throw .periodNotCovered }
    return entries.filter(scope.includes)
  }

  private mutating func append(_ records: [Data]) throws(AuditFault) -> [AuditEntry.Fact] {
    let suite = evidence.suite
    var facts: [AuditEntry.Fact] = []
    for data in records {
      guard let kind = data.first,
        let record = LogRecord(kind: kind, bytes: data.dropFirst().octets),
        let fact = try? AuditEntry.Fact(record)
      else { throw .brokenLog }
      frontier.append(record.leafHash(suite), suite: suite)
      facts.append(fact)
    }
    return facts
  }
}

extension AuditPortion {
  /// The digest of everything in the portions so far that the log's frontier does not fix.
  func seal(after former: [UInt8], _ suite: any CryptoSuite) -> [UInt8] {
    var proofs = self
    proofs.records = []
    var bytes = former
    bytes.append(bigEndian: UInt64(records.count))
    return suite.hash(.auditExport, bytes + proofs.encoded).bytes
  }
}
