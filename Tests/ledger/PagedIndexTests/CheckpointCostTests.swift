import Cryptography
import PagedIndex
import Storage
import Synchronization
import TestSupport
import Testing

@Suite("A checkpoint costs what has changed") struct CheckpointCostTests {
  private final class Countdown: Sendable {
    let changesLeft = Mutex(Int.max)
  }

  private let suite = SuiteID.sm.suite

  private func grown(
    _ version: PagedIndex.Version, by count: Int, _ random: inout SeededGenerator
  ) throws -> PagedIndex.Version {
    let leaves = try (0..<count).map { _ in
      let key = try #require(Digest(random.bytes(32)))
      return IndexChange.Leaf(key: key, digest: key, address: 1)
    }
    return try IndexChange(setting: leaves, in: version).apply()
  }

  private func bytes(in folder: MemoryFolder) throws -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: 1 << 20)
    try folder.open("index.checkpoint")?.read(into: &bytes, at: 0)
    return bytes
  }

  private func load(_ folder: MemoryFolder) throws -> (version: PagedIndex.Version, label: [UInt8])
  {
    try Checkpoint.load(from: folder, suite: suite, cachedPages: 3)
  }

  /// The proportion is that of 2¹⁴ leaves to ten million assets.
  @Test("A changed asset costs 200 bytes, whole checkpoints included, also across restarts")
  func cost() throws {
    var random = SeededGenerator(seed: 1)
    let folder = MemoryFolder()
    var version = try PagedIndex.create(in: folder, suite: suite, cachedPages: 3)
    for _ in 0..<4 { version = try grown(version, by: 5_000, &random) }
    try Checkpoint.save(version, label: [])
    let first = try bytes(in: folder).count
    var written = 0
    var wholes = 0
    var changed = 0
    for round in 0..<200 where wholes < 2 {
      let before = try bytes(in: folder)
      version = try grown(version, by: 33, &random)
      changed += 33
      try Checkpoint.save(version, label: [UInt8(round)])
      let after = try bytes(in: folder)
      let isAppended = after.starts(with: before)
      written += isAppended ? after.count - before.count : after.count
      wholes += isAppended ? 0 : 1
      #expect(after.count < 5 * first / 2)
      guard round % 5 == 0 else { continue }
      let loaded = try load(folder)
      #expect(loaded.version.root == version.root && loaded.label == [UInt8(round)])
      #expect(loaded.version.index.used.nodes == version.index.used.nodes)
      version = loaded.version
    }
    #expect(wholes == 2)
    #expect(written <= 200 * changed, "\(written / changed) bytes for each")
  }

  @Test("After a power cut at any step, the index is that of this checkpoint or the one before")
  func powerCuts() throws {
    for step in 0... {
      var random = SeededGenerator(seed: 2)
      let countdown = Countdown()
      let folder = MemoryFolder { () throws(StorageFault) in
        let left = countdown.changesLeft.withLock { left in
          left -= 1
          return left
        }
        if left < 0 { throw .failed(reason: "no power") }
      }
      var version = try PagedIndex.create(in: folder, suite: suite, cachedPages: 3)
      version = try grown(version, by: 300, &random)
      try Checkpoint.save(version, label: [0])
      var roots = [version.root]
      var saved = 0
      countdown.changesLeft.withLock { $0 = step }
      do {
        for label in 1...6 as ClosedRange<UInt8> {
          version = try grown(version, by: 4, &random)
          roots.append(version.root)
          try Checkpoint.save(version, label: [label])
          saved += 1
        }
        return #expect(step > 30, "each checkpoint has several steps")
      } catch is StorageFault {}
      countdown.changesLeft.withLock { $0 = .max }
      var chance = SeededGenerator(seed: UInt64(step))
      folder.cutPower(using: &chance)
      let found = try load(folder)
      #expect((saved...saved + 1).contains(Int(found.label[0])), "step \(step)")
      #expect(found.version.root == roots[Int(found.label[0])], "step \(step)")
      let entries = try found.version.entries(under: .zero, bits: 0, most: .max)
      #expect(entries?.count == 300 + 4 * Int(found.label[0]), "step \(step)")

      let next = try grown(found.version, by: 1, &random)
      try Checkpoint.save(next, label: [9])
      #expect(try load(folder).version.root == next.root, "step \(step)")
    }
  }

  @Test("A file that was emptied under a running index is written whole")
  func emptied() throws {
    var random = SeededGenerator(seed: 3)
    let folder = MemoryFolder()
    var version = try PagedIndex.create(in: folder, suite: suite, cachedPages: 3)
    version = try grown(version, by: 300, &random)
    try Checkpoint.save(version, label: [])
    _ = try folder.create("index.checkpoint")
    version = try grown(version, by: 1, &random)
    try Checkpoint.save(version, label: [])
    #expect(try load(folder).version.root == version.root)
  }
}
