import BuiltinContracts
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.enabled(if: TestRules.isNewest))
struct MonthApprovalTests {
  @Test("A month is approved only once its invoice's own chain knows the fund's share")
  func waitsForOrigin() async throws {
    // Version 3 leaves the settlement out of the claim: see `OriginReservationTests`.
    let history = try await History(.empty, rules: 2, canary: nil, seed: 1)
    let treatment = Treatment.all[3]
    history.world.treatments = [treatment]
    try await history.play(turns: 20) { step in
      !["submits", "claims", "uploads"].contains(where: step.label.hasPrefix)
    }
    let (handler, reviewer) = (history.network["insurance"], history.network["review-2"])
    let name = "\(treatment.settlement.prefix(6)):M"
    try await handler.submit(
      handler.claimMonth(
        name, institution: treatment.institution, insurance: "310", period: treatment.date / 100,
        updates: false
      ).plan)
    func refusals(of step: String, by session: Session) async throws -> Int {
      try await session.step(step, withClaims: [name], .of(session.identity.member)) { _, _ in }
    }
    #expect(try await refusals(of: "accept", by: handler) == 0)
    #expect(try await refusals(of: "assess", by: handler) == 0)
    #expect(try await refusals(of: "review", by: history.network["review-1"]) == 1)
    // An earlier release took the first review without the share.
    try await history.province.step("review", Claims.asset(name), as: "review-1")
    try history.province.move()

    await #expect(throws: Objection.self) {
      try await reviewer.approve(claim: name, .of("review-2"))
    }
    await #expect(throws: Objection.self) {
      try await reviewer.decide(claim: name, .of("review-2"))
    }
    #expect(try await refusals(of: "approve", by: reviewer) == 1)
    try await handler.submit(
      handler.upload(settlement: treatment.settlement, revokes: false, over: History.toFinance))
    #expect(try await refusals(of: "approve", by: reviewer) == 1)
    try await history.play(turns: 4) { $0.member.hasSuffix("router") }

    #expect(try await refusals(of: "approve", by: reviewer) == 0)
    #expect(try await history.month(of: treatment).claimedFen == treatment.shareFen)
  }
}
