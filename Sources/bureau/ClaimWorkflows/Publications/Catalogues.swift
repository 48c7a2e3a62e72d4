internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

/// The catalogues that divide a claim's invoices, each as of its day of care.
struct Catalogues: Sendable {
  private let ledger: RemoteLedger
  private let names: [String]
  private let codes: [String]
  /// Whether a person named the only catalogue, and is told if it does not hold.
  private let isNamed: Bool
  /// Whether they are all that may apply, and nobody's choice.
  var isChosen: Bool = false
  private var states: [String: PublicationState] = [:]

  init(_ names: [String], codes: [String], isNamed: Bool, on ledger: RemoteLedger) async throws {
    (self.ledger, self.names, self.codes) = (ledger, names, codes)
    self.isNamed = isNamed && names.count == 1
    // First: the contract refuses the assessment if its catalogue has changed since.
    for name in names + codes {
      states[name] = try await ledger.existing(PublicationState.self, Publications.asset(name))
    }
  }

  /// Divides the sealed files, not copies that somebody brings.
  /// - Parameter own: The bills whose parts make the claim's total.
  func divide(_ papers: inout BilledInvoices, own: Range<Int>, into result: inout AssessedClaim)
    async throws
  {
    var (sum, used) = (Deduction(), [String]())
    for (place, bill) in papers.bills.enumerated() {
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
      papers.bills[place].stored.eligibleFen = divided.sum.eligibleFen
      papers.bills[place].stored.classBFen = divided.sum.firstSelfPaidFen
      guard own ~= place else { continue }
      sum = sum + divided.sum
      result.lines += zip(charges, divided.lines).map(DividedLine.init)
      result.isListed = result.isListed || !listing.isEmpty
    }
    (result.calculation.catalogues, result.calculation.codes) = (used, codes)
    guard !own.isEmpty, let first = used.first else { return }
    (result.assessment.catalogue, result.assessment.version) = (
      first, states[first]?.head.version ?? 0
    )
    (result.assessment.overLimitFen, result.assessment.classBFen) = (
      sum.overLimitFen, sum.firstSelfPaidFen
    )
    (result.assessment.uncoveredFen, result.assessment.eligibleFen) = (
      sum.uncoveredFen, sum.eligibleFen
    )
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

  /// Whether any of them applies to a bill's day of care and its patient's region.
  func hold(for bill: VisitGrants.Bill) -> Bool { !holding(for: bill).isEmpty }

  private func holding(for bill: VisitGrants.Bill) -> [String] {
    names.filter { holds($0, on: bill.stored.careDate) && applies($0, to: bill) }
  }

  private func divide(
    _ charges: [HospitalCharge], of bill: VisitGrants.Bill, in papers: BilledInvoices
  ) async throws -> DividedCharges {
    let day = bill.stored.careDate
    let institutions = Set(papers.bills.map(\.invoice.facts.institution))
    let others = institutions.subtracting([bill.invoice.facts.institution])
    let ownCodes = codes.filter {
      (isNamed || holds($0, on: day)) && !others.contains($0.settlementNumber)
    }
    guard let date = CalendarDate(number: day), isNamed || hold(for: bill) else {
      throw LedgerClientFault(ApplicationCause.noCatalogue, "catalogue", day.dayWords)
    }
    let divided = try await ledger.divide(
      charges, by: isNamed ? names : holding(for: bill), codes: ownCodes, on: date)
    for (charge, line) in zip(charges, divided.lines) where charge.quantity == nil {
      let one = Deduction(of: charge.amount.rawValue, quantity: 10_000, by: line.meaning)
      guard one.overLimitFen > 0 else { continue }
      throw LedgerClientFault(BenefitCause.noQuantity, bill.stored.invoice, line.code)
    }
    return divided
  }

  private func holds(_ name: String, on day: UInt32) -> Bool {
    guard let state = states[name], state.status == .inForce else { return false }
    return state.facts.fromDate <= day
      && (state.facts.untilDate == 0 || day <= state.facts.untilDate)
  }

  /// That of another part of the patient's province counts only if a person named it.
  private func applies(_ name: String, to bill: VisitGrants.Bill) -> Bool {
    let region = bill.homeRegion
    guard name.province == region.province, !name.regionContains(region) else { return true }
    return !isChosen && (names.count == 1 || region.regionContains(String(name.prefix(6))))
  }
}
