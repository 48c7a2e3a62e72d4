// The three types share a file because a debug build inlines nothing across files.
// Secrets pass through their arithmetic, so it must not branch: see scripts/check-constant-time.

/// A number modulo p = 2²⁵⁶ − 2²²⁴ − 2⁹⁶ + 2⁶⁴ − 1: a coordinate on the curve.
struct FieldElement: Equatable, Sendable {
  static var prime: UInt256 { UInt256(.max, 0xffff_ffff_0000_0000, .max, 0xffff_fffe_ffff_ffff) }
  static var zero: FieldElement { FieldElement(montgomery: .zero) }
  static var one: FieldElement { FieldElement(montgomery: UInt256.zero.subtracting(prime).value) }

  /// The number times 2²⁵⁶, modulo p. It is always below p, so equal numbers have equal limbs.
  let montgomery: UInt256

  init(montgomery: UInt256) { self.montgomery = montgomery }

  /// Takes a number below p.
  init(_ number: UInt256) {
    let twoTo512 = UInt256(0x2_0000_0003, 0x2_ffff_ffff, 0x1_0000_0001, 0x4_0000_0002)
    self = FieldElement(montgomery: number) * FieldElement(montgomery: twoTo512)
  }

  var isZero: Bool { montgomery.isZero }
  @inline(__always) var doubled: FieldElement { self + self }
  var squared: FieldElement { Self.product(self, self) }

  /// The number itself, out of Montgomery's form.
  var number: UInt256 { (self * FieldElement(montgomery: .one)).montgomery }

  /// The reciprocal, or zero for zero: the power p − 2.
  var inverse: FieldElement {
    // Each of these powers is named after its exponent in binary.
    let ones3 = (squared * self).squared * self
    let ones6 = ones3.squared(times: 3) * ones3
    let ones15 = (ones6.squared(times: 6) * ones6).squared(times: 3) * ones3
    let ones30 = ones15.squared(times: 15) * ones15
    let ones31 = ones30.squared * self
    let ones32 = ones31.squared * self
    // p − 2 is 31 ones, a zero, 128 ones, 32 zeros, 62 ones, a zero and a one.
    var power = ones31.squared
    counting(to: 4, with: &power) { power, _ in power = power.squared(times: 32) * ones32 }
    power = (power.squared(times: 64) * ones32).squared(times: 30) * ones30
    return power.squared(times: 2) * self
  }

  private func squared(times: Int) -> FieldElement {
    var power = self
    counting(to: times, with: &power) { power, _ in power = power.squared }
    return power
  }

  /// The other element for a mask of -1, and this one for a mask of 0.
  @inline(__always)
  func replaced(by other: FieldElement, if mask: Int64) -> FieldElement {
    FieldElement(montgomery: montgomery.replaced(by: other.montgomery, if: mask))
  }

  @inline(__always)
  static func + (left: FieldElement, right: FieldElement) -> FieldElement {
    FieldElement(montgomery: left.montgomery.adding(right.montgomery, modulo: prime))
  }

  @inline(__always)
  static func - (left: FieldElement, right: FieldElement) -> FieldElement {
    FieldElement(montgomery: left.montgomery.subtracting(right.montgomery, modulo: prime))
  }

  static func * (left: FieldElement, right: FieldElement) -> FieldElement { product(left, right) }

  // Inlined into `squared`, where the compiler then needs 10 products of limbs instead of 16.
  @inline(__always)
  private static func product(_ left: FieldElement, _ right: FieldElement) -> FieldElement {
    let (low, high) = left.montgomery.multiplied(by: right.montgomery)
    // Montgomery's reduction: adding m · p clears a limb m. The four limbs above it gain
    // m · (p + 1) / 2⁶⁴ = m · (1 − 2³² − 2¹⁶⁰ + 2¹⁹²).
    @inline(__always)
    func gains(_ m: UInt64) -> (Int128, Int128, Int128, Int128) {
      (
        Int128(m) &- Int128(m << 32), 0 &- Int128(m >> 32), 0 &- Int128(m << 32),
        Int128(m &- (m >> 32))
      )
    }
    var sum = ColumnSum()
    let a = gains(low.limb0)
    let b = gains(sum.limb(Int128(low.limb1) &+ a.0))
    let c = gains(sum.limb(Int128(low.limb2) &+ a.1 &+ b.0))
    let d = gains(sum.limb(Int128(low.limb3) &+ a.2 &+ b.1 &+ c.0))
    let quotient = UInt256(
      sum.limb(Int128(high.limb0) &+ a.3 &+ b.2 &+ c.1 &+ d.0),
      sum.limb(Int128(high.limb1) &+ b.3 &+ c.2 &+ d.1),
      sum.limb(Int128(high.limb2) &+ c.3 &+ d.2),
      sum.limb(Int128(high.limb3) &+ d.3))
    return FieldElement(montgomery: quotient.reduced(modulo: prime, carry: sum.carry))
  }
}

/// A number below 2²⁵⁶ in four limbs, the least significant first.
struct UInt256: Equatable, Sendable {
  static let byteCount = 32
  static var zero: UInt256 { UInt256(0, 0, 0, 0) }
  static var one: UInt256 { UInt256(1, 0, 0, 0) }

  let limb0, limb1, limb2, limb3: UInt64

  init(_ limb0: UInt64, _ limb1: UInt64, _ limb2: UInt64, _ limb3: UInt64) {
    (self.limb0, self.limb1, self.limb2, self.limb3) = (limb0, limb1, limb2, limb3)
  }

  /// Reads the 32 bytes from `offset` on, the most significant first.
  init(_ bytes: [UInt8], at offset: Int = 0) {
    func limb(_ start: Int) -> UInt64 {
      (start..<start + 8).reduce(0) { $0 << 8 | UInt64(bytes[offset + $1]) }
    }
    self.init(limb(24), limb(16), limb(8), limb(0))
  }

