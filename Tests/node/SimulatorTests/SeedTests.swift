import Simulator
import TestSupport
import Testing

/// Whole networks under faults. `scripts/simulate` runs any number of them.
@Suite("Simulated networks")
struct SeedTests {
  /// `YILIAN_SEEDS=1-60` chooses them.
  static let seeds: ClosedRange<UInt64> = chosenSeeds ?? 1...2

  @Test(
    "Whatever goes wrong, nothing diverges, and all is executed once it heals", arguments: seeds)
  func run(seed: UInt64) throws { try run(SimulationOptions(seed: seed, inFull: true)) }

  private func run(_ options: SimulationOptions) throws {
    let outcome = try Simulation.run(options)
    guard !outcome.faults.isEmpty else { return }
    Issue.record("\(try Simulation.report(options))")
  }

  /// In the first four a validator voted before it took over a state, in the next two a peer
  /// offered its state twice, then a leader was to build on a block below the state, and in the
  /// last three a node went on with blocks while an offer was being judged.
  @Test(
    "Who takes over a state keeps its word, and blames nobody for a late answer",
    arguments: [97, 154, 193, 348, 3_810, 3_945, 59_618, 430_682, 431_040, 442_724]
      as [UInt64])
  func joins(seed: UInt64) throws { try run(SimulationOptions(seed: seed)) }

  @Test("A seed repeats a run to the last byte", arguments: [3, 11, 17, 29] as [UInt64])
  func repeats(seed: UInt64) throws {
    let options = SimulationOptions(seed: seed)
    #expect(try Simulation.run(options) == Simulation.run(options))
  }

  @Test("Another seed is another run")
  func differs() throws {
    let first = try Simulation.run(SimulationOptions(seed: 3))
    let second = try Simulation.run(SimulationOptions(seed: 4))
    #expect(first.digest != second.digest)
  }

  @Test("Seeds bring every size, every liar, changes of validators and every fault")
  func covers() {
    let all = (1...500 as ClosedRange<UInt64>).map {
      SimulationOptions(seed: $0, inFull: true)
    }
    #expect(all.contains { $0.isOnlySlow && $0.validators == 31 })
    #expect(all.contains { $0.lines != nil && $0.crashesMs > 0 })
    #expect(Set(all.map(\.validators)) == [1, 4, 5, 7, 10, 16, 31])
    #expect(all.contains { $0.steadyDelay != nil && $0.restartsAtMs > 0 })
    #expect(Set(all.flatMap { $0.disrupters.map(\.kind) }) == Set(Disruption.Kind.allCases))
    #expect(all.allSatisfy { $0.disrupters.count <= $0.maxFaulty })
    for keyPath in [
      \SimulationOptions.crashesMs, \.linkResetsMs, \.partitionsMs, \.pausesMs, \.clockStepsMs,
    ] {
      #expect(
        all.contains { $0[keyPath: keyPath] > 0 } && all.contains { $0[keyPath: keyPath] == 0 })
    }
    let changes = all.flatMap(\.changes)
    #expect(changes.contains { if case .add = $0 { true } else { false } })
    #expect(changes.contains { if case .remove = $0 { true } else { false } })
    #expect(changes.contains { if case .replace = $0 { true } else { false } })
    #expect(changes.contains { if case .memberKey = $0 { true } else { false } })
    #expect(all.contains { $0.upgrade == .decided } && all.contains { $0.upgrade == nil })
  }
}
