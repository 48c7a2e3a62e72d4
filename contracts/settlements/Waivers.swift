internal import LedgerModel
internal import Wire

// Z15. Two people let a settlement count whose invoice's origin takes no reservation. If no other
// packet reaches that origin either, their decision holds for the channel.

extension SettlementContract {
  static func waiver(of channel: String) -> AssetID {
    AssetID(namespace: "settlement.waiver", key: channel)
  }

  /// `confirmDecision`, which notes a waiver for the channel.
  static let waivingDecision: Method = confirmDecision.amended(
    in: RuleChange.originReservations.since, SettlementDecide.self,
    derives: { call, state in assets(waiving: call.record, state) },
    perform: { (call, scope, confirm) throws(Refusal) in
      let waiver = scope.waiver(for: call.record)
      try confirm(&scope)
      guard call.verdict == .waive, let waiver else { return }
      try scope.append(
        to: waiver, "confirmDecision", value: RecordListed(call.record), details: call)
    })

  /// `reserve`, which applies its channel's waiver to a settlement.
  static let waivedReserve: Method = reserve.amended(
    in: RuleChange.originReservations.since, SettlementLink.self,
    derives: { call, state in assets(waiving: call.record, state) },
    perform: { (call, scope, reserve) throws(Refusal) in
      if let waiver = scope.waiver(for: call.record), scope.bytes(of: waiver) != nil {
        var settlement = try scope.ownSettlement(call.record)
        settlement.state.pair.waived = true
        try scope.store(settlement, "reserve", details: call)
      }
      try reserve(&scope)
    })

  private static func assets(waiving name: String, _ state: AssetLookup) -> [AssetID] {
    let invoices = InvoiceContract.invoices
    guard let settlement = settlements.record(in: state(settlements.asset(name))),
      let copy = invoices.record(in: state(invoices.asset(settlement.partner))), copy.head.hasOrigin
    else { return [] }
    return [Channel.asset(copy.head.origin.channel), waiver(of: copy.head.origin.channel)]
  }
}

extension CallScope {
  /// Refuses where the share needs no waiver, and where its origin takes reservations.
  func waive(_ settlement: inout Settling) throws(Refusal) {
    let state = settlement.state
    guard !state.pair.waived else {
      throw Refusal(Records.duplicate, field: "record", value: settlement.name)
    }
    let copy = recordedInvoice(state.partner)
    // Without an invoice, the origin has only found one that may be its own.
    let isDoubted = state.paidInvoice.isEmpty && state.pair.refusedAtOrigin
    guard !state.isHeld || isDoubted,
      standing.reserver(of: state) != nil || isDoubted && has(.billEntries),
      state.lacksReservation(of: state.fundsFen, on: copy), copy.map(state.canReserve) != true
    else { throw Refusal(SettlementContract.noWaiver, field: "record", value: settlement.name) }
    settlement.state.pair.waived = true
  }

  /// The asset of the waiver that a settlement would need, since no packet can reserve its share.
  fileprivate func waiver(for name: String) -> AssetID? {
    guard let state = settlementInForce(name), state.hasPair, !state.isHeld,
      let copy = recordedInvoice(state.partner), copy.head.hasOrigin,
      state.lacksReservation(of: state.fundsFen, on: copy),
      let terms = value(of: Channel.asset(copy.head.origin.channel), as: WireChannelRecord.self),
      state.pair.olderOrigin || !terms.carriesReservations,
      !terms.carriesUploads(for: copy),
      state.pair.otherProvince || !terms.messageTypes.contains(PostMessage.name)
    else { return nil }
    return SettlementContract.waiver(of: terms.id)
  }
}
