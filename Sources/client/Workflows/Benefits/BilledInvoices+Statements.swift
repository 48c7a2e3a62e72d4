internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel

extension BilledInvoices {
  /// The handler's words on the visits.
  struct Statements {
    let care: RecordCare
    /// Whether the kind of care is stated for this calculation. An earlier word keeps its bills.
    let isNew: Bool
    /// As yyyymmdd, for an unreadable day of care; 0 for none.
    let day: UInt32
  }

  /// The handler's kind of care goes before an invoice's, and after a settlement's. Where some
  /// bills have none, it is meant for those.
  mutating func apply(_ stated: Statements, known: [ClaimBill]) {
    let isForAll = stated.isNew && bills.allSatisfy { $0.stored.care != .unstated }
    let places = bills.indices.filter { place in
      let bill = bills[place].stored
      let hadIt = known.contains { $0.invoice == bill.invoice && $0.care == stated.care }
      return stated.care != .unstated && bills[place].settlement?.statedCare == nil
        && (isForAll || hadIt || bill.care == .unstated)
    }
    for place in places { bills[place].stored.care = stated.care }
    if stated.care != .unstated {
      let cause = places.isEmpty ? BenefitCause.unusedOption : BenefitCause.statedFact
      notes.append(LedgerClientFault(cause, "care", stated.care.label))
    }
    let days = Set(bills.map(\.stored).filter { $0.source == .handler }.map(\.careDate))
    for day in days.union([stated.day]).sorted() where day != 0 {
      let cause = days.contains(day) ? BenefitCause.statedFact : BenefitCause.unusedOption
      notes.append(LedgerClientFault(cause, "careDate", day.dayWords))
    }
  }
}
