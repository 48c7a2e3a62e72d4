internal import Cryptography
internal import LedgerModel
internal import Merkle
internal import Storage
internal import Synchronization

/// The index of a ledger: its newest states in memory, over a checkpoint in the store.
///
/// A block writes only the leaves that it sets. After a crash these are set again, from the
/// checkpoint on. One thread writes, any thread reads.
/// - Source: docs/spec/09-storage.md, rule L13.
final class LedgerIndex: IndexNodeSource, Sendable {
  typealias Leaves = [(key: Digest, value: Digest)]

  /// Keeps the states that proofs could be made against when it began, and all later ones.
  final class Hold: Sendable {
    private let index: LedgerIndex
    private let height: UInt64

    init(_ index: LedgerIndex) {
      self.index = index
      height = index.needs.withLock { needs in
        needs.held[needs.proven, default: 0] += 1
        return needs.proven
      }
    }

    deinit {
      index.needs.withLock { $0.held[height] = $0.held[height].flatMap { $0 > 1 ? $0 - 1 : nil } }
    }
  }

  /// Who needs which states, by their heights.
  private struct Needs {
    /// The state that the newest certified header commits to; later ones will follow it.
    var proven: UInt64 = 0
    /// Earlier values of `proven`, with the number of readers who still hold them.
    var held: [UInt64: Int] = [:]
    /// Offered to nodes that join, which may ask for them soon.
    var offered: Set<UInt64> = []
    /// Being given to such nodes.
    var lent: Set<UInt64> = []
    /// The values of `proven` when such nodes first and last asked for a state that was gone.
    var missed: (first: UInt64, last: UInt64)?

    private var allFrom: UInt64 { held.keys.reduce(missed?.first ?? proven, min) }
    var oldest: UInt64 { offered.union(lent).reduce(allFrom, min) }

    func contains(_ height: UInt64) -> Bool {
      height >= allFrom || offered.contains(height) || lent.contains(height)
    }

    mutating func advance(to height: UInt64) {
      proven = max(proven, height)
      let limit = proven - min(proven, Ledger.versionsKept)
      offered = offered.filter { $0 >= limit }
      missed = missed.flatMap { $0.last < limit ? nil : (max($0.first, limit), $0.last) }
    }
  }

  /// More than one, so that pruning catches up after a state was lent for long.
  private static let checkpointsPrunedAtOnce = 2

  /// The nodes of checkpoints.
  let stored: IndexNodes
  private let suite: any CryptoSuite
  private let bounds: IndexBounds
  private let recent: Mutex<RecentIndex>
  private let needs = Mutex(Needs())
  /// Heights of the checkpoints whose stale nodes are still stored, oldest first.
  private let unpruned = Mutex<[UInt64]>([])

  init(store: any KeyValueStore, suite: any CryptoSuite, bounds: IndexBounds) {
    stored = IndexNodes(store: store)
    self.suite = suite
    self.bounds = bounds
    recent = Mutex(RecentIndex(checkpoint: 0, bounds: bounds))
  }

  // MARK: Reading

  var tree: IndexTree<LedgerIndex> { IndexTree(suite: suite, source: self) }

  var nodesInMemory: Int { recent.withLock { $0.nodeCount } }

  /// Memory first: a node leaves it only after it was written.
  func node(_ key: NodeKey) throws(LedgerFault) -> IndexNode? {
    if let node = recent.withLock({ $0[key] }) { return node }
    return try stored.node(key)
  }

  func root(at version: IndexVersion?) throws(LedgerFault) -> Digest {
    do { return try tree.root(at: version) } catch { throw LedgerFault(error) }
  }

  /// Keeps a state for `Ledger.versionsKept` blocks; the caller must hold it.
  func offer(_ height: UInt64) { needs.withLock { _ = $0.offered.insert(height) } }

  /// Keeps each of the next `Ledger.versionsKept` states: a node that joins has missed one here,
  /// and will ask for what another peer offers it next.
  func expectJoining() { needs.withLock { $0.missed = ($0.missed?.first ?? $0.proven, $0.proven) } }

  /// Keeps these states, and no longer those that were lent before.
  func lend(_ heights: Set<UInt64>) { needs.withLock { $0.lent = heights } }

  // MARK: Writing

  /// What setting leaves changes; nothing is kept yet.
  func update(
    _ leaves: Leaves, base: IndexVersion?, height: UInt64
  ) throws(LedgerFault) -> IndexUpdate {
    do {
      return try tree.update(leaves, base: base, to: IndexVersion(height))
    } catch {
      throw LedgerFault(error)
    }
  }

  /// Adds what a block writes of the index. The genesis state is the first checkpoint.
  func put(_ leaves: Leaves, _ update: IndexUpdate, height: UInt64, _ batch: inout WriteBatch) {
    guard height > 0 else { return put(update.newNodes, &batch) }
    guard !leaves.isEmpty else { return }
    var bytes = [UInt8](capacity: 2 * Digest.byteCount * leaves.count)
    for (key, value) in leaves {
      bytes.append(digest: key)
      bytes.append(digest: value)
    }
    batch.put(Tables.leaves, height.bigEndianBytes, bytes)
  }

  /// Takes over the update of the next block, once that is written.
  func adopt(_ leaves: Leaves, _ update: IndexUpdate) {
    recent.withLock { $0.add(update, leafCount: leaves.count) }
  }

