internal import COpenSSL
internal import Cryptography

/// A number below 2²⁵⁶ with OpenSSL's arithmetic. Operators work modulo the curve's order n.
package struct Number: Hashable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible {
  package static let order = Number { BN_copy($0, EC_GROUP_get0_order(Point.group)) != nil }
  package static let prime = Number { EC_GROUP_get_curve(Point.group, $0, nil, nil, nil) == 1 }
  package static let max = Number(repeatElement(0xff, count: 32))

  /// The 32 bytes, the most significant first.
  package let bytes: [UInt8]

  /// Reads at most 32 bytes.
  package init(_ bytes: some Collection<UInt8>) {
    self.bytes = Array(repeating: 0, count: 32 - bytes.count) + bytes
  }

  package init(integerLiteral value: UInt64) {
    self.init(withUnsafeBytes(of: value.bigEndian, Array.init))
  }

  package init(twoTo exponent: Int) { self.init { BN_set_bit($0, Int32(exponent)) == 1 } }

  /// Takes the lowest 256 bits of the number that `compute` writes.
  init(_ compute: (OpaquePointer?) -> Bool) {
    let result = BN_new()
    defer { BN_free(result) }
    var bytes = [UInt8](repeating: 0, count: 33)
    let isComputed = compute(result) && BN_bn2binpad(result, &bytes, 33) == 33
    precondition(isComputed, "OpenSSL computes what is defined")
    self.bytes = Array(bytes[1...])
  }

  package var description: String { bytes.hex }

  package static func + (a: Number, b: Number) -> Number { a.plus(b, modulo: order) }
  package static func - (a: Number, b: Number) -> Number { a.minus(b, modulo: order) }
  package static func * (a: Number, b: Number) -> Number { a.times(b, modulo: order) }
  package static func / (a: Number, b: Number) -> Number { a * b.inverse(modulo: order) }

  /// The sum modulo 2²⁵⁶.
  package static func &+ (a: Number, b: Number) -> Number {
    a.combined(b, 0) { sum, a, b, _, _ in BN_add(sum, a, b) }
  }

  package func plus(_ b: Number, modulo m: Number) -> Number { combined(b, m, BN_mod_add) }
  package func minus(_ b: Number, modulo m: Number) -> Number { combined(b, m, BN_mod_sub) }
  package func times(_ b: Number, modulo m: Number) -> Number { combined(b, m, BN_mod_mul) }

  /// The reciprocal modulo a prime; zero for zero.
  package func inverse(modulo m: Number) -> Number {
    combined(m.minus(2, modulo: m), m, BN_mod_exp)
  }

  /// OpenSSL's form of the number, which the caller frees.
  func allocate() -> OpaquePointer? { BN_bin2bn(bytes, 32, nil) }

  private typealias Handle = OpaquePointer?

  private func combined(
    _ other: Number, _ modulus: Number,
    _ operation: (Handle, Handle, Handle, Handle, Handle) -> Int32
  ) -> Number {
    let (a, b, m, context) = (allocate(), other.allocate(), modulus.allocate(), BN_CTX_new())
    defer { [a, b, m].forEach(BN_free) }
    defer { BN_CTX_free(context) }
    return Number { operation($0, a, b, m, context) == 1 }
  }
}
