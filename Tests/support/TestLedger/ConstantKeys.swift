package import Cryptography
internal import Synchronization

private let constantKeys = Mutex<[[UInt8]: PrivateKey]>([:])

extension SuiteID {
  /// The key of a constant secret, made once: thousands of test chains have the same keys.
  package func constantKey(_ secret: [UInt8], use: KeyUse = .signing) throws -> PrivateKey {
    let name = [rawValue, use.rawValue] + secret
    if let key = constantKeys.withLock({ $0[name] }) { return key }
    let key = try suite.privateKey(SecretBytes(copying: secret), use: use)
    constantKeys.withLock { $0[name] = key }
    return key
  }
}
