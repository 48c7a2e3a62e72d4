public import Cryptography
public import LedgerModel
internal import Merkle
internal import PagedIndex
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
  private let links = Mutex<[WireEpochLink]>([])
  /// Values of public assets that were read, by index key. A value never changes at its address.
  let publicValues = Mutex<[Digest: (address: ValueAddress, value: LeafValue)]>([:])

  /// The height of the snapshot that is taken over, if that began in this life of the process; held
  /// while a part of it or of the history behind it is written.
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
    opensDamaged: Bool = false, suite: any CryptoSuite, options: IndexOptions = IndexOptions()
  ) throws(LedgerFault) {
    precondition(suite.id == genesis.suiteID, "a chain has one suite")
    self.store = store
    self.genesis = genesis
    self.suite = suite
    index = LedgerIndex(store: store, suite: suite, chain: genesis.chainID, options: options)
    let empty = Current(
      tip: nil,
      state: StateRecord(
        executed: ExecutedState(height: 0, indexRoot: .zero, logRoot: .zero, logSize: 0)),
      log: MerkleLog(suite: suite), epoch: Epoch(first: genesis))
    current = Mutex(empty)
    if let chain = try get(Tables.meta, Meta.chain) {
      guard chain == genesis.chainID.bytes else {
        throw .otherChain(expected: genesis.chainID, found: chain.hex)
      }
      let isFormer = try StoreFormat.check(stored: try get(Tables.meta, Meta.format))
      // Without a block, the base tables may hold a part of a snapshot and no whole state.
      if isFormer, !store.isReadOnly, try !hasState(from: 1) {
        options.report(.migrating)
        try commit(genesisState, of: nil)
        options.report(.migrated)
      } else {
        try resume(opensDamaged: opensDamaged)
      }
    } else {
      guard try !hasState(from: 0) else { throw .missing(what: "chain id", place: "meta") }
      try commit(genesisState, of: nil)
    }
    for table in Tables.retired where !store.isReadOnly {
      do { try store.drop(table) } catch { throw .storage(error) }
    }
  }

  private func resume(opensDamaged: Bool) throws(LedgerFault) {
    let beginning = try storedBeginning()
    let detached = try detachedPart()
    current.withLock { ($0.beginning, $0.detached) = (beginning, detached) }
    let sound = try soundState(opensDamaged: opensDamaged)
    try index.open(try provableStates(upTo: sound.state.executed), isNew: false)
    current.withLock { $0 = sound }
  }

  /// Whether a state of this height or a later one was ever written.
  private func hasState(from height: UInt64) throws(LedgerFault) -> Bool {
    var isFound = false
    try scan(Tables.states, in: KeyRange(from: height.bigEndianBytes)) { _, _ in
      isFound = true
      return false
    }
    return isFound
  }

  /// The newest block.
  public var tip: StoredBlock? { current.withLock { $0.tip } }
  /// The newest executed state.
  public var executed: ExecutedState { current.withLock { $0.state.executed } }

  func now() -> Current { current.withLock { $0 } }

  /// Goes on from another state than the one before.
  func begin(from state: Current) { current.withLock { $0 = state } }

  /// The history behind the snapshot is here now.
  func endBeginning() { current.withLock { $0.beginning = nil } }

  /// Keeps the index of these states, however old they become, and no longer of those before.
  public func lend(_ heights: Set<UInt64>) { index.kept.withLock { $0.lend(heights) } }

  /// The nodes in memory and the pages on disk that the index occupies, with all kept states.
  package var indexUse: (nodes: Int, pages: Int) {
    index.kept.withLock { $0.newest }?.version.index.used ?? (0, 0)
  }

  /// The memory that the index takes, as far as it grows with the assets.
  package var indexMemoryBytes: Int {
    index.kept.withLock { $0.newest }?.version.index.memoryBytes ?? 0
  }

  /// Writes a checkpoint of the index, so that the next start is quick. Call it before a stop.
  public func saveIndex() { index.save() }

  var keptLinks: [WireEpochLink] { links.withLock { $0 } }

  func keep(_ link: WireEpochLink, _ epoch: UInt64) {
    links.withLock { if $0.count == epoch { $0.append(link) } }
  }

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
    next.tip = block
    let values = BlockValues(result)
    var pages: [LogPage] = []
    try timing(.merkle) { pages = next.log.append(result.leafHashes) }
    try index.extend(by: values.count) { (parent) throws(LedgerFault) in
      var batch = WriteBatch(capacity: 2 * result.log.bytes.count + result.assets.values.count)
      var change: IndexChange?
      try timing(.merkle) { () throws(LedgerFault) in
        change = try values.put(&batch, after: parent, suite)
      }
      guard let change else { preconditionFailure("timing runs each stage") }
      next.state = StateRecord(
        executed: ExecutedState(
          height: result.height, indexRoot: change.root, logRoot: next.log.root,
          logSize: next.log.size))
      var version = parent
      try timing(.store) { () throws(LedgerFault) in
        LogSegment.put(result.log, from: result.logStart, &batch)
        put(next, pages, &batch)
        try write(batch, sync: sync)
        version = try change.applied()
      }
      return (version, next.state.executed)
    }
    current.withLock { current in
      // Another thread may have completed the history meanwhile.
      next.beginning = current.beginning
      current = next
    }
    if let block, block.finalization != nil { index.advance(proven: block.header.executed.height) }
    return next.state.executed
  }

  /// The rows that make a state the newest.
  private func put(_ next: Current, _ pages: [LogPage], _ batch: inout WriteBatch) {
    let height = next.state.executed.height.bigEndianBytes
    for page in pages {
      batch.put(Tables.pages, LogPage.key(level: page.level, index: page.index), page.encoded)
    }
    batch.put(Tables.states, height, next.state.encoded)
    if let block = next.tip {
      batch.put(Tables.blocks, height, block.encoded)
      batch.delete(Tables.proposals, block.header.hash.bytes)
      if block.header.endsEpoch { put(next.epoch, &batch) }
    } else {
      batch.put(Tables.meta, Meta.chain, genesis.chainID.bytes)
      batch.put(Tables.meta, Meta.format, StoreFormat.current)
    }
    batch.put(Tables.meta, Meta.tip, height)
  }
}

/// The parts of a commit that are timed apart.
public enum CommitStage: Sendable {
  case merkle, store
}

enum Meta {
  static let archived = Array("archived".utf8)
  static let base = Array("base".utf8)
  static let beginning = Array("beginning".utf8)
  static let fetched: [UInt8] = Array("fetched".utf8)
  static let clock: [UInt8] = Array("clock".utf8)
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
