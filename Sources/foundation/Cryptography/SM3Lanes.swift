internal import CSM3Lanes

/// SM3 of many messages: in eight AVX2 lanes where that is faster, otherwise by libgcrypt.
///
/// - Source: docs/internals/decisions.md.
enum SM3Lanes {
  /// The digest of `domain ‖ message` for each message.
  static func hashes(domain: UInt8, of messages: [[UInt8]]) -> [Digest] {
    func alone(_ message: [UInt8]) -> Digest { HashFunction.sm3.hash(domain: domain, message.span) }

    guard suit(messageCount: messages.count) else { return messages.map(alone) }
    let lengths = messages.map { 1 + $0.count }
    let cutoff = sm3_lanes_cutoff(lengths, lengths.count)
    guard cutoff > 0 else { return messages.map(alone) }

    let short = lengths.filter { $0 < cutoff }
    var joined: [UInt8] = []
    joined.reserveCapacity(short.reduce(0, +))
    for message in messages where 1 + message.count < cutoff {
      joined.append(domain)
      joined += message
    }
    let digests = hashes(ofJoined: joined.span, lengths: short)
    guard digests.count < messages.count else { return digests }
    var rest = digests[...]
    return messages.map { 1 + $0.count < cutoff ? rest.removeFirst() : alone($0) }
  }

  /// The digest of `domain ‖ left ‖ right` for each pair.
  static func hashes(domain: UInt8, ofPairs pairs: [(Digest, Digest)]) -> [Digest] {
    guard suit(messageCount: pairs.count) else {
      return pairs.map { HashFunction.sm3.hash(domain: domain, $0, $1) }
    }
    return [Digest](unsafeUninitializedCapacity: pairs.count) { digests, count in
      pairs.withUnsafeBytes {
        sm3_lanes_hash_pairs(domain, $0.baseAddress, pairs.count, digests.baseAddress)
      }
      count = pairs.count
    }
  }

  /// The length from which messages of this set are faster hashed alone; 0 if all are.
  static func cutoff(lengths: [Int]) -> Int {
    suit(messageCount: lengths.count) ? sm3_lanes_cutoff(lengths, lengths.count) : 0
  }

  private static func suit(messageCount: Int) -> Bool {
    messageCount >= SM3_LANES_BUSY_MIN && sm3_lanes_available()
  }

  /// Hashes messages that lie end to end; `lengths` must add up to the count of `bytes`.
  static func hashes(ofJoined bytes: Span<UInt8>, lengths: [Int]) -> [Digest] {
    bytes.withAddress { start, _ in
      digests(count: lengths.count) { sm3_lanes_hash(start, lengths, lengths.count, $0) }
    }
  }

  /// The digest of `domain ‖ message` for each range of `bytes`.
  static func hashes(domain: UInt8, of ranges: [Range<Int>], in bytes: Span<UInt8>) -> [Digest] {
    let (starts, lengths) = (ranges.map(\.lowerBound), ranges.map(\.count))
    return bytes.withAddress { start, count in
      precondition(
        ranges.allSatisfy { $0.lowerBound >= 0 && $0.upperBound <= count }, "within the bytes")
      return digests(count: ranges.count) {
        sm3_lanes_hash_ranges(domain, start, starts, lengths, ranges.count, $0)
      }
    }
  }

  private static func digests(count: Int, write: (UnsafeMutableRawPointer?) -> Void) -> [Digest] {
    withUnsafeTemporaryAllocation(byteCount: count * Digest.byteCount, alignment: 8) { digests in
      write(digests.baseAddress)
      var end = 0
      return (0..<count).map { _ in
        end += Digest.byteCount
        return Digest(reading: .init(rebasing: digests[end - Digest.byteCount..<end]))
      }
    }
  }
}
