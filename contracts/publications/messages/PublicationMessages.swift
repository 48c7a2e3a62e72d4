/// C37: a benefit policy.
enum PolicyShare: DocumentKind { static let name = "policy.share" }

/// C39: a policy of another place is asked for.
enum PolicyQuery: DocumentKind {
  static let name = "policy.query"
  static let act = DocumentAct.ask
}

/// C38: a catalogue of drugs, services and consumables.
enum CatalogueShare: DocumentKind { static let name = "catalogue.share" }

/// C40: a catalogue of another place is asked for.
enum CatalogueQuery: DocumentKind {
  static let name = "catalogue.query"
  static let act = DocumentAct.ask
}
