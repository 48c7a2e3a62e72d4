package import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows

/// A patient's right to an insurance on each day of a stay (CL25).
package struct Entitlement {
  private static let daysOfYear: Int = 365

  package let standings: Standings
  package let insurance: String
  /// The region of the claim's agency.
  package let region: String

  package init(standings: Standings, insurance: String, region: String) {
    self.standings = standings
    self.insurance = insurance
    self.region = region
  }

  /// The stay's last day on which the patient was entitled; without one, its day of care.
  func day(of bill: ClaimBill) -> UInt32 {
    let days = standings.changes(within: bill).map(Standings.day(before:)) + [bill.careDate]
    return days.last { obstacle(on: $0) == nil } ?? bill.careDate
  }

  /// The region of the enrolment.
  func home(on day: UInt32) -> String? {
    standings.enrolment(in: insurance, of: region, on: day)?.place
  }

  /// The days within a stay on which the right begins, ends, or passes to another region.
  package func openFacts(of bill: ClaimBill) -> [OpenFact] {
    standings.changes(within: bill).compactMap { day in
      let before = Standings.day(before: day)
      guard (obstacle(on: before) == nil) == (obstacle(on: day) == nil) else {
        return OpenFact(OpenFact.partOfStay, bill.invoice, day.dayWords)
      }
      guard obstacle(on: day) == nil, home(on: before) != home(on: day) else { return nil }
      return OpenFact(OpenFact.changedInStay, bill.invoice, day.dayWords)
    }
  }

  /// The last day in the year before a discharge on which the right began, ended or moved, in
  /// words. Only the day of admission tells whether that was within the stay.
  func change(inYearBefore bill: ClaimBill) -> String? {
    var stay = bill
    stay.admissionDate = Standings.day(bill.careDate, plus: -Self.daysOfYear)
    return openFacts(of: stay).last?.value
  }

  /// A day that stands for the admission of a stay whose file is closed.
  ///
  /// Version 3 of the rules keeps no day of admission. So without the file, a handler's reason for
  /// the end of the right shows that the stay began before it.
  /// - Returns: The last entitled day, or 0.
  func admission(of bill: ClaimBill, statedIn claims: [String], _ session: Session) async throws
    -> UInt32
  {
    let isStay = bill.source == .discharge || bill.care == .inpatient
    guard isStay, !claims.isEmpty, obstacle(on: bill.careDate) != nil else { return 0 }
    var endless = bill
    endless.admissionDate = 1
    guard let end = openFacts(of: endless).last,
      try await StatedReasons(in: claims, session).reason(for: end) != nil
    else { return 0 }
    return day(of: endless)
  }

  /// Refuses a visit on none of whose days the patient had the right.
  /// - Returns: The doubts that reviewers are told.
  func check(_ bills: [ClaimBill], on ledger: RemoteLedger) async throws -> [LedgerClientFault] {
    var notes: [LedgerClientFault] = []
    for bill in bills {
      let day = day(of: bill)
      if let cause = obstacle(on: day) {
        throw LedgerClientFault(cause, bill.invoice, day.dayWords)
      }
      if Set(standings.entries(.enrolment, on: day).map(\.scope)).isSuperset(of: ["310", "390"]) {
        notes.append(LedgerClientFault(BenefitCause.twoEnrolments, bill.invoice, day.dayWords))
      }
    }
    guard !standings.knowsEnrolment, !bills.isEmpty else { return notes }
    let unknown = LedgerClientFault(BenefitCause.noEnrolment, "insurance", insurance)
    guard try await !ledger.standing().settings.safeguards.contains(.enrolments) else {
      throw unknown
    }
    return [unknown]
  }

  /// The reason why the patient has no right on a day; `nil` if there is none.
  private func obstacle(on day: UInt32) -> Refusal.Code? {
    standings.obstacle(in: insurance, of: region, on: day)
  }
}
