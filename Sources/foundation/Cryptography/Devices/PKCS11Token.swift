internal import CP11Kit
internal import Synchronization

/// A token that is reached through PKCS#11. It serves the suite `nist`.
///
/// Both objects of a key pair have the SHA-256 digest of the public key as their `CKA_ID`.
/// - Source: PKCS #11 2.40 and its Current Mechanisms, 2.3; RFC 7512 for addresses.
final class PKCS11Token: KeyDevice {
  /// The object identifier of P-256 in DER.
  private static let curve: [UInt8] = [0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07]

  let address: String
  /// A session does one operation at a time.
  private let session: Mutex<PKCS11Session>

  init(_ address: String, pin: SecretBytes) throws(CryptographyFault) {
    self.address = address
    session = Mutex(try PKCS11Session(address, pin: pin))
  }

  func generateKey(_ suite: SuiteID, use: KeyUse) throws(CryptographyFault) -> PublicKey {
    guard suite == .nist else {
      throw .device(reason: "the PKCS#11 driver has no keys of suite \(suite.name), only of nist")
    }
    return try withSession { (session) throws(CryptographyFault) in
      let pair = try session.generatePair(
        CKM_EC_KEY_PAIR_GEN,
        public: [.flag(CKA_TOKEN, true), .bytes(CKA_EC_PARAMS, Self.curve)],
        private: [
          .flag(CKA_TOKEN, true), .flag(CKA_PRIVATE, true), .flag(CKA_SENSITIVE, true),
          .flag(CKA_EXTRACTABLE, false), .flag(CKA_SIGN, use == .signing),
          .flag(CKA_DERIVE, use == .sealing),
        ])
      // The point comes within an octet string.
      let point = try session.value(CKA_EC_POINT, of: pair.public).copyBytes()
      let key = try suite.suite.publicKey(
        Array(point.suffix(EllipticCurve.pointByteCount)), use: use)
      for object in [pair.public, pair.private] { try session.set(Self.id(of: key), on: object) }
      return key
    }
  }

  func sign(_ message: Span<UInt8>, with key: PublicKey) throws(CryptographyFault) -> Signature {
    try key.require(.nist, .signing)
    let digest = HashFunction.sha256.hash(message).bytes
    let bytes = try withSession { (session) throws(CryptographyFault) in
      try session.sign(digest, CKM_ECDSA, with: try privateObject(of: key, in: session))
    }
    guard let signature = Signature(bytes) else {
      throw .device(reason: "\(address) did not sign with the key \(key.encoded.hex)")
    }
    return signature
  }

  func unwrap(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault) -> SecretBytes {
    try NISTSuite().unwrap(wrapped, for: key) { (peer) throws(CryptographyFault) in
      try withSession { (session) throws(CryptographyFault) in
        try session.agree(try privateObject(of: key, in: session), with: peer.encoded)
      }
    }
  }

  func destroy(_ key: PublicKey) throws(CryptographyFault) {
    try withSession { (session) throws(CryptographyFault) in
      for kind in [CKO_PRIVATE_KEY, CKO_PUBLIC_KEY] {
        guard let object = try session.find([.number(CKA_CLASS, kind), Self.id(of: key)])
        else { continue }
        try session.destroy(object)
      }
    }
  }

  private func withSession<Value: Sendable>(
    _ body: (borrowing PKCS11Session) throws(CryptographyFault) -> Value
  ) throws(CryptographyFault) -> Value {
    try session.withLock { (session) throws(CryptographyFault) in try session.use(body) }
  }

  private func privateObject(
    of key: PublicKey, in session: borrowing PKCS11Session
  ) throws(CryptographyFault) -> CK_OBJECT_HANDLE {
    guard let object = try session.find([.number(CKA_CLASS, CKO_PRIVATE_KEY), Self.id(of: key)])
    else { throw .device(reason: "the device \(address) does not have the key \(key.encoded.hex)") }
    return object
  }

  private static func id(of key: PublicKey) -> PKCS11Attribute {
    .bytes(CKA_ID, HashFunction.sha256.hash(key.encoded.span).bytes)
  }
}
