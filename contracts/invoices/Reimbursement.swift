internal import LedgerModel
internal import Wire

// Lock, unlock, post, unpost: N04 to N07. No reimbursement twice (杜绝重复报销).

extension InvoiceContract {
  /// I9. One unit holds an invoice at a time, for a purpose, until an expiry at block time; one of
  /// another chain is held there first (I18).
  static let lock = Method(
    "lock", roles: [reimburser], isOpenAbroad: true, arguments: InvoiceLock.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      try call.purpose.checkText("purpose")
      var (asset, state) = try scope.ownInvoice(call.code, call.number)
      try scope.lock(
        &state, for: Party(id: scope.caller.organisation), by: scope.caller.id,
        call.purpose, untilMs: call.expiresMs)
      try scope.write(state, of: invoices, at: asset, "lock", details: call)
    })

  /// I10. Only the unit that holds an invoice releases it before the lock expires, or who succeeds
  /// that unit.
  static let unlock = Method(
    "unlock", roles: [reimburser], isOpenAbroad: true, arguments: InvoiceUnlock.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, state) = try scope.invoice(call.code, call.number)
      let unit = scope.unit(actingFor: state.hasHold ? state.hold.party : nil)
      _ = try scope.ownHold(of: state, unit)
      state.endHold(atMs: scope.timeMs)
      try scope.write(state, of: invoices, at: asset, "unlock", details: call)
    })

  /// I11. Postings of all units together never exceed the amount; a flushed invoice or one that
  /// another unit holds is not posted, nor one of another chain (I18).
  static let post = Method(
    "post", roles: [reimburser], isOpenAbroad: true, arguments: InvoicePost.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      try call.postingID.checkPostingID()
      try call.amountFen.checkPosted()
      var (asset, state) = try scope.ownInvoice(call.code, call.number)
      try scope.post(
        &state, call.postingID, call.amountFen, for: Party(id: scope.caller.organisation),
        by: scope.caller.id)
      try scope.write(state, of: invoices, at: asset, "post", details: call)
      // The flow that reports postings follows the entries of papers.
      if state.hasTyped, scope.has(.billEntries) {
        scope.note(in: paper(asset.key), "post", details: call)
      }
    })

  /// I12. The unit that posted revokes its posting, or who succeeds it; the trail keeps both.
  static let unpost = Method(
    "unpost", roles: [reimburser], isOpenAbroad: true, arguments: InvoiceUnpost.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, state) = try scope.invoice(call.code, call.number)
      let unit = scope.unit(ofPosting: call.postingID, in: state)
      // I12. See `UnpostMessage`.
      if state.head.hasOrigin, call.postingID.namesClaim,
        !state.isOnlyHere(call.postingID, of: unit)
      {
        throw state.isOfOtherChain
      }
      state.revokePosting(at: try state.revocablePosting(call.postingID, of: unit))
      try scope.write(state, of: invoices, at: asset, "unpost", details: call)
    })
}

// The rules by themselves, which hold for units of this chain and of others alike.
extension CallScope {
  /// I9. The unit holds the invoice: a new lock of its own replaces the old one.
  func lock(
    _ invoice: inout InvoiceState, for unit: Party, by member: String, _ purpose: String,
    untilMs expiry: UInt64
  ) throws(Refusal) {
    guard expiry > timeMs, expiry - timeMs <= InvoiceContract.Limit.lockMs else {
      throw Refusal(
        InvoiceContract.lockExpiry, field: "expires_ms",
        value: "\(expiry), the block has \(timeMs)")
    }
    try invoice.checkUsable()
    try checkKeptHere(invoice)
    try checkNotHeld(invoice, except: unit)
    if let hold = hold(of: invoice) {
      if hold.hasPassage { throw hold.passage.isUnderWay }
      invoice.endHold(atMs: timeMs)
    }
    guard invoice.remainingFen > 0 else {
      throw Refusal(
        InvoiceContract.postedInFull, field: "amount_fen", value: "\(invoice.facts.amountFen)")
    }
    let place = try invoice.takeTurn(of: unit)
    let locked = invoice.turns[place].lockedMs + (expiry - timeMs)
    guard locked <= InvoiceContract.Limit.lockedMs else {
      throw Refusal(InvoiceContract.lockedLong, field: "expires_ms", value: "\(locked) ms in all")
    }
    invoice.turns[place].lockedMs = locked
    invoice.hold = InvoiceHold()
    invoice.hold.holder = member
    invoice.hold.unit = unit.id
    invoice.hold.chain = unit.chain.data
    invoice.hold.purpose = purpose
    invoice.hold.expiresMs = expiry
    invoice.hold.sinceMs = timeMs
  }

  /// I10. The lock in force, if the unit holds it and no packet tells of it.
  func ownHold(of invoice: InvoiceState, _ unit: Party) throws(Refusal) -> InvoiceHold {
    try checkNotHeld(invoice, except: unit)
    guard let hold = hold(of: invoice) else {
      throw Refusal(
        InvoiceContract.notLocked, field: "invoice", value: invoice.facts.name)
    }
    guard !hold.hasPassage else { throw hold.passage.isUnderWay }
    return hold
  }

