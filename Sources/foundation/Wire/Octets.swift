public import Foundation

// Generated messages hold `Data`; everything above this layer holds `[UInt8]`.

/// The type of a message's bytes, for modules that do not import Foundation.
package typealias WireBytes = Data

extension Data {
  /// Lends the bytes without a copy.
  package func withOctets<Result>(_ body: (Span<UInt8>) -> Result) -> Result { body(span) }

  /// The bytes as an array, copied in one piece: as a sequence they would pass one by one.
  public var octets: [UInt8] { withUnsafeBytes { [UInt8]($0) } }
}

extension Array where Element == UInt8 {
  /// Whether both are the same bytes; looks at all of them, which is many times faster than `==`.
  func hasBytes(of other: [UInt8]) -> Bool {
    let (left, right) = (span, other.span)
    guard left.count == right.count else { return false }
    var difference: UInt8 = 0
    for index in left.indices { difference |= left[index] ^ right[index] }
    return difference == 0
  }

  /// The bytes as a generated message's field wants them.
  public var data: Data { Data(self) }
}

extension String {
  /// Whether both are the same bytes; `==` also equates different ones that look alike.
  public func hasBytes(of other: String) -> Bool {
    guard utf8.count == other.utf8.count else { return false }
    var (left, right) = (self, other)
    return left.withUTF8 { left in
      right.withUTF8 { right in
        guard let first = left.baseAddress, let second = right.baseAddress else { return true }
        return memcmp(first, second, left.count) == 0
      }
    }
  }
}
