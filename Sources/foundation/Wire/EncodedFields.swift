/// The fields of an encoded message, one after the other; nothing of them is decoded.
public struct EncodedFields {
  /// One field and where its content is, of whatever type.
  public struct Field {
    public let number: UInt64
    /// Where the field begins, with its tag.
    public let start: Int
    public let content: Range<Int>
    /// Whether the content is bytes, text or a message.
    public let isDelimited: Bool
  }

  private let bytes: [UInt8]
  private var position: Int
  private let end: Int

  /// - Parameter range: Where the message is in `bytes`.
  public init(_ bytes: [UInt8], in range: Range<Int>? = nil) {
    self.bytes = bytes
    position = range?.lowerBound ?? 0
    end = range?.upperBound ?? bytes.count
  }

  /// The next field, or `nil` after the last.
  /// - Throws: `WireFault.malformed` if what follows is no field.
  public mutating func next(of message: String) throws(WireFault) -> Field? {
    let start = position
    guard start < end else { return nil }
    guard let tag = varint() else { throw .malformed(message: message) }
    let first = position
    let length: UInt64? =
      switch tag & 7 {
      case 0: varint().map { _ in UInt64(position - first) }
      case 1: 8
      case 2: varint()
      case 5: 4
      default: nil
      }
    let content = tag & 7 == 2 ? position : first
    guard let length, length <= end - content else { throw .malformed(message: message) }
    position = content + Int(length)
    return Field(
      number: tag >> 3, start: start, content: content..<position, isDelimited: tag & 7 == 2)
  }

  private mutating func varint() -> UInt64? { bytes.varint(at: &position, before: end) }
}

extension ArraySlice<UInt8> {
  /// Removes a varint from the front.
  /// - Returns: `nil` if the varint is cut off or has more than ten bytes.
  package mutating func popVarint() -> UInt64? {
    var position = startIndex
    defer { self = self[position...] }
    return varint(at: &position, before: endIndex)
  }
}

extension RandomAccessCollection<UInt8> where Index == Int {
  /// Reads a varint, also one that has more bytes than it needs, and moves the position past it.
  fileprivate func varint(at position: inout Int, before end: Int) -> UInt64? {
    var value: UInt64 = 0
    for shift in stride(from: UInt64(0), through: 63, by: 7) {
      guard position < end else { return nil }
      let byte = self[position]
      position += 1
      value |= UInt64(byte & 0x7f) << shift
      if byte < 0x80 { return value }
    }
    return nil
  }
}
