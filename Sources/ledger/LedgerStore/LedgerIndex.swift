internal import Cryptography
internal import LedgerModel
internal import PagedIndex
internal import Storage
internal import Synchronization

/// The index of a ledger. It is derived from the tables, and built anew whenever it is damaged.
///
/// One thread writes, any thread reads.
/// - Source: docs/spec/09-storage.md, rule L13.
final class LedgerIndex: Sendable {
  private struct Writing {
    /// The provable states of a read-only store, until a reader needs their index.
    var deferred: [ExecutedState] = []
    /// Why the index could not be built anew. Trying again would take as long, for nothing.
    var failure: LedgerFault?
    /// The leaves of the state whose checkpoint was begun last.
    var savedLeaves: Int = 0
  }

  let kept: Mutex<KeptStates>
  private let builder: IndexBuilder
  /// Held while the index changes.
  private let writing: Mutex<Writing> = Mutex(Writing())
  /// Held while a checkpoint is written, or the files are replaced. Taken after `writing`.
  private let saving: Mutex<Void> = Mutex(())

  init(store: any KeyValueStore, suite: any CryptoSuite, chain: Digest, options: IndexOptions) {
    builder = IndexBuilder(
      store: store, files: store.files, suite: suite, chain: chain, options: options)
    kept = Mutex(KeptStates(bounds: options.bounds))
  }

  private var options: IndexOptions { builder.options }

  // MARK: Opening

  /// - Parameters:
  ///   - provable: From the state that the newest certified header commits to, up to the newest.
  ///   - isNew: Whether the base tables have just been filled, so that no checkpoint can fit.
  func open(_ provable: [ExecutedState], isNew: Bool) throws(LedgerFault) {
    try writing.withLock { (writing) throws(LedgerFault) in
      guard !builder.store.isReadOnly else { return writing.deferred = provable }
      if try isFormer() {
        options.report(.migrating)
        do throws(LedgerFault) { try build(provable, &writing) } catch {
          options.report(.migrationFailed)
          throw error
        }
        return options.report(.migrated)
      }
      guard !isNew else { return try build(provable, &writing) }
      do throws(LedgerFault) {
        keep(try builder.load(provable))
      } catch {
        if case .storage = error { throw error }
        try rebuild(provable, because: error, &writing)
      }
    }
  }

  private func isFormer() throws(LedgerFault) -> Bool {
    try builder.store.value(Tables.meta, Meta.format) == StoreFormat.former
  }

  private func keep(_ provable: [IndexState]) {
    kept.withLock { $0 = KeptStates(provable, bounds: options.bounds) }
  }

  private func build(_ provable: [ExecutedState], _ writing: inout Writing) throws(LedgerFault) {
    writing.savedLeaves = try saving.withLock { (_) throws(LedgerFault) in
      let states = try isFormer() ? builder.migrate(provable) : builder.build(provable)
      keep(states)
      return states[0].leaves
    }
  }

  private func rebuild(
    _ provable: [ExecutedState], because fault: LedgerFault, _ writing: inout Writing
  ) throws(LedgerFault) {
    if let failure = writing.failure { throw failure }
    options.report(.rebuilding(reason: fault.indexDamage ?? "\(fault)"))
    do { try build(provable, &writing) } catch {
      writing.failure = error
      options.report(.rebuildFailed(reason: "\(error)"))
      throw error
    }
    options.report(.rebuilt)
  }

  // MARK: Reading

  /// The index after a block, if it is still kept.
  /// - Parameter height: `nil` for the newest block.
  func state(at height: UInt64?) throws(LedgerFault) -> IndexState? {
    var height = height
    if builder.store.isReadOnly {
      try writing.withLock { (writing) throws(LedgerFault) in
        height = height ?? writing.deferred.last?.height
        if kept.withLock({ $0.newest == nil }) { try build(writing.deferred, &writing) }
      }
    }
    return kept.withLock { kept in height.map { kept[$0] } ?? kept.newest }
  }

