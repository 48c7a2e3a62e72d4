internal import Projection

/// The double claims that a desk has stopped. A refused rehearsal leaves nothing on the ledger, so
/// these are in the desk's state: rows for each month, and a mark for each that is known.
struct StoppedClaims: Sendable {
  struct Stop: Codable, Sendable {
    let invoice: String
    /// The organisation of the member who was refused.
    let unit: String
    let timeMs: Int64
    let fen: Int64
    /// The code of the refusal.
    let code: String
    /// The invoice's value in each grouping of reports.
    let groups: [String]
  }

  /// The most stops of one month.
  private static let stopsMax: Int = 10_000

  let store: any StateAccess

  /// Whether a stop with this mark was kept. Blocks.
  func has(_ mark: String) throws -> Bool { try store.read { try $0.row(.stopMarks, mark) != nil } }

  /// Keeps a stop, unless one with the same mark was kept. Blocks.
  /// - Parameter mark: Hexadecimal digits that stand for its invoice and unit.
  func add(_ stop: Stop, in month: Int64, mark: String) throws {
    try store.write { rows in
      guard try rows.row(.stopMarks, mark) == nil,
        try rows.count(.stops(in: month)) < Self.stopsMax
      else { return }
      try rows.set(.stopMarks, mark, to: "yes")
      try rows.store(stop, .stops(in: month), mark)
    }
  }

  /// The stops of a unit in a month, the newest first. Blocks.
  func all(of unit: String?, in month: Int64) throws -> [Stop] {
    // An earlier release may have left a line that was cut off.
    let stops: [Stop] = try store.read { try $0.all(.stops(in: month)) }
      .compactMap { try? $0.decoded() }
    return stops.filter { $0.unit == unit }.sorted { $0.timeMs > $1.timeMs }
  }
}

extension Desk {
  /// The posts of a bureau share them.
  var stoppedClaims: StoppedClaims { StoppedClaims(store: logins.state.store) }
}
