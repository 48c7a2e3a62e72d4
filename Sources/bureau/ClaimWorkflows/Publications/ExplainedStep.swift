internal import BuiltinContracts
internal import Documents
internal import RecordWorkflows

/// One layer's step of a calculation, with the policy's row.
package struct ExplainedStep: Encodable, Sendable {
  /// A further term of the row in the words of the table, with its figure for this visit.
  package struct Term: Encodable, Sendable {
    package let words: String
    package let fen: Int64
  }

  package let fund: String
  /// The row's number among the rows of the insurance, from 1.
  package let row: Int
  /// The row's conditions and bands, in the words of the table.
  package let conditions: String
  package let bands: String
  package let baseFen: Int64
  package let beforeFen: Int64
  package let deductibleFen: Int64
  package let deductedFen: Int64
  package let bandedFen: Int64
  /// The yearly cap; 0 without one.
  package let capFen: Int64
  package let usedFen: Int64
  package let dueFen: Int64
  package let terms: [Term]

  init(_ step: BenefitStep) {
    fund = "\(step.row.fund)"
    row = step.rowNumber
    conditions = step.row.conditionWords
    bands = step.row.bandWords
    baseFen = step.base.fen
    beforeFen = step.beforeFen
    deductibleFen = step.deductibleFen
    deductedFen = step.deductedFen
    bandedFen = step.bandedFen
    capFen = step.row.benefit.capFen
    usedFen = step.usedFen
    dueFen = step.dueFen
    terms = step.terms
  }
}

extension BenefitStep {
  /// The row's further terms, in the order in which they apply.
  fileprivate var terms: [ExplainedStep.Term] {
    var terms: [ExplainedStep.Term] = []
    func add(_ words: String, _ fen: Int64) { terms.append(.init(words: words, fen: fen)) }
    func kinds(_ care: [RecordCare]) -> String { care.map(\.label).joined(separator: " ") }
    if row.layer == .large { add("统筹限额以上的费用", base.leftFen) }
    if otherFundsFen != 0 { add("其他基金已支付", -otherFundsFen) }
    if row.withClassB { add("含先行自付", base.classBFen) }
    if row.withoutDeductible { add("不含起付线", -base.excludedFen) }
    if row.firstSelfPaidBp > 0 {
      add("先自付比例 \(row.firstSelfPaidBp.percent)", -base.firstSelfPaidFen)
    }
    if turn > 0 { add("第 \(turn) 次的起付线", deductibleFen) }
    if row.deductibleCapFen > 0 {
      let merged = row.deductibleCare.isEmpty ? "" : "，起付线合并 \(kinds(row.deductibleCare))"
      add("起付线上限 \(Fen(rawValue: row.deductibleCapFen))\(merged)，此前已负担", borneFen)
    }
    if row.yearlyBands { add("年度分段，此前累计", beforeFen) }
    if !row.capCare.isEmpty { add("限额合并 \(kinds(row.capCare))，本年已支付", usedFen) }
    if row.periodCapFen > 0 {
      add(
        "周期限额 \(row.period.label) \(Fen(rawValue: row.periodCapFen))，尚余",
        max(0, row.periodCapFen - periodUsedFen))
    }
    return terms
  }
}

extension PublicationRow {
  /// Such as `85%, 90% > 30000.00`.
  fileprivate var bandWords: String {
    benefit.tiers.map { $0.percent + ($0.aboveFen == 0 ? "" : " > \(Fen(rawValue: $0.aboveFen))") }
      .joined(separator: ", ")
  }
}
