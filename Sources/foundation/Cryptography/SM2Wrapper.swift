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
    try wrap(each: [secret], to: recipient)[0]
  }

  /// The same for several secrets. Each has a nonce of its own, and all share one inversion.
  func wrap(
    each secrets: [SecretBytes], to recipient: PublicKey
  ) throws(CryptographyFault) -> [[UInt8]] {
    // A key has this form only after OpenSSL found it on the curve.
    _ = try recipient.elliptic(.sm, .sealing)
    let table = tables.value(for: recipient.encoded) { SecretComb(validatedKey: recipient.encoded) }
    let byteCount = secrets.count * SM2Nonce.byteCount
    return try SM2Nonce.draw(
      secrets: secrets, context: recipient.encoded,
      randomness: { SecretBytes(randomByteCount: byteCount, in: .ordinary) },
      attempt: { Self.wrap(each: secrets, to: table, nonces: $0) })
  }

  /// C1 ‖ C3 ‖ C2 with this nonce, unless it is unfit.
  static func wrap(_ secret: SecretBytes, to table: SecretComb, nonce: SecretBytes) -> [UInt8]? {
    wrap(each: [secret], to: table, nonces: nonce)?.first
  }

  /// The same with one of the joined nonces for each secret, unless any is unfit.
  static func wrap(
    each secrets: [SecretBytes], to table: SecretComb, nonces: SecretBytes
  ) -> [[UInt8]]? {
    var denominator = SecretComb.Denominator()
    var products: [SecretComb.Product] = []
    // Growing would leave copies that nothing wipes.
    products.reserveCapacity(2 * secrets.count)
    defer { products.withUnsafeMutableBytes { sodium_memzero($0.baseAddress, $0.count) } }
    nonces.withBytes { nonces in
      begin(.generator, times: nonces, over: &denominator, into: &products)
      begin(table, times: nonces, over: &denominator, into: &products)
    }
    SecretComb.invert(&denominator)
    var points: [SecretBytes] = []
    for index in products.indices.reversed() {
      let point = SecretBytes.written(count: 2 * EllipticCurve.coordinateByteCount) {
        SecretComb.multiply(products[index], by: &denominator, into: &$0)
      }
      guard let point else { return nil }
      points.append(point)
    }
    points.reverse()
    let all = secrets.indices.compactMap {
      wrap(secrets[$0], point: points[$0], shared: points[secrets.count + $0])
    }
    return all.count == secrets.count ? all : nil
  }

  /// Begins the product with each nonce, four at a time if there are lanes.
  private static func begin(
    _ table: SecretComb, times nonces: Span<UInt8>, over denominator: inout SecretComb.Denominator,
    into products: inout [SecretComb.Product]
  ) {
    var rest = nonces
    while SignatureLanes.isAvailable, rest.count >= 4 * SM2Nonce.byteCount {
      let four = table.multiply(byFour: rest, over: &denominator)
      for lane in four.indices { products.append(four[lane]) }
      rest = rest.extracting(droppingFirst: 4 * SM2Nonce.byteCount)
    }
    while !rest.isEmpty {
      products.append(table.multiply(by: rest, over: &denominator))
      rest = rest.extracting(droppingFirst: SM2Nonce.byteCount)
    }
  }

  private static func wrap(
    _ secret: SecretBytes, point: SecretBytes, shared: SecretBytes
  ) -> [UInt8]? {
    let mask = mask(from: shared, count: secret.count)
    guard mask.withAddress({ sodium_is_zero($0, secret.count) }) == 0 else { return nil }
    var wrapped: [UInt8] = []
    wrapped.reserveCapacity(1 + point.count + Digest.byteCount + secret.count)
    wrapped.append(EllipticCurve.pointPrefix)
    point.withBytes { wrapped.append(span: $0) }
    secret.withBytes { plain in
      let half = EllipticCurve.coordinateByteCount
      let check = shared.withBytes {
        HashFunction.sm3.hash(secret: $0.extracting(..<half), plain, $0.extracting(half...))
      }
      wrapped.append(digest: check)
      mask.withBytes { for index in plain.indices { wrapped.append(plain[index] ^ $0[index]) } }
    }
    return wrapped
  }

  /// The key derivation function of section 5.4.3, rounded up to whole digests.
  private static func mask(from shared: SecretBytes, count: Int) -> SecretBytes {
    let size = Digest.byteCount
    let blocks = (count + size - 1) / size
    return SecretBytes(count: blocks * size, in: .ordinary) { start in
      for block in 0..<blocks {
        let counter: InlineArray<4, UInt8> = [0, 0, 0, UInt8(block + 1)]
        let digest = shared.withBytes { HashFunction.sm3.hash(secret: $0, counter.span, Span()) }
        digest.write(to: UnsafeMutableRawBufferPointer(start: start + block * size, count: size))
      }
    }
  }
}
