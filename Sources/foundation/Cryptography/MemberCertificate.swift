internal import COpenSSL

/// The X.509 certificate of a member of another chain.
// @unchecked because a parsed certificate is only read, and OpenSSL locks its own caches.
package struct MemberCertificate: @unchecked Sendable {
  /// Parsing takes longer than checking a signature, and the same few sign everything.
  private static let parsed: BoundedCache<MemberCertificate> = BoundedCache(capacity: 256)
  private static let bytesMax: Int = 16 * 1_024

  private let certificate: Certificate
  private let facts: CertificateFacts
  package let der: [UInt8]

  /// Reads the first certificate of a file in PEM or DER.
  package init?(_ file: [UInt8]) {
    guard file.count <= Self.bytesMax,
      let known = try? Self.parsed.value(for: file, make: { try Self(parsing: file) })
    else { return nil }
    self = known
  }

  private init(parsing file: [UInt8]) throws {
    guard let der = try SignerCertificates.read(file).first, let facts = CertificateFacts(der)
    else { throw CryptographyFault.malformedPublicKey }
    certificate = try Certificate(der)
    self.facts = facts
    self.der = der
  }

  /// The subject's common name.
  package var name: String { certificate.name }

  /// The subject's organisational units.
  package var units: [String] {
    let subject = X509_get_subject_name(certificate.pointer)
    return (0..<X509_NAME_entry_count(subject)).compactMap { index in
      let entry = X509_NAME_get_entry(subject, index)
      guard OBJ_obj2nid(X509_NAME_ENTRY_get_object(entry)) == NID_organizationalUnitName else {
        return nil
      }
      let value = X509_NAME_ENTRY_get_data(entry)
      let bytes = UnsafeBufferPointer(
        start: ASN1_STRING_get0_data(value), count: Int(ASN1_STRING_length(value)))
      return String(decoding: bytes, as: UTF8.self)
    }
  }

  package var isAuthority: Bool { X509_check_ca(certificate.pointer) != 0 }

  /// The start of its validity, in seconds since 1970.
  package var validFrom: Int { facts.validFrom }

  /// - Parameter time: Seconds since 1970.
  package func isValid(at time: Int) -> Bool { facts.validFrom <= time && time < facts.validUntil }

  /// - Parameter text: In hexadecimal or decimal digits.
  package func hasSerialNumber(_ text: String) -> Bool { certificate.hasSerialNumber(text) }

  /// Whether a chain of certificates that are valid at the time leads to one of the roots.
  package func isIssued(
    by roots: [MemberCertificate], through others: [MemberCertificate], at time: Int
  ) -> Bool {
    guard let store = CertificateStore(roots.map(\.certificate), time: time) else { return false }
    return store.isTrusted(certificate, others.map(\.certificate))
  }

  /// - Parameter signature: In DER.
  package func isSignature(_ signature: [UInt8], of data: [UInt8]) -> Bool {
    certificate.isSignature(signature, of: data)
  }
}
