import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

// Invoices and their settlements under any version of the rules.
extension TestChain {
  /// The hospital has the index key. `handler` handles claims, `first` and `second` review them.
  /// `centre` is also a reviewer, and so is `platform`, which issues. `stray` reviews for the
  /// employer.
  static func pairs(rules: UInt64 = TestRules.atLeast(2)) throws -> TestChain {
    let posts: [(id: String, organisation: String, roles: [String])] = [
      ("handler", "fund", ["handler", "reimburser"]), ("first", "fund", ["reviewer"]),
      ("second", "fund", ["reviewer"]), ("platform", "fund", ["reviewer", "issuer"]),
      ("stray", "employer", ["reviewer"]), ("third", "fund", ["reviewer"]),
    ]
    return try TestChain(rules: rules) { genesis in
      genesis.members += posts.map { post in
        .with { ($0.id, $0.organisation, $0.roles) = (post.id, post.organisation, post.roles) }
      }
      for index in genesis.members.indices {
        let id = genesis.members[index].id
        if ["hospital", "platform", "centre", "centre-2", "rival", "handler"].contains(id) {
          genesis.members[index].wrappedIndexKey = [UInt8](repeating: 0x44, count: 80).data
        }
        if id == "centre" { genesis.members[index].roles.append("reviewer") }
      }
      genesis.registers += [
        .names("claim", "", "fund"), .names("agency", "hospital", "fund"),
        .names("invoice", "46060226:8", "fund"),
      ]
    }
  }

  /// A settlement that names an invoice.
  func settle(
    _ number: String, naming invoice: String, _ change: (inout SettlementPut) -> Void = { _ in }
  ) throws -> Request {
    try settle(number) { call in
      call.facts.invoice = Self.asset(invoice).key
      change(&call)
    }
  }

  func reserve(_ settlement: String = "", invoice: String = "") -> Request {
    var reserve = SettlementLink()
    if !settlement.isEmpty { reserve.record = Self.settlement(settlement).key }
    if !invoice.isEmpty { reserve.invoice = Self.asset(invoice).key }
    return call("settlement", "reserve", reserve)
  }

  func decision(
    _ method: String, _ verdict: SettlementDecide.Verdict, _ settlement: String, _ invoice: String
  ) -> Request {
    var decision = SettlementDecide()
    decision.record = settlement.contains(":") ? settlement : Self.settlement(settlement).key
    decision.invoice = invoice.isEmpty ? "" : Self.asset(invoice).key
    decision.verdict = verdict
    return call("settlement", method, decision)
  }

  mutating func givenDecided(
    _ verdict: SettlementDecide.Verdict, _ settlement: String, _ invoice: String
  ) throws {
    try given("centre", decision("decide", verdict, settlement, invoice))
    try given("first", decision("confirmDecision", verdict, settlement, invoice))
  }

  /// What the hospital's January lets it claim in all.
  func claimableFen() throws -> Int64 {
    let days = SettlementContract.lists(of: Self.hospital, insurance: "310", in: 202_601)
    let held = SettlementContract.held(of: Self.hospital, insurance: "310", in: 202_601)
    func pooled(_ list: AssetID) throws -> Int64 { try totals(list).fen.dropFirst().first ?? 0 }
    return try days.map(pooled).reduce(0, +) - pooled(held)
  }

  /// Takes a claim as far as the contracts let it go.
  /// - Returns: Whether it is approved.
  mutating func attempt(_ submission: Request, posting invoice: String? = nil) throws -> Bool {
    do {
      try givenReviewed(submission)
    } catch is Unexpected { return false }
    let name = try ClaimSubmit(strict: submission.arguments, limit: Limits.argumentBytes).draft.name
    if let invoice { _ = try submit("handler", post(invoice, claimed(name).grantedFen, id: name)) }
    return try refusal("second", approve(name)) == nil
  }
}
