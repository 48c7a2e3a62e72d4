import Foundation
import LedgerModel
import LedgerStore
import LightVerifier
import Simulator
import Storage
import Synchronization
import TestLedger
import TestSupport
import Testing
import Wire

@Suite("The index follows from its checkpoint and the stored values (L13)")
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
    for write in 1... {
      let disk = SimulatedDisk()
      var sample = try TestLedger(world, store: disk, bounds: .tiny)
      try run(blocks[0], on: &sample)
      disk.arm(SimulatedDisk.CrashPoint(write: write, takesEffect: false))
      _ = try? blocks[1...].forEach { try run($0, on: &sample) }
      guard disk.isDead else {
        return #expect(write > 2 * blocks.count + 10, "pages and checkpoints were among the writes")
      }
      var random = SeededGenerator(seed: UInt64(write))
      _ = try disk.crash(.power, using: &random)
      sample = try sample.reopened()
      let anchor = try sample.anchor
      #expect(
        try anchor.bundle([sample.ledger.prove(asset, at: anchor)])
          == proofs[Int(sample.height) - 1], "write \(write)")
      for block in blocks[Int(sample.height)...] { try run(block, on: &sample) }
      #expect(sample.ledger.executed == twin.ledger.executed, "write \(write)")
      #expect(sample.notices.isEmpty, "write \(write) made the ledger build its index anew")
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
    let kept = sample.ledger.indexUse.pages

    anchor = nil
    #expect(sample.ledger.indexUse.pages < kept)
    #expect(kept <= 3 * (try sample.reopened(on: sample.store.copy()).ledger.indexUse.pages))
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
    #expect(try sample.ledger.snapshotPart([0], of: 49).entries.isEmpty)
  }

  private func grown() throws -> TestLedger {
    var sample = try TestLedger(TestWorld(), bounds: .tiny)
    for block in history(60, seed: 6) { try run(block, on: &sample) }
    return sample
  }

  private func expectOneRebuild(_ sample: TestLedger, because reason: String) {
    let notices = sample.notices.map { "\($0)" }.filter { !$0.hasPrefix("progress") }
    #expect(notices.count == 2 && notices[0].contains(reason) && notices[1] == "rebuilt", "\(notices)")
  }

  @Test("An emptied file is reported, and built anew once", arguments: ["index", "index.checkpoint"])
  func emptied(name: String) throws {
    var sample = try grown()
    _ = try sample.store.files.create(name)
    sample = try sample.reopened()
    try sample.expectProofs(at: sample.anchor)
    expectOneRebuild(sample, because: name == "index" ? "checksum" : "incomplete")
    #expect(try sample.reopened().notices.isEmpty)
  }

  @Test("A checkpoint above the store's newest block is not used")
  func olderStore() throws {
    var sample = try grown()
    let (older, executed) = (try sample.store.copy(), sample.ledger.executed)
    for block in history(20, seed: 7) { try run(block, on: &sample) }
    for name in ["index", "index.checkpoint"] {
      var bytes = [UInt8](repeating: 0, count: 1 << 20)
      try sample.store.files.open(name)?.read(into: &bytes, at: 0)
      try older.files.create(name).write(bytes, at: 0)
    }
    sample = try sample.reopened(on: older)
    #expect(sample.ledger.executed == executed)
    try sample.expectProofs(at: sample.anchor)
    expectOneRebuild(sample, because: "newer store")
  }

  @Test("An index that cannot be built anew is reported once, and no block follows")
  func failedRebuild() throws {
    var sample = try grown()
    try sample.store.remove("values", UInt64(0).bigEndianBytes)
    try sample.store.files.open("index")?.write([UInt8](repeating: 0, count: 1 << 18), at: 0)
    let keys = (0..<60).map { Notes.asset("note-\($0)").indexKey(sample.world.suite) }
    #expect(throws: StateFault.self) { try sample.ledger.assets(keys) }
    #expect(throws: (any Error).self) { try sample.put() }
    #expect(sample.notices.count { "\($0)".hasPrefix("rebuildFailed") } == 1)
  }

  @Test("Pages that go bad under a running ledger change no answer", arguments: 0..<3)
  func badPages(metBy reader: Int) throws {
    var (sample, twin) = (try grown(), try grown())
    let calls = (0..<60).map { Notes.put("note-\($0)", "last") }
    let transactions = [try sample.world.transaction(calls, key: [1])]
    let block = try twin.run(transactions)
    let (anchor, result) = (try sample.anchor, try sample.execute(transactions, as: block))
    try sample.store.files.open("index")?.write([UInt8](repeating: 0, count: 1 << 18), at: 0)
    if reader == 0 { try sample.expectProofs(at: anchor) }
    if reader == 1 {
      #expect(try sample.execute(transactions, as: block).records == result.records)
    }
    try sample.commit(result, of: block)
    #expect(sample.ledger.executed == twin.ledger.executed)
    expectOneRebuild(sample, because: "checksum")
  }

  @Test("Readers never meet a reused page while blocks are committed")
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
    #expect(sample.notices.isEmpty)
  }
}
