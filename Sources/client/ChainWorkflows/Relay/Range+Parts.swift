extension Range<UInt64> {
  /// Consecutive ranges of at most `count` numbers each.
  func parts(of count: UInt64) -> [Range<UInt64>] {
    stride(from: lowerBound, to: upperBound, by: Int(count)).map { start in
      start..<Swift.min(start + count, upperBound)
    }
  }
}
