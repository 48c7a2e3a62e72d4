internal import LedgerModel
internal import Wire

// Z7, Z10. Invoices and settlements that come by packets make their reservations too.

extension Method {
  /// `relay.receive`, with the assets of reservations. A shared invoice meets its settlement.
  var reservingArrivals: Method {
    reserving(PacketArrival.self) { $0.packets }
  }

  /// The same for `relay.deposit`.
  var reservingDeposits: Method { reserving(RelayDeposit.self) { [$0.packet] } }

  private func reserving<Call: Sendable>(
    _ type: Call.Type, arriving: @escaping @Sendable (Call) -> [RelayPacket]
  ) -> Method {
    amended(
      in: 2, type,
      derives: { call, state in
        arriving(call).flatMap { Self.assets(arriving: $0, state) }
      },
      perform: { (call, scope, former) throws(Refusal) in
        guard let facts = arriving(call).first?.sharedInvoice else {
          return try former(&scope)
        }
        let asset = InvoiceContract.invoices.asset(facts.name)
        let before = scope.value(of: asset, as: InvoiceState.self)
        try former(&scope)
        guard scope.pending.contains(where: { $0.asset == asset }),
          scope.recordedInvoice(facts.name)?.isLive == true
        else { return }
        // No refusal may stop a channel: `reserve` can make up for it.
        var trial = scope
        do throws(Refusal) {
          if scope.has(.originReservations), let channel = arriving(call).first?.channel {
            let reserves = try scope.terms(channel).carriesReservations
            try trial.revise(asset) { (copy: inout InvoiceState) in copy.originReserves = reserves }
          }
          try trial.noteSpelling(facts.name)
          try trial.reserve(for: facts, formerly: before?.link.settlement ?? "")
          scope = trial
        } catch {}
      })
  }

  private static func assets(arriving packet: RelayPacket, _ state: AssetLookup) -> [AssetID] {
    if packet.messageType == UploadRevocation.name {
      return UploadRevocation.body(of: packet).map { [$0.asset] } ?? []
    }
    guard let facts = packet.sharedInvoice else { return [] }
    let kind = InvoiceContract.invoices
    let known = state(kind.asset(facts.name))
    // I32. An own record leaves the sums of its lists.
    let lists = known == nil ? [] : kind.lists(of: known) + kind.lists(of: known.subjects, facts)
    return (lists + SettlementContract.assets(reservingFor: facts, state)).distinct
  }
}

extension RelayPacket {
  fileprivate var sharedInvoice: InvoiceFacts? {
    messageType == ShareMessage.name ? ShareMessage.body(of: self)?.facts : nil
  }
}

extension InvoiceUpload {
  /// Whether it is the share that an upload names. A reservation may have made it.
  fileprivate func covers(_ settlement: SettlementUpload, of packet: RelayPacket) -> Bool {
    id == settlement.id && chain == packet.sourceChain
      && [pooledFen, pooledFen + otherFundsFen].contains(settlement.amountFen)
  }
}

extension CallScope {
  /// Z10. An uploaded settlement's amount is the fund's share, which no unit can post.
  mutating func reserveShare(
    of settlement: SettlementUpload, in before: InvoiceState, _ packet: RelayPacket
  ) throws(Refusal) {
    guard rules > 1 else { return }
    try checkKeptHere(before)
    if has(.originReservations), before.upload.covers(settlement, of: packet) { return }
    let linked = before.link.settlement
    guard !before.hasUpload, linked.isEmpty || linked.hasSuffix(":\(settlement.id)") else {
      throw Refusal(
        SettlementContract.otherInvoice, field: "packet.body.id",
        value: before.hasUpload ? before.upload.id : linked)
    }
    guard settlement.amountFen <= before.facts.amountFen - before.postedFen else {
      throw before.hasNoRoom(for: settlement.amountFen)
    }
    var invoice = before
    invoice.upload.id = settlement.id
    invoice.upload.chain = packet.sourceChain
    invoice.upload.pooledFen = settlement.amountFen
    try append(to: settlement.asset, "link", value: invoice, details: packet.step)
  }

  /// Z10. A revoked settlement's share is free.
  mutating func freeShare(of settlement: SettlementUpload, _ packet: RelayPacket) throws(Refusal) {
    guard rules > 1, var invoice = value(of: settlement.asset, as: InvoiceState.self),
      invoice.upload.id == settlement.id, invoice.upload.chain == packet.sourceChain,
      !has(.originReservations) || invoice.upload.covers(settlement, of: packet)
    else { return }
    invoice.clearUpload()
    try append(to: settlement.asset, "unsettle", value: invoice, details: packet.step)
  }
}
