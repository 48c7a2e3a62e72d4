/// Finds the fields of a canonical encoding for a generated view, and copies nothing.
///
/// As with `WireReader`, the caller asks in order of number. A field that is not written in the one
/// way that W2 allows is left over, so that the cursor never reaches the end.
package struct FieldCursor {
  /// Where the next field begins.
  package private(set) var position: Int

  package init(at position: Int = 0) {
    self.position = position
  }

  /// A number of at most `limit`; 0 if the field is absent.
  package mutating func number(_ field: Int, upTo limit: UInt64, in bytes: Span<UInt8>) -> UInt64 {
    guard let found = varint(afterTag: field &<< 3, in: bytes), found.value != 0,
      found.value <= limit
    else { return 0 }
    position = found.end
    return found.value
  }

  /// Where bytes or text lie; an empty range if the field is absent.
  package mutating func bytes(_ field: Int, in bytes: Span<UInt8>) -> Range<Int> {
    var next = self
    guard let content = next.message(field, in: bytes), !content.isEmpty else { return 0..<0 }
    self = next
    return content
  }

  /// Where a message lies, which may be empty; `nil` if the field is absent.
  @inline(__always)
  package mutating func message(_ field: Int, in bytes: Span<UInt8>) -> Range<Int>? {
    guard let length = varint(afterTag: field &<< 3 | 2, in: bytes),
      length.value <= UInt64(bytes.count - length.end)
    else { return nil }
    position = length.end + Int(length.value)
    return length.end..<position
  }

  /// Views have fields up to number 15, whose tags are one byte.
  @inline(__always)
  private func varint(afterTag tag: Int, in bytes: Span<UInt8>) -> (value: UInt64, end: Int)? {
    guard position < bytes.count, Int(bytes[position]) == tag else { return nil }
    return bytes.varint(at: position + 1, before: bytes.count)
  }
}

extension Span<UInt8> {
  package var isUTF8: Bool {
    var bits: UInt8 = 0
    for index in indices { bits |= self[index] }
    guard bits >= 0x80 else { return true }
    do { _ = try UTF8Span(validating: self) } catch { return false }
    return true
  }

  /// A number of at most 64 bits in as few bytes as it needs.
  @inline(__always)
  package func varint(at start: Int, before end: Int) -> (value: UInt64, end: Int)? {
    if start < end, self[start] < 0x80 { return (UInt64(self[start]), start + 1) }
    var (value, shift, next): (UInt64, UInt64, Int) = (0, 0, start)
    while next < end {
      let byte = self[next]
      guard shift < 63 || byte == 1 else { return nil }
      value |= UInt64(byte & 0x7f) &<< shift
      next += 1
      if byte < 0x80 { return byte > 0 || shift == 0 ? (value, next) : nil }
      shift += 7
    }
    return nil
  }
}
