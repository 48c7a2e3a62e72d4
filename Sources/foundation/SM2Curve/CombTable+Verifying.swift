extension CombTable {
  /// Whether the key of this table signed a digest.
  ///
  /// Every node must give OpenSSL's answer for every input, or the chain splits.
  /// - Parameters:
  ///   - signature: The 64 bytes `r ‖ s`.
  ///   - digest: The 32 bytes of e, which covers the signer and the message.
  ///   - generator: A table of the generator, at least as large as this one.
  /// - Source: GB/T 32918.2, section 7.
  package func isValid(_ signature: [UInt8], ofDigest digest: [UInt8], generator: Self) -> Bool {
    let n = AffinePoint.order
    let (r, s) = (UInt256(signature), UInt256(signature, at: UInt256.byteCount))
    guard !r.isZero, r < n, !s.isZero, s < n else { return false }
    let t = r.adding(s, modulo: n)
    guard !t.isZero else { return false }

    // The two products of s · G + t · P share their doublings.
    precondition(generator.columns <= columns, "the generator's table is at least as large")
    let (ofKey, ofGenerator) = (terms(of: t), generator.terms(of: s))
    var sum = JacobianPoint.infinity
    for column in (0..<columns).reversed() {
      sum = sum.doubled + ofKey[column]
      if column < generator.columns { sum = sum + ofGenerator[column] }
    }

    // The signature tells x modulo n only, and a coordinate may lie between n and p.
    let x = r.subtracting(UInt256(digest).reduced(modulo: n), modulo: n)
    let (greaterX, carry) = x.adding(n)
    return sum.hasX(x) || (carry == 0 && sum.hasX(greaterX))
  }
}
