internal import LedgerModel

/// C41: what was settled here for a person insured elsewhere.
enum SettlementShare: ForwardedKind {
  static let name = "settlement.share"
  static let records = SettlementContract.settlements

  static func carries(_ settlement: SettlementState) -> Bool { true }
  static func check(_ facts: SettlementFacts) throws(Refusal) { try facts.check() }

  /// A province gets the settlements of its own insured, and no others.
  static func place(of settlement: SettlementState, named name: String) -> String {
    settlement.facts.enrolmentPlace
  }
}

/// C09: an electronic settlement voucher.
enum VoucherReport: DocumentKind {
  static let name = "voucher.report"
  static let namedKind: String? = SettlementContract.name
}

/// C25: a voucher of another place is asked for.
enum VoucherQuery: DocumentKind {
  static let name = "voucher.query"
  static let act = DocumentAct.ask
}
