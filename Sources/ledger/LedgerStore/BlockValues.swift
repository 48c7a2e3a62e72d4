internal import Cryptography
internal import LedgerModel
internal import PagedIndex
internal import Storage

/// The values that one block sets: states of assets, and transactions under idempotency keys.
struct BlockValues {
  /// An asset gets a row in `jumps` each time that its trail has grown by so many events.
  static let jumpEvents: UInt64 = 64

  /// The block's positions in the operation log.
  let log: Range<UInt64>
  let assets: ChangedAssets
  let transactions: [(key: Digest, id: Digest, receipts: ReceiptPlace)]

  var count: Int { assets.changes.count + transactions.count }

  /// Adds their rows to the block's batch.
  /// - Returns: What they change in the index.
  func put(
    _ batch: inout WriteBatch, after version: PagedIndex.Version, _ suite: any CryptoSuite
  ) throws(LedgerFault) -> IndexChange {
    var segments = SegmentWriter(first: log.lowerBound)
    let leaves =
      try putAssets(&segments, &batch, after: version, suite)
      + putTransactions(&segments, &batch, suite)
    segments.end(&batch)
    precondition(segments.next <= log.upperBound, "each value has a log record of its own")
    do { return try IndexChange(setting: leaves, in: version) } catch { throw LedgerFault(error) }
  }

  private func putAssets(
    _ segments: inout SegmentWriter, _ batch: inout WriteBatch, after version: PagedIndex.Version,
    _ suite: any CryptoSuite
  ) throws(LedgerFault) -> [IndexChange.Leaf] {
    let changes = assets.changes
    var replaced = try version.addresses(
      of: changes.compactMap { $0.before == nil ? nil : $0.indexKey })[...]
    let digests = HashQueue.digests(of: changes.count, domain: Domain.indexLeaf.rawValue, suite) {
      changes[$0].after.leaf.write(to: &$1)
    }
    return changes.indices.map { position in
      let (key, state) = (changes[position].indexKey, changes[position].after)
      let before = changes[position].before?.leaf.sequence
      let previous = before == nil ? .nowhere : replaced.removeFirst()
      let count = AssetLeaf.byteCount + 2 + state.closed.count + state.value.count
      let address = segments.add(key, after: previous, count: count, &batch) { content in
        state.leaf.write(to: &content)
        content.append(bigEndian: UInt16(state.closed.count))
        content.append(state.closed, of: assets.values)
        content.append(state.value, of: assets.values)
      }
      if let before, before / Self.jumpEvents < state.leaf.sequence / Self.jumpEvents {
        batch.put(Tables.jumps, key.bytes + address.number.bigEndianBytes, [])
      }
      return IndexChange.Leaf(key: key, digest: digests[position], address: address.number)
    }
  }

  private func putTransactions(
    _ segments: inout SegmentWriter, _ batch: inout WriteBatch, _ suite: any CryptoSuite
  ) -> [IndexChange.Leaf] {
    let domain = Domain.submission.rawValue
    let digests = HashQueue.digests(of: transactions.count, domain: domain, suite) {
      $1.append(digest: transactions[$0].id)
    }
    let leaves: [IndexChange.Leaf] = zip(transactions, digests).map { transaction, digest in
      let (key, id, receipts) = transaction
      let address = segments.add(key, after: .nowhere, count: StoredValue.transactionBytes, &batch)
      {
        $0.append(digest: id)
        receipts.write(to: &$0)
      }
      return IndexChange.Leaf(key: key, digest: digest, address: address.number)
    }
    let rows = zip(transactions, leaves).map { ($0.id.firstWord, $1.address) }
    Finder.receipts.put(rows, &batch) { $1.append(bigEndian: $0) }
    return leaves
  }
}

extension BlockValues {
  init(_ result: BlockResult) {
    let transactions = result.transactions.map { executed in
      let receipts = ReceiptPlace(
        height: result.height, position: executed.firstReceipt, count: executed.receipts.count)
      return (executed.submission.indexKey, executed.id, receipts)
    }
    self.init(
      log: result.logStart..<result.logSize, assets: result.assets, transactions: transactions)
  }
}

/// Fills one row of `values` after the other with `StoredValue`s.
private struct SegmentWriter {
  private(set) var next: UInt64
  private var bytes: [UInt8] = [UInt8](capacity: ValueAddress.segmentBytes)

  init(first: UInt64) {
    next = first
  }

  /// - Parameter append: Appends the `count` bytes of the content.
  mutating func add(
    _ key: Digest, after previous: ValueAddress, count: Int, _ batch: inout WriteBatch,
    append: (inout [UInt8]) -> Void
  ) -> ValueAddress {
    // A large value gets a segment of its own, so that reading a small one stays cheap.
    if bytes.count + StoredValue.headBytes + count > ValueAddress.segmentBytes { end(&batch) }
    let address = ValueAddress(segment: next, offset: bytes.count)
    bytes.append(digest: key)
    bytes.append(bigEndian: previous.number)
    bytes.append(bigEndian: UInt32(count))
    append(&bytes)
    return address
  }

  mutating func end(_ batch: inout WriteBatch) {
    guard !bytes.isEmpty else { return }
    batch.put(Tables.values, next.bigEndianBytes, bytes)
    bytes.removeAll(keepingCapacity: true)
    next += 1
  }
}
