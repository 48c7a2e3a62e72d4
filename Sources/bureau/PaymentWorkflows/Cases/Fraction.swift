/// An exact fraction that is not negative. A stay's points multiply up to seven figures of nine
/// decimals, which no machine integer holds.
struct Fraction: Comparable, Sendable {
  private let numerator: Natural
  private let denominator: Natural

  /// - Parameter count: A negative number counts as 0.
  init(_ count: Int64, over denominator: UInt64 = 1) {
    self.init(Natural(UInt64(clamping: count)), Natural(denominator))
  }

  private init(_ numerator: Natural, _ denominator: Natural) {
    self.numerator = numerator
    self.denominator = denominator
  }

  /// The whole part; `nil` from 2⁶² on, and after a division by 0.
  var floor: Int64? {
    guard numerator < denominator * Natural(1 << 62) else { return nil }
    let bits = min(62, numerator.bitCount - denominator.bitCount + 1)
    return stride(from: bits - 1, through: 0, by: -1).reduce(0) { whole, bit in
      numerator < denominator * Natural(UInt64(whole | 1 << bit)) ? whole : whole | 1 << bit
    }
  }

  /// The nearest whole number. A half rounds up.
  var rounded: Int64? { (self + Fraction(1, over: 2)).floor }

  static func + (left: Self, right: Self) -> Self {
    Self(
      left.numerator * right.denominator + right.numerator * left.denominator,
      left.denominator * right.denominator)
  }

  /// - Precondition: `left` is not the smaller one.
  static func - (left: Self, right: Self) -> Self {
    Self(
      left.numerator * right.denominator - right.numerator * left.denominator,
      left.denominator * right.denominator)
  }

  static func * (left: Self, right: Self) -> Self {
    Self(left.numerator * right.numerator, left.denominator * right.denominator)
  }

  static func / (left: Self, right: Self) -> Self {
    Self(left.numerator * right.denominator, left.denominator * right.numerator)
  }

  static func < (left: Self, right: Self) -> Bool {
    left.numerator * right.denominator < right.numerator * left.denominator
  }

  static func == (left: Self, right: Self) -> Bool { !(left < right) && !(right < left) }
}

/// A whole number of any size.
private struct Natural: Sendable {
  /// Digits to the base 2⁶⁴, the lowest first. The last one is not 0.
  private var digits: [UInt64]

  init(_ value: UInt64) { self.init(digits: [value]) }

  private init(digits: [UInt64]) {
    self.digits = digits
    while self.digits.last == 0 { self.digits.removeLast() }
  }

  var bitCount: Int { digits.count * 64 - (digits.last?.leadingZeroBitCount ?? 0) }

  private subscript(index: Int) -> Int128 { index < digits.count ? Int128(digits[index]) : 0 }

  private func adding(_ other: Self, sign: Int128) -> Self {
    var carry: Int128 = 0
    let digits = (0...max(digits.count, other.digits.count)).map { index in
      let sum = self[index] + sign * other[index] + carry
      carry = sum >> 64
      return UInt64(truncatingIfNeeded: sum)
    }
    precondition(carry == 0, "a natural number is not negative")
    return Self(digits: digits)
  }

  static func + (left: Self, right: Self) -> Self { left.adding(right, sign: 1) }
  static func - (left: Self, right: Self) -> Self { left.adding(right, sign: -1) }

  static func * (left: Self, right: Self) -> Self {
    var product = [UInt64](repeating: 0, count: left.digits.count + right.digits.count)
    for (start, factor) in left.digits.enumerated() {
      var carry: UInt128 = 0
      for (index, digit) in zip(start..., right.digits) {
        carry += UInt128(factor) * UInt128(digit) + UInt128(product[index])
        product[index] = UInt64(truncatingIfNeeded: carry)
        carry >>= 64
      }
      product[start + right.digits.count] = UInt64(carry)
    }
    return Self(digits: product)
  }

  static func < (left: Self, right: Self) -> Bool {
    guard left.digits.count == right.digits.count else {
      return left.digits.count < right.digits.count
    }
    return left.digits.reversed().lexicographicallyPrecedes(right.digits.reversed())
  }
}
