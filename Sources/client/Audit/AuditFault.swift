public import LedgerModel
public import LightVerifier

/// Why an audit export is refused, or cannot be made.
public enum AuditFault: Error, Hashable, Sendable {
  /// A proof in it does not hold.
  case notProven(ProofFault)
  /// A field is missing or out of range.
  case malformed(field: String)
  /// The signature is not that of the member's registered key.
  case wrongSignature(member: String)
  /// The signer was unknown, suspended or not valid in the exported state.
  case signerNotActive(member: String)
  /// The scope needs this asset's whole trail, value or absence, and the export lacks it.
  case missing(AssetID)
  /// The log records are not those of the ledger.
  case brokenLog
  /// The log records begin after the period's start, or end before its end.
  case periodNotCovered
  /// Nothing proves the time of this block.
  case missingTime(height: UInt64)
  /// The body, or a portion, has more bytes than `AuditLimits` allows.
  case tooLarge
  /// A list is longer than `AuditLimits` allows.
  case tooMany(field: String, limit: Int)
  /// A text is longer than `AuditLimits` allows.
  case tooLong(field: String)
}

extension AuditFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .notProven(let fault): "\(fault)"
    case .malformed(let field): "the audit export is malformed in \(field)"
    case .wrongSignature(let member): "the export is not signed by the key of member \(member)"
    case .signerNotActive(let member): "the signer \(member) was not an active member"
    case .missing(let asset): "the export is incomplete: it lacks the proof of \(asset)"
    case .brokenLog: "log records of the export are missing, added, altered or out of order"
    case .periodNotCovered: "the export is incomplete: its log records do not cover the period"
    case .missingTime(let height):
      "the export is incomplete: it lacks the header of block \(height)"
    case .tooLarge:
      "the proofs of an export's records have at most 1 GiB: name fewer records"
    case .tooMany(let field, let limit):
      "an audit export has at most \(limit) entries in \(field): divide them among several exports"
    case .tooLong(let field):
      "an audit export has at most \(AuditLimits.textBytes) bytes in \(field): shorten the text"
    }
  }
}

/// Runs a check of proofs, and reports its fault as one of the export.
func proving<Value>(_ check: () throws(ProofFault) -> Value) throws(AuditFault) -> Value {
  do { return try check() } catch { throw .notProven(error) }
}
