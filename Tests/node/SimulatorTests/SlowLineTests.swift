import NodeCore
import Simulator
import Testing

@Suite("Lines with a speed carry nothing large twice (N12)")
struct SlowLineTests {
  private func options(_ megabits: [Int], _ bytes: [Int], seed: UInt64) -> SimulationOptions {
    var options = SimulationOptions(seed: seed)
    options.calm()
    options.validators = 4
    options.observers = 0
    options.disrupters = []
    options.upgrade = nil
    options.networkDelayMs = 500
    options.troubleMs = 20_000
    options.executionMs = 20
    options.historyLostAt = .max
    options.keepsLinks = true
    options.lines = LineOptions(megabitsPerSecond: megabits, delayMs: 15, transactionBytes: bytes)
    return options
  }

  @Test("An import reaches each validator once", arguments: [1, 2] as [UInt64])
  func importing(seed: UInt64) throws {
    let options = options([2], [900_000, 900_000], seed: seed)
    #expect(options.isOnlySlow)
    #expect(try Simulation.run(options).faults == [])
  }

  @Test("A node on a slow line fetches each block once", arguments: [1, 2] as [UInt64])
  func catchingUp(seed: UInt64) throws {
    var options = options([100, 100, 100, 100, 1], [900_000, 900_000], seed: seed)
    options.observers = 1
    #expect(try Simulation.run(options).faults == [])
  }

  @Test("A validator on a slow line gets each batch once, while the others go on without it")
  func laggard() throws {
    let options = options([100, 100, 100, 2], Array(repeating: 900_000, count: 4), seed: 3)
    #expect(try Simulation.run(options).faults == [])
  }

  @Test("So does one whose vote the others need")
  func neededLaggard() throws {
    var options = options([100, 100, 100, 2], Array(repeating: 1_900_000, count: 2), seed: 3)
    options.disrupters = [Disruption(validator: 1, kind: .dead)]
    #expect(try Simulation.run(options).faults == [])
  }

  /// A leader waits for a final block's batch on an idle chain; a late node's second peer is a
  /// little behind its first; an observer's batch reaches a late validator, or a chain that stands;
  /// a block comes just after its certificate.
  @Test(
    "Late nodes cause no copy",
    arguments: [4_083, 8_051, 8_474, 8_240, 8_603, 10_111, 10_323] as [UInt64])
  func lateNodes(seed: UInt64) throws {
    let options = SimulationOptions(seed: seed, inFull: true)
    #expect(options.isOnlySlow)
    #expect(try Simulation.run(options).faults == [])
  }

  @Test("Thirty-one validators share one author's line")
  func many() throws {
    var options = options([10], [400_000], seed: 4)
    options.validators = 31
    options.submissions = 3
    options.troubleMs = 4_000
    #expect(try Simulation.run(options).faults == [])
  }

  @Test(
    "A peer that drips its answers keeps no observer from the chain",
    arguments: [1_000, 20_000, 80_000])
  func dripping(bytesPerSecond: Int) throws {
    var options = options([100], Array(repeating: 900_000, count: 4), seed: 5)
    options.observers = 2
    options.disrupters = [Disruption(validator: 1, kind: .drip)]
    options.lines?.dripBytesPerSecond = bytesPerSecond
    let outcome = try Simulation.run(options)
    #expect(outcome.faults == [])
    #expect(outcome.observersLateMs < 30_000)
  }

  @Test("The judge notices a node whose deadlines do not follow the bytes")
  func canary() throws {
    var options = options([100, 100, 100, 100, 1], [900_000, 900_000], seed: 1)
    options.observers = 1
    options.sabotage = .ignoreProgress
    #expect(try Simulation.run(options).faults.contains { $0.hasPrefix("K11") })
  }

  @Test("Late nodes take a snapshot and fetch its history, whatever goes wrong meanwhile")
  func histories() throws {
    let all = (1...200 as ClosedRange<UInt64>).map { SimulationOptions(seed: $0, inFull: true) }
    let chosen = all.filter { $0.longChain < .max && $0.latePercent == 30 && $0.validators <= 7 }
    let outcomes = try chosen.prefix(5).map(Simulation.run)
    #expect(outcomes.flatMap(\.faults) == [])
    #expect(outcomes.contains { $0.historiesFetched > 0 })
  }
}
