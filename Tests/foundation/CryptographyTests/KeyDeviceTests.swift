import Synchronization
import Testing

@testable import Cryptography

/// A device in software, as a driver for GM/T 0018 would present one.
private final class Card: KeyDevice {
  let address = "card:1"
  private let keys = Mutex<[PublicKey: PrivateKey]>([:])

  func generateKey(_ id: SuiteID, use: KeyUse) throws(CryptographyFault) -> PublicKey {
    let key = try use == .signing ? id.suite.generateSigningKey() : id.suite.generateSealingKey()
    keys.withLock { $0[key.publicKey] = key }
    return key.publicKey
  }

  func sign(_ message: Span<UInt8>, with key: PublicKey) throws(CryptographyFault) -> Signature {
    try key.suite.suite.sign(message, with: try find(key))
  }

  func unwrap(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault) -> SecretBytes {
    try key.suite.suite.unwrap(wrapped, with: try find(key))
  }

  func destroy(_ key: PublicKey) { keys.withLock { $0[key] = nil } }

  func open(_ text: String) throws(CryptographyFault) -> KeyFile {
    try KeyFile.decode(text, passphrase: SecretBytes(copying: [1])) { _, _ in self }
  }

  private func find(_ key: PublicKey) throws(CryptographyFault) -> PrivateKey {
    guard let found = keys.withLock({ $0[key] }) else { throw .device(reason: "no such key") }
    return found
  }
}

@Suite("Keys in a device") struct KeyDeviceTests {
  private let card = Card()

  @Test("Keys sign and unwrap as long as the device has them", arguments: SuiteID.allCases)
  func use(id: SuiteID) throws {
    let text = try KeyFile.generate(name: "node-0", suite: id, in: card)
    let keys = try card.open(text)
    #expect(try KeyFile.readPublic(text) == keys.identity)
    try keys.check()
    // What a holder derives, such as the blinding of a commitment, is the same after a restart.
    #expect(try card.open(text).sealing.secret == keys.sealing.secret)

    card.destroy(keys.identity.signing)
    #expect(throws: CryptographyFault.device(reason: "no such key")) { try keys.check() }
  }

  @Test("Nothing takes the derived secret for the key itself", arguments: SuiteID.allCases)
  func notExported(id: SuiteID) throws {
    let keys = try card.open(try KeyFile.generate(name: "node-0", suite: id, in: card))
    let refusal = CryptographyFault.device(
      reason: "the key never leaves the device card:1: use the tools of its vendor")
    #expect(throws: refusal) { try KeyShare.split(keys, count: 3, threshold: 2) }
    #expect(throws: refusal) { try id.suite.agree(keys.sealing, with: keys.identity.sealing) }
    #expect(throws: refusal) {
      try KeyFile.encode(
        name: "x", suite: id, signing: keys.signing, sealing: keys.sealing,
        passphrase: SecretBytes(copying: [1]))
    }
  }

  @Test("A file with any altered byte is refused")
  func altered() throws {
    let bytes = Array(try KeyFile.generate(name: "node-0", suite: .intl, in: card).utf8)
    for index in bytes.indices {
      let text = String(decoding: bytes.flipping(index), as: UTF8.self)
      #expect(throws: CryptographyFault.self) { try card.open(text) }
    }
  }

  @Test("An archived file opens what the old one opened, and has another signing key")
  func archived() throws {
    let old = try card.open(try KeyFile.generate(name: "finance", suite: .sm, in: card))
    let archived = try card.open(try old.archived(passphrase: SecretBytes(copying: [1])))
    card.destroy(old.identity.signing)
    #expect(archived.identity.sealing == old.identity.sealing)
    #expect(archived.identity.signing != old.identity.signing)
    try archived.check()
  }
}
