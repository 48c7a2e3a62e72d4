// Fields that lie in one long buffer are read, copied and hashed without an object for each.

extension [UInt8] {
  /// The number at an offset, most significant byte first.
  @inlinable package func integer<Number: FixedWidthInteger & BitwiseCopyable>(
    at offset: Int, as type: Number.Type = Number.self
  ) -> Number {
    precondition(offset >= 0 && offset <= count - MemoryLayout<Number>.size, "within the bytes")
    return withUnsafeBytes { Number(bigEndian: $0.loadUnaligned(fromByteOffset: offset, as: type)) }
  }

  /// The 32 bytes at an offset.
  package func digest(at offset: Int) -> Digest {
    precondition(offset >= 0 && offset <= count - Digest.byteCount, "within the bytes")
    return withUnsafeBytes { Digest(reading: UnsafeRawBufferPointer(rebasing: $0[offset...])) }
  }

  package mutating func append(span: Span<UInt8>) {
    span.withUnsafeBufferPointer { append(contentsOf: $0) }
  }

  /// Appends a part of another array.
  package mutating func append(_ range: Range<Int>, of other: [UInt8]) {
    append(span: other.span.extracting(range))
  }

  /// Appends two lowercase hexadecimal digits for each byte.
  package mutating func append(hexOf span: Span<UInt8>) {
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 2 * span.count) { text in
      span.withUnsafeBufferPointer { $0.writeHexDigits(to: text) }
      append(contentsOf: text.extracting(..<(2 * span.count)))
    }
  }
}

extension Span<UInt8> {
  /// Whether both are the same bytes.
  package func hasBytes(of other: Span<UInt8>) -> Bool {
    guard count == other.count else { return false }
    for index in indices where self[index] != other[index] { return false }
    return true
  }

  /// The bytes as UTF-8 text.
  package var text: String { withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) } }
}

extension Digest {
  /// - Returns: `nil` unless there are exactly 32 bytes.
  package init?(span: Span<UInt8>) {
    guard span.count == Self.byteCount else { return nil }
    self = span.withUnsafeBytes { Digest(reading: $0) }
  }
}

extension CryptoSuite {
  /// The digests of messages that lie end to end, each with its domain byte.
  package func hashes(ofJoined bytes: Span<UInt8>, lengths: [Int]) -> [Digest] {
    let cutoff = id == .sm ? SM3Lanes.cutoff(lengths: lengths) : 0
    var digests: [Digest] = []
    digests.reserveCapacity(lengths.count)
    var start = 0
    while digests.count < lengths.count {
      let short = lengths[digests.count...].prefix { $0 < cutoff }
      let end = start + (short.isEmpty ? lengths[digests.count] : short.reduce(0, +))
      if short.count > 1 {
        digests += SM3Lanes.hashes(ofJoined: bytes.extracting(start..<end), lengths: Array(short))
      } else {
        digests.append(hash(bytes.extracting(start..<end)))
      }
      start = end
    }
    return digests
  }
}
