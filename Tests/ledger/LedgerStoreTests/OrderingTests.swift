import Cryptography
import LedgerModel
import Storage
import TestLedger
import Testing

@testable import LedgerStore

@Suite("What a vote relies on is kept before it leaves")
struct OrderingTests {
  private let sample: TestLedger
  private let transaction: Transaction
  private let batch: Batch
  private let content: [UInt8] = Array("scanned invoice".utf8)

  init() throws {
    sample = try TestLedger(TestWorld())
    let digest = sample.world.suite.hash(.attachment, content)
    let call = Notes.put("a", "1")
    transaction = try sample.world.transaction(
      [
        Transaction.Call(
          contract: call.contract, method: call.method, arguments: call.arguments,
          attachments: [digest])
      ], key: [1], attachments: [content])
    batch = Batch(
      [transaction, try sample.world.transaction([call], key: [2])], suite: sample.world.suite)
  }

  @Test("A prepared block, its batches and their attachments are found")
  func prepared() throws {
    let ledger = sample.ledger
    let block = try sample.block([batch.digest])
    try ledger.prepare(block, batches: [batch], journal: [], sync: true)
    #expect(try ledger.proposal(block.header.hash)?.header == block.header)
    #expect(try ledger.proposal(block.header.hash)?.batches == [batch.digest])
    let found = try ledger.transactions(ofBatch: batch.digest)
    #expect(found.map(\.id) == batch.transactions.map(\.id))
    #expect(found.map(\.signature) == batch.transactions.map(\.signature))
    #expect(found.map(\.attachments) == [[], []])
    #expect(Batch(found, suite: sample.world.suite).digest == batch.digest)
    let digest = try #require(transaction.calls.first?.attachments.first)
    #expect(try ledger.attachment(digest) == content)
    #expect(try ledger.attachment(.zero) == nil)
  }

  @Test("A batch is one row however many transactions it has, and its content has a chunk and a key")
  func rows() throws {
    func rowCount() throws -> Int {
      try Tables.all.reduce(0) { try $0 + sample.store.entries(of: $1).count }
    }
    let before = try rowCount()
    try sample.ledger.prepare(nil, batches: [batch], journal: [], sync: false)
    #expect(try rowCount() == before + 3)
  }

  @Test("A store of another format is refused, and not taken for a damaged one")
  func otherFormat() throws {
    try sample.store.remove("meta", Array("format".utf8))
    #expect(throws: LedgerFault.otherFormat) { try sample.reopened() }
  }

  @Test("A store of a later format is refused with the number of that format")
  func laterFormat() throws {
    var batch = WriteBatch()
    batch.put(Table("meta"), Array("format".utf8), [3])
    try sample.store.write(batch, sync: false)
    #expect(throws: LedgerFault.unknownFormat(found: "3")) { try sample.reopened() }
  }

  @Test("A committed block is no proposal any more")
  func committed() throws {
    var sample = sample
    let block = try sample.block([batch.digest])
    try sample.ledger.prepare(block, batches: [batch], journal: [], sync: false)
    #expect(try sample.run(batch.transactions).header == block.header)
    #expect(try sample.ledger.proposal(block.header.hash) == nil)
    #expect(try sample.ledger.block(at: 1)?.header == block.header)
  }

  @Test("A batch that is gone or damaged is named")
  func missing() throws {
    let ledger = sample.ledger
    #expect(throws: LedgerFault.missing(what: "batch", place: batch.digest.hex)) {
      try ledger.transactions(ofBatch: batch.digest)
    }
    try sample.store.put("batches", batch.digest.bytes, [0xff])
    #expect {
      try ledger.transactions(ofBatch: batch.digest)
    } throws: { error in
      guard case .malformed("batch", batch.digest.hex, _)? = error as? LedgerFault else {
        return false
      }
      return true
    }
  }

  @Test("The journal is read in the order of its numbers and forgotten from below")
  func journal() throws {
    let ledger = sample.ledger
    let entries = [256, 1, 255, 2].map { (number: UInt64) in
      JournalEntry(number: number, record: [UInt8(truncatingIfNeeded: number)])
    }
    try ledger.prepare(nil, batches: [], journal: entries, sync: true)
    #expect(try ledger.journal().map(\.number) == [1, 2, 255, 256])
    #expect(try sample.reopened().ledger.journal() == ledger.journal())
    try ledger.pruneJournal(below: 255)
    #expect(try ledger.journal() == [entries[2], entries[0]])
  }

  @Test("A step's records are one row, and are pruned at any number", arguments: UInt64(1)...8)
  func journalRows(floor: UInt64) throws {
    let ledger = sample.ledger
    let entries = (1...7).map {
      JournalEntry(number: UInt64($0), record: Array(repeating: 9, count: $0 % 3))
    }
    for step in [0..<3, 3..<4, 4..<7] {
      try ledger.prepare(nil, batches: [], journal: Array(entries[step]), sync: true)
    }
    var rows = 0
    try ledger.scan(Tables.journal, in: KeyRange()) { _, _ in
      rows += 1
      return true
    }
    #expect(rows == 3)
    try ledger.pruneJournal(below: floor)
    #expect(try ledger.journal() == entries.filter { $0.number >= min(floor, 7) })
    #expect(try ledger.newestRecord() == 7)
  }

  @Test("A journal row that is cut short or too long is refused")
  func damagedJournalRow() throws {
    let key = UInt64(1).bigEndianBytes + UInt64(2).bigEndianBytes
    let value: [UInt8] = [0, 0, 0, 1, 7, 0, 0, 0, 2, 8, 9]
    #expect(try JournalRow(key: key, value: value).entries().map(\.record) == [[7], [8, 9]])
    for wrong in value.indices.map({ Array(value[..<$0]) }) + [value + [0], value + value] {
      #expect(throws: LedgerFault.self) { try JournalRow(key: key, value: wrong).entries() }
    }
  }
}
