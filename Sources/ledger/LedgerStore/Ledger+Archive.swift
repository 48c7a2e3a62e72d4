internal import Cryptography
internal import LedgerModel
internal import Merkle
public import Storage
internal import Synchronization

// L12: the content of old blocks and their log records can lie in an archive. Headers, certificates
// and the state stay: they prove everything, and a node needs them.

/// Up to where the content of blocks was moved to an archive.
public struct ArchivedPart: Hashable, Sendable {
  /// The newest of these blocks.
  public let height: UInt64
  /// Size of the operation log after it.
  public let logSize: UInt64

  var encoded: [UInt8] { height.bigEndianBytes + logSize.bigEndianBytes }

  init(height: UInt64, logSize: UInt64) {
    self.height = height
    self.logSize = logSize
  }

  init?(decoding bytes: [UInt8]) {
    guard bytes.count == 16, let height = UInt64(bigEndian: bytes[..<8]),
      let logSize = UInt64(bigEndian: bytes[8...])
    else { return nil }
    self.init(height: height, logSize: logSize)
  }

  /// What the store of a ledger says was moved to an archive; `nil` if nothing was.
  public static func noted(in store: any KeyValueStore) throws(StorageFault) -> ArchivedPart? {
    try store.get(Tables.meta, Meta.archived).flatMap { ArchivedPart(decoding: $0) }
  }
}

extension ArchivingStore {
  /// The store of a ledger whose old content lies in `archive`.
  public convenience init(
    recent: any KeyValueStore, archive: any KeyValueStore
  ) throws(StorageFault) {
    let part = try ArchivedPart.noted(in: recent)
    self.init(
      recent: recent, archive: archive, tables: Tables.archived,
      ends: [Tables.log: (part?.logSize ?? 0).bigEndianBytes])
  }
}

extension Ledger {
  /// What was moved to an archive, attached now or not; `nil` if nothing was.
  public func archivedPart() throws(LedgerFault) -> ArchivedPart? {
    try get(Tables.meta, Meta.archived).flatMap { ArchivedPart(decoding: $0) }
  }

  /// What was moved to an archive that the store does not have now.
  /// - Throws: `LedgerFault.noArchive` if it has one in which nothing is.
  func detachedPart() throws(LedgerFault) -> ArchivedPart? {
    guard let part = try archivedPart() else { return nil }
    guard store is ArchivingStore else { return part }
    // A ledger that began with a snapshot may have moved blocks without a record.
    let begun = try storedBeginning()?.log.size ?? 0
    var isThere = part.logSize <= begun
    if !isThere {
      let moved = KeyRange(from: begun.bigEndianBytes, to: part.logSize.bigEndianBytes)
      try scan(Tables.log, in: moved, reversed: true) { _, _ in
        isThere = true
        return false
      }
    }
    guard isThere else { throw .noArchive }
    return nil
  }

  /// Blocks without content take time, too: an idle chain has millions.
  static let blocksMovedAtOnce = 1_024

  /// Moves the content of the oldest blocks to the archive that the store has.
  /// - Parameters:
  ///   - blocks: The newest ones, which stay.
  ///   - bytes: After which to end, for a while.
  /// - Returns: What was moved; no block if there is nothing more to move now, or a damaged one
  ///   must be repaired first.
  public func archive(
    keeping blocks: UInt64, most bytes: Int
  ) throws(LedgerFault) -> (blocks: Int, bytes: Int) {
    try joining.withLock { (_) throws(LedgerFault) in try moveOldest(keeping: blocks, most: bytes) }
  }

  private func moveOldest(
    keeping blocks: UInt64, most bytes: Int
  ) throws(LedgerFault) -> (blocks: Int, bytes: Int) {
    var moved = (blocks: 0, bytes: 0)
    guard let store = store as? ArchivingStore else { return moved }
    // The newest records make up the open page of the log, which every start reads.
    let open = MerkleLog.firstOpenLeaf(size: executed.logSize)
    let part = try archivedPart() ?? ArchivedPart(height: 0, logSize: 0)
    var (height, start) = (max(part.height, heldFrom - 1), max(part.logSize, recordsHeldFrom))
    // While the history behind a snapshot is fetched, the archive follows that (L16).
    var last = UInt64.max
    let fetched = try fetchedHeight()
    if fetched > 0, part.height <= fetched {
      height = part.height
      start = part.logSize
      last = fetched
    }
    // One move for all blocks of a step: small ones then share a sync, or an object of a bucket.
    var entries: [(table: Table, key: [UInt8])] = []
    while moved.bytes < bytes, moved.blocks < Self.blocksMovedAtOnce,
      height + blocks < executed.height, height < last
    {
      let size = try stateRecord(at: height + 1).executed.logSize
      guard size <= open, let content = try content(of: height + 1, logFrom: start, to: size)
      else { break }
      (height, start) = (height + 1, size)
      entries += content
      moved.blocks += 1
      for (table, key) in content {
        do { moved.bytes += try store.recent.get(table, key)?.count ?? 0 } catch {
          throw .storage(error)
        }
      }
    }
    guard moved.blocks > 0 else { return moved }
    var note = WriteBatch()
    note.put(Tables.meta, Meta.archived, ArchivedPart(height: height, logSize: start).encoded)
    do {
      moved.bytes = try store.move(entries, upTo: [Tables.log: start.bigEndianBytes], noting: note)
    } catch {
      throw .storage(error)
    }
    return moved
  }

  /// The entries that hold the content of a block and its log records; `nil` if one is damaged.
  private func content(
    of height: UInt64, logFrom start: UInt64, to end: UInt64
  ) throws(LedgerFault) -> [(table: Table, key: [UInt8])]? {
    var entries: [(table: Table, key: [UInt8])] = []
    do throws(LedgerFault) {
      for digest in try block(at: height)?.batches ?? [] where try hasBatch(digest) {
        let names = try transactions(ofBatch: digest).flatMap(\.callList.digests)
        let chunks = try BatchContents(ofBatch: digest).read(names.count, from: store).keys
        entries += chunks.map { (Tables.chunks, $0) }
        if chunks.isEmpty { entries += names.map { (Tables.attachments, $0.bytes) } }
        entries.append((Tables.batches, digest.bytes))
      }
      try scan(
        Tables.log, in: KeyRange(from: start.bigEndianBytes, to: end.bigEndianBytes)
      ) { key, _ in
        entries.append((Tables.log, key))
        return true
      }
    } catch .storage(let fault) {
      throw .storage(fault)
    } catch {
      return nil
    }
    return entries
  }
}
