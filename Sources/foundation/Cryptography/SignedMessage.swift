internal import COpenSSL

/// Owns one parsed message of GM/T 0010, or of PKCS #7 with SM2. OpenSSL reads both, but verifies
/// neither.
final class SignedMessage {
  /// GM/T 0010's `signedData`, which has the structure of PKCS #7's.
  private static let nationalType: String = "1.2.156.10197.6.1.4.2.2"
  /// A signer's certificate, and the authorities above it.
  private static let certificatesMax: Int32 = 8

  private let message: UnsafeMutablePointer<PKCS7>
  private let signed: UnsafeMutablePointer<PKCS7_SIGNED>
  /// Whether `signed` was parsed apart from the message.
  private let ownsSigned: Bool

  init?(_ bytes: [UInt8]) {
    defer { ERR_clear_error() }
    let parsed = bytes.withUnsafeBufferPointer { bytes in
      var start = bytes.baseAddress
      return d2i_PKCS7(nil, &start, bytes.count)
    }
    guard let parsed else { return nil }
    let isNational = OBJ_obj2nid(parsed.pointee.type) != NID_pkcs7_signed
    guard let signed = isNational ? Self.nationalContent(of: parsed) : parsed.pointee.d.sign else {
      PKCS7_free(parsed)
      return nil
    }
    message = parsed
    self.signed = signed
    ownsSigned = isNational
  }

  deinit {
    if ownsSigned { PKCS7_SIGNED_free(signed) }
    PKCS7_free(message)
  }

  /// The certificate of its only signer, if that is trusted and has signed the data.
  /// - Parameter known: Certificates that the message need not bring.
  func signer(
    of data: [UInt8], among known: [Certificate], trustedBy store: borrowing CertificateStore
  )
    -> Certificate?
  {
    guard let signer = copenssl_only_signer(signed), let value = signer.pointee.enc_digest else {
      return nil
    }
    let signatures = CurveSignature.forms(of: Self.bytes(of: value))
    let certificates = known + brought
    return certificates.first { certificate in
      let serial = X509_get0_serialNumber(certificate.pointer)
      guard ASN1_INTEGER_cmp(serial, signer.pointee.issuer_and_serial.pointee.serial) == 0,
        let content = Self.content(for: data, of: signer, certificate)
      else { return false }
      return signatures.contains { certificate.isSignature($0, of: content) }
        && store.isTrusted(certificate, certificates)
    }
  }

  private var brought: [Certificate] {
    let count = min(max(copenssl_count(signed.pointee.cert), 0), Self.certificatesMax)
    return (0..<count).compactMap { place in
      guard let pointer = copenssl_certificate(signed.pointee.cert, place) else { return nil }
      X509_up_ref(pointer)
      return Certificate(owning: pointer)
    }
  }

  /// The bytes under the signature: the data, or the signed attributes if they name its hash.
  private static func content(
    for data: [UInt8], of signer: UnsafeMutablePointer<PKCS7_SIGNER_INFO>,
    _ certificate: Certificate
  ) -> [UInt8]? {
    guard let attributes = signer.pointee.auth_attr else { return data }
    let isSM2 = EVP_PKEY_is_a(X509_get0_pubkey(certificate.pointer), "SM2") == 1
    let hash = isSM2 ? SMSuite().hash(data.span).bytes : NISTSuite().hash(data.span).bytes
    guard let named = copenssl_message_digest(signer), bytes(of: named) == hash else { return nil }
    var encoded: UnsafeMutablePointer<UInt8>?
    let count = copenssl_encode_attributes(attributes, &encoded)
    defer { CRYPTO_free(encoded, "", 0) }
    return count > 0 ? Array(UnsafeBufferPointer(start: encoded, count: Int(count))) : nil
  }

  private static func nationalContent(of message: UnsafeMutablePointer<PKCS7>)
    -> UnsafeMutablePointer<PKCS7_SIGNED>?
  {
    let type = OBJ_txt2obj(nationalType, 1)
    defer { ASN1_OBJECT_free(type) }
    guard OBJ_cmp(message.pointee.type, type) == 0, let content = message.pointee.d.other,
      content.pointee.type == V_ASN1_SEQUENCE, let sequence = content.pointee.value.sequence
    else { return nil }
    var start = ASN1_STRING_get0_data(sequence)
    return d2i_PKCS7_SIGNED(nil, &start, Int(ASN1_STRING_length(sequence)))
  }

  private static func bytes(of string: UnsafePointer<ASN1_STRING>) -> [UInt8] {
    let count = Int(ASN1_STRING_length(string))
    return Array(UnsafeBufferPointer(start: ASN1_STRING_get0_data(string), count: count))
  }
}
