package import Cryptography
internal import LedgerModel

/// AU7. Counts whom the records of a time line concern, as its entries pass.
struct AffectedCount {
  private var records: DistinctTexts
  private var persons: DistinctTexts
  private var unattributed: Int = 0

  init(_ suite: any CryptoSuite) {
    records = DistinctTexts(suite)
    persons = DistinctTexts(suite)
  }

  var affected: AuditFindings.Affected {
    AuditFindings.Affected(persons: persons.count, unattributed: unattributed)
  }

  /// The records that something happened to, unless earlier entries had them. Public ones concern
  /// nobody.
  mutating func newRecords(in entries: [AuditEntry]) -> [AssetID] {
    entries.compactMap(\.event?.asset).filter { $0.isRestrictedRecord && records.insert("\($0)") }
  }

  mutating func count(_ entries: [AuditEntry], by evidence: Evidence) throws(AuditFault) {
    for record in newRecords(in: entries) {
      let tags = try evidence.tags(of: record)
      for tag in tags { persons.insert(tag) }
      if tags.isEmpty { unattributed += 1 }
    }
  }
}

/// Tells new texts from known ones. It keeps half of each one's digest, and not the text.
package struct DistinctTexts {
  private let suite: any CryptoSuite
  private var known: Set<SIMD2<UInt64>> = []

  package init(_ suite: any CryptoSuite) { self.suite = suite }

  package var count: Int { known.count }

  /// - Returns: Whether the text is new.
  @discardableResult
  package mutating func insert(_ text: String) -> Bool {
    let bytes = Array(text.utf8)
    let digest = suite.hash(bytes.span)
    return known.insert(SIMD2(digest.firstWord, digest.lastWord)).inserted
  }
}
