import Cryptography
import LedgerModel
import LedgerStore
import NodeCore
import Simulator
import Storage
import Testing

/// What a node reads from its store for a peer.
@Suite("Answers to peers")
struct ServingTests {
  @Test("Few answers are read at a time for one peer, which keeps none from another")
  func bounded() throws {
    let world = try SimulatedWorld(validators: 1, nodes: 3)
    let ledger = try world.ledger(MemoryStore())
    var core = try BlockLimitTests.core(0, world, ledger)
    let moment = Moment(wallMs: world.genesis.timeMs + 10, steadyMs: 10)
    let peers = [1, 2].map { PeerID(key: world.key($0).publicKey.encoded) }
    let unknown = world.suite.hash(.query, [1])
    /// How many answers are read after so many requests.
    func answers(_ requests: Int, to peer: PeerID) throws -> Int {
      for _ in 0..<requests {
        try core.handle(.message(.batchRequest([unknown]), from: peer), at: moment)
      }
      return try core.flush().count { if case .serveBatches = $0 { true } else { false } }
    }
    try core.handle(.start, at: moment)
    for peer in peers { try core.handle(.linkUp(peer), at: moment) }
    #expect(try answers(100, to: peers[0]) == NodeCore.Bound.answersAtOnce)
    #expect(try answers(1, to: peers[1]) == 1)
    try core.handle(.served(10, to: peers[0]), at: moment)
    #expect(try answers(100, to: peers[0]) == 1)
    try core.handle(.served(NodeCore.Bound.servedBytesPerStatus, to: peers[0]), at: moment)
    #expect(try answers(100, to: peers[0]) == 0)
  }
}
