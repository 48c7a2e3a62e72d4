package import BuiltinContracts
internal import Clocks
internal import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// The treatment that an invoice bills, and its comparison with the person's other records. It
/// reads nothing: its callers bring the files.
/// - Source: docs/spec/35-claims.md, "One visit, two invoices".
package struct Treatment: Sendable {
  package enum Verdict: Sendable { case same, different, unknown }
  /// The thing that must not be paid twice. A claim and its MAKE_UP take several bills of a visit.
  package enum Scope: Sendable { case visit, bill }

  /// A typed total may be rounded to the yuan.
  package static let roundingFen: Int64 = 100

  package let invoice: InvoiceState
  /// The visit that the file names; `nil` if the file is not open.
  package var visit: InvoiceVisit?
  /// A claim's calculation of the invoice. A handler wrote it, so it tells no bills apart.
  package var bill: ClaimBill?

  package init(_ invoice: InvoiceState, visit: InvoiceVisit? = nil, bill: ClaimBill? = nil) {
    self.invoice = invoice
    self.visit = visit
    self.bill = bill
  }

  private var facts: InvoiceFacts { invoice.facts }

  /// Compares the treatment with that of another invoice of its person.
  func compare(with other: Treatment, by scope: Scope) -> Verdict {
    if scope == .visit, mayShareVisit(with: other.invoice), sharesVisit(with: other) {
      return .same
    }
    guard other.invoice.counts, !other.invoice.isRed else { return .different }
    let mayBeSame = resembles(other.invoice) && !isToldApart(from: other)
    return mayBeSame || mayRepeatPaper(other, by: scope) ? .unknown : .different
  }

  /// Compares the invoice with a settlement, if neither names the other. They are the same with
  /// equal totals and days at most a week apart. The verdict is unknown if the days are further
  /// apart but near, or the totals differ by less than a yuan. An e-invoice with such a total must
  /// be of that week (Z16).
  /// - Parameter isReissue: The settlement's own invoice is reversed. A reissue may come late.
  package func compare(with settlement: SettlementState, isReissue: Bool = false) -> Verdict {
    let fen = settlement.facts.totalFen
    let day = settlement.facts.date
    guard !settlement.isReleased(from: invoice.asset.key) else { return .different }
    let hasSameTotal = facts.amountFen == fen
    if isReissue { return hasSameTotal && facts.issueDate >= day ? .same : .different }
    guard hasTotal(near: fen), TreatmentDays.near(facts.issueDate) ~= day,
      let issued = CalendarDate(number: facts.issueDate), let settled = CalendarDate(number: day)
    else { return .different }
    let isClose = abs(issued.daysSince1970 - settled.daysSince1970) <= TreatmentDays.toIssue
    if hasSameTotal { return isClose ? .same : .unknown }
    return isClose || invoice.hasTyped ? .unknown : .different
  }

  /// Whether a settlement of the same person may take this ended invoice's place, also with another
  /// total. This check serves where no open file of a new invoice can tell (CL18).
  /// - Parameter reversal: `nil` if the day is not known.
  package func mayBeReplaced(by settlement: KeptSettlement, reversedOn reversal: UInt32?) -> Bool {
    let state = settlement.state
    let careDate = settlement.careDate
    let margin = TreatmentDays.toIssue
    guard compare(with: state) == .different else { return true }
    guard state.facts.institution == facts.institution, !state.isReleased(from: invoice.asset.key)
    else { return false }
    let billedCareDate = bill.flatMap { $0.source == .issue ? nil : $0.careDate }
    let firstDay =
      billedCareDate ?? TreatmentDays.around(facts.issueDate, before: margin, after: 0).lowerBound
    if firstDay <= careDate, careDate <= max(firstDay, facts.issueDate) { return true }
    // A message without a day of care has the day of its settlement in that place.
    let isToldApart =
      careDate < state.facts.date && (careDate > facts.issueDate || billedCareDate != nil)
    guard !isToldApart, state.facts.date >= facts.issueDate else { return false }
    return reversal.map {
      TreatmentDays.around($0, before: margin, after: margin) ~= state.facts.date
    } ?? true
  }

  /// Whether the files can change the verdict on another invoice.
  package func needsFiles(for other: InvoiceState, by scope: Scope) -> Bool {
    scope == .visit && mayShareVisit(with: other) || other.counts && resembles(other)
  }

  /// Whether the totals are within a yuan, and the days of issue within 62 days.
  private func resembles(_ other: InvoiceState) -> Bool {
    hasTotal(near: other.facts.amountFen) && !other.isRed
      && TreatmentDays.near(facts.issueDate) ~= other.facts.issueDate
  }

  private func hasTotal(near fen: Int64) -> Bool { abs(facts.amountFen - fen) < Self.roundingFen }

  /// Whether another invoice can be of the same visit. A visit's number holds within an
  /// institution, but a replacement may name the institution by another code.
  private func mayShareVisit(with other: InvoiceState) -> Bool {
    guard !other.isRed, other.facts.issueDate >= visit?.firstDay ?? 0 else { return false }
    if facts.institution == other.facts.institution { return true }
    return !other.counts && resembles(other)
  }

  private func sharesVisit(with other: Treatment) -> Bool {
    let hasEnded = !other.invoice.counts
    if hasEnded, !facts.settled.id.isEmpty, facts.settled.id == other.facts.settled.id {
      return true
    }
    let follows = hasEnded && facts.issueDate >= other.facts.issueDate
    let hasSameTotal = facts.amountFen == other.facts.amountFen
    guard let visit, let theirs = other.visit else { return hasEnded && hasSameTotal }
    // A replacement may have a serial number of its own.
    if follows, visit.firstDay == theirs.firstDay, visit.firstDay != nil || hasSameTotal {
      return true
    }
    // Files that do not tell are taken for an invoice and its replacement.
    return visit.isSame(as: theirs) ?? follows
  }

  /// Whether the files, or two papers' days of issue, show different bills. Finance and insurance
  /// know an institution by different codes, so the codes tell nothing.
  private func isToldApart(from other: Treatment) -> Bool {
    if invoice.hasTyped, other.invoice.hasTyped, facts.issueDate != other.facts.issueDate {
      return true
    }
    guard let visit, let theirs = other.visit else { return false }
    return visit.differs(from: theirs)
  }

  /// Whether a paper may repeat the other bill. People type a paper's number and days, so one that
  /// differs may be a mistake.
  private func mayRepeatPaper(_ other: Treatment, by scope: Scope) -> Bool {
    guard invoice.hasTyped || other.invoice.hasTyped else { return false }
    let isNear = hasTotal(near: other.facts.amountFen)
    if isNear, facts.number == other.facts.number { return true }
    if let bill, let theirs = other.bill, bill.careDate == theirs.careDate,
      isNear || scope == .visit && bill.isOfOneStay(with: theirs)
    {
      return true
    }
    let isOnlyOnePaper = invoice.hasTyped != other.invoice.hasTyped
    let isOfOneDay = facts.issueDate == other.facts.issueDate
    return facts.institution == other.facts.institution && resembles(other.invoice)
      && (isOnlyOnePaper || isOfOneDay)
  }
}

/// An invoice beside another one of its person.
package struct TreatmentPair: Sendable {
  package var own: Treatment
  package var other: Treatment
  package let scope: Treatment.Scope

  package init(own: Treatment, other: Treatment, scope: Treatment.Scope) {
    self.own = own
    self.other = other
    self.scope = scope
  }

  package var verdict: Treatment.Verdict { own.compare(with: other, by: scope) }
  package var needsFiles: Bool { own.needsFiles(for: other.invoice, by: scope) }
  /// Whether both files name one visit.
  package var isCertain: Bool { other.visit.flatMap { own.visit?.isSame(as: $0) } ?? false }
  /// The invoices whose files are needed, and not open.
  package var closed: [InvoiceState] {
    [own, other].filter { needsFiles && $0.visit == nil && $0.invoice.hasFile }.map(\.invoice)
  }
}

extension InvoiceState {
  package var hasFile: Bool { !isAnnulled && !head.contents.isEmpty }
}

extension ClaimBill {
  package var isStay: Bool { care == .inpatient || care == .unstated && source == .discharge }

  /// Whether two bills of one person and institution are of stays with the same last day.
  package func isOfOneStay(with other: ClaimBill) -> Bool {
    isStay && other.isStay && careDate == other.careDate
  }
}
