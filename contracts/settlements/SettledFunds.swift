internal import LedgerModel
internal import Wire

// Z12. All of `other_fen` counts as funds' money, and no month pays it, until the settlement's
// particulars divide it.

extension SettlementContract {
  /// The sums of a list after those of the facts.
  static let fundSums: (fields: [String], fen: @Sendable (RecordClosed) -> [Int64]) = (
    ["seriousFen", "civilFen", "aidFen", "otherFundsFen", "familyFen"],
    { closed in
      let parts = closed.particulars(as: SettlementParticulars.self)?.funds.parts ?? []
      return parts.allSatisfy { $0 == 0 } ? [] : parts
    }
  )

  /// A settler who recorded or owns a settlement, or the owner of a copy, adds what its message
  /// says. Of the stated values, only those change that rest on a code.
  static let supply: Method = Method(
    "supply", arguments: SettlementSupply.self,
    touches: { call in [settlements.asset(call.record)] },
    derives: { call, state in
      let known = state(settlements.asset(call.record))
      guard let settlement = settlements.record(in: known) else { return [] }
      return settlements.lists(of: known) + settlement.clearingLists
        + (settlement.head.hasOrigin ? [] : assets(comparing: call.record, state))
    },
    perform: { (call, scope) throws(Refusal) in try scope.supply(call) }
  ).since(RuleChange.benefits.since).reachingClaims
    .widened(in: RuleChange.cityPolicies.since) { (call: SettlementSupply) in
      call.particulars.hasDetails
    }
}

extension SettlementPut: Particular {
  mutating func takeParticulars() -> [UInt8] {
    defer { clearParticulars() }
    return particulars.encoded
  }
}

extension SettlementFunds {
  var parts: [Int64] { [seriousFen, civilFen, aidFen, otherFundsFen, familyFen] }

  /// The parts that are not the patient's own money.
  package var fundsFen: Int64 { seriousFen + civilFen + aidFen + otherFundsFen }
}

extension SettlementParticulars {
  /// Funds and accounts take at most what the patient did not pay in cash.
  func check(against facts: SettlementFacts) throws(Refusal) {
    try careDate.checkDate("particulars.care_date")
    guard careDate <= facts.date else {
      throw Refusal(Records.malformed, field: "particulars.care_date", value: "\(careDate)")
    }
    if case .UNRECOGNIZED(let number) = care {
      throw Refusal(Records.malformed, field: "particulars.care", value: "\(number)")
    }
    let amounts = 0...max(0, facts.totalFen)
    guard (funds.parts + [eligibleFen]).allSatisfy(amounts.contains),
      funds.parts.reduce(facts.pooledFen + facts.accountFen, +) <= facts.totalFen
    else {
      throw Refusal(
        SettlementContract.shareOutside, field: "particulars",
        value: "the total is \(facts.totalFen)")
    }
    try details.check(within: amounts, funds)
  }

  package func fits(_ facts: SettlementFacts) -> Bool { (try? check(against: facts)) != nil }

  /// The part of `other_fen` that no fund paid; 0 if that is not known.
  func unfundedFen(of facts: SettlementFacts) -> Int64 {
    hasFunds ? facts.otherFen - funds.fundsFen : 0
  }
}

extension RecordFund {
  /// The sums of a settlement's lists that make this fund's share.
  package var sums: [String] {
    switch self {
    case .pooled: ["pooledFen"]
    case .serious: ["seriousFen"]
    case .account: ["accountFen", "familyFen"]
    case .civil: ["civilFen"]
    case .aid: ["aidFen"]
    case .other: ["otherFundsFen"]
    case .UNRECOGNIZED: []
    }
  }

  /// This fund's share of a list's sums.
  package func fen(in amounts: [Int64]) -> Int128 {
    zip(SettlementContract.settlements.sumFields, amounts)
      .reduce(0) { $0 + (sums.contains($1.0) ? Int128($1.1) : 0) }
  }
}

extension SettlementState {
  /// The amount that funds paid beside the pooled one. Together they pay at most the total.
  package var otherFundsFen: Int64 {
    max(0, min(facts.otherFen - unfundedFen, facts.totalFen - facts.pooledFen))
  }

  /// All funds' payment. Accounts are the patient's own money, and no part of it.
  package var fundsFen: Int64 { facts.pooledFen + otherFundsFen }

  /// Its part of each sum of a list.
  package func amounts(_ closed: RecordClosed) -> [Int64] {
    SettlementContract.settlements.amounts(facts, closed)
  }
}

extension CallScope {
  /// The other funds that these rules count against a settlement's invoice.
  func otherFunds(of settlement: SettlementState) -> Int64 {
    has(.allFunds) ? settlement.otherFundsFen : 0
  }

  fileprivate mutating func supply(_ call: SettlementSupply) throws(Refusal) {
    let kind = SettlementContract.settlements
    let (asset, before) = try record(call.record, of: kind)
    if before.head.hasOrigin {
      try before.head.checkOwner(caller)
    } else {
      try check(SettlementContract.settler)
      try checkRegister(kind.name, call.record, field: "record")
      if !before.head.hands.contains(caller.id) { try before.head.checkOwner(caller) }
    }
    try before.checkStatus(in: SettlementContract.valid)
    try call.particulars.check(against: before.facts)
    let closed = closedPart(of: asset)
    var new = closed.particulars(as: SettlementParticulars.self) ?? call.particulars
    if call.particulars.hasDetails {
      new.correct(by: call.particulars)
      try new.check(against: before.facts)
    }
    if !new.hasFunds, call.particulars.hasFunds { new.funds = call.particulars.funds }
    if new.care == .unstated { new.care = call.particulars.care }
    // Most messages have no day of care, which the invoice then tells.
    if new.careDate == before.facts.date { new.careDate = call.particulars.careDate }
    guard new.encoded != closed.particulars.octets else {
      let code = new == call.particulars ? Records.duplicate : Records.conflict
      throw Refusal(code, field: "record", value: call.record)
    }
    var state = before
    state.unfundedFen = new.unfundedFen(of: state.facts)
    try write(
      state, of: kind, at: asset, "supply", details: RecordListed(call.record),
      particulars: new.encoded)
    try moveInClearing(asset, from: before, closed)
    guard !state.head.hasOrigin else { return }
    if state.isLeftOut {
      try change(
        SettlementContract.held(state.facts), "supply", asset, from: before.amounts(closed),
        to: state.amounts(closedPart(of: asset)))
    }
    if state.hasPair { try compare(call.record) }
  }
}

extension SettlementMethods {
  package static let supply: MethodHandle<SettlementSupply> = MethodHandle(
    SettlementContract.contract, "supply")
}
