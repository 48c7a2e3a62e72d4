internal import LedgerModel
internal import Wire

/// Z14. `settlement.reserve`: the origin of an invoice keeps all funds' share of it for one
/// settlement, and gives that settlement's number to one chain. Nobody needs a copy for it.
enum ReserveMessage: PassedMessage {
  static let name: String = SettlementContract.reservationType
  static let since: UInt64 = RuleChange.originReservations.since

  static func businessKey(_ packet: RelayPacket, _ share: SettlementReservation) -> String {
    packet.key(share.record, "\(share.round)")
  }

  static func origin(_ packet: RelayPacket) -> AssetID {
    SettlementContract.reservation(of: body(of: packet)?.record ?? "")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    let share = body(of: packet) ?? SettlementReservation()
    return SettlementContract.number(of: share.record, at: share.institution)
  }

  /// The amendments of `send` and `receive` derive them, so that earlier rules derive none.
  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func passedCopy(_ packet: RelayPacket) -> AssetID? { nil }

  static func check(_ share: SettlementReservation) throws(Refusal) {
    try share.record.checkRecordName("packet.body.record")
    try share.institution.checkElement("institution")
    guard share.invoice.isEmpty || InvoiceContract.isName(share.invoice) else {
      throw Refusal(Records.malformed, field: "invoice", value: share.invoice)
    }
    if share.invoice.isEmpty { try share.date.checkDate("packet.body.date") }
    guard share.released.count <= SettlementContract.releasedMax,
      share.released.allSatisfy(InvoiceContract.isName)
    else { throw Refusal(Records.malformed, field: "released", value: "\(share.released.count)") }
    for fen in [share.totalFen, share.pooledFen, share.otherFundsFen] where fen < 0 || !fen.isAmount
    {
      throw Refusal(Records.malformed, field: "packet.body", value: "\(fen)")
    }
  }

  /// The ledger says what is asked, so a sender can neither lower a share nor free it.
  static func sent(
    _ packet: RelayPacket, _ share: SettlementReservation, _ before: SettlementReservationState?,
    _ scope: CallScope
  ) throws(Refusal) -> SettlementReservationState {
    try scope.check(InvoiceContract.reimburser)
    var state = before ?? SettlementReservationState()
    let registers = scope.standing.registers
    let settlement = scope.value(of: share.settlement, as: SettlementState.self)
    let due = settlement?.dueReservation(named: share.record, after: state, scope.standing)
    guard let settlement, due?.encoded == share.encoded,
      settlement.isInForce || scope.owingMonth(of: settlement.facts) == nil
    else {
      throw Refusal(RelayContract.noDecision, field: "packet.body", value: share.record)
    }
    guard try scope.terms(packet.channel).carriesReservations,
      registers.neighbour(towards: share) == packet.destinationChain.octets
    else { throw Refusal(InvoiceContract.otherOrigin, field: "channel", value: packet.channel) }
    state.asked = share
    state.channel = packet.channel
    state.sequence = packet.sequence
    state.sentMs = packet.sentMs
    state.underWay = true
    state.failure = .none
    state.result.removeAll()
    return state
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ share: SettlementReservation,
    _ before: SettlementNumber?, _ scope: inout CallScope
  ) throws(Refusal) -> SettlementNumber {
    guard try scope.terms(packet.channel).carriesReservations, !packet.hasContent else {
      throw Refusal(RelayContract.malformed, field: "packet.message_type", value: name)
    }
    guard share.origin == packet.destinationChain else {
      throw Refusal(SettlementContract.noRoute, field: "packet.body.origin", value: share.record)
    }
    var upload = InvoiceUpload()
    upload.id = String(share.record.drop { $0 != ":" }.dropFirst())
    upload.chain = try scope.firstSent(packet).sourceChain
    upload.pooledFen = share.pooledFen
    upload.otherFundsFen = scope.has(.allFunds) ? share.otherFundsFen : 0
    var number = before ?? SettlementNumber()
    // A settlement that has ended may have been paid, so its chain keeps the number.
    if number.settlement.isEmpty, number.chain.isEmpty {
      // Z10. An upload takes no number, so the invoice that states the number shows its chain.
      let stating = InvoiceContract.invoices.asset(number.invoice)
      let earlier = InvoiceState(at: stating, scope.declared)?.upload ?? InvoiceUpload()
      let isTaken = scope.has(.billEntries) && earlier.id == upload.id
      number.chain = isTaken ? earlier.chain : upload.chain
    }
    guard number.chain == upload.chain || share.distinct || share.ends else {
      throw Refusal(SettlementContract.known, field: "packet.body.record", value: share.record)
    }
    if !share.invoice.isEmpty { try scope.keep(upload, for: share, packet) }
    try scope.keepUnpaired(share, fen: upload.pooledFen + upload.otherFundsFen, in: &number)
    return number
  }

  static func answer(_ delivery: SettlementNumber) -> [UInt8] { [] }

  static func acknowledged(
    _ origin: SettlementReservationState, _ packet: RelayPacket, _ outcome: RelayAcknowledgement
  ) -> SettlementReservationState {
    guard origin.isAsked(by: packet) else { return origin }
    var state = origin
    state.underWay = false
    if state.asked.ends { state.clearGranted() } else { state.granted = state.asked }
    return state
  }

