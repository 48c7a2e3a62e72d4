package import LedgerModel
internal import Wire

// CL17. Money that was paid too much is a debt (欠款) until it is repaid, set off or written off.

extension ClaimContract {
  /// Its trail names, as `KIND/NAME`, each claim and each debtor that ever was stopped or in debt.
  /// From version 4 on, it also names each invoice that was `isOwedElsewhere`.
  package static let debtList: AssetID = AssetID(namespace: "claim.debts", key: "all")

  static let debtAssets: [AssetKind] = [
    AssetKind.restricted(
      debtList.namespace, value: RecordListed.self, permits: { $0.asker.isKeeper }),
    AssetKind.restricted(
      debtors, value: ClaimDebtor.self,
      permits: { question in
        let institution = String(question.asset.key.prefix { $0 != ":" })
        return question.asker.isKeeper
          || question.standing.speaks(question.asker.organisation, for: institution)
      }),
  ].map { $0.known(since: RuleChange.debts.since) }

  static let otherDebt: Refusal.Code = Refusal.Code(
    "claim.other_debt",
    "the debt has the named amount now: return the claim and assess it again, or use that amount")

  /// Brings a debt up to date: one from before version 3, or one that was repaid.
  static let checkDebt: Method = Method(
    "checkDebt", roles: [AccountContract.handler], arguments: ClaimCheckDebt.self,
    touches: { call in call.record.isEmpty ? [] : [asset(call.record)] },
    derives: { call, state in
      call.record.isEmpty
        ? call.month.debtAssets + call.month.paymentAssets(state)
        : repaymentAssets(of: call.record) { state($0)?.value }
    },
    perform: { (call, scope) throws(Refusal) in
      if call.record.isEmpty {
        try scope.checkMonth(call)
      } else {
        let (asset, claim) = try scope.record(
          call.record, of: claims, for: .role(AccountContract.handler))
        let repaid = claim.repaidFen(named: call.record, scope.bytes)
        if repaid != claim.debt.repaidFen {
          try scope.changeDebt(of: call.record, "checkDebt", details: call) {
            $0.repaidFen = repaid
          }
        }
        if scope.has(.lateFacts) { scope.checkClaims(on: [asset]) }
      }
      guard scope.pending.isEmpty else { return }
      throw Refusal(Records.duplicate, field: "record", value: call.record + call.institution)
    }
  ).since(RuleChange.debts.since).reachingClaims

  /// A handler proposes to give up a claim's whole debt, and a reviewer confirms that.
  static let writeOff: Method = Method(
    "writeOff", roles: [AccountContract.handler, AccountContract.reviewer],
    arguments: ClaimWriteOff.self, touches: { call in [asset(call.record), debtList] },
    perform: { (call, scope) throws(Refusal) in
      try call.checkReason()
      let claim = try scope.record(call.record, of: claims, for: .role(AccountContract.handler)).1
      let owedFen = scope.owedFen(for: claim)
      var debt = claim.debt
      let isRepeated =
        owedFen == 0
        ? debt.writtenOffFen == call.amountFen
        : debt.proposedFen == call.amountFen && debt.proposer.member == scope.caller.id
      guard !isRepeated || call.amountFen == 0 else {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      guard call.amountFen > 0, call.amountFen == owedFen else {
        throw Refusal(otherDebt, field: "amount_fen", value: "\(owedFen)")
      }
      let roles = scope.caller.roles
      if debt.proposedFen == call.amountFen, roles.contains(AccountContract.reviewer) {
        try scope.checkSecond(call.operator, afterWorkers: [debt.proposer])
        debt.writtenOffFen += call.amountFen
        debt.proposedFen = 0
      } else {
        try scope.check(AccountContract.handler)
        try scope.checkNumbered(call.operator)
        debt.proposer.member = scope.caller.id
        debt.proposer.staff = RecordPerson.staff(call.operator) ?? ""
        debt.proposedFen = call.amountFen
      }
      try scope.changeDebt(of: call.record, "writeOff", details: call) { $0 = debt }
    }
  ).since(RuleChange.debts.since)

  /// The assets that `repaidFen` reads, as far as those at hand name them.
  package static func repaymentAssets(of name: String, _ bytes: (AssetID) -> [UInt8]?) -> [AssetID]
  {
    (ClaimState(stored: bytes(asset(name)))?.overpaid ?? []).flatMap { name in
      let (bases, payment) = (repayments(of: name), FundContract.payment(name))
      let claims =
        bases.compactMap { ClaimBasis(stored: bytes($0))?.claim }
        + (FundPaymentState(stored: bytes(payment))?.facts.claims ?? [])
      return bases + [payment] + claims.filter { !$0.isEmpty }.map(asset)
    }
  }

  private static let instalmentsMax: Int = 12

  /// A basis serves one claim, so further instalments rest on `payment/NAME.2` and so on.
  package static func repayments(of payment: String) -> [AssetID] {
    (1...instalmentsMax).map { basis(payment: $0 == 1 ? payment : "\(payment).\($0)") }
  }
}

extension ClaimWriteOff: Reasoned {}

extension ClaimState {
  /// The amount that its payee owes the fund because of it.
  public var owedFen: Int64 { max(0, excessFen - debt.writtenOffFen) }

