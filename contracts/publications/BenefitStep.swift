// P7. The arithmetic of one row for one visit.

/// The costs to which a row's deductible and bands apply.
package struct BenefitBase: Hashable, Sendable {
  /// The costs that the earlier layers leave to this one.
  package let leftFen: Int64
  /// Added under 含先行自付.
  package let classBFen: Int64
  /// The pooled fund's deductible, taken off under 不含起付线.
  package let excludedFen: Int64
  /// Taken off by 先自付比例.
  package let firstSelfPaidFen: Int64
  package let fen: Int64

  /// `nil` if the row needs a figure that is not known.
  init?(of leftFen: Int64?, by row: PublicationRow?, classBFen: Int64?, deductedFen: Int64?) {
    guard let leftFen, let added = row?.withClassB == true ? classBFen : 0,
      let excluded = row?.withoutDeductible == true ? deductedFen : 0
    else { return nil }
    let whole = max(0, leftFen + added - excluded)
    self.leftFen = leftFen
    self.classBFen = added
    excludedFen = excluded
    firstSelfPaidFen = whole.share(row?.firstSelfPaidBp ?? 0)
    fen = whole - firstSelfPaidFen
  }
}

/// The figures that lead to one layer's due for a visit.
package struct BenefitStep: Hashable, Sendable {
  package let row: PublicationRow
  /// From 1.
  package let rowNumber: Int
  package let base: BenefitBase
  /// The money of funds that no table has, if the base is without it.
  package let otherFundsFen: Int64
  /// The bases that came before it in the same bands.
  package private(set) var beforeFen: Int64 = 0
  /// From 1, among the year's visits of its kind of care; 0 if the row does not count them.
  package private(set) var turn: Int = 0
  /// The row's deductible for this visit, and the part of it that this visit bears.
  package private(set) var deductibleFen: Int64 = 0
  package private(set) var deductedFen: Int64 = 0
  /// The deductibles that earlier visits bore under 起付线上限.
  package private(set) var borneFen: Int64 = 0
  /// By the bands, before the caps.
  package private(set) var bandedFen: Int64 = 0
  /// This layer's money in the other visits of the year, and in those of the row's period.
  package private(set) var usedFen: Int64 = 0
  package private(set) var periodUsedFen: Int64 = 0

  /// - Parameters:
  ///   - claimedFen: Under a single benefit, the eligible amount of the claim's earlier visits.
  ///   - statedFen: The deductible that an earlier visit is known to have borne.
  init(
    _ row: PublicationRow, number: Int, _ base: BenefitBase, of visit: BenefitVisit,
    in year: BenefitYear, claimedFen: Int64? = nil, statedFen: Int64? = nil
  ) throws(BenefitGap) {
    self.row = row
    rowNumber = number
    self.base = base
    otherFundsFen = row.fund == .aid ? visit.otherFundsFen : 0
    beforeFen = claimedFen ?? 0
    try read(year[row.layer], for: visit)
    // The bands run over `beforeFen + base.fen`, and the visit gets what its own base adds. A
    // yearly or a claim's deductible lies at the start of that range, and a visit's own deductible
    // begins at `beforeFen`.
    var bands = row.benefit
    bands.capFen = 0
    if row.yearly || claimedFen != nil {
      deductedFen = max(0, min(base.fen, deductibleFen - beforeFen))
    } else {
      let open = row.deductibleCapFen > 0 ? row.deductibleCapFen - borneFen : .max
      deductedFen = max(0, min(base.fen, statedFen ?? min(deductibleFen, open)))
      bands.deductibleFen = beforeFen + deductedFen
    }
    bandedFen = bands.paid(of: beforeFen + base.fen) - bands.paid(of: beforeFen)
  }

  package var dueFen: Int64 {
    min(
      bandedFen, capLeftFen, row.periodCapFen > 0 ? max(0, row.periodCapFen - periodUsedFen) : .max)
  }

  /// The costs after the yearly cap is reached, or in a last band of 0%: the base of 大额.
  var beyondFen: Int64 {
    let tiers = row.benefit.tiers
    let end = beforeFen + base.fen
    var capLeft = capLeftFen
    for (index, tier) in tiers.enumerated() {
      let start = max(tier.aboveFen, beforeFen + deductedFen)
      let isLast = index + 1 == tiers.count
      let costs = max(0, min(end, isLast ? end : tiers[index + 1].aboveFen) - start)
      if isLast, index > 0, tier.ratioBp == 0 { return costs }
      if costs.share(tier.ratioBp) > capLeft {
        // The rest of the cap pays for `capLeft ÷ ratio` of the costs, rounded half up.
        let ratio = Int128(tier.ratioBp)
        let wholeBp: Int128 = 10_000
        let paidForFen = (2 * Int128(capLeft) * wholeBp + ratio) / (2 * ratio)
        return end - start - Int64(paidForFen)
      }
      capLeft -= costs.share(tier.ratioBp)
    }
    return 0
  }

  /// The part of the yearly cap that the year's other visits have left.
  private var capLeftFen: Int64 {
    row.benefit.capFen > 0 ? max(0, row.benefit.capFen - usedFen) : .max
  }

  /// Takes the year's figures. One that the row does not need may be unknown.
  private mutating func read(_ year: [BenefitYear.Entry], for visit: BenefitVisit)
    throws(BenefitGap)
  {
    let (row, care) = (row, visit.conditions.care)
    func entries(with further: [RecordCare]) -> [BenefitYear.Entry] {
      year.filter { row.care.isEmpty || row.care.contains($0.care) || further.contains($0.care) }
    }
    func alike(_ entries: [BenefitYear.Entry]) throws(BenefitGap) -> [BenefitYear.Entry] {
      guard care != .unstated || entries.isEmpty else { throw .care }
      return entries.filter { $0.care == care }
    }
    let capped = entries(with: row.capCare)
    if row.yearly || row.yearlyBands { beforeFen = try capped.filter(\.isEarlier).sum(\.baseFen) }
    usedFen = try capped.sum { $0.heldFen ?? (row.benefit.capFen > 0 ? nil : 0) }
    let isAgain = row.hasAgain && entries(with: []).contains(where: \.isEarlier)
    deductibleFen = isAgain ? row.again.deductibleFen : row.benefit.deductibleFen
    if !row.laterDeductiblesFen.isEmpty {
      turn = try alike(year.filter(\.isEarlier)).count + 1
      deductibleFen = row.laterDeductiblesFen.prefix(turn - 1).last ?? deductibleFen
    }
    if row.deductibleCapFen > 0 {
      borneFen = try entries(with: row.deductibleCare).filter(\.isEarlier).sum(\.deductedFen)
    }
    if let period = row.period.containing(visit.day) {
      let within = year.filter { row.period.containing($0.day) == period }
      periodUsedFen = try alike(within).sum(\.heldFen)
    }
  }
}

extension PublicationRow.Period {
  /// A number for the period of a day within its year; `nil` if each visit has its own.
  fileprivate func containing(_ day: UInt32) -> UInt32? {
    switch self {
    case .day: day
    case .month: day / 100
    case .quarter: (day / 100 % 100 + 2) / 3
    default: nil
    }
  }
}

extension [BenefitYear.Entry] {
  fileprivate func sum(_ figure: (Element) -> Int64?) throws(BenefitGap) -> Int64 {
    var sum: Int64 = 0
    for entry in self {
      guard let fen = figure(entry) else { throw .other(entry.name) }
      sum += fen
    }
    return sum
  }
}
