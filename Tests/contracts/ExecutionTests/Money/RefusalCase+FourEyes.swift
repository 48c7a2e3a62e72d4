import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  /// What version 2 of the rules refuses of a single member.
  static let fourEyes: [RefusalCase] = [
    second(
      "A submitter does not review after it returned the claim", Records.sameMember, "member",
      "everything", by: "everything", given: returned, when: { $0.take("claim", "review", "1") }),
    second(
      "A submitter of version 1 does not either", Records.sameMember, "member", "everything",
      by: "everything",
      given: { chain in
        chain = try .money(rules: 1)
        try chain.given("everything", chain.claim("1", .special, 100))
        try chain.givenRules()
        try assessAgain(&chain)
      }, when: { $0.take("claim", "review", "1") }),
    second(
      "A staff number reviews once", ClaimContract.sameStaff, "operator", "staff:A7", by: "second",
      given: { chain in
        try returned(&chain)
        try chain.given("first", chain.step("review", "1", by: "staff:A7"))
      }, when: { $0.step("approve", "1", by: "staff:A7") }),
    second(
      "The first reviewer does not decide", Records.sameMember, "member", "first", by: "first",
      given: reviewed, when: { $0.take("claim", "decide", "1") }),
    second(
      "A submitter does not decide", Records.sameMember, "member", "everything", by: "everything",
      given: reviewed, when: { $0.take("claim", "decide", "1") }),
    second(
      "The first reviewer's staff number does not decide", ClaimContract.sameStaff, "operator",
      "staff:A7", by: "second", given: reviewed, when: { $0.step("decide", "1", by: "staff:A7") }),
    second(
      "A claim that grants nothing is not decided", ClaimContract.nothingGranted,
      "assessment.granted_fen", "0 for 1 invoices", by: "second",
      given: { chain in
        chain = try .money(rules: 1)
        try chain.givenSettledInvoice("1")
        let claim = chain.claim("1", .scattered, 100, invoices: ["1"], settlements: ["1"])
        try chain.givenReviewed(claim, granting: 0)
        try chain.givenRules()
      }, when: { $0.take("claim", "decide", "1") }),
    second(
      "Nothing is completed without a decision", ClaimContract.notDecided, "version", "6",
      by: "handler", given: reviewed, when: { $0.take("claim", "complete", "1") }),
    second(
      "A decision ends when the claim is returned", ClaimContract.notDecided, "version", "10",
      by: "handler",
      given: { chain in
        try reviewed(&chain)
        try chain.given("second", chain.take("claim", "decide", "1"))
        try chain.given("second", chain.take("claim", "return", "1"))
        try chain.given("handler", chain.take("claim", "accept", "1"))
        try chain.given("handler", chain.assess("1", 100))
        try chain.given("first", chain.take("claim", "review", "1"))
      }, when: { $0.take("claim", "complete", "1") }),
    second(
      "No claim has the name of another's posting", Records.malformed, "draft.name", "460100:1..2",
      by: "handler", given: { _ in }, when: { $0.claim("1..2", .special, 100) }),
    second(
      "The black list's refusal names the region", ClaimContract.listed, "person.listed_in_region",
      "460100", by: "handler",
      given: { chain in
        try chain.givenStanding(.black)
        try chain.given("handler", chain.claim("1", .special, 1))
      }, when: { $0.take("claim", "accept", "1") }),
    second(
      "A change of a list's entry keeps its region", AccountContract.otherPlace, "standing.place",
      "460200", by: "desk", given: { try $0.givenStanding(.black) },
      when: { $0.stand(0x11, .black, "1") { $0.place = "460200" } }),
    second(
      "A payee whom nobody confirmed is not added", FundContract.unconfirmed, "claim/460100:1",
      "payee", by: "treasurer",
      given: { chain in
        chain = try .money(rules: TestRules.atLeast(2), safeguards: [])
        try chain.givenApproved("1")
        try chain.given("treasurer", chain.generate("B", count: 1, 100))
        try chain.givenDecision("p", .payees)
        try chain.endEpoch()
      }, when: { try $0.add(["1"], to: "B") }),
    second(
      "A batch without a table is not generated", FundContract.noTerms, "draft.contents",
      "no payee table", by: "treasurer",
      given: { $0 = try .money(rules: TestRules.atLeast(2), safeguards: [.payees]) },
      when: { _ in try TestChain.money(safeguards: []).generate("B", count: 1, 100) }),
    second(
      "A batch that no member can answer is not ordered", FundContract.noTeller, "facts.bank",
      "bank", by: "treasurer", given: approved, when: { $0.take("fund", "order", "B") }),
    second(
      "Only a member of the batch's bank becomes its reader", FundContract.noTeller, "bank.member",
      "other-bank", by: "treasurer",
      given: { try $0.given("treasurer", $0.generate("B", count: 1, 100)) },
      when: { $0.terms(teller: "other-bank") }),
    second(
      "The paying account does not change after the reviews", Records.wrongStatus, "status",
      "approved", by: "treasurer", given: approved, when: { $0.terms(teller: "bank") }),
    second(
      "The bank takes no file of another account", FundContract.otherAccount, "account",
      "1111111111, the batch has 9900000009", by: "bank", given: ordered,
      when: { $0.receipt(from: "1111111111") }),
    second(
      "The bank takes a batch once", FundContract.delivered, "received_by", "bank", by: "bank",
      given: { chain in
        try ordered(&chain)
        try chain.given("bank", chain.receipt(from: "9900000009"))
      }, when: { $0.receipt(from: "9900000009") }),
    second(
      "The bank takes no batch whose settlement was refunded", FundContract.recalled, "payments",
      "1",
      by: "bank",
      given: { chain in
        chain = try .money(rules: TestRules.atLeast(3))
        try chain.givenSettledInvoice("1")
        try chain.givenApproved(
          chain.claim("1", .scattered, 100, invoices: ["1"], settlements: ["1"]))
        try chain.givenBatch("B", of: ["1"], .ordered)
        try chain.given("centre", chain.take("settlement", "refund", "S1"))
      }, when: { $0.receipt(from: "9900000009") }),
    second(
      "Only a debt is written off", ClaimContract.otherDebt, "amount_fen", "0", by: "handler",
      given: { chain in
        chain = try .money(rules: TestRules.atLeast(3))
        try chain.givenApproved("1")
      },
      when: { chain in
        let call = ClaimWriteOff.with { ($0.record, $0.amountFen) = (TestChain.name("1"), 100) }
        return chain.call("claim", "writeOff", call)
      }),
  ]

  private static func second(
    _ title: String, _ code: Refusal.Code, _ field: String, _ value: String, by member: String,
    given: @escaping @Sendable (inout TestChain) throws -> Void,
    when: @escaping @Sendable (TestChain) throws -> Request
  ) -> RefusalCase {
    RefusalCase(
      title, code, field: field, value: value, by: member,
      given: { chain in
        chain = try .money(rules: TestRules.atLeast(2))
        try given(&chain)
      }, when: when)
  }

  @Sendable private static func returned(_ chain: inout TestChain) throws {
    try chain.given("everything", chain.claim("1", .special, 100))
    try assessAgain(&chain)
  }

  @Sendable private static func reviewed(_ chain: inout TestChain) throws {
    try returned(&chain)
    try chain.given("first", chain.step("review", "1", by: "staff:A7"))
  }

  private static func assessAgain(_ chain: inout TestChain) throws {
    try chain.given("handler", chain.take("claim", "accept", "1"))
    try chain.given("everything", chain.take("claim", "return", "1"))
    try chain.given("handler", chain.take("claim", "accept", "1"))
    try chain.given("handler", chain.assess("1", 100))
  }

  @Sendable private static func approved(_ chain: inout TestChain) throws {
    // Under `payees`, a batch without terms does not get this far.
    chain = try .money(rules: TestRules.atLeast(2), safeguards: [])
    try chain.givenApproved("1")
    try chain.givenBatch("B", of: ["1"], .generated)
    try chain.advance("B", to: .approved, withTerms: false)
  }

  @Sendable private static func ordered(_ chain: inout TestChain) throws {
    try chain.givenApproved("1")
    try chain.givenBatch("B", of: ["1"], .ordered)
  }
}

extension TestChain {
  fileprivate func step(_ method: String, _ claim: String, by person: String) -> Request {
    var step = RecordStep()
    (step.record, step.version, step.operator) = (Self.name(claim), version("claim", claim), person)
    return call("claim", method, step)
  }

  fileprivate func terms(teller: String) -> Request {
    var terms = FundSetTerms()
    (terms.record, terms.account) = (Self.name("B"), "9900000009")
    terms.bank = [.with { $0.member = teller }]
    return call("fund", "setTerms", terms)
  }

  func receipt(from account: String, as method: String = "receive") -> Request {
    var file = FundFile()
    (file.record, file.account, file.format) = (Self.name("B"), account, "text")
    file.commitment = [UInt8](repeating: 1, count: 32).data
    return call("fund", method, file)
  }
}

extension WireChange {
  static let payees = with { $0.setSettings.safeguards = ["payees"] }
}
