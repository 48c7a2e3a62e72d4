import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import NetworkLayout
import RocksStorage
import Storage
import TestLedger
import Testing
import Wire

@testable import Backup
@testable import BackupStore

@Suite("Writing backups") struct BackupTests {
  @Test("A node in the midst of its first start is said to have no ledger yet")
  func firstStart() throws {
    let rig = try Rig()
    let home = rig.root.appending(path: "node", directoryHint: .isDirectory)
    var node = NodeConfiguration(
      name: "node", apiHost: "127.0.0.1", apiPort: 7_100, linkHost: "127.0.0.1", linkPort: 8_100)
    node.genesis = "genesis.json"
    try node.write(home: home)
    try Files.write(rig.chain.world.genesis.document, to: home.appending(path: node.genesis))
    _ = try RocksStore(path: home.appending(path: node.data).path, tables: Tables.all)
    let fault = #expect(throws: BackupFault.self) {
      try NodeHome(home).begin(rig.folder("new"), key: rig.key.publicKey)
    }
    #expect(fault?.description.contains("has no ledger yet") == true)
  }

  @Test("A restore has every block, content and state of the node", arguments: SuiteID.allCases)
  func roundTrip(suite: SuiteID) throws {
    let rig = try Rig(suite)
    try rig.grow(2)
    try rig.grow(isCertified: false)
    try rig.grow(2)
    try rig.backUp()

    let restored = try rig.restored()

    #expect(restored.executed == rig.chain.ledger.executed)
    for height in UInt64(1)...5 {
      let package = try #require(try restored.package(at: height))
      #expect(package.batches == (try rig.chain.ledger.package(at: height)?.batches))
    }
    #expect(try restored.mayHaveForgotten())
    #expect(try Data(contentsOf: rig.backup.file(1)).firstRange(of: Data("patient".utf8)) == nil)
  }

  @Test("A second run adds only new blocks, and none that no certificate proves yet")
  func incremental() throws {
    let rig = try Rig()
    try rig.grow(3)
    try rig.grow(isCertified: false)
    let first = try rig.backUp()
    let bytes = try Files.read(rig.backup.file(1))
    #expect(first.height == 3)
    #expect(try rig.backUp() == first)

    try rig.grow()
    let second = try rig.backUp()

    #expect((second.files, second.height) == (2, 5))
    #expect(try Files.read(rig.backup.file(1)) == bytes)
    #expect(second.bytes - first.bytes < first.bytes)
    #expect(try rig.restored().executed == rig.chain.ledger.executed)
  }

  @Test("Wherever a run stops, the folder is a sound backup, and the next run completes it")
  func interrupted() throws {
    let rig = try Rig()
    try rig.grow()
    try rig.backUp()
    try rig.grow(2)
    try rig.grow(isCertified: false)
    try rig.grow(2)
    // What is on disk while each block is written is what a killed process leaves.
    try rig.backup.add(from: rig.chain.ledger, to: rig.key.publicKey, fileBytes: 1) { height in
      try? FileManager.default.copyItem(at: rig.backup.url, to: rig.folder("at-\(height)").url)
    }
    for (height, proven) in [(2, 1), (3, 2), (4, 3), (5, 3), (6, 5)] {
      try FileManager.default.removeItem(at: rig.backup.url)
      try FileManager.default.moveItem(at: rig.folder("at-\(height)").url, to: rig.backup.url)
      #expect(try rig.restored().executed.height == UInt64(proven))
      try rig.backUp()
      #expect(try rig.restored().executed == rig.chain.ledger.executed)
    }
  }

  @Test("A node that joined by a snapshot is backed up from its newest state on")
  func fromState() throws {
    let rig = try Rig()
    try rig.grow()
    try rig.backUp()
    try FileManager.default.moveItem(at: rig.backup.url, to: rig.folder("old").url)
    try rig.backup.create(for: rig.chain.world.genesis, key: rig.key.publicKey)
    // More than one part of a state has.
    let notes = (0...Ledger.partLeaves).map { (key: "many-\($0)", text: "text") }
    try rig.chain.put(notes)
    try rig.grow(2)
    let whole = rig.chain
    rig.chain = try joined(whole)
    try rig.grow(3)

    let index = try rig.backUp()

    #expect(index.firstHeight == 6 && index.height == 6)
    #expect(try rig.frames().count { $0.kind == .statePart } > 1)
    #expect(try rig.restored().executed == rig.chain.ledger.executed)
    #expect(try rig.restored().asset(Notes.asset("many-7")) != nil)
    var frames = try rig.frames()
    frames.remove(at: 2)
    try rig.forge(frames)
    rig.expectFault("its state is not the chain's") { try rig.restored() }
    rig.expectFault("the node holds blocks from 4 on") {
      try rig.folder("old").add(from: rig.chain.ledger, to: rig.key.publicKey)
    }
  }

  @Test("A backup without the history does not pass for whole once its node has the history")
  func historyCame() throws {
    let rig = try Rig()
    try rig.grow(3)
    let whole = rig.chain
    rig.chain = try joined(whole)
    try rig.grow(3)
    let partial = try rig.backUp()
    rig.chain = whole
    try rig.grow(6)

    rig.expectFault("it lacks those before block \(partial.firstHeight)") { try rig.backUp() }

    #expect(try rig.restored().executed == whole.ledger.executed)
  }

  /// A node that took over the newest proven state of another.
  private func joined(_ giver: TestLedger) throws -> TestLedger {
    let taker = try TestLedger(giver.world)
    let state = try Snapshot(try #require(try giver.ledger.snapshot()), suite: giver.world.suite)
    try taker.ledger.begin(state)
    while let place = try taker.ledger.missingPlaces(1).first {
      let part = try giver.ledger.snapshotPart(place, of: state.executed.height)
      try #require(try taker.ledger.take(part, of: state))
    }
    try taker.ledger.end(state)
    return taker
  }

  @Test("A backup is not continued from another history, chain or key, nor from damaged data")
  func foreignSource() throws {
    let (rig, fork, other) = (try Rig(), try Rig(), try Rig(name: "other"))
    try rig.grow(2)
    let index = try rig.backUp()
    try fork.grow(text: "another history")
    rig.expectFault("the backup has 2 blocks, and the node only 1") {
      try rig.backUp(fork.chain.ledger)
    }
    try fork.grow(2)
    rig.expectFault("different blocks at height 2") { try rig.backUp(fork.chain.ledger) }
    rig.expectFault("is a backup of chain") { try rig.backUp(other.chain.ledger) }
    rig.expectFault("is encrypted for another key") {
      try rig.backup.add(from: rig.chain.ledger, to: other.key.publicKey)
    }
    rig.expectFault("has no backup.json: mount its disk") {
      try rig.folder("unmounted").add(from: rig.chain.ledger, to: rig.key.publicKey)
    }
    rig.expectFault("is not empty") {
      try rig.backup.create(for: rig.chain.world.genesis, key: rig.key.publicKey)
    }
    try rig.grow()
    var damage = WriteBatch()
    try rig.chain.store.scan(Table("contents"), in: KeyRange(), reversed: false) { key, chunk in
      let isWanted = chunk.dropFirst(4).elementsEqual("a patient at 3".utf8)
      if isWanted { damage.put(Table("contents"), key, chunk.dropLast() + [0]) }
      return true
    }
    try rig.chain.store.write(damage, sync: false)
    rig.expectFault("the stored ledger is damaged: attachment") { try rig.backUp() }
    #expect(try rig.restored().executed.height == index.height)
  }

  @Test("Two runs never write to one folder")
  func locked() throws {
    let rig = try Rig()
    try rig.grow()
    try rig.backup.add(from: rig.chain.ledger, to: rig.key.publicKey) { _ in
      rig.expectFault("another backup or restore is working") { try rig.backUp() }
    }
  }

  @Test("A reader keeps its view of a store while the writer rewrites every file")
  func reader() throws {
    let rig = try Rig()
    let path = rig.root.appending(path: "data").path
    let writer = try RocksStore(path: path, tables: Tables.all)
    rig.chain = try TestLedger(rig.chain.world, store: writer)
    let large = String(repeating: "large ", count: 200)
    try rig.grow(2, text: large)
    try writer.flush()
    try rig.grow(2, text: large)
    let reader = try RocksStore(reading: path, tables: Tables.all)
    try rig.grow(2, text: large)
    try writer.flush()
    writer.compact()

    try rig.backUp(TestLedger(rig.chain.world, store: reader).ledger)

    #expect(try rig.restored().executed == rig.chain.ledger.executed(at: 4))
    #expect(throws: StorageFault.self) { try reader.write(WriteBatch(), sync: true) }
  }
}
