/// A point of the curve y² = x³ − 3x + b other than infinity.
///
/// - Source: GB/T 32918.5 for the constants.
struct AffinePoint: Sendable {
  /// The number n of points on the curve, a prime.
  static var order: UInt256 {
    UInt256(0x53bb_f409_39d5_4123, 0x7203_df6b_21c6_052b, .max, 0xffff_fffe_ffff_ffff)
  }

  /// The point G, whose multiples are the public keys.
  static var generator: AffinePoint {
    let x = UInt256(
      0x715a_4589_334c_74c7, 0x8fe3_0bbf_f266_0be1, 0x5f99_0446_6a39_c994, 0x32c4_ae2c_1f19_8119)
    let y = UInt256(
      0x02df_32e5_2139_f0a0, 0xd0a9_877c_c62a_4740, 0x59bd_cee3_6b69_2153, 0xbc37_36a2_f4f6_779c)
    return AffinePoint(x: FieldElement(x), y: FieldElement(y))
  }

  let x, y: FieldElement

  var negated: AffinePoint { AffinePoint(x: x, y: .zero - y) }

  /// -1 if the coordinates satisfy the curve's equation, and 0 otherwise.
  var onCurveMask: Int64 {
    let b = UInt256(
      0xddbc_bd41_4d94_0e93, 0xf397_89f5_15ab_8f92, 0x4d5a_9e4b_cf65_09a7, 0x28e9_fa9e_9d9f_5e34)
    return (x.squared * x - x.doubled - x + FieldElement(b) - y.squared).montgomery.zeroMask
  }

  /// The other point for a mask of -1, and this one for a mask of 0.
  func replaced(by other: AffinePoint, if mask: Int64) -> AffinePoint {
    AffinePoint(x: x.replaced(by: other.x, if: mask), y: y.replaced(by: other.y, if: mask))
  }

  /// Converts points, none of them infinity, with one inversion for all.
  static func normalizing(_ points: [JacobianPoint]) -> [AffinePoint] {
    var product = FieldElement.one
    let productsBefore = points.map { point in
      defer { product = product * point.z }
      return product
    }
    var inverse = product.inverse
    var normalized = points.indices.reversed().map { index in
      let point = points[index]
      let scale = inverse * productsBefore[index]
      let square = scale.squared
      inverse = inverse * point.z
      return AffinePoint(x: point.x * square, y: point.y * square * scale)
    }
    normalized.reverse()
    return normalized
  }
}

extension AffinePoint {
  /// Reads `0x04 ‖ x ‖ y`, which must be known to lie on the curve.
  init(validatedKey key: [UInt8]) {
    let (x, y) = (UInt256(key, at: 1), UInt256(key, at: 1 + UInt256.byteCount))
    self.init(x: FieldElement(x), y: FieldElement(y))
  }
}
