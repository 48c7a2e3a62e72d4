import Synchronization

@testable import Cryptography

/// A key device that fails on demand. No driver hides its faults from the callers.
final class MemoryDevice: KeyDevice {
  private struct State {
    var keys: [PublicKey: PrivateKey] = [:]
    var calls: Int = 0
    var faults: Int = 0
    var fails: @Sendable (Int) -> Bool = { _ in false }
  }

  static let cause: String = "the cable is loose"

  let address: String = "memory:"
  private let state: Mutex<State> = Mutex(State())

  /// The failed calls since `fail`.
  var faults: Int { state.withLock(\.faults) }

  /// Chooses the calls that fail by their number, which starts again at 0.
  func fail(where fails: @escaping @Sendable (Int) -> Bool) {
    state.withLock { $0 = State(keys: $0.keys, fails: fails) }
  }

  func holding(_ key: PrivateKey) -> PrivateKey {
    state.withLock { $0.keys[key.publicKey] = key }
    return PrivateKey(publicKey: key.publicKey, secret: key.secret, form: .device(self))
  }

  func generateKey(_ id: SuiteID, use: KeyUse) throws(CryptographyFault) -> PublicKey {
    let key = try use == .signing ? id.suite.generateSigningKey() : id.suite.generateSealingKey()
    return holding(key).publicKey
  }

  func sign(_ message: Span<UInt8>, with key: PublicKey) throws(CryptographyFault) -> Signature {
    try key.suite.suite.sign(message, with: call(key))
  }

  func unwrap(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault) -> SecretBytes {
    try key.suite.suite.unwrap(wrapped, with: call(key))
  }

  func destroy(_ key: PublicKey) { state.withLock { $0.keys[key] = nil } }

  private func call(_ key: PublicKey) throws(CryptographyFault) -> PrivateKey {
    try state.withLock { (state) throws(CryptographyFault) in
      defer { state.calls += 1 }
      if !state.fails(state.calls), let found = state.keys[key] { return found }
      state.faults += 1
      throw .device(reason: Self.cause)
    }
  }
}
