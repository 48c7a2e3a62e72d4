/// A secret scalar as `SecretComb` reads it: an even k is taken as −(n − k), and n − k is odd.
struct OddScalar {
  /// -1 if the scalar is below n.
  let rangeMask: Int64
  private let odd: UInt256
  private let evenMask: Int64

  init(_ scalar: UInt256) {
    rangeMask = scalar.subtracting(AffinePoint.order).carry
    evenMask = ~mask(ofBit: scalar.bit(0))
    odd = scalar.replaced(by: AffinePoint.order.subtracting(scalar).value, if: evenMask)
  }

  /// The four digits in one column of a block. Bit i is set if row i has +1.
  func digits(block: Int, column: Int) -> Int {
    // The highest digit is +1; any other is +1 if the bit above it is set.
    func digit(_ row: Int) -> Int {
      let above = 16 * block + 4 * row + column + 1
      return odd.bit(above) | above >> 8
    }
    return digit(0) | digit(1) << 1 | digit(2) << 2 | digit(3) << 3
  }

  /// The scalar's multiple of a point, given the sum of its digits' terms.
  func signed(_ sum: JacobianPoint) -> JacobianPoint {
    JacobianPoint(x: sum.x, y: sum.y.replaced(by: .zero - sum.y, if: evenMask), z: sum.z)
  }
}
