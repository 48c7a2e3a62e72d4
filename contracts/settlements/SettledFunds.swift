internal import LedgerModel
internal import Wire

// Z12. All of `other_fen` counts as funds' money until the settler states the funds' part of it.

extension SettlementContract {
  /// A settler who worked on a settlement states what its message says.
  static let stateFunds: Method = Method(
    "stateFunds", roles: [settler], arguments: SettlementStateFunds.self,
    touches: { call in [settlements.asset(call.record)] },
    derives: { call, state in assets(comparing: call.record, state) },
    perform: { (call, scope) throws(Refusal) in
      try scope.checkRegister(name, call.record, field: "record")
      var settlement = try scope.ownSettlement(call.record)
      let (state, fen) = (settlement.state, call.otherFundsFen)
      guard state.head.hands.contains(scope.caller.id) else {
        throw Refusal(.notPermitted, field: "member", value: scope.caller.id)
      }
      guard fen >= 0, fen <= state.facts.totalFen else {
        throw Refusal(shareOutside, field: "other_funds_fen", value: "\(fen)")
      }
      guard fen != state.otherFundsFen else {
        throw Refusal(Records.duplicate, field: "other_funds_fen", value: "\(fen)")
      }
      guard call.otherFen == state.facts.otherFen, state.unfundedFen == 0 else {
        throw Refusal(Records.conflict, field: "other_fen", value: "\(call.otherFen)")
      }
      settlement.state.unfundedFen = call.otherFen - fen
      try scope.store(settlement, "stateFunds", details: call)
      try scope.compare(call.record)
    }
  ).since(RuleChange.allFunds.since)
}

extension SettlementState {
  /// The amount that funds paid beside the pooled one. Together they pay at most the total.
  package var otherFundsFen: Int64 {
    max(0, min(facts.otherFen - unfundedFen, facts.totalFen - facts.pooledFen))
  }

  /// All funds' payment. Accounts are the patient's own money, and no part of it.
  package var fundsFen: Int64 { facts.pooledFen + otherFundsFen }
}

extension CallScope {
  /// The other funds that these rules count against a settlement's invoice.
  func otherFunds(of settlement: SettlementState) -> Int64 {
    has(.allFunds) ? settlement.otherFundsFen : 0
  }
}
