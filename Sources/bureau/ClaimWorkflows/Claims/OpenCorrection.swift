internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// The work that a correction leaves: a stopped payment, a recalled one, or a debt.

extension Session {
  /// The claims, debtors, payments and invoices that changed records may leave work for.
  package func corrected(by values: [ProvenValue]) async throws -> [AssetID] {
    var affected: [AssetID] = []
    var ended: [AssetID] = []
    var endedSettlements: Named<SettlementState> = []
    var months: [ClaimFacts] = []
    for value in values {
      switch BuiltinContracts.record(value.value, in: value.asset.namespace) {
      case let claim as ClaimState:
        if claim.hasDebt || claim.stopCause != nil || claim.owedFen > 0 {
          affected.append(value.asset)
        }
        // The open sum of a bank's word changes with its claim's debt (FU20).
        if claim.hasDebt, claim.status == .paid, !claim.payment.isEmpty, !claim.head.hasOrigin {
          affected += try await BankWord.payments(of: value.asset.key, on: ledger)
        }
        guard let payment = claim.facts.basisPayment else { continue }
        affected.append(payment)
        affected += try await visible([payment]).values
          .flatMap { FundPaymentState(stored: $0.value)?.facts.claims ?? [] }.map(Claims.asset)
      case let invoice as InvoiceState:
        if !invoice.counts { ended.append(value.asset) }
        if !invoice.lapsedPostings.isEmpty { affected.append(value.asset) }
      case let settlement as SettlementState:
        if !settlement.isInForce { endedSettlements.append((value.asset.key, settlement)) }
      default:
        let atHome = ClaimFacts.months(atHomeOf: value.asset)
        months += atHome + atHome.map(\.otherSide)
        if atHome.isEmpty { affected.append(value.asset) }
      }
    }
    ended += endedSettlements.map { Settlements.asset($0.name) }
    let claimed = try await visible(months.map(\.year)).values.map(\.asset)
    affected += months.filter { claimed.contains($0.year) }.map(\.debtEntry)
    affected += try await inClearedYears(endedSettlements)
    let known = Dictionary(values.map { ($0.asset, $0.value) }) { _, last in last }
    return affected + ClaimContract.claims(on: ended) { known[$0] }
  }

  /// Has the ledger bring the debt of a claim or debtor up to date, where its rules keep debts.
  /// - Returns: The cause and the next step; `nil` if the member's agency has nothing to do.
  package func openCorrection(of asset: AssetID) async throws -> LedgerClientFault? {
    let member = try await member()
    let standing = try await ledger.standing()
    if let debtor = Debtor(asset) {
      guard debtor.isOf(member.organisation, standing.registers) == true else { return nil }
      return try await openMonths(of: debtor)
    }
    if asset.namespace == Settlements.name { return try await openClearing(after: asset) }
    if asset.namespace == Payments.name {
      guard let word = try await BankWord(on: asset, in: self), word.isOpen,
        standing.registers.speaks(member.organisation, for: word.claim.value.facts.agency)
      else { return nil }
      return word.refusal
    }
    if asset.namespace == InvoiceContract.name {
      let invoice = try await ledger.message(InvoiceState.self, of: asset).message
      for posting in invoice?.lapsedPostings ?? []
      where standing.registers.speaks(member.organisation, for: posting.unit) {
        if try await !hasClaim(posting, on: asset) { return posting.lapse }
      }
      return nil
    }
    guard let stored = ClaimState(own: try await ledger.bytes(of: [asset]).first ?? nil),
      standing.registers.speaks(member.organisation, for: stored.facts.agency),
      var claim = try await ledger.checked(claim: asset.key, isNetted: false)
    else { return nil }
    func payment() async throws -> FundPaymentState? {
      try await ledger.read(FundPaymentState.self, [Payments.asset(claim.payment)]).first?.value
    }
    let hasUnrecordedStop = claim.stopCause != nil && !stored.hasDebt
    var needsCheck = claim.debt != stored.debt || hasUnrecordedStop
    if claim.status == .paying, claim.stopCause != nil {
      needsCheck = try await payment()?.recalled.isEmpty == true || needsCheck
    }
    if needsCheck, standing.settings.has(.debts), member.roles.contains(AccountContract.handler) {
      try await checkDebt(of: asset.key)
      claim = try await ledger.checked(claim: asset.key) ?? claim
    }
    return try await ledger.netting(claim, named: asset.key).openCorrection
  }

