internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import RecordWorkflows
package import Wording

/// A stay with its points and deductions, or a settlement by item that a case table names.
package struct PaidStay: Encodable, Sendable {
  package struct Finding: Encodable, Sendable {
    package let rule: String
    package let fund: String
    package let fen: Int64
  }

  /// A stay's row and settlements in another year.
  struct Part: Sendable {
    let row: CaseTable.Stay
    let settlements: [KeptSettlement]
  }

  private enum CodingKeys: CodingKey {
    case settlements, date, region, totalFen, pooledFen, group, days, factor, plan, weighing, value
    case advanceBp, dueFen, findings, hasUnstatedDays, deductedFen
  }

  package let settlements: [String]
  /// The day of its last settlement.
  package let date: UInt32
  /// The region code of the patient's insurance.
  package let region: String
  package let totalFen: Int64
  package let pooledFen: Int64
  package let group: String?
  package let days: Int?
  /// The factor that people chose for its points (病例系数).
  package let factor: Figure?
  /// The plan that prices it; `nil` for a stay that is paid by item, as are the next three.
  package internal(set) var plan: String?
  package internal(set) var weighing: CasePlan.Weighing?
  package internal(set) var value: Figure?
  var advanceBp: UInt32?
  var otherYear: Part?
  /// The amount that the pooled fund owes for it, before deductions.
  package internal(set) var dueFen: Int64
  package private(set) var findings: [Finding] = []
  /// Whether it is paid by the day, and no paper that the member can open states its days.
  package internal(set) var hasUnstatedDays: Bool = false
  /// By fund: the findings, as far as the fund owes anything, and the member can tell.
  package private(set) var deductedFen: [String: Int64] = [:]

  /// - Parameter settlements: At least one.
  init(_ settlements: [KeptSettlement], row: CaseTable.Stay?) {
    let facts = settlements.map(\.state.facts)
    let last = facts.max { $0.date < $1.date }
    self.settlements = settlements.map(\.name)
    date = last?.date ?? 0
    region = last?.enrolmentPlace ?? ""
    group = row?.group
    days = row?.days
    factor = row?.factor
    totalFen = facts.map(\.totalFen).sum
    pooledFen = facts.map(\.pooledFen).sum
    dueFen = pooledFen
  }

  /// The month of its last settlement.
  var month: LedgerMonth { LedgerDay(date).month }

  /// Whether people have chosen a figure of its points.
  package var isChosen: Bool {
    weighing != nil && (factor ?? .one != .one || weighing?.formula == .assessed || hasUnstatedDays)
  }

  /// The money that its row gives beyond its pooled share; below 0 if the row takes money.
  var gainFen: Int64 { dueFen - pooledFen }

  func deductedFen(of fund: RecordFund) -> Int64 { deductedFen["\(fund)"] ?? 0 }

  /// Takes its settlements' findings, once its due is known. A fund deducts at most its share of
  /// each settlement; for a stay with points, the pooled fund at most the stay's due (PT5).
  mutating func deduct(
    _ bySettlement: [String: [CaseTable.Finding]], from staySettlements: [KeptSettlement]
  ) {
    findings = settlements.flatMap { bySettlement[$0] ?? [] }.map {
      Finding(rule: $0.rule, fund: $0.fund, fen: $0.fen)
    }
    for fund in RecordFund.allCases where findings.contains(where: { $0.fund == "\(fund)" }) {
      let stated = staySettlements.map {
        (bySettlement[$0.name] ?? []).filter { $0.fund == "\(fund)" }.map(\.fen).sum
      }
      deductedFen["\(fund)"] =
        fund == .pooled && plan != nil
        ? min(stated.sum, max(0, dueFen))
        : zip(stated, staySettlements).map { min($0, max(0, $1.fen(of: fund))) }.sum
    }
  }

  /// Drops the other funds' deductions: a member without the index key cannot read their shares.
  mutating func forgetOtherFunds() {
    deductedFen = deductedFen.filter { $0.key == "\(RecordFund.pooled)" }
  }

  /// One line for each fund with findings.
  package var deductionWords: [Words] {
    RecordFund.allCases.compactMap { fund in
      let fundFindings = findings.filter { $0.fund == "\(fund)" }
      guard !fundFindings.isEmpty else { return nil }
      let stated = Fen(rawValue: fundFindings.map(\.fen).sum)
      let rules = fundFindings.map(\.rule).joined(separator: ", ")
      guard let fen = deductedFen["\(fund)"] else {
        return "findings of \(stated) yuan under \(rules) take at most the share of \(fund.label)"
      }
      return "\(Fen(rawValue: fen)) yuan of \(fund.label) are deducted, for findings of \(stated) "
        + "under \(rules)"
    }
  }

  /// The way from its figures to its due, in one line.
  package var words: Words {
    let total = Fen(rawValue: totalFen)
    let pooled = Fen(rawValue: pooledFen)
    guard let weighing, let value else { return "by item: \(pooled) of \(total) yuan" }
    let formula: Words =
      switch weighing.formula {
      case .normal: "\(weighing.terms)"
      case .low: "low costs: \(weighing.terms)"
      case .high: "high costs: \(weighing.terms)"
      case .days: "\(weighing.terms) days"
      case .assessed: "\(weighing.terms) assessed points"
      }
    let weighed: Words = factor.map { "\(formula), 病例系数 \("\($0)")" } ?? formula
    return "\("\(weighing.points)") points (\(weighed)) × \("\(value)") − (\(total) − \(pooled))"
  }
}
