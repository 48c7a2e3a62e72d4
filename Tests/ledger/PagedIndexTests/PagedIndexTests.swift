import Cryptography
import Merkle
import PagedIndex
import Storage
import TestSupport
import Testing

@Suite("The paged index is a plain Merkle tree, whatever its files go through")
struct PagedIndexTests {
  private typealias Plain = [Digest: (digest: Digest, address: UInt64)]

  private let suite = SuiteID.sm.suite
  private let folder = MemoryFolder()

  private func key(_ number: Int) -> Digest {
    let name = Array("\(number)".utf8)
    return suite.hash(name.span)
  }

  private func create() throws -> PagedIndex.Version {
    try PagedIndex.create(in: folder, suite: suite, cachedPages: 3)
  }

  private func load() throws -> PagedIndex.Version {
    try Checkpoint.load(from: folder, suite: suite, cachedPages: 3).version
  }

  private func root(_ plain: Plain, depth: Int = 0) -> Digest {
    guard plain.count > 1 else {
      return plain.first.map { suite.hash(domain: 2, $0.key, $0.value.digest) } ?? .zero
    }
    let halves = [false, true].map { bit in plain.filter { $0.key.bit(depth) == bit } }
    return suite.hash(
      domain: 3, root(halves[0], depth: depth + 1), root(halves[1], depth: depth + 1))
  }

  private func set(
    _ keys: [Digest], _ version: inout PagedIndex.Version, _ plain: inout Plain,
    _ random: inout SeededGenerator
  ) throws {
    let leaves = keys.map { name in
      let (digest, address) = (key(random.number(0..<1 << 40)), random.next())
      plain[name] = (digest, address)
      return IndexChange.Leaf(key: name, digest: digest, address: address)
    }
    version = try IndexChange(setting: leaves, in: version).apply()
  }

