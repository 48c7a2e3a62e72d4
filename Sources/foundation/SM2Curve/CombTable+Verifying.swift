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
    guard let equation = SignatureEquation(signature: signature, digest: digest) else {
      return false
    }

    // The two products of s · G + t · P share their doublings.
    precondition(generator.columns <= columns, "the generator's table is at least as large")
    var terms: [AffinePoint] = []
    terms.reserveCapacity(columns + generator.columns)
    appendTerms(of: equation.t, to: &terms)
    generator.appendTerms(of: equation.s, to: &terms)
    var sum = JacobianPoint.infinity
    for column in (0..<columns).reversed() {
      sum = sum.doubled + terms[column]
      if column < generator.columns { sum = sum + terms[columns + column] }
    }
    return equation.holds(for: sum)
  }
}
