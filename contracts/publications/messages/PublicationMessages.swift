internal import LedgerModel

/// C37: a benefit policy, a rule, a plan or a style.
enum PolicyShare: ForwardedKind {
  static let name = "policy.share"
  static let records = PublicationContract.publications

  static func carries(_ record: PublicationState) -> Bool { !CatalogueShare.carries(record) }
  static func check(_ facts: PublicationFacts) throws(Refusal) {
    try PublicationContract.check(facts)
  }
}

/// C39: a policy of another place is asked for.
enum PolicyQuery: DocumentKind {
  static let name = "policy.query"
  static let act = DocumentAct.ask
}

/// C38: a catalogue of drugs, services and consumables, or a table of codes.
enum CatalogueShare: ForwardedKind {
  static let name = "catalogue.share"
  static let records = PublicationContract.publications

  static func carries(_ record: PublicationState) -> Bool {
    [.catalogue, .codes].contains(record.facts.sort)
  }
  static func check(_ facts: PublicationFacts) throws(Refusal) {
    try PublicationContract.check(facts)
  }
}

/// C40: a catalogue of another place is asked for.
enum CatalogueQuery: DocumentKind {
  static let name = "catalogue.query"
  static let act = DocumentAct.ask
}
