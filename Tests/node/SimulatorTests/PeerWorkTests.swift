import Simulator
import Testing

/// Validators that keep others busy with what costs them nothing.
@Suite("Liars that waste time")
struct PeerWorkTests {
  /// A network in which nothing goes wrong but what one validator says.
  private static func options(_ seed: UInt64, _ kind: Disruption.Kind?) -> SimulationOptions {
    var options = SimulationOptions(seed: seed)
    options.validators = 4
    options.observers = 2
    options.networkDelayMs = 200
    options.heartbeatMs = 1_000
    options.troubleMs = 20_000
    options.submissions = 30
    options.executionMs = 20
    options.disrupters = kind.map { [Disruption(validator: 1, kind: $0)] } ?? []
    options.calm()
    return options
  }

  @Test(
    "Nobody waits for long while old transactions come again and again",
    arguments: 1...6 as ClosedRange<UInt64>)
  func stale(seed: UInt64) throws {
    let calm = try Simulation.run(Self.options(seed, nil))
    let flooded = try Simulation.run(Self.options(seed, .stale))
    #expect(calm.faults == [] && flooded.faults == [])
    #expect(flooded.longestWaitMs < calm.longestWaitMs + 1_000)
  }

  @Test(
    "Observers are not left behind where a validator claims a height that nobody has",
    arguments: 1...6 as ClosedRange<UInt64>)
  func boast(seed: UInt64) throws {
    let options = Self.options(seed, .boast)
    let outcome = try Simulation.run(options)
    // K10 is one of them.
    if !outcome.faults.isEmpty { Issue.record("\(try Simulation.report(options))") }
    #expect(outcome.height > 10)
  }
}
