import LedgerModel
import TestSupport
import Testing

@testable import BuiltinContracts

/// A claim of 100 fen was paid again, and then the bank found that its first payment was made.
@Suite(.enabled(if: TestRules.reach(3)))
struct RepaymentTests {
  private var chain: TestChain

  init() throws {
    chain = try .money(rules: TestRules.atLeast(3))
    try chain.givenApproved("1")
    try chain.givenBatch("A", of: ["1"], .ordered)
    try chain.given("bank", chain.report("A", failed: ["1"]))
    try chain.givenPaid("1", in: "B")
    try chain.given("bank", chain.correct("1", in: "A", to: .paid))
  }

  @Test("The second payment comes back in instalments")
  mutating func instalments() throws {
    #expect(try owed(afterRepaying: 30, as: "R", on: "A-1") == 70)
    #expect(try owed(afterRepaying: 70, as: "S", on: "A-1.2") == 0)
  }

  @Test("A repayment that corrects another claim does not also end this debt")
  mutating func once() throws {
    try chain.givenApproved("2")
    try chain.givenPaid("2", in: "C")
    #expect(try owed(afterRepaying: 100, as: "R", on: "A-1", correcting: "460100:2") == 100)
  }

  @Test("A write-off ends when the bank returns the payment")
  mutating func writeOff() throws {
    var call = ClaimWriteOff()
    (call.record, call.amountFen, call.reason) = (TestChain.name("1"), 100, "unreachable")
    for member in ["handler", "first"] {
      try chain.given(member, chain.call("claim", "writeOff", call))
    }
    #expect(try chain.claimed("1").debt.writtenOffFen == 100)
    try chain.given("bank", chain.correct("1", in: "A", to: .bounced))
    #expect(try chain.claimed("1").debt.writtenOffFen == 0)
  }

  private mutating func owed(
    afterRepaying fen: Int64, as name: String, on payment: String, correcting other: String = ""
  ) throws -> Int64 {
    try chain.givenApproved(
      chain.claim(name, .recovery, -fen) {
        ($0.basis, $0.corrects) = ("payment/\(TestChain.name(payment))", other)
      })
    try chain.givenPaid(name, in: name)
    var check = ClaimCheckDebt()
    check.record = TestChain.name("1")
    _ = try chain.submit("handler", chain.call("claim", "checkDebt", check))
    return try chain.claimed("1").owedFen
  }
}
