import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import LightVerifier
import Storage
import TestLedger
import TestSupport
import Testing
import Wire

/// A state that is taken over from others, part by part (L11).
struct JoiningTests {
  /// A ledger with `blocks` blocks of random notes, some without certificate, in three epochs.
  func source(_ blocks: Int, seed: UInt64) throws -> TestLedger {
    var ledger = try TestLedger(try TestWorld(validators: 4), bounds: .tiny)
    var random = SeededGenerator(seed: seed)
    for number in 1...blocks {
      let notes = (0..<Int(random.next() % 6)).map { index in
        ("note-\(random.next() % 90)", "\(number) \(index)")
      }
      if number == blocks / 3 || number == blocks / 2 {
        try ledger.endEpoch(electing: [0, 1, 2, number])
      } else if random.next() % 4 == 0, number < blocks {
        try ledger.putUncertified("note-\(random.next() % 90)", "\(number)")
      } else {
        try ledger.put(notes)
      }
    }
    return ledger
  }

  private func snapshot(of ledger: Ledger) throws -> Snapshot {
    try Snapshot(try #require(try ledger.snapshot()), suite: ledger.suite)
  }

  /// Asks for what is missing until nothing is, or until so many parts were taken.
  private func take(
    _ snapshot: Snapshot, from source: Ledger, into ledger: Ledger, most: Int = 8,
    parts: Int = .max
  ) throws {
    var taken = 0
    while taken < parts, let place = try ledger.missingPlaces(1).first {
      let part = try source.snapshotPart(place, of: snapshot.executed.height, most: most)
      #expect(try ledger.take(part, of: snapshot))
      taken += 1
    }
  }

  func joined(
    _ source: TestLedger, _ store: any KeyValueStore = MemoryStore()
  ) throws -> TestLedger {
    let joined = try TestLedger(source.world, store: store, bounds: .tiny)
    let snapshot = try snapshot(of: source.ledger)
    try joined.ledger.begin(snapshot)
    try take(snapshot, from: source.ledger, into: joined.ledger)
    try joined.ledger.end(snapshot)
    return joined
  }

  /// Executes the source's blocks that the other lacks.
  func follow(_ source: TestLedger, _ other: Ledger) throws {
    while other.executed.height < source.height {
      let height = Int(other.executed.height + 1)
      let block = try #require(try source.ledger.block(at: UInt64(height)))
      var result = try source.execute(source.transactions[height], as: block, on: other)
      result.nextEpoch = source.results[height].nextEpoch
      try other.commit(result, of: block)
    }
  }

  @Test(
    "A ledger that took over a state goes on like one that executed everything",
    arguments: UInt64(1)...6)
  func goesOn(seed: UInt64) throws {
    var source = try source(40, seed: seed)
    let store = MemoryStore()
    let joined = try joined(source, store)
    #expect(joined.ledger.executed.height >= 38)
    for number in 0..<600 { try source.put(("late-\(number % 70)", "\(number)")) }

    try follow(source, joined.ledger)

    #expect(joined.ledger.executed == source.ledger.executed)
    #expect(joined.ledger.epoch.number == 2)
    let again = try TestLedger(source.world, store: store)
    #expect(again.ledger.executed == source.ledger.executed, "after a restart")
    var verifier = LightVerifier(genesis: source.world.genesis)
    for link in try again.ledger.epochLinks(from: 0) { try verifier.follow(link) }
    let anchor = try #require(try again.ledger.anchor())
    for (asset, value) in try source.twin(at: anchor.height).values {
      let item = try again.ledger.prove(asset, at: anchor)
      #expect(item.value.value == value.data)
      _ = try verifier.verify(anchor.bundle([item]))
    }
    let newest = again.ledger.executed.logSize - 1
    _ = try verifier.verify(
      anchor.bundle([again.ledger.proveRecord(at: newest - 4, at: anchor)]))
  }

  @Test("What a ledger began after is not held, and is said to be")
  func notHeld() throws {
    var source = try source(30, seed: 1)
    try source.put(("old", "1"))
    try source.put(("other", "1"))
    try source.put(("other", "2"))
    let joined = try joined(source)
    let first = joined.ledger.executed.height + 1
    try source.put(("old", "2"))
    try source.put(("other", "3"))
    try follow(source, joined.ledger)

    #expect(joined.ledger.heldFrom == first)
    #expect(throws: LedgerFault.notHeld(what: "block 3", from: first)) {
      try joined.ledger.block(at: 3)
    }
    let anchor = try #require(try joined.ledger.anchor())
    #expect(throws: LedgerFault.self) {
      try joined.ledger.proveTrail(Notes.asset("old"), at: anchor)
    }
    #expect(try joined.ledger.blocks(from: 3, byteLimit: 1_000).isEmpty)
    #expect(joined.ledger.damage(in: 1...first - 1).isEmpty)
  }

  @Test("A transaction that was executed before the state has no effect after it")
  func oldTransactions() throws {
    var source = try source(20, seed: 2)
    let old = try source.world.transaction([Notes.put("a", "1")], key: [9])
    try source.run([old])
    try source.put(("a", "2"))
    try source.put()

    let joined = try joined(source)

    #expect(try joined.ledger.transaction(old.submission) == old.id)
    let block = try joined.block()
    #expect(try joined.execute([old], as: block).records.isEmpty)
  }

  @Test("A joining that was interrupted goes on where it was")
  func interrupted() throws {
    let source = try source(40, seed: 3)
    let store = MemoryStore()
    let first = try TestLedger(source.world, store: store)
    let snapshot = try snapshot(of: source.ledger)
    try first.ledger.begin(snapshot)
    try take(snapshot, from: source.ledger, into: first.ledger, parts: 5)
    let missing = try first.ledger.missingPlaces(1_000)
    #expect(missing.count > 3)

    let second = try TestLedger(source.world, store: store)
    let kept = try #require(try second.ledger.snapshotBegun())
    #expect(kept.executed == snapshot.executed)
    #expect(try second.ledger.missingPlaces(1_000) == missing)
    try take(kept, from: source.ledger, into: second.ledger)
    try second.ledger.end(kept)

    #expect(second.ledger.executed == snapshot.executed)
    #expect(try second.ledger.snapshotBegun() == nil)
  }

  @Test("What is left of one state does not get into another")
  func begunAgain() throws {
    var source = try source(40, seed: 4)
    let joined = try TestLedger(source.world)
    let old = try snapshot(of: source.ledger)
    try joined.ledger.begin(old)
    try take(old, from: source.ledger, into: joined.ledger, parts: 9)
    for number in 0..<20 { try source.put(("late-\(number)", "1"), ("note-\(number)", "new")) }

    let new = try snapshot(of: source.ledger)
    try joined.ledger.begin(new)
    try take(new, from: source.ledger, into: joined.ledger)
    try joined.ledger.end(new)
    try source.put(("last", "1"))
    try follow(source, joined.ledger)

    #expect(joined.ledger.executed == source.ledger.executed)
  }

  @Test("A part with any bit changed is refused, and nothing of it is written")
  func lies() throws {
    let source = try source(30, seed: 5)
    let snapshot = try snapshot(of: source.ledger)
    var random = SeededGenerator(seed: 6)
    for most in [1, 8, 1_000] {
      let store = MemoryStore()
      let joined = try TestLedger(source.world, store: store)
      try joined.ledger.begin(snapshot)
      for _ in 0..<40 {
        guard let place = try joined.ledger.missingPlaces(1).first else { break }
        let part = try source.ledger.snapshotPart(place, of: snapshot.executed.height, most: most)
        for _ in 0..<12 {
          let lie = part.altered(&random)
          guard lie != part else { continue }
          let isTaken = try joined.ledger.take(lie, of: snapshot)
          #expect(!isTaken)
        }
        #expect(try joined.ledger.take(part, of: snapshot))
      }
    }
  }

  @Test("A leaf that was given as a subtree is stored as the leaf that it is")
  func leafAsSubtree() throws {
    var source = try source(40, seed: 7)
    let joined = try TestLedger(source.world)
    let snapshot = try snapshot(of: source.ledger)
    try joined.ledger.begin(snapshot)
    var lies = 0
    while let place = try joined.ledger.missingPlaces(1).first {
      let part = try source.ledger.snapshotPart(place, of: snapshot.executed.height, most: 1)
      for lie in part.leavesAsSubtrees(source.world.suite) {
        if try joined.ledger.take(lie, of: snapshot) {
          lies += 1
          break
        }
      }
      #expect(try joined.ledger.take(part, of: snapshot))
    }
    try joined.ledger.end(snapshot)
    for number in 0..<90 { try source.put(("note-\(number)", "new")) }
    try follow(source, joined.ledger)

    #expect(lies > 0)
    #expect(joined.ledger.executed == source.ledger.executed)
  }

  @Test("A state that is given away stays whole however old it becomes, and others do not")
  func lent() throws {
    var source = try source(30, seed: 8)
    let snapshot = try snapshot(of: source.ledger)
    let height = snapshot.executed.height
    source.ledger.lend([height])
    for number in 0..<UInt64(1_200) { try source.put(("note-\(number % 90)", "\(number)")) }
    let joined = try TestLedger(source.world)
    try joined.ledger.begin(snapshot)
    try take(snapshot, from: source.ledger, into: joined.ledger)
    try joined.ledger.end(snapshot)

    source.ledger.lend([])
    for number in 0..<64 { try source.put(("note-\(number)", "again")) }
    let part = try source.ledger.snapshotPart([0], of: height)
    #expect(part.entries.isEmpty && part.node.isEmpty)
  }
}

