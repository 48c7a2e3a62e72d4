import SM2Oracle
import TestSupport
import Testing

@testable import Cryptography
@testable import SM2Curve

struct SM2SecretTests {
  private let tables = SMSuite(verification: .tables)
  private let openSSL = SMSuite(verification: .openSSL)

  @Test(
    "Multiples are OpenSSL's, also where the last addition is nearest to a doubling",
    arguments: SM2Chance.seeds)
  func multiples(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let point = try #require(Point(secret: chance.number()))
    let table = SecretComb(validatedKey: point.encoded)
    let lastTerms = ([1, 16, 256] as [Number]).reduce([4096 as Number]) { sums, weight in
      sums.flatMap { [$0 + weight, $0 - weight] }
    }
    var scalars = lastTerms + lastTerms.map { $0 + $0 } + (0..<256).map { Number(twoTo: $0) }
    for _ in 0..<50 { scalars += [chance.number() + 0, chance.awkwardNumber() + 0] }
    for k in scalars + scalars.map({ 0 - $0 }) {
      try #require(product(.generator, k) == Point(secret: k)?.encoded)
      try #require(product(table, k) == point.times(k, plusGeneratorTimes: 0)?.encoded)
    }
  }

  @Test("Arithmetic modulo n is OpenSSL's", arguments: SM2Chance.seeds)
  func scalars(seed: UInt64) throws {
    var chance = SM2Chance(seed)
    let numbers = [0, 1, .order - 1, .order, .max] + (0..<40).map { _ in chance.awkwardNumber() }
    for a in numbers {
      let scalar = Scalar(UInt256(a.bytes))
      try #require(scalar.inverse.number == UInt256((1 / a).bytes))
      for b in numbers {
        try #require((scalar * Scalar(UInt256(b.bytes))).number == UInt256((a * b).bytes))
      }
    }
  }

  @Test("Nonces out of range, and those that make r, r + k or s zero, are refused")
  func unfitNonces() throws {
    for k in [0, .order, .order &+ 1, .max] as [Number] {
      #expect(product(.generator, k) == nil)
      #expect(!signs(digest: 1, nonce: k))
    }
    let k: Number = 5
    let x = try #require(Point(secret: k)).x
    for r in [0, 0 - k, k / 7] { #expect(!signs(digest: r - x, nonce: k)) }
    #expect(signs(digest: .max, nonce: k))
  }

  @Test("A damaged key or table gives no result")
  func faults() throws {
    #expect(signs(digest: 1, nonce: 5))
    #expect(!signs(digest: 1, nonce: 5, secret: 6))
    let damaged = SecretComb(validatedKey: try #require(Point(secret: 1)).encoded.flipping(9))
    #expect(!signs(digest: 1, nonce: 5, table: damaged))
    #expect(product(damaged, 5) == nil)
    #expect(throws: CryptographyFault.self) {
      try SM2Nonce.draw(secret: secret("01"), context: []) { _ in Int?.none }
    }
  }

  @Test("A nonce changes with each of randomness, secret and context")
  func nonces() throws {
    let nonces = try [[0, 0, 0], [1, 0, 0], [0, 1, 0], [0, 0, 1]].map { (inputs: [UInt8]) in
      try SM2Nonce.draw(
        secret: SecretBytes(copying: [inputs[0]]), context: [inputs[1]],
        randomness: { SecretBytes(copying: [inputs[2]]) }, attempt: { $0.copyBytes() })
    }
    #expect(Set(nonces).count == 4)
  }

  @Test("OpenSSL accepts signatures of 0 to 300 bytes, and no two are alike")
  func signatures() throws {
    var chance = SM2Chance(1)
    let keys = try [1, .order - 2, chance.number()].map {
      try tables.privateKey(SecretBytes(copying: $0.bytes), use: .signing)
    }
    for count in 0...300 {
      let (message, key) = (randomBytes(count), keys[count % keys.count])
      let pair = try (0..<2).map { _ in try tables.sign(message.span, with: key) }
      try #require(openSSL.isValid(pair[0], of: message, by: key.publicKey) && pair[0] != pair[1])
    }
  }

  @Test("OpenSSL opens secrets of every length, while recipients displace each other's tables")
  func wrapping() throws {
    let wrapper = SM2Wrapper(recipientCountMax: 2)
    let keys = try (0..<3).map { _ in try tables.generateSealingKey() }
    for count in 16...64 {
      let (secret, key) = (SecretBytes(randomByteCount: count), keys[count % keys.count])
      let ours = try (0..<2).map { _ in try wrapper.wrap(secret, to: key.publicKey) }
      try #require(ours[0] != ours[1])
      for wrapped in try ours + [openSSL.wrap(secret, to: key.publicKey)] {
        try #require(try openSSL.unwrap(wrapped, with: key) == secret)
      }
    }
    #expect(wrapper.recipientCount == 2)
  }

  @Test("Secrets that are wrapped together share no nonce, even if equal", arguments: [0, 1, 33])
  func wrappingTogether(count: Int) throws {
    let key = try tables.generateSealingKey()
    let distinct = (0..<count).map { SecretBytes(randomByteCount: 16 + $0) }
    let wrapped = try tables.wrap(each: distinct + distinct, to: key.publicKey)
    #expect(try wrapped.map { try openSSL.unwrap($0, with: key) } == distinct + distinct)
    #expect(Set(wrapped.map { $0.prefix(65) }).count == 2 * count)
  }

  @Test("One unfit nonce among several gives no result", arguments: 0..<3)
  func unfitAmongMany(place: Int) {
    let secrets = (0..<3).map { _ in SecretBytes(randomByteCount: 16) }
    func wraps(with nonce: Number) -> Bool {
      var nonces: [Number] = [5, 6, 7]
      nonces[place] = nonce
      let joined = SecretBytes(copying: nonces.flatMap(\.bytes))
      return SM2Wrapper.wrap(each: secrets, to: .generator, nonces: joined) != nil
    }
    #expect(wraps(with: 9))
    #expect(!wraps(with: 0) && !wraps(with: .order) && !wraps(with: .max))
  }

  @Test("A process that adopts OpenSSL neither signs nor wraps by tables")
  func choice() async {
    await #expect(processExitsWith: .success) {
      let (suite, message) = (SMSuite(), utf8("message"))
      for choice in [SM2Verification.openSSL, .tables] {
        choice.adopt()
        let key = try suite.generateSigningKey()
        _ = try suite.sign(message.span, with: key)
        _ = try suite.wrap(key.secret, to: suite.generateSealingKey().publicKey)
        var hadSigner = true
        _ = try key.elliptic(.sm, .signing).sm2Signer {
          hadSigner = false
          return SM2Signer(key)
        }
        #expect(hadSigner == (choice == .tables))
        #expect(SM2Wrapper.shared.recipientCount == (choice == .tables ? 1 : 0))
      }
    }
  }

  private func product(_ table: SecretComb, _ scalar: Number) -> [UInt8]? {
    let bytes = scalar.bytes
    return SecretBytes.written(count: 64) { table.multiply(by: bytes.span, into: &$0) }
      .map { [4] + $0.copyBytes() }
  }

  /// Whether a signature comes out, with the inverse that belongs to the secret 7.
  private func signs(
    digest: Number, nonce: Number, secret: Number = 7, table: SecretComb = .generator
  ) -> Bool {
    let (e, k, d, inverse) = (digest.bytes, nonce.bytes, secret.bytes, (1 / 8 as Number).bytes)
    return SecretBytes.written(count: 64) {
      table.sign(digest: e.span, secret: d.span, inverse: inverse.span, nonce: k.span, into: &$0)
    } != nil
  }
}
