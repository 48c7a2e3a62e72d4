import Dispatch
import Synchronization
import Testing

@testable import Cryptography

/// A session that runs `before` ahead of each call.
private struct Driver: KeyDevice {
  let address: String = "card:1"
  let key: PrivateKey
  let before: @Sendable () throws(CryptographyFault) -> Void

  func generateKey(_: SuiteID, use: KeyUse) -> PublicKey { key.publicKey }
  func destroy(_: PublicKey) {}

  func sign(_ message: Span<UInt8>, with _: PublicKey) throws(CryptographyFault) -> Signature {
    try before()
    return try key.publicKey.suite.suite.sign(message, with: key)
  }

  func unwrap(_ wrapped: [UInt8], with _: PublicKey) throws(CryptographyFault) -> SecretBytes {
    try before()
    return try key.publicKey.suite.suite.unwrap(wrapped, with: key)
  }
}

@Suite("A device that fails", .serialized) struct SupervisedDeviceTests {
  private let secret: SecretBytes = SecretBytes(randomByteCount: 32)
  private let key: PrivateKey
  private let wrapped: [UInt8]

  init() throws {
    key = try SuiteID.intl.suite.generateSealingKey()
    wrapped = try SuiteID.intl.suite.wrap(secret, to: key.publicKey)
  }

  @Test(
    "No run of failed calls, and no two single ones, make a right ciphertext wrong",
    arguments: [CryptographyFault.notAuthentic, .device(reason: "away")])
  func verdicts(fault: CryptographyFault) throws {
    let runs = (0..<8).flatMap { first in (first..<12).map { Array(first...$0) } }
    for failing in runs + runs.map({ Array($0.prefix(1) + $0.suffix(1)) }) {
      let calls = Atomic(0)
      let driver = Driver(key: key) { () throws(CryptographyFault) in
        if failing.contains(calls.add(1, ordering: .relaxed).oldValue) { throw fault }
      }
      let device = SupervisedDevice("card:1", patience: .seconds(600)) { driver }
      do throws(CryptographyFault) {
        let opened = try device.unwrap(wrapped, with: key.publicKey)
        #expect(opened == secret)
      } catch {
        #expect(error.isOfDevice && Set(failing).count > 1, "\(failing): \(error)")
      }
    }
  }

  @Test("A wrong ciphertext is a verdict")
  func wrongCiphertext() {
    let device = SupervisedDevice("card:1", patience: .seconds(600)) { Driver(key: key) {} }
    #expect(throws: CryptographyFault.notAuthentic) {
      try device.unwrap(wrapped.reversed(), with: key.publicKey)
    }
  }

  @Test(
    "A call that hangs lets its caller go, and another session takes over", .timeLimit(.minutes(5)))
  func hanging() async throws {
    let stuck = DispatchSemaphore(value: 0)
    let logins = Atomic(0)
    defer { stuck.signal() }
    let device = SupervisedDevice("card:1", patience: .milliseconds(50)) {
      let isFirst = logins.add(1, ordering: .relaxed).oldValue == 0
      return Driver(key: key) { if isFirst { stuck.wait() } }
    }
    #expect(throws: CryptographyFault.device(reason: "the device card:1 does not answer in time")) {
      try device.unwrap(wrapped, with: key.publicKey)
    }
    while (try? device.unwrap(wrapped, with: key.publicKey)) != secret {
      try await Task.sleep(for: .milliseconds(10))
    }
  }
}
