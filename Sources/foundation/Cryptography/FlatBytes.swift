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

  /// Appends a digest for each of a few numbers, in one step.
  package mutating func append(digestsOf numbers: Range<Int>, _ digest: (Int) -> Digest) {
    let size = Digest.byteCount
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: size * numbers.count) { bytes in
      for (place, number) in numbers.enumerated() {
        digest(number).write(to: .init(bytes.extracting(size * place..<size * (place + 1))))
      }
      append(contentsOf: bytes.extracting(..<(size * numbers.count)))
    }
  }

  /// Replaces as many bytes as `other` has. `replaceSubrange` would move the rest onto itself.
  package mutating func overwrite(from offset: Int, with other: [UInt8]) {
    precondition(offset >= 0 && offset <= count - other.count, "within the bytes")
    withUnsafeMutableBytes { bytes in
      other.withUnsafeBytes {
        UnsafeMutableRawBufferPointer(rebasing: bytes[offset...]).copyMemory(from: $0)
      }
    }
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
  /// The digest of `domain ‖ message` for each message, hashed where it lies.
  package func hashes(domain: UInt8, of ranges: [Range<Int>], in bytes: Span<UInt8>) -> [Digest] {
    let cutoff = id == .sm ? SM3Lanes.cutoff(lengths: ranges.map { 1 + $0.count }) : 0
    let short = ranges.filter { 1 + $0.count < cutoff }
    var inLanes = short.isEmpty ? [] : SM3Lanes.hashes(domain: domain, of: short, in: bytes)[...]
    return ranges.map {
      1 + $0.count < cutoff ? inLanes.removeFirst() : hash(domain: domain, bytes.extracting($0))
    }
  }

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
