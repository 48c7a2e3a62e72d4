/// The two numbers of a signature of SM2, or of ECDSA on a curve of 256 bits.
///
/// OpenSSL takes them only in strict DER. Devices write them side by side, and some libraries write
/// DER with a leading zero too few or too many. All say the same numbers, and nothing is named by
/// the bytes of an invoice's signature.
package struct CurveSignature {
  private static let numberBytes: Int = 32
  private static let sequenceTag: UInt8 = 0x30
  private static let integerTag: UInt8 = 0x02

  /// Without a sign, the highest byte first.
  private let r: ArraySlice<UInt8>
  private let s: ArraySlice<UInt8>

  /// The bytes as they are, and each other signature in strict DER that they can mean.
  package static func forms(of bytes: [UInt8]) -> [[UInt8]] {
    let readings = [Self(sideBySide: bytes), Self(sequence: bytes)]
    return [bytes] + readings.compactMap { $0?.der }.filter { $0 != bytes }
  }

  private init?(sideBySide bytes: [UInt8]) {
    guard bytes.count == 2 * Self.numberBytes else { return nil }
    r = bytes.prefix(Self.numberBytes)
    s = bytes.suffix(Self.numberBytes)
  }

  private init?(sequence bytes: [UInt8]) {
    var all = bytes[...]
    guard var inside = Self.take(Self.sequenceTag, from: &all), all.isEmpty,
      let r = Self.take(Self.integerTag, from: &inside),
      let s = Self.take(Self.integerTag, from: &inside), inside.isEmpty,
      max(r.count, s.count) <= Self.numberBytes + 1
    else { return nil }
    self.r = r
    self.s = s
  }

  private var der: [UInt8] {
    let inside = [r, s].flatMap { number -> [UInt8] in
      let digits = Array(number.drop { $0 == 0 })
      let signed = (digits.first ?? 0x80) >= 0x80 ? [0] + digits : digits
      return [Self.integerTag, UInt8(signed.count)] + signed
    }
    return [Self.sequenceTag, UInt8(inside.count)] + inside
  }

  /// Removes an element with a length of one byte, and gives its content.
  private static func take(_ tag: UInt8, from bytes: inout ArraySlice<UInt8>) -> ArraySlice<UInt8>?
  {
    guard bytes.popFirst() == tag, let count = bytes.popFirst().map(Int.init), count <= bytes.count
    else { return nil }
    defer { bytes = bytes.dropFirst(count) }
    return bytes.prefix(count)
  }
}
