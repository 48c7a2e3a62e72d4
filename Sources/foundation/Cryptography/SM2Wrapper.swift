internal import CSodium
internal import SM2Curve

/// SM2 public-key encryption in constant time, with the tables of recent recipients.
///
/// - Source: GB/T 32918.4, section 6.
struct SM2Wrapper: Sendable {
  /// The one wrapper of all suites. It keeps public values only.
  static let shared = SM2Wrapper()
  /// Most recipients whose tables are kept: 8 MiB.
  static let recipientCountMax = 1_024

  /// Tables by their encoded key, so that a key that is parsed again finds its own.
  private let tables: BoundedCache<SecretComb>

  private let keys: BoundedCache<PublicKey>

  init(recipientCountMax: Int = recipientCountMax) {
    tables = BoundedCache(capacity: recipientCountMax)
    keys = BoundedCache(capacity: recipientCountMax)
  }

  /// The number of tables kept.
  var recipientCount: Int { tables.count }

  /// A sealing key, parsed once: that takes half as long as a wrapping.
  func recipient(_ encoded: [UInt8]) throws(CryptographyFault) -> PublicKey {
    try keys.value(for: encoded) { () throws(CryptographyFault) in
      try EllipticCurve.sm2.publicKey(encoded, .sm, .sealing)
    }
  }

  /// C1 ‖ C3 ‖ C2 of a secret within `WrapLimits`, with a new nonce.
  func wrap(_ secret: SecretBytes, to recipient: PublicKey) throws(CryptographyFault) -> [UInt8] {
    // A key has this form only after OpenSSL found it on the curve.
    _ = try recipient.elliptic(.sm, .sealing)
    let table = tables.value(for: recipient.encoded) { SecretComb(validatedKey: recipient.encoded) }
    return try SM2Nonce.draw(secret: secret, context: recipient.encoded) {
      Self.wrap(secret, to: table, nonce: $0)
    }
  }

  /// C1 ‖ C3 ‖ C2 with this nonce, unless it is unfit.
  static func wrap(_ secret: SecretBytes, to table: SecretComb, nonce: SecretBytes) -> [UInt8]? {
    guard let point = product(.generator, nonce), let shared = product(table, nonce) else {
      return nil
    }
    let mask = mask(from: shared, count: secret.count)
    guard mask.withAddress({ sodium_is_zero($0, mask.count) }) == 0 else { return nil }
    let masked = secret.withAddress { plain in
      mask.withAddress { mask in (0..<secret.count).map { plain[$0] ^ mask[$0] } }
    }
    let half = EllipticCurve.coordinateByteCount
    let check = SecretBytes.sm3(of: [shared.part(0..<half), secret, shared.part(half..<2 * half)])
    return [EllipticCurve.pointPrefix] + point.copyBytes() + check.copyBytes() + masked
  }

  private static func product(_ table: SecretComb, _ nonce: SecretBytes) -> SecretBytes? {
    .written(count: 2 * EllipticCurve.coordinateByteCount) { product in
      nonce.withBytes { table.multiply(by: $0, into: &product) }
    }
  }

  /// The key derivation function of section 5.4.3.
  private static func mask(from shared: SecretBytes, count: Int) -> SecretBytes {
    let blocks = (1...UInt8((count + Digest.byteCount - 1) / Digest.byteCount)).map {
      SecretBytes.sm3(of: [shared, SecretBytes(copying: [0, 0, 0, $0], in: .ordinary)])
    }
    return SecretBytes.joining(blocks).part(0..<count)
  }
}
