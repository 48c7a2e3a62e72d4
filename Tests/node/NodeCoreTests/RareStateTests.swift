import LedgerStore
import TestLedger
import Testing

@testable import NodeCore

@Suite("A joining node gives up a state that perhaps only liars have (N10)")
struct RareStateTests {
  private let validators = (0..<3).map { PeerID(key: [$0]) }
  private let observer = PeerID(key: [9])
  private var joining = Joining()

  /// The first validator has offered a state.
  init() throws {
    var source = try TestLedger(TestWorld())
    for text in ["1", "2", "3"] { try source.put(("note", text)) }
    let offer = try Snapshot(try #require(try source.ledger.snapshot()), suite: source.world.suite)
    joining.begin(offer, from: validators[0], nowMs: 0)
  }

  private mutating func answer(_ peer: PeerID, hasState: Bool) {
    joining.ask(peer, for: [0], nowMs: 0)
    hasState ? joining.take(from: peer, nowMs: 0) : joining.lacks(peer, nowMs: 0)
    joining.leaveIfRare(among: validators, most: 1, nowMs: 0)
  }

  @Test("Parts from the one who offered it do not make up for two who lack it")
  mutating func rare() {
    answer(validators[1], hasState: false)
    answer(validators[0], hasState: true)
    answer(validators[2], hasState: false)

    #expect(joining.snapshot == nil)
    #expect(joining.free(validators, nowMs: 1) == Array(validators[1...]), "they are asked next")
  }

  @Test("One validator and any observers cannot make it give a state up")
  mutating func liar() {
    for peer in [validators[1], observer, validators[1]] { answer(peer, hasState: false) }

    #expect(joining.snapshot != nil)
  }

  @Test("Validators who lose the state by a restart do not undo what has come")
  mutating func restarted() {
    for hasState in [true, false] {
      for peer in validators[1...] { answer(peer, hasState: hasState) }
    }

    #expect(joining.snapshot != nil)
  }
}
