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
  /// Everything in the scope, in the order of the log.
  public let entries: [AuditEntry]
  /// Records that the scope names and that are proven not to exist.
  public let absent: [AssetID]
  /// Whom the incident concerns; `nil` unless it is an incident file.
  public let affected: Affected?

  /// Verifies the file of an export, with nothing but the chain's genesis document.
  /// - Throws: `AuditFault` for the first thing that is forged, missing or malformed.
  public init(verifying file: [UInt8], genesis: Genesis) throws(AuditFault) {
    let export = try AuditExport(part: file, counts: FieldCounts())
    let bytes = export.body.octets
    let body = try AuditBody(part: bytes, counts: .body)
    try body.check()
    digest = genesis.suite.hash(.auditExport, bytes)
    var evidence = try body.firstEvidence(genesis)
    guard let signature = Signature(export.signature.octets),
      let key = try? genesis.suite.publicKey(evidence.signer.signingKey, use: .signing),
      genesis.suite.isValid(signature, of: digest.bytes.span, by: key)
    else { throw .wrongSignature(member: body.signer) }

    for bundle in body.bundles.dropFirst() {
      try evidence.add(WireProofBundle(part: bundle.octets, counts: .bundle))
    }
    (signer, header, purpose, scope) = (evidence.signer, evidence.header, body.purpose, body.scope)
    entries = try evidence.timeLine(of: body)
    absent = body.scope.namedRecords.filter { (try? evidence.history(of: $0))?.isEmpty == true }
    incident = body.hasIncident ? body.incident : nil
    affected = body.hasIncident ? try evidence.affected(by: entries) : nil
  }
}

extension AuditBody {
  /// Checks what the signer chooses freely.
  func check() throws(AuditFault) {
    guard format == 1 else { throw .malformed(field: "format") }
    let texts = [
      ("purpose", purpose), ("scope.member", scope.member),
      ("incident.summary", incident.summary), ("incident.measures", incident.measures),
    ]
    for (field, text) in texts where text.utf8.count > AuditLimits.textBytes {
      throw .malformed(field: field)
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
  /// The entries that an export's scope asks for, in the order of the log.
  mutating func timeLine(of body: AuditBody) throws(AuditFault) -> [AuditEntry] {
    let scope = body.scope
    for member in scope.namedMembers { try requireValue(of: member) }
    if scope.isOfLog { return try entries(of: body.log, covering: scope).filter(scope.includes) }
    var entries: [AuditEntry] = []
    for record in try records(of: scope) { entries += try history(of: record) }
    return entries.filter(scope.includes).sorted { $0.position < $1.position }
  }

  fileprivate func affected(by entries: [AuditEntry]) throws(AuditFault) -> AuditFindings.Affected {
    var affected = AuditFindings.Affected()
    var persons: Set<String> = []
    for record in entries.records {
      let tags = try tags(of: record)
      persons.formUnion(tags)
      if tags.isEmpty { affected.unattributed += 1 }
    }
    affected.persons = persons.count
    return affected
  }
}

extension [AuditEntry] {
  /// The records that something happened to, each once. Public ones concern nobody.
  var records: [AssetID] { compactMap(\.event?.asset).distinct.filter(\.isRestrictedRecord) }
}
