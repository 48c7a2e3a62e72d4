extension SecretBytes {
  /// The `count` bytes that `write` fills in, or `nil` if it returns false.
  static func written(count: Int, by write: (inout MutableSpan<UInt8>) -> Bool) -> SecretBytes? {
    var isWritten = false
    let secret = SecretBytes(zeroCount: count, in: .ordinary) { isWritten = write(&$0) }
    return isWritten ? secret : nil
  }

  /// Reserves `count` bytes of zero, which `write` may change.
  convenience init(
    zeroCount count: Int, in memory: Memory, write: (inout MutableSpan<UInt8>) -> Void
  ) {
    self.init(count: count, in: memory) { start in
      start.initialize(repeating: 0, count: count)
      let buffer = UnsafeMutableBufferPointer(start: start, count: count)
      var bytes = buffer.mutableSpan
      write(&bytes)
    }
  }

  /// The bytes of all `parts` in order, in ordinary memory.
  static func joining(_ parts: [SecretBytes]) -> SecretBytes {
    SecretBytes(count: parts.reduce(0) { $0 + $1.count }, in: .ordinary) { start in
      var next = start
      for part in parts {
        part.withAddress { next.update(from: $0, count: part.count) }
        next += part.count
      }
    }
  }

  /// The SM3 digest of all `parts` in order, in ordinary memory.
  static func sm3(of parts: [SecretBytes]) -> SecretBytes {
    let digest = joining(parts).withBytes { HashFunction.sm3.hash($0) }
    return SecretBytes(count: Digest.byteCount, in: .ordinary) {
      digest.write(to: UnsafeMutableRawBufferPointer(start: $0, count: Digest.byteCount))
    }
  }

  /// A copy of some of the bytes, in ordinary memory.
  func part(_ range: Range<Int>) -> SecretBytes {
    SecretBytes(count: range.count, in: .ordinary) { start in
      withBytes { $0.extracting(range).withAddress { start.update(from: $0, count: $1) } }
    }
  }
}
