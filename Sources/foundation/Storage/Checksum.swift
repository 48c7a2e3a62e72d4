internal import CChecksum

extension [UInt8] {
  /// The CRC-32C of a part of these bytes.
  /// - Parameter before: The checksum of the bytes that precede the part, if it continues them.
  package func checksum(of range: Range<Int>, after before: UInt32 = 0) -> UInt32 {
    unsafe withUnsafeBufferPointer { bytes in
      unsafe yilian_crc32c(before, bytes.extracting(range).baseAddress, range.count)
    }
  }
}
