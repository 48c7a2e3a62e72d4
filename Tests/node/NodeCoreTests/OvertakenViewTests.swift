import BuiltinContracts
import Consensus
import Cryptography
import Execution
import LedgerModel
import LedgerStore
import TestLedger
import Testing

@testable import NodeCore

/// One peer's finalization can come before the others' votes and proposals of earlier views.
@Suite("A validator that is overtaken by a finalization waits for no status (N4)")
struct OvertakenViewTests {
  private let world: TestWorld
  private let blocks: [StoredBlock]
  private let peers: [PeerID]
  private let me: Int

  init() throws {
    let world = try TestWorld(validators: 4)
    var chain = try TestLedger(world)
    blocks = try (0..<3).map { _ in
      let block = try chain.block()
      try chain.commit(try chain.execute([], as: block), of: block)
      return block
    }
    self.world = world
    peers = chain.ledger.epoch.peers
    let leaders = blocks.map { world.genesis.validators.leader(epoch: 0, view: $0.header.view) }
    me = try #require((0..<4).first { !leaders.contains($0) })
  }

  private func start() throws -> NodeCore {
    let (suite, key) = (world.suite, world.validatorKeys[me])
    var core = try NodeCore(
      ledger: try TestLedger(world).ledger,
      executor: BlockExecutor(suite: suite, contracts: BuiltinContracts.all),
      identity: NodeCore.Identity(id: peers[me]) { (bytes) throws(CryptographyFault) in
        try suite.sign(bytes.span, with: key)
      },
      intake: NodeCore.Intake(take: { _, _, _ in ([], 0) }, isEmpty: { true }, isQuiet: { true }),
      settings: NodeCore.Settings())
    let links = peers.filter { $0 != peers[me] }.map(NodeCore.Event.linkUp)
    _ = try executed(after: [.start] + links, in: &core)
    return core
  }

  private func proposal(of block: StoredBlock) throws -> NodeCore.Event {
    let view = block.header.view
    let leader = world.genesis.validators.leader(epoch: 0, view: view)
    let subject = VoteSubject(
      epoch: 0, view: view, statement: .notarize(parentView: view - 3, block: block.header.hash))
    let vote = Vote(
      subject: subject, signer: leader, signature: try world.sign(subject, by: leader))
    return .message(.proposal(block.header, batches: block.batches, vote), from: peers[leader])
  }

  private func finalization() throws -> NodeCore.Event {
    .message(.certificate(try #require(blocks[2].finalization)), from: peers[(me + 1) % 4])
  }

  /// The blocks that are handed to execution, while no time passes.
  private func executed(after events: [NodeCore.Event], in core: inout NodeCore) throws -> [Digest]
  {
    for event in events {
      try core.handle(event, at: Moment(wallMs: world.genesis.timeMs + 5_000, steadyMs: 1_000))
    }
    return try core.flush().compactMap {
      if case .execute(let block) = $0 { block.block.header.hash } else { nil }
    }
  }

  @Test(
    "It delivers by the headers' parents, in whatever order they come",
    arguments: [[0, 1, 2], [2, 1, 0], [1, 0, 2]], 0...3)
  func anyOrder(order: [Int], placeOfFinalization: Int) throws {
    var core = try start()
    var events = try order.map { try proposal(of: blocks[$0]) }
    events.insert(try finalization(), at: placeOfFinalization)
    #expect(try executed(after: events, in: &core) == blocks.map(\.header.hash))
    #expect(!core.lacksFinalBlocks)
  }

  @Test("Another block of a leader is not delivered, and the true one is fetched")
  func otherBlock() throws {
    var core = try start()
    var fork = try TestLedger(world)
    try fork.put(("note", "1"))
    let other = try fork.block()
    let events = try [finalization()] + [blocks[0], other, blocks[2]].map(proposal)
    #expect(try executed(after: events, in: &core).isEmpty)
    #expect(core.lacksFinalBlocks)
  }
}
