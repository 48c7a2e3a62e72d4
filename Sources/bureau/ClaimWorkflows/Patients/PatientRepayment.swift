internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerModel
internal import RecordWorkflows
internal import Wire

/// Money that a patient is to pay back: how much, why, and where.
struct PatientRepayment: Encodable, Sendable {
  let fen: Int64
  /// The kind of the record that caused it: `invoice`, `settlement` or `payment`. Empty if the
  /// claim was calculated again.
  let cause: String
  /// Whether reviewers have approved its recovery. Until then a reissued invoice may set it off.
  let isApproved: Bool
  /// The fund's account from which the money came, and the name of its bank.
  var bank: String?
  var account: String?
}

extension Session {
  /// The money that a patient is to pay back on a claim; `nil` if there is none.
  ///
  /// Each debt is shown once. An approved RECOVERY shows the amount that it collects. The claim
  /// that has the debt shows what is owed, less what is being recovered.
  func repayment(of claim: ClaimState, named name: String, _ names: OrganisationNames) async throws
    -> PatientRepayment?
  {
    let isApprovedRecovery = claim.grantedFen < 0 && [.approved, .paying].contains(claim.status)
    guard isApprovedRecovery || claim.owedFen > 0 else { return nil }
    let fen =
      try await isApprovedRecovery
      ? -claim.grantedFen : claim.owedFen - ledger.recoveringFen(of: claim)
    guard fen > 0 else { return nil }
    if isApprovedRecovery, claim.evensOutPayment,
      try await BankWordCheck(in: self, by: nil).stop(of: claim, named: name, among: []) != nil
    {
      return nil
    }
    let corrected =
      isApprovedRecovery
      ? try await state(ClaimState.self, Claims.asset, claim.facts.corrects) : nil
    let debtor = corrected ?? claim
    let kindOfFirstCause = debtor.debt.causes.first?.prefix { $0 != "/" }.description
    let cause =
      claim.facts.basisPayment?.namespace ?? kindOfFirstCause
      ?? (debtor.overpaid.isEmpty ? "" : Payments.name)
    var repayment = PatientRepayment(fen: fen, cause: cause, isApproved: isApprovedRecovery)
    let payments = [claim.payment, debtor.payment, claim.facts.basisPayment?.key ?? ""]
    let paymentName = payments.first { !$0.isEmpty } ?? ""
    if let payment = try await state(FundPaymentState.self, Payments.asset, paymentName),
      let batch = try await state(FundState.self, Funds.asset, payment.facts.batch),
      !batch.account.isEmpty
    {
      repayment.bank = names[batch.facts.bank]
      repayment.account = batch.account
    }
    return repayment
  }

  private func state<Value: WireMessage>(
    _ type: Value.Type, _ asset: (String) -> AssetID, _ name: String
  ) async throws -> Value? {
    try await name.isEmpty ? nil : values(type, of: [asset(name)])[asset(name)]
  }
}
