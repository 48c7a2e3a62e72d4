internal import Cryptography
internal import Wording

/// One use of cryptography, with its algorithm and the code that performs it.
struct Mechanism: Encodable {
  let usedFor: Words
  let algorithm: String
  /// Of the key; of a hash, of its digest.
  let bits: Int
  let module: String

  /// What a chain of this suite uses, in nodes and in their clients.
  /// - Parameter usesSM2Tables: Whether our own arithmetic does SM2, and not OpenSSL.
  static func all(of id: SuiteID, usesSM2Tables: Bool) -> [Mechanism] {
    let own =
      SM2Verification.tablesHandleSecrets ? "Yilian (SM2Curve)" : "OpenSSL, Yilian (SM2Curve)"
    let sm2 = usesSM2Tables ? own : "OpenSSL"
    let (signature, hash, cipher, wrapping, link): (Part, Part, Part, Part, Part) =
      switch id {
      case .sm:
        (
          ("SM2 (SM3)", sm2), ("SM3", "libgcrypt, Yilian (CSM3Lanes)"), ("SM4-GCM", "libgcrypt"),
          ("SM2", "\(sm2), libgcrypt"), ("Noise_XX_SM2_SM4GCM_SM3", "Yilian, OpenSSL, libgcrypt")
        )
      case .intl:
        (
          ("Ed25519", "libsodium"), ("SHA-256", "libgcrypt"), ("XChaCha20-Poly1305", "libsodium"),
          ("X25519, XSalsa20-Poly1305", "libsodium"),
          ("Noise_XX_25519_ChaChaPoly_SHA256", "Yilian, libsodium, libgcrypt")
        )
      case .nist:
        (
          ("ECDSA P-256 (SHA-256)", "OpenSSL"), ("SHA-256", "libgcrypt"),
          ("AES-256-GCM", "libgcrypt"), ("ECDH P-256, HKDF, AES-256-GCM", "OpenSSL, libgcrypt"),
          ("Noise_XX_P256_AESGCM_SHA256", "Yilian, OpenSSL, libgcrypt")
        )
      }
    let cipherBits = 8 * id.suite.symmetricKeyByteCount
    return [
      Mechanism(usedFor: "signatures of transactions, votes and queries", signature, 256),
      Mechanism(usedFor: "digests of blocks, log and index", hash, 256),
      Mechanism(usedFor: "tags of persons", ("HMAC-\(hash.algorithm)", "libgcrypt"), 256),
      Mechanism(usedFor: "encryption of sealed content", cipher, cipherBits),
      Mechanism(usedFor: "wrapping of content keys", wrapping, 256),
      Mechanism(usedFor: "links between nodes", link, cipherBits),
      Mechanism(usedFor: "key files", ("Argon2id, XChaCha20-Poly1305", "libsodium"), 256),
    ]
  }

  private typealias Part = (algorithm: String, module: String)

  private init(usedFor: Words, _ part: Part, _ bits: Int) {
    (self.usedFor, algorithm, self.bits, module) = (usedFor, part.algorithm, bits, part.module)
  }
}
