internal import COpenSSL

/// X.509 certificates by which signatures of people and institutions on documents are verified.
///
/// It knows detached signatures in CMS (PKCS #7) and GM/T 0010, and bare ones: SM2 with SM3, ECDSA
/// and RSA with SHA-256.
public struct SignerCertificates: Sendable {
  /// Who signed, as the certificate says.
  public struct Signer: Hashable, Sendable {
    public let name: String
    public let organisation: String?
    /// Whether the certificate itself is trusted, and not only the authority that gave it.
    public let isTrustedItself: Bool
  }

  private let trusted: [[UInt8]]
  private let others: [[UInt8]]

  /// - Parameters:
  ///   - trusted: In DER: of authorities, or of signers themselves.
  ///   - others: Those that lead from a signer to a trusted one.
  public init(
    trusted: [[UInt8]], others: [[UInt8]] = []
  ) throws(CryptographyFault) {
    for encoded in trusted + others { _ = try Certificate(encoded) }
    (self.trusted, self.others) = (trusted, others)
  }

  /// Who signed data, if a trusted certificate says so that was valid at the time.
  /// - Parameters:
  /// - serialNumber: Of the signer's certificate, in hexadecimal or decimal digits; `nil` if it is
  ///     not known.
  ///   - time: Seconds since 1970.
  /// - Returns: `nil` if it cannot be told.
  public func signer(
    of data: [UInt8], _ signature: [UInt8], serialNumber: String?, time: Int
  ) -> Signer? {
    guard !trusted.isEmpty, let anchors = try? trusted.map(Certificate.init),
      let others = try? others.map(Certificate.init),
      let store = CertificateStore(anchors, time: time)
    else { return nil }
    let signer =
      store.signer(of: data, message: signature, others)
      ?? SignedMessage(signature)?.signer(of: data, among: anchors + others, trustedBy: store)
      ?? (anchors + others).first { certificate in
        serialNumber.map(certificate.hasSerialNumber) != false
          && certificate.isSignature(signature, of: data) && store.isTrusted(certificate, others)
      }
    return signer.map { signer in
      Signer(
        name: signer.name, organisation: signer.text(of: NID_organizationName),
        isTrustedItself: trusted.contains(signer.encoded))
    }
  }

  /// The name in a certificate in DER; `nil` if it is none.
  public static func name(of certificate: [UInt8]) -> String? {
    (try? Certificate(certificate))?.name
  }

  /// Reads one or more certificates as files have them: DER, or text between lines of dashes.
  /// - Returns: Each in DER.
  public static func read(_ file: [UInt8]) throws(CryptographyFault) -> [[UInt8]] {
    if file.first == 0x30 { return [try Certificate(file).encoded] }
    guard let input = BIO_new_mem_buf(file, Int32(clamping: file.count)) else {
      throw .libraryFailure(operation: "BIO_new_mem_buf")
    }
    defer { BIO_free(input) }
    var found: [[UInt8]] = []
    while let pointer = PEM_read_bio_X509(input, nil, nil, nil) {
      found.append(Certificate(owning: pointer).encoded)
    }
    ERR_clear_error()
    guard !found.isEmpty else { throw .libraryFailure(operation: "reading a certificate") }
    return found
  }
}

/// Owns one parsed certificate.
final class Certificate {
  /// The id under which Chinese authorities sign with SM2.
  private static let signerIdentity = Array("1234567812345678".utf8)

  let pointer: OpaquePointer

  convenience init(_ encoded: [UInt8]) throws(CryptographyFault) {
    let parsed = encoded.withUnsafeBufferPointer { bytes -> OpaquePointer? in
      var start = bytes.baseAddress
      return d2i_X509(nil, &start, bytes.count)
    }
    guard let parsed else {
      ERR_clear_error()
      throw .libraryFailure(operation: "d2i_X509")
    }
    self.init(owning: parsed)
  }

  init(owning pointer: OpaquePointer) {
    self.pointer = pointer
    // With an id, signatures of other algorithms fail.
    guard X509_get_signature_nid(pointer) == NID_SM2_with_SM3 else { return }
    let identity = ASN1_OCTET_STRING_new()
    ASN1_OCTET_STRING_set(identity, Self.signerIdentity, Int32(Self.signerIdentity.count))
    X509_set0_distinguishing_id(pointer, identity)
  }

  deinit { X509_free(pointer) }

  var encoded: [UInt8] {
    var bytes = [UInt8](repeating: 0, count: Int(max(0, i2d_X509(pointer, nil))))
    bytes.withUnsafeMutableBufferPointer { bytes in
      var start = bytes.baseAddress
      i2d_X509(pointer, &start)
    }
    return bytes
  }

