import Cryptography
import LedgerModel
import LedgerStore
import NodeCore
import TestLedger
import Testing
import Transport
import Wire

@testable import NodeAssembly

/// A node that sleeps after its first epoch, while the validators replace their keys.
private struct Sleeper {
  var own: TestLedger
  let allowed: AllowedPeers
  private let strangers: Strangers
  let now: Moment

  /// - Parameter hours: Since the chain began.
  init(hours: UInt64 = 1) throws {
    own = try Self.chain([[0, 1, 2, 4]])
    let now = Moment(wallMs: own.world.genesis.timeMs + hours * 3_600_000, steadyMs: 1_000)
    self.now = now
    allowed = try AllowedPeers(own.ledger, configured: [])
    strangers = Strangers(ledger: own.ledger, allowed: allowed) { now }
  }

  static func chain(_ elections: [[Int]]) throws -> TestLedger {
    var chain = try TestLedger(TestWorld(.intl, validators: 4))
    for next in elections {
      try chain.endEpoch(electing: next)
      try chain.put(("note", "\(next)"))
      try chain.put()
    }
    return chain
  }

  func key(_ number: Int) -> PeerKey { PeerKey(own.world.validatorKeys[number].publicKey.encoded) }

  /// Dials a peer with this key, which shows the links of a chain.
  /// - Returns: Whether the machine hears of it as a guest.
  func meets(_ number: Int, showing chain: TestLedger) throws -> Bool {
    let peer = key(number)
    guard allowed.mayProveItself(peer, at: now) else { return false }
    let offer = try #require(try chain.ledger.snapshot()).encoded
    var steps: [Strangers.Step] = []
    let status = LinkMessage(kind: PeerMessage.Kind.status.rawValue, payload: [])
    let answer = LinkMessage(kind: PeerMessage.Kind.snapshot.rawValue, payload: offer)
    for event in [LinkEvent.up(peer), .message(peer, status), .message(peer, answer)] {
      #expect(strangers.takes(event) { steps.append($0) })
    }
    #expect(steps.count == 2, "it is asked, and its answer is judged")
    strangers.judge(offer, of: peer) { steps.append($0) }
    return steps.contains { if case .tell(.guestUp) = $0 { true } else { false } }
  }
}

@Suite("An unknown key proves itself by its links between epochs (N15)")
struct StrangersTests {
  private let elections = [[0, 1, 2, 4], [5, 6, 7, 8], [9, 10, 11, 12]]

  @Test("A validator of today is let in and not served, and keys withdrawn since are refused")
  func present() throws {
    let node = try Sleeper()

    #expect(try node.meets(9, showing: Sleeper.chain(elections)))

    #expect(node.allowed.contains(node.key(9)))
    #expect(!node.allowed.isServed(node.key(9)))
    for withdrawn in [0, 4, 5] {
      #expect(!node.allowed.contains(node.key(withdrawn)))
      #expect(!node.allowed.mayProveItself(node.key(withdrawn), at: node.now))
    }
  }

  @Test("A shortened list is refused once it is a day old, or a longer one is known")
  func shortened() throws {
    let short = try Sleeper.chain(Array(elections.prefix(2)))
    let late = try Sleeper(hours: 25)
    #expect(try !late.meets(5, showing: short))
    #expect(late.allowed.refusal(at: late.now)?.contains("s old") == true)

    let early = try Sleeper()
    #expect(try early.meets(5, showing: short))
    #expect(try early.meets(9, showing: Sleeper.chain(elections)))
    #expect(!early.allowed.contains(early.key(5)))
    #expect(try !early.meets(6, showing: short))
  }

  @Test("A list that leaves the node's own epochs is refused, though a quorum signed it")
  func forked() throws {
    let node = try Sleeper()
    #expect(try !node.meets(9, showing: Sleeper.chain([[0, 1, 2, 5], [9, 10, 11, 12]])))
    #expect(node.allowed.refusal(at: node.now)?.contains("do not continue") == true)
    #expect(node.allowed.contains(node.key(0)))
  }

  @Test("A true list lets no other key in, nor one that the node's own ledger has withdrawn")
  func otherKey() throws {
    let node = try Sleeper()
    #expect(try !node.meets(20, showing: Sleeper.chain(elections)))
    #expect(!node.allowed.mayProveItself(node.key(20), at: node.now), "it rests")
    #expect(try !node.meets(3, showing: Sleeper.chain([[0, 1, 2, 4], [0, 1, 2, 3]])))
  }

  @Test("A node that follows the chain asks no stranger")
  func current() throws {
    let node = try Sleeper(hours: 0)
    #expect(!node.allowed.mayProveItself(node.key(9), at: node.now))
  }
}
