/// The two key pairs of a member or node, as a text file encrypted under a passphrase.
///
/// Everything but the secrets is readable, and all of it is authenticated:
///
///     yilian-key-file: 1
///     suite: sm
///     name: 市第一医院
///     signing-key: 04…
///     sealing-key: 04…
///     kdf: argon2id
///     kdf-operations: 2
///     kdf-memory-bytes: 67108864
///     salt: …
///     nonce: …
///     ciphertext: …
///
/// The ciphertext holds signing secret ‖ sealing secret under XChaCha20-Poly1305, whatever the
/// suite; the lines above it are the associated data.
///
/// A file may name a `KeyDevice` instead, which has the keys. Its passphrase is the device's PIN.
public struct KeyFile: Sendable {
  /// Most bytes of a key file; a larger one is refused before it is looked at.
  public static let byteCountMax = 4_096

  /// The name and the public halves.
  public let identity: PublicIdentity
  /// The key pair for signatures.
  public let signing: PrivateKey
  /// The key pair for key agreement and wrapping.
  public let sealing: PrivateKey

  /// Writes a key file.
  /// - Throws: `wrongKey` unless the keys are a signing and a sealing key of `suite`,
  ///   `malformedKeyFile` for a name out of bounds, `device` for keys in a device.
  public static func encode(
    name: String, suite: SuiteID, signing: PrivateKey, sealing: PrivateKey,
    passphrase: SecretBytes, strength: PassphraseStrength = .interactive
  ) throws(CryptographyFault) -> String {
    try signing.publicKey.require(suite, .signing)
    let header = KeyFileHeader(
      identity: try PublicIdentity(
        name: name, signing: signing.publicKey, sealing: sealing.publicKey),
      strength: strength, salt: randomBytes(PassphraseStrength.saltByteCount),
      nonce: randomBytes(ChaChaCipher.extended.nonceByteCount))
    let key = try strength.key(ChaChaCipher.keyByteCount, from: passphrase, salt: header.salt)
    let secrets = SecretBytes(joining: try signing.exported(), try sealing.exported())
    let ciphertext = try secrets.withBytes { secrets throws(CryptographyFault) in
      try ChaChaCipher.extended.seal(
        secrets, key: key, nonce: header.nonce, authenticating: Array(header.text.utf8).span)
    }
    return header.text(with: ciphertext)
  }

  /// Opens a key file.
  /// - Throws: `malformedKeyFile` or `malformedPublicKey` if the text is not exactly of the form
  ///   that `encode` writes, `wrongPassphrase` if passphrase, header or ciphertext is not the one
  ///   that was written, `device` if the file's device does not serve.
  public static func decode(
    _ text: String, passphrase: SecretBytes, devices: KeyDevices.Opener = KeyDevices.open
  ) throws(CryptographyFault) -> KeyFile {
    if let file = try DeviceKeyFile(parsing: text) {
      return try file.keys(in: try devices(file.address, passphrase))
    }
    let (header, ciphertext) = try KeyFileHeader.parse(text)
    let key = try header.strength.key(
      ChaChaCipher.keyByteCount, from: passphrase, salt: header.salt)
    let secrets: SecretBytes
    do {
      secrets = try ChaChaCipher.extended.open(
        ciphertext.span, key: key, nonce: header.nonce,
        authenticating: Array(header.text.utf8).span)
    } catch {
      throw .wrongPassphrase
    }
    return try KeyFile(header.identity, secrets: secrets)
  }

  /// Reads the part of a key file that needs no passphrase. It is not authenticated.
  /// - Throws: `malformedKeyFile` or `malformedPublicKey` if the text is not exactly of the form
  ///   that `encode` writes.
  public static func readPublic(_ text: String) throws(CryptographyFault) -> PublicIdentity {
    if let file = try DeviceKeyFile(parsing: text) { return file.identity }
    return try KeyFileHeader.parse(text).header.identity
  }
}

extension KeyFile {
  /// - Parameter secrets: Signing secret ‖ sealing secret.
  init(_ identity: PublicIdentity, secrets: SecretBytes) throws(CryptographyFault) {
    let suite = identity.suite.suite
    let (first, second) = secrets.halves()
    self.identity = identity
    signing = try suite.privateKey(first, use: .signing)
    sealing = try suite.privateKey(second, use: .sealing)
    guard signing.publicKey == identity.signing, sealing.publicKey == identity.sealing else {
      throw .malformedKeyFile(reason: "the secrets are not those of the public keys")
    }
  }

  /// Generates both key pairs in a device, and writes the key file that names them.
  /// - Throws: `device` if it refuses, `malformedKeyFile` for a name out of bounds.
  public static func generate(
    name: String, suite: SuiteID, in device: any KeyDevice
  ) throws(CryptographyFault) -> String {
    let identity = try PublicIdentity(
      name: name, signing: try device.generateKey(suite, use: .signing),
      sealing: try device.generateKey(suite, use: .sealing))
    let secret = SecretBytes(randomByteCount: PrivateKey.secretByteCount)
    let file = try DeviceKeyFile(identity, in: device, secret: secret)
    do { try file.keys(in: device).check() } catch .notAuthentic {
      throw .device(reason: "\(device.address) does not open what is wrapped to its key")
    }
    return file.text
  }

  /// Signs and unwraps once.
  /// - Throws: `notAuthentic` if a result is wrong, or what the device refuses.
  public func check() throws(CryptographyFault) {
    let suite = identity.suite.suite
    // Text, and so no statement of a chain.
    let message = Array("yilian key check".utf8)
    let signature = try suite.sign(message.span, with: signing)
    let secret = SecretBytes(randomByteCount: suite.symmetricKeyByteCount)
    guard suite.isValid(signature, of: message.span, by: identity.signing),
      try suite.unwrap(try suite.wrap(secret, to: identity.sealing), with: sealing) == secret
    else { throw .notAuthentic }
  }

  /// Writes a key file with the same sealing key and a new signing key. It opens what this one
  /// opens, and signs nothing that a chain accepts.
  public func archived(passphrase: SecretBytes) throws(CryptographyFault) -> String {
    let suite = identity.suite
    guard let device = sealing.device else {
      return try Self.encode(
        name: identity.name, suite: suite, signing: try suite.suite.generateSigningKey(),
        sealing: sealing, passphrase: passphrase)
    }
    let archived = try PublicIdentity(
      name: identity.name, signing: try device.generateKey(suite, use: .signing),
      sealing: identity.sealing)
    guard archived.signing != identity.signing else {
      throw .device(
        reason: "\(device.address) makes no keys: keep the file as it is, or delete both keys with "
          + "the vendor's tool")
    }
    return try DeviceKeyFile(archived, in: device, secret: sealing.secret).text
  }
}
