public import Cryptography
public import LedgerModel
internal import Merkle
public import Storage
internal import Synchronization
internal import Wire

/// The ledger of one node: blocks, operation log, assets and index over a key-value store.
///
/// One thread writes (`commit`), any thread reads. Every executed block is one atomic batch, so a
/// crash at any moment leaves the state after some block (docs/spec/09-storage.md, L1).
public final class Ledger: Sendable {
  /// Blocks for which a state stays after it was offered to a node that joins.
  public static let versionsKept: UInt64 = 1_024

  public let genesis: Genesis
  public let suite: any CryptoSuite
  let store: any KeyValueStore
  let index: LedgerIndex
  private let current: Mutex<Current>
  /// The newest journal record, and where its number is kept apart from the store (L10).
  let votes = Mutex<(newest: UInt64, watermark: (any Watermark)?)>((0, nil))
  /// Links between epochs that were read, by the number of the epoch that ends: they never change.
  private let links = Mutex<[UInt64: WireEpochLink]>([:])

  /// The height of the snapshot that is taken over, if that began in this life of the process; held
  /// while a part is written.
  let joining = Mutex<UInt64?>(nil)

  /// What changes from block to block.
  struct Current: Sendable {
    /// Where this ledger begins, if it was taken over from a snapshot.
    var beginning: Beginning?
    /// What lies in an archive that is not attached.
    var detached: ArchivedPart?
    /// The newest block; `nil` before the first.
    var tip: StoredBlock?
    /// The state after it.
    var state: StateRecord
    var log: MerkleLog
    /// The epoch of the block after.
    var epoch: Epoch
  }

  /// Opens what the store holds, or writes the genesis state into an empty one.
  /// - Parameters:
  ///   - genesisState: The result of block 0.
  ///   - opensDamaged: Whether to open although blocks are damaged that `repair` can mend (L9).
  /// - Throws: `LedgerFault`, saying what does not agree, if the stored ledger is not sound.
  public convenience init(
    store: any KeyValueStore, genesis: Genesis, genesisState: BlockResult,
    opensDamaged: Bool = false
  ) throws(LedgerFault) {
    try self.init(
      store: store, genesis: genesis, genesisState: genesisState, opensDamaged: opensDamaged,
      suite: genesis.suite)
  }

  /// As the public one.
  /// - Parameter suite: The chain's suite, maybe one that is shared with others.
  package init(
    store: any KeyValueStore, genesis: Genesis, genesisState: BlockResult,
    opensDamaged: Bool = false, suite: any CryptoSuite, bounds: IndexBounds = IndexBounds()
  ) throws(LedgerFault) {
    precondition(suite.id == genesis.suiteID, "a chain has one suite")
    self.store = store
    self.genesis = genesis
    self.suite = suite
    index = LedgerIndex(store: store, suite: suite, bounds: bounds)
    let empty = Current(
      tip: nil,
      state: StateRecord(
        executed: ExecutedState(height: 0, indexRoot: .zero, logRoot: .zero, logSize: 0),
        indexVersion: nil),
      log: MerkleLog(suite: suite), epoch: Epoch(first: genesis))
    current = Mutex(empty)
    if let chain = try get(Tables.meta, Meta.chain) {
      guard chain == genesis.chainID.bytes else {
        throw .otherChain(expected: genesis.chainID, found: chain.hex)
      }
      try StoreFormat.check(stored: try get(Tables.meta, Meta.format))
      let beginning = try storedBeginning()
      let detached = try detachedPart()
      current.withLock { ($0.beginning, $0.detached) = (beginning, detached) }
      let sound = try soundState(opensDamaged: opensDamaged)
      current.withLock { $0 = sound }
    } else {
      guard try isEmpty() else { throw .missing(what: "chain id", place: "meta") }
      try commit(genesisState, of: nil)
    }
  }

  /// Whether no block was ever written, not even the genesis state.
  private func isEmpty() throws(LedgerFault) -> Bool {
    var isEmpty = true
    try scan(Tables.states, in: KeyRange()) { _, _ in
      isEmpty = false
      return false
    }
    return isEmpty
  }

  /// The newest block.
  public var tip: StoredBlock? { current.withLock { $0.tip } }
  /// The newest executed state.
  public var executed: ExecutedState { current.withLock { $0.state.executed } }

  func now() -> Current { current.withLock { $0 } }

  /// Goes on from another state than the one before.
  func begin(from state: Current) { current.withLock { $0 = state } }

  /// Keeps the index of these states, however old they become, and no longer of those before.
  public func lend(_ heights: Set<UInt64>) { index.lend(heights) }

  /// Nodes of the index that are in memory now.
  package var indexNodesInMemory: Int { index.nodesInMemory }

  func keptLink(_ epoch: UInt64) -> WireEpochLink? { links.withLock { $0[epoch] } }

  func keep(_ link: WireEpochLink, _ epoch: UInt64) { links.withLock { $0[epoch] = link } }

  /// Writes a block and all that executing it changed, in one batch.
  /// - Parameters:
  ///   - block: With its certificate, if it became final by its own; `nil` for the genesis state.
  ///   - sync: False if the block is durable already, and is executed again after a power cut.
  /// - Throws: `LedgerFault.notNext` before anything is written, if the block does not follow.
  public func commit(
    _ result: BlockResult, of block: StoredBlock?, sync: Bool = true
  ) throws(LedgerFault) {
    try commit(result, of: block, sync: sync) { _, body throws(LedgerFault) in try body() }
  }

