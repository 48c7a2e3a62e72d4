// Several multiplications share one inversion, in three steps: begin each product, invert their
// common denominator, and finish the products in reverse order. All of these values are secret.

extension SecretComb {
  /// The product of the z-coordinates of all unfinished products; after `invert`, its inverse.
  package struct Denominator {
    fileprivate var value: FieldElement = .one

    package init() {}
  }

  /// A multiple of a point that has no affine form yet.
  package struct Product {
    fileprivate let point: JacobianPoint
    fileprivate let rangeMask: Int64
    fileprivate let denominatorBefore: FieldElement

    init(_ point: JacobianPoint, rangeMask: Int64, over denominator: inout Denominator) {
      (self.point, self.rangeMask, denominatorBefore) = (point, rangeMask, denominator.value)
      denominator.value = denominator.value * point.z
    }
  }

  /// Begins the product of P and a secret of 32 bytes.
  @inline(never)
  package func multiply(by secret: Span<UInt8>, over denominator: inout Denominator) -> Product {
    let (point, rangeMask) = sum(for: UInt256(reading: secret))
    return Product(point, rangeMask: rangeMask, over: &denominator)
  }

  @inline(never)
  package static func invert(_ denominator: inout Denominator) {
    denominator.value = denominator.value.inverse
  }

  /// Finishes the newest unfinished product, and writes its 64 bytes `x ‖ y`.
  /// - Returns: Whether they may be used. One product at infinity makes all of them unusable.
  @inline(never)
  package static func multiply(
    _ product: Product, by inverse: inout Denominator, into bytes: inout MutableSpan<UInt8>
  ) -> Bool {
    let point = product.point.normalized(by: inverse.value * product.denominatorBefore)
    inverse.value = inverse.value * product.point.z
    point.x.number.write(to: &bytes)
    point.y.number.write(to: &bytes, at: UInt256.byteCount)
    return point.onCurveMask & product.rangeMask != 0
  }
}
