import TestSupport
import Testing

@testable import Cryptography

struct SM2VerifierTests {
  private let suite = SMSuite()
  private let message = utf8("message digest")

  @Test("Tables accept OpenSSL's signatures of 0 to 300 bytes, and for those messages only")
  func messages() throws {
    var generator = SeededGenerator(seed: 2)
    let key = try suite.privateKey(SecretBytes(copying: generator.bytes(32)), use: .signing)
    let tables = SMSuite(verification: .tables)
    for count in 0...300 {
      let message = generator.bytes(count)
      let signature = try SMSuite(verification: .openSSL).sign(message.span, with: key)
      try #require(tables.isValid(signature, of: message, by: key.publicKey))
      try #require(!tables.isValid(signature, of: message + [0], by: key.publicKey))
    }
  }

  @Test("A key that is parsed again finds its table, but not as a sealing key")
  func parsedAgain() throws {
    let (verifier, key) = (SM2Verifier(), try suite.generateSigningKey())
    for use in [KeyUse.signing, .signing, .sealing] {
      let parsed = try suite.publicKey(key.publicKey.encoded, use: use)
      #expect(try accepts(verifier, signedBy: key, as: parsed) == (use == .signing))
      #expect(verifier.signerCount == 1)
    }
  }

  @Test(
    "Tables are made unless OpenSSL is chosen, and a caller's choice overrides the adopted one",
    arguments: [
      (nil, nil, 1), (.tables, nil, 1), (.openSSL, nil, 0), (.openSSL, .tables, 1),
      (.tables, .openSSL, 0),
    ] as [(SM2Verification?, SM2Verification?, Int)])
  func choice(adopted: SM2Verification?, chosen: SM2Verification?, tables: Int) throws {
    let verifier = SM2Verifier()
    let (key, other) = (try suite.generateSigningKey(), try suite.generateSigningKey())
    if let adopted { verifier.adopt(adopted) }
    #expect(try accepts(verifier, signedBy: key, as: key.publicKey, using: chosen))
    #expect(try !accepts(verifier, signedBy: other, as: key.publicKey, using: chosen))
    #expect(verifier.signerCount == tables)
  }

  @Test("A node makes a large table for a key that signs much, and its answers stay the same")
  func busy() throws {
    let verifier = SM2Verifier()
    verifier.adopt(.tables)
    let (key, other) = (try suite.generateSigningKey(), try suite.generateSigningKey())
    for checks in stride(from: 0, to: SM2Verifier.busyChecks + 200, by: 2) {
      try #require(verifier.busyCount == (checks < SM2Verifier.busyChecks ? 0 : 1))
      try #require(try accepts(verifier, signedBy: key, as: key.publicKey))
      try #require(try !accepts(verifier, signedBy: other, as: key.publicKey))
    }
    #expect(try accepts(verifier, signedBy: other, as: other.publicKey))
    #expect(try !accepts(verifier, signedBy: key, as: other.publicKey))
  }

  @Test("Threads that displace each other's tables still get right answers")
  func threads() async throws {
    let verifier = SM2Verifier(signerCountMax: 3)
    let keys = try (0..<8).map { _ in try suite.generateSigningKey() }
    try await withThrowingDiscardingTaskGroup { group in
      for signer in keys {
        group.addTask {
          for key in keys.map(\.publicKey) {
            let isAccepted = try accepts(verifier, signedBy: signer, as: key)
            #expect(isAccepted == (key == signer.publicKey))
          }
        }
      }
    }
    #expect(verifier.signerCount == 3)
  }

  private func accepts(
    _ verifier: SM2Verifier, signedBy signer: PrivateKey, as key: PublicKey,
    using chosen: SM2Verification? = nil
  ) throws -> Bool {
    let signature = try suite.sign(message.span, with: signer)
    return verifier.isValid(signature, of: message.span, by: key, using: chosen)
  }
}
