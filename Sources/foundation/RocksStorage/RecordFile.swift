internal import Glibc
internal import Storage

/// A file that the library appends records to: a write-ahead log, or the manifest, which names the
/// data files.
///
/// Blocks of 32 KiB hold fragments of records: masked CRC-32C of type and data 4 ‖ length 2 ‖
/// type 1 ‖ data, little-endian. What a crash cut short is not an error for the library, which
/// reads up to there and is silent. A fragment with a damaged length or type looks the same to it,
/// and everything from there on would be gone, synced or not.
struct RecordFile {
  let path: String

  private static let blockBytes = 32 * 1_024
  private static let headerBytes = 7
  /// The least that a device writes whole.
  private static let sectorBytes: Int = 512
  /// So many zeros at the end of a file are taken as unwritten, wherever they begin.
  private static let zeroTailBytes: Int = 32
  /// Whole, first, middle, last. Others are of features that no store here uses.
  private static let types: ClosedRange<UInt8> = 1...4

  /// Where reading ended before the file did.
  struct Stop {
    /// The beginning of the first record that was not taken.
    let offset: Int
    /// Whether the file has nothing but zeros from there on.
    let isZeroTail: Bool
  }

  /// Visits the first bytes of each whole record, in order, while `visit` returns true.
  /// - Returns: The record that `visit` declined, or the first that has unwritten sectors. Some
  ///   file systems grow a file before they write it: then a power cut leaves zeros.
  /// - Throws: `corrupt` if the file does not go on as it must and no crash explains that.
  func read(first count: Int, _ visit: ([UInt8]) -> Bool) throws(StorageFault) -> Stop? {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    // Another process may have the store open, which the library notices.
    guard file >= 0 else { return nil }
    defer { close(file) }
    var block = [UInt8](repeating: 0, count: Self.blockBytes)
    var offset = 0
    var recordStart = 0
    var beginning: [UInt8] = []
    while true {
      let read = pread(file, &block, block.count, off_t(offset))
      guard read > 0 else { return nil }
      var rest = block[..<read]
      while rest.count >= Self.headerBytes {
        let fragment = Fragment(rest)
        if hasUnwrittenBytes(fragment, of: rest, file: file, blockOffset: offset) {
          return Stop(offset: recordStart, isZeroTail: isZero(file, from: recordStart))
        }
        guard Self.types.contains(fragment.type) else { throw damage(offset + rest.startIndex) }
        guard let data = fragment.data else {
          // The newest write, cut short; unless it is whole with another length.
          guard read < block.count, !fragment.isWhole else {
            throw damage(offset + rest.startIndex)
          }
          return nil
        }
        if fragment.isFirst { beginning = [] }
        beginning += data.prefix(count - beginning.count)
        if fragment.isLast {
          guard visit(beginning) else { return Stop(offset: recordStart, isZeroTail: false) }
          recordStart = offset + data.endIndex
        }
        rest = rest[data.endIndex...]
      }
      offset += read
    }
  }

  /// Whether some record from `start` on begins with an intact fragment whose data `matches`.
  ///
  /// Tries every byte, because damage hides where records begin.
  func hasRecord(from start: Int, matching matches: (ArraySlice<UInt8>) -> Bool) -> Bool {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { return false }
    defer { close(file) }
    var block = [UInt8](repeating: 0, count: Self.blockBytes)
    var offset = start - start % Self.blockBytes
    while true {
      let read = pread(file, &block, block.count, off_t(offset))
      guard read > 0 else { return false }
      for place in stride(from: max(0, start - offset), to: read - Self.headerBytes, by: 1)
      where Fragment.isFirst(type: block[place + Self.headerBytes - 1]) {
        let fragment = Fragment(block[place..<read])
        if let data = fragment.data, matches(data), fragment.isIntact { return true }
      }
      offset += read
    }
  }

