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
}
