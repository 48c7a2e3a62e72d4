internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// Corrections that the bank or a treasurer made after a payment's first result.
extension MoneyCheck {
  mutating func checkCorrections(of payments: Named<FundPaymentState>) async throws {
    for (name, payment) in payments {
      let record = "payment/\(name)"
      if payment.hasProposed {
        note(.open, record, words: "a treasurer's correction waits for the bank")
      }
      if payment.hasUnapplied, payment.status == .waiting {
        note(
          .open, record, words: "it failed while its order was under way: the bank reports again")
      } else if payment.hasUnapplied {
        let claims = try await books.claims(basedOn: name)
        let fen = try await books.read(ClaimState.self, payment.facts.claims.map(Claims.asset))
          .lessWriteOffs(payment.facts.amountFen - claims.movedFen)
        guard fen != 0, !claims.hasWaiver else { continue }
        note(.differ, record, words: "the bank says that it bounced, and a recovery rests on it")
      }
    }
  }

  mutating func checkLapse(of claim: ClaimState, named name: String) {
    guard claim.owedFen > 0, let cause = claim.debt.causes.first else { return }
    let yuan = Fen(rawValue: claim.owedFen)
    note(.differ, "claim/\(name)", words: "\(yuan) yuan are owed, since \(cause) was cancelled")
  }

  /// The amount that the claims of an institution's other months have set off against this one.
  func setOffFen(in year: AssetID, of fund: RecordFund) async throws -> Int64 {
    try await books.read(ClaimState.self, books.listed(in: [year]).map(Claims.asset))
      .filter { $1.isGranted && $1.facts.fund == fund }.flatMap(\.value.setOffs).filter {
        $0.period == period
      }.fen
  }

  /// A payment besides the claim's own differs until a claim with it as basis has the money back.
  mutating func check(overpaid name: String, _ claim: ClaimState, by payment: String) async throws {
    guard claim.debt.writtenOffFen == 0 || claim.owedFen > 0 else { return }
    let record = "claim/\(name)"
    let yuan = Fen(rawValue: claim.grantedFen)
    let basis = try await books.read(ClaimBasis.self, [ClaimContract.basis(payment: payment)])
    let recovery = try await books.read(
      ClaimState.self, basis.map(\.value.claim).filter { !$0.isEmpty }.map(Claims.asset)
    ).first?.value
    if let recovery, recovery.status == .paid, -recovery.grantedFen >= claim.grantedFen { return }
    let words: Words = "it is paid twice or without a grant: \(yuan) yuan by payment/\(payment)"
    if !differences.contains(where: { $0.record == record && $0.words == words }) {
      note(.differ, record, words: words)
    }
  }
}
