internal import Cryptography
internal import LedgerModel
internal import Storage

/// Where the value of an index key lies: `(segment + 1) × 8,192 + offset`.
///
/// A block numbers its segments from the size of the log before it. It has more log records than
/// segments, so an address also tells which states have the value.
struct ValueAddress: Hashable {
  /// The most that a segment with several values has.
  static let segmentBytes: Int = 8_192
  /// In the `BaseTables`.
  static let base: ValueAddress = ValueAddress(0)
  /// Before an asset's first state.
  static let nowhere: ValueAddress = ValueAddress(.max)

  let number: UInt64

  init(_ number: UInt64) {
    self.number = number
  }

  init(segment: UInt64, offset: Int) {
    number = (segment + 1) * UInt64(Self.segmentBytes) + UInt64(offset)
  }

  var segment: UInt64 { number / UInt64(Self.segmentBytes) &- 1 }
  var offset: Int { Int(number % UInt64(Self.segmentBytes)) }
}

/// The value that a leaf of the index stands for.
enum LeafValue {
  /// An `AssetState`, encoded.
  case asset([UInt8])
  /// The id of the transaction that has used an idempotency key.
  case transaction(Digest)

  func leafDigest(_ suite: any CryptoSuite) -> Digest {
    switch self {
    case .asset(let bytes): suite.hash(.indexLeaf, Array(bytes.prefix(AssetLeaf.byteCount)))
    case .transaction(let id): Submission.leafDigest(of: id, suite)
    }
  }
}

/// One value in a segment of the table `values`.
///
///     index key 32 ‖ address of the state before 8 ‖ length 4 ‖ content
///     content    an `AssetState`, or transaction id 32 ‖ `ReceiptPlace` 20
struct StoredValue {
  static let headBytes: Int = 44
  /// Fewer than any state has.
  static let transactionBytes: Int = Digest.byteCount + ReceiptPlace.byteCount

  let key: Digest
  let previous: ValueAddress
  let content: ArraySlice<UInt8>

  init(in segment: [UInt8], at address: ValueAddress) throws(LedgerFault) {
    let start = address.offset + Self.headBytes
    let count = start <= segment.count ? Int(segment.integer(at: start - 4, as: UInt32.self)) : 0
    guard start + count <= segment.count else {
      throw .malformed(what: "values", place: "segment \(address.segment)", reason: "cut off")
    }
    key = segment.digest(at: address.offset)
    previous = ValueAddress(segment.integer(at: address.offset + Digest.byteCount))
    content = segment[start..<start + count]
  }

  init(at address: ValueAddress, in store: any KeyValueStore) throws(LedgerFault) {
    guard let segment = try store.value(Tables.values, address.segment.bigEndianBytes) else {
      throw .missing(what: "values", place: "segment \(address.segment)")
    }
    try self.init(in: segment, at: address)
  }

  /// Reads a value that must be the one of `key`.
  init(of key: Digest, at address: ValueAddress, in store: any KeyValueStore) throws(LedgerFault) {
    try self.init(at: address, in: store)
    guard self.key == key else {
      throw .inconsistent(
        what: "key of a value", place: "segment \(address.segment)", expected: key.hex,
        found: self.key.hex)
    }
  }

  static func all(
    in segment: [UInt8], number: UInt64
  ) throws(LedgerFault) -> [(address: ValueAddress, value: StoredValue)] {
    var all: [(address: ValueAddress, value: StoredValue)] = []
    var offset = 0
    while offset < min(segment.count, ValueAddress.segmentBytes) {
      let address = ValueAddress(segment: number, offset: offset)
      let value = try StoredValue(in: segment, at: address)
      all.append((address, value))
      offset = value.content.endIndex
    }
    return all
  }

  var transaction: Digest? {
    content.count == Self.transactionBytes ? Digest(content.prefix(Digest.byteCount)) : nil
  }

  var value: LeafValue { transaction.map { .transaction($0) } ?? .asset(Array(content)) }
}
