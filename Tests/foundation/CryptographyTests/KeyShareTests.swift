import Testing

@testable import Cryptography

@Suite("Key shares") struct KeyShareTests {
  private func keys(_ id: SuiteID = .sm) throws -> KeyFile {
    let (signing, sealing) = (try id.suite.generateSigningKey(), try id.suite.generateSealingKey())
    return KeyFile(
      identity: try PublicIdentity(
        name: "市第一医院", signing: signing.publicKey, sealing: sealing.publicKey),
      signing: signing, sealing: sealing)
  }

  @Test("Any three of five shares give the keys back, and no two do", arguments: SuiteID.allCases)
  func threshold(id: SuiteID) throws {
    let keys = try keys(id)
    let texts = try KeyShare.split(keys, count: 5, threshold: 3).map(\.text)
    for text in texts { #expect(!text.contains(keys.signing.secret.copyBytes().hex)) }
    for choice in 1..<32 {
      let shares = try (0..<5).filter { choice >> $0 & 1 == 1 }.map { try KeyShare(texts[$0]) }
      guard shares.count >= 3 else {
        let reason = "3 different shares are needed, and \(shares.count) were given"
        #expect(throws: CryptographyFault.shares(reason: reason)) {
          try KeyShare.join(shares + shares + shares)
        }
        continue
      }
      let joined = try KeyShare.join(shares.reversed())
      #expect(joined.identity == keys.identity)
      #expect(joined.signing.secret == keys.signing.secret)
      #expect(joined.sealing.secret == keys.sealing.secret)
    }
  }

  @Test("Fewer shares than the threshold give another secret, even without the program's checks")
  func tooFew() throws {
    let secret = SecretBytes(randomByteCount: 64)
    let values = try SecretSharing.split(secret, count: 16, threshold: 16)
    let shares = values.enumerated().map { (number: UInt8($0 + 1), value: $1) }
    #expect(try SecretSharing.join(shares, byteCount: 64) == secret)
    #expect(try SecretSharing.join(Array(shares.dropLast()), byteCount: 64) != secret)
  }

  @Test("A share with any altered byte never helps to a key")
  func altered() throws {
    let shares = try KeyShare.split(try keys(.intl), count: 2, threshold: 2)
    let bytes = Array(shares[0].text.utf8)
    for index in bytes.indices {
      let text = String(decoding: bytes.flipping(index), as: UTF8.self)
      #expect(throws: CryptographyFault.self) { try KeyShare.join([KeyShare(text), shares[1]]) }
    }
  }

  @Test("Shares of two splits of the same keys are not mixed")
  func mixed() throws {
    let keys = try keys()
    let (one, other) = (
      try KeyShare.split(keys, count: 2, threshold: 2),
      try KeyShare.split(keys, count: 2, threshold: 2)
    )
    #expect(throws: CryptographyFault.shares(reason: "the shares are not of one split")) {
      try KeyShare.join([one[0], other[1]])
    }
  }

  @Test(
    "No split is made that one person or nobody can undo",
    arguments: [(3, 1), (2, 3), (17, 2), (0, 0), (-1, -2)])
  func bounds(count: Int, threshold: Int) throws {
    let keys = try keys()
    #expect(throws: CryptographyFault.self) {
      try KeyShare.split(keys, count: count, threshold: threshold)
    }
  }
}
