internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

// The handler states the kind of care and the days that the papers leave open.

extension BilledInvoices {
  /// The handler's words on the visits.
  struct Statements {
    let care: RecordCare
    /// Whether the kind of care is stated for this calculation. An earlier word keeps its bills.
    let isNew: Bool
    /// As yyyymmdd, for a day of care that is unreadable or missing; 0 for none.
    let day: UInt32
  }

  /// Gives the bills the stated kind and day of care, and notes whether each statement was used.
  /// - Parameter visits: The visits of the open files, by invoice.
  mutating func apply(
    _ stated: Statements, known: [ClaimBill], to visits: [String: InvoiceVisit], today: UInt32
  ) throws {
    applyCare(stated, known: known)
    try applyDay(stated.day, known: known, to: visits, today: today)
    let days = Set(bills.map(\.stored).filter { $0.source == .handler }.map(\.careDate))
    for day in days.union([stated.day]).sorted() where day != 0 {
      let cause = days.contains(day) ? BenefitCause.statedFact : BenefitCause.unusedOption
      notes.append(LedgerClientFault(cause, "careDate", day.dayWords))
    }
  }

  /// Whether a bill's care may have begun before its day of care.
  func needsAdmission(_ bill: VisitGrants.Bill) -> Bool {
    bill.stored.isStay || bill.stored.source == .discharge
      || statedVisit(of: bill)?.hasUnreadAdmission == true
  }

  /// Gives each stay its day of admission: the file's, else the handler's, else an earlier word.
  /// - Parameters:
  ///   - stated: For the stays whose files state none, if they end on one day; 0 for none.
  ///   - recorded: The days of the claim's recorded calculation, by invoice.
  mutating func applyAdmissions(stated: UInt32, recorded: [String: UInt32]) throws {
    var undated: [Int] = []
    for (index, bill) in bills.enumerated() {
      if let day = statedVisit(of: bill)?.beginning {
        bills[index].stored.admissionDate = day
      } else if needsAdmission(bill) {
        undated.append(index)
      }
    }
    if stated != 0, undated.isEmpty {
      notes.append(LedgerClientFault(BenefitCause.unusedOption, "admissionDate", stated.dayWords))
    }
    let isOneStay = Set(undated.map { bills[$0].stored.careDate }).count == 1
    for index in undated {
      let bill = bills[index].stored
      if stated != 0, !isOneStay || CalendarDate(number: stated) == nil || stated > bill.careDate {
        throw LedgerClientFault(BenefitCause.otherAdmission, bill.invoice, stated.dayWords)
      }
      let day = stated == 0 ? recorded[bill.invoice] ?? bill.admissionDate : stated
      bills[index].stored.admissionDate = day
      guard day != 0, stated != 0 || isOpen(bills[index]) else { continue }
      notes.append(LedgerClientFault(BenefitCause.statedFact, "admissionDate", day.dayWords))
    }
  }

  /// The handler's kind of care goes before an invoice's, and after a settlement's. Where some
  /// bills have none, it is meant for those.
  private mutating func applyCare(_ stated: Statements, known: [ClaimBill]) {
    let isForAll = stated.isNew && bills.allSatisfy { $0.stored.care != .unstated }
    let indices = bills.indices.filter { index in
      let bill = bills[index].stored
      let hadIt = known.contains { $0.invoice == bill.invoice && $0.care == stated.care }
      return stated.care != .unstated && bills[index].settlement?.statedCare == nil
        && (isForAll || hadIt || bill.care == .unstated)
    }
    for index in indices { bills[index].stored.care = stated.care }
    if stated.care != .unstated {
      let cause = indices.isEmpty ? BenefitCause.unusedOption : BenefitCause.statedFact
      notes.append(LedgerClientFault(cause, "care", stated.care.label))
    }
  }

  /// One stated day stands for one unreadable text, or else for one day of issue.
  private mutating func applyDay(
    _ stated: UInt32, known: [ClaimBill], to visits: [String: InvoiceVisit], today: UInt32
  ) throws {
    let unread = bills.map { visits[$0.stored.invoice]?.unreadDay?.asFact }
    let missing = bills.map(\.stored).map { bill in
      visits[bill.invoice] != nil && bill.source == .issue ? bill.careDate.dayWords : nil
    }
    let meant = unread.contains { $0 != nil } ? unread : missing
    let isClear = stated != 0 && Set(meant.compactMap(\.self)).count == 1
    for (index, bill) in bills.map(\.stored).enumerated() {
      guard let text = unread[index] ?? missing[index] else { continue }
      let earlier = known.first { $0.invoice == bill.invoice && $0.source == .handler }
      let day = isClear && meant[index] != nil ? stated : earlier?.careDate ?? 0
      if day == 0, unread[index] == nil { continue }
      guard CalendarDate(number: day) != nil, visits[bill.invoice]?.admitted ?? 0 <= day,
        day <= (unread[index] == nil ? bill.careDate : today)
      else { throw LedgerClientFault(BenefitCause.noDay, bill.invoice, text) }
      bills[index].stored.careDate = day
      bills[index].stored.source = .handler
    }
  }
}

extension InvoiceVisit {
  /// The day of admission, or a day of the visit that lies before the discharge.
  fileprivate var beginning: UInt32? {
    guard admitted == nil, !hasUnreadAdmission, let day, let discharged else { return admitted }
    return day < discharged ? day : nil
  }
}
