import Foundation
import LedgerModel
import LedgerStore
import LightVerifier
import Merkle
import Storage
import Synchronization
import TestLedger
import TestSupport
import Testing
import Wire

@Suite("The newest index is in memory, over a checkpoint in the store (L13)")
struct CheckpointTests {
  private typealias Block = (notes: [(key: String, text: String)], isCertified: Bool)

  /// Blocks from empty to larger than all tiny bounds, some without a certificate.
  private func history(_ count: Int, seed: UInt64) -> [Block] {
    var random = SeededGenerator(seed: seed)
    return (1...count).map { height in
      let size = [0, 1, 1, 2, 3, 25][Int(random.next() % 6)]
      let notes = (0..<size).map { _ in ("note-\(random.next() % 60)", "\(height)") }
      return (notes, height == 1 || random.next() % 3 != 0)
    }
  }

  private func run(_ block: Block, on sample: inout TestLedger) throws {
    let calls = block.notes.map { Notes.put($0.key, $0.text) }
    let key = (sample.height + 1).bigEndianBytes
    try sample.run(
      calls.isEmpty ? [] : [sample.world.transaction(calls, key: key)],
      isCertified: block.isCertified)
  }

  @Test("After a crash at any write the ledger proves the same, and goes on", arguments: [1, 2])
  func crashes(seed: UInt64) throws {
    let (world, blocks) = (try TestWorld(), history(20, seed: seed))
    // The twin keeps everything in memory.
    var twin = try TestLedger(world)
    var proofs: [WireProofBundle] = []
    let asset = Notes.asset("note-7")
    for block in blocks {
      try run(block, on: &twin)
      proofs.append(try twin.anchor.bundle([twin.ledger.prove(asset, at: twin.anchor)]))
    }
    for writes in 2... {
      let store = MemoryStore(failingAfterWrites: writes)
      var sample = try TestLedger(world, store: store, bounds: .tiny)
      if (try? blocks.forEach { try run($0, on: &sample) }) != nil {
        return #expect(writes > blocks.count + 10, "checkpoints were among the writes")
      }
      sample = try sample.reopened(on: store.copy())
      let anchor = try sample.anchor
      #expect(
        try anchor.bundle([sample.ledger.prove(asset, at: anchor)])
          == proofs[Int(sample.height) - 1], "\(writes) writes")
      for block in blocks[Int(sample.height)...] { try run(block, on: &sample) }
      #expect(sample.ledger.executed == twin.ledger.executed, "\(writes) writes")
      try expectNoLeak(in: sample.store)
    }
  }

  @Test("The newest anchor proves everything after each block, also after a restart")
  func anchors() throws {
    var sample = try TestLedger(TestWorld(), bounds: .tiny)
    for (number, block) in history(40, seed: 3).enumerated() {
      try run(block, on: &sample)
      if number % 3 == 2 { sample = try sample.reopened() }
      try sample.expectProofs(at: sample.anchor)
    }
  }

  @Test("A state stays as long as a reader holds it, and memory stays bounded meanwhile")
  func held() throws {
    var sample = try TestLedger(TestWorld(), bounds: .tiny)
    let blocks = history(90, seed: 4)
    for block in blocks[..<10] { try run(block, on: &sample) }
    var anchor: Ledger.Anchor? = try sample.anchor
    let height = try #require(anchor).height
    for block in blocks[10...] { try run(block, on: &sample) }
    try sample.expectProofs(at: try #require(anchor))
    try expectNoLeak(in: sample.store)
    let kept = try sample.store.entries(of: Table("nodes")).count
    #expect(sample.ledger.indexNodesInMemory < kept / 3)

    anchor = nil
    for _ in 0..<90 { try sample.put([]) }
    #expect(try sample.store.entries(of: Table("stale")).isEmpty)
    #expect(try sample.store.entries(of: Table("nodes")).count < kept / 3)
    try expectNoLeak(in: sample.store)
    let part = try sample.ledger.snapshotPart([0], of: height)
    #expect(part.entries.isEmpty && part.node.isEmpty)
    try sample.expectProofs(at: sample.anchor)
  }

  @Test("A state that was offered stays for the promised blocks, and then goes")
  func offered() throws {
    var sample = try TestLedger(TestWorld(), bounds: .tiny)
    for number in 0..<8 { try sample.put(("note-\(number)", "1")) }
    let offer = try Snapshot(try #require(try sample.ledger.snapshot()), suite: sample.world.suite)
    let height = offer.executed.height
    let whole = try sample.ledger.snapshotPart([0], of: height)
    #expect(!whole.entries.isEmpty)
    for number in 0..<20 { try sample.put(("note-\(number)", "2")) }
    while sample.height < height + Ledger.versionsKept { try sample.put([]) }
    #expect(try sample.ledger.snapshotPart([0], of: height) == whole)

    for _ in 0..<30 { try sample.put([]) }
    #expect(try sample.ledger.snapshotPart([0], of: height).entries.isEmpty)
  }

  @Test("After a joining node has missed a state here, it finds each later one for a while")
  func missed() throws {
    var sample = try TestLedger(TestWorld(), bounds: .tiny)
    for number in 0..<20 { try sample.put(("note-\(number)", "1")) }
    #expect(try sample.ledger.snapshotPart([0], of: 2).entries.isEmpty)
    for number in 0..<30 { try sample.put(("note-\(number)", "2")) }
    for height in 20..<50 as Range<UInt64> {
      #expect(try !sample.ledger.snapshotPart([0], of: height).entries.isEmpty, "\(height)")
    }

    for _ in 0..<Ledger.versionsKept + 30 { try sample.put([]) }
    #expect(try sample.store.entries(of: Table("stale")).isEmpty)
    try expectNoLeak(in: sample.store)
  }

  @Test("Nodes that are replaced before a checkpoint never reach the store")
  func unwritten() throws {
    var bounds = IndexBounds.tiny
    (bounds.neededNodes, bounds.unwrittenNodes, bounds.unwrittenLeaves) = (100, 100, 1_000)
    bounds.unwrittenBlocks = 20
    var sample = try TestLedger(TestWorld(), bounds: bounds)
    var roots: Set<[UInt8]> = []
    for number in 0..<100 {
      try sample.put(("note", "\(number)"))
      let keys = try sample.store.entries(of: Table("nodes")).map(\.key)
      roots.formUnion(keys.filter { $0.last == 0 && $0.count == 9 })
    }
    #expect(roots.count == 5, "of the genesis state and of four checkpoints")
    #expect(try sample.store.entries(of: Table("leaves")).count < 30)
  }

  @Test("Readers never miss a node while blocks push it to the store and out of it")
  func readers() throws {
    var sample = try TestLedger(TestWorld(), bounds: .tiny)
    try sample.put(("note-0", "1"))
    let (ledger, done) = (sample.ledger, DispatchSemaphore(value: 0))
    let isWriting = Atomic(true)
    let outcome = Mutex<Result<Void, any Error>>(.success(()))
    Thread {
      let result = Result {
        repeat {
          guard let anchor = try ledger.anchor() else { continue }
          for number in 0..<20 { _ = try ledger.prove(Notes.asset("note-\(number)"), at: anchor) }
        } while isWriting.load(ordering: .relaxed)
      }
      outcome.withLock { $0 = result }
      done.signal()
    }.start()
    let written = Result { for block in history(150, seed: 5) { try run(block, on: &sample) } }
    isWriting.store(false, ordering: .relaxed)
    done.wait()
    try written.get()
    try outcome.withLock { $0 }.get()
  }

  /// Every stored node belongs to the checkpoint, or is noted as stale; and none of these is gone.
  private func expectNoLeak(in store: any KeyValueStore) throws {
    let stored = Dictionary(
      uniqueKeysWithValues: try store.entries(of: Table("nodes")).map { ($0.key, $0.value) })
    var expected: Set<[UInt8]> = []
    for entry in try store.entries(of: Table("stale")) {
      var rest = entry.value[...]
      while let length = rest.popFirst() {
        expected.insert(Array(rest.prefix(Int(length))))
        rest = rest.dropFirst(Int(length))
      }
    }
    func visit(_ version: [UInt8], _ path: [Int]) throws {
      let packed = stride(from: 0, to: path.count, by: 2).map {
        UInt8(path[$0] << 4 | (path.dropFirst($0 + 1).first ?? 0))
      }
      let key = version + [UInt8(path.count)] + packed
      #expect(expected.insert(key).inserted, "a node of the checkpoint is not stale")
      let node = try IndexNode(decoding: try #require(stored[key]))
      for nibble in 0..<16 {
        guard case .subtree(let version, _) = node[nibble] else { continue }
        try visit(version.rawValue.bigEndianBytes, path + [nibble])
      }
    }
    let newestRoot = stored.keys.filter { $0.count == 9 }.max { $0.lexicographicallyPrecedes($1) }
    try visit(Array(try #require(newestRoot).prefix(8)), [])
    #expect(Set(stored.keys) == expected)
  }
}
