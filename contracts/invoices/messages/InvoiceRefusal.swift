internal import LedgerModel
internal import Wire

/// `invoice.refuse`: who got a shared invoice cannot use its file, and says so to the chain that
/// shared it. There the invoice's trail has it, and its owner may share it again.
///
/// Nothing else follows: only the recipient can tell whether it is true. Nobody is blamed, nothing
/// is released or held up, and each share is refused once.
enum RefuseMessage: PlainMessage {
  static let name = "invoice.refuse"

  static func businessKey(_ packet: RelayPacket, _ refused: InvoiceRefusedShare) -> String {
    packet.key(refused.channel, "\(refused.sequence)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID { asset(packet) }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    guard let refused = body(of: packet) else { return [] }
    return switch direction {
    case .sent: [asset(packet)]
    case .received: [RelayContract.sent(refused.channel, refused.sequence)]
    }
  }

  static func check(_ refused: InvoiceRefusedShare) throws(Refusal) {
    try refused.checkInvoice()
    guard refused.channel.isRelayWord(within: Limits.nameBytes) else {
      throw Refusal(RelayContract.malformed, field: "packet.body.channel", value: refused.channel)
    }
    switch refused.fault {
    case .doesNotOpen, .otherContent, .otherFacts: break
    case .none, .UNRECOGNIZED:
      throw Refusal(
        RelayContract.malformed, field: "packet.body.fault", value: "\(refused.fault.rawValue)")
    }
  }

  /// The sender has the file from that packet.
  static func checkSent(
    _ packet: RelayPacket, _ refused: InvoiceRefusedShare, _ scope: CallScope
  ) throws(Refusal) {
    let (_, invoice) = try scope.invoice(refused.code, refused.number)
    let own = invoice.head.contents(readableBy: scope.caller.id).first {
      $0.content.ownerKey.recipient == scope.caller.id
    }
    guard invoice.head.origin.source == packet.destinationChain.octets, let source = own?.packet,
      source.channel == refused.channel, source.sequence == refused.sequence
    else { throw refused.isNotShared }
  }

  /// This chain shared the invoice in that packet, with whom refuses it.
  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ refused: InvoiceRefusedShare,
    _ before: InvoiceState?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoiceState {
    guard let invoice = before, invoice.status != .annulled else {
      throw Refusal(Records.notFound, field: "invoice", value: asset(packet).key)
    }
    let asset = RelayContract.sent(refused.channel, refused.sequence)
    guard let share = scope.value(of: asset, as: RelaySentPacket.self)?.packet,
      share.messageType == ShareMessage.name, ShareMessage.delivery(share) == refused.asset,
      share.destinationChain == packet.sourceChain, share.recipient == packet.sender
    else { throw refused.isNotShared }
    return invoice
  }

  static func answer(_ delivery: InvoiceState) -> [UInt8] { [] }

  private static func asset(_ packet: RelayPacket) -> AssetID {
    (body(of: packet) ?? InvoiceRefusedShare()).asset
  }
}

extension InvoiceRefusedShare: NamesInvoice {
  fileprivate var isNotShared: Refusal {
    Refusal(RelayContract.notShared, field: "packet.body", value: "\(channel):\(sequence)")
  }
}
