public import Cryptography
public import LedgerModel
internal import Merkle
internal import Storage
internal import Wire

extension Ledger: StateView {
  public func assets(_ indexKeys: [Digest]) throws(StateFault) -> [AssetState?] {
    do {
      let values = try values(of: indexKeys)
      return try values.indices.map { position in
        try values[position]?.state(place: indexKeys[position].hex)
      }
    } catch {
      throw .unavailable(reason: "\(error)")
    }
  }

  public func transaction(_ submission: Submission) throws(StateFault) -> Digest? {
    do {
      switch try values(of: [submission.indexKey])[0] {
      case nil: return nil
      case .transaction(let id): return id
      case .asset:
        throw LedgerFault.malformed(
          what: "submission", place: submission.indexKey.hex, reason: "it has no transaction's id")
      }
    } catch {
      throw .unavailable(reason: "\(error)")
    }
  }
}

/// Where a transaction's receipts are.
public struct ReceiptPlace: Hashable, Sendable {
  public let height: UInt64
  /// Position of the first receipt in the log; the others follow.
  public let position: UInt64
  public let count: Int
}

extension ReceiptPlace {
  static let byteCount: Int = 20

  /// height 8 ‖ position 8 ‖ count 4
  func write(to bytes: inout [UInt8]) {
    bytes.append(bigEndian: height)
    bytes.append(bigEndian: position)
    bytes.append(bigEndian: UInt32(count))
  }

  init(decoding bytes: [UInt8], of id: Digest) throws(LedgerFault) {
    guard bytes.count == Self.byteCount else {
      throw .malformed(what: "receipts", place: id.hex, reason: "\(bytes.count) bytes")
    }
    self.init(
      height: bytes.integer(at: 0), position: bytes.integer(at: 8),
      count: Int(bytes.integer(at: 16, as: UInt32.self)))
  }
}

extension Ledger {
  /// The block at a height, from 1 on; `nil` if there is none yet.
  /// - Throws: `LedgerFault.notHeld` for one before the snapshot with which this ledger began.
  public func block(at height: UInt64) throws(LedgerFault) -> StoredBlock? {
    guard let bytes = try get(Tables.blocks, height.bigEndianBytes) else {
      if height > 0, height < heldFrom { throw notHeld("block \(height)") }
      return nil
    }
    return try StoredBlock(decoding: bytes, suite: suite, place: "height \(height)")
  }

  /// The newest state of an asset.
  public func asset(_ id: AssetID) throws(LedgerFault) -> AssetState? {
    try values(of: [id.indexKey(suite)])[0]?.state(place: "\(id)")
  }

  /// Where the receipts of an executed transaction are.
  public func receipts(of id: Digest) throws(LedgerFault) -> ReceiptPlace? {
    var bytes = try Finder.receipts.first(for: id, in: store) {
      (place) throws(LedgerFault) -> [UInt8]? in
      guard let number = UInt64(bigEndian: place) else { return nil }
      let stored = try StoredValue(at: ValueAddress(number), in: store)
      return stored.transaction == id ? Array(stored.content.dropFirst(Digest.byteCount)) : nil
    }
    if bytes == nil { bytes = try get(Tables.receipts, id.bytes) }
    guard let bytes else { return nil }
    return try ReceiptPlace(decoding: bytes, of: id)
  }

  /// The record at a position; `nil` if the log has none there yet.
  public func record(at position: UInt64) throws(LedgerFault) -> LogRecord? {
    let (next, isLast) = position.addingReportingOverflow(1)
    return isLast ? nil : try records(position..<next).first
  }

  /// Records of the operation log, as many as there are in the range.
  /// - Throws: `LedgerFault.notHeld` for one before the snapshot with which this ledger began.
  public func records(_ positions: Range<UInt64>) throws(LedgerFault) -> [LogRecord] {
    if positions.lowerBound < recordsHeldFrom {
      throw notHeld("log record \(positions.lowerBound)")
    }
    guard !positions.isEmpty, let first = try segmentStart(of: positions.lowerBound) else {
      return []
    }
    var records: [LogRecord] = []
    var fault: LedgerFault?
    try scan(
      Tables.log,
      in: KeyRange(from: first.bigEndianBytes, to: positions.upperBound.bigEndianBytes)
    ) { key, value in
      do throws(LedgerFault) {
        let segment = try LogSegment(key: key, decoding: value)
        for (position, record) in zip(segment.first..., segment.records)
        where positions.contains(position) {
          records.append(record)
        }
      } catch {
        fault = error
      }
      return fault == nil
    }
    if let fault { throw fault }
    return records
  }

  /// The first position of the segment that holds a position, if any does.
  private func segmentStart(of position: UInt64) throws(LedgerFault) -> UInt64? {
    var start: UInt64?
    try scan(Tables.log, in: KeyRange(to: (position + 1).bigEndianBytes), reversed: true) {
      key, _ in
      start = UInt64(bigEndian: key)
      return false
    }
    return start
  }

  /// The content of an attachment.
  public func attachment(_ digest: Digest) throws(LedgerFault) -> [UInt8]? {
    if let content = try BatchContents.content(digest, in: store, suite) { return content }
    return try get(Tables.attachments, digest.bytes)
  }
}
