internal import LedgerModel
internal import Wire

// Z9. Two members decide what no comparison can: a settler proposes, and a reviewer confirms.

extension SettlementDecide: Reasoned {
  fileprivate func isSame(as other: SettlementDecide) -> Bool {
    verdict == other.verdict && invoice == other.invoice
  }
}

extension SettlementContract {
  /// Invoices that one settlement can be released from.
  static let releasedMax: Int = 16
  /// The matter under which a settlement keeps the person who proposed.
  private static let proposal: String = "proposal"

  /// A settler proposes a decision that could be carried out now. It replaces an earlier proposal.
  static let decide: Method = Method(
    "decide", roles: [settler], arguments: SettlementDecide.self,
    touches: { call in [settlements.asset(call.record)] }, derives: assets(deciding:_:),
    perform: { (call, scope) throws(Refusal) in
      var settlement = try scope.settlement(toDecide: call)
      var trial = scope
      try trial.carryOut(call, settlement)
      let pair = settlement.state.pair
      guard pair.proposer != scope.caller.id || !pair.proposal.isSame(as: call) else {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      try scope.checkNumbered(call.operator)
      settlement.state.head.persons.forget(proposal)
      scope.add(call.operator, to: &settlement.state.head.persons, for: proposal)
      settlement.state.pair.proposal = call
      settlement.state.pair.proposer = scope.caller.id
      try scope.store(settlement, "decide", details: call)
    }
  ).since(2)

  /// A reviewer who recorded neither record repeats the proposal, and so carries it out.
  static let confirmDecision: Method = Method(
    "confirmDecision", roles: [AccountContract.reviewer], arguments: SettlementDecide.self,
    touches: { call in [settlements.asset(call.record)] }, derives: assets(deciding:_:),
    perform: { (call, scope) throws(Refusal) in
      let settlement = try scope.settlement(toDecide: call)
      let (pair, caller) = (settlement.state.pair, scope.caller.id)
      guard pair.hasProposal, pair.proposal.isSame(as: call) else {
        throw Refusal(notProposed, field: "verdict", value: "\(call.verdict) \(call.invoice)")
      }
      let paper = scope.invoice(spelt: call.invoice)?.head
      let recorder = paper?.hasOrigin == false ? paper?.contents.first?.sealer : nil
      guard caller != pair.proposer, caller != recorder,
        !settlement.state.head.hands.contains(caller)
      else { throw Refusal(Records.sameMember, field: "member", value: caller) }
      let persons = settlement.state.head.persons
      // A proposal under earlier rules has only its operator.
      let proposer = persons.of(proposal).first ?? scope.person(pair.proposal.operator)
      try scope.checkSecond(
        call.operator, after: persons.of(RecordPerson.steps) + [proposer].compactMap(\.self))
      try scope.carryOut(call, settlement)
    }
  ).since(2)

  @Sendable private static func assets(
    deciding call: SettlementDecide, _ state: (AssetID) -> AssetValue?
  ) -> [AssetID] {
    let later = settlements.record(in: state(settlements.asset(call.record)))?.pair.named ?? ""
    return
      (assets(comparing: call.record, state) + assets(naming: call.invoice, state)
      + assets(naming: later, state)).distinct
  }
}

extension CallScope {
  /// The settlement, if the caller's organisation speaks for it. The organisation that settles in
  /// an invoice's region may also free that invoice from another region's settlement.
  fileprivate func settlement(toDecide call: SettlementDecide) throws(Refusal) -> Settling {
    try call.checkReason()
    let isWaiver = call.verdict == .waive && has(.originReservations)
    guard call.verdict == .accept || call.verdict == .release || isWaiver else {
      throw Refusal(Records.malformed, field: "verdict", value: "\(call.verdict.rawValue)")
    }
    guard InvoiceContract.isName(call.invoice) || call.invoice.isEmpty && call.verdict != .release
    else { throw Refusal(Records.malformed, field: "invoice", value: call.invoice) }
    var name = call.record
    if call.verdict == .release, let invoice = invoice(spelt: call.invoice),
      invoice.link.settlement == call.record,
      (try? checkRegister(SettlementContract.name, name, field: "record")) == nil
    {
      name = "\(invoice.facts.region):"
    }
    try checkRegister(SettlementContract.name, name, field: "record")
    let settlement = try ownSettlement(call.record)
    guard settlement.state.hasPair else {
      throw Refusal(SettlementContract.notReserved, field: "record", value: call.record)
    }
    return settlement
  }

