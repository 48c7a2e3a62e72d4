package import Cryptography
package import Wire

/// Messages that are written end to end into one buffer, and hashed together where they lie.
package struct HashQueue: Sendable {
  private var writer: WireWriter
  /// Lengths of the messages that wait, each with its domain byte.
  private var lengths: [Int] = []
  private var hashedBytes: Int = 0

  /// - Parameter capacity: About how many bytes will be written.
  package init(capacity: Int = 0) {
    writer = WireWriter(capacity: capacity)
  }

  /// All messages so far, each behind its domain byte.
  package var bytes: [UInt8] { writer.bytes }

  /// - Returns: Where the message lies in `bytes`, with its domain byte.
  @discardableResult
  package mutating func add(domain: UInt8, _ write: (inout WireWriter) -> Void) -> Range<Int> {
    let start = writer.bytes.count
    writer.bytes.append(domain)
    write(&writer)
    lengths.append(writer.bytes.count - start)
    return start..<writer.bytes.count
  }

  /// The digests of the messages that were added since the last call, in order.
  package mutating func digests(_ suite: any CryptoSuite) -> [Digest] {
    let bytes = writer.bytes
    defer {
      hashedBytes = bytes.count
      lengths.removeAll(keepingCapacity: true)
    }
    return suite.hashes(ofJoined: bytes.span.extracting(hashedBytes...), lengths: lengths)
  }

  /// The digests of `count` messages that nobody keeps, in portions that fit the processor's cache.
  package static func digests(
    of count: Int, domain: UInt8, _ suite: any CryptoSuite, append: (Int, inout [UInt8]) -> Void
  ) -> [Digest] {
    var queue = HashQueue(capacity: min(256 * count, 2 * portionBytes))
    var digests: [Digest] = []
    digests.reserveCapacity(count)
    for position in 0..<count {
      let end = queue.add(domain: domain) { append(position, &$0.bytes) }.upperBound
      guard position == count - 1 || end >= portionBytes && queue.lengths.count >= lanes else {
        continue
      }
      digests += queue.digests(suite)
      queue.writer.bytes.removeAll(keepingCapacity: true)
      queue.hashedBytes = 0
    }
    return digests
  }

  private static let portionBytes: Int = 256 << 10
  private static let lanes: Int = 8
}
