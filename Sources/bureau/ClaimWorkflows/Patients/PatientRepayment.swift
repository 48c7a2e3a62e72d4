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
  /// Each debt is told once: by the RECOVERY that collects it, or else by the claim that has it.
  func repayment(of claim: ClaimState, named name: String, _ names: OrganisationNames) async throws
    -> PatientRepayment?
  {
    let isDue = claim.grantedFen < 0 && [.approved, .paying].contains(claim.status)
    guard isDue || claim.owedFen > 0 else { return nil }
    let fen = try await isDue ? -claim.grantedFen : claim.owedFen - ledger.recoveringFen(of: claim)
    guard fen > 0 else { return nil }
    if isDue, claim.evensOutPayment,
      try await BankWordCheck(in: self, by: nil).stop(of: claim, named: name, among: []) != nil
    {
      return nil
    }
    let corrected =
      isDue ? try await state(ClaimState.self, Claims.asset, claim.facts.corrects) : nil
    let debtor = corrected ?? claim
    let cause =
      claim.facts.basisPayment?.namespace ?? debtor.debt.causes.first?.prefix { $0 != "/" }
      .description
      ?? (debtor.overpaid.isEmpty ? "" : Payments.name)
    var repayment = PatientRepayment(fen: fen, cause: cause, isApproved: isDue)
    let paid = [claim.payment, debtor.payment, claim.facts.basisPayment?.key ?? ""]
    if let payment = try await state(
      FundPaymentState.self, Payments.asset, paid.first { !$0.isEmpty } ?? ""),
      let batch = try await state(FundState.self, Funds.asset, payment.facts.batch),
      !batch.account.isEmpty
    {
      (repayment.bank, repayment.account) = (names[batch.facts.bank], batch.account)
    }
    return repayment
  }

  private func state<Value: WireMessage>(
    _ type: Value.Type, _ asset: (String) -> AssetID, _ name: String
  ) async throws -> Value? {
    try await name.isEmpty ? nil : values(type, of: [asset(name)])[asset(name)]
  }
}
