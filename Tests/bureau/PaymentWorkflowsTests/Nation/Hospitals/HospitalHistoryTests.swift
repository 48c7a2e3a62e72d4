import TestSupport
import Testing

@testable import MemoryNation

/// `YILIAN_SEEDS=1-200` chooses the seeds of `slips`. One that fails prints its refusals.
@Suite(.serialized, .judged) struct HospitalHistoryTests {
  @Test(
    "Despite slips, each hospital gets its due, and each city pays its own insured's",
    arguments: chosenSeeds ?? 1...2)
  func slips(seed: UInt64) async throws {
    let history = try await HospitalHistory(seed: seed)
    let nation = history.story.nation
    do { try await history.play() } catch { nation.judge.note(.unexpected, "\(error)") }
    let told = nation.history.prefix(1) + nation.history.filter { $0.contains("is refused") }
    #expect(nation.judge.findings == [], "\(told.joined(separator: "\n"))")
  }

  @Test("The refusal of a row that is a hundred times too large names that row")
  func kept() async throws { try await slips(seed: 183) }

  @Test("The end of a repeated settlement's row is no favour to the stay that it repeated")
  func keptTwin() async throws { try await slips(seed: 6_004) }

  @Test("Fifty seeds draw each slip of each record")
  func drawn() {
    let slips = (1...50 as ClosedRange<UInt64>).flatMap { seed in
      var random = SeededGenerator(seed: seed)
      return HospitalHistory.slips(drawnBy: &random)
    }
    #expect(Set(slips) == Set(HospitalHistory.Slip.all))
  }
}
