// How settlements are put together from the parts of a message, and the sums that must agree.

extension ContentReader {
  /// Reads a settlement whose facts are in `setlinfo` or in the body itself.
  mutating func settlement(
    at body: Int, _ envelope: MessageEnvelope
  ) throws(DocumentFault) -> Settlement {
    var settlement = Settlement()
    try fill(&settlement, at: body, envelope)
    try addUpFunds(of: &settlement)
    try checkShares(of: &settlement)
    addFeeLines(to: &settlement)
    if settlement.isReversal == true, !settlement.reverses {
      note(
        "refd_setl_flag", "1", "the amounts are positive: read as the settlement that was reversed")
    }
    return settlement
  }

  mutating func settlementList(
    at body: Int, _ envelope: MessageEnvelope
  ) throws(DocumentFault) -> SettlementList {
    var list: SettlementList = try read(at: body)
    for (place, charge) in list.charges.enumerated() where charge.whollyUncovered != nil {
      list.charges[place].uncovered = charge.whollyUncovered
      list.charges[place].other = charge.other ?? charge.uncovered
    }
    try fill(&list.settlement, at: body, envelope)
    list.settlement.insurance = list.settlement.insurance ?? list.stay.insurance
    try addUpFunds(of: &list.settlement)
    list.settlement.shares.total = try whole(
      list.settlement.shares.total, \SettlementShares.total,
      of: list.charges.compactMap(\.amount), \Charge.amount)
    try checkShares(of: &list.settlement)
    addFeeLines(to: &list.settlement)
    return list
  }

  mutating func voucher(
    at body: Int, _ envelope: MessageEnvelope
  ) throws(DocumentFault) -> SettlementVoucher {
    var voucher: SettlementVoucher = try read(at: body)
    voucher.settlement.add(envelope)
    voucher.settlement.findPayers()
    let shares = voucher.settlement.shares
    if let amount = voucher.amount, let total = shares.total, amount != total {
      let place = path(of: \SettlementVoucher.amount) ?? ""
      note(place, "\(amount)", "the settlement's total is \(total)")
    }
    let parts = [shares.pooled, shares.other, shares.account, shares.cash].compactMap(\.self)
    if voucher.settlement.id == nil, parts.allSatisfy({ $0 == .zero }) {
      note("setl_id", "", "not settled: the patient paid it all")
    } else {
      try check(shares, SettlementShares.voucherRules)
    }
    return voucher
  }

  // Steps.

  private mutating func fill(
    _ settlement: inout Settlement, at body: Int, _ envelope: MessageEnvelope
  ) throws(DocumentFault) {
    for node in [body] + document.children(of: body, named: "setlinfo") {
      try fill(&settlement, from: node)
    }
    settlement.add(envelope)
  }

  /// Platforms list the account and the institution's share among the funds.
  private mutating func addUpFunds(of settlement: inout Settlement) throws(DocumentFault) {
    for other in settlement.findPayers() {
      note("fund_pay_type", other.fund ?? "", "no fund: its amount is that of another share")
    }
    let funds = settlement.fundAmounts
    if let stated = settlement.shares.fund {
      let withAccount = funds + settlement.amounts(of: [.account])
      let all = withAccount + settlement.amounts(of: [.institution])
      if try [sum(all), sum(withAccount), sum(funds)].contains(stated) { return }
    }
    settlement.shares.fund = try whole(
      settlement.shares.fund, \SettlementShares.fund, of: funds, \FundShare.amount)
  }

  /// Takes the shares that stand elsewhere in the message if the total needs them, and checks it.
  private mutating func checkShares(of settlement: inout Settlement) throws(DocumentFault) {
    for (slot, amount) in settlement.sharesStatedElsewhere {
      settlement.shares[keyPath: slot] = try sum([
        settlement.shares[keyPath: slot] ?? .zero, amount,
      ])
    }
    try check(settlement.shares, SettlementShares.rules.map { $0.fitted(to: settlement.shares) })
  }

  /// What a list of amounts makes, which must be what the file states.
  private func whole<Whole, Part>(
    _ stated: Fen?, _ slot: KeyPath<Whole, Fen?>, of parts: [Fen], _ part: KeyPath<Part, Fen?>
  ) throws(DocumentFault) -> Fen? {
    guard !parts.isEmpty else { return stated }
    let sum = try sum(parts)
    if let stated, stated != sum {
      throw .amountsDiffer(
        place: path(of: slot) ?? "", stated: stated, sum: DecimalNumber(sum),
        of: "all \(name(of: part) ?? "")")
    }
    return sum
  }

  private func sum(_ amounts: [Fen]) throws(DocumentFault) -> Fen {
    var sum = Fen.zero
    for amount in amounts {
      guard let next = sum.adding(amount) else {
        throw .malformedAmount(place: "a sum", value: "\(sum) + \(amount)")
      }
      sum = next
    }
    return sum
  }
}

extension Settlement {
  /// Takes from the envelope what the settlement itself does not say.
  mutating func add(_ envelope: MessageEnvelope) {
    carePlace = carePlace ?? envelope.carePlace
    enrolmentPlace = enrolmentPlace ?? envelope.enrolmentPlace
    institution = institution ?? envelope.institution
    institutionName = institutionName ?? envelope.institutionName
    isOfReversalCall = envelope.isOfReversalCall
  }
}

extension SettlementShares {
  /// 医疗费总额 = 基金支付总额 + 个人账户支出 + 个人现金支出 + 医院负担; 个人负担总额 = 个人账户支出 + 个人现金支出.
  static let rules = [
    SumRule(
      \SettlementShares.total, is: [\.fund, \.account, \.cash], optional: [\.institution],
      ambiguous: [\.familyAccount, \.wallet]),
    SumRule(
      \SettlementShares.personal, is: [\.account, \.cash],
      ambiguous: [\.familyAccount, \.wallet, \.institutionOfUncovered]),
  ]

  /// In a voucher, 其他支付 is all that no other part has.
  static let voucherRules = [
    SumRule(\SettlementShares.total, is: [\.pooled, \.account, \.cash], optional: [\.other])
  ]
}
