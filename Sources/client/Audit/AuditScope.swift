internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Wire

// AU2. Exporter and verifier derive from the same scope what must be proven.

extension AuditScope {
  /// The kinds that have lists of persons, as the contracts of this program declare them.
  public static let listedKinds: [String] = {
    let suffix = Records.list(of: "", tag: [], year: 0).namespace
    return BuiltinContracts.all.flatMap(\.assets).map(\.namespace).filter { $0.hasSuffix(suffix) }
      .map { String($0.dropLast(suffix.count)) }
  }()

  /// Whether the answer comes from the operation log, and not from trails.
  public var isOfLog: Bool { records.isEmpty && tags.isEmpty }

  /// Refuses a scope that asks for nothing where it seems to ask, or for too much.
  func check() throws(AuditFault) {
    guard records.count <= AuditLimits.records else {
      throw .tooMany(field: "scope.records", limit: AuditLimits.records)
    }
    guard namedRecords.count == records.count else { throw .malformed(field: "scope.records") }
    guard untilMs == 0 || fromMs < untilMs else { throw .malformed(field: "scope.until_ms") }
    guard !tags.isEmpty else { return }
    guard tags.allSatisfy({ $0.count == Digest.byteCount }) else {
      throw .malformed(field: "scope.tags")
    }
    guard !kinds.isEmpty, kinds.allSatisfy({ AssetID(named: "\($0)/-")?.namespace == $0 }) else {
      throw .malformed(field: "scope.kinds")
    }
    guard fromYear <= untilYear, untilYear <= 9_999 else {
      throw .malformed(field: "scope.until_year")
    }
    guard tags.count * kinds.count * Int(untilYear - fromYear + 1) <= AuditLimits.lists else {
      throw .tooMany(field: "scope.tags × scope.kinds × years", limit: AuditLimits.lists)
    }
  }

  var namedRecords: [AssetID] { records.compactMap { AssetID(named: $0) } }

  /// The member to whom the time line is narrowed. Its value is part of the export: a name that
  /// only looks like a member's would be proven to have done nothing.
  var namedMembers: [AssetID] {
    member.isEmpty || member.hasBytes(of: Governance.actor) ? [] : [Member.asset(member)]
  }

  /// The lists of the person, each with the kind of its records. The scope must be checked.
  var lists: [(list: AssetID, kind: String)] {
    tags.flatMap { tag in
      kinds.flatMap { kind in
        (fromYear...untilYear).map { (Records.list(of: kind, tag: tag.octets, year: $0), kind) }
      }
    }
  }

  func isBeforePeriod(_ timeMs: UInt64) -> Bool { timeMs < fromMs }

  func isAfterPeriod(_ timeMs: UInt64) -> Bool { untilMs != 0 && timeMs >= untilMs }

  /// Whether the time line shows an entry.
  func includes(_ entry: AuditEntry) -> Bool {
    guard !isBeforePeriod(entry.timeMs), !isAfterPeriod(entry.timeMs) else { return false }
    // A list that the scope names itself is shown like any asset.
    guard !isOfLog || !entry.isBookkeeping else { return false }
    return member.isEmpty || entry.member.hasBytes(of: member)
      || entry.event?.asset == Member.asset(member)
  }
}