extension WireSnapshotPart {
  /// The same with one bit of one field changed, or an entry too few, too many or exchanged.
  fileprivate func altered(_ random: inout SeededGenerator) -> Self {
    var lie = self
    if !node.isEmpty {
      // Versions of nodes are nobody's business but their store's, and hashed nowhere.
      lie.node[4 + Int(random.next() % 32)] ^= 1 << UInt8(random.next() % 8)
      return entries.isEmpty && lie.node != node && !isVersion(lie) ? lie : self
    }
    guard let index = entries.indices.randomElement(using: &random) else { return self }
    switch random.next() % 6 {
    case 0: lie.entries.remove(at: index)
    case 1: lie.entries.insert(entries[index], at: index)
    case 2 where !entries[index].asset.isEmpty:
      // Of the value.
      lie.entries[index].asset[entries[index].asset.count - 1] ^= 1
    case 3: lie.entries[index].key[0] ^= 1
    case 4 where !entries[index].transaction.isEmpty: lie.entries[index].transaction[31] ^= 1
    case 5 where !entries[index].asset.isEmpty:
      // Of the leaf, or of a length.
      lie.entries[index].asset[Int(random.next() % 80)] ^= 1
    default: return self
    }
    return lie
  }

  private func isVersion(_ lie: Self) -> Bool {
    // The first child begins after the two maps; if it is a subtree, with its version.
    let first = UInt16(node[0]) << 8 | UInt16(node[1])
    let leaves = UInt16(node[2]) << 8 | UInt16(node[3])
    let isLeaf = leaves >> UInt16(first.trailingZeroBitCount) & 1 == 1
    return !isLeaf && lie.node[4] != node[4]
  }