  /// A write-off ends with its debt, so that it hides no later one.
  func limitingWriteOff(_ debt: ClaimDebt) -> ClaimDebt {
    guard debt.writtenOffFen > 0 else { return debt }
    var claim = self
    claim.debt = debt
    claim.debt.writtenOffFen = min(debt.writtenOffFen, claim.excessFen)
    return claim.debt
  }

  /// The amount that its payee has in excess.
  private var excessFen: Int64 {
    let isUncollected =
      (facts.paysMonth || facts.business == .clearing) && [.approved, .paying].contains(status)
    let hasMoney = status == .paid || status == .paying && !overpaid.isEmpty
    let lapsed = hasMoney ? max(0, debt.lapsedFen - recovery.paidFen - debt.setOffFen) : 0
    let month = isUncollected ? max(0, -grantedFen) : 0
    return lapsed + paidTwiceFen + month
  }

  /// The amount that the bank paid besides its grant, less repayments.
  package var paidTwiceFen: Int64 {
    // While its own payment waits, the first other one stands for the grant.
    let count = overpaid.count - (status == .paying ? 1 : 0)
    return max(0, Int64(count) * max(0, grantedFen) - debt.repaidFen)
  }

  /// The sum repaid by claims that have an `overpaid` payment as their basis. It counts for that
  /// payment's claims in their order. A RECOVERY that corrects a claim counts for that claim alone.
  package func repaidFen(named name: String, _ bytes: (AssetID) -> [UInt8]?) -> Int64 {
    overpaid.reduce(0) { sum, payment in
      let back = ClaimContract.repayments(of: payment)
        .compactMap { ClaimBasis(stored: bytes($0))?.claim }.filter { !$0.isEmpty }
        .compactMap { ClaimState(stored: bytes(ClaimContract.asset($0))) }
        .filter { $0.status == .paid && $0.facts.corrects.isEmpty }
        .reduce(Int64(0)) { $0 - $1.grantedFen }
      let all = FundPaymentState(stored: bytes(FundContract.payment(payment)))?.facts.claims ?? []
      let earlier = all.prefix { $0 != name }
        .compactMap { ClaimState(stored: bytes(ClaimContract.asset($0))) }
        .reduce(0) { $0 + ($1.overpaid.contains(payment) ? $1.grantedFen : 0) }
      return sum + max(0, min(grantedFen, back - earlier))
    }
  }
}

extension CallScope {
  /// Changes a claim's debt. The claim keeps its version: no other chain is told.
  mutating func changeDebt(
    of name: String, _ operation: String, details: some WireMessage,
    _ change: (inout ClaimDebt) -> Void
  ) throws(Refusal) {
    var (asset, claim) = try record(name, of: ClaimContract.claims)
    if !claim.hasDebt { try listDebt(of: asset) }
    change(&claim.debt)
    try append(to: asset, operation, value: claim, details: details)
  }

  mutating func listDebt(of asset: AssetID) throws(Refusal) {
    let entry = RecordListed("\(asset)")
    try append(to: ClaimContract.debtList, "debt", value: entry, details: entry)
  }
}
