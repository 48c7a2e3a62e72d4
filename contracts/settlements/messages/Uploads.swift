internal import LedgerModel
internal import Wire

// Z10. At its source, an upload follows the settlement that the invoice has there.

extension Method {
  /// `relay.send`, which uploads the share of the invoice's settlement and no other.
  var uploadingShares: Method {
    amended(
      in: 2, RelaySend.self,
      derives: { call, state in
        call.packet.upload.map { SettlementContract.assets(linkedTo: $0, state) } ?? []
      },
      perform: { (call, scope, send) throws(Refusal) in
        try send(&scope)
        guard let upload = call.packet.upload, let settlement = scope.settlement(linkedTo: upload)
        else { return }
        let (name, share) = (settlement.name, settlement.state.facts.pooledFen)
        let state = settlement.state
        let shares = [share, share + scope.otherFunds(of: state), state.pair.reservedFen]
        let isOwn = name.hasSuffix(":\(upload.id)") && shares.contains(upload.amountFen)
        // The true share is never revoked while it is paid, and no other takes its place.
        guard isOwn == (call.packet.messageType == UploadMessage.name) else {
          throw Refusal(
            RelayContract.noDecision, field: "packet.body",
            value: "\(upload.id) for \(upload.amountFen), \(name) has \(share)")
        }
      })
  }

  /// `relay.acknowledge`, which holds a settlement back while its invoice's origin refuses it.
  var holdingRefusedShares: Method {
    amended(
      in: 2, PacketAnswer.self,
      derives: { call, state in
        call.packets.compactMap(\.upload).flatMap { upload in
          SettlementContract.assets(answering: upload, state)
        }.distinct
      },
      perform: { (call, scope, acknowledge) throws(Refusal) in
        try acknowledge(&scope)
        guard let packet = call.packets.first,
          packet.messageType == UploadMessage.name,
          let sent = scope.value(
            of: RelayContract.sent(packet.channel, packet.sequence), as: RelaySentPacket.self),
          sent.packet.encoded == packet.encoded
        else { return }
        scope.takeOutcome(of: sent)
      })
  }

  /// `relay.settle`, which does the same with a gateway's word.
  var answeringUploads: Method {
    amended(
      in: RuleChange.originReservations.since, RelaySettle.self,
      derives: { call, state in
        state(RelayContract.sent(call.channel, call.sequence)).decoded(as: RelaySentPacket.self)?
          .packet.upload.map { SettlementContract.assets(answering: $0, state).distinct } ?? []
      },
      perform: { (call, scope, settle) throws(Refusal) in
        try settle(&scope)
        let asset = RelayContract.sent(call.channel, call.sequence)
        guard let sent = scope.value(of: asset, as: RelaySentPacket.self) else { return }
        scope.takeOutcome(of: sent)
      })
  }
}

extension SettlementContract {
  fileprivate static func assets(answering upload: SettlementUpload, _ state: AssetLookup)
    -> [AssetID]
  {
    let linked = InvoiceContract.invoices.record(in: state(upload.asset))?.link.settlement
    return assets(linkedTo: upload, state) + assets(comparing: linked ?? "", state)
  }

  fileprivate static func assets(linkedTo upload: SettlementUpload, _ state: AssetLookup)
    -> [AssetID]
  {
    let linked = InvoiceContract.invoices.record(in: state(upload.asset))?.link.settlement ?? ""
    return [upload.asset] + (linked.isEmpty ? [] : [settlements.asset(linked)])
  }
}

extension RelayPacket {
  /// The body of an upload or of its revocation.
  fileprivate var upload: SettlementUpload? {
    [UploadMessage.name, UploadRevocation.name].contains(messageType)
      ? UploadMessage.body(of: self) : nil
  }
}

extension CallScope {
  fileprivate func settlement(linkedTo upload: SettlementUpload) -> Settling? {
    let name = value(of: upload.asset, as: InvoiceState.self)?.link.settlement ?? ""
    return settlementInForce(name).map { Settling(name: name, state: $0) }
  }

  fileprivate mutating func takeOutcome(of sent: RelaySentPacket) {
    guard sent.packet.messageType == UploadMessage.name, let upload = sent.packet.upload else {
      return
    }
    // Only the origin's answer says anything about the share.
    let origin = value(of: upload.asset, as: InvoiceState.self)?.head.origin.chain
    guard !has(.originReservations) || origin == sent.packet.destinationChain else { return }
    // No refusal may keep a packet from being settled.
    var trial = self
    if (try? trial.take(sent.outcome, of: upload)) != nil { self = trial }
  }

  private mutating func take(_ outcome: RelayAcknowledgement, of upload: SettlementUpload)
    throws(Refusal)
  {
    let codes = [SettlementContract.exceedsInvoice, SettlementContract.otherInvoice]
    let isRefused =
      outcome.failure == .effect && codes.contains { outcome.result.octets == Array($0.name.utf8) }
    guard isRefused || outcome.failure == .none, var settlement = settlement(linkedTo: upload),
      settlement.name.hasSuffix(":\(upload.id)")
    else { return }
    if has(.originReservations) {
      guard !settlement.state.pair.reservedAtOrigin else { return }
      settlement.state.pair.reservedInvoice = ""
      settlement.state.pair.reservedFen = isRefused ? 0 : upload.amountFen
    }
    settlement.state.pair.refusedAtOrigin = isRefused
    settlement.state.pair.reservedAtOrigin = !isRefused
    try store(settlement, "link", details: SettlementLink(settlement.name, upload.asset.key))
    try compare(settlement.name)
  }
}