  private func expect(_ version: PagedIndex.Version, is plain: Plain, at keys: [Digest]) throws {
    #expect(try version.entries(of: keys).map(\.?.address) == keys.map { plain[$0]?.address })
    for key in keys {
      let (entry, siblings) = try version.path(to: key)
      let leaf = try entry.map { IndexLeaf(key: $0.key, value: try #require(plain[$0.key]).digest) }
      let proof = IndexProof(leaf: leaf, siblings: siblings)
      if let value = plain[key]?.digest {
        #expect(proof.verifyInclusion(key: key, value: value, root: version.root, suite: suite))
      } else {
        #expect(proof.verifyAbsence(key: key, root: version.root, suite: suite))
      }
    }
  }

  @Test("Roots and proofs agree, of held versions too, and after power cuts", arguments: 1...3)
  func histories(seed: Int) throws {
    var random = SeededGenerator(seed: UInt64(seed))
    var (version, plain, saved) = (try create(), Plain(), Plain())
    var held: [(PagedIndex.Version, Plain)] = []
    try Checkpoint.save(version, label: [])
    for _ in 0..<120 {
      let count = [0, 1, 2, 9, 120][random.number(0..<5)]
      try set((0..<count).map { _ in key(random.number(0..<700)) }, &version, &plain, &random)
      #expect(version.root == root(plain))
      held.append((version, plain))
      if held.count > 6 { held.remove(at: random.number(held.indices)) }
      let (old, oldPlain) = held[random.number(held.indices)]
      try expect(old, is: oldPlain, at: (0..<10).map { _ in key(random.number(0..<900)) })
      if random.chance(20) {
        try Checkpoint.save(old, label: [])
        saved = oldPlain
      }
      if random.chance(8) {
        folder.cutPower(using: &random)
        (version, plain, held) = (try load(), saved, [])
        #expect(version.root == root(plain))
      }
    }
  }

  @Test("Keys that share all but their last bits overfill no page")
  func chosenKeys() throws {
    var random = SeededGenerator(seed: 1)
    var (version, plain) = (try create(), Plain())
    let keys = (0...255).compactMap { Digest(key(0).bytes.dropLast() + [UInt8($0)]) }
    for key in keys.shuffled(using: &random).dropLast(3) {
      try set([key], &version, &plain, &random)
    }
    try Checkpoint.save(version, label: [])
    #expect(try load().root == root(plain))
    try expect(try load(), is: plain, at: keys.suffix(20) + [key(1)])
  }

  @Test("A prefix has its entries in order, and their hash")
  func prefixes() throws {
    var random = SeededGenerator(seed: 2)
    var (version, plain) = (try create(), Plain())
    for end in [500, 80] { try set((0..<end).map(key), &version, &plain, &random) }
    for (prefix, bits) in [key(1), key(900)].flatMap({ key in (0...14).map { (key, $0) } }) {
      let below = plain.filter { leaf in
        (0..<bits).allSatisfy { leaf.key.bit($0) == prefix.bit($0) }
      }
      let found = try version.entries(under: prefix, bits: bits, most: 40)
      #expect(found?.map(\.key) == (below.count <= 40 ? below.keys.sorted() : nil))
      #expect(try version.hash(under: prefix, bits: bits) == root(below, depth: bits))
    }
  }

  @Test("A version that is held for long keeps its own nodes and pages, and no others")
  func longHold() throws {
    var random = SeededGenerator(seed: 3)
    var (version, plain) = (try create(), Plain())
    let keys = (0..<600).map(key)
    try set(keys, &version, &plain, &random)
    let (one, first) = (version.index.used, plain)
    var held = [version]
    for _ in 0..<30 { try set(keys, &version, &plain, &random) }
    #expect(version.index.used == (2 * one.nodes, 2 * one.pages))
    try expect(held[0], is: first, at: keys.suffix(50))
    held = []
    #expect(version.index.used == one)
  }

  @Test("Any altered byte of a checkpoint or a page is noticed, or changes no answer")
  func alteredBytes() throws {
    var random = SeededGenerator(seed: 4)
    var (version, plain) = (try create(), Plain())
    try set((0..<9).map(key), &version, &plain, &random)
    try Checkpoint.save(version, label: [7])
    for (name, checked, all) in [("index.checkpoint", 88, 88), ("index", 9 * 72, 9 * 72 + 456)] {
      let file = try #require(folder.open(name))
      for offset in 0..<all {
        var byte: [UInt8] = [0]
        try file.read(into: &byte, at: offset)
        try file.write([byte[0] ^ 4], at: offset)
        if offset < checked {
          #expect(throws: PagedIndexFault.self) { try load().entries(of: [key(5)]) }
          #expect(throws: PagedIndexFault.self) { try load().path(to: key(50)) }
        } else {
          try expect(try load(), is: plain, at: (0..<9).map(key))
        }
        try file.write(byte, at: offset)
      }
    }
  }

  @Test("Few absent keys cost a read, also after a restart, and no present key is filtered out")
  func filters() throws {
    var random = SeededGenerator(seed: 7)
    var (version, plain) = (try create(), Plain())
    for start in stride(from: 0, to: 6_000, by: 200) {
      try set((start..<start + 200).map(key), &version, &plain, &random)
    }
    try Checkpoint.save(version, label: [])
    let loaded = try load()
    // From here on each read fails.
    let zeros = [UInt8](repeating: 0, count: 4 << 20)
    try #require(folder.open("index")).write(zeros, at: 0)
    func reads(_ numbers: Range<Int>, in version: PagedIndex.Version) -> Int {
      numbers.count { (try? version.entries(of: [key($0)])) != [nil] }
    }
    for version in [version, loaded] {
      #expect(reads(0..<6_000, in: version) == 6_000)
      #expect(reads(6_000..<8_000, in: version) < 100)
    }
  }

  @Test("A checkpoint of more than one portion is read whole")
  func largeCheckpoint() throws {
    var random = SeededGenerator(seed: 5)
    var (version, plain) = (try create(), Plain())
    try set((0..<60_000).map(key), &version, &plain, &random)
    try Checkpoint.save(version, label: [])
    #expect(version.index.used.pages * 74 > 65_536)
    #expect(try load().root == version.root)
    try expect(try load(), is: plain, at: (59_990..<60_010).map(key))
  }

  @Test("CRC-32C has its check value, and is that of its definition from any offset")
  func checksum() {
    #expect(Array("123456789".utf8).checksum(of: 0..<9) == 0xe306_9283)
    var random = SeededGenerator(seed: 6)
    for count in Array(0..<80) + [255, 1_025, 4_096, 33_000] {
      let bytes = random.bytes(count)
      var rest = UInt32.max
      for byte in bytes {
        rest ^= UInt32(byte)
        for _ in 0..<8 { rest = rest >> 1 ^ (rest & 1 == 1 ? 0x82f6_3b78 : 0) }
      }
      let first = bytes.checksum(of: 0..<count / 3)
      #expect(bytes.checksum(of: count / 3..<count, after: first) == ~rest, "\(count) bytes")
    }
  }
}