  /// The same, giving each stage (`merkle`, `store`) to `timing`, which runs it.
  @discardableResult
  public func commit(
    _ result: BlockResult, of block: StoredBlock?, sync: Bool,
    timing: (CommitStage, () throws(LedgerFault) -> Void) throws(LedgerFault) -> Void
  ) throws(LedgerFault) -> ExecutedState {
    var next = now()
    next.epoch = try checkNext(result, block, after: next)
    var batch = WriteBatch()
    var changed: (leaves: LedgerIndex.Leaves, update: IndexUpdate)?
    try timing(.merkle) { () throws(LedgerFault) in
      for page in next.log.append(result.leafHashes) {
        batch.put(Tables.pages, LogPage.key(level: page.level, index: page.index), page.encoded)
      }
      let leaves = leaves(of: result)
      let update = try index.update(leaves, base: next.state.indexVersion, height: result.height)
      index.put(leaves, update, height: result.height, &batch)
      changed = (leaves, update)
      next.state = StateRecord(
        executed: ExecutedState(
          height: result.height, indexRoot: update.root, logRoot: next.log.root,
          logSize: next.log.size),
        indexVersion: update.version)
    }
    let proven = next.tip.flatMap { $0.finalization == nil ? nil : $0.header.executed.height }
    next.tip = block
    try timing(.store) { () throws(LedgerFault) in
      try index.makeRoom(proven: proven)
      put(result, &batch)
      batch.put(Tables.states, result.height.bigEndianBytes, next.state.encoded)
      if let block {
        batch.put(Tables.blocks, result.height.bigEndianBytes, block.encoded)
        batch.delete(Tables.proposals, block.header.hash.bytes)
        if block.header.endsEpoch { put(next.epoch, &batch) }
      } else {
        batch.put(Tables.meta, Meta.chain, genesis.chainID.bytes)
        batch.put(Tables.meta, Meta.format, StoreFormat.current)
      }
      batch.put(Tables.meta, Meta.tip, result.height.bigEndianBytes)
      try write(batch, sync: sync)
    }
    if let changed, block != nil { index.adopt(changed.leaves, changed.update) }
    current.withLock { $0 = next }
    return next.state.executed
  }

  /// The leaves of the index that a block sets: of assets, and of idempotency keys.
  private func leaves(of result: BlockResult) -> LedgerIndex.Leaves {
    let assets = suite.hashes(.indexLeaf, result.updates.map(\.after.leaf.encoded))
    let submissions = Submission.leafDigests(of: result.transactions.map(\.id), suite)
    return zip(result.updates.lazy.map(\.indexKey), assets).map { ($0, $1) }
      + zip(result.transactions.lazy.map(\.submission.indexKey), submissions).map { ($0, $1) }
  }

  private func put(_ result: BlockResult, _ batch: inout WriteBatch) {
    for segment in LogSegment.segments(of: result.records, from: result.logStart) {
      batch.put(Tables.log, segment.first.bigEndianBytes, segment.encoded)
    }
    for update in result.updates {
      batch.put(Tables.assets, update.indexKey.bytes, update.after.encoded)
      if let before = update.before {
        batch.put(
          Tables.history, update.indexKey.bytes + result.height.bigEndianBytes, before.encoded)
      }
    }
    for executed in result.transactions {
      batch.put(Tables.submissions, executed.submission.indexKey.bytes, executed.id.bytes)
    }
    for executed in result.transactions {
      batch.put(
        Tables.receipts, executed.id.bytes,
        result.height.bigEndianBytes + executed.firstReceipt.bigEndianBytes
          + UInt32(executed.receipts.count).bigEndianBytes)
    }
  }
}

/// The parts of a commit that are timed apart.
public enum CommitStage: Sendable {
  case merkle, store
}

enum Meta {
  static let archived = Array("archived".utf8)
  static let beginning = Array("beginning".utf8)
  static let snapshot = Array("snapshot".utf8)
  static let numbered = Array("numbered".utf8)
  static let search = Array("search".utf8)
  static let forgotten = Array("forgotten".utf8)
  static let voter = Array("voter".utf8)
  static let chain = Array("chain".utf8)
  static let format = Array("format".utf8)
  static let tip = Array("tip".utf8)
}

extension LedgerFault {
  init(_ fault: IndexFault<LedgerFault>) {
    switch fault {
    case .source(let fault): self = fault
    case .missingNode(let key): self = .missing(what: "index node", place: key.encoded.hex)
    }
  }

  init(_ fault: LogFault<LedgerFault>) {
    switch fault {
    case .source(let fault): self = fault
    case .missingPage(let level, let index), .malformedPage(let level, let index):
      self = .missing(what: "log page", place: "level \(level), \(index)")
    case .outOfRange(let requested, let size):
      self = .notAvailable(what: "log record \(requested) (the log has \(size))")
    case .wrongOpenPage(let level, let expected, let found):
      self = .inconsistent(
        what: "entries of the open log page", place: "level \(level)", expected: "\(expected)",
        found: "\(found)")
    }
  }
}
