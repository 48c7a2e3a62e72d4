internal import BackupStore
public import Cryptography
public import Execution
internal import Foundation
public import LedgerModel
internal import LedgerStore
internal import NodeCore
public import Storage
internal import Wire

extension BackupFolder {
  /// Executes the whole backup into an empty store, and proves every block from the genesis
  /// document (K4). The store then says that its owner may have forgotten votes (K5).
  /// - Parameters:
  ///   - key: The sealing key that opens the backup.
  ///   - progress: Gets the height of each block.
  /// - Returns: The index, which is proven now.
  /// - Throws: `BackupFault`; what the store holds then is not proven, and must be discarded.
  @discardableResult
  public func replay(
    into store: any KeyValueStore, genesis: Genesis, executor: BlockExecutor, key: PrivateKey,
    progress: (UInt64) -> Void = { _ in }
  ) throws(BackupFault) -> Index {
    try BackupFault.catching(in: url) {
      let index = try firstFiles == nil ? index(of: genesis, key: key.publicKey) : nil
      guard let count = firstFiles ?? index?.files, count > 0 else {
        throw BackupFault.refused(reason: "\(location) holds no block yet")
      }
      guard try index == nil || files.read(Self.genesisName) == genesis.document else {
        throw damage(in: Self.genesisName, reason: "it is not the genesis document of this chain")
      }
      try loadFirstState(into: store, genesis: genesis, key: key)
      let ledger = try Ledger(
        store: store, genesis: genesis, genesisState: BlockExecutor.genesisState(genesis))
      var found = Index(of: genesis, key: key.publicKey)
      for number in 1...count {
        var frames = try FrameReader(files, number: number, of: genesis, with: key)
        var replay = Replay(ledger: ledger, executor: executor, file: frames.file)
        while let frame = try frames.next() {
          try replay.take(frame)
          progress(ledger.executed.height)
        }
        guard let tip = ledger.tip, tip.finalization != nil, replay.hasBlock else {
          throw replay.damage(reason: "it does not end with a block that has a certificate")
        }
        found.add(fileOf: frames.byteCount, upTo: tip.header)
      }
      found.firstHeight = ledger.heldFrom
      guard index == nil || found == index else {
        throw damage(in: Self.indexName, reason: "it does not describe the blocks in the files")
      }
      try ledger.beginForgetting()
      ledger.saveIndex()
      return found
    }
  }

  /// The backup of a successor chain begins with its first state, or with a later one.
  private func loadFirstState(
    into store: any KeyValueStore, genesis: Genesis, key: PrivateKey
  ) throws {
    guard var loader = try FirstStateLoader(into: store, genesis: genesis) else { return }
    var frames = try FrameReader(files, number: 1, of: genesis, with: key)
    var frame = try frames.next()
    guard frame?.kind != .state else { return }
    while let entry = frame, entry.kind == .firstState {
      try loader.take(entry.payload)
      frame = try frames.next()
    }
    guard loader.isComplete else {
      throw BackupFault.damaged(file: frames.file, reason: "its state is not the chain's")
    }
    try loader.finish()
  }
}

/// Judges the frames of one file and writes them to a ledger.
private struct Replay {
  let ledger: Ledger
  let executor: BlockExecutor
  let file: String
  private(set) var hasBlock = false
  /// The state whose parts are being read.
  private var snapshot: Snapshot?

  init(ledger: Ledger, executor: BlockExecutor, file: String) {
    (self.ledger, self.executor, self.file) = (ledger, executor, file)
  }

  func damage(reason: String) -> BackupFault { .damaged(file: file, reason: reason) }

  mutating func take(_ frame: Frame) throws {
    switch (frame.kind, snapshot) {
    case (.block, nil): try execute(frame.payload)
    case (.firstState, nil) where ledger.tip == nil && ledger.genesis.predecessor != nil: break
    case (.state, nil) where ledger.tip == nil: try begin(frame.payload)
    case (.statePart, let snapshot?): try take(part: frame.payload, of: snapshot)
    default: throw damage(reason: "its frames are in the wrong order")
    }
  }

  private mutating func execute(_ bytes: [UInt8]) throws {
    let height = ledger.executed.height + 1
    let check = CatchUpCheck(
      parent: ledger.tip?.header, epoch: ledger.epoch, chainID: ledger.genesis.chainID,
      suite: ledger.suite)
    let final: FinalBlock
    do throws(CatchUpFault) { final = try check.checkNext(bytes) } catch {
      throw damage(reason: "block \(height) is not the chain's: \(error)")
    }
    let result = try executor.result(of: final, logSize: ledger.executed.logSize, on: ledger)
    try ledger.prepare(nil, batches: final.batches, journal: [], sync: false)
    // It refuses a header that commits to another state than was computed here (L7).
    try ledger.commit(result, of: final.block, sync: false)
    hasBlock = true
  }

  private mutating func begin(_ head: [UInt8]) throws {
    let proven: Snapshot
    do {
      proven = try JoiningStep.proven(head, genesis: ledger.genesis, suite: ledger.suite)
    } catch {
      throw damage(reason: "its state is not the chain's")
    }
    try ledger.begin(proven)
    snapshot = proven
  }

  private mutating func take(part bytes: [UInt8], of state: Snapshot) throws {
    guard let part = try? WireSnapshotPart(strict: bytes, limit: 4 * Ledger.partBytes),
      try ledger.missingPlaces(1) == [part.place.octets], try ledger.take(part, of: state)
    else { throw damage(reason: "its state is not the chain's") }
    guard try ledger.missingPlaces(1).isEmpty else { return }
    try ledger.end(state)
    snapshot = nil
  }
}
