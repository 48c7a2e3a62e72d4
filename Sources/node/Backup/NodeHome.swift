internal import BackupStore
internal import BucketArchives
internal import Buckets
public import Cryptography
internal import Execution
public import Foundation
internal import Glibc
public import LedgerModel
package import LedgerStore
internal import Listening
internal import NetworkLayout
internal import RocksStorage
internal import Storage

/// The home of a node, as backups see it from another process. All calls block.
public struct NodeHome: Sendable {
  /// How often a ledger is opened before its fault is believed.
  private static let tries = 3

  /// The chain of the node.
  public let genesis: Genesis
  private let url: URL
  private let data: URL
  private let archive: URL?
  private let bucketFile: URL?

  /// Reads `node.json` and the genesis document, and refuses a data directory of another format.
  public init(_ url: URL) throws(BackupFault) {
    try self.init(ofAnyRelease: url)
    try Self.checkFormat(of: data)
  }

  package init(ofAnyRelease url: URL) throws(BackupFault) {
    func file(_ path: String) -> URL {
      URL(filePath: path, relativeTo: url).absoluteURL.resolvingSymlinksInPath()
    }
    self.url = url
    (genesis, data, archive, bucketFile) = try BackupFault.catching(in: url) {
      let configuration = try NodeConfiguration(home: url)
      return (
        try Genesis(document: try Files.read(file(configuration.genesis)), admitsLegacy: true),
        file(configuration.data), configuration.archive.map { file($0.folder) },
        configuration.archive?.bucket.map(file)
      )
    }
  }

  /// Refuses a data directory of another format, and changes nothing in it.
  public static func checkFormat(of data: URL) throws(BackupFault) {
    try BackupFault.catching(in: data) {
      _ = try StoreFormat.check(tables: RocksStore.tableNames(at: data.path)) {
        try RocksStore(reading: data.path, tables: $0)
      }
    }
  }

  /// Refuses a bucket that the archive cannot use, or that lacks what the archive has moved so far.
  /// - Returns: The bucket's URL.
  public func checkArchive(inBucket file: URL) throws(BackupFault) -> String {
    try BackupFault.catching(in: url) {
      let bucket = try Bucket(file: file)
      // Without the right to list, a store reports a lost object as forbidden.
      _ = try bucket.sizes(under: "archive/probe")
      if let archive, RocksStore.isPresent(at: archive.path) {
        let old = try ArchiveFolder(
          path: archive.path, bucket: bucket, genesis: genesis, isReadOnly: true)
        if let missing = try old.inBucket?.missingObjects(), let first = missing.first {
          throw BackupFault.refused(
            reason: "the bucket lacks \(missing.count) of the archive's objects, such as "
              + "\(first): copy its objects there first")
        }
      }
      try bucket.checkPaging(under: "archive/probe-")
      try BucketArchive.probe(bucket, genesis: genesis)
      return bucket.location(of: "archive")
    }
  }

  // MARK: Backup

  /// Begins an empty backup. A node whose ledger cannot be read leaves none behind.
  public func begin(_ backup: BackupFolder, key: PublicKey) throws(BackupFault) {
    try withLedger { _ throws(BackupFault) in try backup.create(for: genesis, key: key) }
  }

  /// Adds the node's new blocks to a backup. The node may run: nothing of it is written or locked.
  /// - Returns: The backup's index before and after.
  public func backUp(
    to backup: BackupFolder, key: PublicKey, progress: (UInt64) -> Void = { _ in }
  ) throws(BackupFault) -> (before: BackupFolder.Index, after: BackupFolder.Index) {
    try withLedger { ledger throws(BackupFault) in
      try backup.add(from: ledger, to: key, progress: progress)
    }
  }

  private func withLedger<Value>(
    _ body: (Ledger) throws(BackupFault) -> Value
  ) throws(BackupFault) -> Value {
    // A reader keeps every file of the store open.
    _ = try? OpenFiles.connections(wanted: 0, reserve: 0)
    var triesLeft = Self.tries
    while true {
      do throws(BackupFault) {
        let ledger = try BackupFault.catching(in: data) { try self.ledger(readOnlyStore()) }
        return try body(ledger)
      } catch {
        // If the node replaced a file during the opening, the view has gaps or is too old.
        triesLeft -= 1
        guard triesLeft > 0 else { throw error }
      }
    }
  }

  private func readOnlyStore(_ tables: [Table] = Tables.all) throws -> any KeyValueStore {
    try requireData()
    let recent = try RocksStore(reading: data.path, tables: tables)
    var store: any KeyValueStore = recent
    // The archive is opened later, so it has all that had left the other store by then (L12).
    if let archive, try ArchivedPart.noted(in: recent) != nil {
      guard RocksStore.isPresent(at: archive.path) else { throw LedgerFault.noArchive }
      let old = try ArchiveFolder(
        path: archive.path, bucket: try bucketFile.map { try Bucket(file: $0) }, genesis: genesis,
        isReadOnly: true)
      store = try ArchivingStore(recent: recent, archive: old.store)
    }
    return store
  }

