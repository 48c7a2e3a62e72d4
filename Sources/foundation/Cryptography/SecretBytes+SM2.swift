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
}