  /// For each leaf in this node the same node with a subtree of the leaf's hash in its place.
  fileprivate func leavesAsSubtrees(_ suite: any CryptoSuite) -> [Self] {
    guard !node.isEmpty else { return [] }
    let bytes = Array(node)
    let occupied = UInt16(bytes[0]) << 8 | UInt16(bytes[1])
    let leaves = UInt16(bytes[2]) << 8 | UInt16(bytes[3])
    var lies: [Self] = []
    for wanted in 0..<16 where leaves >> UInt16(wanted) & 1 == 1 {
      var offset = 4
      var body: [UInt8] = []
      for nibble in 0..<16 where occupied >> UInt16(nibble) & 1 == 1 {
        var end = offset
        if leaves >> UInt16(nibble) & 1 == 1 {
          end += 64
        } else {
          while bytes[end] & 0x80 != 0 { end += 1 }
          end += 33
        }
        let child = Array(bytes[offset..<end])
        body += nibble == wanted ? [1] + suite.hash(domain: 0x02, child.span).bytes : child
        offset = end
      }
      let maps = leaves & ~(1 << UInt16(wanted))
      var lie = self
      lie.node = (Array(bytes[0..<2]) + maps.bigEndianBytes + body).data
      lies.append(lie)
    }
    return lies
  }
}
