public import LedgerModel
package import Wire

// R19. A packet's content is opened after that is on the ledger. The packet's own value stays as it
// is, because chains of every version read it.

extension RelayContract {
  /// The asset whose trail says who opened a packet's content, and why.
  public static func openings(_ channel: String, _ sequence: UInt64, sent: Bool) -> AssetID {
    AssetID(
      namespace: sent ? "relay.sent.use" : "relay.received.use", key: "\(channel):\(sequence)")
  }

  /// They are shown to the members that opened the packet.
  static let openingKinds: [AssetKind] = [true, false].map { sent in
    var kind = AssetKind.restricted(openings("", 0, sent: sent).namespace) { question in
      let openings = question.value.flatMap {
        try? RelayOpenings(strict: $0, limit: Limits.valueBytes)
      }
      return openings?.newest.contains { $0.member == question.asker.id } ?? false
    }
    kind.since = 2
    return kind
  }

  /// A member to whom a packet's content is sealed says that it opens it, and why.
  static let open: Method = Method(
    "open", arguments: RelayOpen.self,
    touches: { call in [call.packet, call.openings, Channel.asset(call.channel)] },
    perform: { (call, scope) throws(Refusal) in
      let reason = AuthorisationReason(call.purpose, by: call.operator)
      try reason.check()
      let caller = scope.caller.id
      let keys = scope.sealed(openedBy: call)?.keys ?? []
      guard keys.contains(where: { $0.recipient.utf8.elementsEqual(caller.utf8) }) else {
        throw Refusal(cannotOpen, field: "packet", value: call.packet.key)
      }
      var openings = scope.value(of: call.openings, as: RelayOpenings.self) ?? RelayOpenings()
      var opening = RelayOpenings.Opening()
      opening.member = caller
      opening.timeMs = scope.timeMs
      openings.newest.removeAll { $0.member == caller }
      openings.newest.append(opening)
      try scope.append(to: call.openings, "use", value: openings, details: reason)
    }
  ).since(2)

  /// No content of the packet is handed out to the caller.
  package static let cannotOpen: Refusal.Code = Refusal.Code(
    "relay.cannot_open",
    "name a packet that brought a document for this member, or an unsettled one that it carries")
}

extension RelayOpen {
  fileprivate var packet: AssetID {
    sent ? RelayContract.sent(channel, sequence) : RelayContract.received(channel, sequence)
  }

  fileprivate var openings: AssetID { RelayContract.openings(channel, sequence, sent: sent) }
}

extension CallScope {
  /// The packet's content, unless the caller's right has ended or it belongs to a record.
  fileprivate func sealed(openedBy call: RelayOpen) -> RelaySealed? {
    guard call.sent else {
      return value(of: call.packet, as: RelayReceivedPacket.self).flatMap {
        RelayContract.isOfRecord($0.packet) ? nil : $0.sealed
      }
    }
    let terms = value(of: Channel.asset(call.channel), as: WireChannelRecord.self)
    return value(of: call.packet, as: RelaySentPacket.self)?.sealed(for: caller.id, under: terms)
  }
}

extension RelaySentPacket {
  /// The content, unless the member's right has ended. A carrier's ends when the packet is settled.
  /// A gateway member stands for the recipient, and gives the same documents again at any time.
  package func sealed(for member: String, under terms: WireChannelRecord?) -> RelaySealed? {
    let isGateway = terms.map { $0.leadsToPlace && $0.gateway == member } ?? false
    return state == .sent || isGateway ? sealed : nil
  }
}

extension RelayOpenings {
  /// Whether the member declared within the last day that it opens the content.
  package func opens(for member: String, atMs time: UInt64) -> Bool {
    newest.contains {
      $0.member == member && time - min(time, $0.timeMs) < AuthorisationContract.Limit.useMs
    }
  }
}
