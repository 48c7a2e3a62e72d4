/// A consent to records of another chain: a registrar there grants the same.
enum AuthorisationNews: DocumentKind {
  static let name = "authorisation.put"
  static let kind = "authorisation"
}

/// The end of such a consent.
enum AuthorisationRevocation: DocumentKind {
  static let name = "authorisation.revoke"
  static let kind = "authorisation"
  static let act = DocumentAct.revoke
}
