internal import LedgerModel
internal import Wire

// R19. The method `relay.open`, whose reason has the form of any use of a record.

extension RelayContract {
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
