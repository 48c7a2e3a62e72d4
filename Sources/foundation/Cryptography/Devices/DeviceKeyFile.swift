/// A key file whose private keys are in a device.
///
/// - Source: docs/spec/12-key-files.md.
struct DeviceKeyFile {
  let identity: PublicIdentity
  let address: String
  /// What stands in for the scalar where a holder derives secrets, wrapped to the sealing key.
  private let wrappedSecret: [UInt8]
  /// Over the lines above it. Anybody can wrap a secret; only the holder can sign for it.
  private let signature: Signature

  var text: String {
    Self.signedText(identity, address, wrappedSecret) + "signature: \(signature.bytes.hex)\n"
  }

  private static func signedText(
    _ identity: PublicIdentity, _ address: String, _ wrappedSecret: [UInt8]
  ) -> String {
    FieldLines.text(kind: KeyFileHeader.kind, identity)
      + "device: \(address)\nwrapped-secret: \(wrappedSecret.hex)\n"
  }

  /// The file of two keys that a device has.
  init(
    _ identity: PublicIdentity, in device: any KeyDevice, secret: SecretBytes
  ) throws(CryptographyFault) {
    self.identity = identity
    address = device.address
    wrappedSecret = try identity.suite.suite.wrap(secret, to: identity.sealing)
    let signed = Array(Self.signedText(identity, address, wrappedSecret).utf8)
    signature = try device.sign(signed.span, with: identity.signing)
  }

  /// Reads a key file and checks its signature.
  /// - Returns: `nil` if the file holds its keys itself.
  init?(parsing text: String) throws(CryptographyFault) {
    var lines = try FieldLines(text, kind: KeyFileHeader.kind)
    identity = try lines.identity()
    guard lines.isNext("device") else { return nil }
    address = try lines.value("device")
    wrappedSecret = try lines.bytes("wrapped-secret")
    let signed = Array(Self.signedText(identity, address, wrappedSecret).utf8)
    guard let signature = Signature(try lines.bytes("signature")),
      identity.suite.suite.isValid(signature, of: signed.span, by: identity.signing)
    else { throw .malformedKeyFile(reason: "it was altered: its signature is not valid") }
    self.signature = signature
    try lines.require(self.text)
  }

  /// The keys, which use the device from now on.
  func keys(in device: any KeyDevice) throws(CryptographyFault) -> KeyFile {
    let secret = try device.unwrap(wrappedSecret, with: identity.sealing)
    return KeyFile(
      identity: identity,
      signing: PrivateKey(publicKey: identity.signing, secret: secret, form: .device(device)),
      sealing: PrivateKey(publicKey: identity.sealing, secret: secret, form: .device(device)))
  }
}

extension PrivateKey {
  /// The sealing key of a file whose device is away. It unwraps once the device is back. Nothing
  /// may be sealed with it, because its `secret` is not the file's.
  package init?(awaitingDeviceOf text: String, pin: SecretBytes) {
    guard let file = try? DeviceKeyFile(parsing: text) else { return nil }
    self.init(
      publicKey: file.identity.sealing, secret: SecretBytes(randomByteCount: Self.secretByteCount),
      form: .device(KeyDevices.unconnected(file.address, pin: pin)))
  }
}