  fileprivate mutating func carryOut(
    _ call: SettlementDecide, _ before: Settling
  ) throws(Refusal) {
    var settlement = before
    if call.verdict == .release {
      try release(&settlement, from: call.invoice)
    } else if call.verdict == .waive {
      try waive(&settlement)
    } else if !call.invoice.isEmpty {
      try accept(&settlement, with: call.invoice)
    } else if settlement.state.pair.differing == [PairFault.numberTwice.rawValue] {
      settlement.state.pair.distinct = true
    } else {
      throw Refusal(Records.malformed, field: "invoice", value: "none")
    }
    settlement.state.pair.clearProposal()
    settlement.state.pair.proposer = ""
    try store(settlement, "confirmDecision", details: call)
    try compare(settlement.name)
  }

  /// The pair counts as one that agrees. No decision lets more be paid than the invoice's amount.
  private mutating func accept(_ settlement: inout Settling, with name: String) throws(Refusal) {
    guard var invoice = invoice(spelt: name) else {
      throw Refusal(Records.notFound, field: InvoiceContract.name, value: name)
    }
    let (stored, state) = (invoice, settlement.state)
    // A treatment that was settled again may keep its invoice.
    invoice.link.ended = false
    try invoice.checkUsable()
    guard state.invoice != invoice.facts.name || invoice.link.settlement != settlement.name else {
      throw Refusal(Records.duplicate, field: "invoice", value: name)
    }
    guard isFree(invoice, for: settlement.name) else {
      let other = invoice.hasUpload ? invoice.upload.id : invoice.link.settlement
      throw Refusal(SettlementContract.otherInvoice, field: "record", value: other)
    }
    if state.partner != invoice.facts.name, let other = recordedInvoice(state.partner),
      other.isLive, other.link.settlement == settlement.name
    {
      throw Refusal(SettlementContract.otherInvoice, field: "invoice", value: state.partner)
    }
    if let fault = state.facts.sharesFault { throw fault }
    let share = state.facts.pooledFen + otherFunds(of: state)
    // The origin refused the share for the reversed invoice, and has yet to judge this one.
    if has(.oneMonth), recordedInvoice(state.partner)?.status == .reversed {
      settlement.state.pair.refusedAtOrigin = false
    }
    if settlement.state.pair.refusedAtOrigin { throw invoice.hasNoRoom(for: share) }
    var link = invoice.reservation(by: settlement, otherFunds(of: state))
    guard !link.differing.contains("postings") else {
      throw invoice.hasNoRoom(for: share)
    }
    link.accepted = link.differing
    link.differing = []
    try set(link, of: stored)
    settlement.state.pair.released.removeAll { $0 == InvoiceContract.tenDigitSpelling(of: name) }
    settlement.note(invoice.facts.name, differing: [], agrees: true)
  }

  /// Neither reserves the other again.
  private mutating func release(_ settlement: inout Settling, from name: String) throws(Refusal) {
    let (state, spelling) = (settlement.state, InvoiceContract.tenDigitSpelling(of: name))
    guard !state.isReleased(from: name) else {
      throw Refusal(Records.duplicate, field: "invoice", value: name)
    }
    let invoice = invoice(spelt: name)
    let isLinked = invoice?.link.settlement == settlement.name
    let isPartner = InvoiceContract.tenDigitSpelling(of: state.partner) == spelling
    // Z16, I36. A share without an invoice in force counts against others until their release.
    let isAlike =
      has(.originReservations)
      && (state.paidInvoice.isEmpty || recordedInvoice(state.partner)?.status == .reversed
        || invoice?.facts.amountFen == state.facts.totalFen)
    // CL18. A debt on a reversed invoice holds a month that may have its treatment.
    let mayBeOwed = has(.oneMonth) && invoice?.counts == false
    guard
      isLinked || isPartner || isAlike || mayBeOwed
        || InvoiceContract.tenDigitSpelling(of: state.namedInvoice) == spelling
    else { throw Refusal(SettlementContract.otherInvoice, field: "invoice", value: name) }
    if isPartner, let claim = state.claims.first {
      throw Refusal(SettlementContract.claimed, field: "claim", value: claim)
    }
    guard state.pair.released.count < SettlementContract.releasedMax else {
      throw Refusal(.tooLarge, field: "released", value: "\(state.pair.released.count)")
    }
    settlement.state.pair.released.append(spelling)
    if isLinked, let invoice { try set(nil, of: invoice) }
    if isPartner { settlement.note("", differing: []) }
    if state.pair.needsOrigin, settlement.state.paidInvoice != state.paidInvoice {
      (settlement.state.pair.refusedAtOrigin, settlement.state.pair.numberReserved) = (false, false)
    }
  }
}

extension InvoiceState {
  /// The refusal of a fund's share that exceeds what postings leave.
  func hasNoRoom(for pooledFen: Int64) -> Refusal {
    let posted = max(postedFen, postedAtOriginFen)
    return Refusal(
      SettlementContract.exceedsInvoice, field: "pooled_fen",
      value: "\(pooledFen), \(posted) are posted of \(facts.amountFen)")
  }
}
