internal import CSM2Lanes

extension SecretComb {
  /// `SM2_LANES_SUM_WORDS` words.
  private typealias Lanes = InlineArray<108, UInt64>

  /// Begins four products, as `multiply(by:over:)` does for each 32 bytes of `secrets` in turn.
  /// Requires `SignatureLanes.isAvailable`. The lanes spoil less than one product in 2³⁰.
  @inline(never)
  package func multiply(
    byFour secrets: Span<UInt8>, over denominator: inout Denominator
  ) -> InlineArray<4, Product> {
    func secret(_ lane: Int) -> UInt256 {
      UInt256(reading: secrets.extracting(droppingFirst: lane * UInt256.byteCount))
    }
    let scalars: InlineArray = [
      OddScalar(secret(0)), OddScalar(secret(1)), OddScalar(secret(2)), OddScalar(secret(3)),
    ]
    var lanes = Lanes(repeating: 0)
    precondition(lanes.count == SM2_LANES_SUM_WORDS, "the lanes have room")
    // The order of `sum(for:)`, in which no addition meets equal points.
    unsafe step(sm2_lanes_begin, &lanes, scalars, block: 15, column: 3)
    add(scalars, blocks: 15, column: 3, to: &lanes)
    counting(to: 3, with: &lanes) { lanes, done in
      unsafe withUnsafeMutableBytes(of: &lanes) { unsafe sm2_lanes_double($0.baseAddress) }
      add(scalars, blocks: 16, column: 2 - done, to: &lanes)
    }
    var sums = InlineArray<12, UInt256>(repeating: .zero)
    unsafe withUnsafeMutableBytes(of: &sums) { sums in
      unsafe withUnsafeBytes(of: &lanes) { unsafe sm2_lanes_end($0.baseAddress, sums.baseAddress) }
    }
    func product(_ lane: Int) -> Product {
      let (x, y, z) = (sums[3 * lane], sums[3 * lane + 1], sums[3 * lane + 2])
      let prime = FieldElement.prime
      let isReduced =
        x.subtracting(prime).carry & y.subtracting(prime).carry & z.subtracting(prime).carry
      let sum = JacobianPoint(
        x: .init(montgomery: x), y: .init(montgomery: y), z: .init(montgomery: z))
      return Product(
        scalars[lane].signed(sum), rangeMask: scalars[lane].rangeMask & isReduced,
        over: &denominator)
    }
    return [product(0), product(1), product(2), product(3)]
  }

  private func add(
    _ scalars: InlineArray<4, OddScalar>, blocks: Int, column: Int, to lanes: inout Lanes
  ) {
    counting(to: blocks, with: &lanes) { lanes, done in
      unsafe step(sm2_lanes_add, &lanes, scalars, block: blocks - 1 - done, column: column)
    }
  }

  /// Hands a block's points and each lane's digits to a function of the lanes.
  @inline(__always)
  private func step(
    _ function: (UnsafeMutableRawPointer?, UnsafeRawPointer?, UInt32) -> Void,
    _ lanes: inout Lanes, _ scalars: InlineArray<4, OddScalar>, block: Int, column: Int
  ) {
    func digits(_ lane: Int) -> UInt32 {
      UInt32(truncatingIfNeeded: scalars[lane].digits(block: block, column: column) << (8 * lane))
    }
    let all = digits(0) | digits(1) | digits(2) | digits(3)
    unsafe points.withUnsafeBufferPointer { points in
      let eight = points.extracting(8 * block..<8 * block + 8)
      unsafe withUnsafeMutableBytes(of: &lanes) {
        unsafe function($0.baseAddress, eight.baseAddress, all)
      }
    }
  }
}
