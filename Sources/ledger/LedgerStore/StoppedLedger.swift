package import Cryptography
package import LedgerModel
package import Storage
package import Wire

/// Reads the store of a stopped node, in the format of any release. It checks a batch against its
/// digest, and leaves all other proofs to the caller.
package struct StoppedLedger {
  /// The legacy format keeps each transaction in a row of its own.
  private static let transactions: Table = Table("transactions", values: .large)
  package static let tables: [Table] = Tables.all + [transactions]

  package let genesis: Genesis
  /// The height of the newest block.
  package let height: UInt64
  package let logSize: UInt64
  private let store: any KeyValueStore
  private let format: [UInt8]?
  /// `nil` for the legacy format.
  private let ledger: Ledger?

  /// Whether the programs of commit 4ac7929 wrote it.
  package var isLegacy: Bool { ledger == nil }
  /// False for a node that joined by a snapshot.
  package var holdsAllBlocks: Bool { ledger?.heldFrom ?? 1 <= 1 }

  /// - Parameter open: Opens a store of a numbered format.
  package init(_ store: any KeyValueStore, genesis: Genesis, open: () throws -> Ledger) throws {
    guard let chain = try store.value(Tables.meta, Meta.chain),
      let tip = try store.value(Tables.meta, Meta.tip).flatMap({ UInt64(bigEndian: $0) })
    else { throw LedgerFault.missing(what: "chain id", place: "meta") }
    guard chain == genesis.chainID.bytes else {
      throw LedgerFault.otherChain(expected: genesis.chainID, found: chain.hex)
    }
    (self.store, self.genesis, height) = (store, genesis, tip)
    format = try store.value(Tables.meta, Meta.format)
    ledger = format == nil ? nil : try open()
    logSize = try store.stateRecord(at: tip).executed.logSize
  }

  /// The number of the newest record in the node's journal; `nil` for the legacy format.
  package func newestVote() throws(LedgerFault) -> UInt64? { try ledger?.newestRecord() }

  package func block(at height: UInt64) throws(LedgerFault) -> StoredBlock {
    try StoredBlock(
      decoding: try row(Tables.blocks, height.bigEndianBytes, "block"), suite: genesis.suite,
      place: "height \(height)")
  }

  package func state(at height: UInt64) throws(LedgerFault) -> ExecutedState {
    try store.stateRecord(at: height).executed
  }

  package func validators(ofEpoch number: UInt64) throws -> [WireValidatorRecord] {
    let bytes = try row(Tables.epochs, number.bigEndianBytes, "epoch")
    return try WireEpochRecord(strict: bytes, limit: bytes.count).validators
  }

  package func eachRecord(_ visit: (LogRecord) throws -> Void) throws {
    try store.eachRecord(below: logSize, visit)
  }

  /// The newest state of an asset that the log names.
  package func asset(_ id: AssetID) throws(LedgerFault) -> AssetState {
    let missing = LedgerFault.missing(what: "value", place: "\(id)")
    guard let ledger else {
      let bytes = try row(Tables.assets, id.legacyIndexKey(genesis.suite).bytes, "value")
      let end = 1 + Int(bytes.first ?? 0)
      guard let leaf = AssetLeaf(legacy: Array(bytes.prefix(end).dropFirst())) else {
        throw missing
      }
      return AssetState(leaf: leaf, value: Array(bytes.dropFirst(end)))
    }
    guard format == StoreFormat.current else {
      let bytes = try row(Tables.assets, id.indexKey(genesis.suite).bytes, "value")
      return try AssetState(decodingStored: bytes, place: "\(id)")
    }
    guard let state = try ledger.asset(id) else { throw missing }
    return state
  }

  /// The contents that the chain has from its own predecessor.
  package func eachInheritedContent(_ visit: ([UInt8]) throws -> Void) throws {
    try ledger?.readInheritedContents(visit)
  }

  /// The contents that the transactions of a batch brought.
  package func contents(ofBatch digest: Digest) throws -> [[UInt8]] {
    if let ledger { return try ledger.wholeTransactions(ofBatch: digest).flatMap(\.attachments) }
    var batch = WireReader(try row(Tables.batches, digest.bytes, "batch"))
    let (ids, signatures) = (batch.list(1), batch.list(2))
    try check(
      .batch, UInt32(ids.count).bigEndianBytes + zip(ids, signatures).flatMap(+), digest.bytes)
    return try ids.flatMap { id in
      var signed = WireReader(try row(Self.transactions, id, "transaction"))
      let body = signed.bytes(1) ?? []
      try check(.transaction, body, id)
      let calls = try WireTransactionBody(strict: body, limit: body.count).calls
      return try calls.flatMap(\.attachments).map { name in
        let content = try row(Tables.attachments, name.octets, "content")
        try check(.attachment, content, name.octets)
        return content
      }
    }
  }

  private func check(_ domain: Domain, _ bytes: [UInt8], _ digest: [UInt8]) throws(LedgerFault) {
    guard genesis.suite.hash(domain, bytes).bytes == digest else {
      throw .malformed(what: "\(domain)", place: digest.hex, reason: "it has another digest")
    }
  }

  private func row(_ table: Table, _ key: [UInt8], _ what: String) throws(LedgerFault) -> [UInt8] {
    guard let value = try store.value(table, key) else {
      throw .missing(what: what, place: key.hex)
    }
    return value
  }
}
