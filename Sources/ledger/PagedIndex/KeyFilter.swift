internal import Cryptography

/// A Bloom filter of one page's keys, which spares the read of the page for most absent keys.
///
/// Keys are only added, so the filter also serves the page's older versions. Keys are hashes, and
/// their last bits choose one bit in each word. Chosen keys cost a read, as without a filter.
struct KeyFilter {
  static let byteCount: Int = 32

  private var words: SIMD4<UInt64> = .zero

  init() {}

  init(reading bytes: [UInt8], at offset: Int) {
    for word in words.indices { words[word] = bytes.integer(at: offset + 8 * word) }
  }

  func write(to bytes: inout [UInt8]) {
    for word in words.indices { bytes.append(bigEndian: words[word]) }
  }

  func mayHave(_ key: Digest) -> Bool { Self.bits(of: key) & ~words == .zero }

  mutating func add(_ key: Digest) { words |= Self.bits(of: key) }

  mutating func add(allOf other: KeyFilter) { words |= other.words }

  private static func bits(of key: Digest) -> SIMD4<UInt64> {
    let last = key.lastWord
    return SIMD4(1 &<< last, 1 &<< (last >> 6), 1 &<< (last >> 12), 1 &<< (last >> 18))
  }
}
