import Foundation
import TestSupport
import Testing

/// `YILIAN_SEEDS=1-2000` chooses the seeds of `guarded`. A single one also prints its history.
@Suite(.serialized, .enabled(if: TestRules.isNewest))
struct HistoryTests {
  @Test("No single member moves money or releases content")
  func guarded() async throws {
    for seed in chosenSeeds ?? 1...2 {
      let history = try await History.played(seed: seed, rules: TestRules.version)
      if chosenSeeds?.count == 1 { print(history.story) }
      let findings = history.findings.map(\.kind)
      #expect(findings.isEmpty, "seed \(seed): \(history.story)")
    }
  }

  @Test("Honest members pay the hospital and the patient", arguments: Treatment.all.indices)
  func honest(number: Int) async throws {
    let history = try await History(.empty, rules: TestRules.version, canary: nil, seed: 1)
    let treatment = Treatment.all[number]
    history.world.treatments = [treatment]
    try await history.play(turns: 50) { !$0.label.hasPrefix("submits") }
    try await history.play(turns: 50)
    let rest = treatment.fen - treatment.shareFen
    #expect(history.findings.isEmpty, "\(history.story)")
    #expect(history.paid(to: treatment.hospital) == treatment.shareFen, "\(history.story)")
    #expect([rest, rest / 2].contains(history.paid(to: treatment.patient)), "\(history.story)")
  }

  @Test("A seed repeats its history", arguments: 1...4 as ClosedRange<UInt64>)
  func repeated(seed: UInt64) async throws {
    let first = try await History.played(seed: seed, rules: TestRules.version).steps
    #expect(try await History.played(seed: seed, rules: TestRules.version).steps == first)
  }

  @Test(
    "Without any one guard, a history goes wrong",
    arguments: Canary.allCases)
  func canary(_ canary: Canary) async throws {
    try await find(
      canary.expected.kind, from: canary.expected.seed, rules: UInt64(TestRules.newest),
      canary: canary)
  }

  @Test("Under version 1 of the rules, contents leave without an event")
  func firstRules() async throws {
    try await find(.noEvent, from: 1, rules: 1, canary: nil)
  }

  /// With clients that pay under version 1, each of these seeds goes wrong in another way.
  @Test(
    "Under version 1, clients pay nothing wrongly and share nothing without a ground",
    arguments: [5, 12, 15, 22, 32, 53] as [UInt64])
  func heldUnderFirstRules(seed: UInt64) async throws {
    let history = try await History.played(seed: seed, rules: 1)
    // Only the contract can stop a dishonest member's own program.
    let open: [Finding.Kind] = [.noEvent, .forgedOrder]
    #expect(history.findings.allSatisfy { open.contains($0.kind) }, "\(history.story)")
  }

  /// A change of the steps gives each seed another history. The search then takes longer, and
  /// prints the seed to begin with.
  private func find(
    _ kind: Finding.Kind, from first: UInt64, rules: UInt64, canary: Canary?
  ) async throws {
    let seeds = first...first + 299
    for seed in seeds {
      let history = try await History.played(seed: seed, rules: rules, canary: canary)
      guard history.findings.contains(where: { $0.kind == kind }) else { continue }
      if seed != first {
        print("seed \(seed) finds \(kind) in \(canary.map { "\($0)" } ?? "version 1")")
      }
      return
    }
    Issue.record("no history of the seeds \(seeds) has \(kind)")
  }
}

extension History {
  fileprivate var story: String {
    let head = ["dishonest is '\(dishonest)'"] + findings.map { "\($0.kind) in \($0.words)" }
    return (head + steps.enumerated().map { "\($0 + 1). \($1)" }).joined(separator: "\n")
  }
}
