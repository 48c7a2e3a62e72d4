/// Keccak-256 with its original padding, as FISCO BCOS uses it. OpenSSL 3.0 and libgcrypt have only
/// SHA-3, whose padding differs.
package enum Keccak256 {
  private static let rateBytes: Int = 136
  /// The lane that each step of ρ and π moves, beginning after lane 1.
  private static let order: [Int] = [
    10, 7, 11, 17, 18, 3, 5, 16, 8, 21, 24, 4, 15, 23, 19, 13, 12, 2, 20, 14, 22, 9, 6, 1,
  ]
  /// The constants of ι, from the shift register of FIPS 202, 3.2.5.
  private static let constants: [UInt64] = {
    var register: UInt8 = 1
    return (0..<24).map { _ in
      (0..<7).reduce(0) { constant, bit in
        defer { register = register << 1 ^ (register >> 7) * 0x71 }
        return constant | UInt64(register & 1) << ((1 << bit) - 1)
      }
    }
  }()

  package static func hash(_ message: [UInt8]) -> [UInt8] {
    var padded = message + [1] + repeatElement(0, count: rateBytes - 1 - message.count % rateBytes)
    padded[padded.count - 1] |= 0x80
    var lanes = [UInt64](repeating: 0, count: 25)
    for (index, byte) in padded.enumerated() {
      let offset = index % rateBytes
      lanes[offset / 8] ^= UInt64(byte) << (8 * (offset % 8))
      if offset == rateBytes - 1 { permute(&lanes) }
    }
    return (0..<Digest.byteCount).map { UInt8(truncatingIfNeeded: lanes[$0 / 8] >> (8 * ($0 % 8))) }
  }

  private static func permute(_ a: inout [UInt64]) {
    func rotated(_ lane: UInt64, _ bits: Int) -> UInt64 { lane &<< bits | lane &>> (64 - bits) }
    for constant in constants {
      func parity(_ x: Int) -> UInt64 { a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20] }
      let c = [parity(0), parity(1), parity(2), parity(3), parity(4)]
      var x = 0
      while x < 25 {
        a[x] ^= c[(x + 4) % 5] ^ rotated(c[(x + 1) % 5], 1)
        x += 1
      }
      var (moved, step) = (a[1], 0)
      while step < 24 {
        let lane = order[step]
        step += 1
        (a[lane], moved) = (rotated(moved, step * (step + 1) / 2 % 64), a[lane])
      }
      var y = 0
      while y < 25 {
        let (a0, a1, a2, a3, a4) = (a[y], a[y + 1], a[y + 2], a[y + 3], a[y + 4])
        (a[y], a[y + 1], a[y + 2]) = (a0 ^ ~a1 & a2, a1 ^ ~a2 & a3, a2 ^ ~a3 & a4)
        (a[y + 3], a[y + 4]) = (a3 ^ ~a4 & a0, a4 ^ ~a0 & a1)
        y += 5
      }
      a[0] ^= constant
    }
  }
}