  /// Whether a posting belongs to a claim on this invoice. A unit's own posting id may merely look
  /// like the name of a claim.
  private func hasClaim(_ posting: InvoicePosting, on invoice: AssetID) async throws -> Bool {
    guard posting.postingID.contains(":") else { return false }
    let asset = Claims.asset(ClaimContract.claim(ofPosting: posting.postingID))
    let claim = ClaimState(own: try await visible([asset]).values.first?.value) ?? ClaimState()
    return (claim.facts.invoices + claim.decision.invoices).contains(invoice.key)
  }

  /// Has the ledger note a debtor's overpaid months, and returns the recall or the debt they leave.
  private func openMonths(of debtor: Debtor) async throws -> LedgerClientFault? {
    let period = debtor.isProvince ? thisMonth.number : nil
    _ = try await updateDebts(of: [debtor], before: period)
    do {
      let months = try await ledger.months(owedBy: [debtor], before: period).map(\.month)
        .filter { $0.excessFen > 0 }
      let paying = try await ledger.grantedClaims(of: debtor, in: months.map(\.period))
        .first { $1.status == .paying && $1.grantedFen > 0 && $1.facts.paysMonth }
      return paying?.value.recall(because: "\(debtor.asset)") ?? debtor.debt(for: months)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return nil
    }
  }
}

extension ClaimState {
  fileprivate func recall(because cause: String) -> LedgerClientFault {
    .refused(
      code: "claim.recalled", field: "payment/\(payment)", value: cause,
      remedy: "the named record forbids this payment: ask the bank at once not to make it. "
        + "Before the order, the treasurer uses 'fund stop'. After it the bank does, or "
        + "reports the payment as failed")
  }

  /// The most urgent work with the claim: a recall, then a stop, then its debt.
  fileprivate var openCorrection: LedgerClientFault? {
    let cause = stopCause ?? ""
    let yuan = "\(Fen(rawValue: owedFen))"
    if status == .paying, !cause.isEmpty { return recall(because: cause) }
    if status == .approved, !cause.isEmpty {
      return .refused(
        code: "claim.stopped", field: "record", value: cause,
        remedy: "the named record was cancelled, is disputed or was paid, so the claim is not "
          + "paid: a reviewer who has not worked on it annuls its review, and a new claim takes "
          + "the invoices that count")
    }
    guard owedFen > 0 else { return nil }
    if waitingWriteOffFen > 0 {
      return .refused(
        code: "claim.write_off_waits", field: "debt", value: yuan,
        remedy: "a write-off of the named amount is proposed: a reviewer confirms it with the same "
          + "step")
    }
    if paidTwiceFen > 0 {
      return .refused(
        code: "claim.paid_twice", field: "payment/\(overpaid.first ?? "")", value: yuan,
        remedy: "the named amount is still owed, because the bank paid it besides the grant: "
          + "submit a RECOVERY with this payment as its basis, or have two people write it off")
    }
    // The treasurer has a negative month among the claims to pay.
    guard !cause.isEmpty else { return nil }
    if awaitsRecovery {
      return .refused(
        code: "claim.owed", field: cause, value: yuan,
        remedy: "the named amount is still owed, and a RECOVERY is approved: the treasurer puts it "
          + "into a batch, and the bank reports its money")
    }
    return .refused(
      code: "claim.owed", field: cause, value: yuan,
      remedy: "the named amount is still owed, because this record was cancelled, or other funds "
        + "paid a part of it: a claim on a reissued invoice sets it off. Else submit a RECOVERY "
        + "with 'claim correct', or have two people write it off")
  }
}

extension InvoiceState {
  /// This chain's postings that no claim holds, once the invoice has ended.
  fileprivate var lapsedPostings: [InvoicePosting] {
    counts ? [] : postings.filter { $0.chain.isEmpty && $0.claim.isEmpty }
  }
}

extension InvoicePosting {
  fileprivate var lapse: LedgerClientFault {
    .refused(
      code: "invoice.posting_lapsed", field: "posting", value: postingID,
      remedy: "the invoice was reversed, or its settlement was revoked: stop or recover the named "
        + "posting's payment, then revoke it with 'invoice unpost'")
  }
}

extension Debtor {
  fileprivate func debt(for months: [InstitutionMonth]) -> LedgerClientFault? {
    guard let first = months.first else { return nil }
    let yuan = "\(Fen(rawValue: months.map(\.excessFen).sum))"
    guard !isProvince else {
      return .refused(
        code: "claim.month_owed", field: "\(institution):\(facts.insurance):\(first.period)",
        value: yuan,
        remedy: "the province of care owes the named amount, because settlements ended after their "
          + "month was approved: both provinces run 'month clear' for that month, or for the next")
    }
    return .refused(
      code: "claim.month_owed", field: asset.key, value: yuan,
      remedy: "the named amount is still owed, because settlements ended after their month was "
        + "approved: the institution's next month sets it off, or claim that month again")
  }
}
