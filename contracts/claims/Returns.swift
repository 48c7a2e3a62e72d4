internal import LedgerModel
internal import Wire

// CL22. Money that came back frees as much of the claim's postings, until it bounces.

extension ClaimState {
  /// Counts the money of a RECOVERY by invoice. One that names no shares counts only for a claim
  /// with one invoice.
  /// - Parameter sign: 1 as it comes, -1 as it bounces.
  mutating func countReturn(of other: ClaimState, sign: Int64) {
    let shares = other.sharesFen.isEmpty ? [other.grantedFen] : other.sharesFen
    guard sign != 0, shares.count == facts.invoices.count else { return }
    recovery.returned = shares.enumerated().map { max(0, recovery.returned[sum: $0] - sign * $1) }
  }

  /// The amount that its postings make now.
  package var postedFen: Int64 { coveredFen - recovery.freed.reduce(0, +) }

  /// One invoice's part of that amount; `nil` if the assessment does not divide it.
  func postedShare(of invoice: String) -> Int64? {
    let shares = facts.invoices.count == 1 ? [coveredFen] : sharesFen
    guard !shares.isEmpty, let index = facts.invoices.firstIndex(of: invoice) else { return nil }
    return shares[sum: index] - recovery.freed[sum: index]
  }

  /// The repayment whose bounce made a recovered claim paid again.
  var bouncedRepayment: AssetID? {
    debt.causes.compactMap(AssetID.init(named:)).first { $0 == FundContract.payment($0.key) }
  }
}

extension CallScope {
  /// FU7. A recovered claim whose repayment bounced owes that money, and holds its records again.
  /// A basis that another claim has taken stays with that claim.
  mutating func reopen(_ name: String, after payment: String) throws(Refusal) {
    var (asset, claim) = try record(name, of: ClaimContract.claims)
    guard claim.status == .recovered else { return }
    if !claim.hasDebt { try listDebt(of: asset) }
    claim.debt.causes = ["\(FundContract.payment(payment))"]
    (claim.status, claim.debt.lapsedFen) = (.paid, claim.coveredFen)
    claim.head.version += 1
    let (held, details) = (Holding(name: name, claim: claim), RecordListed(name))
    try write(claim, of: ClaimContract.claims, at: asset, "debt", details: claim.debt)
    try keepPostings(of: held)
    for asset in held.facts.settlements.map(SettlementContract.settlements.asset) {
      guard var settlement = value(of: asset, as: SettlementState.self) else { continue }
      settlement.claims.append(held.holder)
      try append(to: asset, "claim", value: settlement, details: details)
    }
    guard let basis = held.facts.basisAsset else { return }
    if basis.namespace == ClaimContract.bases {
      var state = value(of: basis, as: ClaimBasis.self) ?? ClaimBasis()
      guard state.claim.isEmpty else { return }
      state.claim = name
      try append(to: basis, "claim", value: state, details: details)
    } else if var statement = value(of: basis, as: StatementState.self) {
      statement.claims.append(name)
      try append(to: basis, "claim", value: statement, details: details)
    }
  }

  /// Postings shrink to one fen at least; on a copy only once a bill's status shows that the origin
  /// takes reports (I41). Money repaid for a lapsed posting ends a debt, and frees nothing.
  mutating func fitPostings(of held: Holding) throws(Refusal) {
    var claim = held.claim
    guard claim.status == .paid, !claim.recovery.returned.isEmpty else { return }
    var freed = claim.facts.invoices.indices.map { claim.recovery.freed[sum: $0] }
    for (place, asset) in claim.facts.invoices.map(InvoiceContract.invoices.asset).enumerated() {
      guard var invoice = value(of: asset, as: InvoiceState.self),
        !invoice.head.hasOrigin || invoice.bill.version > 0,
        let index = invoice.postings.firstIndex(where: {
          isPosting($0, of: held.name) && !$0.claim.isEmpty && !$0.hasPlace
            && (!invoice.head.hasOrigin || $0.transfer == .none)
        })
      else { continue }
      // I42. An excess that is repaid makes room for the share that caused it.
      let isLapsed = claim.debt.lapsedFen > 0 && invoice.bill.limitFen == 0 || !invoice.counts
      let most = freed[place] + (isLapsed ? 0 : invoice.postings[index].amountFen - 1)
      let change = min(claim.recovery.returned[sum: place], most) - freed[place]
      guard change != 0 else { continue }
      invoice.postings[index].amountFen -= change
      freed[place] += change
      // A MAKE_UP or a share has the freed room. Under a limit, the newest claim yields (I42).
      if has(.latestWord), change < 0, !invoice.hasBill, !invoice.hasTyped,
        invoice.postedFen + invoice.fundFen > invoice.facts.amountFen
      {
        invoice.bill.limitFen = Records.Limit.amountFen
      }
      try append(to: asset, "recovery", value: invoice, details: RecordListed(held.name))
    }
    guard freed.reduce(0, +) != claim.recovery.freed.reduce(0, +) else { return }
    claim.recovery.freed = freed
    try append(
      to: ClaimContract.asset(held.name), "free", value: claim, details: RecordListed(held.name))
  }
}
