/// A device that may fail, hang or restart. Each driver is used through it.
///
/// `notAuthentic` from it is a verdict on the ciphertext. `device` is no verdict, and the same call
/// may succeed later.
/// - Source: docs/spec/12-key-files.md, "Failures of a device".
final class SupervisedDevice: KeyDevice {
  /// A call into a library cannot be cancelled, so each call that hangs keeps a thread.
  private static let sparesMax: Int = 2
  /// The time for the first login, and for making or destroying a key.
  private static let longPatience: Duration = .seconds(30)

  let address: String
  private let patience: Duration
  private let first: DeviceWorker
  private let spares: [DeviceWorker]

  /// - Parameter logIn: Opens a new session.
  init(
    _ address: String, patience: Duration = .seconds(5),
    logIn: @escaping DeviceWorker.Login
  ) {
    (self.address, self.patience) = (address, patience)
    first = DeviceWorker(address, isSpare: false, logIn: logIn)
    spares = (0..<Self.sparesMax).map { _ in DeviceWorker(address, isSpare: true, logIn: logIn) }
  }

  /// Logs in now, and not with the first use.
  func connect() throws(CryptographyFault) {
    try first.perform(within: Self.longPatience, repeats: true) { _ in }
  }

  deinit { for worker in [first] + spares { worker.close() } }

  func generateKey(_ suite: SuiteID, use: KeyUse) throws(CryptographyFault) -> PublicKey {
    try first.perform(within: Self.longPatience, repeats: false) {
      (driver) throws(CryptographyFault) in try driver.generateKey(suite, use: use)
    }
  }

  func destroy(_ key: PublicKey) throws(CryptographyFault) {
    try first.perform(within: Self.longPatience, repeats: false) {
      (driver) throws(CryptographyFault) in try driver.destroy(key)
    }
  }

  func sign(_ message: Span<UInt8>, with key: PublicKey) throws(CryptographyFault) -> Signature {
    let bytes = message.withUnsafeBufferPointer { Array($0) }
    return try use { [address] (driver) throws(CryptographyFault) in
      let signature = try driver.sign(bytes.span, with: key)
      guard key.suite.suite.isValid(signature, of: bytes.span, by: key) else {
        throw .device(reason: "\(address) did not sign with the key \(key.encoded.hex)")
      }
      return signature
    }
  }

  /// Vendors have no common code for a wrong ciphertext. So a ciphertext counts as wrong only if it
  /// fails twice more, between two known ones that open.
  func unwrap(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault) -> SecretBytes {
    try use { (driver) throws(CryptographyFault) in
      if let secret = try driver.opened(wrapped, with: key) { return secret }
      try driver.requireOpening(with: key)
      for _ in 0..<2 {
        if let secret = try driver.opened(wrapped, with: key) { return secret }
      }
      try driver.requireOpening(with: key)
      throw .notAuthentic
    }
  }

  private func use<Value: Sendable>(_ call: @escaping DeviceWorker.Call<Value>)
    throws(CryptographyFault) -> Value
  {
    let worker = ([first] + spares).first { !$0.hangs } ?? first
    do { return try worker.perform(within: patience, repeats: true, call) } catch {
      guard error == .wrongPassphrase else { throw error }
      throw .device(
        reason: "the device \(address) refused the PIN: correct the passphrase file, and start "
          + "the program again")
    }
  }
}

extension KeyDevice {
  /// - Returns: `nil` if the device rejects the ciphertext.
  fileprivate func opened(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault)
    -> SecretBytes?
  {
    do { return try unwrap(wrapped, with: key) } catch {
      guard error == .notAuthentic else { throw error }
      return nil
    }
  }

  fileprivate func requireOpening(with key: PublicKey) throws(CryptographyFault) {
    let known = SecretBytes(randomByteCount: PrivateKey.secretByteCount, in: .ordinary)
    guard try opened(key.suite.suite.wrap(known, to: key), with: key) == known else {
      throw .device(reason: "\(address) does not open what is wrapped to its key")
    }
  }
}
