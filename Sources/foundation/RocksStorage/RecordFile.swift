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
  /// Whole, first, middle, last. Others are of features that no store here uses.
  private static let types: ClosedRange<UInt8> = 1...4

  /// Visits the first bytes of each whole record, in order.
  /// - Throws: `corrupt` if the file does not go on as it must and no crash explains that.
  func read(
    first count: Int, _ visit: ([UInt8]) throws(StorageFault) -> Void
  ) throws(StorageFault) {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    // Another process may have the store open, which the library notices.
    guard file >= 0 else { return }
    defer { close(file) }
    var block = [UInt8](repeating: 0, count: Self.blockBytes)
    var offset = 0
    var beginning: [UInt8] = []
    while true {
      let read = pread(file, &block, block.count, off_t(offset))
      guard read > 0 else { return }
      var rest = block[..<read]
      while rest.count >= Self.headerBytes {
        let fragment = Fragment(rest)
        guard Self.types.contains(fragment.type) else {
          // Some file systems grow a file before they write it: then a crash leaves zeros.
          if try isZero(file, from: offset + rest.startIndex) { return }
          throw damage(offset + rest.startIndex)
        }
        guard let data = fragment.data else {
          // The newest write, cut short; unless it is whole with another length.
          guard read < block.count, !fragment.isWhole else {
            throw damage(offset + rest.startIndex)
          }
          return
        }
        if fragment.isFirst { beginning = [] }
        beginning += data.prefix(count - beginning.count)
        if fragment.isLast { try visit(beginning) }
        rest = rest[data.endIndex...]
      }
      offset += read
    }
  }

  /// Whether the file has nothing but zeros from a place on.
  private func isZero(_ file: CInt, from offset: Int) throws(StorageFault) -> Bool {
    var block = [UInt8](repeating: 0, count: Self.blockBytes)
    var offset = offset
    while true {
      let read = pread(file, &block, block.count, off_t(offset))
      guard read > 0 else { return read == 0 }
      guard block[..<read].allSatisfy({ $0 == 0 }) else { return false }
      offset += read
    }
  }

  private func damage(_ offset: Int) -> StorageFault {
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

    var isFirst: Bool { type == 1 || type == 2 }
    var isLast: Bool { type == 1 || type == 4 }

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
    private var register = UInt32.max

    mutating func add(_ byte: UInt8) {
      register ^= UInt32(byte)
      for _ in 0..<8 {
        register = register >> 1 ^ (register & 1 == 1 ? 0x82f6_3b78 : 0)
      }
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
