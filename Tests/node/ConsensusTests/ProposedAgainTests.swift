import Cryptography
import LedgerModel
import Testing

@testable import Consensus

/// A certified block that no view has made final yet is proposed again, seen by number 2 of four,
/// which leads view 2.
@Suite("Blocks proposed again")
struct ProposedAgainTests {
  /// View 1 certified a block.
  private func certified(_ me: Int = 2) throws -> (Replica, Proposal) {
    var replica = try replica(4, me: me)
    _ = replica.handle(.start)
    let block = try proposal(1, on: 0, 1)
    _ = replica.handle(.certificate(try certificate(block.notarize, by: [0, 1, 3])))
    _ = replica.handle(verdict(on: block))
    return (replica, block)
  }

  @Test("A driver that may not build a child answers with the parent, which is proposed again")
  func leads() throws {
    var (replica, block) = try certified()
    let again = try proposal(2, on: 1, 1)
    let effects = replica.handle(.proposalBuilt(view: 2, block: block.block, endsEpoch: false))
    #expect(effects.records == [.vote(again.notarize)])
    #expect(effects.subjects == [again.notarize])
  }

  @Test("A follower notarizes it without verifying; afterwards it still takes a child of it")
  func follows() throws {
    var (replica, block) = try certified(3)
    let again = try proposal(2, on: 1, 1)
    let effects = replica.handle(.vote(try vote(again.notarize, by: 2)))
    #expect(effects.subjects == [again.notarize])
    _ = replica.handle(.certificate(try certificate(again.notarize, by: [0, 1, 2])))
    #expect(
      replica.handle(.proposalBuilt(view: 3, block: try digest(3), endsEpoch: false)).subjects
        == [try proposal(3, on: 2, 3).notarize])
    #expect(block.block == again.block)
  }

  @Test("It is given out once, also if both views finalize it, and its child comes after it")
  func isDeliveredOnce() throws {
    var (replica, block) = try certified(3)
    let again = try proposal(2, on: 1, 1)
    let child = try proposal(3, on: 2, 3)
    var given: [Digest] = []
    let subjects = [
      again.notarize, block.finalize, again.finalize, child.notarize, child.finalize,
    ]
    for subject in subjects {
      let proof = try certificate(subject, by: [0, 1, 2])
      for case .finalized(let blocks, _) in replica.handle(.certificate(proof)) {
        given += blocks
      }
    }
    #expect(given == [block.block, child.block])
    #expect(!replica.hasEnded)
  }

  @Test("Only the child's certificate is known: the block in between is not given out again")
  func skipsWhatIsDelivered() throws {
    var (replica, block) = try certified(3)
    let again = try proposal(2, on: 1, 1)
    let child = try proposal(3, on: 2, 3)
    _ = replica.handle(.certificate(try certificate(block.finalize, by: [0, 1, 2])))
    _ = replica.handle(.certificate(try certificate(again.notarize, by: [0, 1, 2])))
    let final = try certificate(child.finalize, by: [0, 1, 2])
    #expect(replica.handle(.certificate(final)).contains(.finalized([child.block], final)))
  }

  @Test("What the epoch began with is not proposed in it")
  func notTheBeginning() throws {
    var replica = try replica(4, me: 2)
    _ = replica.handle(.start)
    let beginning = Proposal(epoch: 0, view: 1, parentView: 0, block: try digest(0xff))
    #expect(replica.handle(.vote(try vote(beginning.notarize, by: 1))).subjects == [])
  }

  @Test("Votes signed again at the start are there for whoever links later")
  func repeatsToPeers() throws {
    let block = try proposal(1, on: 0, 1)
    var replica = Replica(
      configuration: try configuration(4, me: 2),
      journal: [.vote(block.notarize), .vote(nullify(1))],
      lastFinalized: Tip(view: 0, block: try digest(0xff)))
    #expect(replica.unsettledVotes == [])
    for subject in replica.handle(.start).subjects {
      _ = replica.handle(.vote(try vote(subject, by: 2)))
    }
    #expect(replica.unsettledVotes.map(\.subject) == [block.notarize, nullify(1)])
  }

  @Test("Waits follow the measured delay, and one that began in a slow phase ends with it")
  func adapts() throws {
    var replica = try replica(4, me: 2)
    _ = replica.handle(.start)
    _ = replica.handle(.workWaiting(true))
    #expect(replica.handle(.delayMeasured(800)) == [])
    let block = try proposal(1, on: 0, 1)
    let arrived = replica.handle(.vote(try vote(block.notarize, by: 1)))
    #expect(arrived.first == .armTimer(.advance, view: 1, milliseconds: 1_600))
    #expect(
      replica.handle(.delayMeasured(100)) == [.armTimer(.advance, view: 1, milliseconds: 200)])
  }
}
