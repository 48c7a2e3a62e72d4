// The three types share a file because a debug build inlines nothing across files.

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
  var squared: FieldElement { self * self }

  /// The reciprocal of a number other than zero: its power p − 2.
  var inverse: FieldElement {
    let exponent = Self.prime.subtracting(UInt256(2, 0, 0, 0)).value
    return (0..<256).reversed().reduce(.one) { power, index in
      exponent.bit(index) == 1 ? power.squared * self : power.squared
    }
  }

  @inline(__always)
  static func + (left: FieldElement, right: FieldElement) -> FieldElement {
    FieldElement(montgomery: left.montgomery.adding(right.montgomery, modulo: prime))
  }

  @inline(__always)
  static func - (left: FieldElement, right: FieldElement) -> FieldElement {
    FieldElement(montgomery: left.montgomery.subtracting(right.montgomery, modulo: prime))
  }

  static func * (left: FieldElement, right: FieldElement) -> FieldElement {
    let (a, b) = (left.montgomery, right.montgomery)
    let row0 = a.multiplied(by: b.limb0, adding: .zero)
    let row1 = a.multiplied(by: b.limb1, adding: row0.high)
    let row2 = a.multiplied(by: b.limb2, adding: row1.high)
    let row3 = a.multiplied(by: b.limb3, adding: row2.high)
    // The product is divided by 2²⁵⁶. Its upper half is below p, and the lower gives at most p.
    let low = UInt256(row0.low, row1.low, row2.low, row3.low)
    let quotient = shifted(shifted(shifted(shifted(low))))
    return FieldElement(montgomery: row3.high.adding(quotient, modulo: prime))
  }

  /// Divides by 2⁶⁴ modulo p: a step of Montgomery's reduction.
  ///
  /// Adding m · p, with m the lowest limb, clears that limb. The limbs above it gain
  /// m · (p + 1) / 2⁶⁴.
  @inline(__always)
  private static func shifted(_ number: UInt256) -> UInt256 {
    let factor = UInt256(0xffff_ffff_0000_0001, .max, 0xffff_fffe_ffff_ffff, 0)
    let (low, high) = factor.multiplied(
      by: number.limb0, adding: UInt256(number.limb1, number.limb2, number.limb3, 0))
    return UInt256(low, high.limb0, high.limb1, high.limb2)
  }
}

/// A number below 2²⁵⁶ in four limbs, the least significant first.
struct UInt256: Equatable, Sendable {
  static let byteCount = 32
  static var zero: UInt256 { UInt256(0, 0, 0, 0) }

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
    // A carry is worth 2²⁵⁶ − modulus. It comes every other time, too often for a branch.
    let excess = UInt256.zero.subtracting(modulus).value
    return sum.adding(excess.masked(0 &- carry)).value.reduced(modulo: modulus)
  }

  /// The difference of two numbers below `modulus`, reduced.
  @inline(__always)
  func subtracting(_ other: UInt256, modulo modulus: UInt256) -> UInt256 {
    let (difference, carry) = subtracting(other)
    return difference.adding(modulus.masked(carry)).value
  }

  /// The remainder of a number below twice the modulus.
  @inline(__always)
  func reduced(modulo modulus: UInt256) -> UInt256 {
    limb3 < modulus.limb3 || self < modulus ? self : subtracting(modulus).value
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
