internal import Cryptography
internal import LedgerModel
internal import Synchronization

/// The suite of one simulated world: the real one, but with checksums for signatures.
///
/// Whoever knows a public key could forge them, and nobody here does. A signature costs what a vote
/// costs, several times: a third of all work was that.
struct SimulatedSuite: CryptoSuite {
  private struct EncodedKey: Hashable {
    let bytes: [UInt8]
    let use: KeyUse
  }

  /// Parsing a key is dear as well, and all nodes of a world parse the same ones.
  private final class Memory: Sendable {
    let keys = Mutex<[EncodedKey: PublicKey]>([:])
  }

  private let real: any CryptoSuite
  private let memory = Memory()

  init(_ real: any CryptoSuite) { self.real = real }

  func sign(_ message: Span<UInt8>, with key: PrivateKey) throws(CryptographyFault) -> Signature {
    guard let signature = Signature(checksum(of: message, by: key.publicKey)) else {
      throw .libraryFailure(operation: "checksum")
    }
    return signature
  }

  func isValid(_ signature: Signature, of message: Span<UInt8>, by key: PublicKey) -> Bool {
    signature.bytes == checksum(of: message, by: key)
  }

  /// FNV-1a over key and message, and seven numbers that follow from it.
  private func checksum(of message: Span<UInt8>, by key: PublicKey) -> [UInt8] {
    var transcript = Transcript()
    transcript.add(key.encoded)
    for index in message.indices { transcript.add(UInt64(message[index])) }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(Signature.byteCount)
    while bytes.count < Signature.byteCount {
      bytes += transcript.digest.bigEndianBytes
      transcript.add(UInt64(bytes.count))
    }
    return bytes
  }

  func publicKey(_ encoded: [UInt8], use: KeyUse) throws(CryptographyFault) -> PublicKey {
    let name = EncodedKey(bytes: encoded, use: use)
    if let known = memory.keys.withLock({ $0[name] }) { return known }
    let key = try real.publicKey(encoded, use: use)
    memory.keys.withLock { $0[name] = key }
    return key
  }

  // MARK: As the real one

  var id: SuiteID { real.id }
  var symmetricKeyByteCount: Int { real.symmetricKeyByteCount }
  var nonceByteCount: Int { real.nonceByteCount }
  var publicKeyByteCount: Int { real.publicKeyByteCount }
  var wrapOverheadByteCount: Int { real.wrapOverheadByteCount }

  func hash(_ message: Span<UInt8>) -> Digest { real.hash(message) }

  func hash(domain: UInt8, _ message: Span<UInt8>) -> Digest { real.hash(domain: domain, message) }

  func hash(domain: UInt8, _ left: Digest, _ right: Digest) -> Digest {
    real.hash(domain: domain, left, right)
  }

  func authenticate(_ message: Span<UInt8>, key: SecretBytes) -> Digest {
    real.authenticate(message, key: key)
  }

  func generateSigningKey() throws(CryptographyFault) -> PrivateKey {
    try real.generateSigningKey()
  }

  func generateSealingKey() throws(CryptographyFault) -> PrivateKey {
    try real.generateSealingKey()
  }

  func privateKey(_ secret: SecretBytes, use: KeyUse) throws(CryptographyFault) -> PrivateKey {
    try real.privateKey(secret, use: use)
  }

  func seal(
    _ plaintext: Span<UInt8>, key: SecretBytes, nonce: [UInt8],
    authenticating associated: Span<UInt8>
  ) throws(CryptographyFault) -> [UInt8] {
    try real.seal(plaintext, key: key, nonce: nonce, authenticating: associated)
  }

  func open(
    _ sealed: Span<UInt8>, key: SecretBytes, nonce: [UInt8],
    authenticating associated: Span<UInt8>
  ) throws(CryptographyFault) -> SecretBytes {
    try real.open(sealed, key: key, nonce: nonce, authenticating: associated)
  }

  func agree(
    _ key: PrivateKey, with peer: PublicKey
  ) throws(CryptographyFault) -> SecretBytes {
    try real.agree(key, with: peer)
  }

  func wrap(
    _ secret: SecretBytes, to recipient: PublicKey
  ) throws(CryptographyFault) -> [UInt8] {
    try real.wrap(secret, to: recipient)
  }

  func unwrap(
    _ wrapped: [UInt8], with key: PrivateKey
  ) throws(CryptographyFault) -> SecretBytes {
    try real.unwrap(wrapped, with: key)
  }
}
