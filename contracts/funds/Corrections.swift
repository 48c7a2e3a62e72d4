internal import Cryptography
internal import LedgerModel
internal import Wire

// FU7. Only the bank frees money, and its word is always recorded.

extension FundContract {
  /// A treasurer proposes a correction. The bank confirms it, contradicts it, or makes its own.
  static let correctByBank: Method = Method(
    "correct", roles: [bank, treasurer], arguments: FundCorrect.self,
    touches: { call in [batch(call.record)] },
    derives: { call, state in
      assets(of: [call.result.payment], in: call.record, state)
        + replacementAssets(of: call.result.payment, state)
    },
    perform: { (call, scope) throws(Refusal) in
      try call.checkReason()
      try call.result.check(in: [.bounced, .paid])
      try scope.change(call.record, "correct", details: call) { (batch, scope) throws(Refusal) in
        let isNew =
          scope.caller.roles.contains(treasurer)
          ? try scope.propose(call, in: batch) : try scope.takeWord(call, in: &batch)
        if isNew { batch.warnings.corrections += 1 }
      }
    }
  ).since(.bankCorrections, replacing: correct)

  /// The assets needed to stop the payments that a payment's claims are in now.
  private static func replacementAssets(of name: String, _ state: AssetLookup) -> [AssetID] {
    let claims = payments.record(in: state(payment(name)))?.facts.claims ?? []
    return claims.compactMap { ClaimContract.claims.record(in: state(ClaimContract.asset($0))) }
      .filter { $0.status == .paying && $0.payment != name }
      .flatMap { claim in
        guard let other = payments.record(in: state(payment(claim.payment)))?.facts.batch else {
          return [payment(claim.payment)]
        }
        return [batch(other)] + assets(of: [claim.payment], in: other, state)
      }
  }
}

extension Method {
  /// `correct`, which can see the claims that have the payment as their basis.
  var seeingBases: Method {
    loading(
      under: .latestWord, FundCorrect.self,
      derives: { call, state in
        let payment = FundContract.payments.record(
          in: state(FundContract.payment(call.result.payment)))
        return payment?.hasUnapplied == true
          ? ClaimContract.repayments(of: call.result.payment) : []
      })
  }
}

extension CallScope {
  /// - Returns: Whether the ledger did not have it.
  fileprivate mutating func propose(_ call: FundCorrect, in batch: FundState) throws(Refusal)
    -> Bool
  {
    try checkRegister(FundContract.name, call.record, field: "record")
    guard !batch.makers.contains(caller.id) else {
      throw Refusal(Records.sameMember, field: "member", value: caller.id)
    }
    try checkSecond(call.operator, afterWorkers: batch.workers)
    try check(call.operator, isNoneOf: batch.head.persons.of(FundContract.ordering))
    try call.result.entry.checkElement("result.entry")
    var payment = try payment(of: call.result, in: call.record)
    guard payment.status != call.result.status, payment.proposed != call.result else {
      return false
    }
    try payment.checkCorrectable(to: call.result)
    payment.proposed = call.result
    try note(payment, "propose", call.result)
    return true
  }

  /// - Returns: Whether the ledger did not have it.
  fileprivate mutating func takeWord(_ call: FundCorrect, in batch: inout FundState)
    throws(Refusal) -> Bool
  {
    try checkBank(of: batch, named: call.record)
    let result = call.result
    let before = try payment(of: result, in: call.record)
    var payment = before
    payment.clearProposed()
    payment.clearUnapplied()
    if before.unapplied.status == result.status, isEvenedOut(result.payment) {
      payment.unapplied = result
    } else if payment.status != result.status {
      try payment.checkCorrectable(to: result)
      if result.status == .paid { stopReplacements(of: payment, by: call) }
      var corrected = payment
      corrected.result = result
      var (trial, moved) = (self, batch)
      do {
        try trial.move(
          corrected, named: result.payment, to: result.status, in: &moved, "correct",
          details: result)
        (self, batch) = (trial, moved)
        return true
      } catch {
        payment.unapplied = result
      }
    }
    guard payment != before else { return false }
    try note(payment, "correct", result)
    return true
  }

  /// FU20. Whether an approved claim stands for the bank's word, which then has no further effect.
  private func isEvenedOut(_ payment: String) -> Bool {
    has(.latestWord)
      && ClaimContract.repayments(of: payment).contains {
        value(of: $0, as: ClaimBasis.self)?.claim.isEmpty == false
      }
  }

  private mutating func note(
    _ payment: FundPaymentState, _ operation: String, _ result: FundResult
  ) throws(Refusal) {
    try write(
      payment, of: FundContract.payments, at: FundContract.payment(result.payment), operation,
      details: result)
  }

  /// Stops the further payments of its claims that are not ordered yet.
  private mutating func stopReplacements(of paid: FundPaymentState, by call: FundCorrect) {
    for claimName in paid.facts.claims {
      guard let claim = try? record(claimName, of: ClaimContract.claims).1, claim.status == .paying,
        let other = try? record(claim.payment, of: FundContract.payments).1
      else { continue }
      var stop = FundStop()
      stop.record = other.facts.batch
      stop.payments = [claim.payment]
      stop.reason = "\(call.result.payment) was paid"
      var trial = self
      let stopped: Void? = try? trial.change(stop.record, "stop", details: stop) {
        (batch, scope) throws(Refusal) in
        try batch.checkStatus(in: FundContract.open + [.returned, .revoked])
        try scope.move(other, named: claim.payment, to: .stopped, in: &batch, "stop", details: stop)
      }
      if stopped != nil { self = trial }
    }
  }

  /// Gives a claim the status that follows from one of its payments. A claim that the bank paid by
  /// any payment is never free for another.
  mutating func follow(
    _ name: String, from before: ClaimState.Status, to status: ClaimState.Status, in payment: String
  ) throws(Refusal) {
    var (asset, claim) = try record(name, of: ClaimContract.claims)
    if before == .approved {
      var trial = self
      if (try? trial.move(name, from: before, to: status, in: payment)) != nil {
        self = trial
        return
      }
      claim.overpaid.append(payment)
    } else if claim.overpaid.contains(payment) {
      claim.overpaid.removeAll { $0 == payment }
    } else if status == .approved, let other = claim.overpaid.first {
      try move(name, from: before, to: .paid, in: other)
      return try revise(asset) { (claim: inout ClaimState) in claim.overpaid.removeFirst() }
    } else {
      return try move(name, from: before, to: status, in: payment)
    }
    claim.head.version += 1
    try write(
      claim, of: ClaimContract.claims, at: asset, "overpaid", details: RecordListed(payment))
  }
}

extension FundPaymentState {
  fileprivate func checkCorrectable(to result: FundResult) throws(Refusal) {
    let statuses: [Status] = result.status == .bounced ? [.paid] : [.failed, .bounced]
    // The bank may have had a file with a payment that it stopped.
    let wasOrdered = status == .stopped && !recalled.isEmpty && result.status == .paid
    guard statuses.contains(status) || wasOrdered, facts.amountFen != 0 else {
      throw contradicts(result)
    }
  }
}
