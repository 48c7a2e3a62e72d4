package import Cryptography
package import LedgerModel
package import Storage

/// A first state while it is made, in a store of its own. Its memory is bounded.
package final class FirstStateDraft {
  private let store: any KeyValueStore
  private let suite: any CryptoSuite
  private var batch: WriteBatch = WriteBatch()
  /// The records and assets that are not in the store yet.
  private var records: [LogRecord] = []
  private var assets: [Digest: AssetState] = [:]
  private var recordBytes: Int = 0
  package private(set) var logSize: UInt64 = 0

  /// - Parameter store: An empty one with the tables of a ledger.
  package init(in store: any KeyValueStore, suite: any CryptoSuite) {
    (self.store, self.suite) = (store, suite)
  }

  package func asset(_ key: Digest) throws(LedgerFault) -> AssetState? {
    if let state = assets[key] { return state }
    guard let stored = try store.value(Tables.assets, key.bytes) else { return nil }
    return try AssetState(decodingStored: stored, place: key.hex)
  }

  package func set(_ key: Digest, to state: AssetState) {
    assets[key] = state
    let closed = UInt16(state.closed.count).bigEndianBytes + state.closed
    batch.put(Tables.assets, key.bytes, state.leaf.encoded + closed + state.value)
  }

  package func append(_ record: LogRecord) throws(StorageFault) {
    records.append(record)
    recordBytes += record.bytes.count
    logSize += 1
    if isFull { try flush() }
  }

  package func add(content: [UInt8]) throws(StorageFault) {
    batch.put(Tables.attachments, suite.hash(.attachment, content).bytes, content)
    if isFull { try flush() }
  }

  /// Gives `take` each entry.
  /// - Returns: The digest that the genesis document must name.
  package func finish(_ take: ([UInt8]) throws -> Void) throws -> Digest {
    try flush()
    return try FirstState.read(from: store, logSize: logSize, suite: suite, take: take)
  }

  private var isFull: Bool { batch.byteCount + recordBytes >= FirstState.portionBytes }

  private func flush() throws(StorageFault) {
    LogSegment.put(ByteList(log: records), from: logSize - UInt64(records.count), &batch)
    try store.write(batch, sync: false)
    (batch, records, assets, recordBytes) = (WriteBatch(), [], [:], 0)
  }
}
