internal import Cryptography

/// Many byte strings as ranges of one buffer, which may hold other bytes too.
package struct ByteList: Sendable {
  package let bytes: [UInt8]
  package let ranges: [Range<Int>]

  package init(_ ranges: [Range<Int>], of bytes: [UInt8]) {
    (self.ranges, self.bytes) = (ranges, bytes)
  }

  package init(joining elements: [[UInt8]] = []) {
    var bytes = [UInt8](capacity: elements.reduce(0) { $0 + $1.count })
    ranges = elements.map { element in
      bytes += element
      return bytes.count - element.count..<bytes.count
    }
    self.bytes = bytes
  }

  package var count: Int { ranges.count }
  package var byteCount: Int { ranges.reduce(0) { $0 + $1.count } }

  /// A copy of each.
  package var elements: [[UInt8]] { ranges.map { Array(bytes[$0]) } }
}
