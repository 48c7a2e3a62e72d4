import Consensus
import NodeCore
import Simulator
import Testing

/// A simulator that does not notice a broken rule is no test of it.
@Suite("Rules broken on purpose")
struct CanaryTests {
  struct Canary: CustomStringConvertible, Sendable {
    let sabotage: NodeCore.Sabotage
    /// Where to begin, so that rare ones do not take minutes.
    var first: UInt64 = 1
    /// Seeds within which it must be noticed: some four times as many as it took.
    let bound: UInt64
    var description: String { "\(sabotage)" }
  }

  static let canaries: [Canary] = [
    Canary(sabotage: .consensus(.voteTwice), first: 20, bound: 50),
    Canary(sabotage: .consensus(.nullifyAndFinalize), bound: 8),
    Canary(sabotage: .consensus(.quorumTooSmall), bound: 8),
    Canary(sabotage: .consensus(.ignoreNullifications), first: 110, bound: 500),
    Canary(sabotage: .consensus(.finalizeUncertified), bound: 12),
    Canary(sabotage: .consensus(.outliveEpoch), bound: 52),
    Canary(sabotage: .consensus(.neverRepeat), first: 250, bound: 500),
    Canary(sabotage: .consensus(.loseTimer), bound: 8),
    Canary(sabotage: .skipJournal, bound: 200),
    Canary(sabotage: .skipSync, bound: 200),
    Canary(sabotage: .voteWithoutData, bound: 60),
    Canary(sabotage: .concealLies, first: 30, bound: 60),
    Canary(sabotage: .askOnce, bound: 12),
  ]

  @Test("Each is noticed within its seeds", arguments: canaries)
  func isNoticed(_ canary: Canary) throws {
    let found = try (canary.first...canary.bound).first { seed in
      var options = SimulationOptions(seed: seed)
      options.sabotage = canary.sabotage
      return try !Simulation.run(options).faults.isEmpty
    }
    #expect(found != nil)
  }
}
