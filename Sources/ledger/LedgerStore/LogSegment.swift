internal import Cryptography
internal import LedgerModel
internal import Storage

/// Consecutive records of the operation log, stored as one value: few large writes instead of many
/// small ones.
///
///     kind 1 ‖ length 4 ‖ record, for each
struct LogSegment {
  /// A segment ends after this many bytes, so that reading one record stays cheap.
  private static let byteCountMax = 16 * 1_024

  /// Position of the first record.
  let first: UInt64
  private(set) var records: [LogRecord] = []

  private init(first: UInt64) {
    self.first = first
  }

  /// Writes the records of a block, each of which lies behind its domain byte.
  static func put(_ log: ByteList, from first: UInt64, _ batch: inout WriteBatch) {
    var next = 0
    while next < log.count {
      let position = first + UInt64(next)
      batch.put(
        Tables.log, key: { $0.append(bigEndian: position) },
        value: { bytes in
          var byteCount = 0
          while next < log.count, byteCount < byteCountMax {
            let record = log.ranges[next].dropFirst()
            bytes.append(LogRecord.kind(ofDomain: log.bytes[record.lowerBound - 1]))
            bytes.append(bigEndian: UInt32(record.count))
            bytes.append(record, of: log.bytes)
            byteCount += record.count
            next += 1
          }
        })
    }
  }

  init(key: [UInt8], decoding bytes: [UInt8]) throws(LedgerFault) {
    guard let first = UInt64(bigEndian: key) else {
      throw .malformed(what: "log segment", place: "key", reason: "\(key.count) bytes")
    }
    self.init(first: first)
    var rest = bytes[...]
    while !rest.isEmpty {
      guard let kind = rest.popFirst(), let length = UInt32(bigEndian: rest.prefix(4)),
        rest.count >= 4 + Int(length),
        let record = LogRecord(kind: kind, bytes: Array(rest.dropFirst(4).prefix(Int(length))))
      else {
        throw .malformed(
          what: "log segment", place: "position \(first)",
          reason: "record \(records.count) is cut off or of unknown kind")
      }
      records.append(record)
      rest = rest.dropFirst(4 + Int(length))
    }
  }
}
