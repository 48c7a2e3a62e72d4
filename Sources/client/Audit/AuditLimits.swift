internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// Bounds of one export. Its body is made and verified in memory, and its portions one by one.
/// - Source: docs/spec/37-audit.md, rule AU9.
public enum AuditLimits {
  /// Records of the operation log in the body, or in one portion.
  static let logRecords = 1_000_000
  /// Bytes of the body, or of one portion.
  static let partBytes = Limits.proofFileBytes
  /// Records that a scope names.
  static let records = 1_024
  /// Lists of a person: tags times kinds times years.
  static let lists = 16_384
  /// Bytes of the purpose, and of each declaration about an incident.
  static let textBytes = 4_096
}

extension FieldCounts {
  /// Of an `AuditBody`.
  static let body = FieldCounts(
    most: [6: Limits.epochLinks, 7: AuditLimits.logRecords],
    inner: [
      4: FieldCounts(most: [1: AuditLimits.records, 2: AuditLimits.lists, 3: AuditLimits.lists]),
      8: FieldCounts(most: [1: 64, 2: AuditLimits.logRecords, 4: AuditLimits.logRecords]),
    ])
  /// The counts of an `AuditPortion`.
  static let portion = FieldCounts(
    most: [1: AuditLimits.logRecords, 2: AuditLimits.logRecords, 3: AuditLimits.logRecords])
  /// Of a `WireHeaderProof`.
  static let headerProof = FieldCounts(
    most: [1: Limits.headersPerCertificate], inner: [1: .provenHeader])
}

extension WireMessage {
  /// Decodes a part of an export.
  init(part bytes: [UInt8], counts: FieldCounts? = nil) throws(AuditFault) {
    do {
      try self.init(strict: bytes, limit: AuditLimits.partBytes, counts: counts)
    } catch .tooLarge {
      throw .tooLarge
    } catch .tooMany(let message, let field, let limit) {
      throw .tooMany(field: "field \(field) of \(message)", limit: limit)
    } catch {
      throw .malformed(field: Self.protoMessageName)
    }
  }
}