  /// Runs `body`, and if that meets a damaged page, once more on an index that is built anew.
  /// - Parameter state: `nil` for the newest.
  func read<Value>(
    _ state: IndexState? = nil, _ body: (IndexState) throws(LedgerFault) -> Value
  ) throws(LedgerFault) -> Value {
    var first = state
    if first == nil { first = try self.state(at: nil) }
    guard let first else { throw .notAvailable(what: "the newest state") }
    do { return try body(first) } catch {
      guard error.indexDamage != nil else { throw error }
      try writing.withLock { (writing) throws(LedgerFault) in
        let provable = kept.withLock { $0.provable }
        // Another thread may have met the damage first.
        guard provable.last?.version.index === first.version.index else { return }
        try rebuild(provable.map(\.executed), because: error, &writing)
      }
      guard let again = try self.state(at: state?.height) else {
        throw .notAvailable(what: "state of height \(first.height)")
      }
      return try body(again)
    }
  }

  // MARK: Writing

  /// Adds the next state, once `write` has put its block into the store.
  /// - Parameter write: Makes the next version of the newest. It runs again if it meets a damaged
  ///   page, which must be before it writes anything.
  func extend(
    by leaves: Int,
    write: (PagedIndex.Version) throws(LedgerFault) -> (PagedIndex.Version, ExecutedState)
  ) throws(LedgerFault) {
    try writing.withLock { (writing) throws(LedgerFault) in
      func attempt(after parent: IndexState) throws(LedgerFault) -> IndexState {
        let (version, executed) = try write(parent.version)
        let state = IndexState(executed: executed, version: version, leaves: parent.leaves + leaves)
        kept.withLock { $0.add(state) }
        return state
      }
      if let failure = writing.failure { throw failure }
      guard let parent = kept.withLock({ $0.newest }) else {
        return try builder.save(try attempt(after: try builder.empty()), base: nil)
      }
      do throws(LedgerFault) { _ = try attempt(after: parent) } catch {
        guard error.indexDamage != nil else { throw error }
        try rebuild(kept.withLock { $0.provable.map(\.executed) }, because: error, &writing)
        _ = try attempt(after: kept.withLock { $0.newest } ?? parent)
      }
    }
  }

  /// Notes the state that the newest certified header commits to, and begins a due checkpoint.
  func advance(proven height: UInt64) {
    let leaves = kept.withLock { kept in
      kept.advance(proven: height)
      return kept[height]?.leaves ?? 0
    }
    let isDue = writing.withLock { writing in
      guard leaves - writing.savedLeaves >= options.bounds.checkpointLeaves else { return false }
      writing.savedLeaves = leaves
      return true
    }
    if isDue { options.inBackground { self.save() } }
  }

  /// Makes the proven state the checkpoint.
  func save() {
    guard writing.withLock({ $0.failure == nil }) else { return }
    saving.withLock { _ in
      guard let state = kept.withLock({ $0.provable.first }) else { return }
      do {
        // After a power cut the store must still have this state.
        try builder.store.write(WriteBatch(), sync: true)
        try builder.save(state, base: try builder.base())
      } catch {
        options.report(.checkpointFailed(reason: "\(error)"))
      }
    }
  }
}

extension PagedIndex.Version {
  /// `nowhere` for each key that the version lacks.
  func addresses(of keys: [Digest]) throws(LedgerFault) -> [ValueAddress] {
    do {
      return try entries(of: keys).map { $0.map { ValueAddress($0.address) } ?? .nowhere }
    } catch {
      throw LedgerFault(error)
    }
  }
}

extension IndexChange {
  func applied() throws(LedgerFault) -> PagedIndex.Version {
    do { return try apply() } catch { throw .storage(error) }
  }
}

extension LedgerFault {
  init(_ fault: PagedIndexFault) {
    switch fault {
    case .damaged(let reason): self = .malformed(what: "index", place: "its files", reason: reason)
    case .storage(let fault): self = .storage(fault)
    }
  }

  fileprivate var indexDamage: String? {
    if case .malformed(what: "index", _, let reason) = self { reason } else { nil }
  }
}
