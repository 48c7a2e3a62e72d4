internal import LedgerModel

/// M01: an archive, or its new version.
enum ArchiveNews: ForwardedKind {
  static let name = "archive.put"
  static let records = ArchiveContract.archives

  static func carries(_ archive: ArchiveState) -> Bool { archive.status == .filed }
  static func check(_ facts: ArchiveFacts) throws(Refusal) { try facts.check() }
}

/// M02: the end of an archive.
enum ArchiveRevocation: ForwardedKind {
  static let name = "archive.revoke"
  static let records = ArchiveContract.archives

  static func carries(_ archive: ArchiveState) -> Bool { archive.status != .filed }
  static func check(_ facts: ArchiveFacts) throws(Refusal) { try facts.check() }
}
