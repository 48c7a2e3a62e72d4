import Cryptography
import LedgerModel
import LightVerifier
import Storage
import TestLedger
import Testing
import Wire

@testable import LedgerStore

/// The content of old blocks in another store (L12).
struct ArchiveTests {
  private let recent = MemoryStore()
  private let archive = MemoryStore()

  private func archiving() throws -> ArchivingStore {
    try ArchivingStore(recent: recent, archive: archive)
  }

  /// A ledger whose batches are stored, as a node does it.
  private func ledger(blocks: Int, afterEmpty empty: Int = 0) throws -> TestLedger {
    var ledger = try TestLedger(TestWorld(), store: archiving())
    for _ in 0..<empty { try ledger.run([]) }
    for number in 1...blocks {
      let content = UInt64(number).bigEndianBytes + [UInt8](repeating: 7, count: 200)
      let call = Transaction.Call(
        contract: "note", method: "put",
        arguments: Notes.value("note-\(number % 7)", "\(number)"),
        attachments: [ledger.world.suite.hash(.attachment, content)])
      let transaction = try ledger.world.transaction(
        [call], key: UInt64(number).bigEndianBytes, attachments: [content])
      let batch = Batch([transaction], suite: ledger.world.suite)
      try ledger.ledger.prepare(nil, batches: [batch], journal: [], sync: false)
      try ledger.run([transaction])
    }
    return ledger
  }

  private func archiveAll(_ ledger: Ledger, keeping blocks: UInt64) throws -> Int {
    var moved = 0
    while case let step = try ledger.archive(keeping: blocks, most: 1_000), step.blocks > 0 {
      moved += step.bytes
    }
    return moved
  }

  @Test("One step passes few blocks, be they empty, and the next one goes on")
  func steps() throws {
    let sample = try ledger(blocks: 300, afterEmpty: Ledger.blocksMovedAtOnce + 10)
    let steps = try (0..<3).map { _ in try sample.ledger.archive(keeping: 300, most: 1 << 20) }
    #expect(steps.map(\.blocks) == [Ledger.blocksMovedAtOnce, 10, 0])
  }

  @Test("What was moved is served as before, after a restart too, and takes no room in the store")
  func served() throws {
    let sample = try ledger(blocks: 700)
    let records = try sample.ledger.records(0..<sample.ledger.executed.logSize)
    let before = recent.byteCount(Tables.archived)

    #expect(try archiveAll(sample.ledger, keeping: 100) > 100_000)

    #expect(recent.byteCount(Tables.archived) < before / 3)
    for ledger in [sample.ledger, try sample.reopened(on: archiving()).ledger] {
      #expect(ledger.heldFrom == 1)
      #expect(try ledger.records(0..<ledger.executed.logSize) == records)
      #expect(try ledger.blocks(from: 3, byteLimit: 10_000).count > 3)
      #expect(ledger.damage(in: 1...700).isEmpty)
      let anchor = try #require(try ledger.anchor())
      let trail = try ledger.proveTrail(Notes.asset("note-1"), at: anchor)
      #expect(trail.trail.events.count == 100 && trail.trail.earlier == 0)
      _ = try LightVerifier(genesis: sample.world.genesis).verify(anchor.bundle([trail]))
    }
  }

  @Test("Without its archive a ledger opens, says what it does not hold, and goes on")
  func detached() throws {
    let sample = try ledger(blocks: 700)
    _ = try archiveAll(sample.ledger, keeping: 100)
    let part = try #require(try sample.ledger.archivedPart())
    #expect(part.height == 600)

    var alone = try sample.reopened(on: recent)

    #expect(alone.ledger.heldFrom == part.height + 1)
    #expect(throws: LedgerFault.notHeld(what: "log record 5", from: part.height + 1)) {
      try alone.ledger.records(5..<6)
    }
    #expect(try alone.ledger.blocks(from: part.height, byteLimit: 1_000).isEmpty)
    #expect(try alone.ledger.block(at: 5)?.header.height == 5, "headers stay")
    #expect(alone.ledger.damage(in: 1...700).isEmpty)
    try alone.put(("note-1", "new"))
    #expect(try alone.ledger.checkChain(1...701) == ())
  }

  @Test("An empty archive, as where a device is not mounted, is not taken for the right one")
  func notMounted() throws {
    let sample = try ledger(blocks: 700)
    _ = try archiveAll(sample.ledger, keeping: 100)
    let empty = try ArchivingStore(recent: recent, archive: MemoryStore())
    #expect(throws: LedgerFault.noArchive) { try sample.reopened(on: empty) }
  }

  @Test("What a lost store had moved to the archive is no part of the one that begins anew")
  func earlierLife() throws {
    _ = try archiveAll(ledger(blocks: 700).ledger, keeping: 100)
    let anew = MemoryStore()
    func store() throws -> ArchivingStore { try ArchivingStore(recent: anew, archive: archive) }

    var sample = try TestLedger(TestWorld(), store: store())
    try sample.put(("note-1", "1"))

    let size = sample.ledger.executed.logSize
    let ledger = try sample.reopened(on: store()).ledger
    #expect(try ledger.records(0..<size + 10).count == Int(size))
  }

  @Test("A process that ends between copying and deleting leaves nothing twice")
  func halfMoved() throws {
    let sample = try ledger(blocks: 400)
    let records = try sample.ledger.records(0..<sample.ledger.executed.logSize)
    for table in Tables.archived {
      var copies = WriteBatch()
      for entry in try recent.entries(of: table).prefix(150) {
        copies.put(table, entry.key, entry.value)
      }
      try archive.write(copies, sync: true)
    }

    let ledger = try sample.reopened(on: archiving()).ledger

    #expect(try ledger.records(0..<ledger.executed.logSize) == records)
    _ = try archiveAll(ledger, keeping: 50)
    #expect(try ledger.records(0..<ledger.executed.logSize) == records)
  }
}

extension MemoryStore {
  fileprivate func byteCount(_ tables: [Table]) -> Int {
    tables.reduce(0) { sum, table in
      sum + ((try? entries(of: table)) ?? []).reduce(0) { $0 + $1.key.count + $1.value.count }
    }
  }
}
