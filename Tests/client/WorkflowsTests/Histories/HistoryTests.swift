import Foundation
import Testing

@Suite struct HistoryTests {
  /// `YILIAN_SEEDS=1-2000` chooses the seeds.
  private static let seeds: ClosedRange<UInt64> = {
    let ends = (ProcessInfo.processInfo.environment["YILIAN_SEEDS"] ?? "").split(separator: "-")
      .compactMap { UInt64($0) }
    return (ends.min() ?? 1)...(ends.max() ?? 20)
  }()

  @Test func explore() async throws {
    let env = ProcessInfo.processInfo.environment
    let rules = UInt64(env["RULES"] ?? "") ?? 1
    if env["HONEST"] != nil {
      for t in Treatment.all {
        let history = try await History(.empty, rules: rules, canary: nil, seed: 1)
        history.world.treatments = [t]
        history.world.hasAllowance = true
        try await history.play(turns: 100)
        print(history.steps.joined(separator: "\n"), history.findings, history.world.lines)
      }
    }
    for seed in Self.seeds {
      let start = clock()
      do {
        let history = try await History.played(seed: seed, rules: rules)
        print("SEED", seed, history.dishonest, history.steps.count, (clock() - start) / 1000, "ms", history.findings.map { "\($0.kind)" })
        if env["STEPS"] != nil { print(history.steps.map { "  " + $0 }.joined(separator: "\n"), history.findings) }
      } catch { print("SEED", seed, "ERROR", error) }
    }
  }
}
