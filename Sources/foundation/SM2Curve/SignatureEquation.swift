/// The claim of a signature: s · G + t · P has the x-coordinate `x`, modulo n.
///
/// - Source: GB/T 32918.2, section 7.
struct SignatureEquation {
  let s: UInt256
  let t: UInt256
  private let x: UInt256

  /// Fails if a number is out of range.
  /// - Parameters:
  ///   - signature: The 64 bytes `r ‖ s`.
  ///   - digest: The 32 bytes of e, which covers the signer and the message.
  init?(signature: [UInt8], digest: [UInt8]) {
    let n = AffinePoint.order
    let r = UInt256(signature)
    s = UInt256(signature, at: UInt256.byteCount)
    guard !r.isZero, r < n, !s.isZero, s < n else { return nil }
    t = r.adding(s, modulo: n)
    guard !t.isZero else { return nil }
    x = r.subtracting(UInt256(digest).reduced(modulo: n), modulo: n)
  }

  /// Reads only the sum's x and z.
  func holds(for sum: JacobianPoint) -> Bool {
    // The signature tells x modulo n only, and a coordinate may lie between n and p.
    let (greaterX, carry) = x.adding(AffinePoint.order)
    return sum.hasX(x) || (carry == 0 && sum.hasX(greaterX))
  }
}
