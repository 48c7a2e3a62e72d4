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
        let isOwn = name.hasSuffix(":\(upload.id)") && upload.amountFen == share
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
      in: 2, RelayAcknowledge.self,
      derives: { call, state in
        RelayContract.answered(call.proof.octets).compactMap(\.upload).flatMap { upload in
          let linked = InvoiceContract.invoices.record(in: state(upload.asset))?.link.settlement
          return SettlementContract.assets(linkedTo: upload, state)
            + SettlementContract.assets(comparing: linked ?? "", state)
        }.distinct
      },
      perform: { (call, scope, acknowledge) throws(Refusal) in
        try acknowledge(&scope)
        guard let packet = RelayContract.answered(call.proof.octets).first,
          packet.messageType == UploadMessage.name, let upload = packet.upload,
          let sent = scope.value(
            of: RelayContract.sent(packet.channel, packet.sequence), as: RelaySentPacket.self),
          sent.packet.encoded == packet.encoded
        else { return }
        // No refusal may keep a packet from being settled.
        var trial = scope
        if (try? trial.take(sent.outcome, of: upload)) != nil { scope = trial }
      })
  }
}

extension SettlementContract {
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

  fileprivate mutating func take(_ outcome: RelayAcknowledgement, of upload: SettlementUpload)
    throws(Refusal)
  {
    let codes = [SettlementContract.exceedsInvoice, SettlementContract.otherInvoice]
    let isRefused =
      outcome.failure == .effect && codes.contains { outcome.result.octets == Array($0.name.utf8) }
    guard isRefused || outcome.failure == .none, var settlement = settlement(linkedTo: upload),
      settlement.name.hasSuffix(":\(upload.id)")
    else { return }
    settlement.state.pair.refusedAtOrigin = isRefused
    settlement.state.pair.reservedAtOrigin = !isRefused
    try store(settlement, "link", details: SettlementLink(settlement.name, upload.asset.key))
    try compare(settlement.name)
  }
}
