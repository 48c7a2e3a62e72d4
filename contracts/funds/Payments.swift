internal import LedgerModel
internal import Wire

// FU4, FU6, FU7. What becomes of single payments. Their claims, their batch and its budgets follow.

extension FundContract {
  /// FU4. Takes payments out of a batch that is not ordered (抽单止付). The others continue.
  static let stop = stopping("stop", by: [treasurer], in: open)

  /// FU4. Frees the claims of a batch that ended: they are too many for the step that ends it.
  static let release = stopping(
    "release", by: [treasurer, AccountContract.reviewer], in: [.returned, .revoked])

  static func stopping(
    _ method: String, by roles: [String], in statuses: [FundState.Status]
  ) -> Method {
    Method(
      method, roles: roles, arguments: FundStop.self,
      touches: { call in [batch(call.record)] },
      derives: { call, state in assets(of: call.payments, in: call.record, state) },
      perform: { (call, scope) throws(Refusal) in
        try call.checkReason()
        try call.payments.checkNames("payments", in: 1...Limit.perCall)
        try scope.checkRegister(name, call.record, field: "record")
        try scope.change(call.record, method, details: call) { (batch, scope) throws(Refusal) in
          for name in call.payments {
            let payment = try scope.payment(name, of: call.record)
            guard payment.status != .stopped else { continue }
            try batch.checkStatus(in: statuses)
            var own = call
            own.payments = [name]
            try scope.move(payment, named: name, to: .stopped, in: &batch, method, details: own)
          }
        }
      })
  }

  /// FU6. The bank says what became of payments (回盘). What it said before changes nothing.
  static let report = Method(
    "report", roles: [bank], arguments: FundReport.self,
    touches: { call in [batch(call.record)] },
    derives: { call, state in assets(of: call.results.map(\.payment), in: call.record, state) },
    perform: { (call, scope) throws(Refusal) in
      try call.results.map(\.payment).checkNames("results", in: 1...Limit.perCall)
      try scope.change(call.record, "report", details: call) { (batch, scope) throws(Refusal) in
        try scope.checkBank(of: batch, named: call.record)
        try batch.checkStatus(in: [.ordered, .answered, .reconciled])
        for result in call.results {
          try result.check(in: [.paid, .failed])
          var payment = try scope.payment(of: result, in: call.record)
          guard payment.status != result.status else { continue }
          guard payment.status == .waiting else { throw payment.contradicts(result) }
          if try scope.defers(result, of: payment, in: &batch) { continue }
          payment.clearUnapplied()
          payment.result = result
          try scope.move(
            payment, named: result.payment, to: result.status, in: &batch, "report", details: result
          )
        }
        if batch.status == .ordered, batch.waiting.count == 0 { batch.status = .answered }
      }
    })

  /// FU7 in version 1. A payment came back (退票), or was made after all. A treasurer says so only
  /// by the bank's entry, and not of a batch that it worked on itself.
  static let correct = Method(
    "correct", roles: [bank, treasurer], arguments: FundCorrect.self,
    touches: { call in [batch(call.record)] },
    derives: { call, state in assets(of: [call.result.payment], in: call.record, state) },
    perform: { (call, scope) throws(Refusal) in
      let result = call.result
      try call.checkReason()
      try result.check(in: [.bounced, .paid])
      try scope.change(call.record, "correct", details: call) { (batch, scope) throws(Refusal) in
        if scope.caller.roles.contains(treasurer) {
          try scope.checkRegister(name, call.record, field: "record")
          guard !batch.makers.contains(scope.caller.id) else {
            throw Refusal(Records.sameMember, field: "member", value: scope.caller.id)
          }
          try result.entry.checkElement("result.entry")
        } else {
          try scope.checkBank(of: batch, named: call.record)
        }
        var payment = try scope.payment(of: result, in: call.record)
        guard payment.status != result.status else { return }
        guard payment.status == (result.status == .bounced ? .paid : .failed),
          payment.facts.amountFen != 0
        else { throw payment.contradicts(result) }
        payment.result = result
        try scope.move(
          payment, named: result.payment, to: result.status, in: &batch, "correct", details: result)
      }
    })

  static func assets(
    of names: [String], in name: String, _ state: AssetLookup
  ) -> [AssetID] {
    (batches.record(in: state(batch(name)))?.budgets(in: name.place) ?? [])
      + names.prefix(Limit.perCall).flatMap { paymentAssets($0, state) }
  }

  /// A payment, its lists, its claims, and what these need to move.
  static func paymentAssets(_ name: String, _ state: AssetLookup) -> [AssetID] {
    let known = state(payment(name))
    var assets = [payment(name)] + payments.lists(of: known)
    guard let payment = payments.record(in: known) else { return assets }
    for asset in payment.facts.claims.map(ClaimContract.asset) {
      assets.append(asset)
      guard let claim = ClaimContract.claims.record(in: state(asset)) else { continue }
      assets += claim.sharedAssets
      guard let name = Holding(name: asset.key, claim: claim).recovered else { continue }
      let recovered = ClaimContract.claims.record(in: state(ClaimContract.asset(name)))
      assets += [ClaimContract.asset(name)] + (recovered?.facts.heldAssets ?? [])
    }
    return assets
  }
}

