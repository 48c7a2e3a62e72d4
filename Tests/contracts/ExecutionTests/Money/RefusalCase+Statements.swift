import LedgerModel
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  /// A story on the chain of those who handle money.
  static func money(
    _ title: String, _ code: Refusal.Code, _ field: String, _ value: String, by member: String,
    given: @escaping @Sendable (inout TestChain) throws -> Void = { _ in },
    when: @escaping @Sendable (TestChain) throws -> Request
  ) -> RefusalCase {
    RefusalCase(
      title, code, field: field, value: value, by: member,
      given: { chain in
        chain = try .money()
        try given(&chain)
      }, when: when)
  }

  static let statements: [RefusalCase] = [
    money(
      "Paid and failed make the total of a payment form", StatementContract.sumsDiffer,
      "facts.lines", "total 100, not 90", by: "handler",
      when: { $0.issue("1", .paymentForm, ["total": 100, "paid": 70, "failed": 20]) }),
    money(
      "No more bounces than was paid", StatementContract.sumsDiffer, "facts.lines",
      "bounced 71, not 70", by: "handler",
      when: { $0.issue("1", .paymentForm, ["total": 70, "paid": 70, "bounced": 71]) }),
    money(
      "Ratios that do not make the whole share nothing", StatementContract.sumsDiffer,
      "facts.lines", "share count 9999, not 10000", by: "handler",
      when: {
        $0.issue(
          "1", .gapShare, ["gap": 10, "share.a": 5, "share.b": 5], counts: [0, 5_000, 4_999])
      }),
    money(
      "A statement names each item once", Records.malformed, "facts.lines", "a twice",
      by: "handler", when: { $0.issue("1", .finding, ["a": 1, "a": 1]) }),
    money(
      "A statement goes to somebody who can answer", StatementContract.unknownRecipient,
      "facts.recipient", "H9", by: "handler", when: { $0.issue("1", .finding, to: "H9", ["a": 1]) }),
    money(
      "A recipient has three days", StatementContract.due, "facts.due_ms",
      "\(TestChain.start + TestChain.day), the block has \(TestChain.start)", by: "handler",
      when: { $0.issue("1", .finding, ["a": 1]) { $0.dueMs = TestChain.start + TestChain.day } }),
    money(
      "A rival does not find out a hospital's sums by trying", .otherRegister, "facts.recipient",
      "hospital-1, of fund", by: "usurper",
      when: { $0.issue("520000:1", .ledger, ["totalFen": 1]) }),
    money(
      "An issuer does not confirm for its recipient", .otherRegister, "record", "460100:1",
      by: "handler", given: { try $0.given("handler", $0.issue("1", .finding, ["a": 1])) },
      when: { $0.take("statement", "confirm", "1") }),
    money(
      "Who disputes says why", StatementContract.noReason, "reason", "none", by: "hospital",
      given: { try $0.given("handler", $0.issue("1", .finding, ["a": 1])) },
      when: { $0.take("statement", "dispute", "1") }),
    money(
      "Nothing is upheld while its recipient can answer", StatementContract.notDue, "facts.due_ms",
      "\(TestChain.start + 7 * TestChain.day)", by: "first",
      given: { try $0.given("handler", $0.issue("1", .finding, ["a": 1])) },
      when: { $0.take("statement", "uphold", "1") }),
    money(
      "A statement on which a claim rests is not annulled", Records.inUse, "claim", "460100:R",
      by: "g-fund",
      given: { chain in
        try chain.givenConfirmed("F", .finding, ["a": 50])
        try chain.givenApproved(
          chain.claim("R", .recovery, -50, ofHospital: true) { $0.basis = "statement/460100:F" })
        try chain.givenAnnulment(of: TestChain.asset("statement", "F"))
      }, when: { $0.annul(TestChain.asset("statement", "F")) }),
    money(
      "Nobody gets an archive unasked", ArchiveContract.notAccepted, "statement",
      "460100:H: handOver for hospital-1, issued, 0 of 1 used", by: "desk",
      given: {
        try $0.given("desk", $0.file("1"))
        try $0.given("handler", $0.issue("H", .handOver, ["A1": 0], counts: [1]))
      }, when: { try $0.transfer("1", to: "hospital", under: "H") }),
    money(
      "A hand-over is good for as many archives as it counts", ArchiveContract.notAccepted,
      "statement", "460100:H: handOver for hospital-1, confirmed, 1 of 1 used", by: "desk",
      given: {
        for number in ["1", "2"] { try $0.given("desk", $0.file(number)) }
        try $0.givenConfirmed("H", .handOver, ["A1": 0], counts: [1])
        try $0.given("desk", $0.transfer("1", to: "hospital", under: "H"))
      }, when: { try $0.transfer("2", to: "hospital", under: "H") }),
    money(
      "An archive that was handed over is not taken back", Records.notOwner, "member", "desk",
      by: "desk",
      given: {
        try $0.given("desk", $0.file("1"))
        try $0.givenConfirmed("H", .handOver, ["A1": 0], counts: [1])
        try $0.given("desk", $0.transfer("1", to: "hospital", under: "H"))
      }, when: { try $0.file("1", version: 2) }),
    money(
      "A hand-over is good for who confirmed it", ArchiveContract.notAccepted, "statement",
      "460100:H: handOver for hospital-1, confirmed, 0 of 1 used", by: "desk",
      given: {
        try $0.given("desk", $0.file("1"))
        try $0.givenConfirmed("H", .handOver, ["A1": 0], counts: [1])
      }, when: { try $0.transfer("1", to: "clinic", under: "H") }),
  ]
}
