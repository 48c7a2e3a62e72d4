import LedgerModel
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// A hospital's January is approved with two settlements of 60 yuan, and one is refunded.
@Suite(.enabled(if: TestRules.reach(3)))
struct ClearedDebtTests {
  private var chain: TestChain

  init() throws {
    chain = try .money(rules: TestRules.atLeast(3))
    for number in ["1", "2"] { try chain.given("centre", chain.settle(number)) }
    try chain.givenApproved(chain.claim("M", .month, 12_000))
    try chain.given("centre", chain.take("settlement", "refund", "S1"))
    try chain.givenConfirmed("G", .grouping, ["due": 6_000])
  }

  @Test("A clearing takes over the year's debts, a later refund is a new one, and none is lost")
  mutating func cleared() throws {
    try clear(-6_000)
    #expect(try owed() == 0 && chain.claimed("C").owedFen == 6_000)
    try chain.given("centre", chain.take("settlement", "refund", "S2"))
    #expect(try owed() == 6_000)
    try chain.given("third", chain.take("claim", "annulReview", "C", reason: "wrong"))
    #expect(try owed() == 12_000 && chain.claimed("C").owedFen == 0)
  }

  @Test("A clearing does not take again what a month of another year has set off")
  mutating func otherYear() throws {
    try chain.given("centre", chain.settle("3") { $0.facts.date = 20_251_205 })
    try chain.given("handler", chain.claim("D", .month, 6_000) { $0.period = 202_512 })
    try chain.given("handler", chain.take("claim", "accept", "D"))
    var assess = try ClaimAssess(strict: chain.assess("D", 0).arguments, limit: 1_024)
    assess.setOffs = try debtor().months
    try chain.given("handler", chain.call("claim", "assess", assess))
    try chain.given("first", chain.take("claim", "review", "D"))
    try chain.given("second", chain.approve("D"))
    try clear(0)
    #expect(try owed() == 0 && chain.claimed("C").isGranted)
  }

  private mutating func clear(_ fen: Int64) throws {
    try chain.givenApproved(chain.claim("C", .clearing, fen) { $0.basis = "statement/460100:G" })
  }

  private func debtor() throws -> ClaimDebtor {
    try chain.value(ClaimContract.debtor(TestChain.hospital, insurance: "310"))
  }

  private func owed() throws -> Int64 { try debtor().months.fen }
}
