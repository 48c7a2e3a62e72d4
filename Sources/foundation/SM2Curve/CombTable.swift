/// Multiples of a point P, from which any other multiple is summed in a few steps.
///
/// An odd scalar is written with the binary digits +1 and −1, in rows of `columns` digits. Each
/// column then stands for one of the points Σ ±2^(row · columns) · P. The table holds those whose
/// top digit is +1; the others are their negatives.
///
/// Time and memory accesses depend on the scalar, so it must never be a secret.
package struct CombTable: Sendable {
  /// The number of rows.
  package enum Size: Int, Sendable {
    /// 8 KiB, made in the time of six verifications.
    case small = 8
    /// 256 KiB, which save 12 of 32 additions and as many doublings; made in the time of a hundred.
    case large = 13
  }

  /// The generator's table for programs that check few signatures.
  package static let smallGenerator = CombTable(.generator, .small)
  /// The generator's table for nodes.
  package static let largeGenerator = CombTable(.generator, .large)

  let columns: Int
  private let rows: Int
  /// Bit i of an index is set if the digit in row i is +1.
  private let points: [AffinePoint]

  /// Makes the table of a public key, `0x04 ‖ x ‖ y`, which must be known to lie on the curve.
  package init(validatedKey key: [UInt8], _ size: Size = .small) {
    self.init(AffinePoint(validatedKey: key), size)
  }

  // No point here is infinity: each is P times a number between 0 and n.
  private init(_ point: AffinePoint, _ size: Size) {
    let rows = size.rawValue
    self.rows = rows
    columns = (256 + rows - 1) / rows
    var weight = JacobianPoint.infinity + point
    var lowerWeights: [JacobianPoint] = []
    for _ in 1..<rows {
      lowerWeights.append(weight)
      for _ in 0..<columns { weight = weight.doubled }
    }
    // The first sum has −1 in all lower rows. Turning a digit to +1 adds its weight twice.
    let terms = AffinePoint.normalizing(lowerWeights + lowerWeights.map(\.doubled))
    var sums = [terms.prefix(rows - 1).reduce(weight) { $0 + $1.negated }]
    for twice in terms.suffix(rows - 1) { sums += sums.map { $0 + twice } }
    points = AffinePoint.normalizing(sums)
  }

  /// Appends each column's point, such that `scalar` · P = Σ 2^column · point; 0 < `scalar` < n.
  ///
  /// A large table is seldom in the processor's cache. Its points are read in a loop of their own,
  /// where the processor waits for all of them at once.
  func appendTerms(of scalar: UInt256, to terms: inout [AffinePoint]) {
    // An even k is taken as −(n − k), and n − k is odd.
    let isOdd = scalar.bit(0) == 1
    let odd = isOdd ? scalar : AffinePoint.order.subtracting(scalar).value
    let limbs: InlineArray = [odd.limb0, odd.limb1, odd.limb2, odd.limb3, 0]
    // The highest digit is +1; any other is +1 if the bit above it is set.
    var digits = InlineArray<32, UInt32>(repeating: 0)
    for row in 0..<rows {
      let (limb, shift) = (row * columns + 1).quotientAndRemainder(dividingBy: 64)
      let bits = UInt32(truncatingIfNeeded: limbs[limb] >> shift | limbs[limb + 1] << (64 - shift))
      // Of a fixed length, so that the compiler unrolls it.
      for column in digits.indices { digits[column] |= (bits &>> UInt32(column) & 1) &<< row }
    }
    let top = UInt32(points.count)
    digits[columns - 1] |= top
    let start = terms.count
    for column in 0..<columns {
      let digit = digits[column]
      terms.append(points[Int((digit >= top ? digit : ~digit) & (top - 1))])
    }
    for column in 0..<columns {
      // A branch on the sign would be mispredicted every second time.
      let term = terms[start + column]
      let negativeMask = Int64(digits[column] &>> UInt32(rows - 1) ^ (isOdd ? 0 : 1)) - 1
      terms[start + column] = term.replaced(by: term.negated, if: negativeMask)
    }
  }
}
