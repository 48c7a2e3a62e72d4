internal import LedgerModel
internal import Wire

extension RelayContract {
  /// R12. A carrier says on the source that it cannot carry a packet's content. The packet stays
  /// under way: only its destination can tell that it never arrived.
  static let giveUp = Method(
    "giveUp", roles: [router], arguments: RelayGiveUp.self,
    touches: { call in [sent(call.channel, call.sequence)] },
    perform: { (call, scope) throws(Refusal) in
      let (asset, carrier) = (sent(call.channel, call.sequence), scope.caller.id)
      guard var record = scope.value(of: asset, as: RelaySentPacket.self) else {
        throw Refusal(unknownPacket, field: "packet", value: asset.key)
      }
      guard record.state == .sent else {
        throw Refusal(settled, field: "packet", value: record.state.word)
      }
      guard record.awaits(carrier) else {
        throw Refusal(.notPermitted, field: "carriers", value: carrier)
      }
      record.givenUp.append(carrier)
      try scope.append(to: asset, "giveUp", value: record, details: record.packet.name)
    })
}

extension RelaySentPacket {
  /// Whether the content is sealed to this carrier, who has not given it up.
  public func awaits(_ carrier: String) -> Bool {
    sealed.keys.contains { $0.recipient == carrier } && !givenUp.contains(carrier)
  }

  /// R12. Whether nobody will bring the content: all carriers gave up, or they had time enough. One
  /// carrier alone makes no packet fail that another can carry.
  /// - Parameter time: By the source's own clock.
  public func isAbandoned(atMs time: UInt64) -> Bool {
    let isGivenUp = !givenUp.isEmpty && givenUp.count >= sealed.keys.count
    let waited = time - min(time, packet.sentMs)
    return hasSealed && (isGivenUp || waited >= RelayContract.Limit.withheldMs)
  }
}
