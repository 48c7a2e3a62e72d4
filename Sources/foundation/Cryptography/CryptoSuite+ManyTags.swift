internal import CSodium

extension CryptoSuite {
  /// As `authenticate(_:key:)` for each message and its key; in lanes if the messages suit them.
  package func authenticate(each messages: [[UInt8]], keys: [SecretBytes]) -> [Digest] {
    precondition(messages.count == keys.count, "each message has a key")
    let lengths = messages.map { SM3Lanes.blockBytes + $0.count }
    guard id == .sm, keys.allSatisfy({ $0.count <= SM3Lanes.blockBytes }),
      SM3Lanes.cutoff(lengths: lengths) > lengths.max() ?? 0
    else { return zip(messages, keys).map { message, key in authenticate(message.span, key: key) } }
    defer { sodium_stackzero(SM3Lanes.stackBytes) }
    let inner = SM3Lanes.hashes(of: messages, behind: keys, pad: 0x36)
    return SM3Lanes.hashes(of: inner.map(\.bytes), behind: keys, pad: 0x5c)
  }
}

extension SM3Lanes {
  fileprivate static let blockBytes: Int = 64
  /// Well above the stack on which the lanes leave their blocks.
  fileprivate static let stackBytes: Int = 32 << 10

  /// One pass of HMAC (RFC 2104), through a buffer that is wiped.
  @inline(never)
  fileprivate static func hashes(
    of messages: [[UInt8]], behind keys: [SecretBytes], pad: UInt8
  ) -> [Digest] {
    let lengths = messages.map { blockBytes + $0.count }
    let joined = SecretBytes(count: lengths.reduce(0, +), in: .ordinary) { start in
      var next = start
      for (message, key) in zip(messages, keys) {
        next.update(repeating: pad, count: blockBytes)
        key.withAddress { for index in 0..<key.count { next[index] ^= $0[index] } }
        (next + blockBytes).update(from: message, count: message.count)
        next += blockBytes + message.count
      }
    }
    return joined.withBytes { hashes(ofJoined: $0, lengths: lengths) }
  }
}