  private func ledger(_ store: any KeyValueStore) throws -> Ledger {
    var isEmpty = store.isReadOnly
    for table in Tables.all where isEmpty {
      try store.scan(table, in: KeyRange(from: []), reversed: false) { _, _ in
        isEmpty = false
        return false
      }
    }
    // Opening it would try to write the chain's first state.
    guard !isEmpty else {
      throw BackupFault.refused(
        reason: "\(data.path) has no ledger yet: repeat this once the node has started")
    }
    return try Ledger(
      store: store, genesis: genesis, genesisState: BlockExecutor.genesisState(genesis),
      opensDamaged: true)
  }

  private func requireData() throws {
    guard hasData else {
      throw BackupFault.refused(
        reason: "\(data.path) holds no ledger that this user can read: run this as the node's user")
    }
  }

  // MARK: Succession

  /// The data directory, and the archive's folder if there is one.
  package var storeFolders: [URL] { [data] + (archive.map { [$0] } ?? []) }
  package var hasData: Bool { RocksStore.isPresent(at: data.path) }

  /// Whether another process has the store open for writing.
  package var isInUse: Bool {
    guard let lock = try? FileHandle(forReadingFrom: data.appending(path: "LOCK")) else {
      return false
    }
    defer { try? lock.close() }
    return lockf(lock.fileDescriptor, F_TEST, 0) != 0
  }

  package func stoppedLedger() throws -> StoppedLedger {
    _ = try? OpenFiles.connections(wanted: 0, reserve: 0)
    let store = try readOnlyStore(StoppedLedger.tables)
    return try StoppedLedger(store, genesis: genesis) { try ledger(store) }
  }

  // MARK: Restore

  /// Creates the data directory from a backup. It appears whole or not at all, and its node does
  /// not vote before that is safe (K5).
  /// - Returns: The backup's index, proven.
  /// - Throws: `refused` if the home has data: nothing is ever deleted for a restore.
  public func restore(
    from backup: BackupFolder, key: PrivateKey, progress: (UInt64) -> Void = { _ in }
  ) throws(BackupFault) -> BackupFolder.Index {
    let parent = data.deletingLastPathComponent()
    let unfinished = parent.appending(path: data.lastPathComponent + ".restoring")
    return try BackupFault.catching(in: parent) {
      try FolderLock.holding(parent) { lock in
        // Only an empty folder can be removed so, and no mount point.
        guard unsafe rmdir(data.path) == 0 || errno == ENOENT else {
          throw BackupFault.refused(
            reason: "\(data.path) is not empty, or is a mount point: stop the node and move it "
              + "away, or name another folder as data in node.json")
        }
        try? FileManager.default.removeItem(at: unfinished)
        defer { try? FileManager.default.removeItem(at: unfinished) }
        let index = try backup.replay(
          into: unfinished, genesis: genesis, key: key, progress: progress)
        // Left from before, the file would let the key vote at once.
        try NeverVoted(home: url).useUp()
        try FileManager.default.moveItem(at: unfinished, to: data)
        try lock.sync()
        return index
      }
    }
  }

  /// Lets a stopped node that has forgotten its votes vote at its next start, although no quorum
  /// remembers them (K6).
  /// - Parameter block: The hash of the newest block that any operator has.
  /// - Returns: Its height.
  /// - Throws: `refused` unless that is the node's newest block.
  public func resume(at block: Digest) throws(BackupFault) -> UInt64 {
    try BackupFault.catching(in: url) {
      try requireData()
      // The store's lock keeps the node from running meanwhile. Only the node migrates a ledger.
      let lock = try RocksStore(path: data.path, tables: Tables.all)
      defer { withExtendedLifetime(lock) {} }
      let ledger = try ledger(RocksStore(reading: data.path, tables: Tables.all))
      guard try ledger.mayHaveForgotten() else {
        throw BackupFault.refused(reason: "the node remembers its votes: start it as it is")
      }
      guard ledger.tip?.header.hash == block else {
        throw BackupFault.refused(
          reason: "the node's newest block, at height \(ledger.executed.height), is another one: "
            + "let the node catch up, and compare the hash with the other administrators")
      }
      try NeverVoted(home: url).write()
      return ledger.executed.height
    }
  }
}

extension BackupFolder {
  /// Proves the whole backup by a restore that is discarded.
  /// - Parameter scratch: A folder with room for a node's data.
  /// - Returns: The backup's index, proven.
  public func check(
    genesis: Genesis, key: PrivateKey, scratch: URL, progress: (UInt64) -> Void = { _ in }
  ) throws(BackupFault) -> Index {
    let data = scratch.appending(path: "yilian-check-\(UUID())")
    defer { try? FileManager.default.removeItem(at: data) }
    return try BackupFault.catching(in: scratch) {
      try replay(into: data, genesis: genesis, key: key, progress: progress)
    }
  }

  /// Replays into a new store on disk, which is closed afterwards.
  fileprivate func replay(
    into data: URL, genesis: Genesis, key: PrivateKey, progress: (UInt64) -> Void
  ) throws -> Index {
    try replay(
      into: RocksStore(path: data.path, tables: Tables.all, options: .ledger), genesis: genesis,
      executor: BlockExecutor(for: genesis), key: key, progress: progress)
  }
}
