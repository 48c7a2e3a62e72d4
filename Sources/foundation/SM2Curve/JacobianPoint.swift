/// The point (x / z², y / z³), or infinity if z is zero. In this form sums need no inversion.
// Neighbouring products are independent where they can be, so that the processor overlaps them.
struct JacobianPoint {
  static var infinity: JacobianPoint { JacobianPoint(x: .one, y: .one, z: .zero) }

  let x, y, z: FieldElement

  var isInfinity: Bool { z.isZero }

  /// Twice the point; infinity stays infinity.
  var doubled: JacobianPoint {
    let twoY = y.doubled
    let (zz, twoYY) = (z.squared, twoY * y)
    let (third, scaledX) = ((x - zz) * (x + zz), x * twoYY.doubled)
    let slope = third.doubled + third
    let (halfScaledY, slopeSquare, newZ) = (twoYY.squared, slope.squared, twoY * z)
    let newX = slopeSquare - scaledX.doubled
    return JacobianPoint(x: newX, y: slope * (scaledX - newX) - halfScaledY.doubled, z: newZ)
  }

  /// Adds any two points: a signer can steer a sum through equal points and through infinity.
  static func + (left: JacobianPoint, right: AffinePoint) -> JacobianPoint {
    guard !left.isInfinity else { return JacobianPoint(x: right.x, y: right.y, z: .one) }
    let sum = left.adding(distinct: right)
    // Equal and opposite points both give z = 0, but only equal ones give x = 0 too.
    return sum.isInfinity && sum.x.isZero ? left.doubled : sum
  }

  /// Adds without a branch. This point must be neither `other` nor infinity, or z becomes zero.
  @inline(__always)
  func adding(distinct other: AffinePoint) -> JacobianPoint {
    let (zz, yz) = (z.squared, other.y * z)
    let (otherX, otherY) = (other.x * zz, yz * zz)
    let (run, rise) = (otherX - x, otherY - y)
    let (square, riseSquare) = (run.squared, rise.squared)
    let (cube, scaledX, newZ) = (square * run, x * square, z * run)
    let newX = riseSquare - cube - scaledX - scaledX
    return JacobianPoint(x: newX, y: rise * (scaledX - newX) - y * cube, z: newZ)
  }

  /// The affine form; for infinity (0, 0), which is not on the curve.
  var normalized: AffinePoint { normalized(by: z.inverse) }

  /// The same, given the inverse of z.
  func normalized(by scale: FieldElement) -> AffinePoint {
    let square = scale.squared
    return AffinePoint(x: x * square, y: y * square * scale)
  }

  /// Whether the point has this affine x-coordinate; infinity has none.
  func hasX(_ number: UInt256) -> Bool {
    !isInfinity && number < FieldElement.prime && FieldElement(number) * z.squared == x
  }
}
