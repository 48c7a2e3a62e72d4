internal import Synchronization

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

extension CryptographyFault {
  /// Whether a device failed. That says nothing about the data: the work must wait.
  package var isOfDevice: Bool {
    if case .device = self { true } else { false }
  }
}

/// The drivers of devices.
public enum KeyDevices {
  /// Finds a device by its address and logs in with a PIN.
  public typealias Opener = (String, SecretBytes) throws(CryptographyFault) -> any KeyDevice

  /// Whether a device has refused a PIN of this process. Starting it again would repeat that PIN.
  package static var hasRefusedPIN: Bool { DevicePIN.isAnyRefused.load(ordering: .relaxed) }

  /// Opens a device with the driver that the scheme of its address names. It logs in again after a
  /// failure, and its calls have a time limit.
  /// - Throws: `wrongPassphrase` for a wrong PIN, `device` for everything else.
  public static func open(
    _ address: String, pin: SecretBytes
  ) throws(CryptographyFault) -> any KeyDevice {
    let device = unconnected(address, pin: pin)
    try device.connect()
    return device
  }

  static func unconnected(_ address: String, pin: SecretBytes) -> SupervisedDevice {
    let shared = DevicePIN.shared(pin, at: address)
    return SupervisedDevice(address) { () throws(CryptographyFault) in
      try shared.unlessRefused { () throws(CryptographyFault) in try logIn(address, pin: pin) }
    }
  }

  private static func logIn(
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
