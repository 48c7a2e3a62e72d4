import SM2Oracle
import Testing

@testable import SM2Curve

struct SM2FieldTests {
  private let p = Number.prime

  @Test(
    "Sums, differences and products are OpenSSL's, also where limbs are full or empty",
    arguments: SM2Chance.seeds)
  func arithmetic(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let edges = [0, 1, 2, p.minus(1, modulo: p), p.minus(2, modulo: p)]
    let numbers = edges + (0..<80).map { _ in chance.awkwardNumber().plus(0, modulo: p) }
    let unscale = Number.max.plus(1, modulo: p).inverse(modulo: p)
    for a in numbers {
      for b in numbers {
        try #require(limbs(a) + limbs(b) == limbs(a.plus(b, modulo: p)))
        try #require(limbs(a) - limbs(b) == limbs(a.minus(b, modulo: p)))
        try #require(limbs(a) * limbs(b) == limbs(a.times(b, modulo: p).times(unscale, modulo: p)))
      }
      try #require(a == 0 || limbs(a) * limbs(a).inverse == .one)
    }
  }

  /// The element with exactly these limbs.
  private func limbs(_ number: Number) -> FieldElement {
    FieldElement(montgomery: UInt256(number.bytes))
  }
}
