// Divides and adds amounts of fen, so that no fen is lost in rounding.

extension Int64 {
  /// Divides the amount in proportion to some weights. Each part is amount × weight ÷ the sum of
  /// the weights, rounded towards zero. The largest part takes the odd fen, so the parts add up.
  /// - Returns: `nil` if the weights make 0.
  package func apportioned(by weights: [Int64]) -> [Int64]? {
    let totalWeight = weights.reduce(Int128(0)) { $0 + Int128($1) }
    let largest = weights.indices.max { weights[$0].magnitude < weights[$1].magnitude }
    guard totalWeight != 0, let largest else { return nil }
    var parts = weights.map { Int64(clamping: Int128(self) * Int128($0) / totalWeight) }
    parts[largest] &+= parts.reduce(self, &-)
    return parts
  }

  /// Divides the amount in order: each part takes what remains, up to its limit. A negative amount
  /// or limit counts as 0, and what exceeds all limits is left out.
  package func filling(_ limits: [Int64]) -> [Int64] {
    var remaining = Swift.max(0, self)
    return limits.map { limit in
      let part = Swift.min(remaining, Swift.max(0, limit))
      remaining -= part
      return part
    }
  }
}

extension [Int64] {
  package var sum: Int64 { reduce(0, &+) }
}
