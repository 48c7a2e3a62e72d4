/// Reads a message whose only field is a list with the number 1, while its bytes still arrive.
///
/// Such a message needs no end: two of them in a row are one with the elements of both.
public struct ListReader: Sendable {
  /// Why no further element can be read.
  public enum Fault: Error, Hashable, Sendable {
    /// Another field, or a length that is not canonical.
    case malformed
    /// The next element announces more bytes than the limit.
    case tooLarge
  }

  /// Field 1, with a length.
  private static let tag: UInt8 = 0x0a
  /// Five bytes of a length reach beyond any limit.
  private static let lengthBytesMax = 5

  private let limit: Int
  private var bytes: [UInt8] = []
  /// Where the next element's tag is.
  private var start = 0

  /// - Parameter limit: Most bytes of an element, below 32 GiB.
  public init(limit: Int) { self.limit = limit }

  /// Bytes that have arrived and belong to no element that was read.
  public var byteCount: Int { bytes.count - start }

  /// Takes what has arrived, cut anywhere.
  public mutating func append(_ more: some Collection<UInt8>) { bytes += more }

  /// The next element; `nil` until all of it has arrived.
  /// - Throws: As soon as its first bytes show the fault, and from then on.
  public mutating func next() throws(Fault) -> [UInt8]? {
    guard let range = try nextRange(), range.upperBound <= bytes.count else { return nil }
    let element = Array(bytes[range])
    start = range.upperBound
    // Only once half is read, so that a byte is copied once on average.
    if start >= byteCount { (bytes, start) = (Array(bytes[start...]), 0) }
    return element
  }

  /// Where the next element will lie; `nil` until its length has arrived.
  private func nextRange() throws(Fault) -> Range<Int>? {
    guard byteCount > 0 else { return nil }
    guard bytes[start] == Self.tag else { throw .malformed }
    var length = 0
    for (place, byte) in bytes[(start + 1)...].prefix(Self.lengthBytesMax).enumerated() {
      length |= Int(byte & 0x7f) << (7 * place)
      guard length <= limit else { throw .tooLarge }
      guard byte < 0x80 else { continue }
      guard byte != 0 || place == 0 else { throw .malformed }
      let first = start + 2 + place
      return first..<first + length
    }
    guard byteCount <= Self.lengthBytesMax else { throw .malformed }
    return nil
  }
}
