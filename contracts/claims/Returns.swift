internal import LedgerModel
internal import Wire

// CL22. Money that came back frees as much of the claim's postings.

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
}

extension CallScope {
  /// Only this chain's own postings shrink, each to one fen at least. Money that comes back for a
  /// lapsed posting ends a debt, and frees nothing.
  mutating func fitPostings(of held: Holding) throws(Refusal) {
    var claim = held.claim
    guard claim.status == .paid, !claim.recovery.returned.isEmpty else { return }
    var freed = claim.facts.invoices.indices.map { claim.recovery.freed[sum: $0] }
    for (place, asset) in claim.facts.invoices.map(InvoiceContract.invoices.asset).enumerated() {
      guard var invoice = value(of: asset, as: InvoiceState.self), !invoice.head.hasOrigin,
        let index = invoice.postings.firstIndex(where: {
          isPosting($0, of: held.name) && !$0.claim.isEmpty && !$0.hasPlace
        })
      else { continue }
      let isLapsed = claim.debt.lapsedFen > 0 || !invoice.counts
      let most = freed[place] + (isLapsed ? 0 : invoice.postings[index].amountFen - 1)
      let change = min(claim.recovery.returned[sum: place], most) - freed[place]
      guard change != 0 else { continue }
      invoice.postings[index].amountFen -= change
      freed[place] += change
      try append(to: asset, "recovery", value: invoice, details: RecordListed(held.name))
    }
    guard freed.reduce(0, +) != claim.recovery.freed.reduce(0, +) else { return }
    claim.recovery.freed = freed
    try append(
      to: ClaimContract.asset(held.name), "free", value: claim, details: RecordListed(held.name))
  }
}
