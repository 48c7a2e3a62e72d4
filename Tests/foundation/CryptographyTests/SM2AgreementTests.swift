import SM2Oracle
import TestSupport
import Testing

@Suite("Tables and OpenSSL give the same answer for SM2 signatures")
struct SM2AgreementTests {
  private static let edges: [Number] = [
    0, 1, 2, 0 - 1, .order, .order &+ 1, .prime, .max, Number(twoTo: 255), 0xffff_ffff_ffff_ffff,
  ]

  @Test("No pair of extreme numbers signs an extreme digest", arguments: SM2Chance.seeds)
  func extremes(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let key = try #require(Point(secret: chance.number()))
    for r in Self.edges {
      for s in Self.edges {
        for e in [0, 1, .order, .max, chance.number()] {
          try #require(SignedDigest(key: key, r: r, s: s, e: e).verdict == .invalid)
        }
      }
    }
  }

  @Test(
    "Numbers that satisfy the equation are refused if one is out of range or their sum is n",
    arguments: SM2Chance.seeds)
  func ranges(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let key = try #require(Point(secret: chance.number()))
    for r in Self.edges {
      for s in Self.edges where r + 0 != 0 || s + 0 != 0 {
        let isAllowed = [r, s, r + s].allSatisfy { $0 != 0 && $0 + 0 == $0 }
        let signed = try #require(SignedDigest(key: key, r: r, s: s))
        try #require(signed.verdict == (isAllowed ? .valid : .invalid))
      }
    }
  }

  @Test("Small, large and random secrets and nonces sign validly", arguments: SM2Chance.seeds)
  func secretsAndNonces(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let nonces = numbers(1...6) + numbers(6...9).map { 0 - $0 } + [chance.number()]
    let points = try nonces.map { try #require(Point(secret: $0)) }
    for secret in secrets(&chance) {
      let key = try #require(Point(secret: secret))
      for (nonce, point) in zip(nonces, points) {
        let e = [0, 1, .order, .max, chance.number(), chance.number()][chance.index(below: 6)]
        let r = e + point.x
        let s = (nonce - r * secret) / (1 + secret)
        try #require(SignedDigest(key: key, r: r, s: s, e: e).verdict == .valid)
      }
    }
  }

  @Test("A valid signature is refused after a change of r, s or e", arguments: SM2Chance.seeds)
  func changes(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    for secret in secrets(&chance) {
      let key = try #require(Point(secret: secret))
      let signed = try #require(SignedDigest(key: key, r: chance.number(), s: chance.number()))
      try #require(signed.verdict == .valid)
      let (r, s, e) = (signed.r, signed.s, signed.e)
      let flipped = r.bytes.flipping(chance.index(below: 32), mask: 1 << chance.index(below: 8))
      for (r, s, e) in [(Number(flipped), s, e), (r, 0 - s, e), (r, s, e + 1), (r, 0 - r, e)] {
        try #require(SignedDigest(key: key, r: r, s: s, e: e).verdict == .invalid)
      }
    }
  }

  @Test("A sum that ends at infinity is refused", arguments: SM2Chance.seeds)
  func infinity(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    for secret in secrets(&chance) {
      let key = try #require(Point(secret: secret))
      let t = chance.number()
      let s = 0 - t * secret
      // Careless code takes infinity for a point whose x is 0 or 1.
      for x in numbers(0...1) {
        try #require(SignedDigest(key: key, r: t - s, s: s, e: t - s - x).verdict == .invalid)
      }
    }
  }

  @Test("A sum may pass through equal points and through infinity", arguments: SM2Chance.seeds)
  func collisions(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    // With the key ±G and a small r, both products begin with equal or opposite points.
    for secret: Number in [1, 0 - 1] {
      let key = try #require(Point(secret: secret))
      for r in numbers(1...8) {
        for s in [1, 2, chance.number(), chance.number()] {
          try #require(SignedDigest(key: key, r: r, s: s)?.verdict == .valid)
        }
      }
    }
  }

  @Test("A sum whose x is tiny, or between n and p, counts modulo n", arguments: SM2Chance.seeds)
  func rareCoordinates(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let tiny = numbers(0...15) + (0..<16).map { _ in Number(chance.number().bytes.suffix(2)) }
    let xs = tiny.flatMap { [$0, .order &+ $0, Number.prime.minus($0, modulo: .prime)] }
    let sums = xs.compactMap { Point(x: $0) }
    try #require(sums.count > 20)
    for sum in sums {
      let signed = try #require(SignedDigest(sum: sum, s: chance.number(), t: chance.number()))
      try #require(signed.verdict == .valid)
      // These digests claim an x that is right only modulo p, or modulo 2²⁵⁶.
      for modulus: Number in [.prime, .max + 1] {
        var wrapped = signed
        wrapped.e = signed.e - modulus
        try #require(wrapped.verdict == .invalid)
      }
    }
  }

  @Test("A digest above n counts modulo n, also where it exceeds r + n")
  func largeDigest() throws {
    let sum = try #require(numbers(2...20).compactMap { Point(x: 0 - $0) }.first)
    var signed = try #require(SignedDigest(sum: sum, s: 5, t: 6))
    signed.e = signed.e &+ .order
    #expect(signed.verdict == .valid)
  }

  @Test(
    "The fuzzer's forms make valid signatures of awkward numbers, and no dispute",
    arguments: SM2Chance.seeds, [1, 2, 3] as [UInt8])
  func fuzzed(seed: UInt64, form: UInt8) {
    var chance = SM2Chance(seed)
    let verdicts = (0..<60).map { _ in
      let numbers = (0..<3).map { _ in chance.awkwardNumber() } + [0]
      return SignedDigest(fuzzed: [form] + numbers.flatMap(\.bytes))?.verdict
    }
    #expect(verdicts.contains(.valid))
    #expect(!verdicts.contains(.disputed))
  }

  private func numbers(_ range: ClosedRange<UInt64>) -> [Number] {
    range.map(Number.init(integerLiteral:))
  }

  private func secrets(_ chance: inout SM2Chance) -> [Number] {
    let exponents = [20, 31, 32, 64, 128, 224, 255, chance.index(below: 256)]
    let random = (0..<8).map { _ in chance.number() }
    let negative = numbers(2...17).map { 0 - $0 }
    return numbers(1...24) + negative + exponents.map(Number.init(twoTo:)) + random
  }
}
