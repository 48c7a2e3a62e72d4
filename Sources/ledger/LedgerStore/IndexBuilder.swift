internal import Cryptography
internal import LedgerModel
internal import PagedIndex
internal import Storage

/// Makes the index of a store: from its checkpoint, or anew from its tables. No contract runs.
///
/// Each method gets the *provable* states, from the one that the newest certified header commits to
/// up to the newest, and returns the index of each once its root is the recorded one.
struct IndexBuilder: Sendable {
  let store: any KeyValueStore
  let files: any StoreFolder
  let suite: any CryptoSuite
  let chain: Digest
  let options: IndexOptions

  /// The index before the genesis state, in new files.
  func empty() throws(LedgerFault) -> IndexState {
    let nothing = ExecutedState(height: 0, indexRoot: .zero, logRoot: .zero, logSize: 0)
    do {
      let version = try PagedIndex.create(
        in: files, suite: suite, cachedPages: options.bounds.cachedPages)
      return IndexState(executed: nothing, version: version, leaves: 0)
    } catch {
      throw .storage(error)
    }
  }

  /// Sets the values of the blocks after the checkpoint again.
  func load(_ provable: [ExecutedState]) throws(LedgerFault) -> [IndexState] {
    let found: (version: PagedIndex.Version, label: [UInt8])
    do {
      found = try Checkpoint.load(
        from: files, suite: suite, cachedPages: options.bounds.cachedPages)
    } catch {
      throw LedgerFault(error)
    }
    let base = try base()
    guard let height = UInt64(bigEndian: found.label.suffix(8)), height >= base ?? 0,
      height <= provable[0].height, found.label == label(base: base, height: height)
    else { throw LedgerFault(.damaged(reason: "its checkpoint is of another or a newer store")) }
    let executed = try store.stateRecord(at: height).executed
    return try follow(try checked(found.version, is: executed, leaves: 0), through: provable)
  }

  /// Builds the index from the base tables and all values since.
  func build(_ provable: [ExecutedState]) throws(LedgerFault) -> [IndexState] {
    let base = try base()
    var start = try empty()
    if let base { start = try fill(start, with: try store.stateRecord(at: base).executed).state }
    let states = try follow(start, through: provable, reports: true)
    try save(states[0], base: base)
    return states
  }

  /// L15. Builds the index of a store of format 1, and then makes that one of format 2.
  ///
  /// The proven state becomes the base, so that proofs wait for no new header. The few blocks after
  /// it get rows in `values`. A read-only store gets the index of the proven state alone.
  func migrate(_ provable: [ExecutedState]) throws(LedgerFault) -> [IndexState] {
    let (base, later) = try fill(try empty(), with: provable[0])
    guard !store.isReadOnly else { return [base] }
    var states = [base]
    var batch = WriteBatch()
    for executed in provable.dropFirst() {
      let parent = states[states.count - 1]
      let values = try BaseTables(store: store, state: executed)
        .values(after: parent.executed, among: later)
      let version = try values.put(&batch, after: parent.version, suite).applied()
      states.append(try checked(version, is: executed, leaves: parent.leaves + values.count))
    }
    try save(base, base: base.height)
    batch.put(Tables.meta, Meta.base, base.height.bigEndianBytes)
    batch.put(Tables.meta, Meta.format, StoreFormat.current)
    do { try store.write(batch, sync: true) } catch { throw .storage(error) }
    return states
  }

  /// Builds the index of a successor's first state, which the base tables have.
  func begin(logRoot: Digest, logSize: UInt64) throws(LedgerFault) -> ExecutedState {
    func state(_ root: Digest) -> ExecutedState {
      ExecutedState(height: 0, indexRoot: root, logRoot: logRoot, logSize: logSize)
    }
    let pass = try readBase(into: try empty(), asOf: state(.zero)).pass
    let first = state(pass.version.root)
    try save(IndexState(executed: first, version: pass.version, leaves: pass.count), base: 0)
    return first
  }

  /// The height whose state the base tables have; `nil` if `values` has all since genesis.
  func base() throws(LedgerFault) -> UInt64? {
    try store.value(Tables.meta, Meta.base).flatMap { UInt64(bigEndian: $0) }
  }

