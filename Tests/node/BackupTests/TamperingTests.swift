import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import NetworkLayout
import NodeCore
import TestLedger
import Testing

@testable import Backup
@testable import BackupStore

@Suite("Backups that were tampered with") struct TamperingTests {
  @Test("No altered byte of a backup's index or blocks passes")
  func everyByte() throws {
    let rig = try Rig()
    try rig.grow()
    try rig.backUp()
    for (file, step) in [
      (rig.backup.indexFile, 1), (rig.backup.file(1), 1), (rig.backup.genesisFile, 97),
    ] {
      let bytes = try Data(contentsOf: file)
      for index in stride(from: 0, to: bytes.count, by: step) {
        var altered = bytes
        altered[index] ^= 1
        try altered.write(to: file)
        #expect(throws: BackupFault.self, "byte \(index) of \(file.lastPathComponent)") {
          try rig.restored()
        }
      }
      try bytes.write(to: file)
    }
    try rig.restored()
  }

  @Test("A file that is missing, cut, extended or in another's place is named")
  func files() throws {
    let rig = try Rig()
    try rig.grow(3)
    var index = try rig.backUp(fileBytes: 1)
    let (second, third) = (rig.backup.file(2), rig.backup.file(3))
    let (bytes, total) = (try Files.read(third), index.bytes)
    try FileManager.default.removeItem(at: third)
    rig.expectFault("00000003.blocks: the file is missing") { try rig.restored() }
    rig.expectFault("00000003.blocks: the file is missing") { try rig.backUp() }
    try Files.write(bytes.dropLast(), to: third)
    rig.expectFault("and \(total) were written") { try rig.restored() }
    for (altered, words) in [
      (Array(bytes.dropLast(21)), "it ends too early"), (bytes + [0], "it has bytes after its end"),
      (try Files.read(second), "it is not file 3"),
    ] {
      // The forger corrects the index as well.
      index.bytes = total - UInt64(bytes.count) + UInt64(altered.count)
      try Files.write(try index.encoded(), to: rig.backup.indexFile)
      try Files.write(altered, to: third)
      rig.expectFault("00000003.blocks: \(words)") { try rig.restored() }
    }
  }

  @Test("The files before a damaged one are restored, also without the index")
  func salvage() throws {
    let rig = try Rig()
    try rig.grow(3)
    try rig.backUp(fileBytes: 1)
    try Files.write(Files.read(rig.backup.file(3)).reversed(), to: rig.backup.file(3))
    try FileManager.default.removeItem(at: rig.backup.indexFile)

    #expect(try rig.restored(firstFiles: 2).executed == rig.chain.ledger.executed(at: 2))
    rig.expectFault("00000003.blocks") { try rig.restored(firstFiles: 3) }
  }

  @Test("An old index beside newer files is refused, and no run overwrites them")
  func oldIndex() throws {
    let rig = try Rig()
    try rig.grow()
    try rig.backUp()
    let old = try Files.read(rig.backup.indexFile)
    try rig.grow(2)
    try rig.backUp(fileBytes: 1)
    try Files.write(old, to: rig.backup.indexFile)

    rig.expectFault("older than the other files") { try rig.restored() }
    rig.expectFault("older than the other files") { try rig.backUp() }
    #expect(try rig.restored(firstFiles: 3).executed == rig.chain.ledger.executed)
  }

  @Test("Who can encrypt to the backup key still cannot change, drop or invent a block")
  func forged() throws {
    let (rig, fork) = (try Rig(), try Rig())
    try rig.grow(3)
    try rig.backUp()
    let frames = try rig.frames()
    try rig.forge(frames)
    try rig.restored()
    func frame(_ block: StoredBlock, _ batches: [[[UInt8]]]) -> Frame {
      let package = BlockPackage(block: block, batches: batches)
      return Frame(kind: .block, payload: CatchUpCheck.encode([package], from: 3))
    }
    try fork.grow(2)
    try fork.grow(text: "invented", isCertified: false)
    let invented = try #require(try fork.chain.ledger.package(at: 3))
    let real = try #require(try rig.chain.ledger.package(at: 3))
    let signed = StoredBlock(
      header: invented.block.header, batches: invented.block.batches,
      finalization: real.block.finalization)
    var content = real.batches
    content[0][0][content[0][0].count - 1] ^= 1

    for (last, words) in [
      ([frame(invented.block, invented.batches)], "does not end with a block that has a certif"),
      ([frame(signed, invented.batches)], "block 3 is not the chain's"),
      ([frame(real.block, invented.batches)], "block 3 is not the chain's"),
      ([frame(real.block, content)], "block 3 is not the chain's"),
      ([frames[1], frames[2]], "block 3 is not the chain's"),
      ([Frame(kind: .state, payload: [])], "wrong order"),
      ([], "backup.json: it does not describe the blocks"),
    ] {
      try rig.forge(frames.prefix(2) + last)
      rig.expectFault(words) { try rig.restored() }
    }
  }
}
