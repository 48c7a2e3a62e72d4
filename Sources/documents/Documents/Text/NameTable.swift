/// The names of one document in one buffer. All spellings of a name that differ only in the case of
/// ASCII letters share a key; keys count up from 0.
struct NameTable {
  /// A name that is looked for in many documents.
  struct Sought: Sendable {
    fileprivate let bytes: [UInt8]
    fileprivate let hash: Int

    init(_ name: String) {
      let bytes = Array(name.utf8)
      (self.bytes, hash) = (bytes, NameTable.hash(bytes.span))
    }
  }

  private var bytes: [UInt8] = []
  /// The first spelling of each key.
  private var names: [(spelling: Range<Int>, hash: Int)] = []
  /// Open addressing: a key or -1. Their number is a power of two, and half of them stay free.
  private var slots: [Int32] = Array(repeating: -1, count: 256)

  init() {
    bytes.reserveCapacity(4_096)
    names.reserveCapacity(slots.count / 2)
  }

  func text(_ spelling: Range<Int>) -> String { String(decoding: bytes[spelling], as: UTF8.self) }

  func key(_ name: Sought) -> Int? {
    let bytes = name.bytes
    let key = slots[slot(of: bytes.span, hash: name.hash)]
    return key < 0 ? nil : Int(key)
  }

  mutating func add(_ name: Span<UInt8>) -> (spelling: Range<Int>, key: Int) {
    let (spelling, hash) = (bytes.count..<bytes.count + name.count, Self.hash(name))
    name.withUnsafeBufferPointer { bytes += $0 }
    let slot = slot(of: name, hash: hash)
    if slots[slot] >= 0 { return (spelling, Int(slots[slot])) }
    slots[slot] = Int32(names.count)
    names.append((spelling, hash))
    if 2 * names.count > slots.count { grow() }
    return (spelling, names.count - 1)
  }

  private mutating func grow() {
    let bytes = bytes
    slots = Array(repeating: -1, count: 2 * slots.count)
    for (key, name) in names.enumerated() {
      slots[slot(of: bytes.span.extracting(name.spelling), hash: name.hash)] = Int32(key)
    }
  }

  /// The slot of a name, or the free one that it would get.
  private func slot(of name: Span<UInt8>, hash: Int) -> Int {
    var slot = hash & (slots.count - 1)
    while slots[slot] >= 0 {
      let known = names[Int(slots[slot])]
      if known.hash == hash, isSame(known.spelling, as: name) { break }
      slot = (slot + 1) & (slots.count - 1)
    }
    return slot
  }

  private func isSame(_ spelling: Range<Int>, as name: Span<UInt8>) -> Bool {
    guard spelling.count == name.count else { return false }
    for index in name.indices where bytes[spelling.lowerBound + index].folded != name[index].folded
    {
      return false
    }
    return true
  }

  /// With the process's secret seed, so that no file can choose names that collide.
  private static func hash(_ name: Span<UInt8>) -> Int {
    var (hasher, word): (Hasher, UInt64) = (Hasher(), 1)
    for index in name.indices {
      word = word << 8 | UInt64(name[index].folded)
      guard index % 8 == 7 else { continue }
      hasher.combine(word)
      word = 1
    }
    hasher.combine(word)
    return hasher.finalize()
  }
}

extension UInt8 {
  fileprivate var folded: UInt8 { self &- 0x41 < 26 ? self | 0x20 : self }
}