  /// Makes a state the checkpoint.
  func save(_ state: IndexState, base: UInt64?) throws(LedgerFault) {
    guard !store.isReadOnly else { return }
    do { try Checkpoint.save(state.version, label: label(base: base, height: state.height)) } catch
    {
      throw .storage(error)
    }
  }

  /// Addresses depend on the base, so the checkpoint of another node may not fit.
  private func label(base: UInt64?, height: UInt64) -> [UInt8] {
    chain.bytes + (base ?? .max).bigEndianBytes + height.bigEndianBytes
  }

  private func fill(
    _ empty: IndexState, with executed: ExecutedState
  ) throws(LedgerFault) -> (state: IndexState, later: BaseTables.Later) {
    let (pass, later) = try readBase(into: empty, asOf: executed)
    return (try checked(pass.version, is: executed, leaves: pass.count), later)
  }

  private func readBase(
    into empty: IndexState, asOf executed: ExecutedState
  ) throws(LedgerFault) -> (pass: Pass, later: BaseTables.Later) {
    var pass = Pass(from: empty, suite: suite, report: options.report)
    let later = try BaseTables(store: store, state: executed)
      .readAll(portion: options.bounds.portionLeaves) { (values) throws(LedgerFault) in
        for (key, value) in values { pass.add(key, value, at: .base) }
        // Nearly all keys lie in the upper half.
        let reached = Int(values.first?.key.bytes[0] ?? 0) - 128
        try pass.set(percent: 100 * reached / 128)
      }
    return (pass, later)
  }

  private func follow(
    _ start: IndexState, through states: [ExecutedState], reports: Bool = false
  ) throws(LedgerFault) -> [IndexState] {
    var pass = Pass(from: start, suite: suite, report: reports ? options.report : nil)
    var next = start.executed.logSize
    return try states.map { (executed) throws(LedgerFault) in
      let segments = KeyRange(from: next.bigEndianBytes, to: executed.logSize.bigEndianBytes)
      try store.each(Tables.values, in: segments) { (key, segment) throws(LedgerFault) in
        let number = UInt64(bigEndian: key) ?? next
        try pass.add(segment, number: number)
        if pass.waiting.count >= options.bounds.portionLeaves {
          try pass.set(percent: Int(100 * (number - next) / (executed.logSize - next)))
        }
        return true
      }
      try pass.set(percent: 0)
      next = executed.logSize
      return try checked(pass.version, is: executed, leaves: pass.count)
    }
  }

  /// L5.
  private func checked(
    _ version: PagedIndex.Version, is executed: ExecutedState, leaves: Int
  ) throws(LedgerFault) -> IndexState {
    guard version.root == executed.indexRoot else {
      throw .inconsistent(
        what: "index root", place: "height \(executed.height)", expected: "\(executed.indexRoot)",
        found: "\(version.root)")
    }
    return IndexState(executed: executed, version: version, leaves: leaves)
  }
}

/// Sets stored values in an index, a portion at a time.
private struct Pass {
  private static let percentStep: Int = 5

  private let suite: any CryptoSuite
  private let report: (@Sendable (IndexNotice) -> Void)?
  private var reported: Int = 0
  private(set) var version: PagedIndex.Version
  private(set) var count: Int
  private(set) var waiting: [IndexChange.Leaf] = []

  init(from state: IndexState, suite: any CryptoSuite, report: (@Sendable (IndexNotice) -> Void)?) {
    (version, count, self.suite, self.report) = (state.version, state.leaves, suite, report)
  }

  mutating func add(_ key: Digest, _ value: LeafValue, at address: ValueAddress) {
    let digest = value.leafDigest(suite)
    waiting.append(IndexChange.Leaf(key: key, digest: digest, address: address.number))
  }

  mutating func add(_ segment: [UInt8], number: UInt64) throws(LedgerFault) {
    for (address, stored) in try StoredValue.all(in: segment, number: number) {
      add(stored.key, stored.value, at: address)
    }
  }

  mutating func set(percent: Int) throws(LedgerFault) {
    let change: IndexChange
    do { change = try IndexChange(setting: waiting, in: version) } catch {
      throw LedgerFault(error)
    }
    version = try change.applied()
    count += waiting.count
    waiting.removeAll(keepingCapacity: true)
    guard percent >= reported + Self.percentStep else { return }
    reported = percent
    report?(.progress(percent: percent))
  }
}
