/// The beginning of a record of a write-ahead log, which holds one or more batches.
///
///     number of the first change 8 ‖ count of changes 4 ‖ 03 08 ‖ sync mark 8
///
/// The sync mark is ours, as data that the library logs and otherwise ignores. It is the number of
/// the newest change that was known to be durable when the batch was made. Only by the marks
/// behind it can a gap in synced changes be told from one that a power cut left.
struct LogRecordHead {
  static let bytes: Int = 22
  /// The library's tag for such data, and its length.
  private static let markPrefix: [UInt8] = [3, 8]

  let first: UInt64
  let count: UInt64
  /// `nil` in logs of release 0.2.0.
  let syncMark: UInt64?

  /// - Returns: `nil` if there are too few bytes.
  init?(_ data: ArraySlice<UInt8>) {
    guard data.count >= 12 else { return nil }
    let start = data.startIndex
    first = data.littleEndian(at: start, count: 8, as: UInt64.self)
    count = data.littleEndian(at: start + 8, count: 4, as: UInt64.self)
    let isMarked = data.count >= Self.bytes && data.dropFirst(12).starts(with: Self.markPrefix)
    syncMark = isMarked ? data.littleEndian(at: start + 14, count: 8, as: UInt64.self) : nil
  }

  /// The data with which a batch begins.
  static func encoded(syncMark: UInt64) -> [UInt8] {
    (0..<8).map { UInt8(truncatingIfNeeded: syncMark >> (8 * $0)) }
  }
}
