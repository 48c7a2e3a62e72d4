/// A cryptographic device that keeps private keys and never gives them out.
///
/// A key is named by its public half. Results have the formats of the key's suite. Calls block
/// until the device answers, and may come from several threads. docs/operating/keys.md says how
/// PKCS#11 and GM/T 0018 map to this.
public protocol KeyDevice: Sendable {
  /// What `KeyDevices.open` finds the device by, such as `pkcs11:token=yilian`.
  var address: String { get }

  /// Generates a key pair that stays in the device.
  func generateKey(_ suite: SuiteID, use: KeyUse) throws(CryptographyFault) -> PublicKey
  /// As `CryptoSuite.sign`.
  func sign(_ message: Span<UInt8>, with key: PublicKey) throws(CryptographyFault) -> Signature
  /// As `CryptoSuite.unwrap`.
  func unwrap(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault) -> SecretBytes
  /// Destroys a key pair for good. A key that is not there is no error.
  func destroy(_ key: PublicKey) throws(CryptographyFault)
}

/// The drivers of devices.
public enum KeyDevices {
  /// Finds a device by its address and logs in with a PIN.
  public typealias Opener = (String, SecretBytes) throws(CryptographyFault) -> any KeyDevice

  /// Opens a device with the driver that the scheme of its address names.
  /// - Throws: `wrongPassphrase` for a wrong PIN, `device` for everything else.
  public static func open(
    _ address: String, pin: SecretBytes
  ) throws(CryptographyFault) -> any KeyDevice {
    if address.hasPrefix("sdf:") { return try SDFDevice(address, pin: pin) }
    guard address.hasPrefix("pkcs11:") else {
      throw .device(
        reason: "no driver knows the device '\(address)': use pkcs11:token=LABEL or "
          + "sdf:module=NAME;index=NUMBER")
    }
    return try PKCS11Token(address, pin: pin)
  }
}
