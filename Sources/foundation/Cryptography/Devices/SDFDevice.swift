internal import CSodium
internal import Synchronization

/// The two SM2 key pairs at one index of a device that is reached through GM/T 0018.
///
/// Numbers lie big-endian at the end of their fields.
/// - Source: GM/T 0018; docs/operating/keys.md, "SM2 keys".
final class SDFDevice: KeyDevice {
  private typealias Handle = SDFLibrary.Handle
  private typealias Bytes = UnsafeMutablePointer<UInt8>
  private typealias Count = UnsafeMutablePointer<UInt32>

  // @unchecked because a `Mutex` lends it to one thread at a time.
  private struct Session: @unchecked Sendable {
    var handle: Handle = nil
  }

  /// More than any vendor declares for a structure.
  private static let bufferBytes: Int = 2_048
  private static let numberBytes: Int = EllipticCurve.coordinateByteCount

  let address: String
  private let library: SDFLibrary
  private let index: UInt32
  private let session: Mutex<Session>
  private let generation: Int

  /// - Parameter address: `sdf:module=NAME;index=NUMBER`.
  init(_ address: String, pin: SecretBytes) throws(CryptographyFault) {
    let parts = address.split(separator: ";").map { $0.split(separator: "=") }
    guard parts.map(\.count) == [2, 2], parts.map(\.first) == ["sdf:module", "index"],
      address.utf8.allSatisfy({ $0 > 0x20 }), let index = UInt32(parts[1][1])
    else { throw .device(reason: "'\(address)' names no keys: use sdf:module=NAME;index=NUMBER") }
    let library = try SDFLibrary.named(String(parts[0][1]))
    let opened = try library.link.logIn { (device) throws(CryptographyFault) in
      try Self.logIn(to: device, at: index, of: library, pin: pin)
    }
    session = Mutex(opened.session)
    generation = opened.generation
    (self.address, self.library, self.index) = (address, library, index)
  }

  deinit {
    try? library.link.use(generation) {
      session.withLock { Self.close($0, at: index, of: library) }
    }
  }

  /// The vendor's tool makes the keys, so this gives the key that is there.
  func generateKey(_ suite: SuiteID, use: KeyUse) throws(CryptographyFault) -> PublicKey {
    guard suite == .sm else {
      throw .device(reason: "the SDF driver has no keys of suite \(suite.name), only of sm")
    }
    let name = use == .signing ? "ExportSignPublicKey_ECC" : "ExportEncPublicKey_ECC"
    let export: Export = try library.function(name)
    var key = [UInt8](repeating: 0, count: Self.bufferBytes)
    try call { export($0, index, &key) }.check(name)
    let point = [EllipticCurve.pointPrefix] + twoNumbers(in: key.dropFirst(4))
    guard let found = try? suite.suite.publicKey(point, use: use) else {
      throw .device(reason: "\(address) gives no SM2 key: check 'fields' of its module")
    }
    return found
  }

  func sign(_ message: Span<UInt8>, with key: PublicKey) throws(CryptographyFault) -> Signature {
    try require(key, .signing)
    var signed = SM2Verifier.identityDigest(of: key)
    for place in message.indices { signed.append(message[place]) }
    var digest = HashFunction.sm3.hash(signed.span).bytes
    let sign: @convention(c) (Handle, UInt32, Bytes, UInt32, Bytes) -> Int32 =
      try library.function("InternalSign_ECC")
    var result = [UInt8](repeating: 0, count: Self.bufferBytes)
    try call { sign($0, index, &digest, UInt32(Digest.byteCount), &result) }
      .check("InternalSign_ECC")
    guard let signature = Signature(twoNumbers(in: result[...]))
    else { throw .device(reason: "\(address) did not sign with the key \(key.encoded.hex)") }
    return signature
  }

  func unwrap(_ wrapped: [UInt8], with key: PublicKey) throws(CryptographyFault) -> SecretBytes {
    try require(key, .sealing)
    let count = try WrapLimits.secretByteCount(
      of: wrapped, overhead: SuiteID.sm.suite.wrapOverheadByteCount)
    // A device might report a point off the curve as a failure of its own, each time.
    let point = Array(wrapped.prefix(EllipticCurve.pointByteCount))
    guard (try? SuiteID.sm.suite.publicKey(point, use: .sealing)) != nil else {
      throw .notAuthentic
    }
    var plain = [UInt8](repeating: 0, count: Self.bufferBytes)
    defer { sodium_memzero(&plain, Self.bufferBytes) }
    guard try decrypt(cipher(of: wrapped, count: count), into: &plain) == count else {
      throw .notAuthentic
    }
    return SecretBytes(copying: plain.span.extracting(first: count))
  }

