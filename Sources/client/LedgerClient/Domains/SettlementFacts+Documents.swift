public import BuiltinContracts
public import Documents

/// A fact of a settlement that a file does not state.
public struct MissingFact: Error, Hashable, Sendable {
  /// What forms call it.
  public let label: String
  /// The option that names it.
  public let option: String
}

extension SettlementFacts {
  /// What a settlement's file says, and what is known besides where it does not.
  /// - Parameter known: Places and institution that files of some calls leave out.
  public init(_ settlement: Settlement, known: SettlementFacts) throws(MissingFact) {
    self.init()
    func stated(
      _ value: String?, or known: String, _ label: String, _ option: String
    ) throws(MissingFact) -> String {
      let value = value ?? known
      guard !value.isEmpty else { throw MissingFact(label: label, option: option) }
      return value
    }
    carePlace = try stated(settlement.carePlace, or: known.carePlace, "就医地", "--care-place")
    enrolmentPlace = try stated(
      settlement.enrolmentPlace, or: known.enrolmentPlace, "参保地", "--enrolment-place")
    institution = try stated(
      settlement.institution, or: known.institution, "定点医药机构编号", "--institution")
    institutionName = try stated(
      settlement.institutionName, or: known.institutionName, "定点医药机构名称", "--institution-name"
    ).asFact
    insurance = try stated(settlement.insurance, or: known.insurance, "险种类型", "--insurance")
    guard let date = settlement.date?.number ?? (known.date == 0 ? nil : known.date) else {
      throw MissingFact(label: "结算时间", option: "")
    }
    guard let total = settlement.shares.total else {
      throw MissingFact(label: "医疗费总额", option: "")
    }
    self.date = date
    totalFen = total.rawValue
    pooledFen = settlement.pooledFund.rawValue
    accountFen = (settlement.shares.account ?? .zero).rawValue
    cashFen = (settlement.shares.cash ?? .zero).rawValue
    otherFen = totalFen - pooledFen - accountFen - cashFen
    selfPaidFen = (settlement.shares.selfPaid ?? .zero).rawValue
    if let paper = settlement.invoice { invoice = "\(paper.code):\(paper.number)" }
  }
}

extension Settlement {
  /// What the pooled fund of the basic insurance paid, as a share or among the funds.
  fileprivate var pooledFund: Fen {
    let pools = ["310100", "390100"]
    let parts = funds.filter { $0.fund.map(pools.contains) ?? false }.compactMap(\.amount)
    return shares.pooled ?? parts.reduce(.zero) { $0.adding($1) ?? $0 }
  }
}
