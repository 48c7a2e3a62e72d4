/// A signature (r, s) of a digest e, valid or not.
///
/// Since e is chosen freely, signatures can be made that no search over messages would find.
package struct SignedDigest: Sendable {
  package var key: Point
  package var r, s, e: Number

  package init(key: Point, r: Number, s: Number, e: Number) {
    (self.key, self.r, self.s, self.e) = (key, r, s, e)
  }

  /// Chooses the digest for which r and s satisfy the equation, even if they are out of range.
  package init?(key: Point, r: Number, s: Number) {
    guard let sum = key.times(r + s, plusGeneratorTimes: s) else { return nil }
    self.init(key: key, r: r, s: s, e: r - sum.x)
  }

  /// Chooses the key P and the digest for which s · G + t · P is `sum`.
  package init?(sum: Point, s: Number, t: Number) {
    guard let key = sum.times(1 / t, plusGeneratorTimes: 0 - s / t) else { return nil }
    self.init(key: key, r: t - s, s: s, e: t - s - sum.x)
  }

  /// Reads a fuzzer's input: form 1 ‖ four numbers of 32 bytes.
  ///
  /// Forms 1 to 3 take the last number as an error in the digest. While it is zero the signature
  /// stays valid, however the others change; only a valid signature reveals a wrong sum.
  package init?(fuzzed input: [UInt8]) {
    guard input.count == 1 + 4 * 32 else { return nil }
    func number(_ place: Int) -> Number { Number(input.dropFirst(1 + 32 * place).prefix(32)) }
    let (a, b, c) = (number(0), number(1), number(2))
    let made: SignedDigest? =
      switch input[0] % 4 {
      case 0: Point(x: a).map { SignedDigest(key: $0, r: b, s: c, e: 0) }
      case 1: Point(x: a).flatMap { SignedDigest(key: $0, r: b, s: c) }
      case 2: Point(secret: a).flatMap { SignedDigest(key: $0, r: b, s: c) }
      default: Point(x: a).flatMap { SignedDigest(sum: $0, s: b, t: c) }
      }
    guard let made else { return nil }
    self = made
    e = e &+ number(3)
  }
}
