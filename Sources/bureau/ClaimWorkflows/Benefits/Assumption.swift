internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

/// One way to fill in what a year's records leave open. If none changes an amount, that amount does
/// not depend on the open facts.
struct Assumption {
  private var care: RecordCare = .unstated
  private(set) var payer: SettlementFundLine.Payer = .unknown
  /// Whether an unknown insurance is the claim's.
  private var isSameInsurance: Bool = false

  /// All assumptions, each with the refusal of an amount that it changes. A fact comes alone
  /// before it is combined.
  /// - Parameters:
  ///   - own: The settlements of the claim's bills.
  ///   - care: Whether the other visits' kinds of care can change an amount.
  static func all(
    about visits: [PersonYear.Visit], _ own: [KeptSettlement], in insurance: String, care: Bool
  ) -> [(assumption: Assumption, fault: LedgerClientFault)] {
    var all: [(assumption: Assumption, fault: LedgerClientFault)] = []
    func vary<Value>(
      _ fact: WritableKeyPath<Assumption, Value>, over values: [Value], _ list: OwnCode.List,
      of settlement: KeptSettlement?, _ record: String
    ) {
      let fault =
        settlement?.unknownCodes.first { $0.list == list }?.fault
        ?? LedgerClientFault(BenefitCause.yearOpen, "record", record)
      for var assumption in [Assumption()] + all.map(\.assumption) {
        for value in values {
          assumption[keyPath: fact] = value
          all.append((assumption, fault))
        }
      }
    }
    if let open = (own + visits.compactMap(\.settlement)).first(where: { $0.unknownPayerFen > 0 }) {
      vary(
        \.payer, over: [.pooled, .large, .serious, .aid, .other], .fund, of: open,
        "\(Settlements.asset(open.name))")
    }
    if care, let open = visits.first(where: { $0.care == .unstated }) {
      vary(\.care, over: RecordCare.stated, .care, of: open.settlement, open.record)
    }
    if let open = visits.first(where: { $0.insurance != insurance }) {
      vary(\.isSameInsurance, over: [true], .insurance, of: open.settlement, open.record)
    }
    return all
  }

  /// Whether a visit of an unknown insurance counts for the claim's.
  func joins(_ visit: PersonYear.Visit) -> Bool {
    isSameInsurance && visit.settlement?.hasOpenInsurance == true
  }

  func care(of visit: PersonYear.Visit) -> RecordCare {
    let isPossible = visit.settlement?.possibleCare.contains(care) != false
    return visit.care == .unstated && isPossible ? care : visit.care
  }
}

extension BenefitTable {
  /// Later stays and short limits count by kind of care, even in a row that names none.
  var mayReadCare: Bool { needsFourthRules || rows.contains { !$0.care.isEmpty } }
}
