internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

/// The catalogues that divide a claim's invoices, each as of its day of care.
struct Catalogues: Sendable {
  /// A quantity of 1, as `Deduction` counts it: in 0.0001.
  private static let oneUnit: Int64 = 10_000

  private let ledger: RemoteLedger
  private let names: [String]
  private let codes: [String]
  /// Whether a person named the only catalogue, and gets an error if it does not hold.
  private let isNamed: Bool
  /// Whether the catalogues are all that may apply, and no person has named them.
  var isAutomatic: Bool = false
  private var states: [String: PublicationState] = [:]

  init(_ names: [String], codes: [String], isNamed: Bool, on ledger: RemoteLedger) async throws {
    self.ledger = ledger
    self.names = names
    self.codes = codes
    self.isNamed = isNamed && names.count == 1
    // The versions are read before any code: the contract refuses the assessment if its catalogue
    // has changed since.
    for name in names + codes {
      states[name] = try await ledger.existing(PublicationState.self, Publications.asset(name))
    }
  }

  /// Divides each bill's charges into four parts: above the price limit, the patient's first share
  /// of class B, not covered, and eligible. The assessment gets the sums of the claim's own bills.
  ///
  /// The charges come from the sealed files, not from copies that somebody brings.
  /// - Parameter own: The bills whose parts make the claim's total.
  func divide(_ papers: inout BilledInvoices, own: Range<Int>, into result: inout AssessedClaim)
    async throws
  {
    var sum = Deduction()
    var used: [String] = []
    for (index, bill) in papers.bills.enumerated() {
      let charges = try await papers.charges(of: bill)
      let divided = try await divide(charges, of: bill, in: papers)
      let holding = holding(for: bill)
      let listing = divided.lines.map(\.catalogue).filter { !$0.isEmpty }
      guard !listing.isEmpty || !holding.isEmpty else {
        let day = bill.stored.careDate
        throw LedgerClientFault(ApplicationCause.noCatalogue, "catalogue", day.dayWords)
      }
      // A repeated calculation needs a catalogue for each day, also one that lists nothing.
      for name in listing.isEmpty ? Array(holding.prefix(1)) : listing where !used.contains(name) {
        used.append(name)
      }
      papers.bills[index].stored.eligibleFen = divided.sum.eligibleFen
      papers.bills[index].stored.classBFen = divided.sum.firstSelfPaidFen
      guard own ~= index else { continue }
      sum = sum + divided.sum
      result.lines += zip(charges, divided.lines).map(DividedLine.init)
      result.isListed = result.isListed || !listing.isEmpty
    }
    result.calculation.catalogues = used
    result.calculation.codes = codes
    guard !own.isEmpty, let first = used.first else { return }
    result.assessment.catalogue = first
    result.assessment.version = states[first]?.head.version ?? 0
    result.assessment.overLimitFen = sum.overLimitFen
    result.assessment.classBFen = sum.firstSelfPaidFen
    result.assessment.uncoveredFen = sum.uncoveredFen
    result.assessment.eligibleFen = sum.eligibleFen
  }

  /// The parts of one bill; `nil` if its file is closed, or the catalogues cannot divide it.
  func parts(of bill: VisitGrants.Bill, in papers: BilledInvoices) async throws -> Deduction? {
    guard papers.isOpen(bill), hold(for: bill) else { return nil }
    do {
      let divided = try await divide(papers.charges(of: bill), of: bill, in: papers)
      return divided.lines.allSatisfy(\.catalogue.isEmpty) ? nil : divided.sum
    } catch  where error.stopsCalculation {
      return nil
    }
  }

  /// Whether any catalogue applies to a bill's day of care and its patient's region.
  func hold(for bill: VisitGrants.Bill) -> Bool { !holding(for: bill).isEmpty }

  private func holding(for bill: VisitGrants.Bill) -> [String] {
    names.filter { holds($0, on: bill.stored.careDay) && applies($0, to: bill) }
  }

  private func divide(
    _ charges: [HospitalCharge], of bill: VisitGrants.Bill, in papers: BilledInvoices
  ) async throws -> DividedCharges {
    let day = bill.stored.careDay
    let institutions = Set(papers.bills.map(\.invoice.facts.institution))
    let otherInstitutions = institutions.subtracting([bill.invoice.facts.institution])
    let codeTables = codes.filter {
      (isNamed || holds($0, on: day)) && !otherInstitutions.contains($0.settlementNumber)
    }
    guard let date = day.date, isNamed || hold(for: bill) else {
      throw LedgerClientFault(ApplicationCause.noCatalogue, "catalogue", day.number.dayWords)
    }
    let divided = try await ledger.divide(
      charges, by: isNamed ? names : holding(for: bill), codes: codeTables, on: date)
    for (charge, line) in zip(charges, divided.lines) where charge.quantity == nil {
      // A charge needs its quantity only if it would exceed the price limit as a single unit.
      let asOneUnit = Deduction(
        of: charge.amount.rawValue, quantity: Self.oneUnit, by: line.meaning)
      guard asOneUnit.overLimitFen > 0 else { continue }
      throw LedgerClientFault(BenefitCause.noQuantity, bill.stored.invoice, line.code)
    }
    return divided
  }

  private func holds(_ name: String, on day: LedgerDay) -> Bool {
    guard let state = states[name], state.status == .inForce else { return false }
    return state.facts.firstDay <= day
      && (state.facts.untilDate == 0 || day.number <= state.facts.untilDate)
  }

  /// A catalogue of another part of the patient's province counts only if a person named it.
  private func applies(_ name: String, to bill: VisitGrants.Bill) -> Bool {
    let region = bill.homeRegion
    guard name.province == region.province, !name.regionContains(region) else { return true }
    return !isAutomatic && (names.count == 1 || region.regionContains(String(name.prefix(6))))
  }
}