extension FundResult {
  func check(in statuses: [FundPaymentState.Status]) throws(Refusal) {
    guard statuses.contains(status) else {
      throw Refusal(Records.malformed, field: "result.status", value: "\(status)")
    }
    if !entry.isEmpty { try entry.checkElement("result.entry") }
    if !code.isEmpty { try code.checkElement("result.code", atMost: Records.Limit.codeBytes) }
  }
}

extension FundPaymentState {
  func contradicts(_ result: FundResult) -> Refusal {
    Refusal(FundContract.contradicts, field: result.payment, value: "\(status)")
  }

  /// The status that it gives its claims.
  fileprivate var claimStatus: ClaimState.Status {
    status == .waiting ? .paying : status == .paid ? .paid : .approved
  }
}

extension FundState {
  /// Counts a payment as it is, or with -1 takes it out again. A batch is too small to overflow.
  mutating func count(_ payment: FundPaymentState, named name: String, by sign: Int64) {
    let facts = payment.facts
    let step = UInt64(bitPattern: sign)
    let one = FundTally(count: step, fen: sign * facts.amountFen)
    switch payment.status {
    case .waiting: waiting = waiting + one
    case .paid: paid = paid + one
    case .failed: failed = failed + one
    case .bounced: bounced = bounced + one
    default:
      stopped = stopped + one
      return
    }
    if payment.status == .waiting, !payment.recalled.isEmpty { warnings.recalled &+= step }
    if payment.outOfRange { warnings.outOfRange &+= step }
    if payment.suspended { warnings.suspended &+= step }
    if facts.amountFen == 0 { sign > 0 ? nothing.append(name) : nothing.removeAll { $0 == name } }
    for line in facts.items {
      let place = items.firstIndex { $0.item == line.item } ?? items.count
      if place == items.count { items.append(FundItem()) }
      items[place].item = line.item
      if payment.status == .waiting { items[place].waitingFen += sign * line.fen }
      if payment.status == .paid { items[place].paidFen += sign * line.fen }
    }
  }
}

extension CallScope {
  /// Changes payments of a batch, and then the batch and its budgets, once.
  mutating func change(
    _ name: String, _ operation: String, details: some WireMessage,
    _ change: (inout FundState, inout CallScope) throws(Refusal) -> Void
  ) throws(Refusal) {
    let (asset, before) = try record(name, of: FundContract.batches)
    var batch = before
    try change(&batch, &self)
    guard batch != before else { throw Refusal(Records.duplicate, field: "record", value: name) }
    // Who is about to approve the batch must see the new figures first.
    batch.head.version += 1
    try moveBudgets(to: batch, named: name)
    try write(batch, of: FundContract.batches, at: asset, operation, details: details)
  }

  /// Gives a payment another status, and its claims theirs.
  mutating func move(
    _ before: FundPaymentState, named name: String, to status: FundPaymentState.Status,
    in batch: inout FundState, _ operation: String, details: some WireMessage
  ) throws(Refusal) {
    try checkOrderSettled(before: status, of: before, in: batch)
    var payment = before
    payment.status = status
    payment.head.version += 1
    if rules > 1, status == .stopped {
      batch.custody.addStop(name, suite: suite)
      payment.stopNumber = batch.custody.stopCount
    }
    for claim in payment.facts.claims {
      if rules > 1 {
        try follow(claim, from: before.claimStatus, to: payment.claimStatus, in: name)
      } else {
        try move(claim, from: before.claimStatus, to: payment.claimStatus, in: name)
      }
      if status == .paid, payment.hasResult { try reportPayment(of: claim, by: payment.result) }
    }
    batch.count(before, named: name, by: -1)
    batch.count(payment, named: name, by: 1)
    try write(
      payment, of: FundContract.payments, at: FundContract.payment(name), operation,
      details: details)
  }

  func payment(_ name: String, of batch: String) throws(Refusal) -> FundPaymentState {
    let payment = try record(name, of: FundContract.payments).1
    guard payment.facts.batch == batch else {
      throw Refusal(FundContract.otherBatch, field: name, value: payment.facts.batch)
    }
    return payment
  }

  func payment(
    of result: FundResult, in batch: String
  ) throws(Refusal) -> FundPaymentState {
    let payment = try payment(result.payment, of: batch)
    guard payment.facts.amountFen == result.amountFen else {
      throw Refusal(
        FundContract.otherAmount, field: result.payment,
        value: "\(result.amountFen), \(payment.facts.amountFen) were ordered")
    }
    return payment
  }

  func checkBank(of batch: FundState, named name: String) throws(Refusal) {
    guard standing.registers.speaks(caller.organisation, for: batch.facts.bank) else {
      throw Refusal(FundContract.otherBank, field: "record", value: name)
    }
  }
}
