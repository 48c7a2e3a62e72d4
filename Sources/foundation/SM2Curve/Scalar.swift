/// A number modulo the curve's order n, with arithmetic that does not branch.
struct Scalar {
  /// The number, below n.
  let number: UInt256

  /// Takes any number modulo n.
  init(_ number: UInt256) { self.number = number.reduced(modulo: AffinePoint.order) }

  /// The reciprocal, or zero for zero: the power n − 2.
  var inverse: Scalar {
    let exponent = AffinePoint.order.subtracting(UInt256(2, 0, 0, 0)).value
    var power = Scalar(.one)
    counting(to: 256, with: &power) { power, step in
      let factor = UInt256.one.replaced(by: number, if: mask(ofBit: exponent.bit(255 - step)))
      power = power * power * Scalar(factor)
    }
    return power
  }

  static func + (left: Scalar, right: Scalar) -> Scalar {
    Scalar(left.number.adding(right.number, modulo: AffinePoint.order))
  }

  static func - (left: Scalar, right: Scalar) -> Scalar {
    Scalar(left.number.subtracting(right.number, modulo: AffinePoint.order))
  }

  static func * (left: Scalar, right: Scalar) -> Scalar {
    let twoTo512 = UInt256(
      0x9011_92af_7c11_4f20, 0x3464_504a_de6f_a2fa, 0x620f_c84c_3aff_e0d4, 0x1eb5_e412_a22b_3d3b)
    return Scalar(montgomeryProduct(montgomeryProduct(left.number, right.number), twoTo512))
  }

  /// a · b / 2²⁵⁶ modulo n.
  private static func montgomeryProduct(_ a: UInt256, _ b: UInt256) -> UInt256 {
    let (low, high) = a.multiplied(by: b)
    return high.adding(shifted(shifted(shifted(shifted(low)))), modulo: AffinePoint.order)
  }

  /// Divides by 2⁶⁴ modulo n, by adding the multiple of n that clears the lowest limb.
  private static func shifted(_ number: UInt256) -> UInt256 {
    let negatedInverse: UInt64 = 0x327f_9e88_7235_0975
    return AffinePoint.order.multiplied(by: number.limb0 &* negatedInverse, adding: number).high
  }
}
