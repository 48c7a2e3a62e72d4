// P7. The year's other visits in each layer. A figure that a hospital or a calculation stated
// counts. The others follow from the table of the visit's day, or stay unknown.

/// Another visit of the same person, insurance and year.
package struct OtherVisit: Hashable, Sendable {
  package var visit: BenefitVisit
  /// Whether it stands before the visit that is calculated. A later or reversed visit only holds
  /// money.
  package var isEarlier: Bool
  /// For a `BenefitGap`.
  package var name: String = ""
  /// The table of its day; `nil` for the one that calculates.
  package var table: BenefitTable?
  /// The figures that were stated, in the order of the layers.
  package var deductedFen: [Int64?] = []
  package var dueFen: [Int64?] = []

  package init(_ visit: BenefitVisit, isEarlier: Bool) {
    (self.visit, self.isEarlier) = (visit, isEarlier)
  }

  /// An earlier visit that was paid as these steps say.
  package init(_ visit: BenefitVisit, paidBy steps: [BenefitStep]) {
    self.init(visit, isEarlier: true)
    self.visit.holds = steps.dues
    (deductedFen, dueFen) = (steps.byLayer(\.deductedFen), steps.byLayer(\.dueFen))
  }
}

struct BenefitYear {
  /// One visit in one layer. `nil` means that nobody knows.
  struct Entry {
    let name: String
    let care: RecordCare
    let day: UInt32
    let isEarlier: Bool
    var baseFen: Int64?
    var deductedFen: Int64?
    var dueFen: Int64?
    var beyondFen: Int64?
    var heldFen: Int64?
  }

  private let table: BenefitTable
  private var entries: [[Entry]] = BenefitLayer.allCases.map { _ in [] }

  init(_ visits: [OtherVisit], under table: BenefitTable) {
    self.table = table
    for visit in visits { add(visit) }
  }

  subscript(layer: BenefitLayer) -> [Entry] { entries[layer.rawValue] }

  /// A fund's first layer holds its money up to its due, and its last layer holds the rest.
  private mutating func add(_ other: OtherVisit) {
    var rest = other.visit.eligibleFen
    for (fund, money) in zip(ClaimAmounts.funds, other.visit.holds.parts) {
      if fund == .aid { rest -= other.visit.otherFundsFen }
      let layers = BenefitLayer.allCases.filter { $0.fund == fund && table.layers.contains($0) }
      var taken: Int64? = 0
      for layer in layers {
        let left = layer == .large ? self[.pooled].last?.beyondFen : taken.map { rest - $0 }
        var entry = entry(of: other, in: layer, leftFen: left)
        let isRest = layer == layers.last || money == 0
        entry.heldFen = isRest ? taken.map { money - $0 } : entry.dueFen.map { min(money, $0) }
        taken = entry.heldFen
        entries[layer.rawValue].append(entry)
      }
      rest -= money
    }
  }

  /// A figure is known if all rows that may match the visit agree on it.
  private func entry(of other: OtherVisit, in layer: BenefitLayer, leftFen: Int64?) -> Entry {
    let visit = other.visit
    var entry = Entry(
      name: other.name, care: visit.conditions.care, day: visit.day, isEarlier: other.isEarlier,
      baseFen: leftFen.map { max(0, $0) })
    guard table.needsFourthRules else { return entry }
    let rows = (other.table ?? table).possibleRows(of: layer, for: visit.conditions)
    let (stated, pooled) = (other.deductedFen[layer], self[.pooled].last?.deductedFen)
    let bases = rows.map {
      BenefitBase(of: leftFen, by: $0, classBFen: visit.classBFen, deductedFen: pooled)
    }
    let steps = zip(rows, bases).map { row, base -> BenefitStep? in
      guard let row, let base else { return nil }
      return try? BenefitStep(row, number: 0, base, of: visit, in: self, statedFen: stated)
    }
    func agreed(_ figure: (BenefitStep) -> Int64) -> Int64? {
      zip(rows, steps).map { $0 == nil ? 0 : $1.map(figure) }.agreed
    }
    (entry.baseFen, entry.beyondFen) = (bases.map { $0?.fen }.agreed, agreed(\.beyondFen))
    entry.deductedFen = stated ?? agreed(\.deductedFen)
    entry.dueFen = other.dueFen[layer] ?? agreed(\.dueFen)
    return entry
  }
}

extension BenefitTable {
  /// The rows that may be the first to match, with `nil` if it may be that none matches. The pooled
  /// fund has a row for each visit that was paid.
  fileprivate func possibleRows(of layer: BenefitLayer, for conditions: VisitConditions)
    -> [PublicationRow?]
  {
    var possible: [PublicationRow?] = []
    for row in rows where row.layer == layer {
      let matches = try? row.matches(conditions)
      if matches != false { possible.append(row) }
      if matches == true { return possible }
    }
    return layer == .pooled && !possible.isEmpty ? possible : possible + [nil]
  }
}

extension [Int64?] {
  fileprivate subscript(layer: BenefitLayer) -> Int64? { dropFirst(layer.rawValue).first ?? nil }

  fileprivate var agreed: Int64? { Set(self).count == 1 ? self[0] : nil }
}
