import Backup
import Cryptography
import Execution
import Foundation
import LedgerModel
import LedgerStore
import RocksStorage
import Storage
import TestSupport

@testable import Succession

/// The province's chain that commit 4ac7929 wrote, in memory, so that a test can alter its rows.
final class LegacyStore {
  let store = MemoryStore()
  let genesis: Genesis
  let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-\(UUID())")

  var file: FirstStateFile { FirstStateFile(besideGenesis: folder.appending(path: "genesis.json")) }

  init() throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let archive = Checkout.fixtures.appending(path: "releases/4ac7929/chains.tar.xz").path
    try Process.run(
      URL(filePath: "/usr/bin/env"),
      arguments: ["tar", "-xf", archive, "-C", folder.path, "province"]
    ).waitUntilExit()
    genesis = try Genesis(
      document: Array(Data(contentsOf: folder.appending(path: "province/genesis.json"))))
    let disk = try RocksStore(
      reading: folder.path + "/province/node-0/data", tables: StoppedLedger.tables)
    var batch = WriteBatch()
    for table in StoppedLedger.tables {
      for (key, value) in try disk.rows(table) { batch.put(table, key, value) }
    }
    try store.write(batch, sync: false)
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func successor() throws -> Successor {
    try? FileManager.default.removeItem(at: file.url)
    return try Successor(
      of: StoppedLedger(store, genesis: genesis) { throw LedgerFault.otherFormat },
      terms: Successor.Terms(), scratch: MemoryStore(), file: file, progress: { _, _, _ in })
  }

  func ledger(of genesis: Genesis, in store: MemoryStore = MemoryStore()) throws -> Ledger {
    try file.load(into: store, genesis: genesis, options: IndexOptions()) { _ in }
    return try Ledger(
      store: store, genesis: genesis, genesisState: BlockExecutor.genesisState(genesis))
  }

  func set(_ table: Table, _ key: [UInt8], _ value: [UInt8]?) throws {
    var batch = WriteBatch()
    if let value { batch.put(table, key, value) } else { batch.delete(table, key) }
    try store.write(batch, sync: false)
  }
}

extension KeyValueStore {
  func rows(_ table: Table) throws -> [(key: [UInt8], value: [UInt8])] {
    var rows: [([UInt8], [UInt8])] = []
    try scan(table, in: KeyRange(), reversed: false) {
      rows.append(($0, $1))
      return true
    }
    return rows
  }
}
