/// Multiples of a public point P, 8 KiB, which multiply it by a secret in constant time.
///
/// As in `CombTable`, an odd scalar has 256 digits of +1 or −1. Here they stand in 16 blocks of
/// 4 rows and 4 columns, at the places 16 · block + 4 · row + column. A block needs only 8 points,
/// so that each lookup can read them all.
///
/// No addition meets equal points or infinity. For a sum A · P and a term B · P that would need
/// A ± B ≡ 0 (mod n). But A ± B is made of distinct powers of two below 2²⁵⁶, each with a sign, so
/// it is neither 0 nor as far out as ±2n, and only ±n remain:
/// - Before column 0 the powers are below 2²⁵⁵, too small to reach n.
/// - In column 0, A ± B is even until block 0 is added, which comes last. And n is odd.
/// - Then A + B is the scalar, between 0 and n, and A − B is positive too. If it were n, −B would
///   be n's own term. That is negative, as bit 13 of n is clear, so the scalar would exceed n.
///
/// - Source: docs/internals/decisions.md.
package struct SecretComb: Sendable {
  /// The table of the point G.
  package static let generator = SecretComb(.generator)

  /// Eight for each block, with +1 in row 3. Bit i of an index is set if row i has +1.
  let points: [AffinePoint]

  /// Makes the table of a public key, `0x04 ‖ x ‖ y`, which must be known to lie on the curve.
  package init(validatedKey key: [UInt8]) { self.init(AffinePoint(validatedKey: key)) }

  private init(_ point: AffinePoint) {
    var powers = [JacobianPoint.infinity + point]
    for place in 0..<253 { powers.append(powers[place].doubled) }
    // The weight of each row, and twice that, which turns its digit from −1 to +1.
    let weights = AffinePoint.normalizing((0..<64).map { powers[4 * $0] })
    let turns = AffinePoint.normalizing((0..<64).map { powers[4 * $0 + 1] })
    let sums = (0..<16).flatMap { block in
      let lowerRows = 4 * block..<4 * block + 3
      var sums = [weights[lowerRows].reduce(powers[16 * block + 12]) { $0 + $1.negated }]
      for turn in turns[lowerRows] { sums += sums.map { $0 + turn } }
      return sums
    }
    points = AffinePoint.normalizing(sums)
  }

  /// Writes the 64 bytes `x ‖ y` of P times a secret of 32 bytes.
  /// - Returns: Whether they may be used: 0 < `secret` < n, and the product is on the curve.
  @inline(never)
  package func multiply(by secret: Span<UInt8>, into product: inout MutableSpan<UInt8>) -> Bool {
    var denominator = Denominator()
    let begun = multiply(by: secret, over: &denominator)
    Self.invert(&denominator)
    return Self.multiply(begun, by: &denominator, into: &product)
  }

  /// The point `scalar` · P, with a mask of -1 if 0 < `scalar` < n and the point is on the curve.
  func multiple(_ scalar: UInt256) -> (point: AffinePoint, soundMask: Int64) {
    let (sum, rangeMask) = sum(for: scalar)
    let point = sum.normalized
    return (point, point.onCurveMask & rangeMask)
  }

  /// The same point before its inversion, with a mask of -1 if `scalar` < n.
  func sum(for scalar: UInt256) -> (point: JacobianPoint, rangeMask: Int64) {
    let odd = OddScalar(scalar)
    let first = term(of: odd, block: 15, column: 3)
    var sum = JacobianPoint(x: first.x, y: first.y, z: .one)
    add(odd, blocks: 15, column: 3, to: &sum)
    counting(to: 3, with: &sum) { sum, step in
      sum = sum.doubled
      add(odd, blocks: 16, column: 2 - step, to: &sum)
    }
    return (odd.signed(sum), odd.rangeMask)
  }

  /// Adds the terms in one column of the lowest `blocks`, that of block 0 last.
  private func add(_ odd: OddScalar, blocks: Int, column: Int, to sum: inout JacobianPoint) {
    counting(to: blocks, with: &sum) { sum, step in
      sum = sum.adding(distinct: term(of: odd, block: blocks - 1 - step, column: column))
    }
  }

  /// The point that the four digits in one column of a block stand for.
  private func term(of odd: OddScalar, block: Int, column: Int) -> AffinePoint {
    let digits = odd.digits(block: block, column: column)
    let negativeMask = ~mask(ofBit: digits >> 3)
    let wanted = (digits ^ Int(negativeMask)) & 7
    var point = AffinePoint(x: .zero, y: .zero)
    counting(to: 8, with: &point) { point, index in
      let isWanted = ((index ^ wanted) &- 1) >> 3 & 1
      point = point.replaced(by: points[8 * block + index], if: mask(ofBit: isWanted))
    }
    return point.replaced(by: point.negated, if: negativeMask)
  }
}
