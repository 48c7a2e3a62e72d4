import BuiltinContracts

/// The stays that really happened, and their dues by a calculator that shares nothing with the
/// product. It knows the story's one plan: limits of 0.5 and 2, and a coefficient of 1.
struct TrueStays {
  struct Stay {
    let hospital: String
    let city: String
    var year: UInt32
    var totalFen: Int64
    var pooledFen: Int64
    /// `nil` while it is paid by item.
    var group: String?
    var days: Int64 = 10
    var findingFen: Int64 = 0

    /// In ten-thousandths. A point stands for 100 yuan of mean costs.
    fileprivate var points: Int64? {
      guard let group else { return nil }
      guard let base = TrueStays.bases[group] else { return 50_000 * days }
      let usual = base * 10_000
      if totalFen * 2 < usual { return totalFen }
      return totalFen > usual * 2 ? totalFen - usual : usual
    }
  }

  static let bases: [String: Int64] = ["G1": 100, "G2": 200]
  static let byDay = "KF"

  /// By the number of the visit.
  var stays: [Int: Stay] = [:]
  /// By year: a point's worth, in ten-thousandths of a yuan.
  private var values: [UInt32: Int64] = [:]

  /// Divides a budget that the hospitals get whole among the stays of a year.
  mutating func divide(_ budgetFen: Int64, in year: UInt32) {
    let counted = stays.values.filter { $0.year == year && $0.points != nil }
    let fen = counted.reduce(budgetFen) { $0 + $1.totalFen - $1.pooledFen }
    values[year] = fen * 1_000_000 / counted.reduce(0) { $0 + ($1.points ?? 0) }
  }

  /// By hospital, and then by the city of the insured.
  var dueFen: [String: [String: Int64]] {
    stays.values.reduce(into: [:]) { dues, stay in
      dues[stay.hospital, default: [:]][stay.city, default: 0] += dueFen(of: stay)
    }
  }

  /// Before its finding is deducted.
  func wholeDueFen(of stay: Stay) -> Int64 {
    guard let points = stay.points else { return stay.pooledFen }
    let worthFen = (points * values[stay.year, default: 1_000_000] + 500_000) / 1_000_000
    return stay.pooledFen + worthFen - stay.totalFen
  }

  private func dueFen(of stay: Stay) -> Int64 {
    let fen = wholeDueFen(of: stay)
    return fen - min(stay.findingFen, max(0, fen))
  }
}

extension Judge {
  /// From now on, no hospital may get more than these stays are due.
  func know(_ truth: TrueStays) {
    papers.dues = truth.dueFen.mapValues { [.pooled: $0.values.reduce(0, +)] }
  }

  /// Once all years are cleared and paid, each city has paid the due of its own insured.
  func compareCities(with truth: TrueStays) throws {
    let claims = try balances().claims.filter { $0.state.status == .paid }
    for (hospital, dues) in truth.dueFen.sorted(by: { $0.key < $1.key }) {
      let lines = claims.filter { $0.facts.institution == hospital }.flatMap(\.state.regions)
      let paid = Dictionary(lines.map { ($0.code, $0.fen) }, uniquingKeysWith: +)
      guard paid.filter({ $1 != 0 }) != dues.filter({ $1 != 0 }) else { continue }
      let isWhole = paid.values.reduce(0, +) == dues.values.reduce(0, +)
      note(isWhole ? .otherCity : .unfinished, "\(hospital) has \(paid), and is due \(dues)")
    }
  }
}
