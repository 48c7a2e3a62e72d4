import BuiltinContracts
import ChainWorkflows
import ClaimWorkflows
import Foundation
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import TestSupport
import Testing

@testable import BureauStories
@testable import MemoryNation

@Suite struct ClaimTests {
  private static let name = "460000:R1"
  private let chain: MemoryChain

  init() async throws {
    chain = try MemoryChain()
    try await chain.recordInvoice()
    try await Bureau(chain).enter(.enrolment, "310", for: .person(MemoryChain.patient))
    let settlements = Checkout.fixtures.appending(path: "settlements")
    try await chain.record(
      Settlements.self, in: settlements.appending(path: "0009-4600202509065721519345.json"),
      count: 1)
    let claim = """
      {"name": "\(Self.name)", "person": "\(MemoryChain.patient)", "facts": {"business": "REMOTE", \
      "agency": "insurance-bureau", "insurance": "310", "date": 20251009, "totalFen": 29290, \
      "askedFen": 13181, "invoices": ["46060225:7766385917"], \
      "settlements": ["460000:4600202509065721519345"]}}
      """
    try await chain.record(Claims.self, [claim])
    try await chain.step("accept", Claims.asset(Self.name), as: "insurance")
  }

  @Test("The eligible part is the total less what the figures deduct")
  func figures() async throws {
    var claim = AssessClaim(Self.name)
    claim.decision = .of("insurance")
    claim.costs = .figures(overLimitFen: 1_000, classBFen: 200, uncoveredFen: 90)
    claim.typedFen = 5_000
    let (plan, result) = try await claim.prepare(in: chain["insurance"])
    #expect(result.assessment.eligibleFen == 28_000)
    try await chain["insurance"].submit(plan)
    #expect(try await state().grantedFen == 5_000)
  }

  @Test("A claim with invoices is never granted what it asks by default")
  func noGuess() async throws {
    let code = try await refusal {
      _ = try await AssessClaim(Self.name).prepare(in: chain["insurance"])
    }
    #expect(code == "application.no_policy")
  }

  @Test(
    "Approving posts the grant on the invoice in the same transaction, and only once",
    .enabled(if: TestRules.isNewest))
  func approval() async throws {
    try await review(grantingFen: 5_000)
    let reviewer = chain["review-2"]
    let plan = try await reviewer.approve(claim: Self.name, .of("review-2"))
    #expect(plan.calls.map(\.method) == ["post", "approve"])
    try await reviewer.submit(plan)
    let again = try await reviewer.attempt(reviewer.approve(claim: Self.name, .of("review-2")))
    #expect(again.outcome.already)
    #expect(try await chain.invoiceState().postedFen == 5_000)
  }

  @Test(
    "A reviewer who may not post approves only after the posting", .enabled(if: TestRules.isNewest))
  func postingFirst() async throws {
    try await review(grantingFen: 5_000)
    let (handler, reviewer) = (chain["insurance"], chain["review-3"])
    let approve = {
      _ = try await reviewer.submit(reviewer.approve(claim: Self.name, .of("review-3")))
    }
    #expect(try await refusal(of: approve) == "claim.not_posted")
    for wasLeft in [true, false] {
      let posted = try await handler.post(claim: Self.name, over: nil) { plan, _ in
        try await handler.submit(plan)
      }
      #expect(posted == wasLeft)
    }
    try await approve()
    #expect(try await state().status == .approved)
  }

  private func state() async throws -> ClaimState {
    try await chain.ledger.existing(ClaimState.self, Claims.asset(Self.name))
  }

  private func review(grantingFen fen: Int64) async throws {
    var claim = AssessClaim(Self.name)
    claim.decision = .of("insurance")
    claim.typedFen = fen
    try await chain["insurance"].submit(claim.prepare(in: chain["insurance"]).plan)
    try await chain.step("review", Claims.asset(Self.name), as: "review-1")
  }
}
