public import Cryptography
internal import LedgerModel
internal import Synchronization

/// A member with the private keys to sign and to open sealed content.
public struct Identity: Sendable {
  /// The member's id on the chain.
  public let member: String
  var keys: KeyRing

  var signing: PrivateKey { keys.signer.signing }
  var sealing: PrivateKey { keys.signer.sealing }
  /// The sealing keys, that of the signing one first.
  package var sealingKeys: [PrivateKey] { keys.sealingKeys }

  /// Opens a key file.
  public init(keyFile text: String, passphrase: SecretBytes) throws(CryptographyFault) {
    let file = try KeyFile.decode(text, passphrase: passphrase)
    self.init(member: file.identity.name, signing: file.signing, sealing: file.sealing)
  }

  public init(member: String, signing: PrivateKey, sealing: PrivateKey) {
    self.member = member
    keys = KeyRing(KeyRing.Pair(signing: signing, sealing: sealing))
  }

  /// The key that opens what was sealed under this key id; the present one if no other does.
  package func sealing(named keyID: [UInt8], suite: any CryptoSuite) -> PrivateKey {
    sealingKeys.first { Member.keyID(of: $0.publicKey.encoded, suite: suite) == keyID }
      ?? sealing
  }

  /// Opens the chain's index key. A device is asked each time, since its owner may have withdrawn
  /// it.
  func unwrap(indexKey wrapped: [UInt8], suite: any CryptoSuite) throws(CryptographyFault)
    -> SecretBytes
  {
    if let kept = keys.indexKey.withLock({ $0 }), kept.wrapped == wrapped { return kept.key }
    let key = try unwrap(wrapped, suite: suite)
    if sealingKeys.allSatisfy({ $0.device == nil }) {
      keys.indexKey.withLock { $0 = (wrapped, key) }
    }
    return key
  }

  /// Opens a secret that does not say to which of the member's keys it is wrapped.
  package func unwrap(_ wrapped: [UInt8], suite: any CryptoSuite) throws(CryptographyFault)
    -> SecretBytes
  {
    var failure = CryptographyFault.notAuthentic
    for key in sealingKeys {
      do { return try suite.unwrap(wrapped, with: key) } catch .notAuthentic {} catch {
        if !failure.isOfDevice { failure = error }
      }
    }
    throw failure
  }
}
