internal import LedgerModel
internal import Wire

// FU3 to FU5, FU8. The steps of a batch as a whole.

extension FundContract {
  static let summaries = "fund.summary"
  /// The matter under which a batch keeps the person who ordered it.
  static let ordering = "order"

  @Sendable static func batchAssets(
    _ call: RecordStep, _ batch: FundState, _ state: AssetLookup
  ) -> [AssetID] {
    batch.budgets(in: call.record.place) + (batch.summary(in: call.record.place).map { [$0] } ?? [])
  }

  /// FU3. The payments make what the batch was announced with. From now on they hold their budgets.
  @Sendable static func accept(
    _ call: RecordStep, _ batch: inout FundState, _ scope: inout CallScope
  ) throws(Refusal) {
    let stated = FundTally(count: batch.facts.count, fen: batch.facts.totalFen)
    try batch.added.check(is: stated, field: "facts")
    try scope.moveBudgets(to: batch, named: call.record)
    batch.warnings.overBudget = scope.itemsOverBudget(of: batch, in: call.record.place)
  }

  @Sendable static func orderAssets(
    _ call: RecordStep, _ batch: FundState, _ state: AssetLookup
  ) -> [AssetID] {
    batchAssets(call, batch, state) + batch.nothing.flatMap { paymentAssets($0, state) }
  }

  /// FU5. From now on only the bank ends a payment. One of 0 needs no bank.
  @Sendable static func order(
    _ call: RecordStep, _ batch: inout FundState, _ scope: inout CallScope
  ) throws(Refusal) {
    try scope.changeSummary(of: batch, named: call.record) { (summary) throws(Refusal) in
      guard summary.returned.isEmpty else {
        throw Refusal(siblingReturned, field: "facts.summary", value: summary.returned)
      }
      if summary.ordered.isEmpty { summary.ordered = call.record }
    }
    batch.makers = batch.head.hands
    scope.add(call.operator, to: &batch.head.persons, for: ordering)
    for name in batch.nothing {
      let payment = try scope.record(name, of: payments).1
      try scope.move(payment, named: name, to: .paid, in: &batch, "order", details: call)
    }
    if batch.waiting.count == 0 { batch.status = .answered }
    try scope.moveBudgets(to: batch, named: call.record)
  }

  /// FU4. A batch ends before its order, and frees its budgets. `release` frees its claims.
  @Sendable static func end(
    _ call: RecordStep, _ batch: inout FundState, _ scope: inout CallScope
  ) throws(Refusal) {
    let (isEmpty, isReturned) = (batch.waiting.count == 0, batch.status == .returned)
    try scope.changeSummary(of: batch, named: call.record) { (summary) throws(Refusal) in
      guard summary.ordered.isEmpty || isEmpty else {
        throw Refusal(siblingOrdered, field: "facts.summary", value: summary.ordered)
      }
      if isReturned, summary == FundSummary() { summary.returned = call.record }
    }
    try scope.moveBudgets(to: batch, named: call.record)
  }

  /// FU8. Another treasurer than the one who ordered compares the batch with the bank's statement.
  @Sendable static func reconcile(
    _ call: FundReconcile, _ batch: inout FundState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard scope.caller.id != batch.orderedBy else {
      throw Refusal(Records.sameMember, field: "member", value: scope.caller.id)
    }
    try scope.checkSecond(call.operator, after: batch.head.persons.of(ordering))
    try batch.check(call)
  }

  /// Payments name their batch for ever, so only one without any gives up its name.
  @Sendable static func annul(
    _ call: RecordAnnul, _ batch: inout FundState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard batch.added.count == 0 else {
      throw Refusal(Records.inUse, field: "payments", value: "\(batch.added.count)")
    }
  }
}

extension FundTally {
  /// So many payments of so many fen.
  public init(count: UInt64, fen: Int64) {
    self.init()
    (self.count, self.fen) = (count, fen)
  }

  /// Both together. The tallies of one batch cannot overflow.
  public static func + (left: Self, right: Self) -> Self {
    Self(count: left.count &+ right.count, fen: left.fen &+ right.fen)
  }

  fileprivate func check(is stated: FundTally, field: String) throws(Refusal) {
    guard count != stated.count || fen != stated.fen else { return }
    throw Refusal(
      FundContract.sumsDiffer, field: field,
      value: "\(stated.count) for \(stated.fen), the payments are \(count) for \(fen)")
  }
}

extension FundState {
  /// All its payments, whatever became of them.
  public var added: FundTally { waiting + paid + failed + bounced + stopped }

  /// The member who ordered it; empty before.
  public var orderedBy: String { makers.last ?? "" }

  /// What the bank's statement must show as paid: it never saw the payments of 0.
  public var paidByBank: FundTally {
    FundTally(count: paid.count - min(paid.count, UInt64(nothing.count)), fen: paid.fen)
  }

  func check(_ call: FundReconcile) throws(Refusal) {
    try paidByBank.check(is: call.paid, field: "paid")
    try (failed + bounced).check(is: call.unpaid, field: "unpaid")
  }

  fileprivate func summary(in place: String) -> AssetID? {
    facts.summary.isEmpty
      ? nil : AssetID(namespace: FundContract.summaries, key: "\(place):\(facts.summary)")
  }
}

extension CallScope {
  /// Batches of one summary are ordered together or returned together.
  fileprivate mutating func changeSummary(
    of batch: FundState, named name: String, _ change: (inout FundSummary) throws(Refusal) -> Void
  ) throws(Refusal) {
    guard let asset = batch.summary(in: name.place) else { return }
    let before = value(of: asset, as: FundSummary.self) ?? FundSummary()
    var summary = before
    try change(&summary)
    guard summary != before else { return }
    try append(to: asset, "\(batch.status)", value: summary, details: RecordListed(name))
  }
}
