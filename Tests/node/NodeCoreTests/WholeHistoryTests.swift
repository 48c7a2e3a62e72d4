import Cryptography
import LedgerModel
import LedgerStore
import NodeCore
import Testing

/// An empty validator among peers that claim 5,000 blocks, of which the kept chain has twelve.
private struct Newcomer {
  enum Conduct {
    case gives, lacks, isSilent
  }

  /// An answer takes longer than the rest of a peer that has nothing yet.
  private static let roundTripMs: UInt64 = 250

  var node: RepairingNode
  private var conducts: [PeerID: Conduct] = [:]

  var takesSnapshot: Bool { !node.core.overview.joining.isEmpty }
  var height: UInt64 { node.ledger.executed.height }

  init(_ peers: [UInt8: Conduct], settings: NodeCore.Settings = NodeCore.Settings()) throws {
    node = try RepairingNode(forgetting: settings)
    for number in peers.keys.sorted() { try link(number, peers[number]) }
  }

  mutating func link(_ number: UInt8, _ conduct: Conduct?, height: UInt64 = 5_000) throws {
    conducts[try RepairingNode.peer(number)] = conduct
    try node.link(number, height: height)
  }

  /// Lets time pass, in which each peer answers as is its conduct.
  mutating func run(seconds: UInt64) throws {
    for _ in 0..<seconds * 1_000 / Self.roundTripMs where height < 12 && !takesSnapshot {
      let requests = node.takeAsked()
      try node.pass(milliseconds: Self.roundTripMs)
      for (peer, height) in requests where conducts[peer] != .isSilent {
        let blocks = try node.sound.blocks(
          from: height, byteLimit: CatchUpCheck.responseBytesWanted)
        try node.answer(conducts[peer] == .gives ? blocks : [], from: height, peer)
      }
    }
  }
}

@Suite("A node takes a snapshot only where the history is safe, or lost (N10)")
struct WholeHistoryTests {
  @Test("An empty node executes every block, however far the others are")
  func replays() throws {
    var newcomer = try Newcomer([2: .gives, 3: .gives, 4: .gives])

    try newcomer.run(seconds: 5)

    #expect(newcomer.height == 12)
    #expect(newcomer.node.ledger.heldFrom == 1)
  }

  private var longChain: NodeCore.Settings {
    var settings = NodeCore.Settings()
    settings.longChain = 5_000
    return settings
  }

  @Test("A long chain's snapshot comes first, once two peers have shown the history")
  func snapshotFirst() throws {
    var newcomer = try Newcomer([2: .gives, 3: .lacks, 4: .gives], settings: longChain)

    try newcomer.run(seconds: 5)

    #expect(newcomer.takesSnapshot)
    #expect(newcomer.height == 0)
  }

  @Test(
    "While one peer alone has the history, a node is not back before it has that too",
    arguments: [false, true])
  func lastHolder(areOthersSilent: Bool) throws {
    let other: Newcomer.Conduct = areOthersSilent ? .isSilent : .lacks
    var newcomer = try Newcomer([2: other, 3: .gives, 4: other], settings: longChain)

    try newcomer.run(seconds: 60)

    #expect(newcomer.height == 12)
  }

  @Test(
    "The only peer with the blocks is found, also if it is the furthest",
    arguments: [2, 3, 4] as [UInt8], [5_000, 5_001] as [UInt64])
  func oneHolder(holder: UInt8, height: UInt64) throws {
    var newcomer = try Newcomer([2: .lacks, 3: .lacks, 4: .lacks].filter { $0.key != holder })
    try newcomer.link(holder, .gives, height: height)

    try newcomer.run(seconds: 10)

    #expect(newcomer.height == 12)
  }

  @Test("A peer that is away for minutes is waited for, and the status names it")
  func awayForMinutes() throws {
    var newcomer = try Newcomer([2: .lacks, 3: .lacks])
    try newcomer.run(seconds: 9 * 60)
    #expect(!newcomer.takesSnapshot)
    let away = newcomer.node.ledger.epoch.validators.validators.first {
      PeerID(key: $0.publicKey.encoded) == (try? RepairingNode.peer(4))
    }
    let words = newcomer.node.core.overview.missingBlock
    #expect(words.contains("waiting for \(try #require(away).name), and taking a snapshot"))

    try newcomer.link(4, .gives)
    try newcomer.run(seconds: 10)

    #expect(newcomer.height == 12)
    #expect(newcomer.node.core.overview.missingBlock.isEmpty)
  }

  @Test("An observer that the operator names is waited for like a validator")
  func namedObserver() throws {
    let settings = NodeCore.Settings(dialledPeers: [try RepairingNode.peer(5)])
    var newcomer = try Newcomer([2: .lacks, 3: .lacks, 4: .lacks], settings: settings)
    try newcomer.run(seconds: 60)

    try newcomer.link(5, .gives)
    try newcomer.run(seconds: 10)

    #expect(newcomer.height == 12)
  }

  @Test("One peer's word never leads to a snapshot, however long the others are away")
  func oneLiar() throws {
    var newcomer = try Newcomer([2: .lacks])

    try newcomer.run(seconds: 30 * 60)

    #expect(!newcomer.takesSnapshot)
  }

  @Test("If every peer lacks the first block, a snapshot is taken within seconds")
  func nobodyHasIt() throws {
    var newcomer = try Newcomer([2: .lacks, 3: .lacks, 4: .lacks])

    try newcomer.run(seconds: 5)
    #expect(!newcomer.takesSnapshot, "one answer without blocks may be an honest peer's")
    try newcomer.run(seconds: 15)

    #expect(newcomer.takesSnapshot)
  }

  @Test(
    "A peer that is dead or silent delays the snapshot by ten minutes", arguments: [true, false])
  func neverAnswers(isLinked: Bool) throws {
    var newcomer = try Newcomer([2: .lacks, 3: .lacks])
    if isLinked { try newcomer.link(4, .isSilent) }

    try newcomer.run(seconds: 10 * 60)
    #expect(!newcomer.takesSnapshot)
    try newcomer.run(seconds: 60)

    #expect(newcomer.takesSnapshot)
  }

  @Test("The blocks of a peer that is stuck far behind are taken only once it advances")
  func deadEnd() throws {
    var newcomer = try Newcomer([2: .lacks, 3: .lacks])
    try newcomer.link(4, .gives, height: 12)
    try newcomer.run(seconds: 60)
    #expect(newcomer.height == 0, "with blocks it could take no snapshot")

    try newcomer.node.tell(4, view: 1, height: 13)
    try newcomer.run(seconds: 10)

    #expect(newcomer.height == 12)
  }

  @Test("A node that lags takes no snapshot, and names a backup if no peer has its next block")
  func lagging() throws {
    var newcomer = try Newcomer([:])
    newcomer.node = try RepairingNode(resetTo: 3)
    for number: UInt8 in 2...4 { try newcomer.link(number, .lacks) }

    try newcomer.run(seconds: 15 * 60)

    #expect(!newcomer.takesSnapshot)
    #expect(newcomer.node.core.overview.missingBlock.contains("block 4: start a node that has it"))
  }
}
