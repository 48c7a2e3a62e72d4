internal import LedgerModel
internal import Wire

// FU14. A payment whose claim must not be paid is stopped. After the order only the bank can end
// it, so it is recalled (请银行止付), and its batch goes to no bank meanwhile.

extension FundContract {
  static let recalled: Refusal.Code = Refusal.Code(
    "fund.recalled",
    "pay nothing of this file: the bank runs 'fund stop' for the recalled payments, and the "
      + "treasurer repeats 'fund order'")

  /// `stop`, with which the bank also ends recalled payments of a batch that it has not taken.
  static let stopOrEnd: Method = stopping("stop", by: [treasurer, bank], in: open).amended(
    in: RuleChange.lateFacts.since, FundStop.self,
    derives: { call, state in deliveryAssets(of: call.record, state) },
    perform: { (call, scope, stop) throws(Refusal) in
      guard !scope.caller.roles.contains(treasurer) else { return try stop(&scope) }
      try scope.endRecalled(call)
    }
  ).since(.lateFacts, replacing: stop)

  /// `correct`, whose payment is known at once, so that a rival's batch is within reach.
  static let correctLate: Method = correctByBank.loading(
    under: .lateFacts, FundCorrect.self,
    touches: { call in [payment(call.result.payment)] }
  ).reachingClaims

  static func assets(recalling name: String, _ state: AssetLookup) -> [AssetID] {
    guard let known = payments.record(in: state(payment(name))) else { return [payment(name)] }
    return [batch(known.facts.batch)] + assets(of: [name], in: known.facts.batch, state)
  }
}

extension CallScope {
  /// Stops or recalls a payment that waits, if the call has declared the assets for that.
  mutating func recall(_ name: String, because cause: String) {
    guard FundContract.assets(recalling: name, declared).allSatisfy(declares),
      let (asset, before) = try? record(name, of: FundContract.payments), before.status == .waiting,
      before.recalled.isEmpty,
      let status = try? record(before.facts.batch, of: FundContract.batches).1.status
    else { return }
    var stop = FundStop()
    (stop.record, stop.payments, stop.reason) = (before.facts.batch, [name], cause)
    let operation = status == .ordered ? "recall" : "stop"
    var trial = self
    let done: Void? = try? trial.change(stop.record, operation, details: stop) {
      (batch, scope) throws(Refusal) in
      guard status == .ordered else {
        return try scope.move(before, named: name, to: .stopped, in: &batch, "stop", details: stop)
      }
      var payment = before
      payment.recalled = cause
      batch.warnings.recalled += 1
      try scope.append(to: asset, operation, value: payment, details: stop)
    }
    if done != nil { self = trial }
  }

  fileprivate mutating func endRecalled(_ call: FundStop) throws(Refusal) {
    try call.checkReason()
    try call.payments.checkNames("payments", in: 1...FundContract.Limit.perCall)
    try change(call.record, "stop", details: call) { (batch, scope) throws(Refusal) in
      try scope.checkBank(of: batch, named: call.record)
      for name in call.payments {
        let payment = try scope.payment(name, of: call.record)
        guard payment.status != .stopped else { continue }
        guard !payment.recalled.isEmpty else {
          throw Refusal(Records.wrongStatus, field: name, value: "not recalled")
        }
        try batch.checkNoResult()
        try scope.checkUndelivered(batch)
        try payment.checkStatus(in: [.waiting], field: name)
        try scope.move(payment, named: name, to: .stopped, in: &batch, "stop", details: call)
      }
      if batch.status == .ordered, batch.waiting.count == 0 { batch.status = .answered }
    }
  }
}
