package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import Wire

/// A settlement with the closed part of its value, which only keepers see. That part has the
/// particulars: the kind and day of care, the eligible amount, and what each fund paid.
package struct KeptSettlement: Sendable {
  package let name: String
  package let state: SettlementState
  package let closed: RecordClosed
  package var particulars: SettlementParticulars?
  /// The meaning of a province's own code of its insurance.
  package fileprivate(set) var meantInsurance: String?
  /// The particulars in the opened message of a settlement that has no details.
  private var message: SettlementParticulars?
  /// The funds' money that the opened message does not bear out.
  private var doubtedFen: Int64 = 0
  /// The fund that a trial calculation assumes to have paid `unknownPayerFen`.
  package var assumedPayer: SettlementFundLine.Payer = .unknown

  package init?(_ value: ProvenValue) {
    guard value.asset.namespace == Settlements.name,
      let state = SettlementState(stored: value.value)
    else { return nil }
    name = value.asset.key
    self.state = state
    closed = value.closedPart ?? RecordClosed()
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

  /// The part of the subsidy for large amounts (大额) in the money for serious illness.
  package var largeFen: Int64? {
    hasDetails && knowsFunds ? details.largeFen + assumedFen(.large) : nil
  }

  /// The money of which nobody has said which fund paid it.
  package var unknownPayerFen: Int64 {
    knowsFunds ? fen(ofLines: .unknown) + doubtedFen : state.otherFundsFen
  }

  /// All of `unknownPayerFen` if the assumed payer is one of these, or else 0. The pooled fund is
  /// possible only if a line lies outside the message's stated sums.
  package func assumedFen(_ payers: SettlementFundLine.Payer...) -> Int64 {
    let isPossible = assumedPayer != .pooled || details.lines.contains { !$0.inSum }
    return isPossible && payers.contains(assumedPayer) ? unknownPayerFen : 0
  }

  package var hasOpenInsurance: Bool { meantInsurance == nil && state.facts.ownInsurance != nil }

  package func fen(ofLines payer: SettlementFundLine.Payer) -> Int64 {
    details.lines.filter { $0.payer == payer }.map(\.fen).sum
  }

  /// Whether `supply` may divide its funds otherwise.
  package var mayChangeFunds: Bool {
    guard knowsFunds else { return true }
    if hasDetails { return !details.lines.isEmpty }
    return state.unfundedFen > 0 || (particulars?.funds.otherFundsFen ?? 0) > 0
  }

  /// The settlement with the money that its message leaves in doubt. That is the message's open
  /// money, plus what it gives the funds beyond the stored particulars. If the message does not
  /// divide the funds, all that is stored for "other funds" is in doubt.
  /// - Parameter message: `nil` if the member cannot open it.
  func compared(with message: SettlementParticulars?) -> KeptSettlement {
    var checked = self
    checked.message = message
    if message?.hasFunds == true {
      var byMessage = self
      byMessage.particulars = message
      checked.doubtedFen = byMessage.unknownPayerFen + max(0, byMessage.paid.fen - paid.fen)
    } else {
      checked.doubtedFen = particulars?.funds.otherFundsFen ?? 0
    }
    return checked
  }

  package var statedCare: RecordCare? { particulars?.care == .unstated ? nil : particulars?.care }

  package var unknownCare: OwnCode? { unknownCodes.first { $0.list == .care } }

  /// The stated kind of care, or else the invoice's. Invoices of all kinds say 门诊 or 住院, so these
  /// words do not explain an unknown code.
  package func care(billedAs billed: RecordCare) -> RecordCare {
    let isOpen = unknownCare != nil && [.outpatient, .inpatient].contains(billed)
    return statedCare ?? (isOpen ? .unstated : billed)
  }

  /// The eligible amount (政策范围内); `nil` also for a figure that only fills its field, as earlier
  /// programs stored it.
  package var eligibleFen: Int64? { particulars.flatMap { state.facts.eligible($0.eligibleFen) } }

  /// The settlement's kind of care, or all kinds that it may have.
  package var possibleCare: [RecordCare] {
    if let statedCare { return [statedCare] }
    return switch details.clearedAs {
    case .inpatient: [.inpatient, .maternity]
    case .outpatient, .pharmacy: RecordCare.stated.filter { $0 != .inpatient }
    default: RecordCare.stated
    }
  }

  /// The province's own codes in the settlement that have no published meaning.
  package var unknownCodes: [OwnCode] {
    ((message ?? particulars)?.ownCodes(of: name, isUnknown: true) ?? [])
      + [state.facts.ownInsurance].compactMap { meantInsurance == nil ? $0 : nil }
  }

  package func fen(of fund: RecordFund) -> Int64 {
    Int64(clamping: fund.fen(in: state.amounts(closed)))
  }
}

extension RemoteLedger {
  /// The settlements with the published meanings of their provinces' own codes. Every reader
  /// applies the meanings, so no amount waits for a settler's `supply`.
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
  /// The tag of its person, if the member may see one.
  package var patient: [UInt8]? { closed.subjects.first { $0.part == .person }?.tag.octets }

  /// The day of care, or else the day of the settlement.
  package var careDate: UInt32 { particulars?.careDate ?? state.facts.date }
  package var careDay: LedgerDay { LedgerDay(careDate) }

  /// The money that the pooled fund, serious illness and aid paid at the hospital: their stated
  /// amounts, plus the open money if one of them is its assumed payer.
  package var paid: ClaimAmounts {
    let funds = particulars?.funds ?? SettlementFunds()
    let pooledFen = state.facts.pooledFen + fen(ofLines: .pooled)
    let stated = ClaimAmounts([pooledFen, funds.seriousFen, funds.aidFen])
    let assumed = ClaimAmounts([
      assumedFen(.pooled), assumedFen(.serious, .large), assumedFen(.aid),
    ])
    return stated + assumed
  }
}
