internal import BackupStore
public import Cryptography
internal import Foundation
public import LedgerModel
public import LedgerStore
internal import Merkle
internal import NetworkLayout
internal import NodeCore
internal import Wire

extension BackupFolder {
  /// Bytes after which a file ends, so that an interrupted run loses little.
  public static let fileBytes: UInt64 = 256 << 20

  /// Begins an empty backup in a folder that is missing or empty.
  ///
  /// Adding never does that: an empty folder may be a disk that is not mounted.
  /// - Parameter key: The sealing key that will open the backup.
  public func create(for genesis: Genesis, key: PublicKey) throws(BackupFault) {
    try BackupFault.catching(in: url) {
      guard key.suite == genesis.suite.id else {
        throw BackupFault.refused(
          reason: "the backup key is of suite \(key.suite.name): create one with 'yilian key "
            + "create --suite \(genesis.suite.id.name)'")
      }
      try files.create()
      try files.exclusively {
        let unfinished = Files.unfinished(url.appending(path: Self.indexName)).lastPathComponent
        guard try files.sizes().keys.allSatisfy(["lost+found", unfinished].contains) else {
          throw BackupFault.refused(
            reason: "\(location) is not empty: name a new folder, or leave out --new")
        }
        try files.replace(Self.indexName, with: try Index(of: genesis, key: key).encoded())
      }
    }
  }

  /// Adds the blocks of a ledger that the backup lacks, up to the newest with a certificate. Each
  /// is judged before it is written (K3).
  /// - Parameters:
  ///   - key: The sealing key that will open the backup.
  ///   - progress: Gets the height of each block.
  /// - Returns: The index before and after.
  /// - Throws: `BackupFault`; the backup is then as sound as it was. A backup that lacks old blocks
  ///   of the ledger gets the new ones, and does not count as made.
  @discardableResult
  public func add(
    from ledger: Ledger, to key: PublicKey, fileBytes: UInt64 = fileBytes,
    progress: (UInt64) -> Void = { _ in }
  ) throws(BackupFault) -> (before: Index, after: Index) {
    try BackupFault.catching(in: url) {
      guard try files.sizes()[Self.indexName] != nil else {
        throw BackupFault.refused(
          reason: "\(location) has no backup.json: mount its disk, or begin a backup with --new")
      }
      return try files.exclusively {
        let before = try index(of: ledger.genesis, key: key)
        if before.files == 0 { try files.replace(Self.genesisName, with: ledger.genesis.document) }
        var run = Run(
          folder: self, ledger: ledger, key: key, fileBytes: fileBytes, index: before)
        try run.addAll(progress)
        guard run.index.firstHeight <= 1 || ledger.heldFrom > 1 else {
          throw BackupFault.refused(
            reason: "the new blocks are in \(location), but it lacks those before block "
              + "\(run.index.firstHeight), which the node has now: begin a whole backup in "
              + "another folder, with --new")
        }
        return (before, run.index)
      }
    }
  }
}

/// One run that adds files to a backup.
private struct Run {
  let folder: BackupFolder
  let ledger: Ledger
  let key: PublicKey
  let fileBytes: UInt64
  var index: BackupFolder.Index

  mutating func addAll(_ progress: (UInt64) -> Void) throws {
    let last = try ledger.certified(atOrBelow: ledger.executed.height)?.header.height ?? 0
    var parent = try newestBlock()
    while index.height < last {
      let number = index.files + 1
      var file = try FrameWriter(folder.files, number: number, of: ledger.genesis, to: key)
      if index.files == 0, ledger.heldFrom > 1 {
        parent = try writeState(to: &file)
        index.firstHeight = (parent?.height ?? 0) + 1
      } else if index.files == 0 {
        try ledger.readFirstState { try file.write(.firstState, $0) }
      }
      var block: StoredBlock
      // Every file ends with a certificate, so the backup is proven wherever the run stops.
      repeat {
        block = try writeBlock(after: parent, to: &file)
        parent = block.header
        progress(block.header.height)
      } while block.finalization == nil || block.header.height < last && file.byteCount < fileBytes
      try file.finish()
      index.add(fileOf: file.byteCount, upTo: block.header)
      try folder.files.replace(BackupFolder.indexName, with: try index.encoded())
    }
  }

  /// The backup's newest block as the ledger has it; `nil` if the backup has none.
  private func newestBlock() throws -> BlockHeader? {
    guard index.files > 0 else { return nil }
    guard index.height <= ledger.executed.height else {
      throw BackupFault.refused(
        reason: "the backup has \(index.height) blocks, and the node only "
          + "\(ledger.executed.height): let the node catch up, or name a new folder")
    }
    guard ledger.heldFrom <= index.height + 1 else {
      throw BackupFault.refused(
        reason: "the backup ends at height \(index.height), and the node holds blocks from "
          + "\(ledger.heldFrom) on: continue it on another node, or name a new folder")
    }
    guard let header = try ledger.block(at: index.height)?.header, header.hash.hex == index.block
    else {
      throw BackupFault.refused(
        reason: "the backup and the node have different blocks at height \(index.height): keep "
          + "the backup, and name a new folder")
    }
    return header
  }

  private func writeBlock(
    after parent: BlockHeader?, to file: inout FrameWriter
  ) throws -> StoredBlock {
    let height = (parent?.height ?? 0) + 1
    let place = "height \(height)"
    guard let package = try ledger.package(at: height),
      let epoch = try ledger.epoch(ofBlock: height)
    else { throw LedgerFault.missing(what: "block", place: place) }
    let bytes = CatchUpCheck.encode([package], from: height)
    let check = CatchUpCheck(
      parent: parent, epoch: epoch, chainID: ledger.genesis.chainID, suite: ledger.suite)
    do throws(CatchUpFault) { _ = try check.checkNext(bytes) } catch {
      throw LedgerFault.malformed(what: "block", place: place, reason: "\(error)")
    }
    try file.write(.block, bytes)
    return package.block
  }

  /// Writes the newest proven state, its places in the order in which a ledger asks for them.
  /// - Returns: The block whose state it is.
  private func writeState(to file: inout FrameWriter) throws -> BlockHeader {
    guard let head = try ledger.snapshot()?.encoded else {
      throw BackupFault.refused(
        reason: "the node has no proven state of its own yet: try again after its next blocks")
    }
    let snapshot = try JoiningStep.proven(head, genesis: ledger.genesis, suite: ledger.suite)
    try file.write(.state, head)
    var missing = [(place: IndexPlace.root.encoded, hash: snapshot.executed.indexRoot)]
    while let (place, hash) = missing.popLast() {
      let part = try ledger.snapshotPart(place, of: snapshot.executed.height)
      guard let below = ledger.places(below: part, hash: hash) else {
        throw LedgerFault.missing(what: "index node", place: place.hex)
      }
      missing += below
      missing.sort { $0.place.lexicographicallyPrecedes($1.place) }
      try file.write(.statePart, part.encoded)
    }
    return snapshot.headers[0].header
  }
}
