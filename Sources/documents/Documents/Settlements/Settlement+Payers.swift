// Each payer's amount, however a platform spreads it over the shares and the list of funds.

extension Settlement {
  /// Whether it reverses a settlement. The flag alone does not tell, unless no money moved.
  package var reverses: Bool {
    let total = shares.total ?? .zero
    let namesOther = reversed != nil && reversed != id
    return total < .zero || isOfReversalCall || isReversal == true && (namesOther || total == .zero)
  }

  /// The part of the basic insurance's pooled fund, as a share or among the funds; `nil` if the
  /// message leaves that open.
  package var pooledFund: Fen? {
    if let pooled = shares.pooled { return pooled }
    let lines = funds.filter { $0.payer.isFund && $0.amount != .zero }
    if !lines.isEmpty {
      guard lines.allSatisfy({ $0.fund != nil && ($0.amount != nil || $0.payer != .pooled) }) else {
        return nil
      }
      return amounts(of: [.pooled]).sum.fen
    }
    return shares.fund == .zero || shares.fund == nil && isAccountedFor ? .zero : nil
  }

  /// The other funds' shares, without accounts; `nil` if the message leaves it open.
  package var otherFunds: Fen? {
    guard let stated = shares.fund, let pooled = pooledFund else { return nil }
    // The stated sum may include lines that are no fund's.
    let lines = fundAmounts
    let all = lines.isEmpty ? stated : min(stated, lines.sum.fen ?? stated)
    return Fen(rawValue: Int64(clamping: max(0, Int128(all.rawValue) - Int128(pooled.rawValue))))
  }

  /// The lines that count by their code's meaning. Those of funds lie within the share `other`.
  package var openLines: [FundShare] {
    let lines = funds.filter {
      ($0.payer == nil || $0.isAssumed || $0.isOfMaternity) && $0.amount ?? .zero > .zero
    }
    guard !lines.isEmpty, furtherShares?[.other] == .zero else { return lines }
    return lines.filter { !$0.payer.isFund }
  }

  /// The shares beside the pooled fund and the person's own account; `nil` if the message leaves
  /// them open, or contradicts itself.
  package var furtherShares: [Fund: Fen]? {
    guard let found = furtherShares(withFields: true), let other = found[.other] else { return nil }
    // The fields may have only a part of the unknown lines.
    return other == .zero || amounts(of: [nil]).sum <= DecimalNumber(other)
      ? found : furtherShares(withFields: false)
  }

  private func furtherShares(withFields: Bool) -> [Fund: Fen]? {
    guard let all = otherFunds?.rawValue else { return nil }
    var found: [Fund: Fen] = [:]
    for (fund, field) in statedShares where fund != .pooled {
      let kin: [Fund?] = [.serious, .large].contains(fund) ? [.serious, .large] : [fund]
      let isListed = !withFields || amounts(of: kin).sum != .zero
      found[fund] = isListed ? amounts(of: [fund]).sum.fen : field
    }
    guard let named = Array(found.values).sum.fen?.rawValue, 0...all ~= named else { return nil }
    found[.other] = Fen(rawValue: all - named)
    // Most platforms count these in `account`.
    let known = [shares.fund, shares.account, shares.cash, shares.institution].compactMap(\.self)
    found[.account] =
      [shares.familyAccount, shares.wallet].compactMap(\.self).subsets
      .first { (known + $0).sum.fen == shares.total }?.sum.fen
    return found
  }

  /// The label of a share that the message leaves out, and that need not be zero.
  package var unstatedShare: String? {
    if pooledFund == nil { return "统筹基金支付" }
    if isAccountedFor { return nil }
    return shares.cash == nil ? "个人现金支付" : shares.account == nil ? "个人账户支出" : nil
  }

  func amounts(of payers: [Fund?]) -> [Fen] {
    funds.filter { payers.contains($0.payer) }.compactMap(\.amount)
  }

  var fundAmounts: [Fen] { funds.filter(\.payer.isFund).compactMap(\.amount) }

  /// The amounts that the account and the institution's share lack for the total to be right.
  var sharesStatedElsewhere: [(slot: WritableKeyPath<SettlementShares, Fen?>, amount: Fen)] {
    guard let total = shares.total, let fund = shares.fund, let cash = shares.cash else {
      return []
    }
    let borne = amounts(of: [.institution]).sum.fen
    let candidates: [(slot: WritableKeyPath<SettlementShares, Fen?>, amount: Fen?)] = [
      (\.institution, shares.institutionOfUncovered),
      (\.institution, (shares.institution ?? .zero) == .zero ? borne : nil),
      (\.account, shares.account == nil ? amounts(of: [.account]).sum.fen : nil),
    ]
    let known = [fund, cash, shares.account, shares.institution].compactMap(\.self)
    let found = candidates.compactMap { slot, amount in amount.map { (slot: slot, amount: $0) } }
    return found.subsets.first { makes(total, known + $0.map(\.amount)) } ?? []
  }

  /// Whether the shares that are stated leave nothing of the total.
  private var isAccountedFor: Bool {
    let funds = shares.fund.map { [$0] } ?? [shares.pooled, shares.other].compactMap(\.self)
    let parts = funds + [shares.account, shares.cash, shares.institution].compactMap(\.self)
    return shares.total.map { makes($0, parts) } ?? false
  }

  private func makes(_ total: Fen, _ parts: [Fen]) -> Bool {
    [shares.familyAccount, shares.wallet].compactMap(\.self).subsets.contains {
      (parts + $0).sum == DecimalNumber(total)
    }
  }
}

extension SumRule {
  /// The rule with only those of the ambiguous amounts that this content counts beside the others.
  func fitted(to content: Content) -> SumRule {
    let beside = ambiguous.subsets.first { extra in
      (parts + optional + extra).compactMap { content[keyPath: $0] }.sum
        == content[keyPath: total].map { DecimalNumber($0) }
    }
    return SumRule(total, is: parts, optional: optional + (beside ?? []))
  }
}

extension [Fen] {
  fileprivate var sum: DecimalNumber { reduce(.zero) { $0 + DecimalNumber($1) } }
}

extension Array {
  /// The empty one first. For the few shares of a settlement only: there are 2ⁿ.
  var subsets: [[Element]] {
    reduce([[]]) { subsets, element in subsets + subsets.map { $0 + [element] } }
  }
}
