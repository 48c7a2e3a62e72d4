extension Collection where Element == UInt8 {
  /// Two lowercase hexadecimal digits for each byte.
  public var hex: String {
    // Over the bytes themselves: a loop over a general collection is slow unless specialised.
    withContiguousStorageIfAvailable { $0.hexDigits } ?? Array(self).hex
  }
}

extension UnsafeBufferPointer<UInt8> {
  fileprivate var hexDigits: String {
    String(unsafeUninitializedCapacity: 2 * count) { text in
      writeHexDigits(to: text)
      return 2 * count
    }
  }

  func writeHexDigits(to text: UnsafeMutableBufferPointer<UInt8>) {
    for (index, byte) in enumerated() {
      text[2 * index] = Self.digit(byte >> 4)
      text[2 * index + 1] = Self.digit(byte & 15)
    }
  }

  private static func digit(_ value: UInt8) -> UInt8 {
    value < 10 ? UInt8(ascii: "0") + value : UInt8(ascii: "a") - 10 + value
  }
}

extension Array where Element == UInt8 {
  /// Reads hexadecimal digits of either case.
  /// - Returns: `nil` for an odd number of digits or any other character.
  public init?(hex: String) {
    let digits = Array(hex.utf8)
    guard digits.count.isMultiple(of: 2) else { return nil }
    self.init()
    reserveCapacity(digits.count / 2)
    for index in stride(from: 0, to: digits.count, by: 2) {
      guard let high = Self.value(of: digits[index]), let low = Self.value(of: digits[index + 1])
      else { return nil }
      append(high << 4 | low)
    }
  }

  private static func value(of digit: UInt8) -> UInt8? {
    switch digit {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): digit - UInt8(ascii: "0")
    case UInt8(ascii: "a")...UInt8(ascii: "f"): digit - UInt8(ascii: "a") + 10
    case UInt8(ascii: "A")...UInt8(ascii: "F"): digit - UInt8(ascii: "A") + 10
    default: nil
    }
  }
}
