extension Int64 {
  /// Divides the amount in proportion to some weights. The largest part takes the odd fen.
  /// - Returns: `nil` if the weights make 0.
  package func apportioned(by weights: [Int64]) -> [Int64]? {
    let whole = weights.reduce(Int128(0)) { $0 + Int128($1) }
    let largest = weights.indices.max { weights[$0].magnitude < weights[$1].magnitude }
    guard whole != 0, let largest else { return nil }
    var parts = weights.map { Int64(clamping: Int128(self) * Int128($0) / whole) }
    parts[largest] &+= parts.reduce(self, &-)
    return parts
  }

  /// Fills rooms in their order, as far as the amount reaches.
  package func filling(_ rooms: [Int64]) -> [Int64] {
    var left = Swift.max(0, self)
    return rooms.map { room in
      let part = Swift.min(left, Swift.max(0, room))
      left -= part
      return part
    }
  }
}

extension [Int64] {
  package var sum: Int64 { reduce(0, &+) }
}
