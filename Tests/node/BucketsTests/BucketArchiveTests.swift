import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import Storage
import Synchronization
import TestLedger
import Testing
import Wire

@testable import BucketArchives
@testable import Buckets

/// An object store in memory that can misbehave.
private final class MemoryObjects: ObjectStore {
  enum Trouble: CaseIterable { case away, forgetting, altering, swapping }

  struct State {
    var objects: [String: [UInt8]] = [:]
    var trouble: Trouble?
    var reads = 0
  }

  let state = Mutex(State())
  var objects: [String: [UInt8]] { state.withLock { $0.objects } }
  var reads: Int { state.withLock { $0.reads } }

  func begin(_ trouble: Trouble?) { state.withLock { $0.trouble = trouble } }

  func put(_ name: String, _ bytes: [UInt8]) { state.withLock { $0.objects[name] = bytes } }

  func sizes(under prefix: String) -> [String: UInt64] {
    let found = objects.filter { $0.key.hasPrefix(prefix) }
    return Dictionary(
      uniqueKeysWithValues: found.map { (String($0.dropFirst(prefix.count)), UInt64($1.count)) })
  }

  func get(_ name: String, most: Int) throws(StorageFault) -> [UInt8]? {
    state.withLock { $0.reads += 1 }
    switch state.withLock({ $0.trouble }) {
    case nil: return objects[name]
    case .away: throw .cannotOpen(path: name, reason: "away")
    case .forgetting: return nil
    case .altering: return objects[name].map { [$0[0] ^ 1] + $0.dropFirst() }
    case .swapping: return objects.first { $0.key != name }?.value ?? []
    }
  }
}

private struct BucketArchiveTests {
  private let recent = MemoryStore()
  private let folder = MemoryStore()
  private let bucket = MemoryObjects()
  private var chain: TestLedger

  /// Twelve blocks with 100 KiB each, and one whose records close the log's page.
  init() throws {
    chain = try TestLedger(TestWorld(), store: recent)
    let world = chain.world
    for number: UInt64 in 1...13 {
      let content = Array("patient \(number)".utf8) + [UInt8](repeating: 7, count: 100 << 10)
      let call = Transaction.Call(
        contract: "note", method: "put", arguments: Notes.value("note", "\(number)"),
        attachments: [world.suite.hash(.attachment, content)])
      let others = (0..<(number == 13 ? 140 : 0)).map { Notes.put("other-\($0)", "text") }
      let transaction = try world.transaction(
        [call] + others, key: number.bigEndianBytes, attachments: [content])
      let batch = Batch([transaction], suite: world.suite)
      try chain.ledger.prepare(nil, batches: [batch], journal: [], sync: false)
      try chain.run([transaction])
    }
  }

  private func started() throws -> Ledger {
    let archive = BucketArchive(folder: folder, objects: bucket, genesis: chain.world.genesis)
    return try chain.reopened(on: ArchivingStore(recent: recent, archive: archive)).ledger
  }

  private func archiveAll() throws -> Int { try started().archive(keeping: 1, most: .max).blocks }

  @Test("Blocks share encrypted objects, and reading them in order fetches each object once")
  func packed() throws {
    #expect(try archiveAll() == 12)
    #expect(bucket.objects.count == 3)
    for object in bucket.objects.values {
      #expect(Data(object).range(of: Data("patient".utf8)) == nil)
    }
    for table in [Table("batches"), Table("contents")] {
      #expect(recent.rows(of: table) == 1 && folder.rows(of: table) == 0)
    }
    let before = bucket.reads
    #expect(try started().damage(in: 1...13).isEmpty)
    #expect(bucket.reads - before == 3)
  }

  @Test("Nothing leaves the disk unless the store gives it back", arguments: Trouble.allCases)
  func notKept(_ trouble: Trouble) throws {
    bucket.begin(trouble)
    #expect(throws: LedgerFault.self) { try archiveAll() }
    #expect(try started().archivedPart() == nil)
    #expect(try started().damage(in: 1...13).isEmpty)
    bucket.begin(nil)
    #expect(try archiveAll() == 12)
    #expect(bucket.objects.count == 3, "the failed step left no object of its own")
  }

  @Test("A wrong answer is damage, no answer is not, and proofs go on", arguments: Trouble.allCases)
  func notServed(_ trouble: Trouble) throws {
    let package = try #require(try chain.ledger.package(at: 2))
    #expect(try archiveAll() == 12)
    bucket.begin(trouble)
    let ledger = try started()

    let fault = #expect(throws: LedgerFault.self) { try ledger.package(at: 2) }

    #expect(fault?.isArchiveAway == (trouble == .away))
    let anchor = try #require(try ledger.anchor())
    #expect(try ledger.proveTrail(Notes.asset("note"), at: anchor).trail.events.count >= 12)
    try ledger.repair(package, records: nil)
    #expect(try ledger.package(at: 2)?.batches == package.batches)
  }

  @Test("A copy that lacks any object, or the end of one, is found out")
  func partialCopy() throws {
    #expect(try archiveAll() == 12)
    let archive = BucketArchive(folder: folder, objects: bucket, genesis: chain.world.genesis)
    for (name, object) in bucket.objects {
      for copy in [nil, Array(object.dropLast()), object] {
        bucket.state.withLock { $0.objects[name] = copy }
        #expect(try archive.missingObjects() == (copy == object ? [] : [name]))
      }
    }
  }

  @Test("What a folder got before it had a bucket is still served")
  func earlierFolder() throws {
    let plain = try chain.reopened(on: ArchivingStore(recent: recent, archive: folder)).ledger
    #expect(try plain.archive(keeping: 8, most: .max).blocks == 5)
    #expect(try archiveAll() == 7)
    #expect(try started().damage(in: 1...13).isEmpty)
  }
}

extension MemoryStore {
  fileprivate func rows(of table: Table) -> Int {
    var count = 0
    scan(table, in: KeyRange(), reversed: false) { _, _ in
      count += 1
      return true
    }
    return count
  }
}

private typealias Trouble = MemoryObjects.Trouble
