internal import Backup
internal import Execution
internal import Foundation
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import RocksStorage

extension NodeParts {
  /// Replays in a folder of the data directory, which goes wherever that goes.
  func historyReplay() -> HistoryReplay {
    let folder = dataFolder.appending(path: "history")
    let firstState = FirstStateFile(besideGenesis: genesisFile)
    let discard: @Sendable () -> Void = { try? FileManager.default.removeItem(at: folder) }
    // The node may have stopped just after the last block.
    if ledger.heldFrom == 1 { discard() }
    let workspace = HistoryReplay.Workspace(
      open: { [genesis] in
        let store = try RocksStore(path: folder.path, tables: Tables.all)
        try firstState.load(into: store, genesis: genesis, options: IndexOptions()) { _ in }
        return try Ledger(
          store: store, genesis: genesis, genesisState: BlockExecutor.genesisState(genesis))
      }, discard: discard, freeBytes: { [store] in store.freeDiskBytes ?? .max })
    return HistoryReplay(ledger, executor: executor, in: workspace)
  }
}
