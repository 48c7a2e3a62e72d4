package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import SwiftProtobuf
internal import Wording

// Cells that can be read, and hardly mean what they say.
extension TypedRow {
  /// Refuses a cell that changes no amount beside the row's other cells.
  func checkEffects() throws(DocumentFault) {
    func refuse(_ column: TableColumn, if isIdle: Bool, remedy: String) throws(DocumentFault) {
      guard isIdle else { return }
      let place = cells.place(of: column)
      let text = try cells.text(column) ?? ""
      throw DocumentFault(
        code: "table.unknown_value", place: place, value: text,
        description: "\(place) has “\(text)”, which has no effect in this row.", remedy: remedy)
    }
    let isListed = !row.laterDeductiblesFen.isEmpty
    for (column, isStated) in [
      (Column.deductible, isListed), (Column.again, row.hasAgain),
      (Column.deductibleCap, row.deductibleCapFen > 0),
    ] {
      try refuse(
        column, if: isStated && row.yearly,
        remedy: "Under 年度, write one 起付线 for the year. For one at each visit, choose 每次 or 年度分段.")
    }
    try refuse(
      Column.again, if: row.hasAgain && isListed,
      remedy: "Leave it empty: the list under 起付线 has the later visits.")
    try refuse(
      Column.deductibleCap, if: row.deductibleCapFen > 0 && deductibles.allSatisfy { $0 == 0 },
      remedy: "Fill in the 起付线 that it limits, or leave it empty.")
    try refuse(
      Column.deductibleCare, if: !row.deductibleCare.isEmpty && row.deductibleCapFen == 0,
      remedy: "Fill in the 起付线上限 that these kinds of care share, or leave it empty.")
    try refuse(
      Column.capCare,
      if: !row.capCare.isEmpty && !row.yearly && !row.yearlyBands && row.benefit.capFen == 0,
      remedy: "Fill in the 年度限额 that these kinds of care share, or choose 年度 or 年度分段.")
    for (column, kinds) in [
      (Column.deductibleCare, row.deductibleCare), (Column.capCare, row.capCare),
    ] {
      try refuse(
        column, if: !kinds.isEmpty && (row.care.isEmpty || kinds.allSatisfy(row.care.contains)),
        remedy: "Name further kinds of care: those of the row's 医疗类别 are always added up.")
    }
    try refuse(
      Column.periodCap, if: row.benefit.capFen > 0 && row.periodCapFen > row.benefit.capFen,
      remedy: "Write less than the 年度限额, and check the units of both.")
    try refuse(
      Column.base, if: row.withoutDeductible && row.layer == .pooled,
      remedy: "Write 不含起付线 in the row of a later fund, whose base then lacks the 起付线 of 统筹.")
  }

  /// Refuses a figure that is out of scale, as one in 万 is that has lost its unit.
  func checkUnits() throws(DocumentFault) {
    let filled = Column.bands.filter { (try? cells.text($0.above)) != nil }
    guard !isReached, let column = row.columnOutOfScale(bands: filled) else { return }
    let place = cells.place(of: column)
    let text = try cells.text(column) ?? ""
    throw DocumentFault(
      code: "table.unlikely_figure", place: place, value: text,
      description: "\(place) has “\(text)”, which is out of scale for its row.",
      remedy:
        "Check its unit: write 150000 or 15万, 85%, a list as 800 400, and a band's 起点 from 0. "
        + "If it is right, add a visit that this row pays to the sheet 算例.")
  }

  private var deductibles: [Int64] {
    [row.benefit.deductibleFen, row.again.deductibleFen] + row.laterDeductiblesFen
  }
}

extension PublicationBenefit {
  /// Refuses a figure that a policy's table would refuse as out of scale.
  package func checkUnits() throws {
    let row = PublicationRow.with { $0.benefit = self }
    guard let column = row.columnOutOfScale(bands: PolicyColumn.bands) else { return }
    throw Objection(
      "table.unlikely_figure: the \(column.label) is out of scale: write yuan and percent, as "
        + "150000 and 85. If it is right, import a table with a worked example (算例)")
  }
}

extension PublicationRow {
  private typealias Column = PolicyColumn

  /// The first column whose figure is too small or too large to be meant.
  /// - Parameter bands: The columns of the row's further bands.
  fileprivate func columnOutOfScale(bands: [(above: TableColumn, ratio: TableColumn)])
    -> TableColumn?
  {
    let firstDeductibleFen = benefit.deductibleFen
    let isSerious = fund == .serious
    // The least limit of a year: 1,000 yuan where stays are paid, and else 100.
    let leastLimitFen: Int64 = isSerious || care.contains(.inpatient) ? 100_000 : 10_000
    let leastPeriodLimitFen = leastLimitFen / 20
    let leastDeductibleFen: Int64 = isSerious ? 10_000 : 500
    let hugeDeductibleFen: Int64 = 10_000_000
    let onePercentBp: UInt32 = 100
    func isDeductible(_ fen: Int64) -> Bool { fen == 0 || fen >= leastDeductibleFen }
    func isLimit(_ fen: Int64) -> Bool { fen == 0 || fen >= max(leastLimitFen, firstDeductibleFen) }
    func isShare(_ share: UInt32) -> Bool { share == 0 || share > onePercentBp }
    var all: [(column: TableColumn, fits: Bool)] = [
      // `800,400` reads as one amount, and `12 500` as a list.
      (
        Column.deductible,
        isDeductible(firstDeductibleFen)
          && (layer == .serious || firstDeductibleFen < hugeDeductibleFen)
      ),
      (
        Column.deductible,
        laterDeductiblesFen.allSatisfy { isDeductible($0) && $0 <= firstDeductibleFen }
      ),
      (Column.again, isDeductible(again.deductibleFen)),
      (Column.deductibleCap, deductibleCapFen == 0 || deductibleCapFen >= firstDeductibleFen),
      (Column.cap, isLimit(benefit.capFen)),
      (Column.periodCap, periodCapFen == 0 || periodCapFen >= leastPeriodLimitFen),
      (Column.ratio, isShare(benefit.tiers[0].ratioBp)),
      (Column.firstShare, isShare(firstSelfPaidBp)),
    ]
    for (band, tier) in zip(bands, benefit.tiers.dropFirst()) {
      all += [(band.above, isLimit(tier.aboveFen)), (band.ratio, isShare(tier.ratioBp))]
    }
    return all.first { !$0.fits }?.column
  }
}
