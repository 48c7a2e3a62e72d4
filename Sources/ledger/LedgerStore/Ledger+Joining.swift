public import Cryptography
internal import LedgerModel
internal import Merkle
internal import Storage
internal import Synchronization
public import Wire

// L11: a node without blocks takes over a state instead of executing all that led to it. Each part
// is written with the places that it opens, so that a restart goes on where the last life ended.
// From the first part on nothing else can become of this store: it lacks what came before.

extension Ledger {
  /// The snapshot that this ledger is taking over, if it began to.
  public func snapshotBegun() throws(LedgerFault) -> Snapshot? {
    guard let bytes = try get(Tables.meta, Meta.snapshot) else { return nil }
    do {
      return try Snapshot(try WireSnapshotHead(strict: bytes, limit: bytes.count), suite: suite)
    } catch {
      throw .malformed(what: "snapshot", place: "meta", reason: "\(error)")
    }
  }

  /// Begins to take over a state that was proven. Of one that was begun before, which must not be
  /// newer, the assets stay: the newer state has them too.
  public func begin(_ snapshot: Snapshot) throws(LedgerFault) {
    precondition(tip == nil, "only a ledger without blocks begins with a snapshot")
    try joining.withLock { (height) throws(LedgerFault) in
      height = snapshot.executed.height
      let isSame = try snapshotBegun()?.executed == snapshot.executed
      // In one batch: with half of it the store would have a state that nobody has.
      var batch = WriteBatch()
      batch.put(Tables.meta, Meta.snapshot, snapshot.wire.encoded)
      if !isSame {
        try scan(Tables.missing, in: KeyRange()) { place, _ in
          batch.delete(Tables.missing, place)
          return true
        }
        batch.put(Tables.missing, IndexPlace.root.encoded, snapshot.executed.indexRoot.bytes)
      }
      try write(batch, sync: true)
    }
  }

  /// Places of the index that are still to come, the deepest first, so that few are open at a time.
  public func missingPlaces(_ most: Int) throws(LedgerFault) -> [[UInt8]] {
    var places: [[UInt8]] = []
    try scan(Tables.missing, in: KeyRange(), reversed: true) { place, _ in
      places.append(place)
      return places.count < most
    }
    return places
  }

  /// Takes over what lies at a place of the index.
  /// - Returns: False if it is not what the state has there; nothing is written then.
  public func take(_ part: WireSnapshotPart, of snapshot: Snapshot) throws(LedgerFault) -> Bool {
    let name = part.place.octets
    guard let hash = try get(Tables.missing, name).flatMap({ Digest($0) }),
      let place = try? IndexPlace(decoding: name)
    else { return true }  // Another peer gave it.
    // Nearly all the work is in the hashes, which several threads compute.
    var batch = WriteBatch()
    guard part.height == snapshot.executed.height,
      let content = content(of: part, &batch),
      let growth = content.growth(
        at: place, hash: hash, version: IndexVersion(part.height), suite: suite)
    else { return false }
    return try joining.withLock { (height) throws(LedgerFault) in
      // Given up meanwhile for another state, or given by another peer.
      guard height ?? snapshot.executed.height == snapshot.executed.height,
        try get(Tables.missing, name) == hash.bytes
      else { return true }
      for (place, hash) in growth.missing { batch.put(Tables.missing, place.encoded, hash.bytes) }
      batch.delete(Tables.missing, name)
      try write(batch, sync: false)
      return true
    }
  }

  /// The places of the index that a part opens, with their hashes; nothing is written.
  /// - Returns: `nil` if the part does not have this hash.
  public func places(
    below part: WireSnapshotPart, hash: Digest
  ) -> [(place: [UInt8], hash: Digest)]? {
    var unused = WriteBatch()
    guard let place = try? IndexPlace(decoding: part.place.octets) else { return nil }
    return content(of: part, &unused)?
      .growth(at: place, hash: hash, version: IndexVersion(part.height), suite: suite)?
      .missing.map { ($0.encoded, $1) }
  }

  /// Ends the joining once nothing is missing: the ledger goes on from the state.
  public func end(_ snapshot: Snapshot) throws(LedgerFault) {
    let height = snapshot.executed.height
    let state = StateRecord(executed: snapshot.executed)
    var batch = WriteBatch()
    for link in snapshot.epochs {
      put(link.last, &batch)
      put(
        Epoch(
          number: link.last.header.epoch + 1, validators: link.validators,
          after: link.last.header.height, suite: suite), &batch)
    }
    put(snapshot.headers[0], &batch)
    batch.put(Tables.states, height.bigEndianBytes, state.encoded)
    batch.put(Tables.meta, Meta.tip, height.bigEndianBytes)
    batch.put(
      Tables.meta, Meta.beginning, Beginning(height: height, log: snapshot.log).encoded)
    batch.put(Tables.meta, Meta.base, height.bigEndianBytes)
    batch.delete(Tables.meta, Meta.snapshot)
    try write(batch, sync: true)
    let beginning = try storedBeginning()
    var current = now()
    current.beginning = beginning
    begin(from: current)
    let sound = try soundState(opensDamaged: false)
    try index.open([snapshot.executed], isNew: true)
    begin(from: sound)
  }

  /// Keeps a header whose content is not here.
  private func put(_ proven: ProvenHeader, _ batch: inout WriteBatch) {
    let block = StoredBlock(
      header: proven.header, batches: [], finalization: proven.finalization)
    batch.put(Tables.blocks, proven.header.height.bigEndianBytes, block.encoded)
  }

  /// Reads a part and writes what its entries say; whether they are right, their hash tells.
  private func content(of part: WireSnapshotPart, _ batch: inout WriteBatch) -> IndexPart? {
    guard !part.entries.isEmpty else {
      return (try? IndexNode(decoding: part.node.octets)).map { .node($0) }
    }
    // The digests of assets' leaves are made together, afterwards.
    var entries: [(key: Digest, digest: Digest?)] = []
    var assets: [(key: Digest, state: AssetState)] = []
    for entry in part.entries {
      let name = entry.key.octets
      guard let key = Digest(name) else { return nil }
      if let transaction = Digest(entry.transaction.octets) {
        entries.append((key, Submission.leafDigest(of: transaction, suite)))
        batch.put(Tables.submissions, name, transaction.bytes)
        continue
      }
      let stored = entry.asset.octets
      guard let state = try? AssetState(decodingStored: stored, place: key.hex),
        state.closed.count <= Limits.closedBytes
      else { return nil }
      entries.append((key, nil))
      assets.append((key, state))
      batch.put(Tables.assets, name, stored)
    }
    let values = suite.valueDigests(assets.map { ($0, AssetValue($1)) })
    guard values == assets.map(\.state.leaf.valueDigest) else { return nil }
    var leaves = suite.hashes(.indexLeaf, assets.map(\.state.leaf.encoded)).makeIterator()
    return .leaves(entries.map { IndexLeaf(key: $0, value: $1 ?? leaves.next() ?? .zero) })
  }
}
