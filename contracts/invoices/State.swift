internal import Cryptography
internal import LedgerModel
internal import Wire

extension InvoiceHold {
  var party: Party { Party(chain: chain.octets, id: unit) }
}

extension InvoicePosting {
  var party: Party { Party(chain: chain.octets, id: unit) }
}

extension InvoiceState.Status: RecordStatus {}

extension InvoiceState: Recorded {
  /// Whether it reverses another invoice.
  public var isRed: Bool {
    // One of nothing names its blue, as a blue one that was reversed names its red.
    facts.amountFen < 0 || facts.amountFen == 0 && status != .reversed && !relatedNumber.isEmpty
  }

  /// The sum of all postings.
  ///
  /// It cannot overflow: `post` keeps it within the amount, which is bounded.
  public var postedFen: Int64 { postings.reduce(0) { $0 + $1.amountFen } }

  /// The amount that all funds paid at the settlement: nobody reimburses that again. It is the
  /// largest of the sums that the invoice, its settlement and an upload give. Other funds than the
  /// pooled one are recorded from version 3 of the rules on.
  public var fundFen: Int64 {
    let linked = link.reserved ? link.pooledFen + link.otherFundsFen : 0
    let fen = max(pooledFen, statedFundsFen, linked, upload.pooledFen + upload.otherFundsFen)
    return min(max(fen, bill.fundFen, typed.copyFundsFen), max(0, facts.amountFen))
  }

  /// The pooled fund's part of `fundFen`. The invoice states it, or else the settlement that it was
  /// linked to. A reservation or an upload with a larger share counts instead.
  package var pooledFen: Int64 {
    let stated = facts.hasSettled && facts.settled.pooledFen != 0
    let fen = stated ? facts.settled.pooledFen : link.pooledFen
    let reserved = max(link.reserved ? link.pooledFen : 0, upload.pooledFen)
    return min(max(0, fen, reserved), max(0, facts.amountFen))
  }

  /// The funds' payment as the invoice itself states it.
  package var statedFundsFen: Int64 { max(0, facts.settled.pooledFen) + otherFundsFen }

  /// What can still be posted, by all units together.
  public var remainingFen: Int64 { max(0, facts.amountFen - fundFen - postedFen) }

  /// The lock, if it has not expired at this block time. Of a suspended organisation it is none.
  public func hold(atMs time: UInt64) -> InvoiceHold? {
    hasHold && time < hold.expiresMs ? hold : nil
  }

  /// I19. Counts what a unit may do again and again: nobody makes the history of another's invoice
  /// longer than that.
  /// - Returns: The place of its turns.
  mutating func takeTurn(of unit: Party) throws(Refusal) -> Int {
    let place = turnPlace(of: unit) ?? turns.count
    if place == turns.count {
      var turn = InvoiceTurn()
      turn.unit = unit.id
      turn.chain = unit.chain.data
      turns.append(turn)
    }
    guard turns[place].count < InvoiceContract.Limit.turns else {
      throw Refusal(.tooLarge, field: "turns", value: "\(turns[place].count) of \(unit)")
    }
    turns[place].count += 1
    return place
  }

  /// Where a unit's turns are counted, if it had any.
  func turnPlace(of unit: Party) -> Int? {
    turns.firstIndex { $0.unit == unit.id && $0.chain.octets == unit.chain }
  }

  /// Refuses unless the invoice is a blue one that still counts.
  func checkUsable() throws(Refusal) {
    guard !isRed else {
      throw Refusal(InvoiceContract.isRed, field: "amount_fen", value: "\(facts.amountFen)")
    }
    guard status != .reversed else {
      throw Refusal(
        InvoiceContract.flushed, field: "red", value: "\(relatedCode):\(relatedNumber)")
    }
    guard !link.ended else {
      throw Refusal(
        InvoiceContract.settlementEnded, field: "settlement", value: link.settlement)
    }
  }

  /// I18. Only its origin knows of everything that is done with it.
  var isOfOtherChain: Refusal {
    Refusal(InvoiceContract.otherOrigin, field: "invoice", value: facts.name)
  }
}

extension CallScope {
  /// The invoice, which must be on the ledger.
  func invoice(_ code: String, _ number: String) throws(Refusal) -> (AssetID, InvoiceState) {
    try record("\(code):\(number)", of: InvoiceContract.invoices)
  }

  /// The lock in force. Who is suspended holds nothing.
  func hold(of invoice: InvoiceState) -> InvoiceHold? {
    guard let hold = invoice.hold(atMs: timeMs),
      !hold.chain.isEmpty || !standing.roster.isSuspended(hold.unit)
    else { return nil }
    return hold
  }

  /// Refuses if another unit than this one (or anyone, if `nil`) holds a lock.
  func checkNotHeld(_ invoice: InvoiceState, except unit: Party?) throws(Refusal) {
    guard let hold = hold(of: invoice), hold.party != unit else { return }
    throw Refusal(
      InvoiceContract.locked, field: "holder", value: "\(hold.party) until \(hold.expiresMs)")
  }

  /// The unit for which the caller acts on what a unit of this chain did: that one, if its own
  /// organisation speaks for it.
  func unit(actingFor other: Party?) -> Party {
    guard let other, other.chain.isEmpty,
      standing.registers.speaks(caller.organisation, for: other.id)
    else { return Party(id: caller.organisation) }
    return other
  }

  /// The unit whose posting the caller means by an id: its own, or else one that it speaks for.
  func unit(ofPosting id: String, in invoice: InvoiceState) -> Party {
    let units = invoice.postings.filter { $0.postingID == id }.map { unit(actingFor: $0.party) }
    let own = Party(id: caller.organisation)
    return units.contains(own) ? own : units.first ?? own
  }

  /// I18. An invoice that this chain recorded itself.
  func ownInvoice(_ code: String, _ number: String) throws(Refusal) -> (AssetID, InvoiceState) {
    let (asset, state) = try invoice(code, number)
    guard !state.head.hasOrigin else { throw state.isOfOtherChain }
    return (asset, state)
  }
}