  static func compensated(
    _ origin: SettlementReservationState, _ packet: RelayPacket,
    because outcome: RelayAcknowledgement
  ) -> SettlementReservationState {
    guard origin.isAsked(by: packet) else { return origin }
    var state = origin
    state.underWay = false
    state.failure = outcome.failure
    state.result = outcome.result
    return state
  }
}

extension SettlementReservation {
  var settlement: AssetID { SettlementContract.settlements.asset(record) }

  /// The invoice that states its number at the origin, if there is one.
  func statingInvoice(_ state: AssetLookup) -> [AssetID] {
    let number = state(SettlementContract.number(of: record, at: institution))
    let name = number.decoded(as: SettlementNumber.self)?.invoice ?? ""
    return name.isEmpty ? [] : [InvoiceContract.invoices.asset(name)]
  }
}

extension SettlementReservationState {
  func isAsked(by packet: RelayPacket) -> Bool {
    underWay && sequence == packet.sequence && channel.utf8.elementsEqual(packet.channel.utf8)
  }

  func isRefused(with code: Refusal.Code) -> Bool {
    failure == .effect && result.elementsEqual(code.name.utf8)
  }

  /// Whether the newest packet failed because a chain on its way does not know its type.
  package var metOlderChain: Bool {
    failure == .messageType || isRefused(with: RelayContract.messageType)
  }
}

extension InvoiceUpload {
  func isOfSameSettlement(as other: InvoiceUpload) -> Bool {
    id == other.id && chain == other.chain
  }
}

extension CallScope {
  /// Reserves or frees a share: on the invoice, or under its name until it is recorded.
  fileprivate mutating func keep(
    _ upload: InvoiceUpload, for share: SettlementReservation, _ packet: RelayPacket
  ) throws(Refusal) {
    guard share.ends || standing.registers.origin(ofInvoice: share.invoice) == nil else {
      throw Refusal(InvoiceContract.otherOrigin, field: "invoice", value: share.invoice)
    }
    if !share.ends, has(.successorChecks), comparison.round > 0 {
      try comparison.checkMayPost(on: share.invoice)
    }
    let taken = Refusal(SettlementContract.otherInvoice, field: "invoice", value: share.invoice)
    if !share.ends, bill(share.invoice)?.hasOtherShare(than: upload, under: share.invoice) == true {
      throw taken
    }
    let invoices = InvoiceContract.invoices
    // An annulled invoice hands its upload on to the right one.
    let found =
      invoice(spelt: share.invoice)
      ?? value(of: invoices.asset(share.invoice), as: InvoiceState.self)
    guard var invoice = found else {
      let asset = InvoiceContract.nameAsset(share.invoice)
      var shared = value(of: asset, as: InvoiceSharedName.self) ?? InvoiceSharedName()
      if !shared.upload.isOfSameSettlement(as: upload) {
        if share.ends { return }
        guard !shared.hasUpload, shared.settlements.allSatisfy({ settlementInForce($0) == nil })
        else { throw taken }
      }
      if share.ends { shared.clearUpload() } else { shared.upload = upload }
      return try append(to: asset, "reserve", value: shared, details: RecordListed(share.record))
    }
    let asset = invoices.asset(invoice.facts.name)
    let isOwn = invoice.upload.isOfSameSettlement(as: upload)
    if share.ends {
      invoice.clearUpload()
      if isOwn { try append(to: asset, "unsettle", value: invoice, details: packet.step) }
      return
    }
    // A copy has one settlement at a time, so this one replaces what its chain reserved before.
    let isFree = !invoice.hasUpload || share.compared && invoice.upload.chain == upload.chain
    guard isOwn || isFree && settlementInForce(invoice.link.settlement) == nil else {
      throw taken
    }
    if !invoice.isAnnulled {
      try invoice.checkUsable()
      let (facts, fen) = (invoice.facts, upload.pooledFen + upload.otherFundsFen)
      let isAlike =
        facts.amountFen == share.totalFen
        && facts.institution.utf8.elementsEqual(share.institution.utf8)
      guard isAlike || share.compared else { throw taken }
      guard fen <= facts.amountFen - invoice.postedFen else { throw invoice.hasNoRoom(for: fen) }
    }
    invoice.upload = upload
    try append(to: asset, "link", value: invoice, details: packet.step)
  }

  /// A new invoice takes the share that another chain reserved under its name.
  mutating func takeEarlyUpload(for name: String) throws(Refusal) {
    let asset = InvoiceContract.nameAsset(name)
    guard var shared = value(of: asset, as: InvoiceSharedName.self), shared.hasUpload,
      var invoice = recordedInvoice(name)
    else { return }
    invoice.upload = shared.upload
    shared.clearUpload()
    try append(
      to: InvoiceContract.invoices.asset(name), "link", value: invoice,
      details: SettlementLink(invoice.upload.id, name))
    try append(to: asset, "reserve", value: shared, details: RecordListed(name))
  }
}
