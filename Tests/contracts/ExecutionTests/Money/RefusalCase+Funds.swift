import LedgerModel
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  static let funds = openBatches + orderedBatches

  private static let openBatches: [RefusalCase] = [
    money(
      "A batch goes to a bank that can answer", FundContract.unknownBank, "facts.bank", "nobody",
      by: "treasurer", when: { try $0.generate("B", count: 1, 1) { $0.bank = "nobody" } }),
    money(
      "A claim is in one payment at a time", FundContract.notApproved, "claim/460100:1",
      "paying in 460100:B-1", by: "treasurer",
      given: {
        try batch(.generated)(&$0)
        try $0.given("treasurer", $0.generate("C", count: 1, 100))
      }, when: { try $0.add(["1"], to: "C") }),
    money(
      "One call does not pay a claim twice", FundContract.notApproved, "claim/460100:1",
      "paying in 460100:B-1", by: "treasurer", given: empty,
      when: { try $0.add(["1", "2"], to: "B") { $0.claims = ["460100:1"] } }),
    money(
      "A rival does not take a claim into its own batch", .otherRegister, "payments.claims",
      "460100:1, of fund", by: "usurper",
      given: {
        try $0.givenApproved("1")
        try $0.given("usurper", $0.generate("520000:B", count: 1, 100, by: "usurper"))
      }, when: { try $0.add(["1"], to: "520000:B") }),
    money(
      "A payment in ten thousands of yuan is not what was granted", FundContract.otherAmount,
      "460100:B-1", "1000000, its claims grant 100", by: "treasurer", given: empty,
      when: { try $0.add(["1"], to: "B") { $0.amountFen *= 10_000 } }),
    money(
      "A payment has one payee", FundContract.otherPayee, "460100:B-1", "460100:3", by: "treasurer",
      given: {
        try empty(&$0)
        try $0.givenApproved($0.claim("3", .special, 100, person: 7))
      }, when: { try $0.add(["1"], to: "B") { $0.claims.append("460100:3") } }),
    money(
      "A batch pays from one fund", FundContract.otherInsurance, "claim/460100:3",
      "390, the batch has 310", by: "treasurer",
      given: {
        try empty(&$0)
        try $0.givenApproved($0.claim("3", .special, 100) { $0.insurance = "390" })
      }, when: { try $0.add(["3"], to: "B") }),
    money(
      "A payment's number is given once", Records.conflict, "payments.name", "460100:B-1",
      by: "treasurer", given: batch(.generated),
      when: { try $0.add(["2"], to: "B") { $0.name = "460100:B-1" } }),
    money(
      "Payments that are added again are there already", Records.duplicate, "payments",
      "460100:B-1", by: "treasurer", given: batch(.ordered),
      when: { try $0.add(["1", "2"], to: "B") }),
    money(
      "Nothing is slipped into a batch that was reviewed", Records.wrongStatus, "status",
      "reviewed", by: "treasurer",
      given: {
        try batch(.reviewed)(&$0)
        try $0.givenApproved("3")
      }, when: { try $0.add(["3"], to: "B") }),
    money(
      "A batch is accepted with all its payments", FundContract.sumsDiffer, "facts",
      "2 for 200, the payments are 1 for 100", by: "treasurer",
      given: {
        try empty(&$0)
        try $0.given("treasurer", $0.add(["1"], to: "B"))
      }, when: { $0.take("fund", "accept", "B") }),
    money(
      "Quarters make the year", FundContract.sumsDiffer, "facts.total_fen",
      "5, the quarters make 4", by: "treasurer",
      when: { $0.setBudget("special", 5) { $0.quarterFen = [1, 1, 1, 1] } }),
    money(
      "A batch is not ordered after its sibling was returned", FundContract.siblingReturned,
      "facts.summary", "460100:C", by: "treasurer",
      given: {
        try siblings(&$0)
        try $0.given("first", $0.take("fund", "return", "C"))
      }, when: { $0.take("fund", "order", "B") }),
    money(
      "A batch is not returned after its sibling was ordered", FundContract.siblingOrdered,
      "facts.summary", "460100:B", by: "first",
      given: {
        try siblings(&$0)
        try $0.advance("B", to: .ordered)
      }, when: { $0.take("fund", "return", "C") }),
    money(
      "A bank reports nothing that was not ordered", Records.wrongStatus, "status", "approved",
      by: "bank", given: batch(.approved), when: { try $0.report("B", paid: ["1"]) }),
  ]

  private static let orderedBatches: [RefusalCase] = [
    money(
      "What was ordered is not stopped", Records.wrongStatus, "status", "ordered", by: "treasurer",
      given: batch(.ordered), when: { $0.stop(["1"], in: "B") }),
    money(
      "No joint decision ends an ordered payment", Records.inUse, "payments", "2", by: "g-fund",
      given: {
        try batch(.ordered)(&$0)
        try $0.givenAnnulment(of: TestChain.asset("fund", "B"))
      }, when: { $0.annul(TestChain.asset("fund", "B")) }),
    money(
      "Another bank does not say that a payment failed", FundContract.otherBank, "record",
      "460100:B", by: "other-bank", given: batch(.ordered),
      when: { try $0.report("B", failed: ["1"]) }),
    money(
      "The answer to another batch is refused", FundContract.otherBatch, "460100:B-1", "460100:B",
      by: "bank",
      given: {
        try siblings(&$0)
        for batch in ["B", "C"] { try $0.advance(batch, to: .ordered) }
      }, when: { try $0.report("B", paid: ["1"]) { $0.record = "460100:C" } }),
    money(
      "A bank that paid another amount is not believed", FundContract.otherAmount, "460100:B-1",
      "1, 100 were ordered", by: "bank", given: batch(.ordered),
      when: { try $0.report("B", paid: ["1"]) { $0.results[0].amountFen = 1 } }),
    money(
      "A second answer that contradicts the first changes nothing", FundContract.contradicts,
      "460100:B-2", "failed", by: "bank", given: answered,
      when: { try $0.report("B", paid: ["1", "2"]) }),
    money(
      "The same answer again is done already", Records.duplicate, "record", "460100:B", by: "bank",
      given: answered, when: { try $0.report("B", paid: ["1"], failed: ["2"]) }),
    money(
      "A failed payment is not paid after all once its claim is in another",
      FundContract.notApproved, "claim/460100:2", "paying in 460100:C-2", by: "bank",
      given: {
        try answered(&$0)
        try $0.givenBatch("C", of: ["2"], .generated)
      }, when: { try $0.correct("2", in: "B", to: .paid) }
    ).accepted(from: 2) {
      try $0.payment("C-2").status == .stopped && $0.claimed("2").status == .paid
    },
    money(
      "A payment does not bounce while it is being recovered", FundContract.corrected, "460100:B-1",
      "460100:1", by: "bank",
      given: {
        try answered(&$0)
        try $0.givenApproved($0.recovery("R", of: "1", 10))
        try $0.givenBatch("C", of: ["R"], .generated)
      }, when: { try $0.correct("1", in: "B", to: .bounced) }
    ).accepted(from: 2) { try $0.payment("B-1").hasUnapplied && $0.claimed("1").status == .paid },
    money(
      "What bounced is not recovered", FundContract.notApproved, "claim/460100:R",
      "460100:1 is approved", by: "treasurer",
      given: {
        try answered(&$0)
        try $0.givenApproved($0.recovery("R", of: "1", 10))
        try $0.given("bank", $0.correct("1", in: "B", to: .bounced))
        try $0.given("treasurer", $0.generate("C", count: 1, -10))
      }, when: { try $0.add(["R"], to: "C") }),
    money(
      "Who ordered a payment does not say that it bounced", Records.sameMember, "member",
      "treasurer", by: "treasurer", given: answered,
      when: { try $0.correct("1", in: "B", to: .bounced) }),
    money(
      "Who made a batch does not say that it bounced", Records.sameMember, "member", "treasurer",
      by: "treasurer",
      given: {
        try batch(.approved)(&$0)
        try $0.given("cashier", $0.take("fund", "order", "B"))
        try $0.given("bank", $0.report("B", paid: ["1"]))
      }, when: { try $0.correct("1", in: "B", to: .bounced) }),
    money(
      "Who ordered a batch does not reconcile it", Records.sameMember, "member", "treasurer",
      by: "treasurer", given: answered,
      when: { $0.reconcile("B", paid: (1, 100), unpaid: (1, 100)) }),
    money(
      "A batch is reconciled with the bank's own totals", FundContract.sumsDiffer, "paid",
      "2 for 200, the payments are 1 for 100", by: "cashier", given: answered,
      when: { $0.reconcile("B", paid: (2, 200)) }),
  ]

  private static func batch(
    _ status: FundState.Status
  ) -> @Sendable (inout TestChain) throws -> Void {
    { chain in
      try chain.givenApproved("1", "2")
      try chain.givenBatch("B", of: ["1", "2"], status)
    }
  }

  @Sendable private static func empty(_ chain: inout TestChain) throws {
    try chain.givenApproved("1", "2")
    try chain.given("treasurer", chain.generate("B", count: 2, 200))
  }

  @Sendable private static func siblings(_ chain: inout TestChain) throws {
    try chain.givenApproved("1", "2")
    try chain.givenBatch("B", of: ["1"], .approved, summary: "S")
    try chain.givenBatch("C", of: ["2"], .approved, summary: "S")
  }

  @Sendable private static func answered(_ chain: inout TestChain) throws {
    try batch(.ordered)(&chain)
    try chain.given("bank", chain.report("B", paid: ["1"], failed: ["2"]))
  }
}
