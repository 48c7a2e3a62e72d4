package import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier

/// A settlement with the closed part of its value.
package struct KeptSettlement: Sendable {
  package let name: String
  package let state: SettlementState
  package let closed: RecordClosed
  package var particulars: SettlementParticulars?
  /// The meaning of a province's own code of its insurance.
  package fileprivate(set) var meantInsurance: String?
  /// For one without details: its opened message, and the funds that this does not bear out.
  private var message: SettlementParticulars?
  private var doubtedFen: Int64 = 0
  /// The fund for whose money a trial calculation takes the open funds.
  package var assumedPayer: SettlementFundLine.Payer = .unknown

  package init?(_ value: ProvenValue) {
    guard value.asset.namespace == Settlements.name,
      let state = SettlementState(stored: value.value)
    else { return nil }
    (name, self.state, closed) = (value.asset.key, state, value.closedPart ?? RecordClosed())
    particulars = closed.particulars(as: SettlementParticulars.self)
  }

  /// Whether it is known which funds paid its `other_fen`.
  package var knowsFunds: Bool { state.facts.otherFen == 0 || particulars?.hasFunds == true }

  package var hasDetails: Bool { particulars?.hasDetails == true }
  var ownCodes: [OwnCode] { particulars?.ownCodes(of: name) ?? [] }
  private var details: SettlementDetails { particulars?.details ?? SettlementDetails() }

  /// The counter's own figures; `nil` where the message states none.
  package var deductedFen: Int64? { details.statesDeducted ? details.deductedFen : nil }
  package var classBFen: Int64? { details.statesClassB ? details.classBFen : nil }
  package var isRetired: Bool? {
    let details = message?.details ?? details
    return details.retired == details.working ? nil : details.retired
  }

  /// The part of 大额 in the money for serious illness.
  package var largeFen: Int64? {
    hasDetails && knowsFunds ? details.largeFen + assumedFen(.large) : nil
  }

  /// The money of which nobody has said which fund paid it.
  package var openFundsFen: Int64 {
    knowsFunds ? fen(ofLines: .unknown) + doubtedFen : state.otherFundsFen
  }

  /// A message's stated sums rule out the pooled fund.
  package func assumedFen(_ payers: SettlementFundLine.Payer...) -> Int64 {
    let isPossible = assumedPayer != .pooled || details.lines.contains { !$0.inSum }
    return isPossible && payers.contains(assumedPayer) ? openFundsFen : 0
  }

  package var hasOpenInsurance: Bool { meantInsurance == nil && state.facts.ownInsurance != nil }

  package func fen(ofLines payer: SettlementFundLine.Payer) -> Int64 {
    details.lines.filter { $0.payer == payer }.map(\.fen).sum
  }

  /// Whether `supply` may divide its funds otherwise.
  package var mayChangeFunds: Bool {
    guard knowsFunds else { return true }
    return hasDetails
      ? !details.lines.isEmpty : state.unfundedFen > 0 || particulars?.funds.otherFundsFen ?? 0 > 0
  }

  /// - Parameter message: `nil` if the member cannot open it.
  func compared(with message: SettlementParticulars?) -> KeptSettlement {
    var (checked, read) = (self, self)
    (checked.message, read.particulars) = (message, message)
    checked.doubtedFen =
      message?.hasFunds == true
      ? read.openFundsFen + max(0, read.paid.fen - paid.fen) : particulars?.funds.otherFundsFen ?? 0
    return checked
  }

  package var statedCare: RecordCare? { particulars?.care == .unstated ? nil : particulars?.care }

  package var unknownCare: OwnCode? { unknownCodes.first { $0.list == .care } }

  /// Invoices of all kinds say 门诊 or 住院, so these words do not explain an unknown code.
  package func care(billedAs billed: RecordCare) -> RecordCare {
    let isOpen = unknownCare != nil && [.outpatient, .inpatient].contains(billed)
    return statedCare ?? (isOpen ? .unstated : billed)
  }

  /// `nil` also for a figure that only fills its field, as earlier programs stored it.
  package var eligibleFen: Int64? { particulars.flatMap { state.facts.eligible($0.eligibleFen) } }

  /// Its kind of care, or all that it may have.
  package var possibleCare: [RecordCare] {
    if let statedCare { return [statedCare] }
    return switch details.clearedAs {
    case .inpatient: [.inpatient, .maternity]
    case .outpatient, .pharmacy: RecordCare.stated.filter { $0 != .inpatient }
    default: RecordCare.stated
    }
  }

  package var unknownCodes: [OwnCode] {
    ((message ?? particulars)?.ownCodes(of: name, isUnknown: true) ?? [])
      + [state.facts.ownInsurance].compactMap { meantInsurance == nil ? $0 : nil }
  }

  package func fen(of fund: RecordFund) -> Int64 {
    Int64(clamping: fund.fen(in: state.amounts(closed)))
  }
}

extension RemoteLedger {
  /// Every reader applies the meanings, so no amount waits for a settler's `supply`.
  package func applyingMeanings(to settlements: [KeptSettlement]) async throws -> [KeptSettlement] {
    let meanings = try await meanings(
      of: settlements.flatMap(\.ownCodes) + settlements.compactMap(\.state.facts.ownInsurance))
    guard !meanings.isEmpty else { return settlements }
    return settlements.map { settlement in
      var meant = settlement
      meant.particulars = settlement.particulars?.applying(meanings, of: settlement.name)
      meant.meantInsurance = settlement.state.facts.ownInsurance.flatMap { meanings[$0] }
      return meant
    }
  }

  package func settlements(named names: [String]) async throws -> [KeptSettlement] {
    try await allValues(of: names.map(Settlements.asset)).compactMap {
      $0.flatMap(KeptSettlement.init)
    }
  }
}

extension KeptSettlement {
  package var careDate: UInt32 { particulars?.careDate ?? state.facts.date }

  package var paid: ClaimAmounts {
    let funds = particulars?.funds ?? SettlementFunds()
    return ClaimAmounts([
      state.facts.pooledFen + fen(ofLines: .pooled), funds.seriousFen, funds.aidFen,
    ])
      + ClaimAmounts([assumedFen(.pooled), assumedFen(.serious, .large), assumedFen(.aid)])
  }
}