  /// The common name of its subject.
  var name: String { text(of: NID_commonName) ?? "no name" }

  /// A part of its subject's name.
  func text(of part: Int32) -> String? {
    let subject = X509_get_subject_name(pointer)
    let place = X509_NAME_get_index_by_NID(subject, part, -1)
    guard place >= 0 else { return nil }
    let value = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, place))
    var text: UnsafeMutablePointer<UInt8>?
    let count = ASN1_STRING_to_UTF8(&text, value)
    defer { CRYPTO_free(text, "", 0) }
    guard let text, count > 0 else { return nil }
    return String(decoding: UnsafeBufferPointer(start: text, count: Int(count)), as: UTF8.self)
  }

  func hasSerialNumber(_ text: String) -> Bool {
    // 20 bytes, in decimal digits at the most; reading many takes long.
    guard text.utf8.count <= 64 else { return false }
    let number = ASN1_INTEGER_to_BN(X509_get0_serialNumber(pointer), nil)
    defer { BN_free(number) }
    for read in [BN_hex2bn, BN_dec2bn] {
      var other: OpaquePointer?
      defer { BN_free(other) }
      if Int(read(&other, text)) == text.utf8.count, BN_cmp(number, other) == 0 { return true }
    }
    return false
  }

  func isSignature(_ signature: [UInt8], of data: [UInt8]) -> Bool {
    defer { ERR_clear_error() }
    guard let key = X509_get0_pubkey(pointer), let context = try? SignatureContext() else {
      return false
    }
    let isSM2 = EVP_PKEY_is_a(key, "SM2") == 1
    var settings: OpaquePointer?
    guard
      EVP_DigestVerifyInit_ex(
        context.pointer, &settings, isSM2 ? "SM3" : "SHA256", nil, nil, key, nil) == 1,
      !isSM2
        || EVP_PKEY_CTX_set1_id(
          settings, Self.signerIdentity, Int32(Self.signerIdentity.count)) == 1
    else { return false }
    return EVP_DigestVerify(context.pointer, signature, signature.count, data, data.count) == 1
  }
}

/// Owns one store of OpenSSL's with trusted certificates.
struct CertificateStore: ~Copyable {
  private let pointer: OpaquePointer

  init?(_ anchors: [Certificate], time: Int) {
    guard let pointer = X509_STORE_new() else { return nil }
    self.pointer = pointer
    for anchor in anchors { X509_STORE_add_cert(pointer, anchor.pointer) }
    X509_STORE_set_purpose(pointer, X509_PURPOSE_ANY)
    // A signer's own certificate may be trusted without its authority.
    X509_STORE_set_flags(pointer, UInt(X509_V_FLAG_PARTIAL_CHAIN))
    X509_VERIFY_PARAM_set_time(X509_STORE_get0_param(pointer), time)
  }

  deinit { X509_STORE_free(pointer) }

  func isTrusted(_ certificate: Certificate, _ others: [Certificate]) -> Bool {
    defer { ERR_clear_error() }
    let chain = copenssl_certificates()
    defer { copenssl_free(chain) }
    for other in others { copenssl_add(chain, other.pointer) }
    let context = X509_STORE_CTX_new()
    defer { X509_STORE_CTX_free(context) }
    return X509_STORE_CTX_init(context, pointer, certificate.pointer, chain) == 1
      && X509_verify_cert(context) == 1
  }

  /// The signer of a detached message of CMS, if it is one and good.
  func signer(of data: [UInt8], message: [UInt8], _ others: [Certificate]) -> Certificate? {
    defer { ERR_clear_error() }
    let parsed = message.withUnsafeBufferPointer { bytes -> OpaquePointer? in
      var start = bytes.baseAddress
      return d2i_CMS_ContentInfo(nil, &start, bytes.count)
    }
    guard let parsed else { return nil }
    defer { CMS_ContentInfo_free(parsed) }
    let chain = copenssl_certificates()
    defer { copenssl_free(chain) }
    for other in others { copenssl_add(chain, other.pointer) }
    return data.withUnsafeBytes { data -> Certificate? in
      guard let input = BIO_new_mem_buf(data.baseAddress, Int32(clamping: data.count)) else {
        return nil
      }
      defer { BIO_free(input) }
      guard CMS_is_detached(parsed) == 1,
        CMS_verify(parsed, chain, pointer, input, nil, UInt32(CMS_BINARY)) == 1
      else { return nil }
      let signers = CMS_get0_signers(parsed)
      defer { copenssl_free(signers) }
      guard copenssl_count(signers) > 0, let first = copenssl_certificate(signers, 0) else {
        return nil
      }
      X509_up_ref(first)
      return Certificate(owning: first)
    }
  }
}