  var isZero: Bool { limb0 | limb1 | limb2 | limb3 == 0 }
  /// -1 for zero, and 0 for any other number.
  var zeroMask: Int64 { subtracting(.one).carry }

  /// The bit of weight 2^`index`, which is 0 from 256 to 319.
  func bit(_ index: Int) -> Int {
    let limbs: InlineArray = [limb0, limb1, limb2, limb3, 0]
    return Int(limbs[index >> 6] &>> (index & 63) & 1)
  }

  static func < (left: UInt256, right: UInt256) -> Bool { left.subtracting(right).carry < 0 }

  /// The sum modulo 2²⁵⁶, with a carry of 0 or 1.
  @inline(__always)
  func adding(_ other: UInt256) -> (value: UInt256, carry: Int64) {
    var sum = ColumnSum()
    let value = UInt256(
      sum.limb(Int128(limb0) &+ Int128(other.limb0)),
      sum.limb(Int128(limb1) &+ Int128(other.limb1)),
      sum.limb(Int128(limb2) &+ Int128(other.limb2)),
      sum.limb(Int128(limb3) &+ Int128(other.limb3)))
    return (value, sum.carry)
  }

  /// The difference modulo 2²⁵⁶, with a carry of 0 or -1.
  @inline(__always)
  func subtracting(_ other: UInt256) -> (value: UInt256, carry: Int64) {
    var sum = ColumnSum()
    let value = UInt256(
      sum.limb(Int128(limb0) &- Int128(other.limb0)),
      sum.limb(Int128(limb1) &- Int128(other.limb1)),
      sum.limb(Int128(limb2) &- Int128(other.limb2)),
      sum.limb(Int128(limb3) &- Int128(other.limb3)))
    return (value, sum.carry)
  }

  /// The sum of two numbers below `modulus`, reduced.
  @inline(__always)
  func adding(_ other: UInt256, modulo modulus: UInt256) -> UInt256 {
    let (sum, carry) = adding(other)
    return sum.reduced(modulo: modulus, carry: carry)
  }

  /// The difference of two numbers below `modulus`, reduced.
  @inline(__always)
  func subtracting(_ other: UInt256, modulo modulus: UInt256) -> UInt256 {
    let (difference, carry) = subtracting(other)
    return difference.adding(modulus.masked(carry)).value
  }

  /// The remainder of this number plus `carry` · 2²⁵⁶, which is below twice the modulus.
  @inline(__always)
  func reduced(modulo modulus: UInt256, carry: Int64 = 0) -> UInt256 {
    // Adding 2²⁵⁶ − modulus takes fewer instructions than subtracting.
    let (difference, overflow) = adding(UInt256.zero.subtracting(modulus).value)
    return replaced(by: difference, if: 0 &- (carry | overflow))
  }

  /// The two halves of the product.
  @inline(__always)
  func multiplied(by other: UInt256) -> (low: UInt256, high: UInt256) {
    let row0 = multiplied(by: other.limb0, adding: .zero)
    let row1 = multiplied(by: other.limb1, adding: row0.high)
    let row2 = multiplied(by: other.limb2, adding: row1.high)
    let row3 = multiplied(by: other.limb3, adding: row2.high)
    return (UInt256(row0.low, row1.low, row2.low, row3.low), row3.high)
  }

  /// The five limbs of `self · factor + addend`: the lowest, and the four above it.
  @inline(__always)
  func multiplied(by factor: UInt64, adding addend: UInt256) -> (low: UInt64, high: UInt256) {
    var carry: UInt64 = 0
    @inline(__always)
    func limb(_ own: UInt64, _ added: UInt64) -> UInt64 {
      let sum = UInt128(own) &* UInt128(factor) &+ UInt128(added) &+ UInt128(carry)
      carry = UInt64(truncatingIfNeeded: sum &>> 64)
      return UInt64(truncatingIfNeeded: sum)
    }
    let low = limb(limb0, addend.limb0)
    let high = UInt256(
      limb(limb1, addend.limb1), limb(limb2, addend.limb2), limb(limb3, addend.limb3), carry)
    return (low, high)
  }

  /// The other number for a mask of -1, and this one for a mask of 0.
  @inline(__always)
  func replaced(by other: UInt256, if mask: Int64) -> UInt256 {
    let bits = UInt64(bitPattern: mask)
    return UInt256(
      limb0 ^ ((limb0 ^ other.limb0) & bits),
      limb1 ^ ((limb1 ^ other.limb1) & bits),
      limb2 ^ ((limb2 ^ other.limb2) & bits),
      limb3 ^ ((limb3 ^ other.limb3) & bits))
  }

  /// The number itself for a mask of -1, and zero for a mask of 0.
  @inline(__always)
  private func masked(_ mask: Int64) -> UInt256 {
    let bits = UInt64(bitPattern: mask)
    return UInt256(limb0 & bits, limb1 & bits, limb2 & bits, limb3 & bits)
  }
}

/// Adds long numbers as on paper: column by column, from the least significant limb on.
///
/// Columns are summed in 128 bits because the compiler turns chains of overflow flags into
/// branches, which the processor cannot predict.
private struct ColumnSum {
  /// The amount that the last column hands to the next; negative if it borrowed.
  private(set) var carry: Int64 = 0

  /// Adds the carry to the next column and returns that column's limb.
  @inline(__always)
  mutating func limb(_ column: Int128) -> UInt64 {
    let sum = column &+ Int128(carry)
    carry = Int64(truncatingIfNeeded: sum &>> 64)
    return UInt64(truncatingIfNeeded: sum)
  }
}
