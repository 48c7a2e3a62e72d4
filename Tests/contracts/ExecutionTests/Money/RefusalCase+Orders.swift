import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  /// Orders that are under way, and chains that may have lost records. Batch B is approved.
  static let orders: [RefusalCase] = [
    ofOrder(
      "A failure that came before its order was settled has no effect when it is repeated",
      FundContract.underWay, "packet", "out:1", by: "bank",
      given: { chain in
        try chain.advance("B", to: .ordered)
        let send = try chain.sending("payment.order", key: TestChain.name("B"), by: "treasurer")
        try chain.given("treasurer", send)
        try chain.given("bank", chain.report("B", failed: ["1"]))
      }, when: { try $0.report("B", failed: ["1"]) }),
    ofOrder(
      "Another bank's statement does not end a bank's hold", FundContract.notCompared, "hold",
      "bank:bank", by: "treasurer",
      given: { chain in
        try chain.given("g-fund", chain.hold { $0.banks = ["people", "bank"] })
        try chain.given(
          "other-bank", chain.call("fund", "compare", FundCompare.with { $0.complete = true }))
      }, when: { $0.take("fund", "order", "B") }),
    ofOrder(
      "A batch may have a claim on an invoice that was stopped since", FundContract.olderBatch,
      "hold", "invoice:46:1", by: "treasurer",
      given: { try $0.given("g-fund", $0.hold { $0.invoices = ["46:1"] }) },
      when: { $0.take("fund", "order", "B") }),
    ofOrder(
      "One governor does not end a hold", .notDecided, "record", "fund/hold1:bank:bank",
      by: "g-fund", given: { try $0.given("g-fund", $0.hold { $0.banks = ["bank"] }) },
      when: { $0.annul(FundContract.batch("hold1:bank:bank")) }),
  ]

  private static func ofOrder(
    _ title: String, _ code: Refusal.Code, _ field: String, _ value: String, by member: String,
    given: @escaping @Sendable (inout TestChain) throws -> Void,
    when: @escaping @Sendable (TestChain) throws -> Request
  ) -> RefusalCase {
    RefusalCase(
      title, code, field: field, value: value, by: member,
      given: { chain in
        chain = try .money(rules: TestRules.atLeast(3), safeguards: [.payees])
        try chain.givenApproved("1")
        try chain.givenBatch("B", of: ["1"], .approved)
        try given(&chain)
      }, when: when)
  }
}

extension TestChain {
  fileprivate func hold(_ fill: (inout FundHold) -> Void) -> Request {
    call("fund", "hold", FundHold.with(fill))
  }
}
