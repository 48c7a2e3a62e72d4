/// M01: an enrolment archive.
enum ArchiveNews: DocumentKind {
  static let name = "archive.put"
  static let kind = "archive"
}

/// M02: the end of an enrolment archive.
enum ArchiveRevocation: DocumentKind {
  static let name = "archive.revoke"
  static let kind = "archive"
  static let act = DocumentAct.revoke
}
