public import Cryptography
internal import Foundation
public import LedgerModel
internal import Wire

/// What an audit export proves. Only a verified export gives findings.
///
/// - Source: docs/spec/37-audit.md.
public struct AuditFindings: Sendable {
  /// Whom an incident concerns: the subjects of the records in its time line.
  public struct Affected: Hashable, Sendable {
    /// Different tags of persons and units.
    public internal(set) var persons = 0
    /// Records that concern nobody yet.
    public internal(set) var unattributed = 0
  }

  /// The digest that the signer signed; it names the export.
  public let digest: Digest
  /// The member who made the export, as the exported state has it.
  public let signer: Member
  /// Why the export was made; the signer's word.
  public let purpose: String
  public let scope: AuditScope
  /// The signer's declarations; `nil` unless it is an incident file.
  public let incident: AuditIncident?
  /// The header of the exported state: the findings are complete up to `executed.height`.
  public let header: BlockHeader
  /// Records that the scope names and that are proven not to exist.
  public let absent: [AssetID]
  /// Whom the incident concerns; `nil` unless it is an incident file.
  public let affected: Affected?

  /// Verifies the file of an export, with nothing but the chain's genesis document.
  /// - Parameters:
  ///   - next: Gives the next piece of the file, and an empty one at its end.
  ///   - take: Gets everything in the scope, in portions and in the order of the log. None of it is
  ///     proven unless this initialiser returns.
  /// - Throws: `AuditFault` for the first thing that is forged, missing or malformed, and the
  ///   errors of the closures.
  public init(
    reading next: @escaping () throws -> [UInt8], genesis: Genesis,
    take: ([AuditEntry]) throws -> Void
  ) throws {
    var file = ExportReader(next)
    guard let bytes = try file.field(1), let signed = try file.field(2) else {
      throw ExportReader.malformed
    }
    let body = try AuditBody(part: bytes, counts: .body)
    try body.check()
    digest = genesis.suite.hash(.auditExport, bytes)
    var evidence = try body.firstEvidence(genesis)
    guard let signature = Signature(signed),
      let key = try? genesis.suite.publicKey(evidence.signer.signingKey, use: .signing),
      genesis.suite.isValid(signature, of: digest.bytes.span, by: key)
    else { throw AuditFault.wrongSignature(member: body.signer) }

    for bundle in body.bundles.dropFirst() {
      try evidence.add(WireProofBundle(part: bundle.octets, counts: .bundle))
    }
    (signer, header, purpose, scope) = (evidence.signer, evidence.header, body.purpose, body.scope)
    for member in body.scope.namedMembers { try evidence.requireValue(of: member) }
    var count = body.hasIncident ? AffectedCount(genesis.suite) : nil
    try evidence.readTimeline(of: body, from: &file) { entries, evidence in
      try count?.count(entries, by: evidence)
      try take(entries)
    }
    absent = body.scope.namedRecords.filter { (try? evidence.history(of: $0))?.isEmpty == true }
    incident = body.hasIncident ? body.incident : nil
    affected = count?.affected
  }
}

extension AuditBody {
  /// Checks what the signer chooses freely.
  func check() throws(AuditFault) {
    guard format == (log.earlier > 0 ? 2 : 1) else { throw .malformed(field: "format") }
    let texts = [
      ("purpose", purpose), ("scope.member", scope.member),
      ("incident.summary", incident.summary), ("incident.measures", incident.measures),
    ]
    for (field, text) in texts where text.utf8.count > AuditLimits.textBytes {
      throw .tooLong(field: field)
    }
    try scope.check()
  }

  fileprivate func firstEvidence(_ genesis: Genesis) throws(AuditFault) -> Evidence {
    guard let first = bundles.first else { throw .malformed(field: "bundles") }
    var links: [WireEpochLink] = []
    for link in epochs { links.append(try WireEpochLink(part: link.octets, counts: .epochLink)) }
    return try Evidence(
      WireProofBundle(part: first.octets, counts: .bundle), signer: signer, links: links,
      genesis: genesis)
  }
}

extension Evidence {
  /// The entries of a scope that names records or a person, in the order of the log.
  func trails(of scope: AuditScope) throws(AuditFault) -> [AuditEntry] {
    var entries: [AuditEntry] = []
    for record in try records(of: scope) { entries += try history(of: record) }
    return entries.filter(scope.includes).sorted { $0.position < $1.position }
  }

  /// Reads a file to its end.
  /// - Parameter take: Gets entries, and the evidence that has their records' values.
  fileprivate func readTimeline(
    of body: AuditBody, from file: inout ExportReader, take: ([AuditEntry], Evidence) throws -> Void
  ) throws {
    guard body.scope.isOfLog else {
      guard try file.field(3) == nil else { throw ExportReader.malformed }
      return try take(trails(of: body.scope), self)
    }
    var period = try PeriodCheck(of: body, by: self)
    while let bytes = try file.field(3) {
      let portion = try AuditPortion(part: bytes, counts: .portion)
      var own = self
      for bundle in portion.bundles {
        try own.add(WireProofBundle(part: bundle.octets, counts: .bundle))
      }
      try take(period.take(portion), own)
    }
    try take(period.finish(), self)
  }
}
