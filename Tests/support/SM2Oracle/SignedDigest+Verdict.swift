internal import COpenSSL
package import SM2Curve

extension SignedDigest {
  /// The answer of OpenSSL and the tables together.
  package enum Verdict: Sendable {
    case valid, invalid
    /// Their answers differ, which would split a chain.
    case disputed
  }

  /// Asks OpenSSL, and our arithmetic with each table of the generator; for a quarter of all
  /// cases also with the large table of the key. The lanes must never accept what OpenSSL refuses.
  package var verdict: Verdict {
    let expected = isValidForOpenSSL
    let table = CombTable(validatedKey: key.encoded)
    var tables = [(table, CombTable.smallGenerator), (table, .largeGenerator)]
    // A large table takes milliseconds to make.
    if (key.encoded + r.bytes + s.bytes).reduce(0, &+).isMultiple(of: 4) {
      tables.append((CombTable(validatedKey: key.encoded, .large), .largeGenerator))
    }
    let isAgreed = tables.allSatisfy {
      $0.isValid(r.bytes + s.bytes, ofDigest: e.bytes, generator: $1) == expected
        && (expected || SignatureLanes.accept([check(with: $0)], generator: $1) == [false])
    }
    guard isAgreed else { return .disputed }
    return expected ? .valid : .invalid
  }

  /// This signature as the lanes take it.
  package func check(with table: CombTable) -> SignatureLanes.Check {
    (table, r.bytes + s.bytes, e.bytes)
  }

  private var isValidForOpenSSL: Bool {
    let parsed = allocateKey()
    defer { EVP_PKEY_free(parsed) }
    let context = EVP_PKEY_CTX_new_from_pkey(nil, parsed, nil)
    defer { EVP_PKEY_CTX_free(context) }
    let pair = ECDSA_SIG_new()
    defer { ECDSA_SIG_free(pair) }
    ECDSA_SIG_set0(pair, r.allocate(), s.allocate())
    var encoded: UnsafeMutablePointer<UInt8>?
    let count = i2d_ECDSA_SIG(pair, &encoded)
    defer { CRYPTO_free(encoded, nil, 0) }
    let isReady = count > 0 && EVP_PKEY_verify_init(context) == 1
    precondition(isReady, "OpenSSL verifies SM2")
    return EVP_PKEY_verify(context, encoded, Int(count), e.bytes, e.bytes.count) == 1
  }

  private func allocateKey() -> OpaquePointer? {
    let context = EVP_PKEY_CTX_new_from_name(nil, copenssl_type_sm2, nil)
    defer { EVP_PKEY_CTX_free(context) }
    var parsed: OpaquePointer?
    let isParsed =
      EVP_PKEY_paramgen_init(context) == 1 && EVP_PKEY_paramgen(context, &parsed) == 1
      && EVP_PKEY_set1_encoded_public_key(parsed, key.encoded, 65) == 1
    precondition(isParsed, "every point of the curve is a key")
    return parsed
  }
}
