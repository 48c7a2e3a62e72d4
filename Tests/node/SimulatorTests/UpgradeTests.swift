import Simulator
import Testing

/// A release that executes a method differently comes to the nodes one after the other, while
/// clients go on.
@Suite("Upgrades under load")
struct UpgradeTests {
  /// A network in which nothing goes wrong but that its nodes are replaced.
  private static func options(_ seed: UInt64, _ upgrade: Upgrade) -> SimulationOptions {
    var options = SimulationOptions(seed: seed)
    options.validators = 4
    options.observers = 1
    options.disrupters = []
    options.submissions = 40
    options.changes = upgrade == .decided ? [.rules(2)] : []
    options.crashesMs = 0
    options.partitionsMs = 0
    options.upgrade = upgrade
    return options
  }

  @Test("New rules begin at one height for all, whoever was upgraded before the vote")
  func decided() throws {
    var notes: [UInt64: Int] = [:]
    for seed in 1...6 as ClosedRange<UInt64> {
      let outcome = try Simulation.run(Self.options(seed, .decided))
      #expect(outcome.faults == [], "seed \(seed)")
      notes.merge(outcome.notes, uniquingKeysWith: +)
    }
    #expect(notes[1, default: 0] > 0 && notes[2, default: 0] > 0)
  }

  @Test("The same release without a version splits the network, and that is noticed")
  func careless() throws {
    let found = try (1...6 as ClosedRange<UInt64>).first { seed in
      try !Simulation.run(Self.options(seed, .careless)).faults.isEmpty
    }
    #expect(found != nil)
  }
}
