/// The point (x / z², y / z³), or infinity if z is zero. In this form sums need no inversion.
struct JacobianPoint {
  static var infinity: JacobianPoint { JacobianPoint(x: .one, y: .one, z: .zero) }

  let x, y, z: FieldElement

  var isInfinity: Bool { z.isZero }

  /// Twice the point; infinity stays infinity.
  var doubled: JacobianPoint {
    let zz = z.squared
    let third = (x - zz) * (x + zz)
    let slope = third.doubled + third
    let twoY = y.doubled
    let twoYY = twoY * y
    let scaledX = x * twoYY.doubled
    let newX = slope.squared - scaledX.doubled
    return JacobianPoint(x: newX, y: slope * (scaledX - newX) - twoYY.squared.doubled, z: twoY * z)
  }

  /// Adds any two points: a signer can steer a sum through equal points and through infinity.
  static func + (left: JacobianPoint, right: AffinePoint) -> JacobianPoint {
    guard !left.isInfinity else { return JacobianPoint(x: right.x, y: right.y, z: .one) }
    let zz = left.z.squared
    let run = right.x * zz - left.x
    let rise = right.y * left.z * zz - left.y
    guard !run.isZero else { return rise.isZero ? left.doubled : .infinity }
    let square = run.squared
    let cube = square * run
    let scaledX = left.x * square
    let newX = rise.squared - cube - scaledX.doubled
    return JacobianPoint(x: newX, y: rise * (scaledX - newX) - left.y * cube, z: left.z * run)
  }

  /// Whether the point has this affine x-coordinate; infinity has none.
  func hasX(_ number: UInt256) -> Bool {
    !isInfinity && number < FieldElement.prime && FieldElement(number) * z.squared == x
  }
}
