internal import Cryptography
package import LedgerModel
internal import Merkle
package import Storage

/// Writes a successor's first state into a store without a ledger. The store has a ledger only
/// after the last write, so a load that was interrupted begins again.
package struct FirstStateLoader {
  private static let tables: [Table] = [
    Tables.log, Tables.pages, Tables.receipts, Tables.assets, Tables.history, Tables.attachments,
  ]

  private let store: any KeyValueStore
  private let genesis: Genesis
  private var log: MerkleLog
  private var digest: Digest = .zero
  private var batch: WriteBatch = WriteBatch()
  private var records: [LogRecord] = []
  private var waitingBytes: Int = 0

  /// - Returns: `nil` if the chain is no successor, or the store has a ledger.
  package init?(into store: any KeyValueStore, genesis: Genesis) throws {
    guard genesis.predecessor != nil, try store.value(Tables.meta, Meta.chain) == nil,
      try store.value(Tables.states, UInt64(0).bigEndianBytes) == nil
    else { return nil }
    (self.store, self.genesis, log) = (store, genesis, MerkleLog(suite: genesis.suite))
    // The last attempt may have had a wrong file.
    for table in Self.tables {
      try store.eachRow(of: table) { key, _ in
        batch.delete(table, key)
        if batch.byteCount >= FirstState.portionBytes { try flush() }
      }
    }
  }

  /// Whether the entries so far are exactly those that the genesis document names.
  package var isComplete: Bool { digest == genesis.predecessor?.firstState }

  /// Takes the next entry. A wrong one shows only in `isComplete`.
  package mutating func take(_ entry: [UInt8]) throws(LedgerFault) {
    let (suite, bytes) = (genesis.suite, Array(entry.dropFirst()))
    digest = FirstState.digest(of: entry, after: digest, suite)
    if let record = LogRecord(kind: entry.first ?? 0, bytes: bytes) {
      append(record)
    } else if entry.first == FirstState.assetKind, let key = Digest(bytes.prefix(Digest.byteCount))
    {
      let state = Array(bytes.dropFirst(Digest.byteCount))
      batch.put(Tables.assets, key.bytes, state)
      // A node reads the registry also while a snapshot replaces these rows.
      if !key.bit(0) { batch.put(Tables.history, key.bytes + UInt64(1).bigEndianBytes, state) }
    } else {
      batch.put(Tables.attachments, suite.hash(.attachment, bytes).bytes, bytes)
    }
    waitingBytes += entry.count
    if waitingBytes >= FirstState.portionBytes { try flush() }
  }

  /// Builds the index, and makes the entries the ledger's state of height 0.
  package mutating func finish(options: IndexOptions = IndexOptions()) throws(LedgerFault) {
    precondition(isComplete, "only the state that the genesis document names begins a chain")
    try flush()
    let state = try IndexBuilder(
      store: store, files: store.files, suite: genesis.suite, chain: genesis.chainID,
      options: options
    ).begin(logRoot: log.root, logSize: log.size)
    let height = state.height.bigEndianBytes
    batch.put(Tables.states, height, StateRecord(executed: state).encoded)
    batch.put(Tables.meta, Meta.base, height)
    batch.put(Tables.meta, Meta.tip, height)
    batch.put(Tables.meta, Meta.format, StoreFormat.current)
    batch.put(Tables.meta, Meta.chain, genesis.chainID.bytes)
    try flush(sync: true)
  }

  private mutating func append(_ record: LogRecord) {
    let position = log.size + UInt64(records.count)
    records.append(record)
    guard case .receipt(let bytes) = record, let receipt = try? Receipt(decoding: bytes),
      receipt.callIndex <= min(position, UInt64(Limits.callsPerTransaction))
    else { return }
    // Each receipt of a transaction replaces the row of the one before.
    let place = ReceiptPlace(
      height: 0, position: position - UInt64(receipt.callIndex), count: receipt.callIndex + 1)
    batch.put(
      Tables.receipts, key: { $0 += receipt.transactionID.bytes }, value: { place.write(to: &$0) })
  }

  private mutating func flush(sync: Bool = false) throws(LedgerFault) {
    let suite = genesis.suite
    LogSegment.put(ByteList(log: records), from: log.size, &batch)
    for page in log.append(records.map { $0.leafHash(suite) }) {
      batch.put(Tables.pages, LogPage.key(level: page.level, index: page.index), page.encoded)
    }
    do { try store.write(batch, sync: sync) } catch { throw .storage(error) }
    (batch, records, waitingBytes) = (WriteBatch(), [], 0)
  }
}
