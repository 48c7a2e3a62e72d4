import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Each test has a gate with no other row than one by which the bills bound the money.
@Suite(.judged) struct BillBoundTests {
  /// The refusal of the last review.
  private func refusal(
    of name: String, in story: PointStory, _ decision: Decision = .of("review-2"),
    by cause: String = "claim.above_bills"
  ) async throws -> String? {
    var claim = try #require(try story.bureau.claim(name))
    claim.status = .reviewed
    var gate = try await ClaimGate(
      .approve, decision, claims: [(name, claim)], in: story.chain["review-2"])
    gate.rows.removeAll { $0.cause != cause }
    guard case .failure(let error) = try await gate.verdict(on: claim, named: name).plan else {
      return nil
    }
    return "\(error)"
  }

  private func adjustment(in story: PointStory) async throws -> String {
    try await #require(story.claim().rows.last?.claimName)
  }

  @Test("A slip in the bed days is stopped", arguments: [3_000, 60])
  func bedDays(days: Int) async throws {
    let story = try await PointStory.alone()
    try await story.group("\(story.settle(4_000, 2_800)),KF,\(days),")
    let expected = days > 60 ? "gets 1498800.00 yuan for 2025, on bills of 4000.00" : "five times"
    let cause = days > 60 ? "claim.above_bills" : "claim.above_bill"
    let found = try await refusal(of: adjustment(in: story), in: story, by: cause)
    #expect(found?.contains(expected) == true)
  }

  @Test("A value that spreads a year's budget over one stay is stopped")
  func earlyValue() async throws {
    let story = try await PointStory.alone(PointStory.plain(budget: "750000,85%,15%"))
    try await story.group("\(story.settle(10_000, 7_000)),G1,,")
    try await story.value()
    #expect(
      try await refusal(of: adjustment(in: story), in: story)?.contains("on bills of") == true)
  }

  @Test("A typed year is stopped, also if a prepayment has paid it", arguments: [0, 240_000_000])
  func typedYear(prepaidFen: Int64) async throws {
    let story = try await PointStory.alone(nil)
    try await story.settle(44_000, 30_000)
    try await story.approveAll()
    if prepaidFen > 0 {
      let prepayment = try await story.type("PREPAYMENT", prepaidFen, basis: "task/460000:Z1")
      #expect(try await refusal(of: prepayment, in: story) == nil)
      try await story.pass(prepayment)
    }
    let clearing = try await story.type(
      "CLEARING", 240_000_000 - prepaidFen, basis: story.typeYear(243_000_000))
    #expect(try await refusal(of: clearing, in: story)?.contains("gets 2430000.00 yuan") == true)
  }

  @Test("The bound is 1.5 times the bills of all insurances, and 50,000 yuan")
  func limit() async throws {
    let story = try await PointStory.alone(nil)
    try await story.settle(10_000, 7_000)
    try await story.settle(20_000, 9_000) {
      $0.insurance = "390"
      $0.funds = ["390100": 900_000]
    }
    try await story.approveAll()
    for (fen, passes) in [(7_900_000, true), (7_900_001, false)] as [(Int64, Bool)] {
      let name = try await story.type("MANUAL", fen, basis: "task/460000:M\(fen)")
      #expect(try await (refusal(of: name, in: story) == nil) == passes)
      var decision = Decision.of("review-2")
      decision.despiteDifferences = true
      #expect(try await (refusal(of: name, in: story, decision) == nil) == passes)
      decision.institutions = [PointStory.a]
      #expect(try await refusal(of: name, in: story, decision) == nil)
    }
  }
}