  func destroy(_ key: PublicKey) throws(CryptographyFault) {
    throw .device(
      reason: "GM/T 0018 has no call that destroys a key: delete the keys at index \(index) with "
        + "the vendor's tool")
  }

  /// - Returns: The number of bytes; `nil` if the device refuses.
  private func decrypt(_ cipher: [UInt8], into plain: inout [UInt8]) throws(CryptographyFault)
    -> Int?
  {
    var (cipher, count) = (cipher, UInt32(plain.count))
    let status: SDFStatus
    if library.variant.takesAlgorithm {
      let decrypt: @convention(c) (Handle, UInt32, UInt32, Bytes, Bytes, Count) -> Int32 =
        try library.function("InternalDecrypt_ECC")
      status = try call {
        decrypt($0, index, library.variant.algorithm, &cipher, &plain, &count)
      }
    } else {
      let decrypt: @convention(c) (Handle, UInt32, Bytes, Bytes, Count) -> Int32 =
        try library.function("InternalDecrypt_ECC")
      status = try call { decrypt($0, index, &cipher, &plain, &count) }
    }
    if status.isOutage || status.isDenial { try status.check("InternalDecrypt_ECC") }
    return status.isSuccess ? Int(count) : nil
  }

  private func call(_ function: (Handle) -> Int32) throws(CryptographyFault) -> SDFStatus {
    try library.link.use(generation) { SDFStatus(session.withLock { function($0.handle) }) }
  }

  /// The device's form of `04 x y C3 C2`.
  private func cipher(of wrapped: [UInt8], count: Int) -> [UInt8] {
    func padding(_ count: Int) -> [UInt8] { [UInt8](repeating: 0, count: count) }
    func number(_ place: Int) -> [UInt8] {
      Array(wrapped.dropFirst(1 + place * Self.numberBytes).prefix(Self.numberBytes))
    }
    let length = withUnsafeBytes(of: UInt32(count)) { Array($0) }
    let (check, masked) = (number(2), Array(wrapped.suffix(count)))
    let lead = padding(library.variant.fieldBytes - Self.numberBytes)
    let fields: [[UInt8]] =
      library.variant.hasStandardOrder
      ? [lead, number(0), lead, number(1), check, length, masked]
      : [length, number(0), number(1), masked, padding(136 - count), check]
    return fields.joined() + padding(Self.bufferBytes)
  }

  private func twoNumbers(in bytes: ArraySlice<UInt8>) -> [UInt8] {
    let width = library.variant.fieldBytes
    return [width, 2 * width].flatMap { bytes.prefix($0).suffix(Self.numberBytes) }
  }

  private func require(_ key: PublicKey, _ use: KeyUse) throws(CryptographyFault) {
    try key.require(.sm, use)
    guard try generateKey(.sm, use: use) == key else {
      throw .device(reason: "the device \(address) does not have the key \(key.encoded.hex)")
    }
  }
}

// The right to use the keys belongs to one session.
extension SDFDevice {
  private static func logIn(
    to device: Handle, at index: UInt32, of library: SDFLibrary, pin: SecretBytes
  ) throws(CryptographyFault) -> Session {
    let open: @convention(c) (Handle, UnsafeMutablePointer<Handle>) -> Int32 =
      try library.function("OpenSession")
    let ask: @convention(c) (Handle, UInt32, UnsafePointer<UInt8>, UInt32) -> Int32 =
      try library.function("GetPrivateKeyAccessRight")
    let export: Export = try library.function("ExportSignPublicKey_ECC")
    var session = Session()
    try SDFStatus(open(device, &session.handle)).check("OpenSession")
    let givePIN = { [session] in
      SDFStatus(pin.withAddress { ask(session.handle, index, $0, UInt32(pin.count)) })
    }
    var status = givePIN()
    if status.isVague { status = givePIN() }
    if status.isSuccess { return session }
    defer { close(session, at: index, of: library) }
    // Vendors have their own codes for a wrong PIN. So an unclear code is a refusal too, if the
    // device answers and has the key.
    var key = [UInt8](repeating: 0, count: bufferBytes)
    if !status.isDenial, status.isOutage || export(session.handle, index, &key) != 0 {
      try status.check("GetPrivateKeyAccessRight")
    }
    throw .wrongPassphrase
  }

  private static func close(_ session: Session, at index: UInt32, of library: SDFLibrary) {
    _ = (try? library.function("ReleasePrivateKeyAccessRight") as Release)?(session.handle, index)
    _ = (try? library.function("CloseSession") as Close)?(session.handle)
  }

  private typealias Export = @convention(c) (Handle, UInt32, Bytes) -> Int32
  private typealias Release = @convention(c) (Handle, UInt32) -> Int32
  private typealias Close = @convention(c) (Handle) -> Int32
}