  /// Brings memory back within its bounds, and deletes stored nodes that nobody needs.
  /// - Parameter proven: The state that the newest certified header commits to, if that is new.
  func makeRoom(proven: UInt64?) throws(LedgerFault) {
    // Whoever comes after this holds `proven` or later states.
    let needs = needs.withLock { needs in
      if let proven { needs.advance(to: proven) }
      return needs
    }
    while let checkpoint = recent.withLock({
      $0.forgetStates(except: needs.contains) ? $0.nextCheckpoint : nil
    }) {
      try write(checkpoint)
    }
    for height in unpruned.withLock({ $0.prefix(Self.checkpointsPrunedAtOnce) })
    where height <= needs.oldest {
      try prune(height)
      unpruned.withLock { _ = $0.removeFirst() }
    }
  }

  /// Needs no sync: until it is durable, the leaves that it replaces are.
  private func write(_ checkpoint: RecentIndex.Checkpoint) throws(LedgerFault) {
    let height = checkpoint.heights.upperBound
    var batch = WriteBatch()
    let nodes: [(key: NodeKey, node: IndexNode)]
    do {
      let older = IndexVersion(checkpoint.heights.lowerBound - 1)
      nodes = try tree.nodes(of: checkpoint.version, after: older)
    } catch {
      throw LedgerFault(error)
    }
    put(nodes, &batch)
    for height in checkpoint.heights { batch.delete(Tables.leaves, height.bigEndianBytes) }
    var stale: [UInt8] = []
    for key in checkpoint.stale.sorted().lazy.map(\.encoded) { stale += [UInt8(key.count)] + key }
    batch.put(Tables.stale, height.bigEndianBytes, stale)
    do { try stored.store.write(batch, sync: false) } catch { throw .storage(error) }
    recent.withLock { $0.didWrite(checkpoint, nodes.map(\.key)) }
    unpruned.withLock { $0.append(height) }
  }

  /// In the order of their keys, which the store takes fastest.
  private func put(_ nodes: [(key: NodeKey, node: IndexNode)], _ batch: inout WriteBatch) {
    for place in nodes.indices.sorted(by: { nodes[$0].key < nodes[$1].key }) {
      batch.put(Tables.nodes, nodes[place].key.encoded, nodes[place].node.encoded)
    }
  }

  /// Deletes the nodes that only states before this checkpoint have.
  private func prune(_ height: UInt64) throws(LedgerFault) {
    do throws(StorageFault) {
      var batch = WriteBatch()
      var rest = (try stored.store.get(Tables.stale, height.bigEndianBytes) ?? [])[...]
      while let length = rest.popFirst() {
        batch.delete(Tables.nodes, Array(rest.prefix(Int(length))))
        rest = rest.dropFirst(Int(length))
      }
      batch.delete(Tables.stale, height.bigEndianBytes)
      try stored.store.write(batch, sync: false)
    } catch {
      throw .storage(error)
    }
  }

  // MARK: Opening

  /// Sets the leaves of all blocks after the checkpoint again; nothing is written.
  /// - Parameter version: The index version of the state at a height.
  func replay(
    upTo newest: UInt64, version: (UInt64) throws(LedgerFault) -> IndexVersion?
  ) throws(LedgerFault) {
    var blocks: [UInt64: [UInt8]] = [:]
    var staleHeights: [UInt64] = []
    do throws(StorageFault) {
      let range = KeyRange(from: UInt64(1).bigEndianBytes, to: newest.bigEndianBytes + [0])
      try stored.store.scan(Tables.leaves, in: range, reversed: false) { key, leaves in
        if let height = UInt64(bigEndian: key) { blocks[height] = leaves }
        return true
      }
      try stored.store.scan(Tables.stale, in: range, reversed: false) { key, _ in
        if let height = UInt64(bigEndian: key) { staleHeights.append(height) }
        return true
      }
    } catch {
      throw .storage(error)
    }
    // A checkpoint deletes the leaves up to its height, and blocks without any change nothing.
    let checkpoint = blocks.keys.min().map { $0 - 1 } ?? newest
    recent.withLock { $0 = RecentIndex(checkpoint: checkpoint, bounds: bounds) }
    unpruned.withLock { $0 = staleHeights }
    var base = try version(checkpoint)
    for height in (checkpoint...newest).dropFirst() {
      let leaves = try Self.leaves(decoding: blocks[height] ?? [], height: height)
      let update = try update(leaves, base: base, height: height)
      recent.withLock { $0.forgetStatesWhileReplaying() }
      adopt(leaves, update)
      base = update.version
    }
  }

  private static func leaves(decoding bytes: [UInt8], height: UInt64) throws(LedgerFault) -> Leaves
  {
    var leaves: Leaves = []
    var rest = bytes[...]
    while !rest.isEmpty {
      guard let key = Digest(rest.prefix(Digest.byteCount)),
        let value = Digest(rest.dropFirst(Digest.byteCount).prefix(Digest.byteCount))
      else {
        throw .malformed(
          what: "index leaves", place: "height \(height)", reason: "\(bytes.count) bytes")
      }
      leaves.append((key, value))
      rest = rest.dropFirst(2 * Digest.byteCount)
    }
    return leaves
  }
}
