extension CryptoSuite {
  /// As `wrap(_:to:)` for each secret. SM2's tables need one inversion for all of them.
  package func wrap(
    each secrets: [SecretBytes], to recipient: PublicKey
  ) throws(CryptographyFault) -> [[UInt8]] {
    guard (self as? SMSuite)?.usesTablesForSecrets == true else {
      return try secrets.map { (secret) throws(CryptographyFault) in try wrap(secret, to: recipient)
      }
    }
    for secret in secrets { try WrapLimits.check(secret) }
    return try SM2Wrapper.shared.wrap(each: secrets, to: recipient)
  }
}
