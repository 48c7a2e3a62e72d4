import TestSupport
import Testing

@testable import Cryptography

struct BoundedCacheTests {
  private let cache = BoundedCache<UInt8>(capacity: 4)

  @Test("A signing key is checked once, and a bad one each time", arguments: [SuiteID.sm, .nist])
  func signingKeys(id: SuiteID) throws {
    let curve: EllipticCurve = id == .sm ? .sm2 : .p256
    let first = try curve.generateKey(id, .signing).publicKey
    let again = try id.suite.publicKey(first.encoded, use: .signing)
    #expect(try first.elliptic(id, .signing) === again.elliptic(id, .signing))
    var bad = first.encoded
    bad[9] ^= 1
    for _ in 1...2 {
      #expect(throws: CryptographyFault.self) { try id.suite.publicKey(bad, use: .signing) }
    }
  }

  @Test("A full cache grows no further, and never answers with the value of another key")
  func bounded() {
    var generator = SeededGenerator(seed: 3)
    for key in generator.bytes(500).map({ $0 % 8 }) {
      #expect(cache.value(for: [key]) { key } == key)
    }
    #expect(cache.count == 4)
  }

  @Test("A value in steady use outlasts any number of keys that come once")
  func steadyUse() {
    _ = cache.value(for: [0]) { 1 }
    for stranger: UInt8 in 1...50 {
      #expect(cache.value(for: [0]) { 2 } == 1)
      _ = cache.value(for: [stranger]) { 0 }
    }
  }

  @Test("A value that two callers make at the same time is kept once")
  func madeTwice() {
    _ = cache.value(for: [0]) { cache.value(for: [0]) { 1 } }
    #expect(cache.count == 1)
  }
}
