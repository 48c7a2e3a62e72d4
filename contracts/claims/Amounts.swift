// Sums of the money of the three funds that a policy calculates.

extension ClaimAmounts {
  /// The funds of a policy, in the order in which they pay.
  package static let funds: [RecordFund] = [.pooled, .serious, .aid]

  /// In the order of `funds`.
  package init(_ parts: [Int64]) {
    self.init()
    (pooledFen, seriousFen, aidFen) = (parts[sum: 0], parts[sum: 1], parts[sum: 2])
  }

  package var parts: [Int64] { [pooledFen, seriousFen, aidFen] }
  package var fen: Int64 { pooledFen + seriousFen + aidFen }

  package static func + (left: Self, right: Self) -> Self {
    Self(zip(left.parts, right.parts).map(+))
  }

  package static func - (left: Self, right: Self) -> Self {
    Self(zip(left.parts, right.parts).map(-))
  }

  /// So much of the positive parts, from the first fund on.
  package func prefix(_ fen: Int64) -> Self {
    var left = max(0, fen)
    return Self(
      parts.map { part in
        let taken = min(left, max(0, part))
        left -= taken
        return taken
      })
  }
}
