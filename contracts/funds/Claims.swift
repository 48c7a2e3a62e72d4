internal import LedgerModel
internal import Wire

// The one place where a payment changes a claim: APPROVED ⇄ PAYING → PAID ⇄ APPROVED. Every change
// names the status that it expects, so no claim is in two payments, whatever is repeated or raced.

extension ClaimState {
  /// The records in which other chains or places have a say.
  var sharedAssets: [AssetID] { shared.compactMap(AssetID.init(named:)) }

  /// What is read to put it into a payment.
  var assetsToPay: [AssetID] {
    sharedAssets + (facts.corrects.isEmpty ? [] : [ClaimContract.asset(facts.corrects)])
  }
}

extension CallScope {
  mutating func move(
    _ name: String, from before: ClaimState.Status, to status: ClaimState.Status, in payment: String
  ) throws(Refusal) {
    var (asset, claim) = try record(name, of: ClaimContract.claims)
    let held = Holding(name: name, claim: claim)
    if before == .paid, try isBuiltOn(held) {
      throw Refusal(FundContract.corrected, field: payment, value: name)
    }
    guard claim.status == before, !claim.head.hasOrigin else {
      let other = [.paying, .paid].contains(claim.status) ? " in \(claim.payment)" : ""
      throw Refusal(FundContract.notApproved, field: "\(asset)", value: "\(claim.status)\(other)")
    }
    if before == .approved { try checkRecoverable(held) }
    // What a bank has paid is a fact, whatever has ended since.
    if status == .paying { try checkShared(of: held) }
    (claim.status, claim.payment) = (status, payment)
    claim.head.version += 1
    try write(
      claim, of: ClaimContract.claims, at: asset, status == .approved ? "unpaid" : "\(status)",
      details: RecordListed(payment))
    let back = { (status: ClaimState.Status) -> (ordered: Int64, paid: Int64) in
      (
        status == .approved ? 0 : -held.claim.grantedFen,
        status == .paid ? -held.claim.grantedFen : 0
      )
    }
    let sign = has(.benefits) ? (back(status).paid - back(before).paid).signum() : 0
    try changeRecovered(by: held) {
      $0.countReturn(of: held.claim, sign: sign)
      $0.recovery.orderedFen += back(status).ordered - back(before).ordered
      $0.recovery.paidFen += back(status).paid - back(before).paid
    }
    if before == .paid, let recovered = held.recovered { try reopen(recovered, after: payment) }
  }

  /// Whether money is on its way back for a paid claim, or it has freed the claim that it recovers.
  private func isBuiltOn(_ held: Holding) throws(Refusal) -> Bool {
    guard let recovered = held.recovered else {
      return held.claim.recovery.orderedFen > 0 || held.claim.debt.setOffFen > 0
    }
    return try record(recovered, of: ClaimContract.claims).1.status == .recovered
      && !has(.latestWord)
  }

  /// Only what was paid is paid back.
  private func checkRecoverable(_ held: Holding) throws(Refusal) {
    guard let name = held.recovered else { return }
    let status = try record(name, of: ClaimContract.claims).1.status
    guard status == .paid else {
      throw Refusal(
        FundContract.notApproved, field: "claim/\(held.name)", value: "\(name) is \(status)")
    }
  }

  /// Another chain can end a record on which a claim here rests, and a place dispute its posting.
  private func checkShared(of held: Holding) throws(Refusal) {
    for record in held.claim.sharedAssets where !isHeld(record, by: held) {
      throw Refusal(
        FundContract.notApproved, field: "claim/\(held.name)",
        value: "\(record) ended or is disputed")
    }
  }

  private func isHeld(_ record: AssetID, by held: Holding) -> Bool {
    guard record.namespace == InvoiceContract.name else {
      let settlement = value(of: record, as: SettlementState.self)
      return settlement.map { $0.isInForce && $0.claims.contains(held.holder) } ?? false
    }
    guard let invoice = value(of: record, as: InvoiceState.self) else { return false }
    let own = invoice.postings.filter { isHeld($0, by: held.name) }
    return invoice.status == .recorded && !own.isEmpty && own.allSatisfy(invoice.isSettled)
  }

  /// I29. A place that locks a paid claim's invoices is told of the payment by itself.
  mutating func reportPayment(of name: String, by result: FundResult) throws(Refusal) {
    for asset in try record(name, of: ClaimContract.claims).1.sharedAssets
    where asset.namespace == InvoiceContract.name {
      guard var invoice = value(of: asset, as: InvoiceState.self) else { continue }
      for (index, posting) in invoice.postings.enumerated()
      where isHeld(posting, by: name) && posting.hasPlace {
        var report = InvoiceReportPayment()
        (report.code, report.number) = (invoice.facts.code, invoice.facts.number)
        (report.postingID, report.payment.amountFen) = (posting.postingID, posting.amountFen)
        report.payment.timeMs = result.timeMs == 0 ? timeMs : min(result.timeMs, timeMs)
        // Not every bank's file has its own number for a payment.
        report.payment.transaction =
          result.entry.isEmpty ? String(result.payment.dropFirst(7)) : result.entry
        // Nothing about an invoice keeps the ledger from taking a bank's word.
        guard (try? invoice.postings[index].record(report.payment, atMs: timeMs)) != nil
        else { continue }
        try append(to: asset, "reportPayment", value: invoice, details: report)
      }
    }
  }

  private func isHeld(_ posting: InvoicePosting, by name: String) -> Bool {
    isPosting(posting, of: name) && !posting.claim.isEmpty
  }
}
