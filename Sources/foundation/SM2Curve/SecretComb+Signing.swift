extension SecretComb {
  /// Writes the 32 bytes of 1 / (1 + d), which each signature by the secret d needs.
  @inline(never)
  package static func invert(secret: Span<UInt8>, into inverse: inout MutableSpan<UInt8>) {
    (Scalar(.one) + Scalar(UInt256(reading: secret))).inverse.number.write(to: &inverse)
  }

  /// Writes the 64 bytes `r ‖ s`. The table must be the generator's; each input has 32 bytes.
  /// - Returns: Whether they may be shown. If not, the nonce is unfit or the machine erred.
  /// - Source: GB/T 32918.2, section 6.
  @inline(never)
  package func sign(
    digest: Span<UInt8>, secret: Span<UInt8>, inverse: Span<UInt8>, nonce: Span<UInt8>,
    into signature: inout MutableSpan<UInt8>
  ) -> Bool {
    let nonce = UInt256(reading: nonce)
    let (point, soundMask) = multiple(nonce)
    let k = Scalar(nonce)
    let r = Scalar(UInt256(reading: digest)) + Scalar(point.x.number)
    let s = Scalar(UInt256(reading: inverse)) * (k + r) - r
    r.number.write(to: &signature)
    s.number.write(to: &signature, at: UInt256.byteCount)
    let unfitMask = r.number.zeroMask | s.number.zeroMask | (k + r).number.zeroMask
    // The verifier's equation, in scalars. A signature by a damaged key would tell bits of it.
    let error = s + (r + s) * Scalar(UInt256(reading: secret)) - k
    return soundMask & ~unfitMask & error.number.zeroMask != 0
  }
}
