import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  /// Reservations and decisions, from version 2 of the rules on.
  static let pairs: [RefusalCase] = [
    RefusalCase(
      "A chain on its own has no reservation to waive", SettlementContract.noWaiver,
      field: "record", value: "460100:S1", by: "centre",
      given: { chain in
        chain = try .pairs(rules: TestRules.atLeast(3))
        try chain.given("centre", chain.settle("1", naming: "1"))
      }, when: { $0.decision("decide", .waive, "1", "1") }),
    RefusalCase(
      "Reservations need a channel", SettlementContract.noRoute, field: "channel", value: "none",
      by: "out",
      given: { chain in
        chain = try TestChain(rules: TestRules.atLeast(3)) {
          $0.members.append(
            .with { ($0.id, $0.organisation, $0.roles) = ("out", "fund", ["sender"]) })
        }
      },
      when: { chain in
        let route = SettlementRoute.with { ($0.channel, $0.recipient) = ("none", "finance") }
        return chain.call("settlement", "route", route)
      }),
    RefusalCase(
      "No fund pays more than the total", SettlementContract.shareOutside,
      field: "facts.pooled_fen", value: "10001, the total is 10000", by: "centre",
      given: { $0 = try .pairs() },
      when: { try $0.settle("1") { ($0.facts.pooledFen, $0.facts.otherFen) = (10_001, -4_001) } }),
    RefusalCase(
      "No decision pays more than the invoice", SettlementContract.exceedsInvoice,
      field: "pooled_fen", value: "6000, 5000 are posted of 10000", by: "centre",
      given: { chain in
        chain = try .pairs()
        try chain.given("hospital", chain.blue("1"))
        try chain.given("employer", chain.post("1", 5_000))
        try chain.given("centre", chain.settle("1", naming: "1"))
      }, when: { $0.decision("decide", .accept, "1", "1") }),
    RefusalCase(
      "A proposal lapses when the comparison changes", SettlementContract.notProposed,
      field: "verdict", value: "release 46060226:1", by: "first",
      given: { chain in
        chain = try .pairs()
        try chain.given("centre", chain.settle("1", naming: "1"))
        try chain.given("centre", chain.decision("decide", .release, "1", "1"))
        try chain.given("hospital", chain.blue("1"))
      }, when: { $0.decision("confirmDecision", .release, "1", "1") }),
    RefusalCase(
      "A settlement of version 1 is compared before it is decided", SettlementContract.notReserved,
      field: "record", value: "460100:S1", by: "centre",
      given: { chain in
        chain = try .pairs(rules: 1)
        try chain.given("centre", chain.settle("1", naming: "1"))
        try chain.givenRules()
      }, when: { $0.decision("decide", .release, "1", "1") }),
  ]
}
