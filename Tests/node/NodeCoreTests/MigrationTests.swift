import BuiltinContracts
import Cryptography
import Execution
import Foundation
import LedgerModel
import LedgerStore
import RocksStorage
import Simulator
import Storage
import TestLedger
import TestSupport
import Testing
import Wire

@Suite("A data directory of release 0.2.0 becomes one of format 2 (L15)")
struct MigrationTests {
  private static let released = ["0.2.0-intl", "0.2.0-sm"]
  private static let retired = ["nodes", "leaves", "stale"]

  private func open(_ store: any KeyValueStore, _ kept: KeptLedger) throws -> Ledger {
    try Ledger(
      store: store, genesis: kept.genesis, genesisState: BlockExecutor.genesisState(kept.genesis),
      suite: kept.genesis.suite, options: IndexOptions(bounds: .tiny))
  }

  private func rows(of store: any KeyValueStore) throws -> WriteBatch {
    var rows = WriteBatch()
    for table in Tables.all + Self.retired.map({ Table($0) }) {
      try store.scan(table, in: KeyRange(), reversed: false) { key, value in
        rows.put(table, key, value)
        return true
      }
    }
    return rows
  }

  /// A ledger that has executed the same blocks in format 2, and what they changed.
  private func twin(of kept: KeptLedger) throws -> (ledger: Ledger, results: [BlockResult]) {
    let twin = try open(MemoryStore(), kept)
    let executor = BlockExecutor(suite: twin.suite, rules: BuiltinContracts.rules)
    var results = [BlockExecutor.genesisState(kept.genesis)]
    try kept.open { ledger in
      for height in 1...ledger.executed.height {
        let package = try #require(try ledger.package(at: height))
        let result = try executor.execute(package.block, ledger.check(package), over: twin)
        try twin.commit(result, of: package.block)
        results.append(result)
      }
    }
    return (twin, results)
  }

  private func expect(_ ledger: Ledger, like twin: (ledger: Ledger, results: [BlockResult])) throws
  {
    let updates = twin.results.flatMap(\.updates)
    for height in 0...twin.ledger.executed.height {
      let states = try [ledger, twin.ledger].map {
        try $0.state(asOf: height).assets(updates.map(\.indexKey))
      }
      #expect(states[0] == states[1], "height \(height)")
    }
    let proofs = try [ledger, twin.ledger].map { ledger in
      let anchor = try #require(try ledger.anchor())
      return anchor.bundle(try updates.map { try ledger.proveTrail($0.asset, at: anchor) })
    }
    #expect(proofs[0] == proofs[1])
    for executed in twin.results.flatMap(\.transactions) {
      #expect(try ledger.transaction(executed.submission) == executed.id)
      #expect(try ledger.receipts(of: executed.id)?.position == executed.firstReceipt)
    }
  }

  @Test("A power cut at any write leaves format 1 as it was, or format 2", arguments: released)
  func interrupted(name: String) throws {
    let kept = try KeptLedger(name)
    let twin = try twin(of: kept)
    var former = WriteBatch()
    try kept.withCopy { data in
      let tables = Tables.all + Self.retired.map { Table($0) }
      former = try rows(of: RocksStore(reading: data.path, tables: tables))
    }
    var formats: Set<[UInt8]?> = []
    for step in 2... {
      let disk = SimulatedDisk()
      try disk.write(former, sync: true)
      disk.arm(SimulatedDisk.CrashPoint(write: step / 2, takesEffect: step % 2 == 1))
      guard (try? open(disk, kept)) == nil else { break }
      try #require(disk.isDead)
      var random = SeededGenerator(seed: UInt64(step))
      _ = try disk.crash(.power, using: &random)
      let format = try disk.get(Table("meta"), Array("format".utf8))
      formats.insert(format)
      if format == [1] { #expect(try rows(of: disk).bytes == former.bytes) }
      try expect(try open(disk, kept), like: twin)
      #expect(try Set(rows(of: disk).tables.map(\.name)).isDisjoint(with: Self.retired))
    }
    #expect(formats == [[1], [2]])
  }

  @Test("On disk the old index goes, and the new one can be built again", arguments: released)
  func onDisk(name: String) throws {
    let kept = try KeptLedger(name)
    let twin = try twin(of: kept)
    try kept.withCopy { data in
      for start in 0..<3 {
        if start == 2 { try FileManager.default.removeItem(at: data.appending(path: "index")) }
        try expect(try open(RocksStore(path: data.path, tables: Tables.all), kept), like: twin)
        #expect(Set(RocksStore.tableNames(at: data.path)) == Set(Tables.all.map(\.name)))
      }
    }
  }

  @Test("A reader gets the proven state of either format, and changes no file", arguments: released)
  func reader(name: String) throws {
    let kept = try KeptLedger(name)
    let expected = try twin(of: kept).ledger.snapshotPart([0], of: 11)
    #expect(expected.entries.count > 20)
    try kept.withCopy { data in
      func files() throws -> [Data] {
        try FileManager.default.contentsOfDirectory(atPath: data.path).sorted()
          .map { try Data(contentsOf: data.appending(path: $0)) }
      }
      for _ in 1...2 {
        let before = try files()
        let reader = try open(RocksStore(reading: data.path, tables: Tables.all), kept)
        #expect(try reader.snapshotPart([0], of: 11) == expected)
        #expect(reader.damage(in: 1...12).isEmpty)
        #expect(try files() == before)
        _ = try open(RocksStore(path: data.path, tables: Tables.all), kept)
      }
    }
  }
}
