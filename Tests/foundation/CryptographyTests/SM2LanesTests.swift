import SM2Curve
import SM2Oracle
import TestSupport
import Testing

@testable import Cryptography

@Suite("SM2 in lanes gives the results of one by one")
struct SM2LanesTests {
  @Test(
    "Lanes accept exactly the valid ones among ordinary signatures, with tables of any size",
    .enabled(if: SignatureLanes.isAvailable), arguments: SM2Chance.seeds)
  func ordinary(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let signers = try [CombTable.Size.small, .large, .small, .large].map { size in
      let key = try #require(Point(secret: chance.number()))
      return (key, CombTable(validatedKey: key.encoded, size))
    }
    for round in 0..<400 {
      var (checks, expected): ([SignatureLanes.Check], [Bool]) = ([], [])
      for _ in 0...round % SignatureLanes.width {
        let (key, table) = signers[chance.index(below: signers.count)]
        var signed = try #require(SignedDigest(key: key, r: chance.number(), s: chance.number()))
        let fault = chance.index(below: 6)
        if fault == 0 { signed.e = signed.e + 1 }
        if fault == 1 { signed.s = .order }
        checks.append(signed.check(with: table))
        expected.append(fault > 1)
      }
      try #require(SignatureLanes.accept(checks, generator: .largeGenerator) == expected)
    }
  }

  @Test(
    "A sum through equal or opposite points is passed over, and its neighbour is not",
    .enabled(if: SignatureLanes.isAvailable))
  func collisions() throws {
    var chance = SM2Chance(1)
    let other = try #require(Point(secret: chance.number()))
    let sound = try #require(SignedDigest(key: other, r: chance.number(), s: chance.number()))
    let neighbour = sound.check(with: CombTable(validatedKey: other.encoded))
    // With the key ±G and r = 2, both products begin with the same point, up to its sign.
    for secret: Number in [1, 0 - 1] {
      let key = try #require(Point(secret: secret))
      let signed = try #require(SignedDigest(key: key, r: 2, s: 1))
      #expect(signed.verdict == .valid)
      let checks = [signed.check(with: CombTable(validatedKey: key.encoded)), neighbour]
      #expect(SignatureLanes.accept(checks, generator: .smallGenerator) == [false, true])
    }
  }

  @Test(
    "Four secrets together give OpenSSL's products",
    .enabled(if: SignatureLanes.isAvailable), arguments: SM2Chance.seeds)
  func secrets(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let key = try #require(Point(secret: chance.number()))
    let table = SecretComb(validatedKey: key.encoded)
    let small = (1...8).map { Number(integerLiteral: $0) }
    let powers = (0..<256).map(Number.init(twoTo:))
    let all = small + small.map { 0 - $0 } + powers + (0..<200).map { _ in chance.number() + 0 }
    for start in stride(from: 0, to: all.count, by: 4) {
      let secrets = Array(all[start..<start + 4])
      let bytes = secrets.flatMap(\.bytes)
      var denominator = SecretComb.Denominator()
      let products = table.multiply(byFour: bytes.span, over: &denominator)
      SecretComb.invert(&denominator)
      for lane in (0..<4).reversed() {
        let point = SecretBytes.written(count: 64) {
          SecretComb.multiply(products[lane], by: &denominator, into: &$0)
        }
        let expected = try #require(key.times(secrets[lane], plusGeneratorTimes: 0))
        try #require(point?.copyBytes() == Array(expected.encoded.dropFirst()))
      }
    }
  }

  @Test("An unfit nonce in any lane, or after the lanes, wraps nothing", arguments: 0..<5)
  func unfitNonce(place: Int) {
    let secrets = (0..<5).map { _ in SecretBytes(randomByteCount: 16) }
    for (nonce, isFit): (Number, Bool) in [(1, true), (0, false), (.order, false), (.max, false)] {
      var nonces: [Number] = [5, 6, 7, 8, 9]
      nonces[place] = nonce
      let joined = SecretBytes(copying: nonces.flatMap(\.bytes))
      #expect((SM2Wrapper.wrap(each: secrets, to: .generator, nonces: joined) != nil) == isFit)
    }
  }

  @Test("Each suite finds every choice of wrong claims in a group", arguments: SuiteID.allCases)
  func groups(id: SuiteID) throws {
    let suite = id.suite
    let keys = try (0..<SignatureClaim.groupCount).map { _ in try suite.generateSigningKey() }
    let message = suite.hash(utf8("signed").span)
    let signatures = try keys.map { try suite.sign(message.bytes.span, with: $0) }
    for count in 0...keys.count {
      for wrong in 0..<1 << count {
        let expected = (0..<count).map { wrong >> $0 & 1 == 0 }
        let claims = (0..<count).map { index in
          let signature = signatures[expected[index] ? index : (index + 1) % keys.count]
          return SignatureClaim(signature, of: message, by: keys[index].publicKey)
        }
        try #require(suite.areValid(claims) == expected)
      }
    }
  }

  @Test("A sealing key verifies nothing in a group either")
  func sealingKey() throws {
    let suite = SMSuite()
    let key = try suite.generateSigningKey()
    let signature = try suite.sign(Digest.zero.bytes.span, with: key)
    let claims = try [KeyUse.signing, .sealing].map {
      SignatureClaim(signature, of: .zero, by: try suite.publicKey(key.publicKey.encoded, use: $0))
    }
    #expect(suite.areValid(claims) == [true, false])
  }
}