  /// Whether a fragment is broken, and has zeros of the kind that a power cut leaves.
  ///
  /// A sector that was not written keeps what it had: nothing, or what came before an earlier
  /// write. Writes begin at a fragment's header or at its data.
  private func hasUnwrittenBytes(
    _ fragment: Fragment, of bytes: ArraySlice<UInt8>, file: CInt, blockOffset: Int
  ) -> Bool {
    let sector = Self.sectorBytes
    func sectorEnd(_ place: Int) -> Int { place - place % sector + sector }
    let start = bytes.startIndex
    let data = Self.types.contains(fragment.type) ? fragment.data : nil
    let end = data?.endIndex ?? start + Self.headerBytes
    let sectors = stride(from: sectorEnd(start), to: end, by: sector)
    let hasZeroSector = ([start, start + Self.headerBytes] + sectors).contains { place in
      place < end && bytes[place..<min(sectorEnd(place), bytes.endIndex)].allSatisfy { $0 == 0 }
    }
    func endsInZeros() -> Bool {
      let tail = bytes[..<end].lastIndex { $0 != 0 }.map { $0 + 1 } ?? start
      let isLong = bytes.endIndex - tail >= Self.zeroTailBytes || bytes.endIndex == Self.blockBytes
      return tail < end && isLong && bytes[tail...].allSatisfy { $0 == 0 }
        && isZero(file, from: blockOffset + tail)
    }
    // Values may hold zeros too, so the checksum decides.
    return (hasZeroSector || endsInZeros()) && (data == nil || !fragment.isIntact)
  }

  /// Whether the file has nothing but zeros from a place on.
  private func isZero(_ file: CInt, from offset: Int) -> Bool {
    var block = [UInt8](repeating: 0, count: Self.blockBytes)
    var offset = offset
    while true {
      let read = pread(file, &block, block.count, off_t(offset))
      guard read > 0 else { return read == 0 }
      guard block[..<read].allSatisfy({ $0 == 0 }) else { return false }
      offset += read
    }
  }

  func damage(_ offset: Int) -> StorageFault {
    .corrupt(reason: "\(path): what begins at byte \(offset) is damaged")
  }

  private struct Fragment {
    let checksum: UInt32
    let type: UInt8
    /// `nil` if it would reach beyond the block.
    let data: ArraySlice<UInt8>?
    /// Type and data, and whatever follows.
    private let covered: ArraySlice<UInt8>

    init(_ bytes: ArraySlice<UInt8>) {
      let start = bytes.startIndex
      checksum = bytes.littleEndian(at: start, count: 4, as: UInt32.self)
      let length = bytes.littleEndian(at: start + 4, count: 2, as: Int.self)
      type = bytes[start + 6]
      covered = bytes[(start + 6)...]
      let rest = covered.dropFirst()
      data = length <= rest.count ? rest.prefix(length) : nil
    }

    static func isFirst(type: UInt8) -> Bool { type == 1 || type == 2 }

    var isFirst: Bool { Self.isFirst(type: type) }
    var isLast: Bool { type == 1 || type == 4 }

    /// Whether the checksum is right.
    var isIntact: Bool {
      guard let data else { return false }
      var sum = MaskedCRC32C()
      for byte in covered[..<data.endIndex] { sum.add(byte) }
      return sum.value == checksum
    }

    /// Whether the checksum is right for some number of the bytes that follow.
    var isWhole: Bool {
      var sum = MaskedCRC32C()
      return covered.contains { byte in
        sum.add(byte)
        return sum.value == checksum
      }
    }
  }

  /// CRC-32C as the library stores it.
  private struct MaskedCRC32C {
    private static let table: [UInt32] = (0..<256).map { byte in
      (0..<8).reduce(byte) { rest, _ in rest >> 1 ^ (rest & 1 == 1 ? 0x82f6_3b78 : 0) }
    }

    private var register = UInt32.max

    mutating func add(_ byte: UInt8) {
      register = register >> 8 ^ Self.table[Int(UInt8(truncatingIfNeeded: register) ^ byte)]
    }

    var value: UInt32 {
      let sum = ~register
      return (sum >> 15 | sum << 17) &+ 0xa282_ead8
    }
  }
}

extension RandomAccessCollection<UInt8> where Index == Int {
  /// The number in `count` bytes from `start` on.
  func littleEndian<Number: FixedWidthInteger>(
    at start: Int, count: Int, as _: Number.Type
  ) -> Number {
    (0..<count).reversed().reduce(0) { $0 << 8 | Number(truncatingIfNeeded: self[start + $1]) }
  }
}
