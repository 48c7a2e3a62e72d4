internal import COpenSSL

/// The curves on which other chains sign.
package enum ForeignCurve: String, CaseIterable, Sendable {
  case p256 = "prime256v1"
  case secp256k1
  case sm2 = "SM2"

  var curve: EllipticCurve {
    switch self {
    case .p256: .p256
    case .secp256k1: .secp256k1
    case .sm2: .sm2
    }
  }

  /// Checks an ECDSA signature of a digest.
  /// - Parameter point: The public key, `04 ‖ x ‖ y`.
  /// - Returns: The recovery id, 0 or 1; `nil` if the signature is not valid.
  package func recoveryID(of signature: Signature, over digest: [UInt8], by point: [UInt8])
    -> UInt8?
  {
    defer { ERR_clear_error() }
    guard self != .sm2, let context = BN_CTX_new() else { return nil }
    defer { BN_CTX_free(context) }
    let group = curve.group
    let order = EC_GROUP_get0_order(group)
    let half = EllipticCurve.coordinateByteCount
    guard let r = try? BigNumber.reading(plain: Array(signature.bytes[..<half])) else { return nil }
    guard let s = try? BigNumber.reading(plain: Array(signature.bytes[half...])) else { return nil }
    guard let first = try? BigNumber.reading(plain: digest) else { return nil }
    guard let second = try? BigNumber() else { return nil }
    guard let key = try? CurvePoint(group: group) else { return nil }
    guard let sum = try? CurvePoint(group: group) else { return nil }
    // The signer's point is (digest · G + r · key) / s.
    var encoded = [UInt8](repeating: 0, count: 1 + half)
    guard BN_is_zero(r.pointer) == 0, BN_cmp(r.pointer, order) < 0, BN_cmp(s.pointer, order) < 0,
      point.count == EllipticCurve.pointByteCount,
      EC_POINT_oct2point(group, key.pointer, point, point.count, context) == 1,
      BN_mod_inverse(second.pointer, s.pointer, order, context) != nil,
      BN_mod_mul(first.pointer, first.pointer, second.pointer, order, context) == 1,
      BN_mod_mul(second.pointer, r.pointer, second.pointer, order, context) == 1,
      EC_POINT_mul(group, sum.pointer, first.pointer, key.pointer, second.pointer, context) == 1,
      EC_POINT_point2oct(
        group, sum.pointer, POINT_CONVERSION_COMPRESSED, &encoded, encoded.count, context)
        == encoded.count,
      encoded.dropFirst().elementsEqual(signature.bytes[..<half])
    else { return nil }
    return encoded[0] & 1
  }
}

/// The private key of an account on another chain.
package struct ForeignKey: Sendable {
  package let curve: ForeignCurve
  /// The public key, `04 ‖ x ‖ y`.
  package let point: [UInt8]
  private let key: EllipticKey

  package init(_ secret: SecretBytes, on curve: ForeignCurve) throws(CryptographyFault) {
    let scalar = try curve.curve.scalar(secret)
    self.curve = curve
    point = try curve.curve.publicPoint(of: scalar)
    key = try EllipticKey(curve: curve.curve, point: point, secret: scalar)
  }

  /// Reads a PEM file without a password, in PKCS #8 or SEC 1.
  package init(pem: [UInt8]) throws(CryptographyFault) {
    defer { ERR_clear_error() }
    let read = pem.withUnsafeBytes { bytes -> OpaquePointer? in
      guard let input = BIO_new_mem_buf(bytes.baseAddress, Int32(clamping: bytes.count)) else {
        return nil
      }
      defer { BIO_free(input) }
      // Without a callback, OpenSSL would ask the terminal for a password.
      return PEM_read_bio_PrivateKey(input, nil, { _, _, _, _ in -1 }, nil)
    }
    defer { EVP_PKEY_free(read) }
    var name = [CChar](repeating: 0, count: 64)
    var length = 0
    let scalar = try BigNumber()
    var number: OpaquePointer? = scalar.pointer
    guard read != nil, EVP_PKEY_get_group_name(read, &name, name.count, &length) == 1,
      let curve = ForeignCurve(
        rawValue: String(decoding: name.prefix(length).map(UInt8.init), as: UTF8.self)),
      EVP_PKEY_get_bn_param(read, copenssl_name_private_key, &number) == 1
    else {
      throw .malformedKeyFile(
        reason: "it is not a private key of P-256, secp256k1 or SM2 in PEM without a password")
    }
    try self.init(scalar.secretBytes(count: EllipticCurve.coordinateByteCount), on: curve)
  }

  /// Signs a digest: by ECDSA with the lower `s`, or by SM2 with the digest as its message.
  package func sign(digest: [UInt8]) throws(CryptographyFault) -> Signature {
    guard curve != .sm2 else { return try key.sign(digest.span) }
    defer { withExtendedLifetime(key) {} }
    let context = try KeyContext(key: key.pointer)
    var encoded = [UInt8](repeating: 0, count: DER.byteCountMax)
    var count = encoded.count
    guard EVP_PKEY_sign_init(context.pointer) == 1,
      EVP_PKEY_sign(context.pointer, &encoded, &count, digest, digest.count) == 1,
      var reader = DER.Reader(sequence: encoded[..<count]), let r = reader.integer(),
      let s = reader.integer()
    else { throw .libraryFailure(operation: "EVP_PKEY_sign") }
    let negated = try BigNumber.reading(plain: s)
    var other = s
    guard BN_sub(negated.pointer, EC_GROUP_get0_order(curve.curve.group), negated.pointer) == 1,
      BN_bn2binpad(negated.pointer, &other, Int32(s.count)) == s.count,
      let signature = Signature(r + (other.lexicographicallyPrecedes(s) ? other : s))
    else { throw .libraryFailure(operation: "BN_sub") }
    return signature
  }
}

extension Signature {
  /// Both numbers as a sequence of ASN.1.
  package var der: [UInt8] {
    let half = EllipticCurve.coordinateByteCount
    return DER.sequence(DER.integer(bytes[..<half]) + DER.integer(bytes[half...]))
  }
}

extension BigNumber {
  /// Reads a public number, most significant byte first.
  fileprivate static func reading(plain bytes: [UInt8]) throws(CryptographyFault) -> BigNumber {
    try reading(SecretBytes(copying: bytes, in: .ordinary))
  }
}