  /// I11. The unit's posting counts.
  func post(
    _ invoice: inout InvoiceState, _ id: String, _ amount: Int64, for unit: Party,
    by member: String
  ) throws(Refusal) {
    // First: a repeated call gets this answer whatever happened to the invoice since.
    if let index = invoice.posting(id, of: unit) {
      throw invoice.postings[index].isPosted(again: amount)
    }
    try invoice.checkUsable()
    try checkKeptHere(invoice)
    if !has(.billEntries) { try checkPaper(of: invoice, postedBy: unit) }
    try invoice.checkShareKnown()
    try checkSubject(invoice)
    if unit.chain.isEmpty, invoice.needsVerifying(by: unit.id) {
      throw Refusal(InvoiceContract.notVerified, field: "organisation", value: unit.id)
    }
    try checkNotHeld(invoice, except: unit)
    // I11. Claims of two chains are two reimbursements, also if both fit into the amount.
    if rules > 1, id.namesClaim,
      let other = invoice.postings.first(where: {
        $0.postingID.namesClaim && $0.party.chain != unit.chain
      })
    {
      throw Refusal(ClaimContract.inClaim, field: "postings", value: other.postingID)
    }
    try invoice.checkRemaining(amount)
    try checkTreatment(of: invoice, posting: id, amount, for: unit)
    try checkRoom(forPostingOf: unit, in: invoice)
    _ = try invoice.takeTurn(of: unit)
    var posting = InvoicePosting()
    posting.postingID = id
    posting.unit = unit.id
    posting.chain = unit.chain.data
    posting.member = member
    posting.amountFen = amount
    posting.timeMs = timeMs
    // Each chain asks the place about the postings of its own units (I26).
    let register = standing.registers.register(InvoiceContract.name, for: invoice.facts.name)
    if unit.chain.isEmpty, let place = register?.place, !place.isEmpty {
      posting.place.name = place
      if rules > 1 { invoice.revokedByUnit = true }
    }
    try enter(&posting, inBillOf: invoice)
    invoice.postings.append(posting)
  }

  /// J5. Nothing is reimbursed before it is known for whom: a person's lists lack nothing that was
  /// paid. What another chain recorded is judged there.
  private func checkSubject(_ invoice: InvoiceState) throws(Refusal) {
    let asset = InvoiceContract.invoices.asset(invoice.facts.name)
    guard invoice.head.hasOrigin || !subjects(of: asset).subjects.isEmpty else {
      throw Refusal(Records.noSubject, field: "invoice", value: asset.key)
    }
  }
}

extension InvoiceState {
  /// Ends the lock. What is left of it counts no longer against its unit (I9).
  mutating func endHold(atMs time: UInt64) {
    guard hasHold else { return }
    let left = hold.expiresMs - min(hold.expiresMs, max(hold.sinceMs, time))
    if let place = turnPlace(of: hold.party) {
      turns[place].lockedMs -= min(turns[place].lockedMs, left)
    }
    clearHold()
  }

  /// Where the unit's posting is.
  func posting(_ id: String, of unit: Party) -> Int? {
    postings.firstIndex { $0.postingID == id && $0.party == unit && !$0.ofPaper }
  }

  /// I12. Where the unit's posting is, if no packet tells of it.
  func ownPosting(_ id: String, of unit: Party) throws(Refusal) -> Int {
    guard let index = posting(id, of: unit) else {
      throw Refusal(
        InvoiceContract.postingNotFound, field: "posting_id", value: "\(unit) \(id)")
    }
    guard !postings[index].hasPassage else { throw postings[index].passage.isUnderWay }
    return index
  }

  /// I12. The same, if no claim rests on it.
  func revocablePosting(_ id: String, of unit: Party) throws(Refusal) -> Int {
    let index = try ownPosting(id, of: unit)
    guard postings[index].claim.isEmpty else {
      throw Refusal(Records.inUse, field: "claim", value: id)
    }
    return index
  }

  fileprivate func checkRemaining(_ amount: Int64) throws(Refusal) {
    let remaining = remainingFen
    guard remaining > 0 else {
      let fund = fundFen > 0 ? ["the pooled fund \(fundFen)"] : []
      let units = fund + postings.map { "\($0.party) \($0.amountFen)" }
      throw Refusal(
        InvoiceContract.postedInFull, field: "postings", value: units.joined(separator: ", "))
    }
    guard amount <= remaining else {
      throw Refusal(
        InvoiceContract.exceedsRemaining, field: "amount_fen",
        value: "\(amount), \(remaining) remain of \(facts.amountFen)")
    }
  }
}

extension Int64 {
  /// I11. What is posted is positive.
  func checkPosted() throws(Refusal) {
    guard self > 0 else {
      throw Refusal(Records.malformed, field: "amount_fen", value: "\(self)")
    }
  }
}

extension InvoicePosting {
  /// I11. The same posting is not made twice, and no other one under its id.
  fileprivate func isPosted(again amount: Int64) -> Refusal {
    guard amount == amountFen else {
      return Refusal(InvoiceContract.duplicatePosting, field: "posting_id", value: postingID)
    }
    // One that another chain may still refuse is not done.
    return hasPassage
      ? passage.isUnderWay
      : Refusal(InvoiceContract.alreadyPosted, field: "posting_id", value: postingID)
  }
}

extension InvoicePassage {
  /// I17. Nothing else changes what a packet tells of before that is settled.
  var isUnderWay: Refusal {
    Refusal(InvoiceContract.underWay, field: "packet", value: "\(channel):\(sequence)")
  }
}
