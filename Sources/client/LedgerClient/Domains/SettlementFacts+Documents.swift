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
    // A voucher without a settlement has only a total.
    if let share = settlement.unstatedShare, settlement.id != nil {
      throw MissingFact(label: share, option: "")
    }
    self.date = date
    totalFen = total.rawValue
    pooledFen = (settlement.pooledFund ?? .zero).rawValue
    accountFen = (settlement.shares.account ?? .zero).rawValue
    cashFen = (settlement.shares.cash ?? .zero).rawValue
    // The rest: other funds, and what is no fund, such as the institution's own share.
    let rest = [pooledFen, accountFen, cashFen].reduce(Int128(totalFen)) { $0 - Int128($1) }
    otherFen = Int64(clamping: rest)
    selfPaidFen = (settlement.shares.selfPaid ?? .zero).rawValue
    if let paper = settlement.invoice { invoice = "\(paper.code):\(paper.number)" }
  }
}
